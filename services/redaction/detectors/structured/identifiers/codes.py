"""Long codes that no rule has a name for, or of which one knew only a piece.

Every system numbers its records in its own way: "60-118-427", "LS.26.0771.AK", "1a00.1e32.a653".
So many figures in one word are somebody's number, unless they are days, hours or a range.
"""

import re
from collections.abc import Iterable, Iterator

from services.redaction.detectors.scoring.allow_list import public_ranges
from services.redaction.detectors.structured.identifiers.decimals import is_computed
from services.redaction.detectors.structured.identifiers.illegible import covered
from services.redaction.detectors.text.windows import from_first
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span

NAME = "codes"
_PIECE = r"(?:[A-Z]{1,5}|[A-Za-z]{0,4}[0-9][A-Za-z0-9]{0,24}+)(?![A-Za-z0-9])"
_FROM_FIGURE = re.compile(rf"[0-9][A-Za-z0-9]{{0,24}}+(?>[-/._]{_PIECE}){{1,12}}+(?!:[0-9])")
_LED = re.compile(r"(?<![A-Za-z0-9])(?:[A-Z]{1,5}[-/._]){0,2}[A-Za-z]{0,4}\Z")
# what a narrow cell shows of a number or a day: "07700 9...", "04/05/2..."
_CUT_OFF = re.compile(r"[0-9](?:[ /-]?[0-9]){4,12}(?=[ /-]?\.\.\.(?!\.))")
_FIGURE = re.compile(r"[0-9]")
_CUT = re.compile(r"[-/._]")
_HOUR = r"(?:[01]?\d|2[0-4])[.:]?[0-5]\d(?:[ap]m|hrs)?"
_DAY = r"\d{1,2}[/.]\d{1,2}(?:[/.](?:\d\d){1,2})?"
# Hours, days or years from and to; amounts, versions; what is counted up in steps.
_NO_CODE = re.compile(
    rf"{_HOUR}(?:[-/]{_HOUR})+|{_DAY}(?:-{_DAY})?|(?:(?:1[6-9]|20)\d\d[-/]?)+(?:\d\d)?|\d+(?:\.\d{{1,3}})?(?:[-/]\d+\.\d{{1,3}})*[a-z]*"
    r"|\d{2,3}/\d{2,3}-\d{2,3}/\d{2,3}|\d{1,3}(?:\.\d{1,3})+|\d+0-\d+0[a-z]*|\d{1,3}[a-z]*(?:[-/]\d{1,3}[a-z]*)+(?<!\d{3})|\d{2,4}/\d{1,4}/(?:EC|EU|EEC)"
)
_FEWEST, _FEWEST_IN_TWO = 6, 8  # figures in a code of three pieces or more, and of two
_OPEN = 2  # figures left open that are worth a proposal


class CodeDetector:
    """Proposes the whole of a code of which the rules before it left figures open."""

    name = NAME

    def find(self, text: str, register: Register) -> Iterable[Span]:
        """Spans for a text in which nothing else was found."""
        return self.follow(text, register, ())

    def follow(self, text: str, register: Register, found: Iterable[Span]) -> Iterator[Span]:  # noqa: ARG002 - by shape alone
        """Spans for codes that ``found`` does not cover, in folded text."""
        taken = b""
        for start, end in _codes(text):
            taken = taken or covered(len(text), found)
            left = sum(not taken[figure.start()] for figure in _FIGURE.finditer(text, start, end))
            if (
                left >= _OPEN
                and text[start - 1 : start] not in {"£", "$", "€"}
                and not public_ranges(text).holds(start)
            ):
                yield Span(
                    start, end, Category.CASE_NUMBER, "reference", Reason.DIRECT_ID, NAME, 0.4
                )


def _codes(text: str) -> Iterator[tuple[int, int]]:
    for code in from_first(_FROM_FIGURE, text):
        led = _LED.search(text, max(0, code.start() - 16), code.start())
        if led and _is_code(text[led.start() : code.end()]) and not is_computed(text, *code.span()):
            yield led.start(), code.end()
    for cut in from_first(_CUT_OFF, text) if "..." in text else ():
        yield cut.span()


def _is_code(word: str) -> bool:
    fewest = _FEWEST if len(_CUT.findall(word)) > 1 else _FEWEST_IN_TWO
    return len(_FIGURE.findall(word)) >= fewest and _NO_CODE.fullmatch(word) is None
