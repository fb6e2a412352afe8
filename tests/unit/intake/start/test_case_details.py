"""The child, the family and the incident are entered once and offered at each later step."""

import io
from dataclasses import replace
from datetime import date, timedelta

import docx
import lxml.html
import pytest
from werkzeug.datastructures import MultiDict

from services.intake.domain.cases import Case
from services.intake.domain.deadlines.facts import ClockFact
from services.intake.domain.drafts import Draft
from services.intake.handlers.case_records import Recording
from services.intake.people.records import CaseMembership
from services.intake.review.handlers.rapid_review.word_drafts import import_draft
from services.intake.review.handlers.rapid_review.writing import rapid_review
from services.intake.review.handlers.start import referrals
from services.intake.review.handlers.start.case_details import load_case_details
from services.intake.review.kinds.learning import BRIEFING
from services.redaction import bootstrap
from services.redaction.domain.records import CaseRegister
from services.redaction.handlers.reading.register import registers
from shared.domain.access.policy import TABLE, Action, Role
from shared.ports.vault import Actor
from tests.build_once import SANDBOX
from tests.builders.intake.case_start import (
    REFERRAL,
    THRESHOLD,
    Manager,
    boxes,
    referred,
    summary,
    told,
)
from tests.builders.intake.room import LA, MANAGER, START

HOME, AWARE = "9 Quarry Rise, HX1 2AB", START - timedelta(days=1)
DETAILED = {
    **REFERRAL,
    "children": "",
    "child_name": "Tilly Doyle",
    "child_address": HOME,
    "parents": f"Mother: Erin Doyle, 3/4/1995, {HOME}\nMother's partner, Tom O'Neill\n"
    "Father: not known\nDoyle: Gran Doyle\nAunt: Ann Doyle, 31/2/1990",
    "siblings": "Brother: Sam Doyle, 1/2/2020, safe with an aunt\nHalf-sister: Mia Doyle",
    "safety": "Sam stays with an aunt.",
    **boxes("child_born_on", date(2024, 5, 6)),
    **boxes("happened_on", date(2026, 11, 2)),
    **boxes("aware_at", AWARE),
}
CHOSEN = {"notification-kind_kind": "serious-harm", "child_part": "harmed"}


def read_form(page):
    """What a browser would send of a page's first form, untouched."""
    (form,) = lxml.html.fromstring(page).xpath("(//main//form)[1]")
    sent = MultiDict(form.form_values())
    return {name: values if name == "register" else values[0] for name, values in sent.lists()}


@pytest.fixture
def manager(site):
    """A manager, and a referral that nobody has taken on."""
    assert site.officer().send("/refer", DETAILED).status_code == 303
    return Manager(site, site.find(Case)[0].id)


def take_on(manager):
    """Accept all that the page offers."""
    manager.sends("take-on", read_form(manager.reads("take-on")))


def test_managers_read_a_referral_on_the_log_until_one_takes_it_on(site, manager):
    """Nobody else does."""
    path = f"/cases/{manager.case}/take-on"
    site.add_person("per-two", roles=(Role.MANAGER.value,))
    assert f'href="{path}"' in manager.browser.get("/cases").text
    assert "Tilly Doyle" in manager.reads("take-on")
    assert [one.facts for one in site.vault.logged("referral-read")] == [{"actor": MANAGER}]
    for other in (site.officer(), site.browser(LA, Role.SIGNATORY)):
        assert other.get(path).status_code == 404
    take_on(manager)
    late = site.browser("per-two", Role.MANAGER)
    for answer in (late.get(path), late.send(path, {"aware_at-day": "40"}, of="/cases")):
        assert (answer.status_code, "Tilly" in answer.text) == (409, False)


def test_taking_on_records_awareness_and_starts_the_register(site, manager, make_database):
    """Only what is ticked goes, sealed; lines that name nobody for sure are listed instead."""
    page = manager.reads("take-on")
    for line in ("Father: not known", "Doyle: Gran Doyle", "Aunt: Ann Doyle"):
        assert line in page.partition("add them to the register yourself")[2]
    form = read_form(page)
    form["register"].remove("Sibling 2")
    assert list(summary(manager.tries("take-on", form | {"reason": ""}))) == ["reason"]
    manager.sends("take-on", form)
    assert [one.happened_at for one in site.find(ClockFact)] == [AWARE]
    assert b"Doyle" not in site.database()
    with make_database("redaction", bootstrap.RECORDS)() as uow:
        for event in site.events("case.details-entered") * 2:
            registers.on_details_entered(event, uow, vault=site.vault, clock=site.clock)
        record = uow.get(CaseRegister, manager.case)
    register = registers.open_register(record, site.vault, Actor(MANAGER, "test")).register
    assert (record.version, register.incident) == (1, date(2026, 11, 2))
    assert [(e.label, e.role, *e.names, e.dob, *e.addresses) for e in register.entries] == [
        ("Child A", "child", "Tilly Doyle", date(2024, 5, 6), HOME),
        ("Mother", "parent", "Erin Doyle", date(1995, 4, 3), HOME),
        ("Mother's partner", "relative", "Tom O'Neill", None),
        ("Sibling 1", "sibling", "Sam Doyle", date(2020, 2, 1)),
    ]


def test_the_notification_is_one_form_that_starts_with_the_referral(site, manager):
    """A correction there is what later steps are offered."""
    take_on(manager)
    assert read_form(manager.reads("safety-action"))["what"] == DETAILED["safety"]
    assert read_form(manager.reads("child"))["name"] == "Tilly Doyle"
    form = read_form(manager.reads("notification-pack")) | CHOSEN
    manager.sends("notification-pack", form | {"child_name": "Matilda Doyle"})
    pack = {title: one["values"] for title, one in manager.pack().items()}
    assert pack["Who notifies"]["name"] == f"Name of {MANAGER}"
    assert pack["The incident"]["description"] == REFERRAL["what"]
    assert pack["Family, agencies and action"]["action"] == DETAILED["safety"]
    with site.units() as uow:
        details = load_case_details(manager.case, uow=uow, desk=site.desk)
    assert details.children_text == f"Matilda Doyle, born 06/05/2024, {HOME}"
    assert "saved since you opened" in manager.tries("notification-pack", form).text
    chosen = read_form(manager.reads("notification-pack"))
    manager.browser.send(f"/cases/{manager.case}/register-details", chosen, of="/cases/new")
    assert len(site.events("case.details-entered")) == 2


def test_a_notified_death_is_offered_and_reaches_the_registered_child(site, manager, make_database):
    """The child was registered from the referral, which does not ask for it."""
    take_on(manager)
    death = {"child_died_on-day": "2", "child_died_on-month": "11", "child_died_on-year": "2026"}
    manager.sends(
        "notification-pack", read_form(manager.reads("notification-pack")) | CHOSEN | death
    )
    page = manager.reads("notification-pack")
    assert "died 02/11/2026" in page
    manager.browser.send(
        f"/cases/{manager.case}/register-details", read_form(page), of="/cases/new"
    )
    with make_database("redaction", bootstrap.RECORDS)() as uow:
        for event in site.events("case.details-entered"):
            registers.on_details_entered(event, uow, vault=site.vault, clock=site.clock)
        record = uow.get(CaseRegister, manager.case)
    register = registers.open_register(record, site.vault, Actor(MANAGER, "test")).register
    assert [(entry.label, entry.died) for entry in register.entries if entry.died] == [
        ("Child A", date(2026, 11, 2))
    ]


@pytest.mark.parametrize("last", ["her own", "a colleague's", "on a case she left"])
def test_a_notifier_is_offered_only_her_own_last_details(site, manager, last):
    """From another case, which she still manages."""
    take_on(manager)
    name = "A colleague" if last == "a colleague's" else f"Name of {MANAGER}"
    details = {"post": "Head of service", "authority": "Wharfe", "phone": "01632 960555"}
    manager.sends("notifier", {"name": name, **details})
    if last == "on a case she left":
        with site.unit() as uow:
            [held] = uow.find(CaseMembership, case=manager.case)
            uow.save(replace(held, revoked_at=manager.now))
    form = read_form(referred(site).reads("notification-pack"))
    offered = {one: form[f"notifier_{one}"] for one in details if form.get(f"notifier_{one}")}
    assert offered == (details if last == "her own" else {})
    assert form.get("incident_authority", "") == offered.get("authority", "")


@pytest.mark.parametrize(("met", "page"), [("yes", "/notification-pack"), ("no", "")])
def test_only_a_met_threshold_leads_on_to_the_notification(manager, met, page):
    """Otherwise the case's page says what is next."""
    take_on(manager)
    answer = manager.tries("threshold", THRESHOLD | {"met": met})
    assert answer.location == f"/cases/{manager.case}{page}"


def test_the_review_starts_with_the_notified_characteristics(manager):
    """In words, and only those that were answered."""
    take_on(manager)
    manager.sends("child", {"part": "harmed", "sex": "female", "disability": "not-known"})
    offered = read_form(manager.reads("rapid-review/sections/child"))["text"]
    assert offered.strip() == "The child was a girl."


def test_what_happened_starts_from_the_referral_wherever_the_review_is_written(site, manager):
    """Its own words are shown beside the box. The text is saved only when somebody saves it."""
    take_on(manager)
    form = read_form(manager.reads("notification-pack")) | CHOSEN
    manager.sends("notification-pack", form | {"incident_description": ""})
    section = "rapid-review/sections/incident"
    offered = read_form(manager.reads(section))
    started = "The incident happened on 2 November 2026. The child was seriously harmed."
    assert offered["text"].strip() == started
    assert REFERRAL["what"] in manager.reads("rapid-review/sections")
    assert "Not written yet. It starts from" in manager.reads("rapid-review")
    word = manager.browser.get(f"/cases/{manager.case}/rapid-review/draft.docx").data
    assert started in [one.text for one in docx.Document(io.BytesIO(word)).paragraphs]
    assert not site.find(Draft)
    manager.sends(section, read_form(manager.reads(section)) | {"text": "In my words"})
    manager.sends(section, offered)
    with site.units() as uow:
        at = Recording(manager.case, MANAGER, uow, site.desk)
        import_draft([word], SANDBOX, at)
        review = rapid_review(at)
    assert (review.section("incident").text, review.section("incident").asides) == (
        "In my words",
        (),
    )
    assert review.section("child").text == "The child was 2 at the time."


def test_only_readers_of_the_referral_are_offered_its_words(manager):
    """The briefing goes to practitioners with labels, so its "What happened" starts empty."""
    assert TABLE[Action.REVIEW_WRITE] <= TABLE[referrals.REFERRAL.reads]
    take_on(manager)
    assert REFERRAL["what"] not in manager.reads(BRIEFING)


def test_a_wrong_answer_saves_and_logs_no_part_of_the_notification(site, manager):
    """Also where two parts disagree. What was typed is shown again."""
    take_on(manager)
    form = read_form(manager.reads("notification-pack")) | CHOSEN | {"child_born_on-year": "2001"}
    logged = site.vault.logged("record-added")
    answer = manager.tries("notification-pack", form)
    assert list(summary(answer)) == ["child_born_on"]
    assert read_form(answer.text)["child_born_on-year"] == "2001"
    assert site.vault.logged("record-added") == logged


def test_a_referral_names_or_describes_the_child(site):
    """On the page and in the API."""
    nobody = REFERRAL | {"children": ""}
    assert list(summary(site.officer().send("/refer", nobody))) == ["children"]
    assert site.officer().api("POST", "/referrals", json=nobody).status_code == 422


def test_the_referrer_hears_each_piece_of_news_once(site, manager):
    """The same decision in other words is no news."""
    take_on(manager)
    for _ in range(2):
        manager.sends("threshold", {**THRESHOLD, "met": "yes"})
    manager.notifies()
    news = ("answered", "reconsidered", "notified")
    assert [len(told(site, f"referral-{one}")) for one in news] == [1, 0, 1]
