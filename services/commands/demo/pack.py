"""The story's pack as it arrived: with the reference receiver, or in the mail folder."""

import email
import email.policy
import io
import zipfile
from collections.abc import Iterator

from shared.settings import Settings

Files = dict[str, bytes]


def unzipped(content: bytes) -> Files:
    """The files of a ZIP by name."""
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def arrivals(settings: Settings, case: str) -> list[Files]:
    """Each copy of a case's pack on this machine; the receiver's only once it gave its receipt."""
    received = [
        unzipped(path.read_bytes())
        for path in settings.under_data("panel-gateway").glob("packs/*/content.zip")
        if path.with_name("receipt.json").exists()
    ]
    copies = (*received, *_mailed(settings))
    return [one for one in copies if case.encode() in one.get("manifest.json", b"")]


def _mailed(settings: Settings) -> Iterator[Files]:
    for path in settings.under_data("mail").glob("*.eml"):
        message = email.message_from_bytes(path.read_bytes(), policy=email.policy.default)
        yield {
            str(part.get_filename()): bytes(part.get_payload(decode=True))
            for part in message.iter_attachments()
        }
