"""What the judge may set aside. This one rejects every word, unless a test gives it a score."""

import pytest

from services.redaction.detectors.base import detect
from services.redaction.detectors.cells.rows import with_cells
from services.redaction.detectors.ner.scores import Scores
from services.redaction.domain.detection.overlap import resolve
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from services.redaction.domain.spans import Category, Reason, Span
from tests.builders.detectors.tables import reading_of
from tests.builders.detectors.written_model import PERSON, find, judge_by

pytestmark = pytest.mark.rules_alone

GUESS = "The notes were copied from Zorvath last week."


def list_kinds(text, model, register=Register("")):
    """The category of each proposal, by its words."""
    return [(text[s.start : s.end], s.category) for s in detect(text, register, model=model)]


def test_a_weak_guess_that_the_judge_rejects_is_a_possible_name():
    """And it is sought in no other file."""
    found = detect(GUESS, Register(""), model=judge_by(zorvath=0.29))

    assert [(span.category, span.label) for span in found] == [(Category.POSSIBLE_NAME, "Name")]
    assert not found.names
    assert found.likelihoods == {"zorvath": 0.29}


@pytest.mark.parametrize(
    "model",
    [judge_by(zorvath=0.3), lambda _text, _case: Scores([], lambda _word: False), None],
    ids=["believed", "not read", "no model"],
)
def test_a_guess_stays_unless_the_judge_read_and_rejected_it(model):
    """A model without a judge has read nothing."""
    assert list_kinds(GUESS, model) == [("Zorvath", Category.PLACE)]


@pytest.mark.parametrize(
    "text",
    [
        f"Mrs Zorvath came to the door. {GUESS}",
        f"Zorvath said that she was tired. {GUESS}",
        f"Her brother Zorvath was there. {GUESS}",
        "The notes were copied from Amelia last week.",
        "Surname\tYear\nZorvath\t4\nQuillane\t5\n",
        "THE NOTES WERE COPIED FROM ZORVATH QUILLANE LAST WEEK AND PUT ON THE FILE.",
        "the bag was with zorvath quillane and it is still there",
        "Ring 07700 900123 or write to Zorvath, 12 Burton Road, Leeds LS1 4AB.",
        "The notes were copied from Zorvath and Mrs Lloyd last week.",
        "Zorvath,\nThese look fine to me.",
        "THE NOTES WERE COPIED FROM THE ZORVATH FAMILY LAST WEEK AND PUT ON THE FILE.",
    ],
    ids="title speaks kin given-name column capitals small address list greeting article".split(),
)
def test_the_judge_never_touches_what_more_than_a_look_shows(text):
    """The same is proposed as by a model that has no judge."""
    unjudged = list_kinds(text, lambda _text, _case: Scores([], lambda _word: False))

    assert any("zorvath" in words.lower() or words == "Amelia" for words, _ in unjudged)
    assert list_kinds(text, judge_by()) == unjudged


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("THE ROW BEGAN BECAUSE THE DEFENDNAT HAD BEEN DRINKING ALL DAY.", "DEFENDNAT"),
        ("Others present: DEF REP MR COLIN STANDISH", "DEF REP"),
    ],
)
def test_among_capitals_the_judge_is_heard_where_no_name_can_stand(text, words):
    """After an article, in a mistyped word, and straight before a title."""
    assert (words, Category.POSSIBLE_NAME) in list_kinds(text, judge_by())


def test_a_column_of_tests_needs_a_surer_judge_to_hold_a_name():
    """The same score keeps the proposal under any other heading."""
    rows = [["Haemoglobin", "98"], ["Zorvath Quillane", "2.9"], ["Ferritin", "6"]]

    def find_kinds(heading, score):
        model = judge_by(zorvath=score, quillane=score)
        found = list_kinds(with_cells(reading_of([heading, "Result"], *rows)), model)
        return {kind for words, kind in found if "Zorvath" in words}

    assert find_kinds("Test", 0.6) == {Category.POSSIBLE_NAME}
    assert find_kinds("Test", 0.8) == find_kinds("Notes", 0.6) == {Category.PERSON}


def test_legal_text_is_not_judged():
    """The judge learned from agencies' notes, and rejects the places and bodies of a judgment."""
    text = f"The applicant appealed against the judgment of the court. {GUESS}"

    assert Category.POSSIBLE_NAME not in dict(list_kinds(text, judge_by())).values()
    assert "Zorvath" in dict(list_kinds(text, judge_by()))


def test_the_judge_never_touches_the_register():
    """Nor a slip of a registered name."""
    register = Register("", (Entry("Child A", EntryKind.PERSON, "child", ("Mia Zorvath",)),))
    kinds = list_kinds(f"{GUESS} So were those from Zorvaht.", judge_by(), register)

    assert [kind for _, kind in kinds] == [Category.PERSON] * 2


@pytest.mark.parametrize("other", [Category.PERSON, Category.DATE, Category.ADDRESS])
def test_a_possible_name_never_covers_what_professionals_lose(other):
    """Although it is longer and surer."""
    text = "Zorvath Field"
    possible = Span(0, 13, Category.POSSIBLE_NAME, "Name", Reason.QUASI_ID, "learned", 0.9)
    hidden = Span(0, 7, other, "Label", Reason.QUASI_ID, "found-in-case", 0.5)

    assert resolve([possible, hidden], text) == [hidden, possible._replace(start=8)]


@pytest.mark.parametrize(
    ("text", "word"), [("Dear\t\nYour letter came.", "dear"), ("Hi Mohammed, it came.", "hi")]
)
def test_a_salutation_is_nobody_whatever_the_name_model_says(text, word):
    """As a name it would be sought in every letter of the case."""
    proposed, _ = find(text, **{word: PERSON})

    assert word.title() not in proposed
