"""A value that a page break, a column or a remark interrupts is taken out, and is verified."""

import io
import json

import pypdfium2
import pytest
from reportlab.pdfgen import canvas

from services.redaction.commands import redact
from services.redaction.domain.register.entries import load_register
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.proof.registered.kept import Kept
from services.redaction.proof.verify import verify_files
from shared.domain.copies.audience import Audience
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.platform_kit import START
from tests.servers import program

pytestmark = pytest.mark.slow

CHILD = {
    "label": "Child A", "kind": "person", "names": ["Tamsin Holdcroft"], "dob": "2017-03-19",
    "phones": ["07700 900461"], "addresses": ["22 Alder Rise, Kendal LA9 6QT"],
    "identifiers": [{"type": "nhs", "value": "9990000018"}],
}  # fmt: skip
REGISTER = json.dumps({"entries": [CHILD]})
REGISTERED = [
    ("the number there is", "999 000", "0018"),
    ("the day given was", "19", "March 2017"),
    ("the form says", "19 March", "2017"),
    ("she can be rung on", "07700", "900461"),
    ("the letter went to", "LA9", "6QT"),
    ("the family is called", "Hold-", "croft"),
]
UNREGISTERED = [
    ("the aunt is on", "01632", "960552"),
    ("her son was born on", "27", "February 2012"),
    ("his sister was born on", "", "28 June 2011"),
]
SECRET = {"999", "000", "0018", "19", "07700", "900461", "6QT", "Hold-", "croft", "01632", "960552",
          "27", "28"}  # fmt: skip
MARGINS = {
    "running": lambda n: [(60, 800, "OFFICIAL Case notes"), (280, 40, f"Page {n} of 10")],
    "unlike": lambda n: [
        (60, 800, f"Part {'abcdefghijk'[n]} of the notes"),
        (60, 90, f"{n} See the note of visit {n + 40}, which was"),
        (60, 78, f"filed under {'abcdefghijk'[n]}."),
        (60, 40, f"Printed at 10:{n + 30}"),
        (500, 40, f"- {n} -"),
    ],
}


def draw(pages) -> bytes:
    """A PDF with each text at its place, drawn from the top down."""
    pdf = canvas.Canvas(out := io.BytesIO(), invariant=1)
    for page in pages:
        for x, y, text in sorted(page, key=lambda one: -one[1]):
            pdf.drawString(x, y, text)
        pdf.showPage()
    pdf.save()
    return out.getvalue()


def break_pages(values, margins="running") -> bytes:
    """A page ends amid each value."""
    tops = ["A call was taken", *(second for _, _, second in values)]
    ends = [*(f"It was noted that {cue} {first}" for cue, first, _ in values), "That was all."]
    return draw(
        [*MARGINS[margins](n), (60, 750, f"{top} and nothing more was said."), (60, 735, end)]
        for n, (top, end) in enumerate(zip(tops, ends, strict=True), 1)
    )


def set_columns(values, beside="the school said that the child was often") -> bytes:
    """A line of the left column ends amid each value."""
    lines = [
        line
        for cue, first, second in values
        for line in (f"we know that {cue} {first}", f"{second} and that was written down, and")
    ]
    rows = [((50, 750 - 15 * n, one), (330, 750 - 15 * n, beside)) for n, one in enumerate(lines)]
    return draw([[cell for row in rows for cell in row]])


LAYOUTS = {
    "running": break_pages,
    "footnotes": lambda values: break_pages(values, "unlike"),
    "prose": set_columns,
    "table": lambda values: set_columns(values, "seen"),
    "typed-pages": lambda values: "".join(
        f"We know that {cue} {first}\n\nPage {n}\n\fCase notes\n\n{second} and no more.\n"
        for n, (cue, first, second) in enumerate(values, 1)
    ).encode(),
    "typed-columns": lambda values: "".join(
        f"{f'{cue} {first}':40}seen at home\n{f'{second} and so on':40}seen at school\n"
        for cue, first, second in values
    ).encode(),
    "remarks": lambda values: "".join(
        f"Here {cue} {first} [picture 2] {second}.\n\nSo {cue} [highlighted: {first}] {second}.\n\n"
        for cue, first, second in values
    ).encode(),
}


def make_run(tmp_path, *, ocr=False) -> redact.Run:
    """A run of the command for a reviewer, who reads ordinary dates."""
    return redact.Run(
        sandbox=SANDBOX, register=load_register(REGISTER), audience=Audience.parse("REVIEWER"),
        out=tmp_path / "out", ocr=ocr, now=START,
    )  # fmt: skip


def release(tmp_path, data: bytes, *, ocr=False) -> str:
    """The words of the released copy."""
    (source := tmp_path / "source").write_bytes(data)
    [row] = redact.redact(make_run(tmp_path, ocr=ocr), [source], lambda _line: None)
    assert row["status"] == "released"
    pages = pypdfium2.PdfDocument((tmp_path / "out" / row["output"][0]).read_bytes())
    return " ".join(word for page in pages for word in page.get_textpage().get_text_range().split())


def is_stopped(data: bytes, *kept: Kept, ocr=False) -> bool:
    """Whether the verifier finds a registered value."""
    report = verify_files(REGISTER, [("file", data)], ocr=ocr, kept=kept)
    return not report.clean


@pytest.mark.usefixtures("without_ocr")
@pytest.mark.parametrize("layout", LAYOUTS)
def test_no_half_of_a_value_comes_out(tmp_path, layout):
    """Registered or not; what stands between the halves stays."""
    copy = release(tmp_path, LAYOUTS[layout](REGISTERED + UNREGISTERED))
    assert not SECRET & {word.strip("[].,") for word in copy.split()}
    if layout == "running":
        assert copy.count("OFFICIAL Case notes") == copy.count(" of 10") == 10


@pytest.mark.parametrize("layout", LAYOUTS)
def test_the_verifier_joins_the_halves(layout):
    """Each registered value by itself, in the source; the others are nothing to it."""
    assert [one for one in REGISTERED if not is_stopped(LAYOUTS[layout]([one]))] == []
    assert not is_stopped(LAYOUTS[layout](UNREGISTERED))


@pytest.mark.long
@pytest.mark.parametrize("layout", ["running", "footnotes", "prose"])
def test_a_scan_is_read_over_its_seams(tmp_path, layout):
    """The same where there are only pixels."""
    program("tesseract")
    typed = pypdfium2.PdfDocument(LAYOUTS[layout]([REGISTERED[1], *UNREGISTERED[:2]]))
    first, *rest = (page.render(scale=200 / 72).to_pil().convert("L") for page in typed)
    first.save(out := io.BytesIO(), "PDF", resolution=200, save_all=True, append_images=rest)
    assert not SECRET & set(release(tmp_path, out.getvalue(), ocr=True).split())
    assert is_stopped(out.getvalue(), ocr=True)


def test_halves_that_a_person_kept_are_let_by():
    """The decision covers that value and no other."""
    kept = Kept("is", "999 000", "Page"), Kept("notes", "0018", "and")
    assert not is_stopped(break_pages(REGISTERED[:1]), *kept)
    assert is_stopped(break_pages(REGISTERED[:2]), *kept)


def test_a_column_of_dates_spells_no_date_of_birth():
    """Nor does a page's number before a month."""
    rows = ["04/02/19", "03/17/20", "1/19/03", "17/04/21", "19", "3", "17"]
    table = [(x, 750 - 15 * n, t) for n, row in enumerate(rows) for x, t in ((50, row), (200, "x"))]
    assert not is_stopped(draw([[*table, (50, 40, "Page 19")], [(50, 750, "March 2017 was wet")]]))
    spans = DETECT("\n".join(f"{row}\tseen" for row in rows), load_register(REGISTER))
    assert not [span for span in spans if span.entry]


@pytest.mark.usefixtures("without_ocr")
def test_columns_of_prose_are_running_text_and_rows_stay_rows(tmp_path):
    """Sentences that begin side by side are a table."""
    rows = [
        ("The child was often late and came", "The school will ring the home each"),
        ("without a coat on most cold days.", "morning and keep a note of it."),
    ] * 2
    table = [(x, 750 - 15 * n, row[x > 50]) for n, row in enumerate(rows) for x in (50, 330)]
    [prose], [tabled] = (
        redact.parts_of(make_run(tmp_path), BytesSource(data))
        for data in (set_columns(UNREGISTERED), draw([table]))
    )
    assert "born on 27 February 2012 and" in prose.reading.text
    assert "\t" not in prose.reading.text
    assert "came\tThe school" in tabled.reading.text


@pytest.mark.usefixtures("without_ocr")
def test_a_name_at_the_end_of_a_line_takes_only_a_surname_from_the_next(tmp_path):
    """The lines are one paragraph to the reader."""
    lines = [
        "This is a referral about Tamsin Holdcroft", "Please give details for Tamsin Holdcroft",
        "Pickersgill as soon as you are able to.",
    ]  # fmt: skip
    copy = release(tmp_path, draw([[(50, 750 - 14 * n, one) for n, one in enumerate(lines)]]))
    assert "about [Child A] Please give" in copy
    assert "Pickersgill" not in copy


@pytest.mark.usefixtures("without_ocr")
def test_a_link_that_a_page_break_cuts_takes_no_everyday_word_from_other_lines(tmp_path):
    """Any word could go on a link, so the hyphen alone does not say which line does."""
    lines = ["max99 was the page that she used", "before she left and", "after she came back."]
    first = [(60, 750, "A call was taken."), (60, 735, "She gave www.example.com/u/mad-")]
    second = [(60, 750 - 15 * n, one) for n, one in enumerate(lines)]
    copy = release(tmp_path, draw([first, second]))
    assert "max99" not in copy
    assert "used before she left and after she" in copy
