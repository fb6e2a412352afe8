"""Every way by which a copy for the public leaves intake heeds the holds on publication."""

import pytest

from services.intake.domain.dispatch import UNSENT, Dispatch
from services.intake.domain.text_checks import TextCheck
from services.intake.handlers.case_records import Recording
from services.intake.pages.page_answers import get_answers
from services.intake.review.handlers.correspondence.dispatch import dispatch
from shared.domain.errors import Conflict, Refused
from shared.domain.organisations.bodies import Body
from shared.ports.vault import COPY_WITHDRAWN
from tests.builders.intake.events import hold_after_restore
from tests.builders.intake.information_requests import TRIAL, Answering
from tests.builders.intake.publications import BLOG, FIRST
from tests.builders.intake.room import MANAGER

VERDICT = TRIAL | {"status": "concluded", "holds": "nothing"}


@pytest.fixture
def at(tmp_path):
    """A review that is published, and an approved answer that gives its report."""
    made = Answering(tmp_path)
    _, made.edition = made.published()
    made.receive()
    made.send_schedule(made.edition)
    made.write_answer()
    made.approve_letter()
    assert made.press(file="R-01-1.pdf").data == FIRST
    yield made
    made.close()


@pytest.mark.parametrize(
    ("hold", "words"),
    [
        (lambda at: at.adds("proceedings", TRIAL), "Parallel proceedings hold back publication"),
        (lambda at: at.adds("proceedings", TRIAL | {"holds": "both"}), "Parallel proceedings"),
        (hold_after_restore, "restored from a backup"),
        (lambda at: at.adds("takedown", BLOG), "somebody could be identified"),
    ],
    ids=["publication", "both", "restore", "takedown"],
)
def test_a_hold_stops_every_copy_for_the_public_but_not_a_refusal(at, hold, words):
    """The answer, the public page and the NSPCC's copy; the page names the hold."""
    hold(at)
    for name in ("answer.pdf", "R-01-1.pdf"):
        assert at.press(file=name).status_code == 422
    assert words in at.read_step()
    assert "change the answer to a refusal" in at.read_step()
    closure = {"to": at.to, "state": "answered", "on": "2027-04-07"}
    assert words in at.refused("information-closure", closure)
    assert at.public.get("/public/reviews/2027-1/download").status_code == 404
    assert at.listed() == []
    with at.units() as uow:
        here = Recording(at.case, MANAGER, uow, at.desk)
        with pytest.raises(Conflict, match=words):
            dispatch("published", [Body.NSPCC], here, about="x", editions=[at.edition])
    at.write_answer("neither-confirm-nor-deny", exemptions=["s30"])
    at.approve_letter()
    assert at.press(file="answer.pdf").data == b"%PDF the letter"


def test_lifting_the_hold_opens_the_answer_and_the_public_page_again(at):
    """Meanwhile the public is not told why, and the NSPCC's unsent copy is called off."""
    held = at.adds("proceedings", TRIAL)
    at.sweep()
    assert at.is_gone()
    assert not at.find(Dispatch, state=UNSENT)
    assert "Parallel proceedings" in at.manager.get(f"/cases/{at.case}/publishing").text
    at.adds("proceedings", VERDICT | {"replaces": held})
    assert at.press(file="R-01-1.pdf").data == FIRST
    assert at.public.get("/public/reviews/2027-1/download").data == FIRST


def test_the_nspccs_copy_goes_once_when_the_hold_is_lifted(at):
    """The hold only made it wait."""
    held = at.adds("proceedings", TRIAL)
    at.clock.move(days=1)
    at.adds("proceedings", VERDICT | {"replaces": held})
    at.sweep()
    at.sweep()
    [waiting] = at.find(Dispatch, state=UNSENT)
    assert (waiting.body, waiting.editions) == (Body.NSPCC, (at.edition,))


def test_every_body_that_was_sent_the_report_is_told_of_its_takedown(at):
    """Ofsted had a copy before publication."""
    at.adds("takedown", BLOG)
    assert {body for body, _ in at.mailed("taken-down")} == set(Body)


def test_a_hold_for_the_family_alone_stops_nothing_for_the_public(at):
    """Each hold covers its own audience."""
    at.adds("proceedings", TRIAL | {"holds": "family"})
    assert at.press(file="R-01-1.pdf").data == FIRST
    assert at.listed()
    assert at.find(Dispatch, state=UNSENT)


def test_the_public_download_ends_within_a_minute_of_the_vaults_refusal(at, monkeypatch):
    """Even if intake has not heard of the withdrawal, the file is then not there."""
    address = "/public/reviews/2027-1/download"
    assert at.public.get(address).data == FIRST

    def refuse(*_):
        raise Refused(COPY_WITHDRAWN, "This copy has been withdrawn.")

    monkeypatch.setattr(at.vault, "read", refuse)
    at.clock.move(minutes=1)
    assert at.public.get(address).status_code == 404


def test_a_review_comes_down_before_its_case_is_destroyed(at):
    """Storage hears that it is public, and then that the notices have yet to go."""
    find_standing = get_answers(at.service).find_standing
    public, request = find_standing(at.case).holds
    assert "until at least Friday 7 April 2028" in public.words
    at.tell("destruction.changed", proposal="d-1", part="sources", state="confirmed", actor=MANAGER)
    assert at.listed()
    at.tell("destruction.changed", proposal="d-2", part="case", state="confirmed", actor=MANAGER)
    standing = find_standing(at.case)
    assert (standing.holds, standing.has_unsent_takedown) == ((request,), True)
    assert "Reason: Destruction of the case" in at.words("taken-down")
    at.deliver()
    assert not find_standing(at.case).has_unsent_takedown
    at.tell("case.destroyed", key="key-1")
    assert "Destruction of the case" in at.manager.get(f"/cases/{at.case}/publishing").text


def test_proceedings_hold_destruction_until_they_conclude(at):
    """Also those that hold nothing else back."""

    def list_codes():
        return [hold.code for hold in get_answers(at.service).find_standing(at.case).holds]

    trial = at.adds("proceedings", TRIAL | {"holds": "nothing"})
    assert list_codes() == ["proceedings", "public", "information-request"]
    at.adds("proceedings", VERDICT | {"replaces": trial})
    assert list_codes() == ["public", "information-request"]


def test_holds_on_destruction_name_the_proceedings_and_an_open_request(at):
    """Storage is told of the request when it asks, and need not wait for an event."""
    for kind in ("inquest", "family-court"):
        at.adds("proceedings", TRIAL | {"type": kind})
        at.clock.move(seconds=1)
    at.receive()
    inquest, court, _, request = get_answers(at.service).find_standing(at.case).holds
    assert "Inquest" in inquest.words
    assert "Family court" in court.words
    assert request.code == "information-request"


def test_a_step_towards_destruction_is_not_checked_as_typed_text(at):
    """Nobody wrote it, so nobody can be asked to change its words."""
    checks = at.find(TextCheck)
    at.tell("destruction.changed", proposal="d-1", part="case", state="confirmed", actor=MANAGER)
    assert at.find(TextCheck) == checks


def test_a_destroyed_case_offers_no_end_of_its_publication(at):
    """The form would be refused."""
    at.tell("case.destroyed", key="key-1")
    assert "End the publication" not in at.manager.get(f"/cases/{at.case}/publishing").text
