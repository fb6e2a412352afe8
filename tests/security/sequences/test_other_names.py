"""What a copy writes for a name that a record gives as somebody's other name."""

import pytest

from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]


@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("Tamsin Vosper, known as Tammy, rang.", "[Aunt], known as [another name], rang."),
        ("Tamsin Vosper (maiden name Trelawny) rang.", "[Aunt] (maiden name [another name]) rang."),
        ("Tamsin Vosper (née Trelawny) rang.", "[Aunt] (née [another name]) rang."),
        ("Tamsin Vosper, nee Trelawny, rang.", "[Aunt], nee [another name], rang."),
        ("Tamsin Vosper aka 'Tammy' rang.", "[Aunt] aka '[another name]' rang."),
        ("Tamsin Vosper rang. Previously Tammy wrote.", "[Aunt] rang. Previously [Aunt] wrote."),
        ("Tamsin Vosper left. One known as Tammy rang.", "[Aunt] left. One known as [Aunt] rang."),
        ("A caller known as Tammy rang.", "A caller known as [Aunt] rang."),
    ],
)
def test_a_person_is_not_said_to_be_known_by_her_own_label(case, written, read):
    """The label stays wherever the copy would otherwise not say who is meant."""
    case.register(label="Aunt", role="relative", names=["Tamsin Vosper", "Tammy", "Trelawny"])
    case.upload("note", written)
    case.submit("note")
    case.approve("note", "reviewer")

    assert read in case.read("note", "reviewer")
