"""A download's contents and key, and the release as one PDF."""

import hashlib
import io
import zipfile

import pikepdf
import pypdfium2
import pytest
from PIL import Image

from services.commands.demo.stories import files
from services.commands.demo.stories.cast import register_json
from services.redaction.editions.pdfs.writer import PagePdf, Placed
from services.redaction.proof.verify import verify_files
from services.storage.handlers.releases import download_rules
from services.storage.web.downloads import single_pdf
from services.storage.web.downloads.encrypted_file import EncryptedFile
from shared.domain.errors import Corrupt
from tests.builders.storage.reader import Recipient, edition_of, site

__all__ = ["site"]


def _read(data):
    return [page.get_textpage().get_text_bounded() for page in pypdfium2.PdfDocument(data)]


def _bind(copy, digest=""):
    one = single_pdf.BoundCopy("a", "A", "H-01", digest or hashlib.sha256(copy).hexdigest(), [copy])
    return b"".join(
        single_pdf.stream_bound_copies([one], lambda _, notes: edition_of("Front", *notes))[2]
    )


def test_a_download_opens_with_the_recipients_own_contents_and_key(site):
    """A program that does not ask for them gets the files that it always got."""
    site.room.let_relatives_download()
    for person, has_sibling in (("per-reviewer", True), ("per-father", False)):
        who = Recipient(site, person)
        archive = zipfile.ZipFile(io.BytesIO(who.browser.get(f"{who.bundle}/all").data))
        plain = zipfile.ZipFile(io.BytesIO(who.api("/bundle").data))
        assert archive.namelist() == ["contents.pdf", *plain.namelist()]
        [page] = _read(archive.read("contents.pdf"))
        assert all(one in page for one in ("H-03", "document-001.pdf", "Health Visitor 1"))
        assert ("Sibling 1" in page) == has_sibling


@pytest.mark.parametrize(
    ("sentence", "explained"),
    [
        ("[Child A] was seen on 4 May. Was she well?", []),
        ("[Child A] was seen on [Day 0 - 14].", ["which is Day 0"]),
        ("She was [age 5 to 9].", ["which is Day 0"]),
        ("[Father A or Father B?] rang.", ["a question mark"]),
        ("[not sure who] rang in [date: May 2026].", ["a question mark", "which is Day 0"]),
    ],
)
def test_a_downloads_key_explains_only_what_its_copies_have(site, sentence, explained):
    """It is the first page that a parent opens, and most parents read the real dates."""
    site.room.let_relatives_download()
    edition = site.room.edition(
        "ed-3", "FAMILY:Father", document="doc-2", data=edition_of(sentence)
    )
    site.room.hear("edition.proved", **edition)
    father = Recipient(site, "per-father")
    archive = zipfile.ZipFile(io.BytesIO(father.api("/bundle", contents="yes").data))
    for download in (father.api("/bundle.pdf").data, archive.read("contents.pdf")):
        key = " ".join(_read(download)[0].split())
        assert "means the same person or place" in key
        assert [
            words for words in ("a question mark", "which is Day 0") if words in key
        ] == explained


def test_the_single_pdf_has_each_page_numbered_and_a_parents_report_first(site):
    """With bookmarks and tags. It is refused where downloads are."""
    room = site.room
    room.let_relatives_download()
    room.hear(
        "edition.proved",
        **room.edition("ed-3", "FAMILY:Father", document="doc-2", data=edition_of("Findings")),
    )
    room.hear(
        "document.named", document="doc-2", reference="R-01", purpose="review-report", audience=""
    )
    father = Recipient(site, "per-father")
    made = father.api("/bundle.pdf").data
    contents, report, *record = _read(made)
    assert ("Page 2" in contents, "Findings" in report) == (True, True)
    own = _read(father.api(f"/files/{father.item}").data)
    assert [one.split() for one in record] == [
        f"{text} Page {number} of this PDF H-03".split() for number, text in enumerate(own, 2)
    ]
    with pikepdf.open(io.BytesIO(made)) as pdf:
        assert [one.title[:4] for one in pdf.open_outline().root] == ["Cont", "R-01", "H-03"]
        assert len(pdf.Root.StructTreeRoot.K.K) == 3
    with room.units() as uow:
        download_rules.set_for_release(
            father.release.id, "per-manager", allow=False, uow=uow, log=room.log
        )
        uow.commit()
    assert father.api("/bundle.pdf").status_code == 403


def test_a_spreadsheet_has_a_page_in_its_place_that_says_where_it_is(site):
    """With a bookmark, and a line in the contents."""
    room = site.room
    spreadsheet = room.edition("ed-3", document="doc-2", data=b"Date,Event") | {"file_type": "csv"}
    room.hear("edition.proved", **spreadsheet)
    room.hear(
        "document.named", document="doc-2", reference="E-01", purpose="education", audience=""
    )
    made = Recipient(site, "per-reviewer").api("/bundle.pdf").data
    contents, notice, *record = (" ".join(page.split()) for page in _read(made))
    assert "1 document is not in this PDF" in contents
    assert "E-01" in notice
    assert "is a spreadsheet" in notice
    assert "document-002.csv" in notice
    assert "Page 2 of this PDF H-03" in record[0]
    with pikepdf.open(io.BytesIO(made)) as pdf:
        assert [mark.title[:4] for mark in pdf.open_outline().root] == ["Cont", "E-01", "H-03"]


def test_a_copy_that_is_taken_back_meanwhile_stops_it(site, monkeypatch):
    """After it was read, and before a byte leaves."""

    def take_back(*_):
        site.room.hear("document.withdrawn", document="doc-1", reason="wrong-child", person="per-1")

    monkeypatch.setattr(single_pdf, "_prove", take_back)
    assert Recipient(site, "per-reviewer").api("/bundle.pdf").status_code in {403, 404}


@pytest.mark.parametrize(
    "harm",
    [
        lambda pdf: pdf.pages.reverse(),
        lambda pdf: pdf.pages[1].contents_add(b"0 0 99 99 re f"),
        lambda pdf: setattr(pdf.pages[1].obj, "Resources", pdf.pages[0].resources),
    ],
)
def test_a_page_that_differs_from_its_copy_stops_it(monkeypatch, harm):
    """In its place, its drawing or its fonts."""
    join = single_pdf._join
    monkeypatch.setattr(single_pdf, "_join", lambda pdf, *a, **k: (join(pdf, *a, **k), harm(pdf)))
    with pytest.raises(Corrupt, match="bundle-unproved"):
        _bind(edition_of("Bruised jaw"))


def test_only_proved_bytes_are_bound_and_lost_tags_are_said(monkeypatch):
    """Tags would fill the memory of a long one."""
    with pytest.raises(Corrupt, match="bundle-unproved"):
        _bind(edition_of("Bruise"), "0" * 64)
    monkeypatch.setattr(single_pdf, "_MOST_TAGGED", 1)
    assert "screen reader" in _read(_bind(edition_of("Bruise")))[0]


def test_nothing_readable_reaches_the_disk(tmp_path):
    """And it is read back from any place."""
    with (tmp_path / "spool").open("w+b") as disk:
        file = EncryptedFile(disk)
        file.writelines([b"a bruise, "] * 9)
        file.seek(22)
        assert file.read(6) == b"bruise"
    assert b"bruise" not in (tmp_path / "spool").read_bytes()


def test_a_scans_picture_is_in_it_byte_for_byte():
    """For another library than the one that wrote it."""
    scan = files.custody_scan()
    pages = pypdfium2.PdfDocument(scan)[0], pypdfium2.PdfDocument(_bind(scan))[1]
    before, after = (bytes(next(one.get_objects([3])).get_data()) for one in pages)
    assert before == after


def test_the_verifier_can_read_all_of_a_pdf_with_a_deflated_picture():
    """Every typed page has one. The verifier also reads the objects that an update replaced."""
    copy = PagePdf(out := io.BytesIO(), title="Document 1")
    copy.page(200, 100, Image.new("L", (8, 8), 255), [[Placed("Seen at home", 10, 40, 90, 52)]])
    copy.finish()
    report = verify_files(register_json(), [("bundle.pdf", _bind(out.getvalue()))], ocr=False)
    assert report.findings == ()
