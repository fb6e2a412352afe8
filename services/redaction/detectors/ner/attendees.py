"""The initials of those whom a minute lists as present, even where they are an abbreviation too.

After "Present: Karen Cole, Gail Porter", "KC replied" gets Karen Cole's label. "GP said" may be
Gail Porter or the doctor, so it goes under a label that claims neither. "The GP" stays. A
column headed "Initials" says whose they are.
"""

import re
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Container, Iterator, Sequence

from services.redaction.detectors.cells.rows import rows_of
from services.redaction.detectors.entities.names.initials import (
    is_post,
    propose_initials,
    propose_unclear_initials,
)
from services.redaction.detectors.ner.words import is_shouted
from services.redaction.detectors.registered.index import initials_of
from services.redaction.detectors.scoring import context
from services.redaction.detectors.scoring.vocabulary import listed
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.domain.detection.overlap import PEOPLE, moved
from services.redaction.domain.names.name_forms import name_form, shortens
from services.redaction.domain.ranges import Covered
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Span, stamped

_HEADING = re.compile(
    r"\b(?:present|attendees?|attending|attendance|attended(?: by)?|participants|apologies|chair)"
    r"(?: at (?:the |this )?meeting)?\?? ?(?:[:\t|\u2013]|- |$)",
    re.IGNORECASE | re.MULTILINE,
)
_INITIALS = re.compile(r"(?i)\binitials?\b:?")
_LINE = re.compile(r"[^\n]+")
_MOST_LINES_WITHOUT_A_NAME = 3  # a post, an agency and a mark of attendance

_LETTERS = re.compile(r"(?<![\w.@])(?:[A-Z]{2,3}|(?:[A-Z]\.){2,3})(?![\w@])")
_BEFORE_A_THING = re.compile(r"(?i)\b(?:the|an?|no|his|their|our|my|your) \Z")
_HOUR = re.compile(r"\d ?[AP]\.?M\.?\Z")
_READING = re.compile(r":? ?\d+(?:/\d+(?![\d/])|%| ?(?:bpm|mm|mg|kg))")
_SPEAKS = re.compile(
    rf" (?:{cues.any_of(cues.SPEAKS)}) (?:that|he|she|they|him|her|his|them|their)\b"
)
# These are written after a name or an article, so by themselves they are initials.
_HONOURS = frozenset({"JP", "KC", "MP", "QC"})


def add_attendees_initials(text: str, spans: Sequence[Span], register: Register) -> list[Span]:
    """Return the resolved spans of a text, with the initials of those whom it lists as present."""
    people = [span for span in spans if span.category in PEOPLE]
    with_initials = list(_list_people_with_initials(text, people))
    attendees = [*(person for person, _letters in with_initials), *_list_attendees(text, people)]
    explained = {letters for _person, letters in with_initials}
    if not attendees:
        return list(spans)
    listed_by_letters = _index_by_initials(text, attendees)
    shared = _list_shared_initials(text, people, register)
    # A guess that takes a post for a name would give "GP" the label of Gail Porter.
    unexplained = listed_by_letters.keys() - (explained - shared)
    guessed_posts = {span for span in people if _is_guessed_post(text, span, unexplained)}
    kept = [span for span in spans if span not in guessed_posts]
    taken = Covered((span.start, span.end) for span in spans)

    proposals = [propose_unclear_initials(span.start, span.end) for span in guessed_posts]
    for found in _LETTERS.finditer(text):
        letters = found[0].replace(".", "")
        if letters not in listed_by_letters or taken.touches(*found.span()):
            continue
        if _is_no_name(text, found):
            continue
        attendee = listed_by_letters[letters][0]
        is_doubtful = letters not in explained and _may_mean_something_else(text, found)
        if letters in shared or is_doubtful:
            proposals.append(propose_unclear_initials(*found.span()))
        else:
            proposals.append(_propose_for(attendee, text, found))
    return sorted([*kept, *stamped("attendees", proposals)])


def _is_guessed_post(text: str, span: Span, initials: Container[str]) -> bool:
    """Return whether a span is a post in somebody's initials, which nothing says are theirs."""
    letters = text[span.start : span.end]
    is_explained = bool(span.entry) or span.rule == "initialled"
    return letters in initials and is_post(letters) and not is_explained


def _list_people_with_initials(text: str, people: Sequence[Span]) -> Iterator[tuple[Span, str]]:
    """Yield each person whose row has their letters under the heading "Initials", with those."""
    if not _INITIALS.search(text):
        return
    starts = [person.start for person in people]
    columns: dict[int, int] = {}
    for row in rows_of(text):
        cells = [text[start:end] for start, end in row.cells]
        for column, cell in enumerate(cells):
            if _INITIALS.fullmatch(cell):
                columns[row.table] = column
            elif columns.get(row.table) == column:
                letters = cell.replace(".", "")
                named = people[bisect_left(starts, row.start) : bisect_left(starts, row.end)]
                for person in _index_by_initials(text, named).get(letters, ()):
                    if text[person.start : person.end] != cell:
                        yield person, letters


def _list_attendees(text: str, people: Sequence[Span]) -> Iterator[Span]:
    """Yield the people after each heading such as "Present", down to where the minutes begin."""
    starts = [person.start for person in people]
    read_up_to = 0
    for heading in _HEADING.finditer(text) if people else ():
        if heading.end() < read_up_to:
            continue
        lines_without_a_name = 0
        for line in _LINE.finditer(text, heading.end()):
            is_beside_heading = line.start() == heading.end()
            if not is_beside_heading and _is_sentence(line[0]):
                break
            named = people[bisect_left(starts, line.start()) : bisect_left(starts, line.end())]
            yield from named
            read_up_to = line.end()
            lines_without_a_name = 0 if named else lines_without_a_name + 1
            if lines_without_a_name > _MOST_LINES_WITHOUT_A_NAME:
                break


def _is_sentence(line: str) -> bool:
    """Return whether a line ends as a sentence does and has a verb, as no row of a list has."""
    ends_as_one = line.rstrip().endswith((".", "?", "!"))
    return ends_as_one and not context.VERBS.isdisjoint(line.split())


def _index_by_initials(text: str, people: Sequence[Span]) -> dict[str, list[Span]]:
    """Return the people by each way of writing their initials: "ARJ", "AR" and "AJ"."""
    index: dict[str, list[Span]] = defaultdict(list)
    for person in people:
        initials = _list_initials(text, person)
        if len(initials) > 1:
            first, second, last = initials[0], initials[1], initials[-1]
            for letters in {"".join(initials), first + second, first + last}:
                index[letters].append(person)
    return index


def _list_shared_initials(text: str, people: Sequence[Span], register: Register) -> set[str]:
    """Return the initials that fit several people of the text or of the register."""
    registered = initials_of(register.entries)
    shared = set()
    for letters, mentions in _index_by_initials(text, people).items():
        # The letters themselves, where a rule has found them, are no second owner.
        named = [span for span in mentions if span.entry or text[span.start : span.end] != letters]
        owners = {_identify(text, mention) for mention in named}
        owners.update(register.entries[number].label for number in registered.get(letters, ()))
        if len(owners) > 1:
            shared.add(letters)
    return shared


def _list_initials(text: str, person: Span) -> list[str]:
    return [word[:1].upper() for word in name_form(text[person.start : person.end]).pieces]


def _identify(text: str, person: Span) -> str:
    """Return what two mentions of one person share: the register's label, or the surname."""
    return person.entry or name_form(text[person.start : person.end]).pieces[-1]


def _is_no_name(text: str, found: re.Match[str]) -> bool:
    """Return whether no name can stand there: "the GP", "BP 90/60", "10 AM", "WAS NO ANSWER"."""
    start, end = found.span()
    is_word = listed(found[0].lower()) and is_shouted(text, start, end)
    return bool(
        is_word
        or _BEFORE_A_THING.search(text, max(0, start - 7), start)
        or _HOUR.search(text, max(0, start - 2), end)
        or _READING.match(text, end)
    )


def _may_mean_something_else(text: str, found: re.Match[str]) -> bool:
    """Return whether the letters are also a post, or a term that its sentence leaves possible."""
    letters = found[0].replace(".", "")
    if is_post(letters):
        return True
    is_term = letters in ACRONYMS or letters in context.ACRONYMS
    return is_term and letters not in _HONOURS and not _SPEAKS.match(text, found.end())


def _propose_for(attendee: Span, text: str, found: re.Match[str]) -> Span:
    """Return a proposal for letters that can only be this person's."""
    proposal = propose_initials(*found.span())
    if attendee.entry:
        return moved(attendee, *found.span())._replace(confidence=proposal.confidence)
    if shortens(name_form(found[0]), name_form(text[attendee.start : attendee.end])):
        return proposal
    # Labelling would not join these letters to the name, and would make a second person of them.
    return propose_unclear_initials(*found.span())
