"""The notes in which readers put marks, shapes and pictures into words, such as "[red]".

They are no words of the sender's. A reading records where they are; only for one that does not,
because an earlier release stored it, are they guessed from their wording.
"""

import re
from collections.abc import Iterator, Sequence

from services.redaction.domain.reading.formatting import DrawnShape
from services.redaction.domain.reading.model import Reading

Range = tuple[int, int]

_COLOUR = r"(?:light |dark )?(?:red|amber|yellow|green|blue|purple|pink|grey|filled black)"
_LOOK = rf"(?:highlighted(?: {_COLOUR})?|boxed|bold|underlined|in {_COLOUR})"
_WORDS = r"(?P<words>(?>[^\[\]\n]|\[[^\[\]\n]*\])*+)"
_NOTE = re.compile(
    rf"\[{_LOOK}(?:, in part|, [a-z]+ word)?: {_WORDS}\]"
    rf"| ?\[(?:{_COLOUR}(?: row)?|drawn (?:ring|box|arrow|line|shape), position not shown"
    r"|small picture|picture(?:, part)? \d{1,3}|picture left out(?:: the sender covered it)?)\]"
)
_ON_PAGES = re.compile(
    r"\[(?:partly )?(?:ringed|highlighted): (?P<words>[^\[\]]*+)\]"
    r"|\[(?:partly |an earlier word is )?"
    r"(?:ringed|highlighted|shaded [a-z]+|comment|drawing|picture|not read)\]"
)
_CROSSED_OUT = re.compile(rf"\[(?:(?:partly )?crossed|before crossing) out: {_WORDS}\]")
_PICTURE = re.compile(r"\[picture, part (\d{1,3})\]")


def list_notes(reading: Reading) -> Sequence[Range]:
    """The ranges of a reading's text that its reader wrote, in order.

    "[red]" is one. "[boxed: No]" gives two, around the sender's word.
    """
    if reading.notes is not None:
        return reading.notes
    text = reading.text
    if "[" not in text:
        return ()
    guessed = _guess_notes(text, _ON_PAGES if reading.pages else _NOTE)
    notes = [*guessed, *_guess_notes(text, _CROSSED_OUT)]
    return sorted((start + (text[start] == " "), end) for start, end in notes)


def list_pictures(reading: Reading) -> Iterator[tuple[int, Range]]:
    """The number of each picture that was handed out as a part, with the range of its note."""
    notes = (_PICTURE.fullmatch(reading.text, *note) for note in list_notes(reading))
    return ((int(note[1]), note.span()) for note in notes if note)


def list_diagrams(reading: Reading) -> Iterator[tuple[Range, Sequence[DrawnShape]]]:
    """The range of each diagram's note, with its shapes."""
    for number, shapes in enumerate(reading.formatting.diagrams, 1):
        note = f"[diagram {number}]"
        places = (reading.text.find(note, *one) for one in list_notes(reading))
        yield from (((at, at + len(note)), shapes) for at in places if at >= 0)


def write_answer_note(number: int) -> str:
    """Return the note that stands in the box of a long answer, and before the whole answer."""
    return f"[answer {number}]"


def blank_pictures(text: str) -> str:
    """The text with spaces in place of those notes, which are alike in every document."""
    return _PICTURE.sub(lambda note: " " * len(note[0]), text)


def _guess_notes(text: str, pattern: re.Pattern[str]) -> Iterator[Range]:
    for note in pattern.finditer(text):
        if note["words"] is None:
            yield note.span()
        else:
            yield note.start(), note.start("words")
            yield note.end("words"), note.end()
