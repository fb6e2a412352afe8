"""Before the pack goes: its gaps and the manager's hold. Afterwards: a correction."""

import json
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.decision.decisions import DecisionState, Outcome, content_json
from services.intake.domain.documents.uploads import Upload
from services.intake.domain.family_letters import Letterhead, suggested
from services.intake.handlers.case_records import Recording, add_record
from services.intake.handlers.deadlines import NewFact, record_fact
from services.intake.review.handlers.family.letters import passages_of
from services.intake.review.handlers.panel import pack_hold
from services.intake.review.kinds.safety import ACTION
from services.notification.pack.typesetting import cover_pdf
from tests.builders.intake.case_start import summary
from tests.builders.intake.decisions import Deciding, marked
from tests.builders.intake.room import CONTENT, ICB, LA, MANAGER, POLICE
from tests.builders.intake.writers import OpenPage, logged
from tests.builders.notification.mailbox import pages
from tests.plain_words import said

pytestmark = pytest.mark.slow
CORRECTION = "The reasons said three visits. There were two."


@pytest.fixture
def at(site, make_database) -> Deciding:
    """A notified case without a rapid review."""
    return Deciding(site, make_database)


def press_hold(at: Deciding, action: str = "hold", who=None):
    """Put the pack on hold, or lift the hold."""
    address = f"/decisions/{at.decision.id}/hold"
    return (who or at.manager).send(address, {"action": action}, of=at.page)


def sign_all(at: Deciding) -> None:
    """Each partner signs on the page."""
    assert [at.sign(person).status_code for person in (LA, ICB, POLICE)] == [303] * 3


def test_signers_and_the_panel_are_told_what_is_missing(at):
    """Sections count as they were handed in, and the Panel reads no agency's name."""
    site, review = at.site, f"/cases/{at.case}/rapid-review"
    OpenPage(at.manager, f"{review}/sections/incident").type("The child was hurt.")
    action = {"what": "See Tilly", "owner": "Team manager", "due": "2026-12-02", "done": "no"}
    with site.unit() as uow:
        add_record(ACTION, action, Recording(at.case, MANAGER, uow, site.desk))
    at.manager.send(review, {"reason": "Not known yet."})
    [upload] = site.find(Upload)
    site.check(upload.id)
    at.approve(upload.document)
    at.send()
    assert "Changed since" not in at.reads(LA)
    OpenPage(at.manager, f"{review}/sections/voice").type("Never handed in.")
    assert "Changed since" in at.reads(LA)
    nursery = site.add_agency("Little Acorns Nursery")
    site.document(site.ask(at.case, site.agencies[0])[0])
    site.ask(at.case, nursery)
    at.send()
    page = said(at.reads(LA))
    for gap in ("voice and daily life", "1 of 2 missing", "Little Acorns", "1 not done", "No name"):
        assert gap in page
    assert "What happened" not in page
    sign_all(at)
    signed = at.for_the_pack()
    for name in ("Tilly", "Acorns"):
        assert name not in json.dumps(signed)
    decision = json.loads(content_json(at.case, CONTENT))
    cover = " ".join(pages(cover_pdf(signed["cover"], decision, signed, "SIN-1", [])))
    for words in (
        "voice and daily life",
        "Returns outstanding",
        "Safety actions not yet done 1",
        "30 November 2026 No answer",
        "Answered 30 November 2026",
        f"Contact Name of {MANAGER}",
    ):
        assert words in cover


def test_a_pack_on_hold_waits_for_the_manager_and_says_so(at):
    """The hold outlasts an edit, and moves neither the day of signing nor the review's clock."""
    site = at.site
    at.approved_review()
    at.send()
    assert "Not checked" in at.reads()
    assert press_hold(at, who=site.browser(LA)).status_code in {403, 404}
    press_hold(at)
    at.send(rationale="Second thoughts", outcome=Outcome.COMMISSION.value)
    sign_all(at)
    signed_at = site.clock.now()
    assert site.events("decision.completed") == []
    assert [one.body["notice"] for one in site.events("case.notice")] == ["pack-on-hold"]
    assert "Send the signed pack: it is on hold" in at.manager.get(f"/cases/{at.case}").text
    assert "Send the pack now" in at.reads()
    site.clock.move(days=2)
    for _ in range(2):
        assert press_hold(at, "lift", site.browser(MANAGER)).status_code == 303
    assert len(site.events("decision.completed")) == 1
    assert ["Signed by the partners", "2026-11-30"] in at.for_the_pack()["cover"]["dates"]
    assert site.find(ClockFact, evidence=at.decision.id)[0].happened_at == signed_at
    for kind in ("pack-put-on-hold", "pack-hold-lifted"):
        assert logged(site, kind) == [{"actor": MANAGER, "decision": at.decision.id}]
    assert "too late" in press_hold(at, who=site.browser(MANAGER)).text


def test_a_hold_and_the_last_signature_at_once_never_both_win(at):
    """Either nothing leaves, or the manager is told that it is too late."""
    site = at.site
    version = site.open_for_signature(at.case)
    site.sign(version, LA)
    site.sign(version, ICB)
    with ThreadPoolExecutor(2) as pool:
        held, signed = pool.submit(press_hold, at), pool.submit(at.sign, POLICE)
    assert signed.result().status_code == 303
    outcome = (held.result().status_code, len(site.events("decision.completed")))
    assert outcome in {(303, 0), (422, 1)}


def test_sending_that_dies_before_its_commit_leaves_the_hold_in_place(at):
    """The manager can send again."""
    site = at.site
    version = site.open_for_signature(at.case)
    press_hold(at)
    sign_all(at)
    with site.units() as uow:
        pack_hold.set_hold(version.decision, held=False, by=MANAGER, **site.ports(uow))
    assert (bool(at.decision.held_at), site.events("decision.completed")) == (True, [])
    press_hold(at, "lift")
    assert at.decision.state is DecisionState.COMPLETE


def test_a_correction_is_checked_and_signed_and_decides_nothing_new(at):
    """It follows a pack that has left, and is not offered again."""
    site = at.site
    at.approved_review()
    assert set(summary(at.send(correction=CORRECTION))) == {"correction"}
    at.send()
    sign_all(at)
    with site.unit() as uow:
        sent = NewFact(FactKind.PANEL_SENT, site.clock.now())
        record_fact(at.case, sent, by=MANAGER, **site.ports(uow))
    facts = site.find(ClockFact)
    assert "Write a correction" in at.reads()
    other = at.send(correction=CORRECTION, outcome=Outcome.NO_REVIEW.value)
    assert (set(summary(other)), CORRECTION in other.text) == ({"correction"}, True)
    at.send(correction="It was Tilly Doyle.")
    assert (at.decision.state, marked(at.reads())) == (DecisionState.BLOCKED, {"Tilly Doyle"})
    at.send(correction=CORRECTION)
    assert CORRECTION in at.reads(LA)
    sign_all(at)
    assert len(site.events("decision.completed")) == 2
    assert site.find(ClockFact) == facts
    assert CORRECTION not in at.form()


def test_only_a_correction_has_the_new_format():
    """So every signature of an earlier release still matches its decision."""
    plain = json.loads(content_json("case-1", CONTENT))
    assert (plain["format"], "correction" in plain) == ("lockgate-decision/1", False)
    corrected = json.loads(content_json("case-1", replace(CONTENT, correction=CORRECTION)))
    assert corrected == plain | {"format": "lockgate-decision/3", "correction": CORRECTION}


def test_the_familys_letter_is_headed_and_signed_for_the_partnership():
    """Its name is a real heading."""
    first, *_, last = passages_of(suggested(Letterhead("Wharfe Partnership", "Jo", "Sam"), None))
    assert first.heading == "Wharfe Partnership"
    assert last.text.endswith("Sam\nOn behalf of Wharfe Partnership")
