"""Looks for needles in one view of a file: a piece of text and how far its words can be trusted."""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import chain
from urllib.parse import unquote

from services.redaction.proof.fold import (
    Token,
    Tokens,
    as_written,
    camel_parts,
    in_batches,
    plain,
    spaced,
    tight,
)
from services.redaction.proof.registered.glued import spelled_in
from services.redaction.proof.registered.initials import (
    is_chance_phrase,
    is_chance_run,
    is_possessive,
)
from services.redaction.proof.registered.kept import Decided, Kept
from services.redaction.proof.registered.matcher import RAW_FROM, Matcher
from services.redaction.proof.registered.needles import GLUED_FROM, Needle, Needles
from services.redaction.proof.registered.spelt import find_dictated
from services.redaction.proof.registered.wordlike import plainly_a_word

_HANDLE = re.compile(r"[@_/\\#.&=?]|\d|[a-z][A-Z]")
_EDGES = ".,;:!?()[]{}<>'\"/"
_SPELLED = re.compile(r"(?<![^\W_])[^\W_](?:[\s.\-][^\W_]){3,}(?![^\W_])")
_ISO_DAY = re.compile(r"(\d{4})-(\d\d)-(\d\d)")
_NOTE = re.compile(r"\d(?:(?<=[A-Za-z]{4}\d)|(?<=[/.-]\d{5}))\d?(?![^\W_])")
_NOTED_DAY = re.compile(r"(?<!\d)\d\d[/.-]\d\d[/.-]\d{4}$")
_NOTED_WORD = re.compile(r"(?<![^\W_])[A-Za-z]{4}$")  # longer names are found inside words
_LONG = 1 << 20  # characters of a view whose forms are not worth their memory afterwards
_NOTED_REACH = 11  # characters of a day, and one before it
_ESCAPED = re.compile(r"%[2-7][0-9A-Fa-f]")
_BROKEN = re.compile(r"(?<![^\W\d_])([^\W\d_]{1,60})[ ]?[\n\t]+[ ]?([^\W\d_]{1,60})")


@dataclass(frozen=True, slots=True)
class View:
    """A text found in a file: where, on which page, and how to read it.

    ``raw``: bytes of unknown meaning, so only forms of six characters and more count.
    ``glued``: word boundaries cannot be trusted, so name parts count inside words.
    ``cells``: from a table, so a lone number may be a date.
    ``syntax``: a file format's own text, whose coordinates, sizes and ids spell short numbers.
    ``seams``: pairs of texts that follow one another down a column, but not in ``text``.
    """

    place: str
    text: str
    page: int | None = None
    raw: bool = False
    glued: bool = False
    cells: bool = False
    syntax: bool = False
    seams: tuple[tuple[str, str], ...] = ()


def as_syntax(views: Iterable[View]) -> Iterator[View]:
    """The same views, marked as a file format's own text."""
    return (replace(view, syntax=True) for view in views)


def made_ready(needles: Needles, kept: Sequence[Kept] = ()) -> Matcher:
    """The needles ready for many views, with the mentions that a person decided to keep."""
    ready = Matcher(needles)
    ready.decided = Decided(kept, partial(_forms, ready))
    return ready


def search(needles: Needles | Matcher, view: View, *, every: bool = False) -> Iterator[Needle]:
    """Every needle this view holds, each at most once; kept mentions only with ``every``."""
    ready = needles if isinstance(needles, Matcher) else Matcher(needles)
    folded = plain(view.text)
    found = _once(ready, view, folded)
    if found and ready.decided is not None and not every:
        excused, left = ready.decided.excused({form for _, _, form in found}, folded)
        excused -= {form for _, _, form in _once(ready, view, left)} if excused else set()
        found = {key: needle for key, needle in found.items() if key[2] not in excused}
    if len(folded) > _LONG:
        ready.forget()
    yield from found.values()


def _once(ready: Matcher, view: View, folded: str) -> dict[tuple[int, str, str], Needle]:
    seen: dict[tuple[int, str, str], Needle] = {}
    for needle in _all(ready, view, folded):
        if not (view.raw and len(needle.form) < RAW_FROM):
            seen.setdefault((needle.entry, needle.kind, needle.form), needle)
    return seen


def _forms(ready: Matcher, text: str) -> tuple[set[str], set[str]]:
    """The forms that a text by itself is, and those it is merely near to."""
    folded = plain(text)
    view = View("kept", text, glued=True, cells=True)
    exact = {needle.form for needle in _exactly(ready, view, folded, spaced(folded))}
    near = {needle.form for needle in ready.near.find(folded, spaced(folded))}
    iso = _ISO_DAY.fullmatch(folded)
    if iso and (int(iso[1]), int(iso[2]), int(iso[3])) not in ready.needles.days:
        swapped = {needle.form for needle in ready.days(folded)}  # with day and month exchanged
        return exact - swapped, near | swapped
    return exact, near


def _all(ready: Matcher, view: View, folded: str) -> Iterator[Needle]:
    standing = spaced(folded)
    yield from _exactly(ready, view, folded, standing)
    if not view.raw:
        yield from ready.near.find(folded, standing)


def _exactly(ready: Matcher, view: View, folded: str, standing: str) -> Iterator[Needle]:
    yield from _find_as_written(ready, view, folded, standing)
    if not (view.raw or view.syntax) and _ESCAPED.search(folded):
        decoded = plain(unquote(unquote(folded)))  # a link inside a link is encoded twice
        yield from _find_as_written(ready, view, decoded, spaced(decoded))


def _find_as_written(ready: Matcher, view: View, folded: str, standing: str) -> Iterator[Needle]:
    needles = ready.needles
    starts, inside = ready.standing(as_written(folded), standing, raw=view.raw)
    if starts:
        phrases = _phrases(needles, folded, Tokens(folded), starts)
        yield from (one for one in phrases if not (view.syntax and _is_number(one)))
    if inside:
        yield from _runs(needles, inside, folded, glued=view.glued)
        yield from _split_words(needles, folded)
    yield from ready.digits(folded, syntax=view.syntax)
    yield from ready.days(folded)
    if not (view.raw or view.syntax):
        yield from _before_notes(ready, folded)
        yield from find_dictated(needles, folded)
        yield from (n for pattern, n in needles.caseless.items() if re.search(pattern, folded))
    if view.cells:
        yield from (n for form, n in needles.serials.items() if f" {form} " in standing)


def _before_notes(ready: Matcher, folded: str) -> Iterator[Needle]:
    """Short names and days of birth with a note's number joined on: "Zuzu6", "21/06/20182"."""
    for note in _NOTE.finditer(folded):
        before = folded[max(0, note.start() - _NOTED_REACH) : note.start()]
        if day := _NOTED_DAY.search(before):
            yield from ready.days(day[0])
        elif word := _NOTED_WORD.search(before):
            known = ready.needles.phrases.get(word[0].lower(), ())
            yield from (
                n for form, n in known if n.kind == "name" and len(form) == 1 and not n.capital
            )


def _is_number(needle: Needle) -> bool:
    return needle.kind in {"identifier", "phone"} and any(map(str.isdigit, needle.form))


def _phrases(
    needles: Needles, folded: str, found: Sequence[Token], starts: Sequence[int]
) -> Iterator[Needle]:
    excused = _excused(needles, found) if needles.allowed else []
    for at in starts:
        token = found[at]
        for form, needle in needles.phrases.get(token.word, ()):
            end = at + len(form)
            if tuple(t.word for t in found[at:end]) != form or _inside(excused, at, end):
                continue
            if needle.capital and not all(found[i].capital for i in range(at, end)):
                continue
            only_initials = needles.hides_only_initials(needle)
            if only_initials and is_chance_phrase(needle, folded, found, at, excused):
                continue
            if is_possessive(needle, needles, folded, found, at):
                continue
            if not (len(form) == 1 and needle.capital and plainly_a_word(folded, found, at)):
                yield needle


def _excused(needles: Needles, found: Sequence[Token]) -> list[tuple[int, int]]:
    ranges = []
    for at, token in enumerate(found):
        for phrase in needles.allowed.get(token.word, ()):
            end = at + len(phrase)
            if tuple(t.word for t in found[at:end]) == phrase:
                ranges.append((at, end))
    return ranges


def _inside(ranges: Sequence[tuple[int, int]], start: int, end: int) -> bool:
    return any(s <= start and end <= e for s, e in ranges)


def _runs(
    needles: Needles, inside: Collection[str], folded: str, *, glued: bool
) -> Iterator[Needle]:
    for needle in (needles.tights[form] for form in inside if form in needles.tights):
        if not (needles.hides_only_initials(needle) and is_chance_run(needle, folded, needles)):
            yield needle
    parts = [
        form
        for form in inside
        if form in needles.glued
        if form not in needles.longer or needles.stands(form, tight(folded))
    ]
    if glued:
        long = (form for form in parts if len(form) >= RAW_FROM)
        yield from (needles.glued[form] for form in long if spelled_in(form, folded))
    if not parts:
        return
    for chunk in _handles(folded):
        pieces = camel_parts(chunk)
        lowered = tight(chunk)
        yield from (
            needles.glued[form] for form in parts if form in pieces or needles.stands(form, lowered)
        )


def _handles(folded: str) -> Iterator[str]:
    """Chunks that look like an address, a handle or a file name rather than a word."""
    for chunk in chain.from_iterable(in_batches(folded)):
        core = chunk.strip(_EDGES)
        if _HANDLE.search(core) and not tight(core).isdigit():
            yield core


def _split_words(needles: Needles, folded: str) -> Iterator[Needle]:
    for hit in _SPELLED.finditer(folded):
        spelled = tight(hit.group())
        yield from (n for form, n in needles.glued.items() if needles.stands(form, spelled))
    at = 0
    while (pair := _BROKEN.search(folded, at)) is not None:
        joined = (pair.group(1) + pair.group(2)).lower()
        if len(joined) >= GLUED_FROM and joined in needles.glued:
            yield needles.glued[joined]
        at = pair.start(2)
