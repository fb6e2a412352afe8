"""A rapid review starts from labels and ages, and gives the paper's check nothing to warn of."""

import json
from dataclasses import replace
from datetime import date

import lxml.html
import pytest

from services.intake.domain.rapid_review.starting_sentences import LabelledPerson, describe_child
from services.intake.handlers.case_records import Recording
from services.intake.people.records import Agency, AgencyKind
from services.intake.review.handlers.rapid_review.starting_text import suggest_sections
from services.redaction.handlers.reading.register import registers
from tests.builders.intake.case_start import Manager, boxes
from tests.builders.intake.decisions import Deciding
from tests.builders.intake.room import MANAGER

INCIDENT = date(2026, 11, 2)
HOME = "9 Quarry Rise, HX1 2AB"


def enter(label, role, name, born_on=None, **more):
    """One person of the register."""
    born = {"dob": born_on} if born_on else {}
    return {"label": label, "kind": "person", "role": role, "names": [name], **born, **more}


REGISTER = {
    "incident": INCIDENT.isoformat(),
    "entries": [
        # The twins are registered in the opposite order to that of the notification.
        enter("Child A", "child", "Leo Doyle", "2024-05-06", addresses=[HOME]),
        enter("Child B", "child", "Tilly Doyle", "2024-05-06"),
        enter("Sibling 1", "sibling", "Sam Doyle", "2026-03-20"),
        enter("Mother", "parent", "Erin Doyle", "1999-05-03"),
        enter("Father", "parent", "Ian Marsh", "1990-01-08", died="2025-02-01"),
        enter("Mother's partner", "carer", "Tom O'Neill"),
        enter("Social Worker 1", "professional", "Priya Nair", "1980-07-01"),
    ],
}


@pytest.fixture
def manager(site, make_database) -> Manager:
    """The manager of a notified case about twins, whose typed answers are full of names."""
    case = Deciding(site, make_database)
    with case.redaction() as uow:
        content = json.dumps({**REGISTER, "case": case.case})
        ports = {"uow": uow, "vault": site.vault, "clock": site.clock}
        registers.save_register(case.case, content, base_version=1, person=MANAGER, **ports)
        uow.commit()
    case.settle()
    manager = Manager(site, case.case)
    incident = {"place": "family-home", "description": f"Tilly, born 6/5/2024, fell at {HOME}."}
    manager.sends("incident", incident | boxes("happened_on", INCIDENT))
    tilly = {"name": "Tilly Doyle", "sex": "female", "ethnicity": "As Erin Doyle"}
    leo = {"name": "Leo James Doyle", "sex": "male", "ethnicity": "white british"}
    manager.sends("child", {"part": "died", "legal_status": "With Erin", **tilly})
    manager.sends("child", {"part": "harmed", "disability": "no", **leo})
    typed = dict.fromkeys(("parents", "agencies", "action"), "Erin Doyle, 3/5/1999, Dr Okafor")
    manager.sends("circumstances", typed)
    for agency, kind in zip(site.agencies, (AgencyKind.POLICE, AgencyKind.HEALTH), strict=True):
        with site.unit() as uow:
            uow.save(replace(uow.get(Agency, agency), kind=kind))
        site.clock.move(minutes=1)
        site.ask(case.case, agency)
    return manager


def suggest(manager: Manager) -> dict[str, str]:
    """The starting text by section."""
    with manager.site.units() as uow:
        return suggest_sections(Recording(manager.case, MANAGER, uow, manager.site.desk))


def test_each_person_has_the_registers_label_and_their_own_details(manager):
    """Nothing that was typed is pasted in, and a professional is no part of the family."""
    assert suggest(manager) == {
        "child": "Child A, a boy, was 2 at the time. Child A was White British and had no "
        "disability.\nChild B, a girl, was 2 at the time.",
        "family": "At the time, Mother was 27 and Sibling 1 was 7 months old. "
        "The family also includes Father and Mother's partner.",
        "incident": "The incident happened on 2 November 2026, in the family home. "
        "Child A was seriously harmed. Child B died.",
        "agencies": "We asked for records from the police and a health service.",
    }


def test_typed_answers_are_shown_beside_the_box_and_not_in_it(manager):
    """The writer can still draw on them."""
    for page in ("rapid-review/sections", "rapid-review/sections/incident"):
        tree = lxml.html.fromstring(manager.reads(page))
        assert "Tilly, born 6/5/2024" in " ".join(tree.xpath("//form//details//text()"))
        assert "Tilly" not in " ".join(tree.xpath("//textarea/text()"))


def test_no_age_is_given_while_the_incident_has_two_dates(manager):
    """Either could be the wrong one."""
    manager.sends("incident", boxes("happened_on", date(2026, 11, 3)))
    assert not any(character.isdigit() for character in suggest(manager)["child"])


@pytest.mark.parametrize(
    ("born_on", "age"),
    [
        (date(2026, 11, 3), "was not yet born"),
        (date(2026, 10, 3), "was less than a month old"),
        (date(2026, 10, 2), "was 1 month old"),
        (date(2024, 11, 3), "was 23 months old"),
        (date(2024, 11, 2), "was 2"),
    ],
)
def test_an_age_is_in_whole_years_or_months(born_on, age):
    """Days or weeks beside the incident's date would give away the birth."""
    child = LabelledPerson("Child A", born_on, None, {})
    assert describe_child(child, INCIDENT) == f"Child A {age} at the time."
