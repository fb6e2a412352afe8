"""What is withheld covers the files inside it, and every identical file of the case."""

import zipfile
from email.message import EmailMessage
from io import BytesIO

import pytest

from services.redaction.domain.withholding.withheld import TO_THE_END
from shared.domain.errors import Conflict
from tests.builders.redaction.room import APPROVER
from tests.builders.redaction.site import make_site
from tests.builders.redaction.withheld_files import (
    BEGINS,
    ENDS,
    check_pictures,
    list_shown,
    make_note,
    make_photo,
    release,
    withhold_words,
)
from tests.builders.redaction.withholding import FATHER, MOTHER, REGISTER
from tests.builders.redaction.workbench import Bench

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]


def make_mail(**files):
    """An email with these attachments."""
    mail = EmailMessage()
    mail["Subject"], mail["From"] = "Visit", "a@example.org"
    mail.set_content("Both files are attached, as you asked.")
    for name, data in files.items():
        mail.add_attachment(data, "application", "octet-stream", filename=name.replace("_", "."))
    return mail.as_bytes()


@pytest.fixture
def site(make_database, clock):
    """A case with two parents."""
    site = make_site(make_database, clock)
    site.open_case(REGISTER)
    return site


def test_a_picture_inside_a_withheld_passage_is_withheld_with_it(site):
    """The picture outside the passage stays, and the mother gets both."""
    site.accept("doc-1", make_note(make_photo(1), make_photo(2)))
    withhold_words(site, "doc-1", BEGINS, ENDS)
    release(site, "doc-1", FATHER, MOTHER)
    assert list_shown(site, "doc-1", FATHER) == ["0", "0.1"]
    assert list_shown(site, "doc-1", MOTHER) == ["0", "0.1", "0.2"]


def test_undoing_the_passage_gives_its_picture_back(site):
    """Nothing of it is left to remove by hand."""
    site.accept("doc-1", make_note(make_photo(1), make_photo(2)))
    bench = Bench(site)
    done = withhold_words(site, "doc-1", BEGINS, ENDS)
    assert "doc-1.v1.0.2" in {one["item"] for one in bench.view["withheld"]}
    bench.undo(done)
    assert bench.view["withheld"] == []


def test_an_attachment_is_withheld_with_its_name_and_with_all_that_is_in_it(site):
    """The other attachment stays."""
    note = make_note(make_photo(1), make_photo(2))
    site.accept("doc-1", make_mail(plan_png=make_photo(3), complaint_docx=note))
    withhold_words(site, "doc-1", "complaint.docx", "complaint.docx")
    release(site, "doc-1", FATHER)
    assert list_shown(site, "doc-1", FATHER) == ["0", "0.1"]


@pytest.mark.parametrize("arrives", ["before", "after"])
def test_the_same_picture_is_withheld_wherever_it_is(site, arrives):
    """Sent by itself in a ZIP file; a copy that the father had is withdrawn."""
    packed = BytesIO()
    with zipfile.ZipFile(packed, "w") as files:
        files.writestr("a.png", make_photo(1))
        files.writestr("b.png", make_photo(2))
    site.accept("doc-1", make_note(make_photo(1), make_photo(2)))
    if arrives == "before":
        site.accept("doc-2", packed.getvalue())
        release(site, "doc-2", FATHER, MOTHER)
    withhold_words(site, "doc-1", BEGINS, ENDS)
    if arrives == "before":
        assert list_shown(site, "doc-2", FATHER) == []
        assert list_shown(site, "doc-2", MOTHER) == ["0.1", "0.2"]
        site.answer("doc-2", FATHER)
        site.approve("doc-2", FATHER)
        site.work()
    else:
        site.accept("doc-2", packed.getvalue())
        release(site, "doc-2", FATHER)
    assert list_shown(site, "doc-2", FATHER) == ["0.1"]


def test_a_photograph_that_the_second_reader_withholds_is_withheld_in_its_twin(site):
    """The twin is no longer said to be checked, and showing it takes both readers."""
    for document in ("doc-1", "doc-2"):
        site.accept(document, make_photo(1))
    first, twin = Bench(site), Bench(site, "doc-2")
    first.do("seen", item=first.item, pages=[1])
    check_pictures(site, "doc-1")
    first.ask("POST", "/submission", 204)
    page = "/documents/doc-1/withhold"
    form = {"what": "whole", "audience": FATHER, "reason": "harm"}
    site.browser(APPROVER).post(page, f"{page}/at-approval", **form)

    assert not twin.view["items"][0]["pages"][0]["seen"]
    (repeat,) = twin.view["withheld"]
    assert [str(one.risk.kind) for one in site.look("doc-2", FATHER).risks] == [
        "withheld-elsewhere"
    ]
    site.clock.forward(60)
    twin.do("unwithhold", passage=repeat["id"])
    check_pictures(site, "doc-2")
    site.submit("doc-2")
    with pytest.raises(Conflict, match="risks-unanswered"):
        site.approve("doc-2", FATHER)
    asked = site.browser(APPROVER).get(f"/documents/doc-2/release?audience={FATHER}")
    assert "Withheld from Father in Document 1" in asked
    assert "Main file, all of it" in asked


def test_a_picture_inside_a_repeated_passage_is_withheld_though_its_bytes_differ(site):
    """Another agency pasted the same lines, and its program saved the picture anew."""
    site.accept("doc-1", make_note(make_photo(1), make_photo(2)))
    site.accept("doc-2", make_note(make_photo(3), make_photo(4)))
    withhold_words(site, "doc-1", BEGINS, ENDS)
    release(site, "doc-2", FATHER)
    assert list_shown(site, "doc-2", FATHER) == ["0", "0.1"]


def test_withholding_one_picture_takes_no_other_that_has_its_number(site):
    """A reader's note is no word of the sender's."""
    site.accept("doc-1", make_note(make_photo(1), make_photo(2)))
    site.accept("doc-2", make_note(make_photo(3), make_photo(4)))
    withhold_words(site, "doc-1", "[picture, part 2]", "[picture, part 2]")
    whole = [
        [one["item"] for one in Bench(site, document).view["withheld"] if one["end"] == TO_THE_END]
        for document in ("doc-1", "doc-2")
    ]
    assert whole == [["doc-1.v1.0.2"], []]


def test_a_withheld_picture_stays_withheld_where_a_correction_moves_it(site):
    """And the picture that takes its place in the passage is withheld too."""
    site.accept("doc-1", make_note(make_photo(1), make_photo(2)))
    withhold_words(site, "doc-1", BEGINS, ENDS)
    site.accept("doc-2", make_note(make_photo(2), make_photo(3)), 2, "doc-1")
    site.accept("doc-3", make_photo(3))
    for document in ("doc-2", "doc-3"):
        release(site, document, FATHER)
    assert [list_shown(site, one, FATHER) for one in ("doc-2", "doc-3")] == [["0"], []]


def test_a_photograph_that_is_covered_opens_its_twin_that_waits_for_the_second_reader(site):
    """The twin was seen by itself and has no copy yet; approved as it was, it would show all."""
    for document in ("doc-1", "doc-2"):
        site.accept(document, make_photo(1))
    first, twin = Bench(site), Bench(site, "doc-2")
    twin.do("seen", item=twin.item, pages=[1])
    check_pictures(site, "doc-2")
    twin.ask("POST", "/submission", 204)
    site.clock.forward(60)
    first.do("cover", item=first.item, page=1)

    with pytest.raises(Conflict, match="review-not-submitted"):
        site.approve("doc-2", FATHER)
    assert not twin.view["items"][0]["pages"][0]["seen"]
