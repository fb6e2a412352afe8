"""What the hashes of a destroyed passage find, and what they miss. The texts are model-written."""

import pytest

from services.redaction.domain.withholding.secret_records import Match, SecretKind, Wording
from services.redaction.engine.withholding.passage_hashes import list_runs_to_verify
from services.redaction.engine.withholding.secret_matching import (
    FoldedText,
    SecretMatcher,
    hash_wording,
)
from services.redaction.proof.registered.search import View
from services.redaction.proof.withholding.case_secrets import SecretRuns, Secrets

KEY = b"k" * 32
TOLD = "Kofi told his teacher that he hides in the airing cupboard when his dad has been drinking."
LATER = "A neighbour has heard the boy crying on the landing long after midnight."
BEFORE, AFTER = "The term began well. " * 60, " Attendance was good throughout the year."


def find(text, wording=Wording(TOLD, ("Kofi",)), kind=SecretKind.PASSAGE):
    """The words and the kind of each place, between other sentences."""
    text = BEFORE + text + AFTER
    matcher = SecretMatcher(kind, Wording("", hashes=hash_wording(wording, KEY)))
    places = matcher.find_places(FoldedText(text))
    return [(text[place.start : place.end].rstrip("."), place.match) for place in places]


@pytest.mark.parametrize(
    "copy",
    [
        TOLD,
        TOLD.upper(),
        TOLD.replace(" that ", "\n> that ").replace(" when", ", when"),
        TOLD.replace("Kofi", "[Sibling 1]"),
        TOLD.replace("Kofi", "The older boy"),
        TOLD.replace("teacher", "téacher"),
        TOLD.replace("cupboard", "room"),
    ],
)
def test_a_repeat_is_found_whole(copy):
    """Case, signs, accents, line breaks, the name and one word may differ."""
    assert find(copy) == [(copy.rstrip("."), Match.SAME)]


def test_one_sentence_of_a_longer_passage_is_found():
    """Half of that sentence is a doubt."""
    wording = Wording(f"{LATER} {TOLD} {LATER[::-1]}", ("Kofi",))
    half = "He said he hides in the airing cupboard when his dad shouts."

    assert find(TOLD, wording) == [(TOLD.rstrip("."), Match.SAME)]
    assert [match for _, match in find(half, wording)] == [Match.SIMILAR]


@pytest.mark.parametrize(
    "text",
    [
        "Father drinks, and the boy was found hiding in an airing cupboard.",
        "Kofl to1d his teacber that he hldes in the airinq cupb0ard wben his dad has been drinkmg.",
        "Kofi told his teacher that he likes football.",
    ],
    ids=["a retelling", "misread throughout", "another sentence"],
)
def test_hashes_find_only_the_same_words(text):
    """The wording would find the first two, and the manual says so."""
    assert find(text) == []


def test_a_sentence_that_is_mostly_names_is_found_only_with_them():
    """Too little is left without them."""
    said = "Edith Crabtree saw Owen Doyle hit Tilly"
    wording = Wording(said, ("Edith Crabtree", "Owen Doyle", "Tilly"))

    assert find(f"{said}.", wording) == [(said, Match.SAME)]
    assert find("A neighbour saw Father hit Child A.", wording) == []


@pytest.mark.parametrize(
    ("words", "match"), [("Brindlewick", Match.SAME), ("next door", Match.SIMILAR)]
)
def test_a_short_passage_is_found_word_for_word(words, match):
    """Common words are only a doubt."""
    assert [found for _, found in find(f"They live {words}.", Wording(words))] == [match]


def test_an_informants_name_is_still_asked_about():
    """Also far from the passage's other words."""
    wording = Wording(f"Edith rang. {LATER}", ("Edith",), strangers=("crabtree", "edith"))

    assert find("Mrs Crabtree has a key.", wording) == [("Mrs Crabtree has a key", Match.MENTION)]


def test_no_word_is_in_two_hashes():
    """Otherwise one known block would let the next word be guessed alone."""
    blocks = hash_wording(Wording(f"{TOLD} {LATER}"), KEY).blocks

    assert sum(block.words for block in blocks) == len(f"{TOLD} {LATER}".split())
    assert min(block.words for block in blocks) == 4


def test_the_verifier_finds_a_repeat_by_itself_unless_it_was_passed():
    """Blocks that lie far apart are no repeat."""
    runs = list_runs_to_verify(SecretKind.PASSAGE, hash_wording(Wording(TOLD, ("Kofi",)), KEY))
    copy = View("page", BEFORE + TOLD.replace("Kofi", "[Sibling 1]"))
    scattered = View("page", TOLD.replace("airing", f"{AFTER} {AFTER} airing"))

    assert SecretRuns(Secrets(hashed=runs)).occur_in(copy)
    assert not SecretRuns(Secrets(hashed=runs)).occur_in(scattered)
    assert not SecretRuns(Secrets(hashed=runs, allowed=[TOLD])).occur_in(copy)
