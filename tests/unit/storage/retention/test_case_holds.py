"""What intake says of a case decides whether it can be ended or destroyed."""

from dataclasses import replace
from datetime import date

import pytest

from services.storage.domain.retention import Rules
from services.storage.web.retention.desk import RetentionDesk
from shared.domain.errors import Conflict, Invalid, Unavailable
from shared.ports.case_holds import CaseHold, CaseStanding, DatedStep, HoldCode
from shared.ports.page_facts import ask_nobody
from tests.builders.storage.retention import PAGE, REFERENCE, A, B, desk_of, full
from tests.builders.storage.room import FINISHED, Room
from tests.builders.storage.site import Site, post

__all__ = ["full"]

ORDERED = "erasure-ordered"
TRIAL = CaseHold("rec-1", HoldCode.PROCEEDINGS, "Parallel proceedings have not ended.")
PUBLIC = CaseHold("public", HoldCode.PUBLIC, "The review is published.")
OPEN = CaseHold("case-open", HoldCode.CASE_OPEN, "The case is still open.")
RECENT = CaseStanding((), date(2026, 1, 5), DatedStep("Pack sent", date(2026, 2, 2)))


def held_by(room: Room, *holds: CaseHold) -> RetentionDesk:
    """A desk to which intake reports these holds."""
    return desk_of(room, standing=replace(FINISHED, holds=holds))


def propose(desk: RetentionDesk, *answered: str, reason: str = ORDERED) -> str:
    """Propose to destroy the case; gives the proposal's id."""
    desk.propose("case-1", reason, A, answered=answered)
    return desk.case("case-1").proposed.proposal


@pytest.mark.parametrize("part", ["case", "sources"])
def test_age_never_overrides_a_hold_or_an_end_that_cannot_be(full: Room, part: str):
    """Not with an answer, nor while intake is away. The end was stored before it was checked."""
    desk_of(full).record_end("case-1", "closed", date(1980, 1, 1), A)
    with pytest.raises(Conflict, match="case-held"):
        held_by(full, TRIAL).propose("case-1", "retention-over", A, part, [TRIAL.id])
    with pytest.raises(Conflict, match="case-end-impossible"):
        desk_of(full, standing=RECENT).propose("case-1", ORDERED, A, part)
    with pytest.raises(Unavailable):
        RetentionDesk(full.vault, Rules(), ask_nobody).propose("case-1", ORDERED, A, part)


def test_a_case_opened_by_mistake_needs_no_answer_for_being_open(full: Room):
    """Anything more is shown and answered."""
    with pytest.raises(Conflict, match="holds-unanswered"):
        propose(held_by(full, OPEN, TRIAL), reason="opened-by-mistake")
    desk = held_by(full, OPEN)
    desk.confirm("case-1", propose(desk, reason="opened-by-mistake"), REFERENCE, B)
    assert desk.case("case-1").destroyed


def test_a_hold_that_came_after_the_proposal_needs_both_answers(full: Room):
    """The second person cannot answer for the first, who cannot answer ahead of time."""
    proposal = propose(desk_of(full), TRIAL.id)
    with pytest.raises(Conflict, match="destruction-changed"):
        held_by(full, TRIAL).confirm("case-1", proposal, REFERENCE, B, [TRIAL.id])


@pytest.mark.parametrize(("later", "state"), [((), "destroyed"), ((TRIAL,), "kept")])
def test_the_keys_stay_until_the_national_bodies_are_told(full: Room, later, state: str):
    """A hold that is recorded meanwhile still stops it."""
    desk = held_by(full, PUBLIC)
    desk.confirm("case-1", propose(desk, PUBLIC.id), REFERENCE, B, [PUBLIC.id])
    desk_of(full, standing=replace(FINISHED, has_unsent_takedown=True)).finish()
    assert desk.case("case-1").state == "confirmed"
    held_by(full, *later).finish()
    assert desk.case("case-1").state == state


def test_the_page_shows_each_hold_to_both_people_and_takes_their_answers(full: Room):
    """Afterwards it says what the destruction is waiting for."""
    site = Site(full, find_standing=lambda _case: replace(FINISHED, holds=(PUBLIC,)))
    manager, partner, place = site.client(A), site.client(B), "/cases/case-1/destruction"
    refused = post(manager, PAGE, place, reason=ORDERED)
    assert (refused.status_code, 'id="destroy-holds"' in refused.text) == (409, True)
    assert post(manager, PAGE, place, reason=ORDERED, answered="public").status_code == 303
    assert PUBLIC.words in partner.get(PAGE).text
    form = {"proposal": desk_of(full).case("case-1").proposed.proposal, "reference": REFERENCE}
    assert post(partner, PAGE, f"{place}/confirm", **form).status_code == 409
    assert post(partner, PAGE, f"{place}/confirm", **form, answered="public").status_code == 303
    assert "as soon as the national bodies have been told" in partner.get(PAGE).text


def test_an_end_follows_the_last_step_and_can_be_taken_back(full: Room):
    """The refusal names both days. The end that a publication set is not a person's to take."""
    closed = replace(RECENT, closing=DatedStep("Case closed", date(2026, 2, 25)))
    desk = desk_of(full, standing=closed)
    with pytest.raises(Invalid, match=r"8 January 2017.*Pack sent.*2 February 2026"):
        desk.record_end("case-1", "published", date(2017, 1, 8), A)
    with pytest.raises(Invalid, match="Case closed"):
        desk.record_end("case-1", "closed", date(2026, 2, 2), A)
    desk.record_end("case-1", "published", date(2026, 2, 2), A)
    manager = Site(full).client(A)
    assert post(manager, PAGE, f"{PAGE}/end/take-back", reason="not-ended").status_code == 303
    assert desk.case("case-1").ended is None

    full.hear("review.published", published_on="2026-02-20", keep_until="2027-02-20")
    desk.record_end("case-1", "closed", date(2026, 2, 25), A)
    desk.take_back_end("case-1", "wrong-day", A)
    assert desk.case("case-1").ended.ended_on == date(2026, 2, 20)
    with pytest.raises(Conflict, match="case-end-fixed"):
        desk.take_back_end("case-1", "wrong-day", A)


def test_a_destruction_that_would_be_refused_is_not_offered(full: Room):
    """Both people read why beforehand. No answer passes a request for information."""
    holds: list[CaseHold] = [TRIAL]
    site = Site(full, find_standing=lambda _case: replace(FINISHED, holds=tuple(holds)))
    proposal = propose(desk_of(full))
    for person in (A, B):
        page = site.client(person).get(PAGE).text
        assert "must be proposed again" in page
        assert "Destroy this case for good" not in page
    desk_of(full).withdraw("case-1", proposal, A)

    request = CaseHold("request", HoldCode.INFORMATION_REQUEST, "A request is open.")
    holds[:] = [request]
    page = site.client(A).get(PAGE).text
    assert request.words in page
    assert "Propose to destroy" not in page
    with pytest.raises(Conflict, match="case-held"):
        propose(held_by(full, request), request.id)


def test_a_case_that_goes_on_has_no_end(full: Room):
    """An end that was stored before the case was opened again is shown as not counting."""
    with pytest.raises(Invalid, match="case-end-early"):
        held_by(full, OPEN).record_end("case-1", "published", date(2026, 2, 2), A)
    desk_of(full).record_end("case-1", "published", date(2026, 2, 2), A)
    site = Site(full, find_standing=lambda _case: replace(FINISHED, holds=(OPEN,)))
    assert "does not count" in site.client(A).get(PAGE).text
