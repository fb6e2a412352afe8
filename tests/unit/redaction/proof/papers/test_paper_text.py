"""A paper's copy must be its source with the chosen changes: faults are planted in the layout."""

import json
import re
from dataclasses import replace
from functools import cache
from io import BytesIO

import pikepdf
import pytest
from docx import Document

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.papers.publications import Opening
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Replacement
from services.redaction.editions.papers import outline as paper_outline
from services.redaction.editions.papers import paper_edition
from services.redaction.engine.copies import pipeline
from services.redaction.proof.verify import verify_files
from shared.domain.copies.audience import Audience
from tests.builders import word_report
from tests.builders.editions.papers import PAPER, list_pages, read, save

pytestmark = pytest.mark.slow

WANTED = pipeline.Wanted(Audience.parse("PUBLIC"), Register("case-1", ()), [], "Paper", paper=PAPER)
SCRIPTS = {
    "English": ("The visit was made.", "Nobody was at home.", "The door stayed shut."),
    "Polish": ("Złożono wizytę.", "Nikogo nie było w domu.", "Drzwi były zamknięte."),
    "Arabic": ("تمت الزيارة (2024).", "لم يكن أحد في المنزل.", "بقي الباب مغلقا، لماذا؟"),
    "Urdu": ("دورہ کیا گیا۔", "گھر پر کوئی نہیں تھا۔", "دروازہ بند رہا۔"),
    "Hebrew": ("הביקור נערך (2024).", "איש לא היה בבית.", "הדלת ✓ נשארה סגורה."),
    "Hebrew with points": ("הביקור נערך.", "איש לא היה בבית.", "הדלת נשארה סְגוּרָה."),
    "Hebrew in English": ("She said (בית) שלום to him.",),
    "figures joined to Arabic": ("عام ٢٠٢٤ميلادي",),
    "no font, after a long word": ("x" * 58 + "한국어",),
    "Bengali": ("পরিদর্শন করা হয়েছিল।", "বাড়িতে কেউ ছিল না।", "দরজা বন্ধ ছিল।"),
    "Chinese": ("进行了家访。", "家里 没有 人。", "门一直关着。"),
}
FAULTS = {
    "added": lambda items: [*items, {**items[0], "c": "All was well."}],
    "lost": lambda items: [items[0], items[2]],
    "moved": lambda items: [items[1], items[0], items[2]],
    "doubled": lambda items: [items[0], *items],
    "joined": lambda items: [{**items[0], "c": f"{items[0]['c']} {items[1]['c']}"}, items[2]],
    "word lost": lambda items: change_words(items, lambda words: [words[0], *words[2:]]),
    "word moved": lambda items: change_words(items, lambda words: [*words[1:], words[0]]),
}


def change_words(items, change):
    """Return three paragraphs, with the words of the second changed."""
    words = change(items[1]["c"].split())
    return [items[0], {**items[1], "c": " ".join(words)}, items[2]]


@cache
def read_paragraphs(paragraphs):
    """Return the reading of a Word file with these paragraphs."""
    word = Document()
    for paragraph in paragraphs:
        word.add_paragraph(paragraph)
    return read(save(word))


def build(reading, wanted=WANTED):
    """Return the paper's copy."""
    return pipeline.build(reading, wanted, Labeller(), lambda: iter(()))


def list_findings(reading, copy, wanted=WANTED):
    """Return the reasons for which the verifier stops a copy."""
    withheld = pipeline.withheld_words(reading, wanted, Labeller())
    register = pipeline.proof_register(wanted.register, wanted.audience)
    report = verify_files(register, [("paper.pdf", copy)], ocr=False, withheld=withheld)
    assert "wording" in report.checks
    return [finding.reason for finding in report.findings]


def plant(monkeypatch, part, change):
    """Change one part of what the typesetter is given."""
    typeset = paper_edition.typeset_pdf

    def typeset_wrongly(template, content, standards):
        layout = json.loads(content)
        layout[part] = change(layout[part])
        assert layout != json.loads(content)
        return typeset(template, json.dumps(layout, ensure_ascii=False), standards)

    monkeypatch.setattr(paper_edition, "typeset_pdf", typeset_wrongly)


def exchange(old, new):
    """Return a change of words in whatever the typesetter is given."""
    return lambda part: json.loads(json.dumps(part).replace(old, new))


@pytest.mark.parametrize("script", SCRIPTS)
def test_a_true_copy_passes_in_any_script(script):
    """The control of the test below."""
    reading = read_paragraphs(SCRIPTS[script])
    assert list_findings(reading, build(reading)) == []


def test_a_polish_letter_may_repeat_a_hyphen_on_the_next_line():
    """The typesetter follows the language's own rule."""
    reading = read_paragraphs(("Sztandar biało-czerwono-niebiesko-zielony. " * 20,))
    wanted = replace(WANTED, paper=replace(PAPER, opening=Opening.LETTER, language="pl"))
    copy = build(reading, wanted)
    assert list_pages(copy)[0].count("-") > reading.text.count("-")
    assert list_findings(reading, copy, wanted) == []


@pytest.mark.parametrize("fault", FAULTS)
@pytest.mark.parametrize("script", ["English", "Arabic", "Hebrew", "Chinese"])
def test_a_fault_in_the_paragraphs_stops_the_copy(monkeypatch, script, fault):
    """Each paragraph must be there once, in its place, with its words in their order."""
    reading = read_paragraphs(SCRIPTS[script])
    plant(monkeypatch, "items", FAULTS[fault])
    assert list_findings(reading, build(reading)) == ["words-differ"]


@pytest.mark.parametrize(
    ("written", "printed"),
    [("It took 3.5 hours.", "It took 35 hours."), ("Złożono wizytę.", "Złożono wizyte.")],
)
def test_a_sign_or_an_accent_counts(monkeypatch, written, printed):
    """Either can change the meaning."""
    reading = read_paragraphs((written,))
    plant(monkeypatch, "items", lambda items: [{**items[0], "c": printed}])
    assert list_findings(reading, build(reading)) == ["words-differ"]


@pytest.mark.parametrize("opening", Opening)
@pytest.mark.parametrize("whole", [False, True])
def test_a_report_with_every_kind_of_block_passes(opening, whole):
    """It has a cover, contents, lists, tables, captions, footnotes and a diagram."""
    start = read().text.index("and not to blame")
    withheld = [Replacement(start, start + 60, "[Withheld]")]
    paper = replace(PAPER, opening=opening, whole=whole)
    wanted = replace(WANTED, paper=paper, withheld=withheld)
    assert list_findings(read(), build(read(), wanted), wanted) == []


def turn_tables_over(items):
    """Return the items with the rows of each table in the opposite order."""
    return [{**item, "rows": item["rows"][::-1]} if "rows" in item else item for item in items]


@pytest.mark.parametrize(
    ("part", "change"),
    [
        ("items", turn_tables_over),
        ("items", lambda items: [*items, *(item for item in items if item["k"] == "diagram")]),
        ("footnotes", exchange(word_report.FOOTNOTES[1], f"{word_report.FOOTNOTES[1]} Or not.")),
        ("cover", lambda cover: [*cover, {"k": "line", "c": "Draft"}]),
        ("part", lambda part: f"{part} about a child"),
        ("closing", lambda closing: [*closing, "Nobody was to blame."]),
    ],
)
def test_a_fault_outside_the_paragraphs_stops_the_copy(monkeypatch, part, change):
    """Tables, diagrams, footnotes and the layout's own lines are held to the same."""
    plant(monkeypatch, part, change)
    assert list_findings(read(), build(read())) == ["words-differ"]


def test_a_table_may_repeat_its_headings_on_each_page():
    """They are drawn again outside the tags, and a row may be broken over two pages."""
    word = Document()
    table = word.add_table(7, 2)
    for cell, heading in zip(table.rows[0].cells, ("When", "What happened"), strict=True):
        cell.paragraphs[0].add_run(heading).bold = True
    for row in table.rows[1:]:
        row.cells[0].text = "Later"
        row.cells[1].text = "The visit was made. " * 60
    reading = read(save(word))
    assert list_findings(reading, build(reading)) == []


@pytest.mark.parametrize("fault", ["lost", "moved"])
def test_a_fault_in_the_outline_stops_the_copy(monkeypatch, fault):
    """The outline tells the verifier what a block is, but not whether or where it is shown."""
    reading = read_paragraphs(SCRIPTS["English"])
    monkeypatch.setattr(
        paper_outline._Outliner, "_drop_furniture", lambda _, blocks: FAULTS[fault](blocks)
    )
    assert list_findings(reading, build(reading)) == ["words-differ"]


def draw_first_line_last(content):
    """Return a page's content with its first paragraph far down the page."""
    return re.sub(rb"(/MCID 0\s*>>\s*BDC\s+q)", rb"\1 1 0 0 1 0 -300 cm", content, count=1)


def draw_first_line_again(content):
    """Return a page's content with a line that no tag names."""
    line = re.search(rb"(?s)/MCID 0\s*>>\s*BDC(.*?)EMC", content)[1]
    return content + b"\n/Artifact BMC" + line + b"EMC"


@pytest.mark.parametrize("change", [draw_first_line_last, draw_first_line_again])
def test_the_pages_must_draw_what_the_tags_say(change):
    """The tags are left as they are."""
    reading = read_paragraphs(SCRIPTS["English"])
    with pikepdf.open(BytesIO(build(reading))) as pdf:
        contents = pdf.pages[-1].Contents
        contents.write(change(contents.read_bytes()))
        pdf.save(copy := BytesIO())
    assert list_findings(reading, copy.getvalue()) == ["words-differ"]
