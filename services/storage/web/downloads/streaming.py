"""Files sent while they are read."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass

from flask import Response

from shared.web.downloads import download


@dataclass(frozen=True, slots=True)
class Sent:
    """A file on its way: its name, its bytes as they are made, and its size where it is known."""

    name: str
    chunks: Iterator[bytes]
    size: int | None = None


def send(sent: Sent) -> Response:
    """The answer that sends it."""
    return download(sent.chunks, sent.name, sent.size)


def watched(chunks: Iterable[bytes], still: Callable[[], object]) -> Iterator[bytes]:
    """The chunks, asking before each; whatever ``still`` raises breaks the download there."""
    for chunk in chunks:
        still()
        yield chunk
