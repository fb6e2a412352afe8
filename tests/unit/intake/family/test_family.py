"""Each relative gets a letter with the reasons, or it is on record why not yet."""

import io
from dataclasses import replace

import pytest

from services.intake.domain.decision.decisions import Outcome
from services.intake.domain.documents.uploads import Upload
from services.intake.domain.family_letters import HEADINGS, TELEPHONE, Letterhead, suggested
from services.intake.people.records import CaseMembership
from shared.domain.access.policy import Role
from tests.builders.intake.family import FATHER, MOTHER, Family
from tests.builders.intake.room import CONTENT, MANAGER
from tests.builders.intake.writers import said, standing, word_of


@pytest.fixture
def site(tmp_path):
    """Intake, with a case and its family."""
    made = Family(tmp_path)
    yield made
    made.close()


def test_the_suggested_letter_gives_the_decision_only_once_it_is_signed(site) -> None:
    """A letter that was begun before is kept until its writer starts again."""
    early = site.letter(MOTHER)
    assert early.text.startswith(f"Dear Name of {MOTHER},")
    assert f"You can ring Name of {MANAGER}" in early.text
    assert "We have not yet decided" in early.text
    early.type("My own words")
    site.sign_all()
    assert site.letter(MOTHER).text == "My own words"
    assert CONTENT.rationale in site.letter(MOTHER, "?anew=yes").text
    assert CONTENT.rationale in site.letter(FATHER).text
    assert site.letter(MOTHER).text == "My own words"


def test_a_letter_that_events_have_overtaken_is_pointed_out(site) -> None:
    """It gives no decision although there is one, or is on its way although it must wait."""
    site.send_letter(MOTHER)
    site.letter(FATHER).type(site.letter(FATHER).text)
    document = standing(site, site.case, "family-letter", "FAMILY:Mother")
    site.clock.move(minutes=1)
    site.sign_all()
    assert "sent before the decision was signed" in site.page()
    assert "the letter says that they have not" in site.send_letter(FATHER).text
    site.not_yet("family")
    assert site.page().count("until the manager lifts the hold") == 1
    site.manager.send(f"/documents/{document.id}/withdraw", {"reason": "wrong-document"})
    assert "Withdrawn" in site.page()
    assert "the manager must withdraw it" not in site.page()


def test_every_outcome_has_wording_of_its_own_in_the_partnerships_name() -> None:
    """Each has every heading."""
    head = Letterhead("Northshire Partnership", "Ann", "Bea")
    letters = {suggested(head, replace(CONTENT, outcome=one)) for one in Outcome}
    assert len(letters) == len(Outcome)
    for letter in letters:
        assert "We are Northshire Partnership" in letter
        assert set(HEADINGS) <= set(letter.splitlines())


def test_a_letter_is_a_document_for_its_relative_only_and_is_not_sent_with_gaps(site) -> None:
    """What was typed is saved although it is not sent."""
    page = site.letter(MOTHER)
    refused = page.press(f"{page.text}\nPS", then="send")
    assert (refused.status_code, site.find(Upload)) == (422, [])
    assert f"Fill in {TELEPHONE}" in said(refused)
    assert site.send_letter(MOTHER).status_code == 303
    made = word_of(site, standing(site, site.case, "family-letter", "FAMILY:Mother"))
    headings = [one.text for one in made.paragraphs if one.style.name == "Heading 1"]
    assert headings == [one for one in HEADINGS if one != "Our reasons"]
    assert made.paragraphs[-1].text == "PS"
    assert site.events("document.written")[0].body["audience"] == "FAMILY:Mother"
    assert "has changed since" not in site.page()
    site.letter(MOTHER).type("Other words")
    assert "The letter has changed since it was sent" in site.page()


def test_a_letter_of_another_case_is_not_there(site) -> None:
    """A relative does not see the page either."""
    other = site.open_case()
    assert site.manager.get(f"/cases/{other}/family/{site.places[MOTHER]}").status_code == 404
    assert site.browser(MOTHER, Role.FAMILY).get(site.here).status_code == 404


def test_the_reason_for_not_telling_has_a_date_on_which_a_reminder_comes(site) -> None:
    """The letter's page warns of it."""
    assert "must be in the future" in site.not_yet(FATHER, **{"again-month": "11"}).text
    assert site.not_yet(FATHER).location == site.here
    assert "To be looked at again on 7 December 2026" in site.page()
    assert "The police ask for time" in site.letter(FATHER).source
    assert "The police ask for time" not in site.letter(MOTHER).source
    assert b"police ask" not in site.database()
    site.remind(days=6)
    assert not site.notices()
    site.remind(days=1)
    assert site.notices() == [("family-not-told", [Role.MANAGER])]


def test_a_reason_ends_only_when_the_manager_lifts_it(site) -> None:
    """Sending a letter lifts nothing. Storage hears who is held, and no reminder follows."""
    site.not_yet("family", reason="Too soon")
    site.not_yet(MOTHER)
    site.send_letter(MOTHER)
    site.send_letter(FATHER)
    assert "The police ask for time" in site.page()
    assert "Too soon" in site.page()
    for who in ("family", MOTHER):
        site.manager.send(f"/cases/{site.case}/family-may-be-told", {"who": who})
    assert "Not told yet" not in site.page()
    told = [event.body for event in site.events("family.not-told")]
    assert [(body["nobody_told"], body["not_told"]) for body in told] == [
        (True, []),
        (True, [MOTHER]),
        (False, [MOTHER]),
    ]
    (lifted,) = site.events("family-hold.changed")
    assert (lifted.sequence, lifted.body) == (4, {"held": False})
    site.remind(days=30)
    assert not site.notices()


def test_storage_hears_of_a_reason_that_an_earlier_release_stored(site) -> None:
    """No new record is needed."""
    site.not_yet(FATHER)
    next(tick for tick in site.service.ticks if tick.name == "intake.announce-not-told").run()
    assert [event.body["not_told"] for event in site.events("family.not-told")] == [[FATHER]] * 2


def test_a_translators_file_goes_as_the_letter_with_its_language(site) -> None:
    """Another kind of file, or no language, is refused with what to do."""
    manager = site.browser(MANAGER)
    [member] = site.find(CaseMembership, person=MOTHER)
    here = f"/cases/{site.case}/family/{member.id}"

    def upload(name, language):
        sent = {"file_language": language, "file": (io.BytesIO(b"%PDF text"), name)}
        return manager.upload(f"{here}/translation", sent, of=here)

    assert "Choose a Word file" in upload("letter.txt", "ur").text
    assert "Choose the language" in upload("letter.pdf", "").text
    assert upload("letter.pdf", "ur").status_code == 303
    site.work()
    [named], [translated] = map(site.events, ("document.named", "document.translated"))
    assert (named.body["audience"], translated.body["language"]) == ("FAMILY:Mother", "ur")
