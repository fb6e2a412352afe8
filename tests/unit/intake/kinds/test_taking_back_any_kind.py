"""Whatever a manager can record, she can take back, and the case is as if it had never been."""

import random
from datetime import timedelta

import lxml.html

from services.intake.domain.case_records import FieldType
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.deadlines.timings import Timing
from services.intake.domain.dispatch import Dispatch
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import refresh_all
from services.intake.review.kinds import declared
from shared.domain.access.policy import Role
from tests.builders.intake.information_requests import HER, Answering
from tests.builders.intake.room import MANAGER
from tests.builders.intake.tasks import happen

EXCEPTED = {
    "a signature or an agreement": {
        "terms-agreed", "national-terms", "earlier-decision", "draft-confirmed", "file-deletion",
    },
    "a relative's wishes": {"family-invitation", "family-choice", "family-way", "family-advocate"},
    "a takedown, or a wrong child's file": {"takedown", "held-file"},
    "Lockgate published, emailed or ended access": {
        "publication", "publication-ended", "reasons-sent", "delay-notice", "views-wanted",
        "escalation", "safety-actions-shared", "fact-check", "reviewer-removed", "duplicate",
        "duplicate-copy",
    },
    "Lockgate made the entry, or asked for it": {
        "duplicate-referral", "referral-taken-back", "handed-over", "handed-over-answer",
    },
    "a message that the other side can read": {
        "question", "draft-comment", "comment-answer", "panel-reply", "reviewer-answer",
    },
    "a file, which is withdrawn as a document": {
        "draft", "improvements", "reasons-not-published", "meeting-paper",
    },
    "a setting, or a text with versions": {
        "reading", "family-contact", "terms-of-reference", "learning-briefing",
    },
    "how the case began": {"referral", "national-decision", "existing-case"},
    "a taking back": {"taken-back"},
}  # fmt: skip
ENDS_OTHER_WORK = {"closing", "passed-on", "publication-plan"}
TRIES = 40


def draw_values(kind, site, request, chance):
    """Answers to a kind's form as it is asked now. Many are refused, and are drawn again."""
    with site.unit() as uow:
        at = Recording(site.case, MANAGER, uow, site.desk, request if kind.of_request else "")
        if kind.barred and kind.barred(at):
            return None
        fields = kind.fields_for(at)
    values = {field.name: draw_answer(field, site, chance) for field in fields}
    if any(field.missing and not values[field.name] for field in fields):
        return None
    return {name: value for name, value in values.items() if value}


def draw_answer(field, site, chance):
    """One answer, or None if there is none to give."""
    choices = [option[0] for option in field.options]
    if field.type is FieldType.FILE:
        return site.files.get(field.purpose)
    if field.type in {FieldType.LINE, FieldType.TEXT}:
        return "pat@example.org" if field.is_email else "As agreed"
    if not field.missing and chance.random() < 0.4:
        return None
    if field.type is FieldType.DAY:
        days = chance.randrange(20, 400) if field.ahead else -chance.randrange(2)
        return (site.desk.today() + timedelta(days=days)).isoformat()
    if field.type is FieldType.INSTANT:
        # Not three days: a breach's 72 hours would then run out while the test looks at it.
        return (site.clock.now() - timedelta(days=chance.choice((0, 0, 4)))).isoformat()
    choice = chance.choice(choices) if choices else None
    return [choice] if choice and field.type is FieldType.CHOICES else choice


def add_any(kind, site, request, chance):
    """The id of a new record of this kind, or None if the case takes none now."""
    owner = f"/requests/{request}" if kind.of_request else f"/cases/{site.case}"
    for _ in range(TRIES):
        site.clock.move(seconds=1)
        values = draw_values(kind, site, request, chance)
        if values is None:
            return None
        if sends_an_email(kind, values):
            continue
        answer = site.manager.api("POST", f"{owner}/{kind.name}", json=values)
        assert answer.status_code < 500
        if answer.status_code == 201:
            return answer.json["id"]
    return None


def sends_an_email(kind, values):
    """Whether these answers make Lockgate write to somebody, which cannot be taken back."""
    if kind.name == "reviewer-appointed":
        return not values.get("told_on")
    by_email = {"chase": "email", "partners-told": "email", "publication-copies": "lockgate"}
    return kind.name in by_email and values[kind.outcome] == by_email[kind.name]


def describe(site):
    """The deadlines, the dashboard's timings, the tasks and Next."""
    pages = [site.manager.get(f"/cases/{site.case}{page}").text for page in ("", "/review")]
    found = (
        "//*[contains(@class, 'govuk-task-list__item')] | //*[contains(@class, 'lockgate-next')]"
    )
    tasks = [
        " ".join(one.text_content().split())
        for page in pages
        for one in lxml.html.fromstring(page).xpath(found)
    ]
    timings = sorted(site.find(Timing, case=site.case), key=lambda timing: timing.id)
    return site.reads("clocks?all=true"), timings, tasks


def test_the_kinds_that_cannot_be_taken_back_are_these_and_say_why():
    """A new kind can be taken back, unless it is listed here."""
    standing = {kind.name for kind in declared() if isinstance(kind.stands, str) and kind.stands}
    assert standing == set().union(*EXCEPTED.values())


def test_a_record_that_is_taken_back_leaves_no_trace_in_deadlines_or_tasks(tmp_path):
    """On a new case, and on one whose review is under way. The second round takes back changes."""
    chance, site, covered = random.Random(114), Answering(tmp_path), set()
    kinds = [kind for kind in declared() if kind.name not in set().union(*EXCEPTED.values())]
    site.add_person("per-other", (Role.REVIEWER.value,))
    happen(site, site.case, FactKind.PANEL_SENT)
    site.adds("publication-plan", {"outcome": "report", "planned_on": "2027-06-07"})
    report = site.hand_in()
    site.adds("draft", {"stage": "final", "holds": ["improvements", "reasons"], "file": report})
    site.prove(report)
    site.receive(HER)
    earlier = {"kind": "aware", "happened_at": "2026-11-02T09:00:00Z", "reason": "Known earlier"}
    site.adds("facts", earlier)
    site.adds("delay-notice", {"reason": "inquest", "forecast_on": "2028-01-10"})
    # A notice that is owed again waits for her word, as these do already.
    for notice in site.find(Dispatch):
        stuck = {"state": "stuck", "reason": "notice-address", "at": site.clock.now().isoformat()}
        site.tell("dispatch.changed", dispatch=notice.id, hashes=[], **stuck)
    under_way, new, site.files = site.case, site.open_case(), {}
    site.notify(new)
    for site.case in (new, under_way):
        (request,) = site.ask(site.case)
        # A file is a document of its own, and is uploaded before a record names it.
        purposes = {field.purpose for kind in kinds for field in kind.fields if field.purpose}
        if site.case == under_way:
            site.files = {purpose: site.hand_in(purpose) for purpose in sorted(purposes)}
        site.clock.move(days=1)
        refresh_all(site.units, site.desk)
        for place, kind in enumerate(chance.sample(kinds, len(kinds)) * 4):
            if place >= 2 * len(kinds) and (kind.name in covered or site.case == new):
                continue  # The last rounds are for kinds that had to wait for another's record.
            before = describe(site)
            entry = add_any(kind, site, request, chance)
            if entry is None:
                continue
            site.adds("taken-back", {"entry": entry, "reason": "A slip", "lift": ["yes"]})
            assert describe(site) == before, kind.name
            covered.add(kind.name)
            if kind.name not in ENDS_OTHER_WORK:
                add_any(kind, site, request, chance)  # Other kinds answer it, or change it.
    assert {kind.name for kind in kinds} - covered == set()
