"""Every reader of names and sentences passes the same table of awkward inputs."""

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.intake.domain.register_people import RegisteredPerson
from services.intake.domain.requests.letter_names import mark_names, use_labels
from services.redaction.detectors.base import detect
from services.redaction.detectors.people.mentions import read_mentions
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import labelled
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.engine.case_table.taken_words import (
    Taken,
    TakenWords,
    find_taken,
    index_words,
)
from services.redaction.engine.passages.reported_speech import reported
from services.redaction.engine.second_reading.passage_keys import FilePassages
from services.redaction.engine.withholding.retellings import stem_sentences
from services.redaction.engine.withholding.secret_matching import (
    FoldedText,
    find_words,
    widen_to_sentence,
)
from services.redaction.handlers.rules.case_table.case_terms import widen_to_quotation
from services.storage.domain.passages import find_selection
from services.storage.domain.search import Query
from shared.text.folding import fold_case, fold_letters
from tests.builders.awkward_text import (
    DIFFERENT_NAMES,
    SAME_IN_OTHER_SCRIPTS,
    SAME_NAMES,
    SENTENCES,
)
from tests.builders.redaction.room import paragraphs

LATIN = [*SAME_NAMES, *((plain, awkward) for awkward, plain in SAME_NAMES)]
SAME = [*LATIN, *SAME_IN_OTHER_SCRIPTS, *((two, one) for one, two in SAME_IN_OTHER_SCRIPTS)]
DIFFERENT = [*DIFFERENT_NAMES, *((two, one) for one, two in DIFFERENT_NAMES)]
each_text = pytest.mark.parametrize("sentences", SENTENCES, ids=lambda sentences: sentences[0])


def mark(start: int, end: int, category: Category = Category.PERSON) -> Span:
    """Return a detector's span on somebody or something that nobody registered."""
    return Span(start, end, category, category.title(), Reason.THIRD_PARTY, "proper", 0.9)


def label_each(names, category: Category) -> list[str]:
    """Return the labels of names that one case meets, each in a file of its own."""
    labeller = Labeller()
    return [
        labelled(name, [mark(0, len(name), category)], Register(), labeller)[0].label
        for name in names
    ]


@pytest.mark.parametrize("category", [Category.PERSON, Category.PLACE])
@pytest.mark.parametrize("names", SAME)
def test_two_spellings_have_one_label(names, category) -> None:
    """It makes no difference which the case meets first."""
    assert len(set(label_each(names, category))) == 1


@pytest.mark.parametrize("category", [Category.PERSON, Category.PLACE])
@pytest.mark.parametrize("names", DIFFERENT)
def test_two_names_have_two_labels(names, category) -> None:
    """This holds in every script."""
    assert len(set(label_each(names, category))) == 2


@pytest.mark.parametrize(("registered", "written"), LATIN)
def test_the_detectors_find_a_registered_name_in_either_spelling(registered, written) -> None:
    """The span covers the name as it is written."""
    register = Register(entries=(Entry("Lodger", EntryKind.PERSON, names=(registered,)),))
    text = f"We met {written} there."
    found = [text[span.start : span.end] for span in detect(text, register) if span.entry]
    assert found == [written]


@pytest.mark.parametrize(("secret", "written"), SAME)
def test_a_secret_is_found_in_either_spelling(secret, written) -> None:
    """Letters that fold to two, before the name, do not move its place."""
    text = f"Große Straße… {written} rang."
    assert [text[start:end] for start, end in find_words(secret, FoldedText(text))] == [written]


@pytest.mark.parametrize(("secret", "written"), DIFFERENT)
def test_a_secret_is_not_found_in_another_name(secret, written) -> None:
    """It is found in itself."""
    assert not list(find_words(secret, FoldedText(written)))
    assert list(find_words(secret, FoldedText(secret)))


@given(st.text("aß김ﬃ ,\u200b"))
def test_each_letter_of_a_secret_leads_back_to_its_character(text: str) -> None:
    """One character may be several letters, or none."""
    owners = [offset for offset, char in enumerate(text) for _ in fold_letters(char)]
    within = FoldedText(text)
    assert [within.locate_letters(index, index + 1)[0] for index in range(len(owners))] == owners


@pytest.mark.parametrize("part", [slice(0, 1), slice(1, 2), slice(0, 2)])
@pytest.mark.parametrize("names", LATIN)
def test_words_that_were_taken_out_are_found_through_a_files_index(names, part) -> None:
    """So is either word of the name alone."""
    hidden, written = (" ".join(name.split()[part]) for name in names)
    reading, key = paragraphs(f"We met {written} there."), b"k" * 32
    taken = TakenWords([Taken(1, hidden, mark(0, 0), frozenset([hidden]))], key)
    selected = taken.select_for(index_words(reading, [], key))
    found = [reading.text[span.start : span.end] for _, span in find_taken(reading, selected, [])]
    assert found == [written]


@pytest.mark.parametrize(("typed", "written"), SAME)
def test_search_finds_one_spelling_by_the_other(typed, written) -> None:
    """It marks the name as it is written, and a selection of it is found too."""
    page, query = f"Große Straße… {written} rang.", Query.of(f'"{typed}"')
    assert query.finds(fold_case(page))
    assert Query.of(typed).finds(fold_case(page))
    assert [text for text, is_found in query.marked(page) if is_found] == [written]
    assert find_selection(page.split(), typed) == range(2, 4)


@pytest.mark.parametrize(("typed", "written"), DIFFERENT)
def test_search_does_not_find_another_name(typed, written) -> None:
    """It finds the name itself."""
    query = Query.of(f'"{typed}"')
    assert query.finds(fold_case(typed))
    assert not query.finds(fold_case(written))


@pytest.mark.parametrize(("registered", "written"), LATIN)
def test_a_name_in_a_letter_is_marked_in_either_spelling(registered, written) -> None:
    """The rest of the letter stays as it was typed."""
    people = [RegisteredPerson("Lodger", "", (registered,), None, ())]
    assert use_labels(mark_names(f"Straße: {written} rang.", people)) == "Straße: Lodger rang."


@each_text
def test_secrets_and_keeps_reach_to_the_ends_of_a_sentence(sentences) -> None:
    """They do so from every word of it."""
    text, first = " ".join(sentences), (0, len(sentences[0]))
    for word in re.finditer(r"\w+", sentences[0]):
        assert widen_to_sentence(text, *word.span()) == first
        assert widen_to_quotation(text, *word.span()) == first


@each_text
def test_retellings_are_ranked_by_whole_sentences(sentences) -> None:
    """The first of each text has words that carry content."""
    assert stem_sentences(" ".join(sentences))[0][:2] == (0, len(sentences[0]))


@each_text
def test_the_second_reader_is_asked_about_whole_sentences(sentences) -> None:
    """A question and its key both cover the sentence, and no more."""
    said = f"A neighbour said: {sentences[0]}"
    reading = paragraphs(f"{said} {sentences[1]}")
    assert next(iter(reported(reading, [], Register()))) == (0, len(said))
    assert FilePassages(reading, [], b"salt")._sentences[0] == (0, len(said))


@each_text
def test_the_resolver_counts_sentences_between_names(sentences) -> None:
    """One sentence ends between the two names."""
    text = f"Ann: {sentences[0]} {sentences[1][:-1]} Bob"
    mentions = read_mentions(text, [mark(0, 3), mark(len(text) - 3, len(text))])
    assert [mention.sentence for mention in mentions] == [0, 1]
