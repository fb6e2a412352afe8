"""Which roles of the case's table each audience may read, and when they go again."""

import json

import pytest

from shared.ports.vault import Actor
from shared.sealed.label_roles import read_roles
from tests.builders.redaction.case_table import FIRST, PAGE, CaseTable, table
from tests.builders.redaction.room import APPROVER, CASE, REGISTER
from tests.plain_words import said

__all__ = ["table"]
ROLE, EDITH = "the neighbour who rang the police", "Edith Crabtree"


def list_roles(table: CaseTable, audience: str = "REVIEWER") -> dict[str, str] | None:
    """What storage would show, once all work is done."""
    table.site.work()
    return list_roles_now(table, audience)


def list_roles_now(table: CaseTable, audience: str = "REVIEWER") -> dict[str, str] | None:
    """None if the newest version has no list yet."""
    changed, listed = table.site.sent("roles.changed"), table.site.sent("roles.listed")
    if not changed:
        return {}
    if not listed or listed[-1]["version"] != changed[-1]["version"]:
        return None
    return read_roles(CASE, listed[-1]["object"], audience, table.site.vault, Actor("t", "test"))


def give_role(table: CaseTable, role: str = ROLE) -> str:
    """Both readers agree who Edith is; the answer is her label."""
    table.do("label", EDITH, role=role)
    table.second.do("agree", EDITH)
    return table.row(EDITH)["label"]


def test_a_role_is_read_once_it_is_confirmed_and_never_by_a_relative(table):
    """The second reader is told who will read it. No event or log entry has its words."""
    table.do("label", EDITH, role=ROLE)
    assert list_roles(table) == {}
    row = table.row(EDITH)
    card = said(table.site.browser(APPROVER).get(f"{PAGE}?row={row['id']}"))
    assert f"The reviewer, the partners and the Panel will read “{ROLE}”" in card
    table.second.do("agree", EDITH)
    for audience in ("REVIEWER", "PARTNER", "PANEL"):
        assert list_roles(table, audience) == {row["label"]: ROLE}
    assert list_roles(table, "FAMILY:Mother") == list_roles(table, "PUBLIC") == {}
    assert "neighbour" not in json.dumps(table.site._outbox()) + repr(table.site.vault.entries)


@pytest.mark.parametrize("change", ["role", "label", "disagree", "undo", "register", "name"])
def test_a_role_goes_at_once_when_it_no_longer_holds(table, change):
    """Storage hears in the transaction of the change, and the next list is without it."""
    table.do("label", EDITH, role="the zorbly friend of the family, like a baker")
    agreed = table.second.do("agree", EDITH)
    assert len(list_roles(table)) == 1
    {
        "role": lambda: table.do("label", EDITH, role="an aunt"),
        "label": lambda: table.do("label", EDITH, label="Caller 1", role=ROLE),
        "disagree": lambda: table.second.do("disagree", EDITH),
        "undo": lambda: table.second.undo(agreed),
        "register": lambda: table.site.add_name("Uncle", "Zorbly"),
        "name": lambda: table.site.accept("three", b"Mr Simon Baker rang the office."),
    }[change]()
    assert (list_roles_now(table), list_roles(table)) == (None, {})


def test_nobody_reads_the_role_of_a_person_in_a_passage_withheld_from_them(table):
    """It could tell in other words what the passage says, though she is named elsewhere too."""
    label, site = give_role(table), table.site
    assert list_roles(table) == {label: ROLE}
    site.withhold(
        "passage-1",
        "one",
        item=site.items("one")[0].id,
        start=FIRST.index("Edith Crabtree rang"),
        end=FIRST.index(" 07700"),
        audiences=["REVIEWER"],
        reason="informant",
    )
    assert list_roles_now(table) is None
    assert (list_roles(table), list_roles(table, "PANEL")) == ({}, {label: ROLE})


def test_a_registered_person_has_the_role_that_the_second_reader_was_shown(table):
    """In fixed words. Another role on the register has to be confirmed again."""
    table.do("take-out", "Amelia")
    assert list_roles(table) == {}
    table.second.do("agree", "Amelia")
    assert list_roles(table) == {"Child A": "Child who died or was harmed"}
    for role, listed in (("sibling", {"Child A": "Sibling"}), ("lives over the shop", {})):
        child, mother = REGISTER["entries"]
        table.site.register({**REGISTER, "entries": [{**child, "role": role}, mother]})
        assert list_roles(table) == {}
        table.second.do("agree", "Amelia")
        assert list_roles(table) == listed


def test_a_decision_about_somebody_else_leaves_the_roles_in_the_key(table):
    """So that a reviewer keeps them while officers work."""
    label = give_role(table)
    table.site.work()
    table.do("take-out", "Dewsbury")
    assert list_roles_now(table) == {label: ROLE}
