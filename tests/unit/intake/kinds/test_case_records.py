"""A kind of record is a declaration: page, API route, log entry, fact and email follow from it."""

from datetime import timedelta

import pytest

from services.intake.domain.case_records import YES_NO, CaseRecord, Field, FieldType
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.handlers.case_records import Kind, Notice, remind
from services.intake.handlers.record_dates import Dated
from services.intake.review import kinds
from services.notification.domain.templates import names
from shared.domain.access.policy import Action, Role
from tests.builders.intake.room import CHILD, LA, MANAGER
from tests.builders.intake.site import Site

VISIT = Kind(
    "visit",
    "Visits",
    "Each visit that was made.",
    (
        Field("who", "Who was visited?", missing="Enter who was visited"),
        Field("told", "Were they told?", FieldType.CHOICE, "Choose one", options=YES_NO),
        Field("at", "When?", FieldType.INSTANT, "Enter when"),
        Field("again", "Next visit", FieldType.DAY, ahead=True),
        Field("seen", "Seen", FieldType.CHOICES, options=(("a", "Home"), ("b", "School"))),
    ),
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    many=True,
    outcome="told",
    dates=(Dated(FactKind.PARTNERS_TOLD, "at", outcomes=("yes",)),),
    tells=Notice("case-changed", (Role.SIGNATORY,)),
    due="again",
    reminds=Notice("case-changed", (Role.MANAGER,)),
)
WHEN = {"at-day": "29", "at-month": "11", "at-year": "2026", "at-time": "14:30"}
SENT = {"who": CHILD, "told": "no", "at": "2026-11-29T14:30:00+00:00"}


@pytest.fixture
def site(tmp_path, monkeypatch):
    """Intake with one more module of declarations."""
    (tmp_path / "visits.py").write_text(f"from {__name__} import VISIT\nKINDS = (VISIT,)")
    monkeypatch.setattr(kinds, "__path__", [str(tmp_path)])
    made = Site(tmp_path / "data")
    yield made
    made.close()


def notices(site):
    """The bodies of the notices that were sent."""
    return [one.body for one in site.events() if one.type == "case.notice"]


def test_a_form_makes_a_sealed_record_a_fact_a_log_entry_and_an_email(site) -> None:
    """What was typed is shown as text and rests sealed."""
    case, page = site.open_case(), site.browser(MANAGER, Role.MANAGER)
    form = {"who": f"<b>{CHILD}", "told": "yes", "seen": ["a", "b"], **WHEN}
    assert page.send(f"/cases/{case}/visit", form).status_code == 303
    shown = page.get(f"/cases/{case}/visit").text
    assert f"&lt;b&gt;{CHILD}" in shown
    assert "Home; School" in shown
    assert "29 November 2026 at 2:30pm" in shown
    with site.units() as uow:
        (record,), (fact,) = uow.find(CaseRecord, record_kind="visit"), uow.find(ClockFact)
    assert (fact.kind, fact.evidence) == (FactKind.PARTNERS_TOLD, record.id)
    assert CHILD not in repr(record)
    (entry,) = [one.entry for one in site.vault.entries if one.entry.id == record.id]
    assert (entry.facts["record"], entry.facts["outcome"]) == ("visit", "yes")
    assert [one["roles"] for one in notices(site)] == [[Role.SIGNATORY]]


def test_every_wrong_answer_is_named_and_what_was_typed_stays(site) -> None:
    """All errors come at once, and nothing is kept."""
    case, page = site.open_case(), site.browser(MANAGER, Role.MANAGER)
    form = {"who": CHILD, "told": "perhaps", **WHEN, "at-year": "2027", "again-day": "32"}
    answer = page.send(f"/cases/{case}/visit", form)
    assert answer.status_code == 422
    for said in ("Choose from the answers", "must be in the past", "Enter a real date", CHILD):
        assert said in answer.text
    with site.units() as uow:
        assert not uow.count(CaseRecord, record_kind="visit")


def test_a_correction_replaces_a_record_once_and_both_stay(site) -> None:
    """Of two corrections of one record the second is refused."""
    case, api = site.open_case(), site.browser(MANAGER, Role.MANAGER).api
    first = api("POST", f"/cases/{case}/visit", json=SENT).json["id"]
    corrected = {**SENT, "who": "Another", "replaces": first}
    assert api("POST", f"/cases/{case}/visit", json=corrected).status_code == 201
    assert api("POST", f"/cases/{case}/visit", json=corrected).status_code == 409
    kept = api("GET", f"/cases/{case}/visit").json
    assert {(one["values"]["who"], one["holds"]) for one in kept} == {
        (CHILD, False),
        ("Another", True),
    }


@pytest.mark.parametrize("wrong", [{"at": "2026-11-29T14:30"}, {"who": " "}, {"seen": ["c"]}])
def test_the_api_checks_as_the_page_does(site, wrong) -> None:
    """An instant without a zone, a blank answer and an unknown option."""
    case, api = site.open_case(), site.browser(MANAGER, Role.MANAGER).api
    answer = api("POST", f"/cases/{case}/visit", json=SENT | wrong)
    assert (answer.status_code, answer.json["code"]) == (422, "record-fields")


def test_who_only_reads_gets_no_form_and_strangers_nothing(site) -> None:
    """The two actions of the declaration guard its routes."""
    case = site.open_case()
    assert site.browser(LA, Role.SIGNATORY).get(f"/cases/{case}/visit").status_code == 404
    site.appoint_all(case)
    partner = site.browser(LA, Role.SIGNATORY)
    assert "Who was visited?" not in partner.get(f"/cases/{case}/visit").text
    assert partner.api("POST", f"/cases/{case}/visit", json=SENT).status_code == 404


def test_a_reminder_goes_on_its_day_and_once(site) -> None:
    """Neither before nor again."""
    case, api = site.open_case(), site.browser(MANAGER, Role.MANAGER).api
    day = (site.desk.today() + timedelta(days=2)).isoformat()
    api("POST", f"/cases/{case}/visit", json={**SENT, "again": day})
    sent = []
    for _ in range(3):
        site.clock.move(days=1)
        with site.unit() as uow:
            remind([VISIT], **site.ports(uow))
        sent.append(sum(one["roles"] == [Role.MANAGER] for one in notices(site)))
    assert sent == [0, 1, 1]


def test_declarations_name_their_own_fields_and_emails_that_exist() -> None:
    """A slip in a declaration is found here, not on a page."""
    declared = (VISIT, *kinds.declared())
    assert len({kind.name for kind in declared}) == len(declared)
    for kind in declared:
        types = {one.name: one.type for one in kind.fields}
        for name, wanted in (
            (kind.outcome, "choice"),
            (kind.due, "day"),
        ):
            assert not name or types[name] == wanted, kind.name
        for dated in kind.dates:
            assert not dated.field or types[dated.field] in {"day", "instant"}, kind.name
        assert {one.template for one in (kind.tells, kind.reminds) if one} <= names(), kind.name
