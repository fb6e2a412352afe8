"""Sets the lines of a typed page as type.

An untouched word stands where it stood, stretched to the width that it had. A touched segment is
set afresh, in natural widths, from a start that says nothing of what is hidden (``strip_places``).
Underlines, strikes and highlights are drawn along their words, wherever those now stand.
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from operator import add, attrgetter
from statistics import median

from services.redaction.domain.detection.page_remarks import is_note, list_comment_places
from services.redaction.domain.reading.model import Page, Reading, Word
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.reading.recognised import overlaps
from services.redaction.domain.reading.typed_page import Decoration, Run, Substitute, TypedWords
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.drawing.ink import Shades
from services.redaction.editions.pages.lines.label_key import LabelKey
from services.redaction.editions.pages.lines.segments import Item, Segment, Stops, written
from services.redaction.editions.pages.lines.strip_places import (
    LEGIBLE,
    Strip,
    Surroundings,
    _keep_in_columns,
    setting,
    strips_of,
    usual_size,
)
from services.redaction.editions.pages.typed.fillers import find_shared_ends, shorten_fillers
from services.redaction.editions.pages.typed.ground_room import find_sign_before, measure_room
from services.redaction.editions.pages.typed.pieces import (
    BLACK,
    Bar,
    NotTypeset,
    Piece,
    Type,
    measure,
)
from services.redaction.editions.pdfs.writer import Placed
from services.redaction.editions.typeset.content import bracketed
from services.redaction.imaging.font_subsets import PLAIN_FACE

_NARROWEST = 0.85  # of their width: letters are squeezed so far before they are set smaller
_LEAST_FIT = 0.7  # of its width: a line that must shrink further gets letters for its labels
_STRETCHES = 0.7, 1.2  # within which a substitute follows the width of a source's font
_THINNEST, _WIDEST = 0.3, 1.4  # of its natural width: how far a word is fitted to the source's
_OFF_WALL = 1.5  # points that words keep from whatever is in the ground
_NOTE_WIDTH = 0.5  # points: a reader's note is invisible, and stands in the space between words
_SAME_LINE = 0.5  # ems between the base lines of words that would run into each other
_THIN = 0.3  # ems: a thicker decoration is a highlight
_LIGHT = 160  # the level above which black can be read on a colour's green


@dataclass(slots=True)
class _Token:
    """A label, a note or some letters of a touched segment, before it has a place."""

    text: str
    at: int
    is_glued: bool
    base: float
    size: float
    look: Substitute
    colour: int = BLACK
    decorations: tuple[Decoration, ...] = ()
    is_label: bool = False
    is_note: bool = False
    letter: str = ""

    @property
    def width(self) -> float:
        if self.is_note:
            return _NOTE_WIDTH
        return measure(self.letter or self.text, self.look.face, self.size) * self.look.stretch

    @property
    def gap(self) -> float:
        """The space before it."""
        if self.is_glued or self.is_note:
            return 0.0
        return measure(" ", self.look.face, self.size) * self.look.stretch


@dataclass(frozen=True, slots=True)
class PageWords:
    """A page of a reading, with the look of the words that are not in its ground."""

    reading: Reading
    page: Page
    runs: TypedWords
    substitutes: Sequence[Substitute]


class LineSetter:
    """Adds the typed segments of one page to its ``Type``. Raises NotTypeset where it cannot."""

    def __init__(
        self, words: PageWords, replacements: Sequence[Replacement], key: LabelKey, made: Type
    ) -> None:
        self._page, self._text, self._runs = words.page, words.reading.text, words.runs
        self._notes = list_notes(words.reading)
        self._substitutes = words.substitutes
        self._replacements, self._key, self._made = replacements, key, made
        self._extents: list[Piece] = []  # of each segment that is set, as one piece
        self._row_ends: dict[int, float] = {}

    def set_lines(
        self, lines: Sequence[Sequence[Segment]], stops: Stops, ground: Shades, scale: float
    ) -> None:
        """Set all segments but those that were recognised in the ground."""
        lines = [list(map(shorten_fillers, line)) for line in lines]
        typed = [segment for line in lines for segment in line if not segment.recognised]
        untouched = [segment for segment in typed if segment.items is None]
        for segment in typed:
            if any(segment.notes.values()):
                raise NotTypeset("word-partly-covered")
        for segment in untouched:
            self._set_in_place(segment)
        if len(untouched) == len(typed):
            return

        self._row_ends = find_shared_ends(typed, self._text, self._runs, self._substitutes)
        margin = max((segment.x1 for segment in untouched), default=self._page.width)
        sizes = {run.size for segment in typed for run in self._list_staying(segment)}
        beside = Surroundings(lines, stops, self._page.source)
        for strip in _keep_in_columns(self._place_strips(lines, typed, beside), untouched):
            runs = self._list_runs(strip.segment)
            if runs and strip.items:
                main = max(runs, key=attrgetter("size"))
                room = measure_room(ground, scale, strip.segment, main.base, main.size)
                sign = find_sign_before(ground, scale, strip.segment, main.base, main.size)
                self._refuse_floating_sign(strip, sign, beside)
                self._set_again(strip, list(self._list_tokens(strip, runs, sizes)), room, margin)
            elif strip.items:
                self._label_comment(strip, ground, scale)
            elif runs and not all(
                word.start in strip.segment.notes for word in strip.segment.words
            ):
                # Nothing is set, but a line under the rest of a name would still tell its length.
                measure_room(ground, scale, strip.segment, runs[0].base, runs[0].size)

    def _label_comment(self, strip: Strip, ground: Shades, scale: float) -> None:
        """Set the label of a comment that stands alone, just after the place of its icon."""
        icon, *other_words = strip.segment.words
        is_comment = bool(list_comment_places(self._text, [(icon.start, icon.end)]))
        if other_words or not is_comment:
            raise NotTypeset("note-alone-replaced")
        start, base, size = icon.x1 + _OFF_WALL, strip.base, strip.label_size
        after_icon = Segment((icon._replace(x0=start, x1=start + size),), None)
        _, end = measure_room(ground, scale, after_icon, base, size)
        text, plain = bracketed(strip.items[0].text), Substitute(PLAIN_FACE, 1.0)
        label = _Token(
            text, icon.start, is_glued=False, base=base, size=size, look=plain, is_label=True
        )
        self._set_again(replace(strip, start=start, anchor=None), [label], (start, end), start)

    def _refuse_floating_sign(self, strip: Strip, sign: float | None, beside: Surroundings) -> None:
        """The bullet of a line that is centred or set to the right tells that line's length."""
        segment = strip.segment
        wall, _ = segment.walls
        if sign is None or beside.stops.several(segment.x0) or (wall and wall > sign - _OFF_WALL):
            return
        first, *others = segment.words
        with_sign = replace(segment, words=(first._replace(x0=sign), *others))
        unplaced = replace(strip, segment=with_sign, anchor=None)
        if beside.align(unplaced, [with_sign], self._page.width).anchor:
            raise NotTypeset("sign-moves-with-words")

    def _place_strips(
        self, lines: Sequence[Sequence[Segment]], typed: Sequence[Segment], beside: Surroundings
    ) -> list[Strip]:
        page, text, stops = self._page, self._text, beside.stops
        heights = [w.y1 - w.y0 for segment in typed if segment.items is None for w in segment.words]
        usual = median(heights or [12.0])
        em = usual_size(typed, usual, page.source, text)
        strips = []
        for line in lines:
            touched = [s for s in line if s.items is not None and not s.recognised]
            if not touched:
                continue
            line_at = setting(line, beside.size_at(line, em, text), page.source, text)
            row = beside.of(line, line_at)
            own = [
                s for s in strips_of(row, stops, usual, page.width, line_at) if s.segment in line
            ]
            if len(own) < len(touched):
                raise NotTypeset("line-not-level")
            strips += [beside.align(strip, row, page.width) for strip in own]
        return strips

    def _list_staying(self, segment: Segment) -> Iterator[Run]:
        words = segment.words if segment.items is None else [item.word for item in segment.items]
        for word in words:
            if word is not None and word.start not in segment.notes:
                yield from self._runs.get(word.start, ())

    def _list_runs(self, segment: Segment) -> list[Run]:
        """Return the runs of a touched segment, none of whose words may be in the ground."""
        if segment.names_a_ring:
            raise NotTypeset("ring")
        runs: list[Run] = []
        for word in segment.words:
            if word.start in self._runs:
                runs += self._runs[word.start]
            elif not is_note(word, self._notes) and word.start not in segment.notes:
                raise NotTypeset("word-in-ground")
        return runs

    def set_blank(self, word: Word) -> None:
        """Set a run of underscores on which an answer stands. It takes no room from that."""
        self._set_in_place(Segment((word,), None))
        self._extents.pop()

    def _set_in_place(self, segment: Segment) -> None:
        shown = [word for word in segment.words if word.start not in segment.notes]
        decorated: list[tuple[Piece, tuple[Decoration, ...]]] = []
        top, bottom = segment.height
        pen = segment.x0 - _NOTE_WIDTH
        for word in shown:
            if word.start not in self._runs:
                is_inkless = is_note(word, self._notes)
                x0, x1 = (pen, pen + _NOTE_WIDTH) if is_inkless else (word.x0, word.x1)
                said = written(self._text, word)
                if said == "]" and is_inkless:
                    self._remove_last_space()
                self._made.add_invisible(Placed(said, x0, top, x1, bottom, word.start))
                pen = x1
                continue
            for run in self._runs[word.start]:
                text = self._spell(run.start, run.end) + " " * self._is_spaced(run, word)
                face = self._substitutes[run.font].face
                natural = measure(text.rstrip(), face, run.size)
                end = run.x0 + min(max(run.x1 - run.x0, _THINNEST * natural), _WIDEST * natural)
                piece = Piece(text, run.x0, end, run.base, run.size, run.start, face, run.colour)
                self._made.pieces.append(piece)
                decorated.append((piece, run.decorations))
                pen = run.x1
        if decorated:
            self._finish_segment(decorated)

    def _spell(self, start: int, end: int) -> str:
        return self._text[start:end].replace("\u00ad", "-")

    def _is_spaced(self, run: Run, word: Word) -> bool:
        """A word that a hyphen divides goes on in the next line."""
        return run.end == word.end and not self._goes_on(word)

    def _goes_on(self, word: Word) -> bool:
        return (
            self._spell(word.end - 1, word.end) == "-"
            and self._text[word.end : word.end + 1].isalnum()
        )

    def _remove_last_space(self) -> None:
        if pieces := self._made.pieces:
            pieces[-1] = pieces[-1]._replace(text=pieces[-1].text.rstrip())

    def _list_tokens(
        self, strip: Strip, runs: Sequence[Run], sizes: set[float]
    ) -> Iterator[_Token]:
        for item in strip.items:
            if item.label:
                yield self._make_label(item, strip, runs, sizes)
            elif overlaps(self._notes, item.at, item.at + 1):
                plain = Substitute(PLAIN_FACE, 1.0)
                yield _Token(
                    item.text, item.at, item.glued, strip.base, strip.size, plain, is_note=True
                )
            else:
                end = item.at + len(item.text)
                for run in (run for run in runs if run.start < end and item.at < run.end):
                    start = max(run.start, item.at)
                    base, size = (run.base, run.size) if item.word else _borrow(run, strip, sizes)
                    yield _Token(
                        self._spell(start, min(run.end, end)),
                        start,
                        is_glued=item.glued or start > item.at,
                        base=base,
                        size=size,
                        look=self._choose_look(run),
                        colour=run.colour,
                        decorations=_resize(run, size),
                    )

    def _make_label(
        self, item: Item, strip: Strip, runs: Sequence[Run], sizes: set[float]
    ) -> _Token:
        number = bisect_right(self._replacements, item.at, key=attrgetter("start")) - 1
        replaced = self._replacements[number]
        hidden = [run for run in runs if run.start < replaced.end and replaced.start < run.end]
        decorations = {run.decorations for run in hidden}
        if len(decorations) > 1:  # A label cannot say that only a part of a name was struck out.
            raise NotTypeset("name-partly-marked")
        first = (hidden or runs)[0]
        base, size = _borrow(first, strip, sizes)
        return _Token(
            bracketed(item.text),
            item.at,
            is_glued=item.glued,
            base=base,
            size=max(size, LEGIBLE),
            look=self._choose_look(first),
            decorations=_resize(first, size) if hidden else (),
            is_label=True,
        )

    def _choose_look(self, run: Run) -> Substitute:
        face, stretch = self._substitutes[run.font]
        narrowest, widest = _STRETCHES
        return Substitute(face, min(max(stretch, narrowest), widest))

    def _set_again(
        self, strip: Strip, tokens: list[_Token], room: tuple[float, float], margin: float
    ) -> None:
        start = room[0] + _OFF_WALL if room[0] > strip.start else strip.start
        limit = min(strip.limit, room[1] - _OFF_WALL)
        fit = self._fit(tokens, limit - start)
        if start < margin:
            # A label is often longer than its name. A little squeezing keeps the margin.
            fit = min(fit, max((margin - start) / _measure_line(tokens), _NARROWEST))
        shrink = min(fit / _NARROWEST, 1.0)

        x = start
        if strip.anchor:
            place, share = strip.anchor
            width = fit * _measure_line(tokens)
            x = max(start, min(place - share * width, limit - width))

        decorated = []
        gaps, widths = [token.gap for token in tokens], [token.width for token in tokens]
        for number, token in enumerate(tokens):
            x += fit * gaps[number] if number else 0
            is_last = number == len(tokens) - 1
            last_word = strip.items[-1].word
            runs_on = (
                bool(last_word and self._goes_on(last_word))
                if is_last
                else tokens[number + 1].is_glued
            )
            text, end = token.text, x + fit * widths[number]
            if self._row_ends and not strip.anchor:
                rest = fit * sum(map(add, gaps[number + 1 :], widths[number + 1 :]))
                text, end = self._refill(token, end, limit - rest)
            text, size = text if runs_on else f"{text} ", round(shrink * token.size, 2)
            face = "" if token.is_note else token.look.face
            piece = Piece(text, x, end, token.base, size, token.at, face, token.colour)
            if token.is_label:
                self._made.add_label(piece, token.letter, has_plate=not _is_highlighted(token))
            else:
                self._made.pieces.append(piece)
            if not token.is_note:
                decorated.append((piece, token.decorations))
            x = end
        if decorated:
            self._refuse_overlap(decorated[0][0]._replace(x1=x))
            self._finish_segment(decorated)

    def _refill(self, token: _Token, end: float, limit: float) -> tuple[str, float]:
        """Return a token's text and end, with its row of fillers run on to a shared place."""
        place = self._row_ends.get(token.at + len(token.text))
        if place is None or token.is_label or token.is_note or not end < place <= limit:
            return token.text, end
        filler = token.text[-1]
        count = round((place - end) / replace(token, text=filler).width)
        return token.text + filler * count, place if count else end

    def _fit(self, tokens: Sequence[_Token], room: float) -> float:
        """Give letters to the longest labels until the line can be read; return how it shrinks."""
        labels = sorted((token for token in tokens if token.is_label), key=attrgetter("width"))
        largest = max(token.size for token in tokens)
        size = min((label.size for label in labels), default=largest)
        legible = _NARROWEST * min(LEGIBLE / size, 1.0)
        while (fit := room / _measure_line(tokens)) < max(legible, _LEAST_FIT) and labels:
            longest = labels.pop()
            if (letter := self._key.abbreviate(longest.text)) != longest.text:
                longest.letter = letter
        if fit < legible:
            raise NotTypeset("no-room")
        return min(fit, 1.0)

    def _refuse_overlap(self, line: Piece) -> None:
        for other in self._extents:
            is_level = abs(other.base - line.base) < _SAME_LINE * max(other.size, line.size)
            if is_level and other.x0 < line.x1 and line.x0 < other.x1:
                raise NotTypeset("words-overlap")

    def _finish_segment(self, decorated: Sequence[tuple[Piece, tuple[Decoration, ...]]]) -> None:
        """Note the room that a segment takes, and draw its decorations over the spaces too."""
        self._extents.append(decorated[0][0]._replace(x1=decorated[-1][0].x1))
        bars = self._made.bars
        open_bars: dict[Decoration, int] = {}
        for piece, decorations in decorated:
            continued = {}
            for decoration in decorations:
                number = open_bars.get(decoration)
                if number is not None and piece.x0 - bars[number].x1 < piece.size:
                    bars[number] = bars[number]._replace(x1=piece.x1)
                else:
                    number = len(bars)
                    top, bottom = piece.base + decoration.top, piece.base + decoration.bottom
                    bars.append(Bar(piece.x0, top, piece.x1, bottom, decoration.colour))
                continued[decoration] = number
            open_bars = continued


def _borrow(hidden: Run, strip: Strip, sizes: set[float]) -> tuple[float, float]:
    """Return the base line and the size for what stands in place of hidden letters.

    A form shrinks a long answer to fit its field. So a size counts only if words that stay have it.
    """
    return (hidden.base, hidden.size) if hidden.size in sizes else (strip.base, strip.size)


def _resize(run: Run, size: float) -> tuple[Decoration, ...]:
    """Return a run's decorations as they are for letters of another size."""
    scale = size / run.size
    return tuple(
        Decoration(scale * top, scale * bottom, colour) for top, bottom, colour in run.decorations
    )


def _measure_line(tokens: Sequence[_Token]) -> float:
    return sum(token.gap + token.width for token in tokens) - tokens[0].gap


def _is_highlighted(label: _Token) -> bool:
    """Return whether a label stands on a highlight that is light enough to serve as its plate."""
    return any(
        bottom - top > _THIN * label.size and colour.to_bytes(3)[1] > _LIGHT
        for top, bottom, colour in label.decorations
    )
