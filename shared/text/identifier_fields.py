"""The fields of a row in the table of identifiers, which is in ``shared.text.identifiers``."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal

CategoryName = Literal[
    "address",
    "case-number",
    "court-number",
    "device",
    "education-number",
    "financial",
    "health-number",
    "phone",
    "place",
    "police-number",
    "postcode",
    "staff-number",
    "state-number",
    "vehicle",
]
"""The values of the redaction service's ``Category`` that an identifier may have."""


@dataclass(frozen=True, slots=True)
class Shape:
    """A way of writing an identifier that gives it away, whatever words stand before it.

    Attributes:
        pattern: A regular expression that is matched against the value after every digit has
            become ``9``, every capital ``A`` and every small letter ``a``. "QQ 123456 C" is
            matched by ``AA ?9{6} ?A``.
        confidence: How sure a match is, from 0 to 1. Matches from 0.3 are proposed.
        check: Tests the value's check digit. A failure lowers nothing, because people mistype
            numbers and scans misread them.
        passed: The confidence when ``check`` holds.
        fits: Returns false for a value that only looks like the identifier.
        as_word: Returns the everyday word that the value may be instead, or None. The value is
            left alone if the detectors' dictionary has that word.
        wary: The value is left alone after words such as "version", "Regulation" or "batch".
        unmistakable: Nothing else is written so, given that ``check`` holds. Any other shape is
            labelled "number" or "reference", unless a cue or a heading says what it is.
    """

    pattern: str
    confidence: float
    check: Callable[[str], bool] | None = None
    passed: float = 0.0
    fits: Callable[[str], bool] | None = None
    as_word: Callable[[str], str | None] | None = None
    wary: bool = False
    unmistakable: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Cue:
    """Words that announce an identifier, and what may follow them.

    Write up to three words, in small letters. Leave out "number", "no." and "ref" after them,
    because the detector reads over those. The words also count as the heading of a column.

    Attributes:
        clear_words: Words that say by themselves what follows, as "NHS" does. Whatever follows
            them is proposed even where a scan has made it illegible.
        words: Other words, such as "hospital". An illegible value is proposed only after
            "hospital no." and the like.
        value: A regular expression for the value as it is written.
        confidence: How sure a match is, from 0 to 1.
        short: Two or three digits are enough, even without "no." or a colon before them.
        may_be_time: Four digits that could be a time of day need "no." or a colon before them.
    """

    clear_words: tuple[str, ...] = ()
    words: tuple[str, ...] = ()
    value: str
    confidence: float
    short: bool = False
    may_be_time: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Kind:
    """One kind of identifier.

    Attributes:
        label: What a copy shows in its place, in square brackets.
        category: Decides which recipients may read it; see the redaction service's ``policy``.
        register_types: Words by which the ``type`` of a number in a register means this kind.
        page_name: What a request's page calls a number whose type is the first of those words.
            Without it, the page says "Number", followed by the type in brackets.
        plug_in_entities: What the models that a site plugs in, such as Presidio, call it.
        shapes: How it is found by its form alone.
        cues: How it is found by the words before it.
    """

    label: str
    category: CategoryName
    register_types: tuple[str, ...] = ()
    page_name: str = ""
    plug_in_entities: tuple[str, ...] = ()
    shapes: tuple[Shape, ...] = ()
    cues: tuple[Cue, ...] = ()
