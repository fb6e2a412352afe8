"""Subject access and freedom of information requests: clocks, answers and who may do what."""

from datetime import date

import pytest

from services.intake.domain.register_people import RegisterNote
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import Manager, boxes, summary
from tests.builders.intake.room import LA
from tests.builders.intake.site import Site
from tests.plain_words import said

SAR, FOI, PAGE = "subject-access-request", "foi-request", "information-requests"
ASKED = {"requester": "Wilma Quillfeather", "wanted": "All of it", "audience": "PUBLIC"}
HER = "FAMILY:Mother"


def on(day, name="on"):
    """The boxes of a day in 2026."""
    return boxes(name, date.fromisoformat(f"2026-{day}"))


def receive(at, kind, day, **more):
    """Record a request; gives the field by which later forms name it."""
    at.sends(kind, ASKED | on(day) | more)
    return {"to": at.browser.api("GET", f"/cases/{at.case}/{kind}").json[-1]["about"]}


@pytest.fixture
def at(tmp_path):
    """The manager of a closed case, on 31 December 2026."""
    site = Site(tmp_path / "intake")
    case = site.open_case()
    site.appoint_all(case)
    site.clock.move(days=(date(2026, 12, 31) - site.clock.now().date()).days)
    with site.units() as uow:
        uow.add(RegisterNote(case, 1, "obj", ("Child A", "Mother"), site.clock.now()))
        uow.commit()
    manager = Manager(site, case)
    manager.sends("closing", {"state": "closed", "reason": "Finished"})
    yield manager
    site.close()


def test_subject_access_has_a_month_which_can_be_extended_and_paused(at):
    """Christmas Day moves it to the next working day, and a late extension is refused."""
    to = receive(at, SAR, "11-25")
    assert "Answer a subject access request by 29 December 2026" in said(
        at.browser.get("/today").text
    )
    extension = to | {"state": "extended", "reason": "Many agencies"}
    assert (
        "29 December" in summary(at.tries("information-extension", extension | on("12-30")))["on"]
    )
    for kind, form, due in (
        ("extension", extension | on("12-29"), "25 February 2027"),
        ("clarification", to | on("12-01") | on("12-08", "replied_on"), "5 March 2027"),
        ("extension", extension | on("12-29") | {"state": "cancelled"}, "4 January 2027"),
        ("clarification", to | on("12-01"), "Paused"),
    ):
        at.sends(f"information-{kind}", form)
        assert due in at.clocks()["C13"]["headline"]
    assert "Paused" in at.reads(PAGE)


@pytest.mark.parametrize(
    ("replied", "due"), [("12-14", "12 January 2027"), ("12-16", "14 January 2027")]
)
def test_a_pause_leaves_out_the_day_of_asking_and_the_day_of_the_reply(at, replied, due):
    """Due on 11 January; a reply on the same day adds one day, and one two days later three."""
    to = receive(at, SAR, "12-11")
    at.sends("information-clarification", to | on("12-14") | on(replied, "replied_on"))
    assert due in at.clocks()["C13"]["headline"]


def test_freedom_of_information_skips_the_holidays_of_the_whole_uk(at):
    """A correction moves the one clock, and clarification starts it again."""
    to = receive(at, FOI, "12-01")
    (first,) = at.browser.api("GET", f"/cases/{at.case}/{FOI}").json
    assert receive(at, FOI, "12-21", replaces=first["id"]) == to
    assert "22 January 2027" in at.clocks()["C14"]["headline"]
    at.sends("information-clarification", to | on("12-22") | on("12-23", "replied_on"))
    assert "26 January 2027" in at.clocks()["C14"]["headline"]
    at.sends("information-extension", to | on("12-30") | {"state": "extended", "reason": "Test"})
    assert "23 February 2027" in at.clocks()["C14"]["headline"]


def test_the_case_is_held_until_the_last_request_is_closed(at):
    """And again when one is reopened."""
    first, second = receive(at, SAR, "12-21"), receive(at, FOI, "12-21")
    for to, state in ((first, "withdrawn"), (second, "answered-outside"), (first, "reopened")):
        at.sends("information-closure", to | on("12-30") | {"state": state, "note": "By letter"})
    held = [one.body["held"] for one in at.site.events("request-hold.changed")]
    assert held == [True, True, True, False, True]


def test_nothing_leaves_or_counts_as_answered_before_approval(at):
    """Documents need a schedule, a refusal its grounds; two requests may get the same words."""
    for to in (receive(at, FOI, "12-21"), receive(at, FOI, "12-22")):
        refused = at.tries("information-answer", to | {"answer": "refused"})
        assert set(summary(refused)) == {"words", "exemptions"}
        at.sends("information-answer", to | {"answer": "given"})
        assert at.browser.send(f"/cases/{at.case}/{PAGE}", to, of="/cases/new").status_code == 422
        at.sends("information-answer", to | {"answer": "not-held"})
        at.sends(PAGE, to)
        early = at.browser.send(
            f"/cases/{at.case}/{PAGE}", to | {"file": "answer.pdf"}, of="/cases/new"
        )
        assert "not part of an approved answer" in early.text
        closed = at.tries("information-closure", to | on("12-31") | {"state": "answered"})
        assert "second reader approves" in summary(closed)["state"]


def test_the_manager_records_and_only_partners_also_read(at):
    """Who asked is sealed, and somebody off the register gets no documents."""
    to, here = receive(at, SAR, "12-21"), f"/cases/{at.case}"
    assert "register" in summary(at.tries("information-answer", to | {"answer": "given"}))["answer"]
    partner = at.site.browser(LA, Role.SIGNATORY)
    assert ASKED["requester"] in partner.get(f"{here}/{PAGE}").text
    assert (
        partner.api("POST", f"{here}/{SAR}", json=ASKED | {"on": "2026-12-21"}).status_code == 404
    )
    at.site.add_person("per-auditor", (Role.AUDITOR.value,))
    for other in (at.site.officer(), at.site.browser("per-auditor", Role.AUDITOR)):
        assert other.get(f"{here}/{PAGE}").status_code == 404
    assert b"Quillfeather" not in at.site.database()


def run_tick(at, name):
    """One of intake's timers runs."""
    next(one for one in at.site.service.ticks if one.name == f"intake.{name}").run()


def test_redaction_hears_who_is_a_requester(at):
    """When the request is recorded, corrected or closed, and once after each start."""
    receive(at, FOI, "12-21")
    to = receive(at, SAR, "12-21")
    (first,) = at.browser.api("GET", f"/cases/{at.case}/{SAR}").json
    receive(at, SAR, "12-21", audience=HER, replaces=first["id"])
    for _ in range(2):
        run_tick(at, "announce-requests")
    at.sends("information-closure", to | on("12-30") | {"state": "withdrawn", "note": "Rang"})
    told = [one.body for one in at.site.events("requester.changed")]
    assert {one["request"] for one in told} == {to["to"]}
    assert [(one["audience"], one["open"]) for one in told] == [
        ("PUBLIC", True),
        (HER, True),
        (HER, True),
        (HER, False),
    ]
