"""What is taken as somebody's email address."""

from dataclasses import replace

import pytest

from services.intake.people.domain import clean_email
from services.intake.people.handlers import colleagues, directory
from services.intake.people.records import Person
from shared.adapters.mail.message import compose
from shared.domain.errors import Conflict, Invalid
from shared.ports.mail import Mail
from tests.builders.intake.people import PASSWORD

CURLY, STRAIGHT = "o\N{RIGHT SINGLE QUOTATION MARK}brien@nhs.net", "o'brien@nhs.net"


def store_unchecked(site, address: str) -> str:
    """Give the manager an address as an earlier release stored it, and return her id."""
    desk = site.desk
    with site.units() as uow:
        person = uow.get(Person, colleagues.find_account("manager@example.org", uow, desk))
        _, sealed = directory.sealed("", address, site.vault)
        index = desk.key.digest("email", address.casefold())
        uow.save(replace(person, sealed_email=sealed, email_index=index))
        uow.commit()
    return person.id


def test_a_pasted_link_is_no_address():
    """No mail would ever arrive there."""
    assert clean_email(" lee.o'neill+cspr@example.org ") == "lee.o'neill+cspr@example.org"
    with pytest.raises(Invalid):
        clean_email("mailto:lee@example.org")


@pytest.mark.parametrize(
    "address",
    ["jo..bloggs@nhs.net", "jo.@nhs.net", "jo@nhs..net", "siân@nhs.net", "=?utf-8?q?a?=@nhs.net"],
)
def test_a_form_and_the_sender_refuse_the_same(address, clock):
    """The sender's refusal is the one that parks an email at once."""
    with pytest.raises(Invalid, match="correct format"):
        clean_email(address)
    with pytest.raises(Invalid, match="mail-address"):
        compose(Mail("dly-1", address, "Hello", "Hello"), "lockgate@localhost", clock.now())


def test_words_apostrophe_is_straightened(clock):
    """In a form, and in an address that was stored with it."""
    assert clean_email(CURLY) == STRAIGHT
    message = compose(Mail("dly-1", CURLY, "Hello", "Hello"), "lockgate@localhost", clock.now())
    assert message["To"] == STRAIGHT


@pytest.mark.parametrize(
    ("stored", "typed"),
    [(CURLY, CURLY), (CURLY, STRAIGHT), (STRAIGHT, CURLY), ("jo..b@nhs.net", "jo..b@nhs.net")],
)
def test_a_stored_address_signs_in(site, stored, typed):
    """With either apostrophe, and also if no form would take the address now."""
    store_unchecked(site, stored)
    browser = site.browser()
    browser.get("/sign-in")
    assert browser.post("/sign-in", {"email": typed, "password": PASSWORD}).status_code == 303
    browser.get("/sign-in/code")
    browser.post("/sign-in/code", {"code": browser.code()})
    assert "Mary Manager" in browser.get("/account").text


def test_the_other_apostrophe_makes_no_second_account(site):
    """The first one is found instead."""
    person, desk = store_unchecked(site, CURLY), site.desk
    with site.units() as uow:
        assert colleagues.find_account(STRAIGHT, uow, desk) == person
        with pytest.raises(Conflict, match="person-exists"):
            directory.add_person(
                "Pat", STRAIGHT, uow=uow, vault=site.vault, key=desk.key, clock=site.clock
            )
