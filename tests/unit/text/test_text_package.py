"""The fold, the tokeniser and the sentence splitter themselves."""

import time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from shared.text.folding import fold, fold_case, fold_case_with_offsets, fold_letters, fold_word
from shared.text.sentences import Layout, ends_sentence, find_sentence, split_sentences
from shared.text.words import split_words
from tests.builders.awkward_text import (
    DIFFERENT_NAMES,
    SAME_IN_OTHER_SCRIPTS,
    SAME_NAMES,
    SENTENCES,
    WORDS,
)


def read(text: str, layout: Layout = Layout.WRAPPED) -> list[str]:
    """Return the sentences of a text."""
    return [text[start:end] for start, end in split_sentences(text, layout=layout)]


@pytest.mark.parametrize(("awkward", "plain"), SAME_NAMES)
def test_every_use_of_the_fold_gives_two_spellings_one_form(awkward, plain) -> None:
    """Finding and comparing agree on names in Latin letters."""
    assert (
        fold(awkward).text.lower() == fold_word(awkward) == fold_case(awkward) == fold_case(plain)
    )
    assert fold_letters(awkward) == fold_letters(plain)


@pytest.mark.parametrize(("awkward", "plain"), SAME_IN_OTHER_SCRIPTS)
def test_case_and_optional_marks_count_in_no_script(awkward, plain) -> None:
    """Capitals, Arabic vowel points and half-width kana are ways of writing one name."""
    assert fold_case(awkward) == fold_case(plain)
    assert fold_letters(awkward) == fold_letters(plain)


@pytest.mark.parametrize("names", DIFFERENT_NAMES)
def test_different_names_stay_different(names) -> None:
    """Neither becomes the other, or nothing."""
    for compare in (fold_case, fold_letters):
        assert len({"", *map(compare, names)}) == 3


@given(st.text())
def test_the_folded_text_leads_back_to_the_original(text: str) -> None:
    """Each folded character comes from the character at the offset that is given for it."""
    folded = fold_case_with_offsets(text)
    assert folded.text == fold_case(text)
    for index, char in enumerate(folded.text):
        assert char in fold_case(text[folded.start(index)])


@pytest.mark.parametrize(("text", "words"), WORDS)
def test_words_are_whole(text, words) -> None:
    """No mark or invisible character divides one."""
    assert split_words(text) == words


@pytest.mark.parametrize("layout", Layout)
@pytest.mark.parametrize("sentences", SENTENCES, ids=lambda sentences: sentences[0])
def test_sentences_end_where_a_reader_ends_them(sentences, layout) -> None:
    """The layout makes no difference within a line."""
    text = " ".join(sentences)
    assert read(text, layout) == sentences
    assert ends_sentence(*sentences)
    assert find_sentence(text, 1, 2, 400, layout=layout) == (0, len(sentences[0]))


@pytest.mark.parametrize(
    ("layout", "sentences"),
    [
        (Layout.LINES, ["He saw", "Jo", 'and said "No.', 'Go."', "Ward 4", "Seen"]),
        (Layout.WRAPPED, ['He saw\nJo\nand said "No.', 'Go."', "Ward 4", "Seen"]),
        (Layout.PARAGRAPH, ['He saw\nJo\nand said "No. Go."', "Ward 4\tSeen"]),
    ],
)
def test_the_layout_says_what_breaks_and_quotations_mean(layout, sentences) -> None:
    """One text is read in each of the three ways."""
    assert read('He saw\nJo\nand said "No. Go."\nWard 4\tSeen', layout) == sentences


def test_an_empty_line_ends_a_wrapped_sentence() -> None:
    """It does so even between small letters."""
    assert read("from birth\n\nseen today") == ["from birth", "seen today"]


@given(st.text(" \n\t.!?\"')aB3"), st.sampled_from(Layout))
def test_sentences_hold_all_but_white_space_once(text: str, layout: Layout) -> None:
    """Nothing is lost or repeated, and no sentence is empty."""
    sentences = read(text, layout)
    assert "".join("".join(sentences).split()) == "".join(text.split())
    assert all(sentence and sentence == sentence.strip() for sentence in sentences)


@pytest.mark.parametrize("piece", [".", '"', ". ", '"A. b." ', "a.", "\n", ".)"])
def test_a_long_run_of_signs_takes_linear_time(piece: str) -> None:
    """Quadratic time would be minutes."""
    started = time.process_time()
    for layout in Layout:
        read(piece * 50_000 + "x", layout)
    assert time.process_time() - started < 10
