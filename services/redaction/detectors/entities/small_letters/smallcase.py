"""Names typed without capitals, turned round, or hidden in file names."""

import re
import string
from collections.abc import Container, Iterable, Iterator

from services.redaction.detectors.entities.runs import LINKING, NAME
from services.redaction.detectors.scoring.context import OWNS, VERBS
from services.redaction.detectors.scoring.known_names import is_no_word
from services.redaction.detectors.scoring.vocabulary import listed, ordinary, surname_word
from services.redaction.detectors.text.multisearch import occurrences
from services.redaction.detectors.text.windows import places
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.nations import FAITHS, HOME_PEOPLES, PEOPLES
from services.redaction.detectors.word_lists.places import CITIES, TOWNS
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.detectors.word_lists.word_uses import AFTER, DEEDS, DONE
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span

# begins with a bare letter, so that the search need not stop anywhere else
_SMALL_TITLE = re.compile(
    r"[mdps](?<![A-Za-z].)(?:(?<=m)(?:rs?|s|iss)|(?<=d)[rc]|(?<=p)c|(?<=s)gt)"
    r"\.? ([a-z]{3,})(?: ([a-z]{3,}))?(?![a-z])"
)
# Kin, or a form's label for a person.
_KIN_BEFORE = re.compile(
    rf"(?<![A-Za-z])(?:{cues.any_of(cues.KIN)}|friend|our|called"
    rf"|named|known as|aka|name|signed|caller|lady"
    rf"|{cues.any_of(cues.POLITE_TITLES)})[ ,:(-]{{1,2}}$"
)
_NO_SURNAMES = VERBS | words(
    """and or but who whose that which the an his her their its my our your in on at to for from
    with of by not no will may can next door also now then today here there about because when
    if so as is it he she they we you same new old other back down out up off over again"""
)
_GOES_ON = (_NO_SURNAMES - {"may", "new"}) | LINKING | DEEDS | DONE | words("still given fine well")
_WORD_EDGE = re.compile(r"(?![\w@-]|\.\w)")
_ENDS = re.compile(r"[.,;:)\n]|$| and ")
_ONE_OF_MANY = (" a ", " an ", " some ", " any ")
_INITIAL = re.compile(r" [b-hj-z](?![\w'/])")
_CLIPPED = words(  # short names that are also a word cut short
    """abu ada ade ali ama ami amr ana ava cai can cem dee del dez dom dua ebo eda edi efa efe han
    hao hoi ify ina ion ira isa kat kia kim kit lev lin liv luc lyn mal mat med mel mia min naa nev
    nia nik nur obi odd ola ole oli per phi pia ren rex rio ros sal san siu tao tia tod una val wei
    wen wes xin yas zia"""
)
_LAST = re.compile(r" ([a-z]{3,})(?![a-z])")
_GIVEN_AFTER = re.compile(r", ([A-Z][a-z]+)(?![a-z])")
_CELL = frozenset(("", *"\t|\n"))  # what parts the cells of a table
_ITEM_ENDS = re.compile(r"(?: [A-Z]\.?){0,2}(?: \([^()\n]{1,60}\))?(?: ?[;<\t\n]|\Z)")
_SURNAME_BEFORE = re.compile(
    r"(?<![A-Za-z])([A-Z]{2,}(?:[-'][A-Z]+)*|[A-Z][a-z]+(?:-[A-Z][a-z]+)*)$"
)
_NOT_SURNAMES = GIVEN_NAMES | TOWNS | CITIES | PEOPLES | FAITHS | HOME_PEOPLES
_NICKNAME = re.compile(r" \((?<=[a-z] .)[\"']([A-Z][a-z]{2,})[\"']\)")
# "RIGGS Chantelle" at the head of a line or a cell
_SURNAME_FIRST = re.compile(r"[\n\t|] ?([A-Z]{3,}(?:[-'][A-Z]{2,})?) ([A-Z][a-z]{2,})(?![A-Za-z'])")
_FILE_WORDS = re.compile(r"(?<![A-Za-z])[a-z]{3,}(?:_[a-z]{3,})+")
_SMALL_LETTERS = frozenset(string.ascii_lowercase)


def turned(text: str) -> Iterator[Span]:
    """Names written surname first, and nicknames in brackets."""
    for match in _GIVEN_AFTER.finditer(text):
        given = match.group(1).lower()
        if given not in GIVEN_NAMES:
            continue
        surname = _SURNAME_BEFORE.search(text, max(0, match.start() - 40), match.start())
        if surname is None or _post(text, surname):
            continue
        in_cell = (
            text[surname.start() - 1] in _CELL and text[match.end() : match.end() + 1] in _CELL
        )
        item = surname_word(surname.group().lower()) and _is_item(text, surname, match.end())
        if in_cell or item or (not ordinary(given) and _may_be_surname(surname.group())):
            yield _person((surname.start(), match.end()), 0.8)
    for match in _NICKNAME.finditer(text):
        yield _person(match.span(1), 0.6)
    for match in _SURNAME_FIRST.finditer(text):
        first, given = match.groups()
        named = given.lower() in GIVEN_NAMES and first not in ACRONYMS
        if named and not ordinary(first.lower()):
            yield _person((match.start(1), match.end()), 0.8)


def _is_item(text: str, surname: re.Match[str], end: int) -> bool:
    """Whether a name is one of a list that semicolons part: "Hart, Michelle L; Crow, Ann"."""
    closed = _ITEM_ENDS.match(text, end)
    if text.endswith("; ", 0, surname.start()):
        return closed is not None
    return closed is not None and closed.group().endswith((";", "<"))


def _post(text: str, word: re.Match[str]) -> bool:
    """Whether capitals before a name say what its bearer does ("the IDVA, Nadine Forrester")."""
    return word.group().isupper() and text.endswith(("the ", "The "), 0, word.start())


def _may_be_surname(word: str) -> bool:
    if word.isupper():
        return word not in ACRONYMS or word.lower() in WORD_NAMES
    return word.lower() not in _NOT_SURNAMES and not ordinary(word.lower())


def in_file_names(text: str, known: Container[str]) -> Iterator[Span]:
    """Names this text has shown, met again in small letters in a file name, with what adjoins."""
    for match in _file_words(text):
        at, words = match.start(), match.group().split("_")
        for number, word in enumerate(words):
            beside = words[max(0, number - 1) : number + 2]
            name_like = word in WORD_NAMES or not ordinary(word)
            if word in known or (name_like and any(w in known for w in beside)):
                yield _person((at, at + len(word)), 0.6)
            at += len(word) + 1


def _file_words(text: str) -> Iterator[re.Match[str]]:
    at = text.find("_")
    while at >= 0:
        start = at
        while start and text[start - 1] in _SMALL_LETTERS:
            start -= 1
        match = _FILE_WORDS.match(text, start)
        if match:
            yield match
        at = text.find("_", match.end() if match else at + 1)


def _person(where: tuple[int, int], sure: float) -> Span:
    return Span(*where, Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, sure)


def small_titles(text: str) -> Iterator[Span]:
    """Names typed without capitals after a title."""
    for match in _SMALL_TITLE.finditer(text):
        named = _after_title(match.group().partition(" ")[0], match.group(1))
        if named or not ordinary(match.group(1)):
            end = match.end(2) if match.group(2) and is_no_word(match.group(2)) else match.end(1)
            yield _person((match.start(), end), 0.75)


def _after_title(title: str, word: str) -> bool:
    """Whether an everyday word after a title is a surname ("mrs peel", not "mrs said")."""
    if word in _NO_SURNAMES:
        return False
    return title in {"mr", "mrs"} or word in WORD_NAMES


def _owner(word: str) -> bool:
    """Whether a word is a given name with a possessive that lacks its apostrophe ("tyreses")."""
    name = word[:-1]
    known = word[-1] == "s" and len(name) > 4 and name in GIVEN_NAMES  # noqa: PLR2004
    return known and word not in GIVEN_NAMES and not (ordinary(name) or ordinary(word))


def _surname(word: str) -> bool:
    """Whether a word typed without a capital ends a name ("eunice bright")."""
    return is_no_word(word) or (word in WORD_NAMES and word not in _GOES_ON)


_BEFORE_HYPHEN = re.compile(r"(?<![\w@./-])[a-z]{3,}$")
_HYPHENED = re.compile(r"-([a-z]{2,})(?![\w@/-]|\.\w)")
_SMALL_SAINT = re.compile(r"st ([a-z]{4,}s)(?![\w-])")


def small_pairs(text: str) -> Iterator[Span]:
    """Double given names ("kelly-anne") and schools called after saints, without capitals."""
    for at in places(text, "-"):
        first, second = _BEFORE_HYPHEN.search(text, max(0, at - 20), at), _HYPHENED.match(text, at)
        if first and second and first.group() in GIVEN_NAMES and second.group(1) in GIVEN_NAMES:
            yield _person((first.start(), second.end()), 0.45)
    for at in places(text, " st "):
        found = _SMALL_SAINT.match(text, at + 1)
        if found and not ordinary(found.group(1)):
            where = found.span()
            yield Span(*where, Category.ORGANISATION, "Organisation", Reason.QUASI_ID, NAME, 0.42)


def small_given(text: str, small: frozenset[str]) -> Iterator[Span]:
    """Given names typed in small letters where the word is nothing else; surest after kin."""
    names = [word for word in small & GIVEN_NAMES if not ordinary(word)]
    names += [word for word in small if _owner(word)]
    for start, end, word in _apart(text, names):
        last = _LAST.match(text, end)
        if last and last.group(1) in AFTER.get(word, ()):
            continue  # "a teddy bear"
        if _KIN_BEFORE.search(text, max(0, start - 16), start):
            yield _person((start, last.end() if last and _surname(last.group(1)) else end), 0.6)
        elif text.endswith(_ONE_OF_MANY, 0, start):
            continue  # "a sherry"
        elif text.endswith(" the ", 0, start) and _ENDS.match(text, end):
            continue  # "grade 7 on the veena", but not "the tyler family"
        elif word not in WORD_NAMES and word not in _CLIPPED:
            yield _person((start, _whole(text, end)), 0.42)
    owners = [
        word
        for word in small - GIVEN_NAMES
        if word[-1] == "s" and word[:-1] in GIVEN_NAMES and not listed(word)
    ]
    for start, end, _ in _apart(text, owners):
        if OWNS.match(text, end):
            yield _person((start, end - 1), 0.42)  # "kels flat"


def _whole(text: str, end: int) -> int:
    """Where a name that begins with a given name ends: "kev p", "jimmy purcell"."""
    if letter := _INITIAL.match(text, end):
        return letter.end()
    last = _LAST.match(text, end)
    return last.end() if last and is_no_word(last.group(1)) else end


def _apart(text: str, names: Iterable[str]) -> Iterator[tuple[int, int, str]]:
    """Where these words stand by themselves, not in an address or a compound."""
    for start, end, word in occurrences(text, names):
        joined = start and (text[start - 1].isalnum() or text[start - 1] in "_@./'-")
        if not joined and _WORD_EDGE.match(text, end):
            yield start, end, word
