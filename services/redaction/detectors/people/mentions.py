"""The names of one text, each with what the words beside it say of its person."""

import re
from bisect import bisect_right
from collections.abc import Iterable, Sequence
from datetime import date
from itertools import chain
from typing import NamedTuple

from services.redaction.detectors.entities.posts import find_role
from services.redaction.detectors.ner.words import is_given_name, is_listed_name
from services.redaction.detectors.people.name_fields import (
    OTHERS,
    Field,
    Part,
    group_fields,
    is_row_of_answers,
)
from services.redaction.detectors.people.row_kin import read_row_kin
from services.redaction.detectors.registered.name_fit import split_name
from services.redaction.detectors.registered.naming import NAME
from services.redaction.detectors.registered.titled import shorten_title
from services.redaction.detectors.structured.dates.nominals import NOMINAL
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.domain.dates.birth_dates import list_days
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.names.name_forms import NameForm
from services.redaction.domain.names.person_labels import forms_in
from services.redaction.domain.register.kinship import name_kin
from services.redaction.domain.spans import Span
from shared.text.sentences import split_sentences

_REACH = 32
_RELATION = cues.any_of(cues.RELATIONS)
_WORD_BEFORE = re.compile(r"(?<![\w-])([A-Za-z-]+)(\.?[ \n]|[,:] | \()\Z")
_KIN_AFTER = re.compile(
    rf"(?i)(?: \(|, (?=his |her |the|an? ))(?:[\w'\u2019]+ ){{0,2}}({_RELATION})[),.]"
)
_WHOSE = r"(?:his|her|their|the|my|(?:the )?[\w-]+['\u2019]s) (?:[mp]aternal |great[ -])*"
_KIN_STATED = re.compile(
    r"(?i)(?:, (?:aged? )?\d{1,3},?| \((?:aged? )?\d{1,3}\))?"
    rf"(?:(?:,? (?:who )?(?:is|was) |,? (?={_WHOSE}\w+[,.]))(?:{_WHOSE}){{1,2}}"
    r"|(?:,| [-\u2013]) (?:[mp]aternal )?(?=\w+(?:[,.\n]|\Z)))"
    rf"({_RELATION})(?![\w'\u2019-])"
)
_KIN_OPENS = re.compile(
    rf"(?i)(?:\A|[.!?] +|[\n\t])(?:(?:{_WHOSE}){{1,2}}|[mp]aternal )?"
    rf"({_RELATION})(?:[,:]| is| was| [-\u2013]) \Z"
)
_KIN_LISTED_BEFORE = re.compile(rf"(?<=[a-z,] )(?=[A-Z][a-z])(?i:{_RELATION}), \Z")
_KIN_LISTED_AFTER = re.compile(rf", (?=[A-Z][a-z])(?i:{_RELATION})\b(?!['\u2019]s)")
_ENDS_WITH_WHOSE = re.compile(rf"(?i)\b{_WHOSE}\Z")
_OWNER_BEFORE = re.compile(r"([A-Za-z]+)['\u2019]s\s\Z")
_CLOSED = re.compile(r"[,.;)\n]| \(|\Z")
_BREAK = re.compile(r"\n\s*\n|[.!?][\"'\u201d\u2019)]*\n|\t[^\t\n]*\n")
_LIST_GOES_ON = re.compile(r", [A-Z][a-z]| and | & |['\u2019]s")
_SURNAMES = re.compile(r"(?i)\b(?:sur|last ?|family )name\b")
_ENDS_CELL = re.compile(r"[\t\n]|\Z")
_ENDS_ENTRY = re.compile(r"[;.\t\n]|,? [(\d-]|\Z")
LINE_NUMBER = re.compile(r" *\n\s*(\d{1,4})\.?\s+")
_NUMBERED_PROSE = re.compile(r" *(\d{1,4})\.?\s.*\b[a-z]+,? ")
_DATE_AFTER = re.compile(
    r"(?i)[ ,(\t]{1,3}(?:(?:b|born(?: on)?|d\.?o\.?b|date of birth)[.: ]{1,3})?"
    r"(\d\d?(?:st|nd|rd|th)?[ ./-]\w{1,9}[ ./-]\d{2,4})\b"
)
_MAIL_ADDRESS = re.compile(r"(?: \([^()\n]*\))?(\"?) ?<([^<>@\s]+)@")


class _Name(NamedTuple):
    """A name's words as they are compared, and its form as labels are kept by it."""

    words: tuple[str, ...]
    form: NameForm


class Mention(NamedTuple):
    """A name in a text. ``words`` are its given, middle and last names, as far as it has them.

    ``kin`` and ``post`` stand right beside it. Sentences and paragraphs are counted from the start.
    Each half of a ``joined`` name has the words of both. So has a name that is ``from_fields``,
    of which a form's neighbouring fields say the rest. One in a field such as "Also known as" is
    an ``other_name`` of the person whose ``main_name`` it has.
    """

    span: Span
    words: tuple[str, ...]
    form: NameForm
    title: str
    kin: str
    post: str
    sentence: int
    paragraph: int
    joined: bool = False
    from_fields: bool = False
    main_name: _Name | None = None
    other_name: tuple[str, ...] = ()
    follows_word: bool = False
    """No comma or bracket sets it off, so a ``kin`` may be another person: "told mum Erin fell"."""
    days_after: tuple[date, ...] = ()
    """The days that a date straight after it may mean."""
    is_called_by_post: bool = False
    """Its ``post`` has no title of its own, and leads a registered surname as one: "Nurse Rao"."""

    @property
    def is_full(self) -> bool:
        """Whether it has a first and a last name, and neither is an initial."""
        return len(self.words) > 1 and len(self.words[0]) > 1 and len(self.words[-1]) > 1


def read_mentions(
    text: str, spans: Sequence[Span], labeller: Labeller | None = None
) -> list[Mention]:
    """One for each of these spans, which are names and in order."""
    found, paragraph, done = [], 0, 0
    forms = forms_in(text, [one[:2] for one in spans], labeller)
    ends = [end for _, end in split_sentences(text)] if spans else []
    row_kin = read_row_kin(text, [span[:2] for span in spans])
    for span, form in zip(spans, forms, strict=True):
        sentence = bisect_right(ends, span.start)
        paragraph += bool(_BREAK.search(text, done, span.start))
        written = text[span.start : span.end]
        name = shorten_title(written) if span.detector == NAME else written
        title, words = split_name(name)
        mention = Mention(span, words, form, *_read_cues(text, span, title), sentence, paragraph)
        if name != written and not title and not mention.is_full:
            post = find_role(text, span.end - len(name), span.end)
            # "Doctor" and "Constable" say no more than "Dr" and "PC", which fit any professional.
            if post and post not in heads.STAFF_TITLES.values():
                mention = mention._replace(post=post, is_called_by_post=True)
        if mention.kin and text[max(0, span.start - 2) : span.start].rstrip(" ").isalpha():
            mention = mention._replace(follows_word=not _KIN_AFTER.match(text, span.end))
        if span[:2] in row_kin and not mention.kin:
            mention = mention._replace(kin=name_kin(row_kin[span[:2]]))
        if dated := _DATE_AFTER.match(text, span.end):
            mention = mention._replace(days_after=tuple(list_days(dated[1])))
        found.append(mention)
        done = span.end
    mentions = _join_halves(text, list(found))
    places = [(span.start, span.end) for span in spans]
    for fields in group_fields(text, places):
        for index, mention in _join_fields(fields, found, mentions).items():
            mentions[index] = mention
    return mentions


def _join_fields(
    fields: Sequence[Field], written: Sequence[Mention], paired: Sequence[Mention]
) -> dict[int, Mention]:
    """Return by index the mentions in one person's fields, as the fields together read them.

    ``written`` has each mention by itself, and ``paired`` has neighbouring halves joined.
    """
    main_fields = {field.label.part: field for field in fields if field.label.part not in OTHERS}
    other_fields = [field for field in fields if field.label.part in OTHERS]
    parts = {}
    for part, field in main_fields.items():
        parts[part] = _read_answer(field, written, paired)
        if not parts[part].words:
            return {}
    if Part.SURNAME not in parts:
        parts.pop(Part.MIDDLE, None)
    elif Part.WHOLE in parts and _has_surname(parts[Part.WHOLE], parts[Part.SURNAME]):
        other_fields.append(main_fields[Part.SURNAME])
        del parts[Part.SURNAME]
    main = _add_up([parts[part] for part in Part if part in parts])
    if len(main.words) <= 1 or parts.keys().isdisjoint({Part.WHOLE, Part.GIVEN}):
        return {}

    joined = _read_other_names(other_fields, written, main)
    for part in parts if len(parts) > 1 else ():
        for index in chain.from_iterable(main_fields[part].names):
            joined[index] = _take_name(written[index], main)
    return joined


def _read_answer(field: Field, written: Sequence[Mention], paired: Sequence[Mention]) -> _Name:
    """Return the one name in a field. It has no words if the field lists several people."""
    first, last = field.names[0][0], field.names[-1][-1]
    if len(field.names) == 1:
        return _add_up(written[first : last + 1])
    is_surname_first = last == first + 1 and paired[first].joined and paired[last].joined
    return _add_up([paired[first]] if is_surname_first else [])


def _read_other_names(
    fields: Sequence[Field], written: Sequence[Mention], main: _Name
) -> dict[int, Mention]:
    """Return by index the mentions in fields such as "Also known as"."""
    mentions = {}
    for field in fields:
        is_surname = field.label.part is not Part.OTHER_NAME
        for indexes in field.names:
            name = _add_up([written[index] for index in indexes])
            for index in indexes:
                mentions[index] = _as_other_name(written[index], name, main, is_surname=is_surname)
    return mentions


def _has_surname(whole: _Name, surname: _Name) -> bool:
    """Return whether the answer to "Name" is more than the first names to a "Surname" after it."""
    last = whole.words[-1]
    return len(whole.words) > 1 and (last == surname.words[-1] or not is_given_name(last))


def _add_up(names: Sequence[Mention | _Name]) -> _Name:
    words: tuple[str, ...] = ()
    form_words: tuple[str, ...] = ()
    for name in names:
        words += name.words
        form_words += name.form.words
    return _Name(words, NameForm(form_words, names[0].form.sex if names else ""))


def _take_name(mention: Mention, name: _Name) -> Mention:
    return mention._replace(words=name.words, form=name.form, joined=True, from_fields=True)


def _as_other_name(mention: Mention, name: _Name, main: _Name, *, is_surname: bool) -> Mention:
    """Return a mention that is all or a part of another ``name`` of the person called ``main``."""
    is_initials = all(len(word) == 1 for word in name.words)
    if is_initials:
        return _take_name(mention, main)
    other_name = name.words
    if is_surname and name.words[0] != main.words[0]:
        other_name = (main.words[0], *name.words)
    if len(name.words) == 1 or other_name != name.words:
        mention = _take_name(mention, main)
    elif mention.words != name.words:
        mention = _take_name(mention, name)
    # A whole name keeps its own words, in case the register gives them to somebody else.
    return mention._replace(main_name=main, other_name=other_name)


def _read_cues(text: str, span: Span, title: str) -> tuple[str, str, str]:
    """Title, kinship and post. In "With her aunt, Jo left", Jo is no aunt."""
    before = _WORD_BEFORE.search(text, max(0, span.start - _REACH), span.start)
    word, gap = (before[1].lower(), before[2]) if before else ("", "")
    if before and before[1][0].isupper() and word in cues.PLAIN_TITLES and gap[0] in ". \n":
        title = title or word
    is_owner = text.startswith(("'s", "\u2019s"), span.end)
    if is_owner or gap[:1] in ".\n" or (gap != " " and not _CLOSED.match(text, span.end)):
        word = ""
    is_first_name = text[span.start : span.end].isalpha()
    if is_first_name and _is_listed_before(text, span.start):
        word = ""
    after = _KIN_AFTER.match(text, span.end)
    lead = text[span.start : span.end].lower().split()[:-1]
    said = (
        name_kin(lead[0]) if lead else "",
        _read_kin(text, after),
        _read_kin(text, before) if word else "",
    )
    kin = _find_first(said, cues.RELATIONS) or _read_far_kin(text, span, is_owner=is_owner)
    has_post = word in heads.ROLE_NOUNS or title in heads.STAFF_TITLES
    post = find_role(text, *span[:2]) if has_post or text.startswith(" (", span.end) else ""
    if before and gap == " " and before[1].isupper():
        post = post or heads.STAFF_TITLES.get(word, "")
    return title, kin, "" if kin else post


def _is_listed_before(text: str, start: int) -> bool:
    """Return whether a kinship is somebody else's name in a list: "drew Mummy, Harvey, Nana"."""
    reach = max(0, start - _REACH)
    listed = _KIN_LISTED_BEFORE.search(text, reach, start)
    return listed is not None and not _ENDS_WITH_WHOSE.search(text, reach, listed.start())


def _read_kin(text: str, found: re.Match[str] | None) -> str:
    """Return the kinship in the first group of a match. A "father's father" is a grandfather."""
    if found is None:
        return ""
    owner = _OWNER_BEFORE.search(text, max(0, found.start(1) - _REACH), found.start(1))
    return name_kin(found[1].lower(), owner[1].lower() if owner else "")


def _read_far_kin(text: str, span: Span, *, is_owner: bool) -> str:
    """Return what the sentence around a name calls its person: "Craig, 71, is Ellie's grandad".

    That is less sure than a word right beside it, so it never makes a name a parent's or a child's.
    """
    if is_owner:
        return ""
    opening = _KIN_OPENS.search(text, max(0, span.start - 2 * _REACH), span.start)
    is_listed = text[span.start : span.end].isalpha() and _KIN_LISTED_AFTER.match(text, span.end)
    stated = None if is_listed else _KIN_STATED.match(text, span.end)
    said = (_read_kin(text, stated), _read_kin(text, opening))
    return _find_first(said, cues.FAR_KIN)


def _find_first(words: Iterable[str], among: frozenset[str]) -> str:
    return next(filter(among.__contains__, words), "")


def _join_halves(text: str, found: list[Mention]) -> list[Mention]:
    whole = {(one.words[0], one.words[-1]) for one in found if one.is_full}
    whole |= {half for first, last in whole for half in ((first, ""), ("", last))}
    heading = _SURNAMES.search(text) if "\t" in text else None
    headed = heading.end() if heading else len(text)
    for at in range(1, len(found)):
        one, two = found[at - 1 : at + 1]
        in_list = at > 1 and text[found[at - 2].span.end : one.span.start] == ", "
        is_nominal = two.span.start == one.span.end + 1 and NOMINAL.match(text, one.span.start)
        halves = (two, one) if is_nominal else _order_halves(text, one, two, whole, headed)
        if _is_cut_by_line_number(text, one, two):
            halves = one, two
        if halves and not in_list:
            given, last = halves
            words, form = given.words + last.words, NameForm(given.form.words + last.form.words)
            found[at - 1 : at + 1] = (
                half._replace(words=words, form=form, joined=True) for half in (one, two)
            )
    return found


def _is_cut_by_line_number(text: str, given: Mention, surname: Mention) -> bool:
    """Return whether a sentence has a first name on one numbered line and a surname on the next."""
    number = LINE_NUMBER.fullmatch(text, given.span.end, surname.span.start)
    if not number or surname.title or {len(given.words), len(surname.words)} != {1}:
        return False
    line_start = text.rfind("\n", 0, given.span.start) + 1
    line = _NUMBERED_PROSE.fullmatch(text, line_start, given.span.start)
    is_next_line = line is not None and int(line[1]) + 1 == int(number[1])
    # In a numbered list, "Ring Craig" is followed by "Imogen to see the GP" or "Rudkin: ...".
    is_new_name = is_given_name(surname.words[0]) or text.startswith(":", surname.span.end)
    return is_next_line and not is_new_name and not given.title


def _is_mail_name(text: str, surname: Mention, given: Mention) -> bool:
    """Return whether two words are the one name that a mail gives to the address after them."""
    address = _MAIL_ADDRESS.match(text, given.span.end)
    if address is None:
        return False
    is_quoted = bool(address[1]) and text.endswith('"', 0, surname.span.start)
    return is_quoted or surname.words[0] in address[2].lower()


def _order_halves(
    text: str, one: Mention, two: Mention, whole: set[tuple[str, str]], headed: int
) -> tuple[Mention, Mention] | None:
    """First name and surname, if two neighbours are those of one person.

    ``whole`` are the text's full names, and their halves. Below ``headed``, a table has a column
    of surnames.
    """
    gap = text[one.span.end : min(two.span.start, one.span.end + 3)]
    if gap not in {", ", "\t", " ", "\n"} or {len(one.words), len(two.words)} != {1}:
        return None
    if two.title or (gap == ", " and (one.title or _LIST_GOES_ON.match(text, two.span.end))):
        return None
    orders = [(two, one)] if gap == ", " else [(one, two), (two, one)][: 1 + (gap == "\t")]
    ends = {", ": _ENDS_ENTRY, "\t": _ENDS_CELL if headed <= one.span.start else None}.get(gap)
    for given, last in orders:
        if given.words + last.words in whole or (gap == ", " and _is_mail_name(text, one, two)):
            return given, last
    are_two_answers = gap == "\t" and is_row_of_answers(text, one.span.start)
    if one.title or are_two_answers or not ends or not ends.match(text, two.span.end):
        return None
    is_entry = gap == ", " and text.endswith("; ", 0, one.span.start)
    for given, last in orders:
        [first], [surname] = given.words, last.words
        may_lead = (surname, "") in whole or (is_given_name(surname) and not is_entry)
        is_surname = ("", surname) in whole or (not may_lead and surname[1:])
        is_first = (
            is_entry
            or is_given_name(first)
            or (("", surname) in whole and not is_listed_name(first))
        )
        if is_surname and is_first and first != surname:
            return given, last
    return None
