"""Divides text into sentences, and lists the passages that a relative's copy asks about."""

import re
from collections.abc import Iterator, Sequence

from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_notes import Range
from services.redaction.domain.records import Proposal
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.residual import BY_PARAGRAPH, RiskKind
from services.redaction.handlers.approving.questions.clearance import Clearance
from services.redaction.handlers.rules.passages.questions import PassageReader, ask_about_passages
from services.redaction.web.desk import Desk
from shared.domain.copies.audience import Audience
from shared.text.sentences import Layout, split_sentences


def split_block(text: str, start: int, end: int) -> Iterator[Range]:
    """The sentences of a block; none ends after a title or an initial, or inside a quotation."""
    return split_sentences(text, start, end, layout=Layout.PARAGRAPH)


def join_wrapped_lines(text: str) -> str:
    """Return the text with a space for each line break after a small letter or a comma."""
    return re.sub(r"(?<=[a-z,])\n", " ", text)


def judge_paragraphs(
    reading: Reading, proposals: Sequence[Proposal], reader: Audience, register: Register
) -> Iterator[tuple[Range, RiskKind]]:
    """The passages that need a question before a relative reads them, which is all of them."""
    copy = PassageReader("", reader, tuple(proposals), register, (), (), frozenset(), "")
    for risk in ask_about_passages(reading, copy):
        for place in risk.places:
            yield place, risk.kind


def list_by_paragraph(desk: Desk, looked: Clearance) -> dict[str, int]:  # noqa: ARG001
    """The relatives whose copy of a record is decided by the passage, and how many wait."""
    asked = [question for question in looked.risks if question.risk.kind in BY_PARAGRAPH]
    relatives = map(str, looked.selections)
    return {whom: sum(whom in question.open_for for question in asked) for whom in relatives}
