"""A pack that waits for a second reader's answer is urgent for everybody who can end the wait."""

import pytest

from services.intake.domain.decision.decisions import DecisionState
from shared.contracts.marks import HIDDEN_SINCE, Mark
from shared.domain.access.policy import Role
from tests.builders.intake.decisions import Deciding
from tests.builders.intake.room import ICB, LA, POLICE
from tests.plain_words import said

pytestmark = pytest.mark.slow

WAITS = "pack waits"


@pytest.fixture
def at(site, make_database) -> Deciding:
    """A case whose decision, with its rapid review, is signed by all. The pack has not left."""
    made = Deciding(site, make_database)
    review = made.own_document()
    made.about = {"edition": made.approve(review), "document": review, "audience": "PANEL"}
    made.send()
    for person in (LA, ICB, POLICE):
        made.sign(person)
    assert made.decision.state is DecisionState.COMPLETE
    return made


def read_today(browser):
    """Return the words of somebody's first page."""
    return said(browser.get("/today").text)


def test_a_paused_annex_is_on_today_until_the_answer_and_a_guess_is_not(at):
    """The officer and the second reader are led to the question, which has the words."""
    at.site.add_person("per-officer")
    officer = at.with_role("per-officer", Role.REDACTION_OFFICER)
    everybody = (at.manager, officer, at.approver)
    at.tell("edition.questioned", open=True, **at.about)
    assert not any(WAITS in read_today(browser) for browser in everybody)

    at.tell("edition.paused", paused=True, **at.about)

    reference = at.site.events("document.named")[-1].body["reference"]
    for browser in everybody:
        assert WAITS in read_today(browser)
        assert reference in read_today(browser)
    question = f"/redaction/documents/{at.about['document']}/release?audience=PANEL"
    assert question in at.approver.get("/today").text
    words = f"/redaction/documents/{at.about['document']}/pausing-words"
    assert [words in browser.get("/today").text for browser in everybody] == [False, True, True]
    case_page = said(at.manager.get(f"/cases/{at.case}").text)
    assert WAITS in case_page
    assert "Waiting for the Panel" not in case_page

    at.tell("edition.paused", paused=False, **at.about)
    at.tell("edition.questioned", open=False, **at.about)
    assert not any(WAITS in read_today(browser) for browser in everybody)
    assert at.decision.state is DecisionState.COMPLETE


def test_a_pack_that_has_left_is_not_said_to_wait(at):
    """Its deadline stays met."""
    at.site.clock.move(minutes=1)
    sent_at = at.site.clock.now().isoformat()
    at.tell("panel.pack-sent", decision=at.decision.id, pack="pack-1", sent_at=sent_at)
    at.tell("edition.questioned", open=True, **at.about)
    at.tell("edition.paused", paused=True, **at.about)

    assert WAITS not in read_today(at.manager) + read_today(at.approver)
    assert WAITS not in said(at.manager.get(f"/cases/{at.case}").text)


def test_the_second_reader_is_told_of_an_annex_that_needs_approval_again(at):
    """An officer has redacted the words, so its copy closed."""
    at.tell("edition.withdrawn", reason="more-taken-out", **at.about)

    reference = at.site.events("document.named")[-1].body["reference"]
    assert f"{WAITS} for {reference} to be approved" in read_today(at.approver)


def test_so_is_the_manager_of_a_pack_that_follows_an_earlier_one(at):
    """The first pack met the deadline, which does not make the second one complete."""
    at.site.clock.move(minutes=1)
    sent_at = at.site.clock.now().isoformat()
    at.tell("panel.pack-sent", decision=at.decision.id, pack="pack-1", sent_at=sent_at)
    at.site.clock.move(minutes=1)
    at.send(correction="A date was wrong.")
    for person in (LA, ICB, POLICE):
        at.sign(person)
    assert at.decision.is_correction
    assert "receipt of the new pack" in said(at.manager.get(f"/cases/{at.case}").text)
    at.tell("edition.withdrawn", reason="more-taken-out", **at.about)

    assert "cannot be sent" in read_today(at.manager)
    assert WAITS in read_today(at.approver)


def test_the_reviewers_paused_copy_stays_on_today(at):
    """An answer for the Panel is none for her."""
    document = at.about["document"]
    hers = {"edition": at.approve(document, "REVIEWER"), "document": document}
    at.tell("edition.paused", paused=True, audience="REVIEWER", **hers)

    assert f"/{document}/release?audience=REVIEWER" in at.approver.get("/today").text


def test_the_second_reader_sees_which_words_of_the_signed_text_hold_the_pack(at):
    """The manager is led to them too."""
    mark = Mark("rationale", 0, 3, HIDDEN_SINCE)
    version = at.decision.version
    at.tell("decision.marked", decision=at.decision.id, version=version, marks=[str(mark)])

    [doubt] = at.approver.api("GET", f"{at.page}/second-reading").json
    assert f"{WAITS} for your answer about \u201c{doubt['words']}" in read_today(at.approver)
    assert WAITS in read_today(at.manager)
