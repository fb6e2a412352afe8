"""A row of underscores or dots runs on to its end where that end tells nothing of a name."""

from dataclasses import replace

import pytest
from reportlab.pdfbase.pdfmetrics import stringWidth

from tests.builders.editions.typed import Source, extract_strings, list_ways, locate, type_pages

pytestmark = pytest.mark.slow

NAMES = ["Ida", "Mwmwm", "Siobhan Gallagher"]


def lead(page, base: float, *cells: tuple[str, float], filler: str = "_") -> None:
    """Type each cell's words, and a leader up to its tab stop, as a word processor does."""
    start, filler_width = 40.0, stringWidth(filler, "Helvetica", 11)
    for words, stop in cells:
        page.drawString(start, base, words)
        start += stringWidth(words, "Helvetica", 11)
        count = round((stop - start) / filler_width)
        text = page.beginText(start, base)
        text.setCharSpace((stop - start - count * filler_width) / (count - 1))
        text.textOut(filler * count)
        text.setCharSpace(0)
        page.drawText(text)
        start = stop


def copy_once(drawing) -> bytes:
    """Return the typed copy that every name gives."""
    copies = set()
    for name in NAMES:
        source = Source.read(type_pages(lambda page, name=name: drawing(page, name)))
        wanted = source.want(name)
        spans = [*source.want("Zoe").spans, *wanted.spans]
        copies.add(source.build(replace(wanted, spans=spans)))
    [copy] = copies
    assert list_ways(copy) == ["type"]
    return copy


@pytest.mark.parametrize("filler", ["_", "."])
def test_a_leader_runs_to_a_place_that_an_untouched_line_shares(filler):
    """The first stop is where other words begin, and the second where another leader ends."""

    def form(page, name):
        page.drawString(220, 200, "Female")
        lead(page, 180, ("Team: North", 380), filler=filler)
        lead(page, 150, (f"Signed: {name}", 220), ("Role: nurse", 380), filler=filler)

    copy = copy_once(form)
    assert locate(copy, "Role:")[0] == pytest.approx(220, abs=1)
    row = extract_strings(copy).split("nurse")[1].split()[0]
    assert locate(copy, f"nurse{row}")[2] == pytest.approx(380, abs=1)


def test_leaders_of_different_lengths_after_different_names_keep_their_common_end():
    """The end is rounded, because a leader may stop a little short by the name before it."""

    def form(page, name):
        lead(page, 180, ("Signed for the local authority: Zoe", 381))
        lead(page, 150, (f"Carer: {name}", 380.4))

    assert extract_strings(copy_once(form)).count("_") > 50


def test_rows_that_the_same_name_has_pushed_along_are_cut():
    """They end at one place, which tells the name's length."""

    def form(page, name):
        page.drawString(40, 180, f"1 Signed: {name}{'_' * 20}")
        page.drawString(40, 150, f"2 Signed: {name}{'_' * 20}")
        page.drawString(40, 120, f"3 Signed: {name}{'_' * 16}1234")
        page.drawString(40, 90, f"4 Signed: {name}1234{'_' * 16}")

    assert "____" not in extract_strings(copy_once(form))


@pytest.mark.parametrize("is_covered", [False, True])
def test_a_short_answer_before_a_long_leader_is_hidden_text_only_if_it_is_covered(is_covered):
    """The answer and its leader are one word, whose letters are all at one end."""

    def form(page):
        lead(page, 150, ("Agreed: No", 380))
        if is_covered:
            page.setFillGray(1)
            page.rect(79, 149.5, 17, 11, stroke=0, fill=1)

    reading = Source.read(type_pages(form)).reading
    assert ("covered-text" in reading.warnings) == is_covered
