"""The names in doubt for which a word of kinship speaks against a registered candidate."""

from collections.abc import Iterable
from typing import NamedTuple

from services.redaction.detectors.people.mentions import read_mentions
from services.redaction.detectors.people.resolver import is_other_kin
from services.redaction.detectors.registered.name_fit import describe_entry
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import span_of
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register


class Misfit(NamedTuple):
    """The ``kin`` that does not fit ``entry``, beside a name or beside another mention of it."""

    entry: str
    kin: str
    is_beside: bool


Misfits = dict[str, set[Misfit]]
"""By the id of the mark. A mark that has none is left out."""


def find_misfits(text: str, marks: Iterable[Proposal], register: Register) -> Misfits:
    """Return the misfits of one file, given all its marks.

    After "her grandfather, Craig Brannigan", each "Craig" of the file may be the grandfather,
    unless an officer has said that this very mention is the father.
    """
    names = sorted(
        (
            mark
            for mark in marks
            if mark.category in PEOPLE and mark.state is not ProposalState.REJECTED
        ),
        key=span_of,
    )
    mentions = read_mentions(text, [span_of(mark) for mark in names])
    found: Misfits = {}
    candidates = {label for mark in names for label in mark.candidates}
    for entry in filter(None, map(register.entry, candidates)):
        person = describe_entry(entry)
        doubts = [
            (mark, mention)
            for mark, mention in zip(names, mentions, strict=True)
            if entry.label in mark.candidates and mark.label != entry.label
        ]
        namesakes = {
            mention.words: mention.kin
            for _mark, mention in doubts
            if mention.is_full and is_other_kin(mention, person)
        }
        for mark, mention in doubts:
            is_beside = is_other_kin(mention, person)
            if is_beside:
                kin = mention.kin
            elif mention.kin in person.cues:
                continue
            elif mention.is_full:
                kin = namesakes.get(mention.words, "")
            else:
                kin = min(namesakes.values(), default="")
            if kin:
                found.setdefault(mark.id, set()).add(Misfit(entry.label, kin, is_beside))
    return found


def select_against(misfits: Misfits, mark: Proposal, label: str) -> frozenset[Misfit]:
    """Return the misfits that speak against giving a mark this label."""
    return frozenset(misfit for misfit in misfits.get(mark.id, ()) if misfit.entry == label)


def select_beside(misfits: Misfits, mark: Proposal) -> frozenset[Misfit]:
    """Return the misfits whose word stands beside this very mark."""
    return frozenset(misfit for misfit in misfits.get(mark.id, ()) if misfit.is_beside)
