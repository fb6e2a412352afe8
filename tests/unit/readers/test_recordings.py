"""Sound and video are told by their bytes, and a transcript is asked for."""

import pytest

from services.intake.inspection.client import inspect
from services.redaction.readers.host.client import read_document
from shared.domain.errors import Invalid
from shared.domain.file_types.filetypes import identify
from shared.domain.file_types.refusals import refusal_of
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.builders import files

HEADS = {
    "opus": b"OggS\0\2",
    "m4a": b"\0\0\0\x18ftypM4A ",
    "mp3": b"ID3\4\0",
    "mp3 without tags": b"\xff\xfb\x90\x64",
    "aac": b"\xff\xf1\x50\x80",
    "wav": b"RIFF\n\0\0\0WAVE",
    "amr": b"#!AMR\n",
    "flac": b"fLaC\0",
    "mp4": b"\0\0\0\x18ftypmp42",
    "mov": b"\0\0\0\x08wide",
    "avi": b"RIFF\0\0\0\0AVI ",
    "webm": b"\x1a\x45\xdf\xa3",
    "wma": b"\x30\x26\xb2\x75",
}


def find_refusal(data: bytes) -> str:
    """The code for a file of this type, were it not read."""
    return refusal_of(identify(len(data), BytesSource(data).read_at))


@pytest.mark.parametrize("kind", HEADS)
def test_a_recording_is_known_by_its_bytes(kind):
    """No name is needed."""
    assert find_refusal(HEADS[kind] + bytes(range(256))) == "file-recording"


@pytest.mark.parametrize(
    "data",
    [b"\0\0\0\x18ftypheic", b"\0\0\0\x18ftypavif", b"ID3,Date", b"The wide", "Hi".encode("utf-16")],
)
def test_a_picture_or_text_that_begins_alike_is_none(data):
    """HEIC and AVIF share the container of MP4."""
    assert find_refusal(data) != "file-recording"


def test_a_voice_note_is_refused_but_not_the_archive_around_it():
    """AMR begins as a script does, and a script would refuse the whole archive."""
    note = HEADS["amr"] + bytes(range(256))
    assert inspect(SANDBOX, BytesSource(note), "").findings == ("file-recording",)
    assert inspect(SANDBOX, BytesSource(files.zip_of({"a.amr": note})), "zip").accepted
    with pytest.raises(Invalid) as refused:
        read_document(SANDBOX, BytesSource(note), ocr=False)
    assert "transcript" in refused.value.message
