"""Whom the words of a record mean, as one relative must see it: her, her child or somebody else."""

import re
from bisect import bisect_left
from collections.abc import Sequence
from enum import Enum, auto
from typing import NamedTuple

from services.redaction.detectors.registered.name_fit import describe_entry
from services.redaction.detectors.word_lists import cues, heads, topics
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.ranges import Covered
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.domain.register.kinship import name_kin
from services.redaction.domain.register.roles import is_professional
from services.redaction.domain.spans import Category, Span
from services.redaction.engine.passages.reported_speech import SOMEBODY
from shared.domain.copies.audience import Audience

_POST = re.compile(
    rf"(?i)\b{cues.any_of(filter(is_professional, heads.ROLE_NOUNS | {'staff'}))}s?\b|\b(?:hv|sw)\b"
)
_OWNER = re.compile(
    r"(?i)(?:\b(?:his|her|their|my|your|an?|another|other|own|step|half|foster)|['\u2019]s)[ -]\Z"
)


class Who(Enum):
    """``OTHER`` is any other private person, also one who may be her."""

    HER = auto()
    HER_CHILD = auto()
    STAFF = auto()
    OTHER = auto()


class Meant(NamedTuple):
    """A range of a text, and whom it means."""

    start: int
    end: int
    who: Who


class RecordPeople:
    """The mentions of people in one file, by name, kinship or post."""

    def __init__(
        self, text: str, spans: Sequence[Span], reader: Audience, register: Register
    ) -> None:
        people = {
            e.label: describe_entry(e) for e in register.entries if e.kind is EntryKind.PERSON
        }
        she = people.pop(reader.label, None)
        self.sex = she.sex if she else ""
        # "Mum" is she only if nobody else on the register is a mother.
        kin = {"mother", "father"}.intersection(she.cues if she else ())
        kin = kin.difference(*(one.cues for one in people.values()))
        children = _list_children(register, reader, is_only_parent=bool(kin))
        known = {label: Who.STAFF for label, one in people.items() if one.post}
        known |= dict.fromkeys(children, Who.HER_CHILD) | {reader.label: Who.HER}
        names = [
            Meant(*one[:2], _judge_name(one, known)) for one in spans if one.category in PEOPLE
        ]
        self.names = names
        named = {one.who for one in names}
        # In the father's own record, "mother" is his.
        is_theirs = Who.OTHER not in named or bool(named & {Who.HER, Who.HER_CHILD})
        has_all = children and len(children) == sum(one.is_child for one in register.entries)
        child = Who.HER_CHILD if has_all and is_theirs else Who.OTHER
        patterns = (
            (_POST, Who.STAFF),
            (topics.ADULTS, Who.OTHER),
            (SOMEBODY, Who.OTHER),
            (topics.CHILDREN, child),
        )
        found = {
            w.start(): Meant(*w.span(), who) for its, who in patterns for w in its.finditer(text)
        }
        after_child = {one.end for one in names if one.who is Who.HER_CHILD}
        for start, end, _ in list(found.values()):
            owner = _OWNER.search(text, max(0, start - 9), start)
            is_plain = not owner or owner.start() in after_child
            if is_theirs and is_plain and name_kin(text[start:end].lower()) in kin:
                found[start] = Meant(start, end, Who.HER)
            elif owner and "other" in owner[0].lower():
                found[start] = Meant(start, end, Who.OTHER)
        marked = Covered(one[:2] for one in names)
        self._all = sorted(
            [*names, *(one for one in found.values() if not marked.touches(*one[:2]))],
            key=lambda one: one.start,
        )
        self._groups = {one for one in found.values() if text.endswith(("ren", "s"), *one[:2])}
        self._starts = [one.start for one in self._all]

    def list_between(self, start: int, end: int, *, singular: bool = False) -> set[Who]:
        """Who is mentioned in a range; if ``singular``, only who could be "he" or "she"."""
        first, last = (bisect_left(self._starts, at) for at in (start, end))
        return {one.who for one in self._all[first:last] if not (singular and one in self._groups)}


def _list_children(register: Register, reader: Audience, *, is_only_parent: bool) -> set[str]:
    """Those whose names she may read; where the register says that of none, a sole parent's all."""
    children = [one for one in register.entries if one.is_child]
    for_all = is_only_parent and not any(one.name_for for one in children)
    return {one.label for one in children if for_all or reader in {*one.name_for, *one.keep_for}}


def _judge_name(span: Span, known: dict[str, Who]) -> Who:
    """A foster carer has a post, but would say where a child is."""
    if span.entry in known:
        return known[span.entry]
    is_staff = span.category is Category.STAFF and is_professional(span.label)
    return Who.STAFF if is_staff else Who.OTHER
