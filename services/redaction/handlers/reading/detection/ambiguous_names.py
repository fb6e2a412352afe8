"""Names that fit several people: whom they fit, and an officer's choice among them."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import cache, partial
from types import MappingProxyType

from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.detectors.registered.naming import is_shared_name
from services.redaction.domain.marks.decisions import is_colleagues, span_of
from services.redaction.domain.names.uncertain_labels import write_uncertain
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from shared.domain.errors import Conflict, Invalid
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork


def add_candidates(found: Iterable[Proposal], text: str, register: Register) -> list[Proposal]:
    """The proposals of a text, each ambiguous name with the labels of the people whom it fits."""
    find = cache(partial(REGISTERED.find_candidates, register=register))
    return [
        replace(one, candidates=find(text[one.start : one.end]))
        if is_shared_name(span_of(one))
        else one
        for one in found
    ]


def identify_marks(
    marks: Sequence[Proposal],
    seen: Mapping[str, str | None],
    entry: str,
    register: Register,
    *,
    person: str,
    uow: UnitOfWork,
    clock: Clock,
    strangers: Mapping[str, str] = MappingProxyType({}),
) -> tuple[int, list[str]]:
    """Take out ambiguous names as the person ``entry``, or without one as nobody in particular.

    ``strangers`` are the kinds of the unregistered people, by label.
    Returns how many changed, and those that a colleague decided otherwise since they were seen.
    Raises Invalid ``candidate-unknown`` and Conflict ``register-changed``.
    """
    changed, conflicts = 0, []
    for mark in marks:
        if not mark.candidates or entry not in {"", *mark.candidates}:
            raise Invalid(
                "candidate-unknown", "Choose one of the people that this name could mean."
            )
        label = entry or write_uncertain(mark.candidates)
        if entry and not register.entry(entry) and entry not in strangers:
            raise Conflict("register-changed", "The register has changed. Look again in a moment.")
        if (mark.state, mark.label) == (ProposalState.ACCEPTED, label):
            continue
        if is_colleagues(mark, person) and mark.state != seen[mark.id]:
            conflicts.append(mark.id)
            continue
        uow.save(_identify(mark, label, register, strangers, person, clock.now()))
        changed += 1
    return changed, conflicts


def _identify(
    mark: Proposal,
    label: str,
    register: Register,
    strangers: Mapping[str, str],
    person: str,
    at: datetime,
) -> Proposal:
    if mark.state is ProposalState.OPEN and mark.decided_at and label == mark.candidates[0]:
        at = mark.decided_at  # see ``reopen_as_doubt``
    mark = replace(
        mark, label=label, state=ProposalState.ACCEPTED, decided_by=person, decided_at=at
    )
    if not register.entry(label):
        return replace(mark, entry="", category=strangers.get(label, mark.category))
    category, _, reason, entry = REGISTERED.describe_people((label,), register)
    return replace(mark, category=str(category), reason=str(reason), entry=entry)
