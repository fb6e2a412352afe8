"""Words that are taken out keep their marks when their file is searched again.

A later release may label them otherwise, join two marks, or take less of the text around them. They
are hidden either way, and another mark would reopen the document or close its approved copies.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence

from services.redaction.domain.dates.birth_dates import QUESTIONS
from services.redaction.domain.marks.decisions import is_given
from services.redaction.domain.names.torn_words import find_line_numbers
from services.redaction.domain.names.uncertain_labels import WORD
from services.redaction.domain.ranges import Covered
from services.redaction.domain.recipients.policy import PARTLY_READ
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import (
    BY_RESOLVER,
    BY_SENDER,
    BY_VERIFIER,
    Category,
)


def keep_standing_marks(
    fresh: Sequence[Proposal],
    known: Sequence[Proposal],
    texts: Mapping[str, str],
    register: Register,
    earlier: Register,
) -> list[Proposal]:
    """Return the fresh marks, with the accepted ones in place of each that only says them anew.

    ``earlier`` is the register for which the ``known`` marks were sought. A fresh mark counts if it
    hides more, doubts or corrects who is meant, or concerns an entry that has changed since.
    """
    changed = {entry.label for entry in set(earlier.entries) ^ set(register.entries)}
    stored = {mark.id: mark for mark in known}
    accepted: defaultdict[tuple[str, int], list[Proposal]] = defaultdict(list)
    for mark in filter(_is_accepted_finding, known):
        for at in range(mark.start, mark.end):
            accepted[mark.item, at].append(mark)

    def list_under(mark: Proposal) -> list[Proposal]:
        places = ((mark.item, at) for at in range(mark.start, mark.end))
        return list({old.id: old for place in places for old in accepted.get(place, ())}.values())

    standing: dict[str, list[Proposal]] = {}
    outdated: set[str] = set()
    for mark in fresh:
        if mark.id in stored and _is_found_again(mark, stored[mark.id]):
            continue
        under = list_under(mark)
        is_news = any(_may_follow_change(each, changed) for each in (mark, *under))
        agrees = all(_names_the_same(old, mark, register) for old in under)
        hiding = [old for old in under if _hides_as_much(old, mark)]
        if hiding and agrees and not is_news and _covers(hiding, mark, texts[mark.item]):
            standing[mark.id] = hiding
        else:
            outdated.update(old.id for old in under)

    marks: dict[str, Proposal] = {}
    for mark in fresh:
        olds = standing.get(mark.id, ())
        if olds and outdated.isdisjoint(old.id for old in olds):
            marks |= {old.id: old for old in olds}
        else:
            marks.setdefault(mark.id, mark)
    return list(marks.values())


def _is_accepted_finding(mark: Proposal) -> bool:
    """Return whether a detector's mark is taken out. What people marked has rules of its own."""
    is_marked = is_given(mark.detector, mark.entry) or mark.detector in {BY_SENDER, BY_VERIFIER}
    return mark.state is ProposalState.ACCEPTED and not is_marked


def _is_found_again(mark: Proposal, old: Proposal) -> bool:
    """Return whether the stored mark with the same id only has a decision to hand on."""
    is_alike = (mark.label, mark.entry) == (old.label, old.entry)
    return is_alike or bool(mark.candidates) or not _is_accepted_finding(old)


def _may_follow_change(mark: Proposal, changed: Collection[str]) -> bool:
    """Return whether a mark depends on an entry whose label is among the ``changed``."""
    if mark.detector == "register" and not mark.entry and not mark.candidates:
        # A family's surname does not say whose it is, and a word is nobody's.
        return bool(changed) and mark.label != WORD
    return any(label in changed for label in (mark.label, mark.entry, *mark.candidates))


def _names_the_same(old: Proposal, mark: Proposal, register: Register) -> bool:
    """Return whether the old mark names nobody whom the fresh one doubts or contradicts."""
    if mark.label == WORD:
        return True  # It only asks whether a person is meant, and the old mark was accepted as one.
    if mark.candidates:
        return set(mark.candidates) == set(old.candidates)
    if old.entry or register.entry(old.label):
        return old.label == mark.label
    is_certain_stranger = old.detector == BY_RESOLVER and not old.candidates
    return not is_certain_stranger or bool(mark.entry) or old.label == mark.label


def _hides_as_much(old: Proposal, mark: Proposal) -> bool:
    """Return whether no recipient reads more under the old mark than under the fresh one."""
    if mark.detector == BY_SENDER or is_given(mark.detector, mark.entry):
        return False
    if old.label in QUESTIONS and mark.category == Category.DATE:
        return True  # A rule that no longer doubts a date must not undo an officer's answer.
    if old.category in PARTLY_READ:
        return (old.category, old.label) == (mark.category, mark.label)
    # Some recipients read a professional's role, or her name. A word may be that name.
    return old.category != Category.STAFF or mark.category == Category.STAFF or mark.label == WORD


def _covers(olds: Sequence[Proposal], mark: Proposal, text: str) -> bool:
    """Return whether the old marks have every letter and figure of the fresh one."""
    # Copies show the number of a line, though a mark runs over it.
    numbers = find_line_numbers(text, mark.start, mark.end)
    gaps = Covered([*numbers, *((old.start, old.end) for old in olds)]).list_gaps(
        mark.start, mark.end
    )
    return not any(sign.isalnum() for start, end in gaps for sign in text[start:end])
