"""The base of the sources that also answer their sandbox's questions."""

from collections.abc import Iterator

from shared.ports.source import Source


class WrappedSource:
    """Gives the bytes of another source."""

    def __init__(self, source: Source) -> None:
        self._source = source

    @property
    def size(self) -> int:
        """Total number of bytes."""
        return self._source.size

    def read_at(self, offset: int, length: int) -> bytes:
        """The bytes of ``[offset, offset+length)`` cut at the end."""
        return self._source.read_at(offset, length)

    def chunks(self) -> Iterator[bytes]:
        """All bytes in order."""
        return self._source.chunks()
