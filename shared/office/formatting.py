"""What the formatting of text says, decided once for Word, sheets, slides, HTML and mail.

A reader works out each run's ``Format`` and calls ``tag_run``; ``describe_runs`` then rewrites the
paragraph. Blacked-out, bold and styled characters are each followed by the signs of
``text_styles``. A mark is also put into words where it picks an answer or is a second voice, and
every highlight and red word is where a copy may show no formatting.
"""

import re
from collections.abc import Iterator
from functools import lru_cache
from itertools import accumulate, groupby
from typing import NamedTuple

from shared.office import colours
from shared.office.colours import BLACK, WHITE, Colour
from shared.office.crossed_out import find_struck
from shared.office.notes import ENDED, NOTED, write_note
from shared.office.text_styles import (
    BLACKED,
    BOLD,
    LOOK_SIGNS,
    STYLE_SIGNS,
    TextStyle,
    make_sign,
    strip_styles,
)

# No characters: Unicode keeps them for a program's own use.
_OPEN, _CLOSE = "\ufdd7", "\ufdd8"
BAR = "\u2588\u2588\u2588"
_BLACKED_OUT = re.compile(rf".{BLACKED}(?: *.{BLACKED})*")
_SPELT = str.maketrans("0123456789", "".join(map(chr, range(0xFDE0, 0xFDEA))))
_LOOKS = re.compile(f"[{LOOK_SIGNS}]")
_SIGNS = re.compile(f"[{LOOK_SIGNS}{NOTED}{ENDED}]")
_NOT_STYLES = re.compile(f"[{BLACKED}{BOLD}{NOTED}{ENDED}]")
_TAGS = re.compile(f"[{_OPEN}{_CLOSE}\ufde0-\ufde9]")
_RUN = re.compile(f"{_OPEN}([\ufde0-\ufde9]+)([^{_OPEN}{_CLOSE}]*){_CLOSE}")
_VISIBLE = re.compile(rf"[^\s\ufdd0-\ufdef{STYLE_SIGNS}]")
_LETTERS = re.compile(f"{_VISIBLE.pattern}+")
ANSWER = re.compile(
    r"yes|no|y|n|n/a|none|low|medium|moderate|standard|high|true|false|(?:dis)?agree|(?:fe)?male"
    r"|unknown|unsure|not known|(?:not )?met|red|amber|green",
    re.IGNORECASE,
)
_WORD = re.compile(r"(?i:n/a\b)|\w+(?:(?:[-'\u2019.@\u2011\u00ad]|(?<=\d)[/:,](?=\d))\w+)*")
_SLASH, _WIDE_GAP = re.compile(r"\s*/\s*"), re.compile(r"\s*\t\s*|\s{3,}")
_ORDINALS = "first second third fourth fifth sixth seventh eighth ninth tenth eleventh".split()
_LONGEST_OPTION, _SHORT_LINE = 5, 12  # words
_ENDS_SENTENCE = re.compile(r"[\s\"')\u2019\u201d\ufdd0-\ufdef]*[.?!]")
_PARTS_ITEMS = re.compile(r"[:?;,/]\s|\t|\s{3}")
_RED, _GREY = "in red", "grey"


class Format(NamedTuple):
    """How a run is shown, after all styles.

    ``ink`` is None where it is automatic. ``ground`` is the colour of the paragraph, cell, shape or
    page, and None where that is not known, as on a picture. ``highlight`` is the run's own ground.
    ``styled`` text has its look from being a heading or a link; ``covered`` text cannot be seen.
    ``size`` is in percent of the file's usual size.
    """

    ink: Colour | None = None
    ground: Colour | None = WHITE
    highlight: Colour | None = None
    bold: bool = False
    underlined: bool = False
    boxed: bool = False
    styled: bool = False
    covered: bool = False
    italic: bool = False
    size: int = 100


class _Meaning(NamedTuple):
    """``note`` names a mark; ``emphasis`` is named only where it picks one of several options.

    ``ink`` is the name of the text's colour; headings and links have none of their own.
    """

    sign: str = ""
    note: str = ""
    emphasis: str = ""
    ink: str = _GREY


_PLAIN = _Meaning()
_Run = tuple[str, _Meaning, str]
"""Text, what its format means, and the signs for its characters."""
_CODES: dict[tuple[_Meaning, str], str] = {}
_MEANINGS: dict[str, tuple[_Meaning, str]] = {}
_NAMED_LOOKS: set[str] = set()


@lru_cache(maxsize=1024)
def _interpret(look: Format) -> _Meaning:
    behind = look.highlight or look.ground
    if look.covered or (behind and colours.is_unreadable(look.ink or BLACK, behind)):
        return _Meaning(BLACKED)
    ink = colours.name_colour(look.ink or BLACK)
    note, emphasis = "boxed" * look.boxed, "bold" * look.bold
    if not look.styled and (look.underlined or ink != "grey"):
        emphasis = "underlined" if look.underlined else f"in {ink}"
        note = note or _RED * (ink == "red" and behind == WHITE)
    if look.highlight and look.highlight != look.ground and not colours.is_white(look.highlight):
        if colours.is_black(look.highlight):
            emphasis = "highlighted"
        else:
            note = f"highlighted {colours.name_colour(look.highlight)}".removesuffix(" yellow")
    return _Meaning(BOLD * look.bold, note, emphasis, "" if look.styled else ink)


@lru_cache(maxsize=1024)
def _find_code(look: Format) -> str:
    """What stands for a format in a tagged run; empty for plain text."""
    meaning = _interpret(look)
    ink = "" if look.ink is None or colours.is_black(look.ink) else colours.write_colour(look.ink)
    highlight = colours.write_fill(look.highlight) * (look.highlight != look.ground)
    style = TextStyle(
        ink, highlight, look.italic, look.underlined, boxed=look.boxed, size=look.size
    )
    known = meaning, meaning.sign + ("" if meaning.sign == BLACKED else make_sign(style))
    if known == (_PLAIN, ""):
        return ""
    if known not in _CODES:
        _CODES[known] = str(len(_CODES)).translate(_SPELT)
        _MEANINGS[_CODES[known]] = known
    return _CODES[known]


def tag_run(text: str, look: Format) -> str:
    """A run's text with what its format means, until ``describe_runs`` has the whole paragraph."""
    code = _find_code(look)
    if not code or not text:
        return text
    if text.isspace() and text.strip("\n") not in {"", " "} and colours.is_black(look.highlight):
        text = f" {BAR} "  # where the words were deleted
    return f"{_OPEN}{code}{_TAGS.sub('', text)}{_CLOSE}"


def describe_runs(text: str, *, shown: bool = False, voice: str = "") -> str:
    """A paragraph of tagged runs with notes such as "[highlighted: No]", and with signs.

    ``shown`` says that every copy shows the formatting. In a quoted message, ``voice`` is the
    name of the colour in which it began.
    """
    if _OPEN not in text:
        return text
    pieces = _RUN.split(text)
    runs = [(pieces[0], _PLAIN, "")]
    for code, tagged, after in zip(pieces[1::3], pieces[2::3], pieces[3::3], strict=True):
        runs += [(tagged, *_MEANINGS.get(code, (_PLAIN, ""))), (after, _PLAIN, "")]
    runs = [one for one in runs if one[0]]
    marked = any(meaning.note or meaning.emphasis for _, meaning, _ in runs)
    if marked and len(runs) == 1:  # as in most cells: there is nothing to choose from
        marked = bool(runs[0][1].note or voice or is_answer(runs[0][0]))
    if marked:
        return _write_runs(runs, voice, shown=shown)
    return _TAGS.sub("", "".join([_append_signs(run, signs) for run, _, signs in runs]))


def _write_runs(runs: list[_Run], voice: str, *, shown: bool) -> str:
    plain = "".join([run for run, _, _ in runs])
    written = [
        letter + signs if signs and _VISIBLE.match(letter) else letter
        for run, _, signs in runs
        for letter in run
    ]
    meanings = [meaning for run, meaning, _ in runs for _ in run]
    struck = find_struck(plain)
    for start, end in struck:  # they get a note of their own, and brackets must not cross
        meanings[start:end] = [_Meaning(one.sign) for one in meanings[start:end]]
    inks = (meanings[word.start()].ink for word in _WORD.finditer(plain))
    first_ink = voice or next(filter(None, inks), _GREY)
    for line in re.finditer(".+", plain):
        words = list(_WORD.finditer(line[0])) or list(_LETTERS.finditer(line[0]))
        within = meanings[line.start() : line.end()]
        own = [max(within[slice(*word.span())], key=lambda one: one[1:3]) for word in words]
        notes = _choose_notes(line[0], words, own, shown=shown)
        for at, ink in _find_second_voice(line[0], words, own, first_ink, quoted=bool(voice)):
            notes[at] = notes[at] or f"in {ink}"
        for start, end, note in _place_notes(line[0], words, notes):
            if any(a < line.start() + end and line.start() + start < b for a, b in struck):
                continue
            written[line.start() + start] = name_look(f"[{note}: ") + written[line.start() + start]
            written[line.start() + end - 1] += write_note("]")
    return _TAGS.sub("", "".join(written))


def _place_notes(
    line: str, words: list[re.Match[str]], notes: list[str]
) -> Iterator[tuple[int, int, str]]:
    """Where notes begin and end. One that would cut a name or a number takes in all of it."""
    joined = [0 < at < len(words) and _are_one_value(line, *words[at - 1 : at + 1])
              for at in range(len(words) + 1)] if any(notes) else []  # fmt: skip
    end = 0
    for at, note in enumerate(notes):
        if not note or at < end:
            continue
        start, end = at, at + 1
        while joined[start]:
            start -= 1
        while joined[end] or notes[end : end + 1] == [note]:
            end += 1
        count = notes[start:end].count(note)
        single = count == 1 and at - start < len(_ORDINALS)
        which = f", {_ORDINALS[at - start]} word" if single else ", in part"
        yield words[start].start(), words[end - 1].end(), note + which * (count < end - start)


def _choose_notes(
    line: str, words: list[re.Match[str]], own: list[_Meaning], *, shown: bool
) -> list[str]:
    """The note of each word, or empty."""
    notes: list[str] = []
    for mark, alike in groupby(own, lambda one: one.note or one):
        first, count, meaning = len(notes), len(list(alike)), own[len(notes)]
        note, how = meaning.note, meaning.emphasis
        if note and shown:
            picks = mark != _RED and meaning.ink and _may_pick(line, words, first, count)
            note *= bool(picks) or _is_option(line, words, first, count, note)
        notes += [
            note or (how if how and _is_option(line, words, first, count, how) else "")
        ] * count
    return notes


def _may_pick(line: str, words: list[re.Match[str]], first: int, count: int) -> bool:
    """Whether a highlight or a box may choose these words, and not merely stress them.

    It may on a short line that is no sentence, on all of a short line, and on one item of a list.
    """
    last = first + count - 1
    before = line[words[first - 1].end() : words[first].start()] if first else None
    after = line[words[last].end() : words[last + 1].start()] if last + 1 < len(words) else None
    if before in {"[", "("}:  # child[ren]
        return False
    short = len(words) <= _SHORT_LINE
    if short and (count == len(words) or not line.rstrip().endswith((".", "!"))):
        return True
    apart = all(gap is None or _PARTS_ITEMS.search(gap) for gap in (before, after))
    return apart and count <= _LONGEST_OPTION


def _find_second_voice(
    line: str, words: list[re.Match[str]], own: list[_Meaning], voice: str, *, quoted: bool
) -> Iterator[tuple[int, str]]:
    """Each word of whole sentences in another colour than ``voice``, with that colour."""
    inks: Iterator[str] = accumulate([one.ink for one in own], lambda before, ink: ink or before)
    end = 0
    for ink, alike in groupby(inks):
        first, end = end, end + len(list(alike))
        if ink in {"", _GREY, voice}:
            continue
        gap = line[words[first - 1].end() : words[first].start()] if first else ""
        closed = bool(_ENDS_SENTENCE.match(line, words[end - 1].end()))
        if first:
            opens = bool(_ENDS_SENTENCE.match(gap)) or (quoted and ":" in gap)
            whole = opens and gap != "." and (closed or end == len(words))
        else:  # not a line of a signature, which is names and titles
            small = sum(word[0].islower() for word in words[:end])
            answers = closed and not line.rstrip().endswith("?")
            whole = answers or (quoted and end == len(words) and 2 * small > end)
        yield from ((at, ink) for at in range(first, end) if whole)


def _is_option(line: str, words: list[re.Match[str]], first: int, count: int, how: str) -> bool:
    """Whether these words are one of several between which a form lets people choose."""
    start, end = words[first].start(), words[first + count - 1].end()
    # A question in bold and its first option, chosen in bold, are one stretch.
    answer = is_answer(re.split("[?:]", line[start:end])[-1])
    if count == len(words):
        return is_answer(line) and how != "bold"
    if (count > _LONGEST_OPTION and not answer) or line[end : end + 1] in {":", "?"}:
        return False
    beside = [(one[0], line[one.end() : start]) for one in words[max(first - 1, 0) : first]]
    beside += [
        (one[0], line[end : one.start()]) for one in words[first + count : first + count + 1]
    ]
    return any(
        _SLASH.fullmatch(gap)
        or (answer and (is_answer(word) or word == "or"))
        or (how == "underlined" and _WIDE_GAP.fullmatch(gap) and f"{word}:" not in line)
        for word, gap in beside
    )


def _are_one_value(line: str, before: re.Match[str], word: re.Match[str]) -> bool:
    """Whether two neighbouring words may belong to one name or number."""
    gap = line[before.end() : word.start()]
    if _VISIBLE.search(gap) or _WIDE_GAP.fullmatch(gap):
        return False
    if not any(map(str.isspace, gap)):
        return True
    options = is_answer(before[0]) and is_answer(word[0])
    return not (options or before[0][0].islower() or word[0][0].islower())


def note_bold_answers(cells: list[str]) -> list[str]:
    """A row in which an option in bold, beside one that is not, says so."""
    noted = list(cells)
    for at, cell in enumerate(cells):
        if BOLD in cell and is_answer(cell):
            beside = cells[max(at - 1, 0) : at + 2]
            if any(BOLD not in one and is_answer(one) for one in beside):
                noted[at] = name_look("[bold: ") + cell + write_note("]")
    return noted


def name_look(note: str) -> str:
    """``write_note`` for a note that names a colour or another look."""
    _NAMED_LOOKS.add(note)
    return write_note(note)


def names_a_look(note: str) -> bool:
    """Whether ``name_look`` wrote a note."""
    return note in _NAMED_LOOKS


def is_answer(text: str) -> bool:
    """Whether a text is one of the usual options of a form, such as "No" or "High"."""
    return bool(ANSWER.fullmatch(strip_signs(text).strip()))


def add_sign(text: str, sign: str) -> str:
    """The text with ``BLACKED`` or ``BOLD`` after each of its characters."""
    return _append_signs(text.replace(sign, ""), sign)


def _append_signs(text: str, signs: str) -> str:
    return _LETTERS.sub(lambda word: signs.join(word[0]) + signs, text) if signs else text


def replace_blacked(text: str) -> str:
    """The text with a bar in place of each stretch that carries ``BLACKED``."""
    return _BLACKED_OUT.sub(BAR, text)


def strip_signs(text: str) -> str:
    """The text as it is read."""
    return text if text.isascii() else _SIGNS.sub("", text)


def strip_looks(text: str) -> str:
    """The text with no signs but those of notes."""
    return _LOOKS.sub("", text)


def keep_styles(text: str) -> str:
    """The text with no signs but those of styles."""
    return _NOT_STYLES.sub("", text)


def find_signed(text: str, sign: str) -> Iterator[tuple[int, int]]:
    """The stretches that carry a sign, as ranges of the text without signs; none has a tab."""
    if sign not in text:
        return
    text = strip_styles(text)
    for other in {BLACKED, BOLD, NOTED, ENDED} - {sign}:
        text = text.replace(other, "")
    gap = r"[^\S\t]" if sign == BLACKED else r"[^\S\t\n]"
    done = end = 0
    for found in re.finditer(rf"[^\s{sign}]{sign}+(?>{gap}*+\S{sign}+)*+", text):
        start = end + found.start() - done - text.count(sign, done, found.start())
        done, end = found.end(), start + len(found[0]) - found[0].count(sign)
        yield start, end
