"""A held relative keeps what he has, and a hold keeps its reasons."""

from contextlib import closing

import pytest

from services.intake.domain.documents.accepted import EditionNote, EditionState
from services.intake.review.handlers.holds import list_not_told
from shared.domain.access.policy import Role
from tests.builders.intake.family import AGAIN, FATHER, Family
from tests.builders.intake.information_requests import TRIAL
from tests.builders.intake.room import LA
from tests.builders.intake.writers import said, standing

FATHER_A = "FAMILY:Father A"


@pytest.fixture
def site(tmp_path):
    """Intake, with a case and its family."""
    with closing(Family(tmp_path)) as made:
        yield made


def approve_letter(site: Family) -> str:
    """Send the father's letter and have its copy proved; gives the document's id."""
    site.clock.move(minutes=1)
    site.send_letter(FATHER)
    letter = standing(site, site.case, "family-letter", FATHER_A).id
    with site.unit() as uow:
        now = site.clock.now()
        uow.add(EditionNote("edn-1", site.case, letter, FATHER_A, EditionState.PROVED, now))
    site.clock.move(minutes=1)
    return letter


def change_letter(site: Family):
    """Send other words for redaction."""
    return site.letter(FATHER).press("Other words", then="send")


@pytest.mark.parametrize("held", [FATHER, "family", "proceedings"])
def test_a_letter_that_a_held_relative_has_is_not_replaced(site, held):
    """The old one would close, and the new one could not reach him. It can still be withdrawn."""
    letter = approve_letter(site)
    if held == "proceedings":
        site.manager.send(f"/cases/{site.case}/proceedings", TRIAL | {"holds": "family"})
    else:
        site.not_yet(held)
    assert "Father A would lose" in said(change_letter(site))
    assert standing(site, site.case, "family-letter", FATHER_A).id == letter
    site.manager.send(f"/documents/{letter}/withdraw", {"reason": "wrong-document"})
    assert change_letter(site).status_code == 303


def test_a_letter_that_only_waits_for_the_hold_can_be_replaced(site):
    """He never had it."""
    site.not_yet(FATHER)
    approve_letter(site)
    assert change_letter(site).status_code == 303


def test_a_second_reason_never_wipes_the_first(site):
    """A partner can only add to it. The manager changes it with the reason before her."""
    address, partner = f"/cases/{site.case}/family-not-told", site.browser(LA, Role.SIGNATORY)

    def find_hold():
        with site.units() as uow:
            [hold] = list_not_told(site.case, uow)
        return hold.id

    site.not_yet(FATHER)
    first, form = find_hold(), {"who": FATHER, "reason": "He is unwell", **AGAIN}
    assert f"{address}?change={first}" in partner.send(address, form).text
    assert site.not_yet(FATHER, reason="Another").status_code == 422
    assert "The police ask for time" in partner.get(f"{address}?change={first}").text
    form |= {"replaces": first}
    assert partner.send(address, form).status_code == 422
    form |= {"reason": "The police ask for time. He is unwell"}
    assert partner.send(address, form | {"again-day": "20"}).status_code == 422
    assert partner.send(address, form).status_code == 303
    assert site.not_yet(FATHER, replaces=find_hold(), **{"again-day": "20"}).status_code == 303


def test_lifting_one_hold_says_that_another_stays(site):
    """Nothing reaches the father while the whole family is held."""
    site.not_yet("family")
    site.not_yet(FATHER)
    page = site.manager.get(f"/cases/{site.case}/family-may-be-told").text
    assert "The whole family is held too" in page
    assert "can at once read" not in page
