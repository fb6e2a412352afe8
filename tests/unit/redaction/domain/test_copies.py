"""Pages that stand in another file: found wherever they stand, and the same only if they are."""

from dataclasses import replace
from random import Random

import pytest

from services.redaction.domain.repeats.likeness import NEAR, PageSamples, Sample, sketch
from services.redaction.domain.repeats.repeated_pages import PagedWords, match_pages, match_within
from tests.builders.redaction.room import paragraphs, worded_pages

VOCABULARY = (
    "the a not no was had mother child seen told at home school visit bruise 3 8 May".split()
)


def file_of(pages: list[list[str]]) -> PagedWords:
    """A typed file with these words on its pages."""
    lines = [" ".join(page) for page in pages]
    reading = paragraphs("\n".join(lines))
    return PagedWords(replace(reading, page_breaks=tuple(one.start for one in reading.blocks[1:])))


def make_pages(rng: Random, count: int) -> list[list[str]]:
    """Pages of so few different words that phrases meet by chance."""
    return [rng.choices(VOCABULARY, k=rng.randint(60, 250)) for _ in range(count)]


def cut_again(pages: list[list[str]], size: int) -> list[list[str]]:
    """The same words with other page breaks; the last page takes the rest."""
    words = [word for page in pages for word in page]
    cuts = range(0, len(words) - size + 1, size)
    return [words[at : at + size] if at != cuts[-1] else words[at:] for at in cuts]


def find_same(file: PagedWords, other: PagedWords) -> dict[int, bool]:
    """For each page that is recognised, whether it is called the same."""
    return {one.page: one.same for one in match_pages(file, range(1, len(file.pages) + 1), other)}


@pytest.mark.parametrize("seed", range(20))
def test_repeated_pages_are_the_same_wherever_they_stand(seed):
    """Inside another file, in another order, or with other page breaks."""
    rng = Random(seed)
    pages = make_pages(rng, 5)
    source = file_of(pages)

    bundle = file_of([*make_pages(rng, 1), pages[3], pages[1], *make_pages(rng, 1)])
    assert {page for page, same in find_same(bundle, source).items() if same} == {2, 3}
    printed = file_of(cut_again(pages, 90))
    assert find_same(printed, source) == dict.fromkeys(range(1, len(printed.pages) + 1), True)
    samples = PageSamples(b"salt", (" ".join(page) for page in (pages[3], pages[1])))
    assert dict(samples.find_shares(sketch(b"salt", source.reading.text))) == {1: 1.0, 2: 1.0}
    assert not list(samples.find_shares(sketch(b"another case", source.reading.text)))


@pytest.mark.parametrize("seed", range(10))
def test_a_page_that_a_file_repeats_names_the_first(seed):
    """But neither one that differs by a word nor a divider."""
    one, two = make_pages(Random(seed), 2)
    divider = "this page is left blank".split()
    file = file_of([one, divider, two, one, divider, [*two[:-1], "never"], one])
    found = [(match.page, match.other_pages, match.same) for match in match_within(file)]
    assert found == [(4, (1,), True), (7, (1,), True)]


@pytest.mark.parametrize("seed", range(60))
def test_no_page_that_differs_by_a_word_is_the_same(seed):
    """A word added, left out, changed or in capitals, also the first or the last; it is marked."""
    rng = Random(seed)
    pages = make_pages(rng, 3)
    source = file_of(pages)
    for shown in (pages, cut_again(pages, 70)):
        number = rng.randrange(len(shown))
        page = shown[number]
        for at in (0, rng.randrange(len(page)), len(page) - 1):
            other = rng.choice([word for word in VOCABULARY if word != page[at]])
            for instead in ([], [other], [page[at], "never"], [f"{page[at].upper()}."]):
                changed = [*page[:at], *instead, *page[at + 1 :]]
                file = file_of([*shown[:number], changed, *shown[number + 1 :]])
                [match] = match_pages(file, [number + 1], source)
                marked = [file.reading.text[start:end].split() for start, end in match.differences]
                assert (match.same, 0 < sum(map(len, marked)) <= 8) == (False, True), (at, instead)


def test_a_scan_with_the_same_words_is_not_the_same():
    """Somebody may have written on it."""
    [page] = make_pages(Random(1), 1)
    [match] = match_pages(PagedWords(worded_pages(" ".join(page))), [1], file_of([page]))
    assert (match.same, match.differences) == (False, ())


def test_notes_that_differ_only_in_special_letters_are_near():
    """Whether or not a system could store the "ł"."""
    note = "Phone call. Paweł rang about the greenhouse fire. Michal was safe."
    other = "Phone call. Pawel rang about the greenhouse fire. Michał was safe."
    assert Sample(sketch(b"salt", note)).compare(Sample(sketch(b"salt", other))) >= NEAR
