"""A HEIC picture that this machine cannot decode is not called damaged, and doctor says why."""

import ctypes.util

import pytest

from services.commands.doctor import machine
from services.commands.doctor.check import ATTENTION, OK
from services.redaction.readers.host.client import read_document
from shared.adapters.sandbox.process import ProcessSandbox
from shared.domain.errors import Invalid
from shared.ports.source import BytesSource
from tests.builders.vector_mail import live_photo

pytestmark = [
    pytest.mark.outside,
    pytest.mark.skipif(not ctypes.util.find_library("heif"), reason="libheif is not installed"),
]

PICTURE = machine._HEIC_PROBE.read_bytes()
NEWER = PICTURE.replace(b"hvc1", b"new1")
"""Whole, but with a kind of item that libheif does not know, as 1.17 does not know iOS 18's."""


@pytest.mark.parametrize(
    ("data", "says"),
    [
        (NEWER, "Ask the sender for it as a JPEG"),
        (PICTURE[:-10], "damaged"),
        (live_photo({"heic-part": "no picture"}), "damaged"),
    ],
    ids=["newer", "cut off", "no picture"],
)
def test_only_a_file_that_is_not_whole_is_called_damaged(data, says):
    """For any other, the sender is to be asked for a JPEG."""
    with pytest.raises(Invalid) as refused:
        read_document(ProcessSandbox(), BytesSource(data), ocr=False)
    assert says in refused.value.message


@pytest.mark.parametrize(("version", "verdict"), [((1, 17), ATTENTION), ((1, 18), OK)])
def test_an_old_libheif_needs_attention(monkeypatch, version, verdict):
    """Though it decodes the test picture."""
    monkeypatch.setattr(machine, "_read_libheif_version", lambda: version)
    found = machine.heic()
    assert (found.verdict, "1.18 or newer" in found.do) == (verdict, verdict != OK)


def test_a_library_that_loads_but_does_not_decode_needs_its_plugin(monkeypatch, tmp_path):
    """Doctor names the package."""
    (tmp_path / "probe").write_bytes(NEWER)
    monkeypatch.setattr(machine, "_HEIC_PROBE", tmp_path / "probe")
    found = machine.heic()
    assert (found.verdict, found.do) == (ATTENTION, "install libheif-plugin-libde265")
