"""No registered number reaches an edition, and none stops one without a proposal to decide."""

from dataclasses import asdict
from pathlib import Path
from random import Random
from xml.etree import ElementTree as ET

import pypdfium2
import pytest

from services.redaction.commands import redact
from services.redaction.detectors.base import detect
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.register.entries import load_register
from services.redaction.editions.kept import kept_mentions
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.proof.registered.kept import Kept
from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import read_values
from services.redaction.proof.registered.search import View, made_ready, search
from services.redaction.readers.office.spreadsheets.rows import SHEET, rich_text
from shared.domain.copies.audience import Audience
from tests.build_once import SANDBOX
from tests.builders import files
from tests.builders.detectors.written_numbers import GAPS, register_with, written_numbers
from tests.platform_kit import START

REVIEWER = Audience.parse("REVIEWER")
HELD = [{"type": "nhs", "value": "999 000 0018"}, {"type": "ref", "value": "482913"}]
REGISTER = register_with("addresses", "27 Cobden Terrace, HX3 7QP", identifiers=HELD)
RAISED = '<w:vertAlign w:val="superscript"/>'


def stopped(register: str, text: str, kept: tuple[Kept, ...] = ()) -> bool:
    """Whether the verifier finds a value in a page with this text."""
    ready = made_ready(derive(read_values(register, None)), kept)
    return any(search(ready, View("page", text, glued=True)))


def edition_of(register: str, text: str, find=DETECT) -> str:
    """The reviewer's text, who reads dates, when every proposal is taken."""
    loaded = load_register(register)
    for one in reversed(replacements(text, find(text, loaded), REVIEWER, loaded, Labeller())):
        text = text[: one.start] + one.text + text[one.end :]
    return text


def test_values_leave_a_table_and_a_report_with_typed_notes(tmp_path: Path):
    """The date stays, and a note's number stays apart from what it follows."""
    row = '02/03/2026,"9,990,000,018","482,913"\n'
    (tmp_path / "a.csv").write_text("Date,NHS number,Mosaic ref\n" + row * 3)
    runs = [
        ("They live at HX3 7QP", ""), ("3", RAISED), (". The aunt lives at LS6 2RT", ""),
        ("4", RAISED), (". Missed visits: 3", ""), ("1", RAISED), ("0", RAISED),
    ]  # fmt: skip
    body = "".join(f"<w:r><w:rPr>{how}</w:rPr><w:t>{text}</w:t></w:r>" for text, how in runs)
    (tmp_path / "b.docx").write_bytes(files.docx(f"<w:p>{body}</w:p>"))
    run = redact.Run(
        SANDBOX, load_register(REGISTER), REVIEWER, tmp_path / "out", ocr=False, now=START
    )
    rows = redact.redact(run, [tmp_path / "a.csv", tmp_path / "b.docx"], lambda _line: None)
    table, report = (run.out / row["output"][0] for row in rows)
    assert table.read_text().count("02/03/2026,[NHS number],[reference number]") == 3
    with pypdfium2.PdfDocument(report) as document:
        said = " ".join(document[0].get_textpage().get_text_range().split())
    assert "at [HX3] 3. The aunt lives at [LS6] 4. Missed visits: 3 10" in said


def test_a_raised_number_in_a_cell_stays_apart():
    """As in a report."""
    raised = '<r><rPr><vertAlign val="superscript"/></rPr><t>4</t></r>'
    item = ET.fromstring(f'<si xmlns="{SHEET[1:-1]}"><r><t>LS6 2RT</t></r>{raised}</si>')
    assert rich_text(item) == "LS6 2RT 4"


@pytest.mark.parametrize("written", ["Zuzu6", "Zuzu⁶", "21/06/20182", "21.06.2018¹²"])
def test_a_short_name_or_a_day_of_birth_before_a_note_is_found_by_both(written: str):
    """The verifier stops it, and detection takes it out."""
    register, text = register_with("names", "Zuzu", dob="2018-06-21"), f"It was {written} then."
    assert stopped(register, text)
    assert not stopped(register, edition_of(register, text, detect))


def test_what_the_rules_leave_of_a_value_the_verifier_lets_by():
    """Without the verifier's help."""
    for register, text, _, _ in written_numbers(7, 150):
        assert not stopped(register, edition_of(register, text, detect)), text


@pytest.mark.parametrize("size", [4, 5, 6, 8])
def test_figures_that_spell_a_value_by_chance_stop_no_edition(size: int):
    """The value is cut out of a row of dates, times and amounts."""
    chance, met = Random(size), 0
    for _ in range(100):
        day = f"{chance.randint(1, 28):02}/{chance.randint(1, 12):02}/2026"
        parts = [day, f"{chance.randint(10, 23)}:{chance.randint(10, 59)}"]
        parts += [str(chance.randrange(10 ** chance.randint(1, 9))) for _ in range(3)]
        text = "Seen " + "".join(part + chance.choice(GAPS) for part in chance.sample(parts, 5))
        digits = "".join(filter(str.isdigit, text))
        at = chance.randrange(len(digits) - size)
        register = register_with("identifiers", digits[at : at + size])
        met += stopped(register, text)
        assert not stopped(register, edition_of(register, text)), (register, text)
    assert met > 10


def test_a_chance_match_inside_a_longer_number_can_be_kept():
    """There, and nowhere else."""
    text = "It came to 14,829.13 in all."
    assert stopped(REGISTER, text)
    spans = [one for one in DETECT(text, load_register(REGISTER)) if one.entry]
    mentions = kept_mentions(text, [(one.start, one.end) for one in spans], [])
    kept = tuple(Kept(**asdict(one)) for one in mentions)
    assert not stopped(REGISTER, text, kept)
    assert stopped(REGISTER, f"{text} Her number is 482,913.", kept)
