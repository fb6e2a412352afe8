"""What becomes of a mark when the register no longer gives its words that label.

The words stay hidden. But the label may go to something else, and the entry says who may read them,
so the mark keeps neither.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from services.redaction.domain.copies.boxes import follow_entry
from services.redaction.domain.copies.same_person import is_same_person
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import is_identified
from services.redaction.domain.names.person_labels import split_words
from services.redaction.domain.names.uncertain_labels import SURNAME, UNCERTAIN
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import BY_FORMER_ENTRY, Category

_UNREGISTERED_LABELS: dict[str, str] = {
    Category.PERSON: "Person",
    Category.STAFF: "Professional",
    Category.SCHOOL: "School",
    Category.HEALTH_PROVIDER: "Health Service",
    Category.PLACE: "Place",
    Category.ORGANISATION: "Organisation",
    # Where these belong to a school or a place, the register labels them with that entry.
    Category.ADDRESS: "address",
    Category.POSTCODE: "postcode",
    Category.EMAIL: "email address",
    Category.HANDLE: "user name",
}
"""The case adds a number to those of people, places and bodies. Other kinds keep their label."""
_NOBODY_IN_PARTICULAR = frozenset({"Family member", "Person", "Professional", SURNAME, UNCERTAIN})


def unregister_unmatched(
    known: Iterable[Proposal],
    fresh: Sequence[Proposal],
    texts: Mapping[str, str],
    register: Register,
) -> list[Proposal]:
    """Return the known marks, with each match that the register no longer makes as unregistered.

    ``fresh`` is what a new search proposes, and ``texts`` are of the files that it searched, by id.
    """
    matched_again = {mark.id for mark in fresh if mark.detector == "register" or mark.candidates}
    marks = []
    for mark in known:
        is_unmatched = mark.item in texts and mark.id not in matched_again
        is_lost = (
            is_unmatched
            and mark.state is ProposalState.ACCEPTED
            and _is_labelled_by_register(mark)
            and not _is_still_theirs(mark, fresh, texts[mark.item], register)
        )
        marks.append(_unregister(mark) if is_lost else mark)
    return marks


def _is_labelled_by_register(mark: Proposal) -> bool:
    if mark.detector != "register":
        return False
    if mark.entry:
        return True
    # A name can have an entry's label without the entry, as in "Father or Uncle 1?".
    # If an officer chose a candidate and there is no entry, she chose somebody unregistered.
    names_somebody = mark.category in PEOPLE and mark.label not in _NOBODY_IN_PARTICULAR
    return names_somebody and not is_identified(mark)


def _is_still_theirs(
    mark: Proposal, fresh: Sequence[Proposal], text: str, register: Register
) -> bool:
    """Return whether the entry still has the words, and they are only matched otherwise now.

    A later release may match less than an earlier one did. That must not close copies.
    """
    entry = register.entry(mark.entry)
    if entry is None:
        return False
    for match in fresh:
        is_of_entry = match.item == mark.item and match.entry == entry.label
        if is_of_entry and match.start < mark.end and mark.start < match.end:
            return True
    if mark.category not in PEOPLE:
        return False
    return set(split_words(text[mark.start : mark.end])) <= set(split_words(" ".join(entry.names)))


def _unregister(mark: Proposal) -> Proposal:
    label = _UNREGISTERED_LABELS.get(mark.category, mark.label)
    return replace(mark, label=label, entry="", detector=BY_FORMER_ENTRY, candidates=())


def list_moved_labels(before: Register, after: Register) -> dict[str, str]:
    """Return the labels that no longer stand for the same thing, each with the one that now does.

    That is empty if the entry is gone, or if it is not certain which one it has become.
    """
    unchanged = set(after.entries)
    moved = {}
    for entry in before.entries:
        if entry in unchanged:
            continue
        label = follow_entry(entry.label, before, after)
        if label != entry.label:
            moved[entry.label] = label
        elif not is_same_person(entry, before, after):
            moved[entry.label] = ""  # All its names were replaced by those of something else.
    return moved
