"""Takes back guesses that name nobody: placeholders, acronyms, form words, another language.

The rules and the small model take an unknown word for a name. Here its shape or its sentence shows
what else it is. Register values, identifiers, dates and addresses never pass through this.
"""

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence

from services.redaction.detectors.scoring import context
from services.redaction.detectors.scoring.function_names import is_function_word
from services.redaction.detectors.scoring.language import WORD, foreign_sentences
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import listed, ordinary, surname_word
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.function_words import POLITE_YOU, WELSH
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import SURNAMES, WORD_NAMES
from services.redaction.domain.detection.overlap import PEOPLE, moved
from services.redaction.domain.names.person_names import PARTICLES
from services.redaction.domain.register.typed_values import is_lead_in
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.date_names import SHORT_MONTH
from shared.text.folding import fold

_GUESSED = PEOPLE | {Category.PLACE, Category.ORGANISATION, Category.TRAIT, Category.EVENT}
_NAMES = GIVEN_NAMES | WORD_NAMES | SURNAMES
_DOUBTFUL = 0.6  # from here on something beside the word speaks for a name
_FAINT = 0.45
_REACH = 80
_MASK = r"(?:DD|MM|MMM|YY|YYYY|HH|SS)"
_FORMAT = re.compile(
    rf"(?i)(?<![a-z])(?:{_MASK}(?:[ \t/.:|-]{{0,3}}{_MASK})+|YYYY|X{{4,}})(?![a-z])"
)
_FIELD = re.compile(r"[A-Za-z]+(?:_[A-Za-z]+)+")
_BRACED = re.compile(r"(?:\{\{?|<<|\u00ab) ?\Z")
_ADDRESS = re.compile(
    r"(?:His|Her|Your|Their) (?:Royal )?(?:Majest|Highness|Excellenc|Worship|Lordship|Ladyship)\w*"
    r"|Sir(?:/| or )Madam"
)
_CAPITALS = re.compile(r"[A-Z]{3,5}s?")
_SAYABLE = re.compile(r"(?:[^AEIOUY]{0,2}[AEIOUY]+)+[^AEIOUY]{0,2}")
_INITIALS = 3  # letters at most
_LONGEST = 24  # letters of a compound
_HALF = 4  # letters of each word of a compound
_PIECE = re.compile(r"\S*\d\S*|[^\W\d_]+(?:['-][^\W\d_]+)*")
_CYRILLIC = re.compile(r"[\u0400-\u04ff]")
_CYRILLIC_REST = re.compile(rf"(?<=[A-Za-z]){_CYRILLIC.pattern}[^\W\d_]*")
_POLITE_YOU = frozenset(fold(word.title()).text for word in POLITE_YOU)
_WEEKDAY = re.compile(
    r"(?i)(?<![a-z])(?:mon|tues?|weds?|thu(?:rs?)?|fri|sat|sun)"
    rf"(?=\.?,? \d\d?(?:(?:st|nd|rd|th)? (?:{SHORT_MONTH})|/\d))"
)
_FILE_TYPE = re.compile(r"(?<=[-_]\d\d\.)[a-z]{3,4}(?![\w'])")  # after a time stamp
_LEADS = re.compile(r"([^\W\d_]+)[ ]\Z")


def without_false_names(text: str, spans: Iterable[Span]) -> list[Span]:
    """The guesses that may name somebody, each cut to its names where it is not in English."""
    if not text.isascii():
        spans = [_whole(text, span) for span in spans]
    left = [span for span in spans if not (span.category in PEOPLE and _is_nobody(text, span))]
    left = [_relabel_organisation(text, span) for span in left]
    foreign = foreign_sentences(text) if left else []
    if not foreign:
        return left
    language = _Foreign(text, foreign)
    return [piece for span in left for piece in language.names_in(span)]


def _relabel_organisation(text: str, span: Span) -> Span:
    """A guessed person as an organisation, if the name ends as an organisation's does."""
    if span.entry or span.category not in PEOPLE:
        return span
    words = text[span.start : span.end].lower().split()
    if not words[1:] or words[-1] not in heads.BODIES or words[0].rstrip(".") in TITLES:
        return span
    surname = words[-1] in _NAMES or not ordinary(words[-1])  # "Hall", "Church"
    if surname and (not words[2:] or words[0] in GIVEN_NAMES or not all(map(ordinary, words))):
        return span
    return span._replace(
        category=Category.ORGANISATION, label="Organisation", reason=Reason.QUASI_ID
    )


def _are_options(words: Sequence[str]) -> bool:
    """Whether capitalised words are a form's answers: everyday words, one of them nobody's name."""
    low = [word.lower() for word in words]
    everyday = all(listed(word) and word not in GIVEN_NAMES and word not in TITLES for word in low)
    return bool(words[2:]) and everyday and all(map(str.istitle, words)) and _is_plain(low[1])


def _whole(text: str, span: Span) -> Span:
    """A name to the end of its word: folding makes only some Cyrillic letters Latin ones."""
    rest = _CYRILLIC_REST.match(text, span.end) if span.category in PEOPLE else None
    return moved(span, span.start, rest.end()) if rest else span


def _is_nobody(text: str, span: Span) -> bool:  # noqa: PLR0911 - one line a reading
    start, end = span.start, span.end
    if span.entry:
        return False
    value = text[start:end]
    if _FIELD.fullmatch(value):
        return _is_field(value, braced=bool(_BRACED.search(text, max(0, start - 3), start)))
    if _within(_FORMAT, text, start, end) or _is_small_word(text, start, end):
        return True
    if _within(_ADDRESS, text, start, start + 1):
        return all(map(_is_plain, value.lower().split()[1:]))
    if span.confidence >= _DOUBTFUL:
        return False
    if is_lead_in(value):
        return True
    if _is_somebody(text, start, end):
        return False
    if _are_options(value.split()) or (value in context.VERBS and value not in _NAMES):
        return True
    if _CAPITALS.fullmatch(value):
        return _is_acronym(text, start, value)
    opens = context.opens_sentence(*context.before(text, start))
    goes_on = context.after(text, end)[1].islower()
    return span.confidence < _FAINT and opens and goes_on and _is_compound(value.lower())


def _is_small_word(text: str, start: int, end: int) -> bool:
    """Whether it is a file's extension, the weekday of a date, or a function word."""
    word = text[start:end]
    if not word.isalpha():
        return False
    if _FILE_TYPE.match(text, start):
        return word not in _NAMES
    if _WEEKDAY.match(text, start):
        return not _is_somebody(text, start, end)
    return word.istitle() and is_function_word(text, start, end)


def _within(pattern: re.Pattern[str], text: str, start: int, end: int) -> bool:
    near = pattern.finditer(text, max(0, start - 16), end + 16)
    return any(found.start() <= start and end <= found.end() for found in near)


def _is_plain(word: str) -> bool:
    return ordinary(word) and word not in _NAMES


def _is_field(value: str, *, braced: bool) -> bool:
    """Whether it is what a template calls a field ("date_of_birth"), not "notes_on_brown"."""
    parts = value.lower().split("_")
    if any(part in GIVEN_NAMES and not ordinary(part) for part in parts):
        return False
    plain = all(ordinary(part) or part.upper() in ACRONYMS for part in parts)
    return plain and (braced or not any(map(surname_word, parts)))


def _is_somebody(text: str, start: int, end: int) -> bool:
    """Whether it acts, owns, or follows what follows only for a person."""
    prior = context.before(text, start)[0].lower().rstrip(".")
    then = context.after(text, end)[1]
    led = prior in context.BEFORE_PERSON or prior in cues.KIN or prior in TITLES
    return led or then in context.VERBS or text.startswith("'s", end)


def _is_acronym(text: str, start: int, value: str) -> bool:
    """Whether capitals are a thing: it is counted, has an article, or spells the words before."""
    if value.lower() in _NAMES or value.rstrip("s").lower() in _NAMES:
        return False
    prior, marks = context.before(text, start)
    if marks == " (":
        words = WORD.findall(text, max(0, start - _REACH), start)
        spelt = [word for word in words if word[0].isupper()][-len(value) :]
        plain = all(_is_plain(word.lower()) for word in spelt)
        return plain and "".join(word[0] for word in spelt) == value
    led = marks == " " and prior in {"the", "a", "an", "The", "An"}
    letters = value.rstrip("s")
    return (led or letters != value or len(letters) > _INITIALS) and not _SAYABLE.fullmatch(letters)


def _is_compound(word: str) -> bool:
    """Whether it is two everyday words, neither of them a name: "textphone", not "blackwood"."""
    cuts = ((word[:at], word[at:]) for at in range(_HALF, len(word) - _HALF + 1))
    plain = (all(listed(half) and half not in _NAMES for half in cut) for cut in cuts)
    return len(word) <= _LONGEST and word not in _NAMES and any(plain)


class _Foreign:
    """The sentences of a text that are not English. Only a capital or a known name tells there."""

    def __init__(self, text: str, sentences: Sequence[tuple[int, int]]) -> None:
        self.text, self.sentences = text, sentences
        self.starts = [start for start, _ in sentences]
        self.inside = {
            word.group()
            for start, end in sentences
            for word in WORD.finditer(text, start + 1, end)
            if word.group()[0].isupper()
        }

    def names_in(self, span: Span) -> Iterator[Span]:
        """The span, or its rows of words that may be names."""
        if span.entry or span.category not in _GUESSED:
            yield span
            return
        pieces = list(_PIECE.finditer(self.text, span.start, span.end))
        named = [self._may_be_name(piece) for piece in pieces]
        if all(named):
            yield span
            return
        row: list[re.Match[str]] = []
        for piece, name in zip(pieces, named, strict=True):
            if name:
                row.append(piece)
            elif row and piece.group() not in PARTICLES:
                yield moved(span, row[0].start(), row[-1].end())
                row = []
        if row:
            yield moved(span, row[0].start(), row[-1].end())

    def _may_be_name(self, piece: re.Match[str]) -> bool:
        at = bisect_right(self.starts, piece.start()) - 1
        if at < 0 or piece.start() >= self.sentences[at][1]:
            return True
        word, first = piece.group(), self.starts[at]
        if word in _POLITE_YOU and _CYRILLIC.search(self.text, first, self.sentences[at][1]):
            return False
        if any(map(str.isdigit, word)) or not (word[0].isupper() or word.islower()):
            return True
        if word.islower():
            lead = _LEADS.search(self.text, max(first, piece.start() - 24), piece.start())
            after_given = lead is not None and lead[1].islower() and _is_given(lead[1])
            bare = self.text[first].islower()
            surname = after_given and len(word) > _HALF - 1 and word not in WELSH
            return surname or (_is_given(word) and (bare or len(word) > _HALF))
        if piece.start() > first or word in self.inside:
            return True
        # A sentence's first word has its capital anyway.
        low = word.lower().partition("'")[0]
        marks, then = context.after(self.text, piece.end())
        leads = marks == " " and then[:1].isupper() and then.lower() not in GIVEN_NAMES | TITLES
        return low not in WELSH and (low in _NAMES or low in TITLES or leads)


def _is_given(word: str) -> bool:
    return word in GIVEN_NAMES and word not in WELSH and not ordinary(word)
