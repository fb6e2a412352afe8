"""Typed text comes out of a PDF as it went in."""

import json
import re
from random import Random
from unicodedata import is_normalized

import pypdfium2
import pytest

from shared.pdf import typesetting
from shared.pdf.glyphs import _COVERED
from shared.pdf.typesetting import _draw_outlines, section, typeset

WORDS = (
    "Health visitor officer 1 2 12 0.5 -3 1,200 3/12 14:05 £40 ≤ ⩽ → μg 38°C m² ½ Ștefan Nguyễn "
    'Łukasz Ирина #emph[x] $x$ *a* _b_ <c> @d // \\ -- ... ~ = + 1. "so" it\'s'
).split()
PRINTED = {word: word for word in WORDS} | {
    "\uf0b7": "•",
    "\uf0a7": "▪",
    "Zoe\u0308": "Zoë",
    "中文": "中文",
    "한국": "<not shown>",
    "5\U0001f6006": "5[emoji: grinning face]6",
    "\ue000\ud800": "<not shown>",
}
GAPS = [*" \t\n\r\x0b\x0c\x85\u00a0\u2009\u200a\u202f\u2028\u2029\u3000", "\r\n", "\t\t", "\n\n"]
INVISIBLE = "\x00\x07\u00ad\u200b\u200d\u200e\u202e\u2060\ufe0f\ufeff"


def read_words(*sections):
    """The words on the one page that the sections make, between its title and its footer."""
    [page] = pypdfium2.PdfDocument(typeset("Title", "Part", list(sections)))
    text = page.get_textpage().get_text_bounded()
    return text.removeprefix("Title").removesuffix("Part, page 1 of 1").split()


def type_words(words, rng):
    """The words with any white space between them, and invisible characters anywhere."""
    text = "".join(word + rng.choice(GAPS) for word in words)
    return "".join(one + rng.choice(INVISIBLE) * (rng.random() < 0.1) for one in text)


@pytest.mark.parametrize("seed", range(20))
def test_typed_words_and_numbers_come_out_apart_and_in_order(seed):
    """In a heading, a row and a paragraph, whatever is typed between and beside them."""
    rng = Random(seed)
    parts = [rng.choices(list(PRINTED), k=count) for count in (3, 1, 10, 20)]
    heading, label, value, paragraph = (type_words(part, rng) for part in parts)
    expected = " ".join(PRINTED[word] for part in parts for word in part).split()
    assert read_words(section(heading, [paragraph], [(label, value)])) == expected


@pytest.mark.parametrize("seed", range(3))
def test_no_mixture_of_fonts_stops_a_report(seed):
    """Characters that print alone also print side by side."""
    composed = [one for one in sorted(_COVERED) if is_normalized("NFC", one)]
    text = "".join(Random(seed).choices([*composed, *"⩽ﬃ " * 100], k=600))
    assert "shown>" not in "".join(read_words(section("", [text])))


def test_a_table_pasted_from_word_keeps_its_figures_apart():
    """A tab has no width in the typesetting library."""
    assert read_words(section("", ["Health visitor\t1\t2"])) == ["Health", "visitor", "1", "2"]


def test_a_wingdings_code_is_a_bullet_only_at_the_start_of_an_item():
    """Elsewhere it may come from another font, and a tick could be a wrong answer."""
    words = read_words(section("", ["\uf0fc\tSeen\n\uf0d8\tConsent \uf0fc"]))
    assert " ".join(words) == "✓ Seen ➢ Consent <not shown>"


def test_a_long_word_stays_on_the_page():
    """It is broken over lines."""
    word = "0123456789" * 30
    assert "".join(read_words(section("", rows=[("", word)]))).replace("\u200b", "") == word


def test_the_library_forgets_a_report(monkeypatch):
    """Its cache holds the text, which in the whole record is not redacted."""
    calls = []
    monkeypatch.setattr(typesetting, "forget", lambda: calls.append("forget"))
    typeset("Title", "Part", [section("", ["secret"])])
    assert calls == ["forget"]


def test_an_arabic_comma_is_drawn_to_the_left_of_its_word():
    """A word's outlines are listed from the left."""
    comma, word = "\u060c", "\u0648\u0627\u0644\u062f\u060c"
    outlines = json.loads(_draw_outlines(word))
    glyphs = {one: re.findall(r'href="(#\w+)"', outlines[one][0]) for one in (comma, word)}
    assert glyphs[word][0] == glyphs[comma][0]
