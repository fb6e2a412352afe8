"""A file's title starts from its own heading and date, as each recipient's copy writes them."""

from dataclasses import replace
from datetime import date
from functools import partial

import pytest

from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.records import EditionState
from services.redaction.domain.register.entries import Register
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.engine.copies.pipeline import Wanted
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.handlers.deciding.copies import file_titles
from services.redaction.handlers.deciding.copies.own_titles import quote_opening, write_own_title
from services.redaction.handlers.reading import readings
from shared.domain.copies.audience import Audience
from shared.ports.vault import Actor
from shared.sealed.edition_titles import ATTACHED, ContentsEntry, read_entry
from tests.builders.redaction.room import CASE, FOUND, REGISTER, worded_pages
from tests.builders.redaction.site import APPROVER, OFFICER, Site, make_site
from tests.plain_words import said

MOTHER = "FAMILY:Mother"
BODY = "The rooms were warm and there was food in the kitchen. " * 3
REPORT = ("# Strategy meeting about Amelia", "Date: 14 March 2025", BODY)
STANDARD = "P-01 Document from the police"


def lay_out(*lines: str, file_type: str = "docx") -> Reading:
    """A heading begins with "# ", a part with "@ ", a bold line with "* "; a row has tabs."""
    kinds, blocks, bold, text = {"# ": BlockKind.HEADING, "@ ": BlockKind.PART}, [], [], ""
    for line in lines:
        words, start = line[2:] if line[:2] in {*kinds, "* "} else line, len(text)
        block = Block(kinds.get(line[:2], BlockKind.PARAGRAPH), start, start + len(words), 1)
        if (tab := words.find("\t")) > 0:
            cells = ((start, start + tab), (start + tab + 1, block.end))
            block = Block(BlockKind.ROW, start, block.end, cells=cells, table=0)
        blocks.append(block)
        bold += [(start, block.end)] * line.startswith("* ")
        text += f"{words}\n"
    return Reading(file_type, text[:-1], tuple(blocks), bold=tuple(bold))


@pytest.fixture
def site(make_database, clock) -> Site:
    """A case whose incident was on 28 March 2025; documents are searched by the real rules."""
    made = make_site(make_database, clock)
    made.consumers["document.accepted"] = partial(
        readings.on_document_accepted,
        read=made.read, units=made.units, vault=made.vault, detect=DETECT,
    )  # fmt: skip
    made.open_case({**REGISTER, "incident": "2025-03-28"})
    return made


def send(site: Site, reading: Reading, purpose: str = "police") -> None:
    """The document P-01 arrives."""
    site.read.readings[b"file"] = reading
    site.hear("document.named", document="doc-1", reference="P-01", purpose=purpose, audience="")
    site.accept("doc-1", b"file")


def list_entries(site: Site, audience: str = "REVIEWER") -> list[tuple[str, ContentsEntry]]:
    """What is sealed beside an audience's editions, in the order of the files."""
    opened = partial(site.vault.open, actor=Actor("test", "test"))
    editions = sorted(site.editions("doc-1", EditionState.PROVED), key=lambda one: one.item)
    return [read_entry(CASE, one.object, opened) for one in editions if one.audience == audience]


@pytest.mark.parametrize(
    ("lines", "title"),
    [
        (REPORT, "Strategy meeting about Amelia, 14 March 2025"),
        (("@ Header", "# Form 12", "@ Main text", "* OFFICIAL - SENSITIVE", "* Log"), "Log"),
        (("Our ref: 77", "3rd April 2025", "Dear colleague", "* Re: visits"), "Re: visits, 3 April 2025"),
        (("# Referral", "Date of birth\t01/02/2020", "Date of referral\t04/03/2025"), "Referral, 4 March 2025"),
        (("# Plan", "Review date: 9 May 2025", "Date of birth", "1 February 2020"), "Plan"),
        (("# Visit of 14/03/2025", BODY), "Visit of 14/03/2025"),
        (("Date\tEvent", "14/03/2025\tA call was made"), ""),
        (("On 14 March 2025 a call was made.", "# 1. Background", "# Health"), ""),
        ((BODY * 2, "# Conclusion", "Date: 14 March 2025"), ""),
        (("@ Hidden text", "# Draft", "Date: 14 March 2025"), ""),
        (("# " + "word " * 30,), "word " * 19 + "word…"),
    ],
)  # fmt: skip
def test_only_what_a_file_says_of_itself_is_proposed(lines, title):
    """Not a marking, a later section, hidden text, or the date of a birth, a review or an event."""
    assert quote_opening(lay_out(*lines)) == title


def test_each_recipient_reads_the_title_and_is_sorted_as_their_copy_has_it(site: Site):
    """Both readers see it first, and neither is asked anything."""
    send(site, replace(lay_out(*REPORT), page_starts=(len(REPORT[0]) + 19,)))
    officer = site.browser(OFFICER)
    assert "Strategy meeting about Amelia, 14 March 2025" in officer.get("/documents/doc-1")
    proposed = "P-01 Strategy meeting about [Child A], 14 March 2025"
    assert proposed in officer.get("/documents/doc-1/titles")
    site.decide_all("doc-1")
    site.submit("doc-1")
    page = site.browser(APPROVER).get("/documents/doc-1/approval?recipient=PANEL")
    assert "P-01 Strategy meeting about [Child A], Day 0 - 14" in said(page)
    site.answer("doc-1", "REVIEWER", "PANEL", MOTHER)
    site.approve("doc-1", "REVIEWER", "PANEL", MOTHER)
    site.work()
    assert [list_entries(site, one) for one in ("REVIEWER", "PANEL", MOTHER)] == [
        [(f"P-01 Strategy meeting about [Child A], {day}", ContentsEntry(order, 2, typeset=True, file_number=1))]
        for day, order in (
            ("14 March 2025", "2025-03-14"), ("Day 0 - 14", "day 099986"), ("14 March 2025", "2025-03-14")
        )
    ]  # fmt: skip


def test_an_email_has_its_subject_and_its_attachment_keeps_its_number(site: Site):
    """The attachment is sorted with it."""
    site.read.inside[b"file"] = [b"notes"]
    site.read.readings[b"notes"] = lay_out("# Case notes", BODY)
    rows = ("Subject\tMissed visits", "Date\tMon, 03 Mar 2025 09:30:00 +0000")
    send(site, lay_out(*rows, BODY, file_type="eml"))
    site.through("doc-1")
    assert [(title, entry.order) for title, entry in list_entries(site)] == [
        ("P-01 Missed visits, 3 March 2025", "2025-03-03"),
        ("Attachment to P-01: Case notes", ATTACHED),
    ]


def test_eleven_attachments_are_listed_and_packed_in_their_own_order(site: Site):
    """The tenth does not come before the second, as it would in the order of their ids."""
    parts = [f"notes {letter}".encode() for letter in "abcdefghijk"]
    site.read.inside[b"file"] = parts
    site.read.readings |= {part: lay_out(part.decode(), BODY) for part in parts}
    send(site, lay_out("Subject\tMissed visits", BODY, file_type="eml"))
    site.through("doc-1")

    places = {title.partition(" to")[0]: entry.files_before for title, entry in list_entries(site)}
    assert [places[f"Attachment {number}"] for number in range(1, 12)] == list(range(1, 12))
    files = {edition.id: edition.item for edition in site.editions("doc-1", EditionState.PROVED)}
    packed = site.sent("document.proved")[-1]["editions"]
    assert [files[key].rpartition(".")[2] for key in packed] == [str(at) for at in range(12)]


def test_a_typed_title_takes_its_place_and_its_month_decides_the_order(site: Site):
    """So the officer can mend a wrong date."""
    send(site, lay_out(*REPORT))
    titles = {site.items("doc-1")[0].id: "Minutes, April 2025"}
    site.do(file_titles.save_titles, "doc-1", 1, titles, person=OFFICER, vault=site.vault)
    site.through("doc-1")
    entry = ContentsEntry("2025-04", 0, typeset=True, file_number=1)
    assert list_entries(site) == [("P-01 Minutes, April 2025", entry)]


@pytest.mark.parametrize(
    ("words", "title", "order"),
    [
        ("meeting", f"{STANDARD}, 14 March 2025", "2025-03-14"),
        ("14 March", "P-01 Strategy meeting about [Child A]", ""),
    ],
)
def test_what_is_withheld_is_in_neither_title_nor_order(site: Site, words, title, order):
    """Those from whom it is not withheld have all of it."""
    send(site, reading := lay_out(*REPORT))
    start = reading.text.index(words)
    site.withhold(
        "passage-1",
        "doc-1",
        item=site.items("doc-1")[0].id,
        start=start,
        end=start + len(words),
        audiences=[MOTHER],
        reason="harm",
    )
    site.through("doc-1", "REVIEWER", MOTHER)
    assert [(said, entry.order) for said, entry in list_entries(site, MOTHER)] == [(title, order)]
    assert list_entries(site)[0][0] == "P-01 Strategy meeting about [Child A], 14 March 2025"


def test_a_title_that_fails_the_check_gives_way_to_the_standard_one(site: Site):
    """The copy is clean, and the verifier then objects to the heading."""
    send(site, lay_out(*REPORT))
    site.prove.finds = [(), FOUND, FOUND]
    site.through("doc-1")
    assert list_entries(site)[0][0] == f"{STANDARD}, 14 March 2025"


def test_the_partnerships_own_papers_keep_their_titles(site: Site):
    """The pack and the relatives know them by these."""
    send(site, lay_out(*REPORT), "terms-of-reference")
    site.through("doc-1")
    assert list_entries(site)[0][0] == "P-01 Terms of reference"


def test_no_title_has_what_is_covered_or_guessed_or_tells_which_day_is_day_0():
    """A date that the Panel's copy shows as it is would do that, if the title counted it."""
    scan = worded_pages("Refuge notes 14/03/2025")
    scan = replace(scan, blocks=(replace(scan.blocks[0], kind=BlockKind.HEADING),))
    wanted = Wanted(Audience.parse("REVIEWER"), Register(), (), "")
    assert write_own_title(scan, wanted, list).order == "2025-03-14"
    covered = replace(wanted, regions=[Region(1, 50, 50, 100, 62)])
    assert write_own_title(scan, covered, list).words == "14 March 2025"
    assert write_own_title(replace(scan, handwritten=((7, 23),)), wanted, list).words == ""
    counted = Register(incident=date(2025, 3, 28))
    panel = Wanted(Audience.parse("PANEL"), counted, (), "")
    own = write_own_title(lay_out("Date: 14 March 2025"), panel, list)
    assert (own.words, own.order) == ("", "")
