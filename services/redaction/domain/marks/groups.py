"""Proposals as an officer works through them: by person, place or kind, then by value.

Doubtful ones form groups of their own, so that deciding a person never sweeps a doubt along. This
module does no I/O.
"""

from collections.abc import Container, Iterable
from dataclasses import dataclass, field

from services.redaction.domain.marks.decisions import in_doubt, is_identified
from services.redaction.domain.records import Proposal
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category

NAMED = frozenset((
    Category.PERSON, Category.STAFF, Category.SCHOOL, Category.HEALTH_PROVIDER, Category.PLACEMENT,
    Category.PLACE, Category.ORGANISATION,
))  # fmt: skip
"""The kinds of which each has a label of its own."""


@dataclass(slots=True)
class Value:
    """One value as it is first written, and the proposals for it."""

    id: str
    text: str
    marks: list[str] = field(default_factory=list)


@dataclass(slots=True)
class Group:
    """One person, place or kind; ``values`` by fingerprint, in the order of meeting."""

    id: str
    label: str
    kind: str
    doubt: bool
    values: dict[str, Value] = field(default_factory=dict)


def grouped(marks: Iterable[tuple[Proposal, str, str]], unsure: Container[str] = ()) -> list[Group]:
    """Groups of proposals, each given with its words and its label: people first, doubts last.

    ``unsure`` are the labels of people who may be somebody whom the case knows already.
    """
    groups: dict[tuple[str, bool], Group] = {}
    for proposal, words, label in marks:
        named, doubt = proposal.category in NAMED, in_doubt(proposal) or label in unsure
        owner = label if proposal.entry and proposal.detector == BY_HAND else proposal.entry
        asked = () if is_identified(proposal) else proposal.candidates
        name = owner or " or ".join(asked) or (label if named else "")
        name = label.capitalize() if proposal.detector == BY_SENDER else name
        key = (name or f":{proposal.category}", doubt)
        if key not in groups:
            called = name or proposal.category.replace("-", " ").capitalize()
            if not name and proposal.category == Category.POSSIBLE_NAME:
                # Its marks look like any others, but most recipients read these words.
                called += ", which reviewers still read"
            groups[key] = Group(f"{'doubt' if doubt else 'group'}:{key[0]}", called, "", doubt)
        group = groups[key]
        if not group.kind or (named and group.kind not in NAMED):
            group.kind = proposal.category
        if proposal.fingerprint not in group.values:
            group.values[proposal.fingerprint] = Value(proposal.id, " ".join(words.split()))
        group.values[proposal.fingerprint].marks.append(proposal.id)
    return sorted(groups.values(), key=lambda one: (one.doubt, one.kind not in NAMED))
