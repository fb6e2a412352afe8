"""A name takes no word that is not its own, and leaves none that is."""

import json

import pytest

from services.redaction.domain.register.entries import load_register
from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import read_values
from services.redaction.proof.registered.search import View, search
from tests.builders.detectors.detecting import detect, detection

PEOPLE = {
    "Child A": "Tamsin Rae Holdcroft", "Father": "Łukasz Żółkiewski", "Aunt": "Siobhán O'Dwyer",
    "Adult B": "Sa'id Haidari", "Adult C": "Can Yilmaz", "Adult D": "Đỗ Thế Anh",
    "Adult E": "Mỹ An Phạm",
}  # fmt: skip
REGISTER = json.dumps(
    {"entries": [{"label": k, "kind": "person", "names": [v]} for k, v in PEOPLE.items()]}
)


def label(text: str) -> str:
    """The text with a label for each proposal, those for the verifier's sake included."""
    for span in reversed(detection()(text, load_register(REGISTER))):
        text = f"{text[: span.start]}[{span.label}]{text[span.end :]}"
    return text


@pytest.mark.parametrize(
    "rest",
    ["Date of birth:", "Date Of Birth:", "Date Seen:", "Address: none", "Gender: F", "School: none",
     "Ward: none", "Case number:", "Time: noon", "Religion: none", "First Language: none",
     "Was the child seen alone?", "Level of risk", "Reason for referral", "Date of visit",
     "Details of the concern", "Home Address: none", "Has anyone been told?"],
)  # fmt: skip
def test_a_full_name_ends_before_a_label_or_sentence(rest):
    """It keeps its own label."""
    assert label(f"Child: Tamsin Holdcroft {rest}") == f"Child: [Child A] {rest}"


@pytest.mark.parametrize("surname", ["Pickersgill", "Brown", "Ward", "Day", "Hill"])
@pytest.mark.parametrize(
    "line", ["Child: {} Date of birth:", "{} was seen.", "Re: {}: review", "Witness: {} said: no"]
)
def test_one_more_surname_goes(line, surname):
    """Also one that is a word."""
    assert surname not in label(line.format(f"Tamsin Holdcroft {surname}"))


@pytest.mark.parametrize("rest", ["Date of birth:", "Gender: F", "of Kendal", "said: no"])
def test_a_surname_that_the_tables_know_only_as_a_word_is_no_label(rest):
    """The label, if there is one, comes after it."""
    assert "Singleton" not in label(f"Child: Tamsin Holdcroft Singleton {rest}")


@pytest.mark.parametrize(
    "text",
    ["The teacher said that her son can do the shopping.", "Can you come? Do not go.",
     "An ambulance was called. My son is ill.", "THE PLAN", "Level of risk: Low Medium High"],
)  # fmt: skip
def test_ordinary_words_stay(text):
    """Neither detection nor the verifier takes them."""
    assert label(text) == text


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("Sa'id came. Said was there.", "[Adult B] came. [Adult B] was there."),
        ("Mr Haidari said that Yilmaz can go.", "[Adult B] said that [Adult C] can go."),
        ("Can often cries. Can you come?", "[Adult C] often cries. Can you come?"),
        ("Thế sulks. Mr Do rang.", "[Adult D] sulks. [Adult D] rang."),
        ("An upset today.", "[Adult E] upset today."),
        ("It was ?ó?kiewski, or ???KIEWSKI.", "It was [Father], or [Father]."),
        ("It was \ufffd\ufffd\ufffdkiewski.", "It was [Father]."),
        ("SiobhÃ¡n rang Siobh?n.", "[Aunt] rang [Aunt]."),
        ("8 Yilmaz drove.", "8 [Adult C] drove."),
        (
            "WEST RIDING CONSTABULARY - VULNERABILITY REPORT",
            "[Organisation] - VULNERABILITY REPORT",
        ),
        ("Mrs Ollerenshaw (Tue 11 Mar '25): rang", "[Person] (Tue [date]): rang"),
        ("<attached: 00000012-AUDIO-2025-06-03-21-43-11.opus>", "<attached: [reference].opus>"),
    ],
)
def test_the_name_goes_under_its_own_label(text, copy):
    """Beside the word that it spells, after a lossy export, and where it is nobody's."""
    assert label(text) == copy


@pytest.mark.parametrize(
    "text",
    ["Sa'id came", "rang sa'id", "Said came", "Can said no", "Mr. Can the elder", "An upset"],
)
def test_the_verifier_stops_the_name_itself(text):
    """Only grammar excuses a capital."""
    assert list(search(derive(read_values(REGISTER, None)), View("text", text)))


@pytest.mark.parametrize("verb", ["Visit", "Assess", "Refer"])
def test_an_action_about_the_child_is_not_its_owners_name(verb):
    """A given name in that place still goes."""
    assert label(f"{verb} Tamsin Holdcroft\tNamed nurse") == f"{verb} [Child A]\tNamed nurse"
    assert "Hope" not in label("Hope Tamsin Holdcroft\tNamed nurse")


def test_a_small_letter_after_a_whole_name_is_not_a_relatives_initial():
    """In "Gemma Whitaker s/b GP" the surname is Gemma's, and "s/b" is "seen by"."""
    names = {"Mother": ["Gemma Whitaker"], "Grandmother": ["Susan Whitaker", "S. Whitaker"]}
    entries = [{"label": label, "kind": "person", "names": names[label]} for label in names]
    register = load_register(json.dumps({"entries": entries}))
    spans = detect("Gemma Whitaker s/b GP today.", register)
    assert [(span.start, span.end, span.label) for span in spans] == [(0, 14, "Mother")]
