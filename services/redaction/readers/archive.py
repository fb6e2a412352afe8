"""ZIP files: a container, so its files are handed out and it has no text of its own."""

from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.base.package import Package
from shared.ports.program import ProgramRefusal, ProgramSource

_SYSTEM_FILES = ("__macosx/", ".ds_store", "thumbs.db", "desktop.ini")
_BROKEN = b"PK\x03\x04"
"""Stands for a file that cannot be unpacked: it is refused in its turn, by number, and alone."""


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:  # noqa: ARG001
    """Hand out every file, in table order; an operating system's own clutter is left out."""
    package = Package(source)
    total = len(package.names)
    for at, name in enumerate(package.names, start=1):
        plain = name.replace("\\", "/").rsplit("/", 1)[-1]
        if name.casefold().startswith(_SYSTEM_FILES) or plain.casefold() in _SYSTEM_FILES:
            assembly.warn("system-files-skipped")
            continue
        if _is_whole(package, name):
            assembly.attachment(plain, package.size(name), package.pieces(name))
        else:
            assembly.attachment(plain, len(_BROKEN), iter([_BROKEN]))
        assembly.progress(at, total)


def _is_whole(package: Package, name: str) -> bool:
    """Unpacks a file once for nothing: what was handed out cannot be taken back."""
    try:
        for _ in package.pieces(name):
            pass
    except ProgramRefusal as refusal:
        if refusal.code != "file-damaged":
            raise
        return False
    return True
