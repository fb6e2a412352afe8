"""A murder trial: the family's sight and publication wait for the verdict, and the Panel is told."""

from datetime import UTC, date, datetime, timedelta

import pytest

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.story import Story
from shared.domain.calendar import add_months
from tests.builders import files
from tests.builders.intake.case_start import Manager, boxes, summary
from tests.builders.intake.publications import BY_EMAIL, CHECKS, FIRST, Publishing
from tests.builders.intake.reviews import REVIEWER
from tests.builders.notification.mailbox import attachments, smtp
from tests.builders.notification.notices import Posting, notices_in, subjects_for_manager
from tests.plain_words import jargon_in, said
from tests.simulators.smtp import relay, write_certificate

pytestmark = pytest.mark.slow

TRIAL = {"type": "criminal", "contact": "DI Shaw", "status": "ongoing", "holds": "both"}
VERDICT = {**TRIAL, "status": "concluded", "holds": "nothing"}
REMINDER = "Is another delay notice due? (CSPR-2026-0001)"


def delay(forecast: date) -> dict[str, str]:
    """The form of a delay notice."""
    typed = {"reason": "criminal-proceedings", "evidence": "Mr Doyle stands trial."}
    return typed | boxes("forecast_on", forecast)


def test_delay_notices_at_month_five_and_every_three_months(tmp_path, make_database):
    """Each reaches Panel and DfE; the review is late but explained; the verdict lifts the hold."""
    review, trusted = Publishing(tmp_path / "intake"), write_certificate(tmp_path / "relay.pem")
    manager, began, due = Manager(review, review.case), review.desk.today(), review.due("C10")
    with relay(certificate=trusted) as server:
        at = Posting(review, make_database, lambda clock: smtp(server, clock, trusted))

        def month(number: int, days: int = 0) -> int:
            review.remind((add_months(began, number) - review.desk.today()).days + days)
            at.passes()
            return subjects_for_manager(server.received).count(REMINDER)

        manager.sends("proceedings", TRIAL)
        assert review.call("GET", "proceedings", None, REVIEWER).status_code in {403, 404}
        assert month(5) == 0
        assert f"/cases/{review.case}/delay-notice" in manager.reads()
        early = manager.tries("delay-notice", delay(date.fromisoformat(due)))
        assert "when it is due" in summary(early)["forecast_on"]
        assert "Mr Doyle stands trial." in early.text

        for number, reminders in ((5, 0), (8, 1), (11, 2)):
            if reminders:
                assert (month(number, -1), month(number)) == (reminders - 1, reminders)
            forecast = add_months(began, number + 4)
            manager.sends("delay-notice", delay(forecast))
            at.passes()
            mails = notices_in(server.received)[2 * reminders :]
            assert {one["To"] for one in mails} == {"notices@panel.example", "notices@dfe.example"}
            for text in (one.get_content() for one in mails):
                assert "Reason: Criminal proceedings" in text
                assert f"Now expected by: {forecast.day} {forecast:%B %Y}" in text
                assert not [word for word in ("Doyle", "Shaw") if word in text]
        clock = manager.clocks()["C10"]
        assert (clock["due_on"], clock["state"]) == (due, "late-explained")
        for page in ("proceedings", "delay-notice"):
            assert not jargon_in(manager.reads(page))

        review.adds("publication-plan", {"outcome": "report", "planned_on": "2027-12-20"})
        document = review.hand_in()
        about = {"document": document, "audience": "PUBLIC", "version": 1}
        review.tell("document.proved", editions=[at.prove(document, FIRST)], **about)
        review.adds("publication-copies", BY_EMAIL)
        at.passes()
        review.on(2027, 12, 20)
        assert "proceedings hold back publication" in review.refused("publication", CHECKS)
        assert not review.listed()

        (trial,) = review.reads("proceedings")
        verdict = {**VERDICT, "replaces": trial["id"]}
        assert "cannot hold anything back" in review.refused(
            "proceedings", {**verdict, "holds": "both"}
        )
        manager.sends("proceedings", verdict)
        assert [one.body["held"] for one in review.events("family-hold.changed")] == [True, False]
        review.adds("publication", CHECKS)
        assert len(review.listed()) == 1
        assert month(15) == 2
        copies = notices_in(server.received)[6:]
        assert [list(attachments(one).values()) for one in copies] == [[FIRST]] * 4
        assert copies[-1]["To"] == "notices@nspcc.example"
        assert "no delay to explain" in manager.reads("delay-notice")
    review.close()


@pytest.mark.long
@pytest.mark.usefixtures("without_ocr")
def test_a_father_reads_nothing_new_until_the_verdict(installation):
    """He is not told why; the reviewer reads on, and the delay notice needs no setting."""
    story = Story(installation.players(), lambda _: None, audiences=("REVIEWER", "FAMILY:Father A"))
    manager, father = story.players["manager"], story.players["family-one"]
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    here = f"/api/v1/cases/{story.case}"
    trial = manager.api("POST", f"{here}/proceedings", json=TRIAL)
    report = files.pdf_text([["Attendance stayed good."]])
    story.documents.append(story._send("school", "report.pdf", report))
    story.decide_redactions()
    story.approve()
    wait_for("the reviewer's copy", lambda: story._items("reviewer"))
    library = father.browser().get(f"{father.base}/library/", timeout=60)
    assert library.ok
    assert not [word for word in ("proceedings", "trial", "Shaw") if word in said(library.text)]
    assert story._items("family-one") == []

    story.documents, documents = [], story.documents
    story.write_decision()
    story.sign_decision()
    forecast = (datetime.now(UTC) + timedelta(days=300)).date().isoformat()
    delay = {"reason": "criminal-proceedings", "forecast_on": forecast}
    manager.api("POST", f"{here}/delay-notice", json=delay)

    def states() -> set[str]:
        return {one["state"] for one in manager.api("GET", f"{here}/correspondence")}

    wait_for("the notices", lambda: "waiting" not in states())
    assert states() == {"rehearsed"}
    assert "delay-notice" in {one["kind"] for one in manager.api("GET", f"{here}/facts")}
    assert story._items("family-one") == []

    manager.api("POST", f"{here}/proceedings", json={**VERDICT, "replaces": trial["id"]})
    items = wait_for("the father's copy", lambda: story._items("family-one"))
    assert [one["document"] for one in items] == documents
