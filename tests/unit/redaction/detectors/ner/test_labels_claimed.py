"""A label claims no more than is known, and words that identify nobody get none."""

import pytest

from services.redaction.detectors import base
from services.redaction.detectors.ner.scores import Score, Scores
from services.redaction.detectors.ner.spreading import find_mentions
from services.redaction.domain.register.entries import Register
from tests.builders.detectors.detecting import detect
from tests.builders.detectors.written_model import PERSON, PLACE, find

WITH_AND_WITHOUT = pytest.mark.parametrize("known", [(), ("the",)], ids=["rules", "model"])


def label_of(name, text, **scores):
    """The label of the one proposal that holds a name."""
    (label,) = (label for words, label in find(text, **scores)[0].items() if name in words)
    return label


@pytest.mark.parametrize(
    ("text", "label"),
    [
        ("The tenancy officer, Carol Nuttall, rang.", "Officer"),
        ("Neighbourhood Officer Carol Nuttall rang.", "Officer"),
        ("Carol Nuttall (Licensing Officer) rang.", "Officer"),
        ("Carol Nuttall, Senior Housing Officer, rang.", "Housing Officer"),
        ("Ofsted Inspector Carol Nuttall rang.", "Inspector"),
        ("The letting agent Carol Nuttall rang.", "Agent"),
        ("Carol Nuttall, Principal Social Worker", "Social Worker"),
        ("Carol Nuttall, Nurse Manager", "Manager"),
        ("Police Inspector Carol Nuttall rang.", "Police Officer"),
        ("We rang Inspector Nuttall.", "Police Officer"),
        ("Carol Nuttall, health visitor for the twins, rang.", "Health Visitor"),
        ("Solicitor for mother: Ms Nuttall", "Solicitor"),
        ("we rang miss nuttall today", "Person"),
    ],
)
def test_a_role_is_read_from_the_whole_post(text, label):
    """No word of a longer post stands for another post."""
    assert label_of("uttall", text) == label


@pytest.mark.parametrize(
    "text",
    [
        "Carol Nuttall, the social worker said, was drunk.",
        "Carol Nuttall - GP appointment booked.",
        "Carol Nuttall\nSocial Worker visited on Monday",
        "He told the teacher Carol Nuttall had hit him.",
        "GP notified by: Carol Nuttall",
        "Present: Jo Platt, Social Worker, Carol Nuttall, mother",
    ],
)
def test_a_role_beside_a_name_is_not_always_that_persons(text):
    """The name goes all the same."""
    assert label_of("Carol Nuttall", text) == "Person"


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("Rachel Oyelaran, Tom Braithwaite and I went.", ["Rachel Oyelaran", "Tom Braithwaite"]),
        ("cc Priya Nuttall Tom Braithwaite", ["Priya Nuttall", "Tom Braithwaite"]),
        ("Jo Platt & Tom Reid came.", ["Jo Platt", "Tom Reid"]),
        ("Amy & Tom came.", ["Amy", "Tom"]),
        ("Attendees: Okonjo, Peter; Nuttall, Tom Henry", ["Okonjo, Peter", "Nuttall, Tom Henry"]),
        ("Mr & Mrs Platt came.", ["Mr & Mrs Platt"]),
        ("Sarah Jane Louise Platt came.", ["Sarah Jane Louise Platt"]),
    ],
)
def test_two_names_are_two_people_and_one_is_one(text, names):
    """A comma in a name that is written surname first parts nothing."""
    assert list(find(text)[0]) == names


def test_the_model_joins_no_two_names():
    """It scores words, and does not say where a name ends."""
    scores = dict.fromkeys(["grace", "kettle", "mark", "tapp"], PERSON)
    assert list(find("to grace kettle mark tapp", **scores)[0]) == ["grace kettle", "mark tapp"]


def test_each_of_two_names_keeps_its_own_role():
    """The post after the second is not the first one's."""
    assert find("Jo Platt & Tom Reid (GP) came.")[0] == {"Jo Platt": "Person", "Tom Reid": "GP"}


@pytest.mark.parametrize("scores", [{}, {"hebblethorpe": PLACE}], ids=["rules", "model"])
@pytest.mark.parametrize(
    "text",
    [
        "14 Mill Road\nHebblethorpe\nLS8 2QT",
        "The town of Hebblethorpe is near.",
        "They live in Hebblethorpe. Hebblethorpe has a market.",
    ],
)
def test_a_word_that_may_be_a_town_is_no_person(text, scores):
    """It is taken out as a place, or as a name of whatever kind."""
    assert label_of("Hebblethorpe", text, **scores) in {"Place", "Name"}


def test_a_known_town_is_a_place_and_whoever_speaks_a_person():
    """Without the model too."""
    assert label_of("keighley", "they went to keighley and then home") == "Place"
    assert label_of("Biscuit", "Her name is Biscuit.") == "Person"
    assert label_of("Zorvath", "Later Zorvath said that he was hungry.") == "Person"


@WITH_AND_WITHOUT
@pytest.mark.parametrize(
    "text",
    [
        "Attendance fell in the Autumn Term and again in the Summer Term.",
        "Sessions attended: 9am \u2013 12pm",
        "The trip was paid for by cheque.",
        "POLICY FOR CHILDREN WHO CANNOT ATTEND SCHOOL",
        "PUPILS WHO MUST LEAVE SCHOOL",
        "There is a Child Arrangements Order (CAO). Nobody has seen the CAO.",
        "The form from the Primary School came.",
        "As President of the Court, I am writing to you about it.",
        "CRO No: {{cro_number}}",
    ],
)
def test_words_that_identify_nobody_stay(text, known):
    """Terms, hours, dictionary words, headings, abbreviations of kept words, template fields."""
    assert find(text, known=known)[0] == {}


@WITH_AND_WITHOUT
def test_a_plural_title_is_no_part_of_a_name(known):
    """Nor is it sought again."""
    text = "Present: Councillors D Hartley (Chair), N Sugden. The Councillors agreed."
    assert find(text, known=known)[0] == {"D Hartley": "Chair", "N Sugden": "Person"}


@WITH_AND_WITHOUT
def test_an_abbreviation_of_hidden_words_goes(known):
    """It would give them away."""
    text = "She rang Marlbeck Tenants Association (MTA). Then the MTA rang back."
    assert "MTA" in find(text, known=known)[0]


def test_a_dictionary_word_needs_a_sentence_or_certainty_to_be_a_person():
    """A heading gives the model nothing to go by. What it is sure of, in a sentence, goes."""
    assert find("It ends here.\nFooter\nPage 1", footer=(0.83, 0, 0, 0)) == ({}, ["Footer"])
    assert "Footer" in find("We saw Footer at the gate.", footer=PERSON)[0]


@pytest.mark.parametrize(
    ("text", "word"),
    [("We read the RiO notes.", "rio"), ("She takes Co-amoxiclav now.", "amoxiclav")],
)
def test_the_model_makes_no_person_of_an_abbreviation_or_a_part_of_a_term(text, word):
    """Their shape says more than it knows."""
    assert find(text, **{word: PERSON})[0] == {}


def test_a_word_in_small_letters_is_a_name_after_a_title():
    """Whatever the dictionary says."""
    assert "testy" in find("Before His Honour Judge testy.", testy=PERSON)[0]


@pytest.mark.parametrize(
    "text", ["The 1st applicant is John Doe.", "It names John Doe, the father, as a party."]
)
def test_a_famous_name_goes_where_it_is_given_to_a_party_or_to_kin(text):
    """It is a namesake's."""
    assert "John Doe" in find(text)[0]


def test_a_small_word_is_not_sought_again_as_a_name():
    """Unless the model takes it for one there."""
    assert not list(find_mentions("CRO No: none. He is of ‘no fixed abode’.", {"no"}, []))


def test_a_sign_off_does_not_run_into_the_next_sentence():
    """Its first word would be sought in the whole case. A surname that is a word still goes."""
    assert not detect("Kind regards,\nX\nSee attached for more.", Register(())).names
    assert "Dr T.\nBaker" in find("It was signed by Dr T.\nBaker on the day.")[0]


def test_a_word_that_no_list_has_as_a_name_needs_a_sign_in_another_text():
    """A capital inside a sentence, a deed or a line of its own; a sentence's first word is none."""
    text = "Trolley is broken. the trolley? ask about it, trolley or not.\nWe met with Trolley there. trolley said no.\ntrolley\n"
    found = [one.start for one in find_mentions(text, {"trolley"}, [])]
    assert found == [
        text.index("Trolley there"),
        text.index("trolley said"),
        text.rindex("trolley"),
    ]


@pytest.mark.rules_alone("it writes the model's scores itself")
def test_a_post_is_not_sought_as_a_name():
    """It was only taken out with one."""
    model = lambda text, _case: Scores([Score(0, 6, *PERSON)], lambda _word: False)  # noqa: E731
    assert base.detect("Doctor Zorvath rang.", Register(()), model=model).names == {"zorvath"}
