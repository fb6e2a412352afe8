"""Prints docs/leak-vectors.md: ``python -m tests.builders.vector_table > docs/leak-vectors.md``."""

import sys
from collections.abc import Iterator
from dataclasses import dataclass

CASE = "tests/security/test_leak_vectors.py::test_the_needle_does_not_come_out"
_LEAKS = "tests/security/test_leaks_editions.py::"
_TYPED = "tests/unit/redaction/editions/pages/test_typed_pages.py::"
_PAGE = "tests/unit/redaction/editions/pages/test_page_edition.py::"
_TEXT = "tests/unit/redaction/editions/typeset/test_text_edition.py::"
_TABLE = "tests/unit/redaction/editions/spreadsheets/test_table_edition.py::"
_DESK = "tests/unit/redaction/service/"
_SEAMS = "tests/security/test_leaks_seams.py::"
_HERE = "tests/security/test_leak_vectors.py::"


@dataclass(frozen=True, slots=True)
class Vector:
    """One way out: its name, what closes it, tests elsewhere, and what is still open."""

    name: str
    closes: str
    tests: tuple[str, ...] = ()
    open: str = ""


_BUILT = "the copy is rebuilt"
_READ = "it is read and searched"
_PIXELS = "all of a page but its typed words becomes plain pixels"

VECTORS: dict[int, Vector] = {
    1: Vector("Text under a drawn box", _READ, (f"{_LEAKS}test_no_needle_survives_in_an_edition",)),
    2: Vector("Objects that nothing points to", f"{_BUILT}; the verifier refuses orphans", (f"{_LEAKS}test_a_broken_edition_is_caught[orphan-text]",)),
    3: Vector("Earlier revisions", f"{_BUILT}; the verifier demands one revision", (f"{_LEAKS}test_a_broken_edition_is_caught[revision-text]",)),
    4: Vector("Text in form objects, patterns, masks, Type 3 fonts, and drawn as outlines", f"{_BUILT}; drawn letters that no extractor gives are read by recognition or stop the edition"),
    5: Vector("Unseen, white, transparent, cropped or off-page text", _READ, (f"{_LEAKS}test_a_broken_edition_is_caught[hidden-text-text]", f"{_TYPED}test_words_that_the_source_does_not_show_are_in_neither_type_nor_ground")),
    6: Vector("Text layer behind a scan", "both the picture and the layer are read; only words read from pixels that survive come back"),
    7: Vector("Layers that are off", _READ),
    8: Vector("Pixels under a box", _PIXELS, (f"{_PAGE}test_no_ink_of_the_name_is_left",)),
    9: Vector("One picture on two pages", "each page is drawn and masked by itself; typed pages share a picture only if it is the same after masking"),
    10: Vector("Metadata inside pictures of a PDF", _PIXELS, (f"{_LEAKS}test_a_broken_edition_is_caught[camera-page]",)),
    11: Vector("Document information and XMP", _BUILT, (f"{_LEAKS}test_a_broken_edition_is_caught[xmp-text]",)),
    12: Vector("Bookmarks", _READ, (f"{_LEAKS}test_a_broken_edition_is_caught[bookmark-text]",)),
    13: Vector("Notes and marks on pages", _READ, (f"{_LEAKS}test_a_broken_edition_is_caught[annotation-text]",)),
    14: Vector("Form fields", _READ, (f"{_LEAKS}test_a_broken_edition_is_caught[form-text]",)),
    15: Vector("Attached files", "each becomes a document of its own, redacted and proved; its name is not used", (f"{_LEAKS}test_a_broken_edition_is_caught[attachment-text]",)),
    16: Vector("Links", f"{_READ}; editions have no links", (f"{_LEAKS}test_a_broken_edition_is_caught[link-text]",)),
    17: Vector("Scripts, destinations, page labels, private data, structure", _BUILT, (f"{_LEAKS}test_a_broken_edition_is_caught[script-text]",)),
    18: Vector("Replacement text that copying gives", _BUILT),
    19: Vector("Letters of removed names in fonts", "fonts are subset after redaction", (f"{_TEXT}test_edition_fonts_hold_no_letter_of_a_removed_name", f"{_LEAKS}test_a_broken_edition_is_caught[font-letters-text]")),
    20: Vector("Width of the gap", "[the line is set again or closed up, or the cover is widened](decisions/0047-covers-keep-other-ink.md)", (f"{_TYPED}test_five_names_of_different_widths_in_one_place_give_the_same_copy", f"{_PAGE}test_gap_width_says_nothing_about_twenty_names", f"{_PAGE}test_gap_width_on_scans_gives_masks_of_equal_geometry", f"{_PAGE}test_a_word_set_lower_after_a_name_says_nothing_of_its_width", f"{_TEXT}test_edition_does_not_depend_on_what_a_label_hides", "tests/unit/redaction/editions/pages/test_covers.py::test_a_cover_in_place_has_its_width_rounded_up"), "Where a name is covered in place, the width of the box shows roughly how long the name is. The width is rounded up to a multiple of 24 points if there is blank paper beside the name, but it fits more closely between other words. Where a line of justified print is closed up round a label, the spaces between its other words still depend on the name's length."),
    21: Vector("Kerning left beside a gap", "lines are set again without it"),
    22: Vector("Joined, broken, turned and spaced letters", "words are folded before they are compared; leftward lines are read as lines; doubtful writing is read again turned, and offered as a region", ("tests/unit/readers/recognition/test_spots.py::test_words_that_lie_turned_on_an_upright_page_are_read_and_offered", "tests/unit/redaction/proof/recognition/test_eyes.py::test_slips_that_lie_turned_on_an_upright_page_are_read", "tests/unit/redaction/proof/recognition/test_rotated_and_faint.py::test_a_name_astray_is_found"), "Writing that is turned, or that lies across other writing, can be missed in these ways:\n  - A short name that stands alone and looks like another word upside down may be read as that word. For example, 'Sue' may be read as 'ans'.\n  - Where a copy's page is the same as its source, the verifier does not read its horizontal words again. It takes the words that were read in the source.\n  - The verifier can miss a small watermark under dense print.\n  - On a scan, Lockgate tells a stamp or watermark from the print by its colour, or by its paler and broader strokes. On a grey scan or a fax, it can miss all or part of one that is nearly as dark as the print. It can also miss a small one that lies along a line of print.\n  - Lockgate finds handwriting that crosses print of the same colour by its tall strokes. It can miss writing that is no taller than the print, or that lies on a line of fewer than four words.\n  - The verifier does not look for such stamps or such handwriting, so it does not catch these last two kinds of miss."),
    23: Vector("Fonts that lie", "text that disagrees with the pixels is not believed; pixels are read instead; a page with a letter that its font draws as another is not set as type", (f"{_TYPED}test_a_letter_that_the_font_draws_as_another_is_not_retyped",)),
    24: Vector("Locked, damaged and exploding files", "refused with a reason; nothing is written", ("tests/security/test_hostile_files.py::test_hostile_file_ends_in_bounds",)),
    25: Vector("Signatures of a PDF", _READ),
    26: Vector("Blur or mosaic instead of cover", "masks are filled with one colour", (f"{_PAGE}test_no_ink_of_the_name_is_left",)),
    27: Vector("Felt pen and correcting fluid on a scan", "nearly black becomes black and nearly white white in every page edition; a stroke of a felt pen is offered to a person as a region", ("tests/unit/readers/recognition/test_spots.py::test_a_stroke_of_a_felt_pen_is_offered",), "Words can show through thin correcting fluid. Lockgate turns nearly white into white, and [removes faint ink that it did not read](decisions/0046-scans-are-read-with-pp-ocr.md). A darker trace stays in the copy, so the person who checks the page must look for it and cover it."),
    28: Vector("Headers and footers", _READ),
    29: Vector("Tracked changes", "insertions are read, deletions left behind"),
    30: Vector("Comments, notes, people", _READ),
    31: Vector("Boxes, controls, nested tables, charts, diagrams, equations", _READ),
    32: Vector("Names cut over runs", "runs are joined before anything is looked for"),
    33: Vector("Links, fields, bookmarks, alternative text, variables", f"{_READ}, or left behind"),
    34: Vector("Properties, templates, embedded parts, macros", f"{_BUILT}; macros are never run and are left behind"),
    35: Vector("Hidden text, pictures and their metadata", f"{_READ}; a picture becomes a file of its own, or is left out if small"),
    36: Vector("Hidden sheets, rows and columns", _READ),
    37: Vector("Shared strings, numbers and days stored as numbers", "cells are read as they are shown"),
    38: Vector("Pivot caches, connections, data models", "left behind with a warning"),
    39: Vector("Names, lists, formats, formulas, comments", "read or left behind"),
    40: Vector("CSV: encodings and formulas", "decoded by mark and content; cells that could act are made inert", (f"{_TABLE}test_inert_never_leaves_an_active_start",)),
    41: Vector("Email headers, parts and wrappings", "shown headers and every part are read, other headers left behind; unknown wrappings are refused"),
    42: Vector("Picture metadata and parts", _PIXELS, ("tests/unit/readers/recognition/test_spots.py::test_a_photograph_is_a_picture_and_a_head_in_it_a_face", "tests/unit/readers/recognition/test_spots.py::test_a_photograph_without_words_counts_as_read_by_nobody"), "Lockgate offers photographs, faces, signatures and logos to the redaction officer as regions to cover. It does not recognise a badge, a screen or a school uniform in a picture, so the officer must look for those."),
    43: Vector("Look-alike letters and digits, marks nobody sees", "words are folded before they are compared"),
    44: Vector("Names of files and folders", "outputs are numbered, never named after a source"),
    45: Vector("Redacted in one file, open in another", "the case has one set of labels, and near copies that were decided differently stop approval", (f"{_DESK}second_reading/test_release_api.py::test_a_letter_redacted_here_and_open_in_a_copy_blocks_approval_and_says_where", f"{_DESK}second_reading/test_release_api.py::test_copies_inside_one_document_are_compared_too", f"{_DESK}reading/test_readings.py::test_a_new_name_opens_a_submitted_document_and_withdraws_what_shows_it", f"{_DESK}copies/test_editions.py::test_labels_of_unregistered_people_are_the_same_in_every_document"), "Lockgate stops an approval if nearly the same text was redacted differently in two files. But it compares only samples of a text that has more than about 65,000 words. So it may not notice that a very long file contains a short letter which is also in the case by itself."),
    46: Vector("Labels that tell order or initials", "the register points out initials, names and birth order in labels; the public gets no numbers", ("tests/unit/redaction/domain/test_labels.py::test_number_is_taken_off_for_the_public", "tests/unit/redaction/domain/test_labels.py::test_a_label_that_shows_its_name_is_pointed_out", "tests/unit/redaction/domain/test_labels.py::test_numbers_that_follow_the_dates_of_birth_are_pointed_out"), "Lockgate points out a label that gives something away, such as a child's initials, but the author of the register may keep it. A reader can also count how often each label occurs."),
    47: Vector("One mention missed", "the register's values, aliases, misspellings and misreadings are looked for everywhere, twice", ("tests/unit/redaction/detectors/test_any_text.py::test_planted_register_values_are_always_covered", f"{_LEAKS}test_a_skipped_replacement_is_caught")),
    48: Vector("The key to the labels beside the output", "nothing but editions, certificates and the report is written", (f"{_HERE}test_only_what_the_report_names_is_written",)),
    49: Vector("Logs and working files", "work is done in memory and in rooms that are thrown away", (f"{_HERE}test_nothing_is_left_in_temporary_files", "tests/journeys/test_story.py::test_the_story_keeps_every_promise")),
    50: Vector("Things derived from the source", "readings and built pages stay sealed, and only proved editions leave", (f"{_DESK}second_reading/test_release_api.py::test_preview_per_recipient_by_api", f"{_HERE}test_only_what_the_report_names_is_written")),
    51: Vector("Unique events, places and days", "they are proposed; approval for the public waits for an answer on each that stays, and two people choose the passages of a record that a relative gets", (f"{_DESK}second_reading/test_release_api.py::test_approval_for_the_public_waits_for_an_answer_to_every_residual_risk_by_api", "tests/unit/redaction/domain/test_residual.py::test_a_rare_trait_a_place_and_a_day_together_are_one_line"), "The story itself can identify a child, even with every name removed. Only a person can judge whether it does."),
    52: Vector("Text that speaks to machines", "text is data; nothing in it changes what is done"),
    53: Vector("A value that runs over a page break", "detection and the verifier each join the last lines of a page to the first of the next, past footnotes, footers, headers and an edition's page marks", (f"{_SEAMS}test_no_half_of_a_value_comes_out[running]", f"{_SEAMS}test_no_half_of_a_value_comes_out[footnotes]", f"{_SEAMS}test_the_verifier_joins_the_halves[footnotes]"), "The verifier joins the last 12 lines of a page to the first 8 of the next, and looks there for numbers, codes, dates of birth and hyphenated names. The detectors look twice as far. A value whose two halves lie further apart, such as on either side of very long footnotes, is not joined."),
    54: Vector("A value that runs down a column or around a reader's remark", "columns of prose are read as running text; detection and the verifier each join a line to the one below it, and skip remarks", (f"{_SEAMS}test_no_half_of_a_value_comes_out[prose]", f"{_SEAMS}test_no_half_of_a_value_comes_out[table]", f"{_SEAMS}test_no_half_of_a_value_comes_out[remarks]", f"{_SEAMS}test_the_verifier_joins_the_halves[table]"), "A value that is spread over three rows of a table is not joined, so it is not found as one value."),
}  # fmt: skip


def references() -> Iterator[str]:
    """Every test named in the table."""
    yield CASE
    for vector in VECTORS.values():
        yield from vector.tests


def table() -> str:
    """The whole page."""
    still_open = (f"- **{one.name}.** {one.open}\n" for one in VECTORS.values() if one.open)
    return "".join([_HEAD, "## What is still open\n\n", *still_open])


_HEAD = f"""# Leak vectors

A leak vector is a place in a file where a name can survive redaction, such as text under a drawn
box, a tracked change or a hidden sheet. This page is for somebody who must judge the risk that
remains. It lists the vectors that Lockgate does not close completely.

Two things close most vectors:

- Every copy is [built afresh](decisions/0006-outputs-are-rebuilt.md) from what Lockgate read, so
  no object of the source file is carried over.
- Hidden text that Lockgate reads is shown under a heading of its own, and is searched for names
  like the rest.

`tests/builders/vector_table.py` generates this page. It lists all {len(VECTORS)} known vectors,
each with what closes it and its tests. Most are tested by
`{CASE}`.
That test plants a value in a real file, runs `lockgate redact`, and searches everything that the
command writes.

"""


if __name__ == "__main__":
    sys.stdout.write(table())
