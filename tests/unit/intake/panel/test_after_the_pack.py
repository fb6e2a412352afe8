"""The Panel's answer, breaches, and every later clock, as people use their pages."""

import io
from datetime import date, timedelta
from unittest.mock import Mock

import pytest

from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.deadlines.standing import Standing
from services.intake.handlers import deadlines
from services.intake.views.read_log import watch_readings
from shared.domain.access.policy import Role
from shared.domain.calendar import add_working_days
from shared.domain.document_names import REPORT
from shared.domain.errors import Refused, Unavailable
from tests.builders.intake.case_start import Manager, boxes, summary, told
from tests.builders.intake.decisions import Deciding
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.builders.intake.site import Site
from tests.builders.receipts import give_receipt
from tests.plain_words import said

SECRETARIAT, REVIEWER = "per-secretariat", "per-reviewer"


class Sent(Manager):
    """A notified case, its manager, and the Panel's secretariat."""

    def __init__(self, site, make_database):
        self.deciding = Deciding(site, make_database)
        super().__init__(site, self.deciding.case)
        self.deciding.approved_review()
        site.add_person(SECRETARIAT, (Role.PANEL.value,))
        self.panel = site.browser(SECRETARIAT, Role.PANEL)

    def decides(self, **changes):
        """A decision is written and signed by all."""
        assert self.deciding.send(**changes).status_code == 303
        for person in (LA, ICB, POLICE):
            assert self.deciding.sign(person).status_code == 303

    def sends_the_pack(self):
        """The partners want no review, and the pack goes by email."""
        self.decides(outcome="no-lcspr")
        self.sends("pack-sent", {"way": "email", **boxes("sent_at", self.now)})

    def enters(self, who, kind, **form):
        """The answer to one of the Panel's forms, dated today."""
        self.site.clock.move(minutes=1)
        here = f"/cases/{self.case}/{kind}"
        return who.upload(here, boxes("answered_on", self.now.date()) | form, of=here)

    def listed(self, kind):
        """What the API has of a kind."""
        return self.browser.api("GET", f"/cases/{self.case}/{kind}").json

    @property
    def upcoming(self):
        """The next step."""
        return self.browser.api("GET", f"/cases/{self.case}").json["next"]["words"]


@pytest.fixture
def at(tmp_path, make_database):
    """The case."""
    site = Site(tmp_path / "intake")
    yield Sent(site, make_database)
    site.close()


def test_the_secretariat_asks_and_answers_only_where_it_has_the_pack(at):
    """The reply waits for its check; a suggested review leads to a further decision."""
    here = f"/cases/{at.case}"
    assert at.panel.api("GET", "/panel/cases").json == []
    assert at.panel.get(f"{here}/panel-answer").status_code in {403, 404}
    at.sends_the_pack()
    assert f"{here}/panel-answer" in at.panel.get("/panel/cases").text
    assert '"/panel/cases" class="govuk-back-link' in at.panel.get(f"{here}/panel-query").text
    assert at.panel.get(here).status_code in {403, 404}

    assert at.enters(at.panel, "panel-query", words="Were the others seen?").status_code == 303
    assert at.upcoming == "Reply to what the Panel asks"
    assert at.panel.api("GET", "/panel/cases").json[0]["open_queries"] == 1
    at.sends("panel-reply", {"to": at.listed("panel-query")[0]["id"], "words": "Tilly was."})
    assert "Tilly" not in at.panel.get(f"{here}/panel-query").text
    assert told(at.site, "panel-reply") == [{SECRETARIAT}]

    assert at.enters(at.panel, "panel-answer", answer="local-review").status_code == 303
    assert told(at.site, "panel-suggests-review") == [{MANAGER, LA, ICB, POLICE}]
    assert "sign a further decision under regulation 11(d)" in said(at.reads())
    at.decides(outcome="no-lcspr")
    assert "regulation 11(d)" not in at.upcoming


def test_the_manager_records_an_answer_only_with_its_letter(at):
    """And not one dated before the pack went; what was typed is kept."""
    at.sends_the_pack()
    assert "Waiting for the Panel" in said(at.reads())
    bare = at.enters(at.browser, "panel-answer", answer="agree", words="Well reasoned")
    assert (list(summary(bare)), "Well reasoned" in bare.text) == (["letter"], True)
    early = boxes("answered_on", at.now.date() - timedelta(days=1))
    for day, status in ((early, 422), ({}, 303)):
        letter = (io.BytesIO(b"%PDF-1"), "letter.pdf")
        sent = at.enters(at.browser, "panel-answer", answer="agree", **day, letter=letter)
        assert sent.status_code == status
    assert "agrees with the partners" in said(at.panel.get("/panel/cases").text)


def test_each_breach_has_its_clock_which_a_correction_moves(at):
    """It turns late within its last day, and an outcome needs its reference or its reasons."""
    found = at.now
    for what in ("A letter went astray", "A laptop was lost"):
        at.sends("data-breach", {"what": what, **boxes("found_at", found)})
    first, second = (one["id"] for one in at.listed("data-breach"))
    earlier = boxes("found_at", found - timedelta(hours=2))
    at.sends("data-breach", {"what": "A letter went astray", "replaces": first, **earlier})
    board = said(at.browser.get("/cases").text)
    assert board.count("Report a data breach to the ICO") == 2
    assert "Thursday 3 December 2026 at 07:00" in board
    for hours, state in ((69, "due-today"), (2, "late")):
        at.site.clock.move(hours=hours)
        deadlines.refresh_all(at.site.units, at.site.desk)
        assert at.site.get(Standing, f"{first}.C15").state == state
    decided = {"breach": second, **boxes("decided_at", at.now)}
    for outcome, lacking in (("reported", "reference"), ("not-reportable", "reasons")):
        assert list(summary(at.tries("breach-outcome", decided | {"outcome": outcome}))) == [
            lacking
        ]
    at.sends("breach-outcome", decided | {"outcome": "not-reportable", "reasons": "Encrypted"})
    page = said(at.reads("breaches"))
    assert "07:00 - late" in page
    assert "found not reportable" in page
    assert b"laptop" not in at.site.database()


def test_each_later_clock_is_started_and_stopped_from_a_page(at):
    """C8 to C12, C15 and C16. Redaction's approval of the report is the only step left out."""

    def are(**states):
        assert {code: at.clocks().get(code, {}).get("state") for code in states} == states

    def notices_go():
        waiting = [one["id"] for one in at.listed("correspondence") if not one["sent_at"]]
        at.site.clock.move(minutes=1)
        at.sends(
            "sent-another-way", {"notices": waiting, "way": "email", **boxes("sent_at", at.now)}
        )

    are(C8=None, C9=None, C10="not-started", C11=None, C12=None, C15=None, C16=None)
    at.sends_the_pack()
    are(C8="running")
    assert at.enters(at.panel, "panel-answer", answer="local-review").status_code == 303
    are(C8="stopped")
    at.decides()
    are(C9="not-started", C10="running", C11="not-started", C12="not-started", C16="running")

    at.site.add_person(REVIEWER, (Role.REVIEWER.value,))
    at.sends("reviewer-appointed", {"person": REVIEWER, "independent": "yes", "conflicts": "none"})
    are(C9="running")
    notices_go()
    at.site.clock.move(days=35)
    are(C9="stopped", C16="late")
    at.sends("review-check", {"on_time": "yes", "quality": "yes"})
    are(C16="running")

    at.sends("data-breach", {"what": "A draft went astray", **boxes("found_at", at.now)})
    are(C15="running")
    reported = {"breach": at.listed("data-breach")[0]["id"], "outcome": "reported"}
    at.sends("breach-outcome", reported | {"reference": "IC-1", **boxes("decided_at", at.now)})
    are(C15="stopped")

    report = at.deciding.own_document(REPORT)
    final = {"stage": "final", "holds": ["improvements", "reasons"], "file": report}
    assert at.browser.api("POST", f"/cases/{at.case}/draft", json=final).status_code == 201
    edition = at.deciding.approve(report, "PUBLIC")
    planned = boxes("planned_on", at.now.date() + timedelta(days=14))
    at.sends("publication-plan", {"outcome": "report", **planned})
    are(C11="running")
    at.sends("publication-copies", {"way": "lockgate"})
    notices_go()
    are(C11="stopped")
    at.site.clock.move(days=14)
    receipt = give_receipt("changes", MANAGER, at.case, edition, at.site.vault)
    checks = {"checks": ["agreed", "legal", "family"], "receipt": receipt}
    assert at.browser.api("POST", f"/cases/{at.case}/publication", json=checks).status_code == 201
    are(C10="stopped", C12="running", C16="stopped")
    at.site.clock.move(days=366)
    at.sends("publication-ended", {})
    are(C12="stopped")
    assert FactKind.PUBLICATION_ENDED in {one["kind"] for one in at.listed("facts")}
    assert "Completed late" not in at.reads()


def test_a_pack_without_acknowledgement_is_on_today_after_two_working_days(at):
    """An email that bounces is not reported to Lockgate."""
    at.sends_the_pack()
    sent_on, calendar, listed = at.site.desk.today(), at.site.desk.published, []
    for days in (1, 2):
        day = add_working_days(sent_on, days, calendar)
        at.site.clock.move(days=(day - at.site.desk.today()).days)
        listed.append("has not acknowledged the pack" in at.browser.get("/today").text)
    assert listed == [False, True]


def test_every_reading_of_a_form_is_logged(at, monkeypatch):
    """On its page and through the API, and nothing is shown if the log cannot be written."""
    at.sends("data-breach", {"what": "A letter went astray.", **boxes("found_at", at.now)})
    logged = []
    monkeypatch.setattr(at.site.vault, "log", logged.append)
    assert "astray" in at.browser.get(f"/cases/{at.case}/breaches").text
    assert "astray" in str(at.listed("data-breach"))
    read = [(one.kind, one.case, one.facts["actor"]) for one in logged]
    assert read == [("forms-read", at.case, MANAGER)] * 2

    monkeypatch.setattr(at.site.vault, "log", Mock(side_effect=Unavailable("log-away", "Away.")))
    refused = at.browser.get(f"/cases/{at.case}/breaches")
    assert (refused.status_code, "astray" in refused.text) == (503, False)


def test_a_refused_reading_is_not_logged(at, monkeypatch):
    """The keys are gone, so nothing was read."""
    at.sends("data-breach", {"what": "A letter went astray.", **boxes("found_at", at.now)})
    logged = []
    monkeypatch.setattr(at.site.vault, "log", logged.append)
    refusal = Mock(side_effect=Refused("case-key-destroyed", "Destroyed."))
    for name in ("open_value", "open_values"):
        monkeypatch.setattr(at.site.vault, name, refusal)
    assert at.browser.get(f"/cases/{at.case}/data-breach").status_code == 403
    assert logged == []


def test_the_vault_that_logs_readings_still_reserves_references(at):
    """It passes on whatever it does not watch."""
    watch_readings(at.site.vault).reserve_references(at.case, 200)
    assert at.site.vault.reserved == {at.case: 200}


def test_an_agency_hears_that_its_accepted_file_cannot_be_read(at):
    """By email, and beside the file."""
    [request] = at.site.ask(at.case, at.site.agencies[0])
    document = at.site.document(request)
    at.deciding.tell("document.quarantined", document=document.id, version=1, reason="too-large")

    assert all(told(at.site, "file-unreadable") or [None])
    assert "Cannot be read" in at.site.officer().get(f"/requests/{request}").text


def test_every_manager_hears_of_an_export(at):
    """Whoever has the role, also on no case."""
    at.site.add_person("per-other", (Role.MANAGER.value,))
    at.deciding.tell("export.agreed", person=LA)

    sent = at.site.events("account.changed")[-1].body
    assert (sent["notice"], set(sent["people"])) == ("export-agreed", {"per-other"})


def test_a_notification_that_disagrees_with_the_register_holds_the_pack(at):
    """Both differences are on Today at once, and the pack leaves with the last correction."""
    at.sends("incident", boxes("happened_on", date(2026, 1, 16)))
    at.sends("child", {"part": "harmed", "name": "Nia Quillwort"})
    at.deciding.register(incident="2026-01-06")
    at.deciding.settle()
    at.decides(outcome="no-lcspr")
    wanted = ("different dates for the incident", "is not on the register")
    assert all(
        one in at.browser.get("/today").text and one in at.deciding.reads() for one in wanted
    )

    child = {"label": "Child Z", "kind": "person", "names": ["Nia Rose Quillwort"]}
    at.deciding.register(child, incident="2026-01-06")
    at.deciding.settle()
    assert at.site.events("decision.completed") == []
    at.sends("incident", boxes("happened_on", date(2026, 1, 6)))
    assert len(at.site.events("decision.completed")) == 1
    assert not any(one in at.browser.get("/today").text for one in wanted)
    at.sends("incident", boxes("happened_on", date(2026, 1, 7)))
    assert at.site.events("register.compared")[-1].body == {"differs": True}
