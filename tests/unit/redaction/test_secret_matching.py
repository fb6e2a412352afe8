"""A secret is found again in the forms in which records repeat it, and ordinary text is left alone."""

import random

import pytest

from services.redaction.domain.withholding.secret_records import Match, SecretKind, Wording
from services.redaction.engine.withholding.secret_matching import FoldedText, SecretMatcher
from services.redaction.proof.registered.search import View
from services.redaction.proof.withholding.case_secrets import SecretRuns, Secrets

TOLD = "Kofi told his teacher that he hides in the airing cupboard when his dad has been drinking."
BEFORE, AFTER = "The term began well. " * 60, " Attendance was good throughout the year."


def find(text, secret=TOLD, kind=SecretKind.PASSAGE):
    """The words and the kind of each place."""
    places = SecretMatcher(kind, Wording(secret, ("Kofi",))).find_places(FoldedText(text))
    return [(text[one.start : one.end].rstrip("."), one.match) for one in places]


@pytest.mark.parametrize(
    "copy",
    [
        TOLD.upper(),
        TOLD.replace("cupboard", "cup-\nboard").replace(" that ", "\n> that "),
        TOLD.replace("Kofi", "[Sibling 1]").replace("his dad", "[Father A]"),
        TOLD.replace("Kofi", "KM").replace(" that ", ": “").replace(" when", "”, when"),
        "Kofl to1d his teacber that he hldes in the airinq cupb0ard wben his dad has been drinkmg.",
    ],
)
def test_a_copy_is_found_whole(copy):
    """Nothing of it is left over, and nothing beside it is taken."""
    assert find(BEFORE + copy + AFTER) == [(copy.rstrip("."), Match.SAME)]


def test_misread_letters_never_hide_a_copy():
    """Up to five of its letters are wrong, anywhere."""
    chance = random.Random(1)
    for _ in range(500):
        letters = list(TOLD)
        for at in chance.sample(range(len(TOLD) - 1), chance.randint(1, 5)):
            letters[at] = chance.choice(["", "c", "rn", "1", " "])
        ((words, match),) = find(BEFORE + "".join(letters) + AFTER)
        assert match is Match.SAME
        assert len(words) > len(TOLD) - 12


def test_a_retelling_is_a_doubt_and_other_text_is_nothing():
    """Most of the rare words, in another order."""
    retold = "Father drinks, and the boy was found hiding in an airing cupboard"
    assert find(f"{BEFORE}{retold}.{AFTER}") == [(retold, Match.SIMILAR)]
    other = "Kofi told his teacher that he likes football."
    assert find(other) == []
    assert [match for _, match in find(f"{other} The cupboard was tidy.")] == [Match.SIMILAR]


def test_a_copy_over_a_page_break_is_found_on_both_pages():
    """A long footer lies in its middle."""
    footer = "\nPage 3 of 9. Official, sensitive. Not to be copied without the author's leave.\n"
    found = " ".join(words for words, _ in find(TOLD.replace(" cupboard", f"{footer}cupboard")))
    assert "hides in the airing" in found
    assert "has been drinking" in found


def test_words_are_found_whole_in_any_script():
    """Not inside a longer word."""
    text = "GOLDEN\nAnchor, Golden-Anchor's, golden anchorage, GoldenAnchor. 他在金锚餐厅工作"
    found = [words for words, _ in find(text, "Golden Anchor", SecretKind.WORDS)]
    assert found == ["GOLDEN\nAnchor", "Golden-Anchor", "GoldenAnchor"]
    assert find(text, "金锚餐厅", SecretKind.WORDS) == [("金锚餐厅", Match.SAME)]


def test_whatever_stops_the_verifier_was_shown_to_a_person():
    """Else an edition would be stopped with no question to answer."""
    words, stopped = TOLD.split(), 0
    for first in range(len(words)):
        for last in range(first + 1, len(words) + 1):
            view = View("file/text", f"It rained. {' '.join(words[first:last])} and so on.")
            shown = [one for one, _ in find(view.text)]
            stopped += SecretRuns(Secrets(passages=[TOLD], names=["Kofi"])).occur_in(view)
            assert not SecretRuns(Secrets(passages=[TOLD], names=["Kofi"], allowed=shown)).occur_in(
                view
            )
    assert stopped


@pytest.mark.parametrize("gap", ["\n", "\n\n"])
@pytest.mark.parametrize(
    "retold",
    [
        "Father drinks, and the boy was found hiding in an airing cupboard",
        "The teacher found that he hides in a cupboard",
    ],
)
def test_a_likeness_ends_with_its_paragraph(retold, gap):
    """The next one has a word of the secret too. It may even be needed to make the likeness."""
    meeting = "Father came to the meeting, and said that he has stopped drinking."
    assert find(f"{retold}.{gap}{meeting}") == [(retold, Match.SIMILAR)]
