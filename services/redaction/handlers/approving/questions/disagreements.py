"""Finds values that were decided one way in a document and the other way elsewhere in its case.

A *clash* is a value that is taken out of one file and can be read in a near copy of that file. It
blocks approval, because a reader with both could fill in the gap. A value that is decided *two
ways* in files that are not near copies is only pointed out.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from services.redaction.domain.marks.decisions import is_kept_by_rule
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.repeats.likeness import Compared, Seen, Visible, visible_elsewhere
from services.redaction.handlers.approving.questions.near_copies import CaseFile, make_compared
from services.redaction.handlers.approving.questions.opened_readings import OpenedReadings
from services.redaction.handlers.documents.by_document import derive_from_documents
from services.redaction.handlers.documents.parsed_readings import compute_once
from shared.ports.unit_of_work import UnitOfWork

_NO_PAGE = 0
_OPPOSITE = {
    ProposalState.ACCEPTED: ProposalState.REJECTED,
    ProposalState.REJECTED: ProposalState.ACCEPTED,
}


@dataclass(frozen=True, slots=True)
class Place:
    """Where something is: the document and its number, the file, and the page (0 without pages)."""

    document: str
    number: int
    item: str
    page: int


@dataclass(frozen=True, slots=True)
class Clash:
    """A value that is taken out at ``hidden`` and can be read at ``open``, in a near copy."""

    category: str
    label: str
    hidden: Place
    open: Place
    seen: Seen
    words: str = ""


@dataclass(frozen=True, slots=True)
class TwoWays:
    """A value that was taken out at one place and kept at the other."""

    category: str
    label: str
    taken: Place
    kept: Place
    words: str = ""


class Decision(NamedTuple):
    """A value, by its keyed hash, and whether it was taken out or kept."""

    fingerprint: str
    state: ProposalState


def list_clashes(
    near_copies: Sequence[tuple[CaseFile, CaseFile]],
    readings: OpenedReadings,
    needless: Collection[str],
) -> tuple[Clash, ...]:
    """Return what is taken out of either file of each pair and can be read in the other.

    ``needless`` has the ids of the open marks that count as taken out.
    """
    clashes: list[Clash] = []
    for own_file, near_copy in near_copies:
        clashes += _list_shown_in(
            near_copy, hidden_in=own_file, readings=readings, needless=needless
        )
        clashes += _list_shown_in(
            own_file, hidden_in=near_copy, readings=readings, needless=needless
        )
    return tuple(clashes)


def _list_shown_in(
    shown_in: CaseFile, *, hidden_in: CaseFile, readings: OpenedReadings, needless: Collection[str]
) -> list[Clash]:
    reading = readings.open(hidden_in.item)
    hiding = make_compared(hidden_in, reading)
    # A paper's months and ages stay as written, whatever a record does with the same ones.
    marks = tuple(
        replace(mark, state=ProposalState.ACCEPTED)
        if is_kept_by_rule(mark) or mark.id in needless
        else mark
        for mark in shown_in.proposals
    )
    showing = make_compared(replace(shown_in, proposals=marks), readings.open(shown_in.item))
    clashes = []
    for visible in compute_once(_find_visible, reading, hiding, showing):
        mark = visible.proposal
        clash = Clash(
            category=mark.category,
            label=mark.label,
            hidden=_locate(hidden_in, mark.start, readings),
            open=_locate(shown_in, visible.start, readings),
            seen=visible.seen,
            words=reading.text[mark.start : mark.end],
        )
        clashes.append(clash)
    return clashes


def _find_visible(_reading: Reading, hiding: Compared, showing: Compared) -> list[Visible]:
    """Call ``visible_elsewhere`` in the form that ``compute_once`` needs, with a reading first."""
    return visible_elsewhere(hiding, showing)


def _locate(file: CaseFile, offset: int, readings: OpenedReadings) -> Place:
    """Return the place of a character in a file's text."""
    for page in readings.open(file.item).pages:
        if page.start <= offset < page.end:
            return _make_place(file, page.number)
    return _make_place(file)


def _make_place(file: CaseFile, page: int = _NO_PAGE) -> Place:
    return Place(file.review.id, file.review.number, file.item.id, page)


def find_opposite_decisions(
    own_files: Sequence[CaseFile], case_files: Sequence[CaseFile], uow: UnitOfWork
) -> dict[Decision, CaseFile]:
    """Return, for decisions in ``own_files``, the first other file that has the opposite one."""
    if not own_files:
        return {}
    own_ids = {file.item.id for file in own_files}
    other_files = {file.item.id: file for file in case_files if file.item.id not in own_ids}
    files_by_decision = _load_files_by_decision(own_files[0].review.case, uow)

    own_decisions = set()
    for file in own_files:
        for mark in file.proposals:
            if mark.state in _OPPOSITE and not is_kept_by_rule(mark):
                own_decisions.add(Decision(mark.fingerprint, mark.state))

    opposed = {}
    for decision in own_decisions:
        opposite = Decision(decision.fingerprint, _OPPOSITE[decision.state])
        for item_id in files_by_decision.get(opposite, ()):
            if item_id in other_files:
                opposed[decision] = other_files[item_id]
                break
    return opposed


def _load_files_by_decision(case: str, uow: UnitOfWork) -> Mapping[Decision, list[str]]:
    """Return the ids of the files of a case in which each decision was made, in order."""

    def load(documents: Sequence[str]) -> dict[str, list[tuple[str, Decision]]]:
        columns = ("document", "item", "fingerprint", "state", "decided_by")
        rows = uow.tally(Proposal, columns, document=documents, state=tuple(_OPPOSITE))
        by_document = defaultdict(list)
        for document, item_id, fingerprint, state, decided_by in rows:
            if decided_by or state != ProposalState.REJECTED:  # Nobody kept a paper's months.
                by_document[document].append((item_id, Decision(fingerprint, state)))
        return by_document

    def join(by_document: Mapping[str, list[tuple[str, Decision]]]) -> dict[Decision, list[str]]:
        item_ids = defaultdict(list)
        for decisions in by_document.values():
            for item_id, decision in decisions:
                item_ids[decision].append(item_id)
        return {decision: sorted(ids) for decision, ids in item_ids.items()}

    return derive_from_documents(case, uow, "decided", load, join)


def list_two_ways(
    own_files: Sequence[CaseFile], opposed: Mapping[Decision, CaseFile], readings: OpenedReadings
) -> tuple[TwoWays, ...]:
    """Return one line for each decision that ``find_opposite_decisions`` found opposed."""
    lines: dict[Decision, TwoWays] = {}
    for file in own_files:
        for mark in file.proposals:
            decision = Decision(mark.fingerprint, mark.state)
            if decision in lines or decision not in opposed:
                continue
            if mark.state is ProposalState.ACCEPTED:
                taken_in, kept_in = file, opposed[decision]
            else:
                taken_in, kept_in = opposed[decision], file
            lines[decision] = TwoWays(
                category=mark.category,
                label=mark.label,
                taken=_make_place(taken_in),
                kept=_make_place(kept_in),
                words=readings.open(file.item).text[mark.start : mark.end],
            )
    return tuple(lines.values())
