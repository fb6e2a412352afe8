"""Passages withheld from chosen recipients, with real readers, editions and verifier."""

import shutil
from dataclasses import replace
from io import BytesIO

import pytest

from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import EditionState, Review, SpotState
from services.redaction.domain.second_reading.residual import RiskKind
from services.redaction.domain.withholding.withheld import EVERY_RELATIVE, TO_THE_END
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.deciding.withholding import passages as withholding
from services.redaction.handlers.documents import reviews
from services.redaction.web.desk import Desk
from shared.domain.errors import Conflict, Invalid, Refused
from tests.builders import files
from tests.builders.redaction.room import APPROVER
from tests.builders.redaction.withholding import (
    FATHER,
    LINES,
    MOTHER,
    REGISTER,
    SECRET,
    STAYS,
    TEXT,
    WORDS,
    found,
    opened,
    proved,
    sheet,
    text_of,
    withhold,
    words_of,
)
from tests.builders.vector_scan import drawn, scan_pixels

KINDS = {
    "text": (lambda: TEXT, FATHER),
    "pages": (lambda: files.pdf_text([LINES[:3], LINES[3:]]), FATHER),
    "workbook": (sheet, "PARTNER"),
    "csv": (lambda: "\n".join(f"{at},{line}" for at, line in enumerate(LINES)).encode(), "PARTNER"),
}


@pytest.mark.slow
@pytest.mark.usefixtures("without_ocr")
@pytest.mark.parametrize("kind", KINDS)
def test_every_kind_of_edition_leaves_it_out_and_the_proof_would_find_it(
    make_database, clock, monkeypatch, kind
):
    """A builder that forgets the passage is stopped; the true one says that something is gone."""
    make, audience = KINDS[kind]
    site = opened(make_database, clock, make(), really_prove=True)
    withhold(site, audience)
    with monkeypatch.context() as broken:
        broken.setattr(pipeline, "with_withheld", lambda _text, labels, _withheld: labels)
        broken.setattr(pipeline, "with_covers", lambda _reading, _withheld, boxes, *_rest: boxes)
        site.through("doc-1", audience)
    (stopped,) = site.editions("doc-1", EditionState.BLOCKED)
    assert {place.split(" page")[0] for place in stopped.places} == {"withheld passage"}

    site.through("doc-1", audience)
    (made,) = proved(site, audience)
    told = {"Withheld"} | ({"disclosure"} if audience == "PARTNER" else set())
    assert found(made, WORDS | STAYS | {"Withheld", "disclosure"}) == STAYS | told


@pytest.mark.slow
@pytest.mark.skipif(shutil.which("tesseract") is None, reason="no OCR engine")
def test_a_scan_loses_the_passage_and_what_is_drawn_beside_it(make_database, clock):
    """Its pixels are gone, with a mark in the margin that no machine read."""
    page, out = files.picture(LINES, height=500), BytesIO()
    page.paste(0, (1150, 230, 1190, 236))
    page.save(out, "PNG", dpi=(150, 150))
    site = opened(make_database, clock, out.getvalue(), really_prove=True)
    spots = [one.id for one in site.do(reviews.current_spots, site.review("doc-1"))]
    site.act(Desk.decide_spots, "doc-1", spots, SpotState.LEFT)
    withhold(site, FATHER)
    site.through("doc-1", FATHER)
    (made,) = proved(site, FATHER)
    assert scan_pixels(made, WORDS | STAYS) == STAYS
    shown, _closing_page = drawn(made)
    wide, high = shown.size
    frame = 8  # the box's own dark edge, in pixels
    margin = shown.convert("L").crop((wide * 0.9, high * 0.4, wide - frame, high * 0.55))
    assert margin.getextrema()[0] > 150


@pytest.mark.slow
@pytest.mark.usefixtures("without_ocr")
def test_a_message_loses_it_where_it_is_quoted_and_attached(make_database, clock):
    """One relative loses the passage in every file, and another one attachment or everything."""
    quoted = "\n".join(f"> {line}" for line in LINES)
    mail = files.eml(f"{SECRET}\n\nThank you.\n\n{quoted}", attachments={"note.txt": TEXT})
    site = opened(make_database, clock, mail, really_prove=True)
    withhold(site, FATHER)
    withhold(site, MOTHER, item=site.items("doc-1")[1].id, start=0, end=TO_THE_END)
    withhold(site, "PANEL", whole=True, reason="proceedings")
    site.through("doc-1", FATHER, MOTHER, "PANEL")
    assert [found(one, WORDS | STAYS) for one in proved(site, FATHER)] == [STAYS, STAYS]
    assert found(proved(site, MOTHER)[1], WORDS | STAYS | {"is withheld"}) == {"is withheld"}
    for one in proved(site, "PANEL"):
        assert found(one, WORDS | STAYS | {"Referral", "proceedings"}) == {"proceedings"}
    assert len(proved(site, "PANEL")) == 2


def test_a_change_after_approval_voids_it_for_those_it_concerns(make_database, clock):
    """The father's copy is withdrawn at once, the reviewer's is built, and giving back is asked."""
    site = opened(make_database, clock, TEXT)
    site.through("doc-1", FATHER)
    site.approve("doc-1", "REVIEWER")
    with pytest.raises(Conflict, match="review-not-open"):
        withhold(site, FATHER)
    key = withhold(site, EVERY_RELATIVE, person=APPROVER, at_approval=True)
    site.work()
    assert [one["audience"] for one in site.sent("edition.withdrawn")] == [FATHER]
    assert "bedroom door" in words_of(*proved(site, "REVIEWER"))

    site.answer("doc-1", FATHER)  # the rest of its paragraph reads otherwise now
    site.approve("doc-1", FATHER)
    with pytest.raises(Conflict, match="review-not-open"):
        site.do(withholding.unwithhold, "doc-1", key, person="per-other", at_approval=True)
    site.do(withholding.unwithhold, "doc-1", key, person=APPROVER, at_approval=True)
    site.work()
    assert [one["reason"] for one in site.sent("edition.blocked")] == ["decisions-changed"]
    assert not proved(site, FATHER)


def test_whoever_withheld_as_an_officer_does_not_approve_and_bad_input_is_refused(
    make_database, clock
):
    """Withholding is a decision like any other."""
    site = opened(make_database, clock, TEXT)
    for code, more in (
        ("withhold-reason", {"reason": "because"}),
        ("withhold-audiences", {"audiences": []}),
        ("audience-unknown", {"audiences": ["NEIGHBOUR"]}),
        ("item-missing", {"item": "doc-2.v1.0"}),
        ("selection-empty", {"start": 9, "end": 9}),
        ("passage-range", {"start": TO_THE_END, "end": TO_THE_END}),
    ):
        with pytest.raises(Invalid, match=code):
            withhold(site, FATHER, **more)
    withhold(site, FATHER, person=APPROVER)
    site.submit("doc-1")
    with pytest.raises(Refused, match="own-work"):
        site.approve("doc-1", "REVIEWER")


def test_it_holds_in_a_new_version_and_under_a_new_label(make_database, clock):
    """Moved words stay withheld; where they changed, the whole document is."""
    site = opened(make_database, clock, TEXT)
    withhold(site, FATHER)
    renamed = [
        one | {"label": "Father B"} if one["label"] == "Father" else one
        for one in REGISTER["entries"]
    ]
    site.register({**REGISTER, "entries": renamed})
    site.work()
    site.accept("doc-1", b"A line was added. " + TEXT, version=2)
    site.through("doc-1", "FAMILY:Father B")
    assert found(*proved(site, "FAMILY:Father B"), WORDS | STAYS) == STAYS

    site.accept("doc-1", TEXT.replace(b"locked", b"bolted"), version=3)
    lost, reworded = site.do(withholding.passages_of, site.review("doc-1"))
    assert (reworded.repeat, reworded.secret) == (True, lost.secret)
    assert (lost.whole, lost.lost, lost.audiences) == (True, True, (FATHER,))


SAID = {
    "Oscar Thornber told Dr. Raman, “I hid. It was dark.”": {FATHER, MOTHER},
    "He said that it happened twice.": {FATHER, MOTHER},
    "A neighbour rang about the noise.": {FATHER, MOTHER},
    "It was first reported by an aunt.": {FATHER, MOTHER},
    "Gemma Thornber explained that she was afraid.": {FATHER},
    "Priya Raman told the mother to rest.": set(),
    "The house was tidy.": set(),
}


def test_each_relative_is_asked_about_what_others_said(make_database, clock):
    """Not about their own words, a professional's, or what is withheld from them."""
    site = opened(make_database, clock, " ".join(SAID).encode())
    with site.units() as uow:  # in an own paper, which is asked about by the sentence
        uow.save(replace(uow.get(Review, "doc-1"), agency=PARTNERSHIP))
        uow.commit()
    site.hear("document.written", document="doc-1", people=["per-author"], audience="")
    (item,) = site.items("doc-1")
    text = text_of(site, item)

    def asked() -> dict[str, set[str]]:
        risks = site.look("doc-1", FATHER, MOTHER, "REVIEWER", "PANEL").risks
        return {
            text[slice(*one.risk.places[0])]: set(one.audiences)
            for one in risks
            if one.risk.kind is RiskKind.REPORTED
        }

    assert asked() == {said: whom for said, whom in SAID.items() if whom}
    withhold(site, FATHER, start=0, end=len(text))
    assert set().union(*asked().values()) == {MOTHER}
    site.decide_all("doc-1")
    site.submit("doc-1")
    with pytest.raises(Conflict, match="risks-unanswered"):
        site.approve("doc-1", MOTHER)
