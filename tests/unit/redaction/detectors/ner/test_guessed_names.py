"""A guess covers the name and nothing beside it, and spreads only to what may be that name."""

import pytest

from services.redaction.detectors.ner.spreading import list_names
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.spans import Category, Findings, Reason, Span
from services.redaction.engine.names.case_names import find_case_mentions, locate_names
from tests.builders.detectors.case_register import EMPTY
from tests.builders.detectors.detecting import detect

CHECKLIST = (
    "a. Was the child seen alone? Yes ☐ No ☒\n"
    "b. Will a medical be needed? Yes / No\n"
    "c. Will parents attend? Yes ☒ No ☐\n"
    "If No, give the reason."
)


def list_people(text: str) -> list[str]:
    """Return the words of each proposal that is somebody's name."""
    spans = detect(text, EMPTY)
    return [text[span.start : span.end] for span in spans if span.category in PEOPLE]


def list_mentions(text: str, names: set[str]) -> list[str]:
    """Return the words of a file that are proposed because its case has these names."""
    mentions = find_case_mentions(Reading("txt", text, (), ()), names)
    return [text[mention.start : mention.end] for mention in mentions]


def list_firm_names(text: str) -> set[str]:
    """Return the names that a file gives its case, if each of its guesses is firm."""
    spans = [span._replace(confidence=0.85) for span in detect(text, EMPTY)]
    found = Findings(spans, (), list_names(text, spans))
    return set(locate_names(Reading("txt", text, (), ()), found))


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("Pupil: Pushed Reggie off the step", ["Reggie"]),
        ("Victim\tHit Reggie on the head", ["Reggie"]),
        ("HER FATHER WAS OLUMIDE", ["OLUMIDE"]),
        ("MOTHER IS NGOZI", ["NGOZI"]),
        ("DOCTOR CALLED AT 0300", []),
    ],
)
def test_a_verb_after_a_cue_is_no_part_of_the_name(text, names):
    """The cue still shows the name beyond it."""
    assert list_people(text) == names


@pytest.mark.parametrize("name", ["Blessed Okafor", "Do Van Minh", "SAID AHMED", "Made Wirawan"])
def test_a_name_that_begins_like_a_verb_goes_whole(name):
    """Only what begins nobody's name is left out."""
    assert list_people(f"Child: {name}") == [name]


def test_an_uncle_who_is_called_by_a_nationality_goes_at_every_mention():
    """Somebody else's nationality stays what it is."""
    text = (
        "He worries when daddy and Uncle Dutch have their drinks. He said dutch sleeps on the "
        "settee. We have no surname for Dutch. Mum is a Dutch national."
    )
    assert list_people(text) == ["Dutch", "dutch", "Dutch"]


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("It was Auntie French, he said.", "French"),
        ("She lives with her brother Dutch.", "Dutch"),
        ("Stepdad Irish shouted at him.", "Irish"),
        ("HE IS AFRAID OF UNCLE DUTCH.", "DUTCH"),
    ],
)
def test_a_word_for_a_people_after_kin_is_a_name(text, name):
    """Any cue of kinship shows it."""
    assert list_people(text) == [name]


@pytest.mark.parametrize(
    "text",
    [
        "His uncle is Dutch.",
        "Mother Polish, father Irish.",
        "Aunt Polish speaking.",
        "She gave her son Polish food.",
    ],
)
def test_where_kin_come_from_is_no_name(text):
    """The reviewer needs it."""
    assert list_people(text) == []


def test_the_heading_of_a_speakers_lines_is_no_surname():
    """The letters before it still go."""
    text = (
        "Transcript\nCall handler: What is the address?\n"
        "Caller: It is the flat over the shop, and the postcode ends in nine Z Z.\n"
        "Call handler: And your number?"
    )
    spans = detect(text, EMPTY)
    hidden = " ".join(text[span.start : span.end] for span in spans)
    assert "Call" not in hidden
    assert "Z Z" in hidden


def test_a_surname_that_opens_the_next_line_goes_before_a_colon():
    """It speaks twice, but is no heading."""
    text = "Seen by Dr T.\nWood said: keep him in.\nWood said: ring mum."
    assert " ".join(list_people(text)).count("Wood") == 2


def test_a_checklist_names_nobody_whoever_is_in_its_case():
    """Its small words are answers and questions."""
    assert list_people(CHECKLIST) == []
    assert list_mentions(CHECKLIST, {"no", "will"}) == []


@pytest.mark.parametrize("text", ["Can mum come?", "Said she was tired."])
def test_a_verb_that_leads_its_sentence_is_no_mention_of_a_first_name(text):
    """Grammar shows the word."""
    assert list_mentions(text, {"can", "said"}) == []


@pytest.mark.parametrize(
    "text", ["c. Will was seen alone?", "c. Will to ring mum.", "Did you give Will a drink?"]
)
def test_will_goes_where_the_text_shows_a_name(text):
    """A list's letter or a question mark alone does not spare him."""
    assert list_mentions(text, {"will"}) == ["Will"]


def test_initials_spread_only_in_capitals():
    """Ann Lee's letters are not Al."""
    names = list_firm_names("Present: Ann Lee (AL)\nAL said that she would ring.")
    assert list_mentions("AL said so. Al said so. Then al said so.", names) == ["AL"]


def test_a_short_name_spreads_in_any_case_though_it_is_somebodys_initials_too():
    """One file has the initials, and another the name."""
    names = list_firm_names("Present: Ann Lee (AL)\nAL said that she would ring.")
    names |= list_firm_names("Uncle Al said that he would ring.")
    assert list_mentions("AL said so. Al said so.", names) == ["AL", "Al"]


@pytest.mark.parametrize("name", ["TOM", "OBI", "JO"])
def test_a_short_name_in_capitals_is_no_initials(name):
    """It is sought in any case."""
    text = f"Name: {name}"
    guess = Span(6, len(text), Category.PERSON, "Person", Reason.THIRD_PARTY, "learned", 0.85)
    written = name.title()
    assert list_mentions(f"{written} said so.", list_names(text, [guess])) == [written]


@pytest.mark.parametrize(
    ("line", "name"),
    [
        ("Maureen Okonkwoh X", "Maureen Okonkwoh"),
        ("Sarah Jane B", "Sarah Jane B"),
        ("Stacey B", "Stacey B"),
    ],
)
def test_a_mark_after_a_whole_name_is_no_initial(line, name):
    """In a printed log, one space parts a name that fills its column from the next cell."""
    assert list_people(f"Name             Came Refused\n{line}\n") == [name]
