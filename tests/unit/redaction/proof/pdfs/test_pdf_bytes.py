"""A long file is held once and each stream undone once, and the rules still see every stream."""

from services.redaction.proof import planting
from services.redaction.proof.pdfs import document as pdf_bytes
from services.redaction.proof.pdfs.raw import objects
from services.redaction.proof.pdfs.structure import edition_faults
from services.redaction.proof.views.looking import look


def test_streams_are_no_copies():
    """What an object holds of its stream is the file's own bytes."""
    data = planting.pdf()
    streams = [item.stream for item in objects(data) if item.stream is not None]
    assert streams
    assert all(stream.obj is data for stream in streams)


def test_the_rules_undo_again_only_what_they_look_into(monkeypatch):
    """With no room to keep streams, a font's map is undone again, and the faults are the same."""
    data, undone, decode = planting.pdf(), [], pdf_bytes.decode
    monkeypatch.setattr(pdf_bytes, "_KEPT_BYTES", 0)
    pdf_bytes.pdf_bytes.cache_clear()
    unseen = list(edition_faults(data, frozenset()))
    pdf_bytes.pdf_bytes.cache_clear()
    list(look("1.pdf", data))
    monkeypatch.setattr(pdf_bytes, "decode", lambda *a: undone.append(a[0].number) or decode(*a))
    assert list(edition_faults(data, frozenset())) == unseen
    assert "font-has-more-letters-than-the-text" in unseen
    assert undone == [12]
