"""What ``lockgate redact`` prints of a file that the verifier stopped.

It quotes the source, so it is for the person at the terminal: no report or error may hold it.
"""

from collections.abc import Sequence

from services.redaction.domain.reading.model import BlockKind, Reading
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.register.entries import Register
from services.redaction.engine.copies.stops import Stop
from services.redaction.proof.report import Finding

_MOST_PLACES = 10
_LONGEST = 200  # characters that are quoted
_ADVICE = "Change it in a copy of the file, or send the file through a review."
_PIXELS = "file/pixels"  # the verifier's place for a page that is not drawn as its builder said
_DRAWN_WRONGLY = (
    "A page was not drawn as it should be. That is a fault in Lockgate: report it. In a review, a "
    "box over the place may let the copy through."
)


def describe_stop(stop: Stop, reading: Reading, part: str, register: Register) -> str:
    """Return the words of a stop, their place and what they were taken for."""
    if stop.end:
        words = reading.text[stop.start : stop.end]
        place = _describe_source_place(reading, stop.start)
    else:
        words = stop.words
        place = f"on page {stop.copy_page} of the copy" if stop.copy_page else "in the copy"
    if part:
        place += f" of part {part}"
    subject = stop.reason
    if 0 <= stop.entry < len(register.entries):
        subject = f"{stop.kind} of {register.entries[stop.entry].label}"
    if not words:
        return f"{subject} {place}"
    return f"“{_make_printable(words[:_LONGEST])}” {place} ({subject})"


def write_message(descriptions: Sequence[str], findings: Sequence[Finding]) -> str:
    """Return the sentences that list what stopped a file, and say what to do."""
    places = list(dict.fromkeys(descriptions))
    listed = "; ".join(places[:_MOST_PLACES])
    if len(places) > _MOST_PLACES:
        listed += "; and more"
    sentences = [f"The verifier stopped the copy: {listed}."]
    if any(finding.place != _PIXELS for finding in findings):
        sentences.append(_ADVICE)
    if any(finding.place == _PIXELS for finding in findings):
        sentences.append(_DRAWN_WRONGLY)
    return " ".join(sentences)


def _describe_source_place(reading: Reading, offset: int) -> str:
    """Return the page of a file that has pages, and else the paragraph or the row."""
    page = Pagination(reading).number_at(offset)
    if page <= len(reading.pages):
        return f"on page {page}"
    kinds = [block.kind for block in reading.blocks if block.start <= offset]
    rows = kinds.count(BlockKind.ROW)
    if kinds and kinds[-1] is BlockKind.ROW:
        return f"in table row {rows}"
    # A part's heading, such as "Footer", is the reader's and no paragraph of the file.
    return f"in paragraph {len(kinds) - rows - kinds.count(BlockKind.PART)}"


def _make_printable(untrusted_words: str) -> str:
    """Return words on one line, without the characters that a terminal would obey."""
    shown = "".join(letter if letter.isprintable() else " " for letter in untrusted_words)
    return " ".join(shown.split())
