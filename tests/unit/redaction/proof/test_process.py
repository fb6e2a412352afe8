"""The verifier's process, seen from the service that asks it."""

import io
import json
import os
import signal
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from pathlib import Path

import pikepdf
import pytest

from services.redaction.domain.register.entries import load_register
from services.redaction.engine.copies import pipeline
from services.redaction.engine.copies.pipeline import prove
from services.redaction.engine.proving import verifier_process
from services.redaction.proof.pdfs.outlines import outlines
from shared.domain.copies.audience import Audience
from shared.domain.errors import Corrupt, Unavailable
from tests.builders.editions.outlines import changed, page, program
from tests.builders.editions.printed import engine
from tests.builders.files import picture_file
from tests.builders.redaction.room import SIGN_PDF

pytestmark = pytest.mark.slow

REGISTER = json.dumps(
    {"entries": [{"label": "Child A", "kind": "person", "names": ["Amelia Okafor"]}]}
)
LETTER = "The school wrote to the family about the meeting in March."


def proved(edition: bytes = b"text"):
    """The report for the Panel."""
    return prove("edition", edition, load_register(REGISTER), Audience.parse("PANEL"))


def values(report) -> set[str]:
    """The places where a value was found."""
    return {finding.place for finding in report.findings if finding.reason == "value"}


@pytest.fixture(autouse=True)
def own_server():
    """Each test has a fork server of its own."""
    verifier_process.close()
    yield
    verifier_process.close()


@pytest.fixture
def script(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """Puts a shell script first on the path."""

    def write(name: str, does: str) -> Path:
        (tmp_path / name).write_text(f"#!/bin/sh\n{does}\n")
        (tmp_path / name).chmod(0o700)
        return tmp_path / name

    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    return write


@pytest.fixture
def starts(script, tmp_path: Path):
    """Counts the starts of the real OCR engine."""
    log = tmp_path / "starts"
    log.touch()
    script("tesseract", f'echo >> {log}; exec {engine()} "$@"')
    return lambda: len(log.read_text())


@pytest.mark.parametrize(
    ("does", "raised", "code"),
    [
        ("kill -TERM $$", Unavailable, "verifier-stopped"),
        ("kill -KILL $$", Unavailable, "verifier-stopped"),
        ("exit 1", Corrupt, "verifier-failed"),
    ],
)
def test_a_verifier_that_was_ended_is_asked_again(script, monkeypatch, does, raised, code):
    """Ended by a signal it has said nothing; where it gives up by itself somebody has to look."""
    monkeypatch.setattr(sys, "executable", str(script("verifier", does)))
    with pytest.raises(raised) as caught:
        proved()
    assert caught.value.code == code


@pytest.mark.parametrize(
    ("does", "raised", "code"),
    [
        ("kill -KILL $PPID", Unavailable, "verifier-stopped"),
        ("kill -TERM $$", Unavailable, "verifier-stopped"),
        ("exit 0", Corrupt, "verifier-failed"),
    ],
)
def test_nothing_is_proved_without_a_working_engine(script, does, raised, code):
    """A reference that was not read vouches for nothing, and the proof's own failure is told."""
    script("tesseract", does)
    with pytest.raises(raised) as caught:
        proved(page(LETTER))
    assert caught.value.code == code


def test_a_verifier_that_takes_too_long_is_ended(script, monkeypatch):
    """The caller is told so, and the same server proves the next edition."""
    script("tesseract", "exec sleep 600")
    proved()
    server = verifier_process._server().process
    picture = picture_file([LETTER])
    with monkeypatch.context() as patch:
        patch.setattr(pipeline, "PROOF_SECONDS", 2.0)
        with pytest.raises(Unavailable) as caught:
            proved(picture)
    assert caught.value.code == "verifier-timeout"
    assert Path(f"/proc/{server.pid}/task/{server.pid}/children").read_text() == ""
    assert values(proved(b"Amelia Okafor"))


def test_a_dead_server_is_replaced():
    """Killing the fork server loses nothing."""
    proved()
    server = verifier_process._server().process
    server.send_signal(signal.SIGKILL)
    server.wait()
    assert values(proved(b"Amelia Okafor"))


@pytest.mark.parametrize(
    ("call", "kind"),
    [("sendmsg", socket.SOCK_SEQPACKET), ("recv", socket.SOCK_SEQPACKET), ("recv", socket.SOCK_STREAM)],
    ids=["order", "servers-answer", "report"],
)  # fmt: skip
def test_a_connection_that_breaks_is_a_reason_to_try_again(call, kind, monkeypatch):
    """The server lives on, so it is not waited for; and a lost report is not the edition's fault."""
    proved()
    server, real = verifier_process._server().process, getattr(socket.socket, call)

    def fail(self, *words):
        if self.type != kind:
            return real(self, *words)
        while kind == socket.SOCK_STREAM and real(self, *words):
            pass  # until the verifier has ended well
        raise ConnectionResetError

    with monkeypatch.context() as patch, ThreadPoolExecutor(1) as pool:
        patch.setattr(socket.socket, call, fail)
        try:
            error = pool.submit(proved).exception(60)
        except TimeoutError:
            server.kill()
            raise
    assert (type(error), error.code) == (Unavailable, "verifier-stopped")
    assert values(proved(b"Amelia Okafor"))


def test_proofs_at_once_get_their_own_answers():
    """One server serves many threads, and no proof sees another's edition."""
    with ThreadPoolExecutor(4) as pool:
        reports = pool.map(proved, [b"Amelia Okafor", b"nobody"] * 4)
    assert [bool(values(report)) for report in reports] == [True, False] * 4


def test_known_glyphs_are_not_read_again(starts):
    """Further text editions start no engine, and a name in one is found all the same."""
    assert not values(proved(page(LETTER)))
    before = starts()
    report = proved(page("Dear Amelia Okafor, QUICK: 1234567890."))
    assert (report.ocr, starts()) == ("by-specimen", before)
    assert values(report) >= {"file/pdf-text-1", "file/pdf-text-2"}


def test_a_signature_is_no_ink_in_its_one_form_only(starts):
    """The service signs before it proves; a field that could show something has the pages read."""
    signed = SIGN_PDF(page(LETTER), datetime(2026, 3, 2, tzinfo=UTC))
    proved(page(LETTER))
    before = starts()
    assert (proved(signed).ocr, starts()) == ("by-specimen", before)
    assert proved(signed.replace(b"/Rect[0 0 0 0]", b"/Rect[0 0 9 9]")).ocr == "done"


def with_entry(data: bytes, beside: str, key: str, value) -> bytes:
    """The file with one more entry in each dictionary that has the key ``beside``."""
    out = io.BytesIO()
    with pikepdf.open(io.BytesIO(data)) as pdf:
        for thing in pdf.objects:
            if isinstance(thing, pikepdf.Dictionary) and beside in thing:
                thing[key] = value(pdf)
        pdf.save(out, object_stream_mode=pikepdf.ObjectStreamMode.disable, static_id=True)
    return out.getvalue()


def test_any_other_glyph_is_read(starts):
    """Another letter, meaning, drawing or way to the drawing is looked at in each proof."""
    true = page(LETTER)
    drawn = max(outlines(program(true)).programs.values(), key=len)
    redrawn = drawn[:-2] + bytes([drawn[-2] ^ 1]) + drawn[-1:]
    proved(true)
    for other in (
        page(f"{LETTER} \N{LATIN SMALL LETTER ETH}"),
        changed(true, b"<0061>", b"<006F>", key="/ToUnicode"),
        changed(true, drawn, redrawn, key="/FontFile3"),
        with_entry(true, "/FontFile3", "/FontFile2", lambda pdf: pdf.make_stream(b"other")),
        with_entry(true, "/FontDescriptor", "/CIDToGIDMap", lambda pdf: pdf.make_stream(b"\0\1")),
    ):
        for _ in range(2):
            before = starts()
            proved(other)
            assert starts() > before


def test_a_name_that_only_an_eye_can_read_is_found():
    """Known drawings that are said to be other letters vouch for nothing."""
    engine()
    lying = page("Amelia Okafor")
    for letter, said in zip("Ameliakfor", "Ztuvwxyqjb", strict=True):
        old, new = (b"<%04X>\n" % ord(one) for one in (letter, said))
        lying = changed(lying, old, new, key="/ToUnicode")
    assert values(proved(lying)) == {"file/ocr"}


def test_a_verifier_that_cannot_start_is_asked_again(monkeypatch: pytest.MonkeyPatch):
    """A machine without room for one more process says nothing of the edition."""

    def full(*_: object, **__: object) -> None:
        raise BlockingIOError

    monkeypatch.setattr(subprocess, "Popen", full)
    with pytest.raises(Unavailable) as caught:
        proved()
    assert caught.value.code == "verifier-stopped"
