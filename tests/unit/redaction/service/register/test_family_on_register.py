"""The family reaches the register from intake, under labels as people write them."""

import json
from datetime import date

import pytest

from services.intake.domain.register_people import check_family_label
from services.redaction.domain.recipients.policy import may_stay
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.entries import Entry, EntryKind
from services.redaction.domain.spans import Category
from services.redaction.handlers.reading.register import registers
from shared.domain.copies.audience import Audience
from shared.domain.errors import Invalid
from shared.ports.vault import Actor, ObjectContext
from tests.builders.redaction.copies import published
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import MANAGER, make_site


def build_person(label, role, name, **more):
    """An entry of a register's JSON."""
    return {"label": label, "kind": "person", "role": role, "names": [name], **more}


def test_details_from_intake_replace_only_the_incident_date(make_database, clock):
    """A label in use stays its owner's, and a son is not taken for his father."""
    site, actor = make_site(make_database, clock), Actor(MANAGER, "test")
    kept = [
        build_person("Child A", "child", "Tilly Doyle", dob="2024-05-06"),
        build_person("Father B", "parent", "Tom Doyle"),
    ]
    offered = [
        build_person("Child A", "child", "Tom Doyle"),
        build_person("Child B", "child", "tilly doyle", dob="2023-01-01"),
        build_person("Father", "parent", "Tom Doyle", dob="1990-01-01"),
    ]
    site.open_case({"incident": "2026-11-01", "entries": kept})
    sent = json.dumps({"incident": "2026-11-02", "entries": offered}).encode()
    site.vault.seal("det-1", ObjectContext(CASE, "det-1", 1, "register"), [sent], actor)
    site.hear("case.details-entered", object="det-1", by=MANAGER)
    with site.units() as uow:
        register = registers.open_register(uow.get(CaseRegister, CASE), site.vault, actor).register
    assert register.incident == date(2026, 11, 2)
    assert [(one.label, *one.names, one.dob) for one in register.entries] == [
        ("Child A", "Tilly Doyle", date(2024, 5, 6)),
        ("Father B", "Tom Doyle", date(1990, 1, 1)),
        ("Child B", "Tom Doyle", None),
    ]


@pytest.mark.slow
@pytest.mark.parametrize("label", ["Mother's ex-partner", "Mother\u2019s partner"])
def test_a_relative_with_an_apostrophe_gets_a_proved_edition(make_database, clock, label):
    """He reads his own name, and another relative's label."""
    site = make_site(make_database, clock, really_prove=True)
    people = [
        (label, "relative", "Orrin Quillfeather"),
        ("Step-father", "parent", "Nils Lindqvist"),
    ]
    site.open_case({"entries": [build_person(*one) for one in people]})
    site.accept("doc-1", b"That day Orrin Quillfeather met Nils Lindqvist there.")
    site.through("doc-1", f"FAMILY:{label}")
    assert "Orrin Quillfeather met [Step-father]" in published(site)


def test_a_hyphen_does_not_show_one_father_the_name_of_another():
    """Not even where the entry is kept for him."""
    reader = Audience.parse("FAMILY:Step-father")
    father = Entry("Father A", EntryKind.PERSON, "parent", keep_for=(reader,))
    assert not may_stay(father, Category.PERSON, reader)


def test_without_a_register_a_label_says_only_how_somebody_is_related():
    """It goes on the log, so it cannot hold a name."""
    check_family_label("FAMILY:Mother's ex-partner", ())
    with pytest.raises(Invalid):
        check_family_label("FAMILY:Erin's partner", ())
