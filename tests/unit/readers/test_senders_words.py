"""A reader's notes are told from the sender's words by where they are, never by how they read."""

import json
import random
import re
from dataclasses import replace

import pytest
from click.testing import CliRunner

from services.cli import cli
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading import serialising
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.reading.senders_words import SendersWords
from services.redaction.domain.register.entries import Register
from services.redaction.domain.repeats.repeated_pages import PagedWords, match_pages
from services.redaction.engine.detection.past_notes import detect_past_notes
from services.redaction.engine.detection.verifier_matches import DETECT
from shared.office.notes import ENDED, NOTED
from shared.ports.source import BytesSource
from shared.reader.released import released_pages
from tests.builders import files
from tests.builders import marked_files as made
from tests.builders.chronologies import REGISTER
from tests.builders.marked_words import FORMATS, mark_words

pytestmark = pytest.mark.slow

LINES = (
    "The boy was born 9 March 2017 and lives at 14 Quarry Fold with his aunt Carol.",
    "We rang Mr Field on 07700 900417 and he gave NHS number 999 000 0018 as hers.",
)
ROWS = (
    ("Surname", "Date of birth", "Seen"),
    ("Stone", "02/05/2015", "at home"),
    ("Walker", "17/08/2016", "at school"),
    ("Thackray", "23/11/2014", "at home"),
)
OWN = (
    "[not attended]", "[no record kept]", "[red]", "[highlighted: late]", "[ringed]", "[comment]",
    "[picture, part 1]", "child[ren]", "[small picture]", "[in red: twice]",
)  # fmt: skip


def split_words(reading) -> tuple[set[str], set[str]]:
    """The sender's words that a proposal touches, and those that none does."""
    spans = Covered(one[:2] for one in detect_past_notes(DETECT, reading, Register(())))
    notes = Covered(list_notes(reading))
    words = [one for one in re.finditer(r"\w+", reading.text) if not notes.touches(*one.span())]
    taken = [spans.touches(*one.span()) for one in words]
    return tuple(
        {one[0] for one, out in zip(words, taken, strict=True) if out is wanted}
        for wanted in (True, False)
    )


@pytest.mark.parametrize("kind", FORMATS)
def test_marking_any_word_in_any_way_loses_no_proposal(read, kind):
    """In prose, in a cell or in a column's heading."""
    write, marks = FORMATS[kind]
    taken, left = split_words(read(write(mark_words(LINES, ROWS, [""], 0))).reading)
    assert taken >= {"Stone", "Walker", "Field", "Carol", "900417", "2017", "2015", "Quarry"}
    for seed, some in enumerate([*([one] for one in marks), marks, marks, marks]):
        reading = read(write(mark_words(LINES, ROWS, some, seed))).reading
        assert not (taken - left) & split_words(reading)[1], (seed, reading.text)


@pytest.mark.parametrize(("seed", "kind"), list(enumerate(FORMATS)))
def test_a_senders_own_brackets_reach_every_output(tmp_path, sandbox, seed, kind):
    """Also where they read like a note: the copy as a recipient reads it, and the chronology."""
    write, marks = FORMATS[kind]
    one, two, three, four, five = random.Random(seed).sample(OWN, 5)
    rows = (
        ("Date", "Time", "Event"),
        ("12/03/2024", f"12:00 {one}", "booked"),
        (f"14/03/2024 {two}", "09:30", f"seen {three}"),
        ("15/03/2024", "10:15", four),
    )
    paper = mark_words([f"It was {five} then."], rows, [""], seed)
    paper.rows[1][2][0] = ("booked", marks[0])
    (source := tmp_path / f"in.{kind}").write_bytes(write(paper))
    (tmp_path / "register.json").write_text(json.dumps(REGISTER))

    def run(command: str, out: str) -> str:
        options = ["--register", tmp_path / "register.json", "--out", tmp_path / out, source]
        result = CliRunner().invoke(
            cli, [command, "--audience", "REVIEWER", "--no-ocr", *map(str, options)]
        )
        assert result.exit_code == 0, result.output
        return result.output

    run("redact", "copies")
    [copy] = [one for one in (tmp_path / "copies").iterdir() if one.suffix in {".pdf", ".xlsx"}]
    pages = released_pages(sandbox, BytesSource(copy.read_bytes()), copy.suffix[1:], 1)
    shown = " ".join(word for page in pages for word in page.text.split())
    assert [words for words in (one, two, three, four, five) if words not in shown] == [], shown
    assert "No event is given" not in run("chronology", "out.csv")
    merged = (tmp_path / "out.csv").read_text()
    assert [words for words in (one, two, three, four) if words not in merged] == []


def test_a_file_cannot_pass_its_words_off_as_a_note(read):
    """The signs around a note count only around what a reader wrote."""
    reading = read(files.docx(made.line(f"We rang {NOTED}Mr Field{ENDED} twice."))).reading
    assert (reading.text, reading.notes) == ("We rang Mr Field twice.", ())


def test_a_stored_reading_without_ranges_has_its_notes_guessed(read):
    """On pages too; and a reading that records none has none."""
    for kind in ("docx", "pdf"):
        write, _ = FORMATS[kind]
        reading = read(write(mark_words(["Seen? Yes / No"], ROWS, ["highlight"], 1))).reading
        assert reading.notes
        assert serialising.from_bytes(serialising.to_bytes(reading)) == reading
        stored = serialising.from_bytes(serialising.to_bytes(replace(reading, notes=None)))
        assert SendersWords(stored).text == SendersWords(reading).text != reading.text
        assert SendersWords(replace(reading, notes=())).text == reading.text


def test_a_label_swallows_no_note(read):
    """The words after a name that is partly crossed out are still said to be."""
    text = made.line("It was Mrs Ann *Field who rang first*.", "<w:strike/>")
    picture = made.docx_showing(
        made.halves(), around=made.run("Mrs Ann ") + "{}" + made.run(" Lee")
    )
    for data in (files.docx(text), picture):
        reading = read(data).reading
        spans = Covered(one[:2] for one in detect_past_notes(DETECT, reading, Register(())))
        assert spans.touches(reading.text.index("Ann"), reading.text.index("Ann") + 1)
        assert reading.notes
        assert not any(spans.touches(*note) for note in reading.notes)


def test_a_page_with_another_answer_marked_differs_in_those_answers(read):
    """The words around them are still the same."""
    first, second = (
        PagedWords(
            read(
                files.docx(
                    "".join(map(made.line, LINES))
                    + made.line(f"Seen alone? {answers}", "<w:highlight w:val='yellow'/>")
                )
            ).reading
        )
        for answers in ("*Yes* / No", "Yes / *No*")
    )
    assert first.words == second.words
    [match] = match_pages(second, [1], first)
    differing = [second.reading.text[start:end] for start, end in match.differences]
    assert (match.same, differing) == (False, ["Yes", "No"])
