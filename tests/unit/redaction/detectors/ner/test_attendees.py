"""The initials of those present at a meeting go, although they may be an abbreviation too."""

import pytest

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.names.person_labels import Mention, forms_in, label_people
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from services.redaction.domain.spans import Category
from tests.builders.detectors.case_register import EMPTY, at, found
from tests.builders.detectors.detecting import detect

SAID = "KC replied that the house was clean. It was agreed by HP as chair."
LISTS = [
    "Present: Karen Cole, Helen Price",
    "PRESENT\nKaren Cole\nHelen Price",
    "In attendance:\n- Karen Cole (health visitor)\n- Dr Helen Price, consultant",
    "Those present:\nKaren Cole\nHealth Visitor\nNHS\n\nHelen Price\nTeam Manager",
    "Attendees\nName\tPost\nKaren Cole\tHealth visitor\nHelen Price\tTeam manager",
    "Name\tPost\tPresent\nKaren Cole\tHealth visitor\tYes\nHelen Price\tTeam manager\tYes",
    "Present\tKaren Cole; Helen Price",
    "Core group, 4 March. Present: Karen Cole and Helen Price.",
    "Chair: Helen Price\nApologies: Karen Cole",
]


def label_names(text: str) -> dict[str, str]:
    """Return the label that a copy gives each unregistered name of a text."""
    people = {Category.PERSON, Category.STAFF}
    spans = [span for span in detect(text, EMPTY) if span.category in people]
    forms = forms_in(text, [(span.start, span.end) for span in spans])
    mentions = [Mention(form, span.label) for form, span in zip(forms, spans, strict=True)]
    labels = label_people(mentions, Labeller())
    return {text[span.start : span.end]: label for span, label in zip(spans, labels, strict=True)}


@pytest.mark.parametrize("listed", LISTS)
def test_the_initials_of_those_present_get_their_labels(listed):
    """One is a barrister's title too, and the other a make."""
    labels = label_names(f"{listed}\n\n{SAID}")
    assert labels["KC"] == labels["Karen Cole"]
    assert labels["HP"] == labels.get("Helen Price", labels.get("Dr Helen Price"))
    assert labels["KC"] != labels["HP"]


def test_the_initials_of_a_registered_person_get_the_registers_label():
    """The list need not be of strangers."""
    register = Register("", (Entry("Health Visitor 1", EntryKind.PERSON, names=("Karen Cole",)),))
    span = at(f"{LISTS[0]}\n\n{SAID}", "KC", register)
    assert (span.label, span.entry) == ("Health Visitor 1", "Health Visitor 1")


@pytest.mark.parametrize(
    ("name", "sentence", "letters"),
    [
        ("Gail Porter", "GP said that she would write.", "GP"),
        ("Sam Wood", "SW to visit on Monday.", "SW"),
        ("Lisa Adams", "LA agreed to pay.", "LA"),
        ("Brian Potter", "BP dropped overnight.", "BP"),
        ("Diane Vickers", "DV disclosed by a neighbour.", "DV"),
        ("Karen Cole, Kevin Clark", "KC replied that it was clean.", "KC"),
        ("Kate Cole-Jones", "KC replied that it was clean.", "KC"),
    ],
)
def test_letters_that_may_mean_something_else_go_under_nobodys_label(name, sentence, letters):
    """The copy must not put the doctor's words into the mouth of Gail Porter."""
    text = f"Present: {name}, Omar Latif\n\n{sentence}"
    assert (letters, "initials") in found(text, EMPTY)


def test_letters_that_a_registered_person_has_too_are_not_given_to_the_one_present():
    """The minutes may be speaking of the mother."""
    register = Register("", (Entry("Mother", EntryKind.PERSON, names=("Kirsty Crane",)),))
    assert at(f"{LISTS[0]}\n\n{SAID}", "KC", register).label == "initials"


def test_an_abbreviation_that_a_minute_also_gives_to_somebody_is_not_always_them():
    """After an article it is rather the doctor."""
    text = "Present: Gail Porter (GP), school nurse\n\nGP said that the GP had not seen him."
    labels = [label for words, label in found(text, EMPTY) if words == "GP"]
    assert labels[-1] == "initials"


def test_an_abbreviation_with_two_meanings_is_a_person_where_it_speaks():
    """No blood pressure explains anything."""
    labels = label_names("Present: Brian Potter, Omar Latif\n\nBP explained that he had called.")
    assert labels["BP"] == labels["Brian Potter"]


@pytest.mark.parametrize(
    ("name", "sentence", "letters"),
    [
        ("Gail Porter", "The GP has not seen him.", "GP"),
        ("Gail Porter", "He has not seen his GP.", "GP"),
        ("Brian Potter", "He was pale, with BP 90/60.", "BP"),
        ("Anne Marsh", "He arrived at 10 AM with his aunt.", "AM"),
        ("Nina Owen", "THERE WAS NO ANSWER AT THE DOOR.", "NO"),
    ],
)
def test_an_abbreviation_stays_where_no_name_can_stand(name, sentence, letters):
    """After an article, beside a reading or an hour, or as a word among capitals."""
    text = f"Present: {name}, Omar Latif\n\n{sentence}"
    assert letters not in [words for words, _ in found(text, EMPTY)]


def test_somebody_who_is_only_spoken_of_takes_no_abbreviation():
    """The list ends where the minutes begin."""
    text = "Present: Omar Latif\nThe school has written to Gail Porter about it.\nGP to review."
    assert "GP" not in [words for words, _ in found(text, EMPTY)]


@pytest.mark.parametrize("name", ["Lisa Adams", "Ann Rees-Jones"])
def test_two_names_of_a_list_are_not_one_that_is_written_surname_first(name):
    """Otherwise they would share a label, and neither would have initials."""
    names = [words for words, _ in found(f"Present: {name}, Omar Latif", EMPTY)]
    assert names == [name, "Omar Latif"]
