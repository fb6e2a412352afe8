"""The headings that a reader adds are never proposed, and what stands under them is."""

import re
from dataclasses import replace

from services.redaction.domain.reading.model import BlockKind, Reading
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.engine.detection.past_notes import detect_past_notes
from services.redaction.engine.names.case_names import find_case_mentions
from tests.builders.detectors.tables import reading_of


def make_mail(*parts) -> Reading:
    """Return the reading of an email with these rows and blocks."""
    return replace(reading_of(*parts), file_type="msg")


def list_proposed(reading: Reading, pattern: str, detector: str = "proper-names") -> list[str]:
    """Return what is proposed when a detector takes every match for a person."""

    def detect(text: str, _: Register) -> list[Span]:
        return [
            Span(*match.span(), Category.PERSON, "Person", Reason.THIRD_PARTY, detector, 0.9)
            for match in re.finditer(pattern, text)
        ]

    spans = detect_past_notes(detect, reading, Register())
    return [reading.text[span.start : span.end] for span in spans]


def test_only_the_senders_words_are_proposed():
    """A finding that runs on from a heading keeps its other part."""
    mail = make_mail(
        ["To", "Minh To"],
        (BlockKind.PARAGRAPH, "Hello"),
        (BlockKind.PART, "Email 1"),
        ["From", "Ann"],
        (BlockKind.PART, "Attachment names"),
        (BlockKind.NOTE, "message.eml"),
        (BlockKind.NOTE, "Tordoff.eml"),
    )
    assert list_proposed(mail, r".+") == ["Minh To", "Hello", "Ann", "Tordoff.eml"]


def test_the_same_word_in_the_senders_table_is_proposed():
    """It may be somebody's surname there."""
    mail = make_mail(["From", "Ann"], (BlockKind.PARAGRAPH, "Pupils"), ["To", "Minh"])
    assert list_proposed(mail, "To") == ["To"]
    assert list_proposed(reading_of(["To", "Minh"]), "To") == ["To"]


def test_a_name_of_another_file_does_not_spread_to_a_heading():
    """It spreads to the words under the heading."""
    reading = reading_of((BlockKind.PART, "Link"), (BlockKind.NOTE, "Mr Link said so."))
    assert [span.start for span in find_case_mentions(reading, {"link"})] == [len("Link\nMr ")]


def test_a_heading_that_is_a_registered_name_is_still_proposed():
    """Otherwise the verifier would stop a copy in which nothing is left to decide."""
    assert list_proposed(reading_of((BlockKind.PART, "Link")), "Link", "register") == ["Link"]
