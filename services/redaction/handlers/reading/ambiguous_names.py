"""Names that fit several registered people: whom they fit, and an officer's choice among them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial

from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.detectors.registered.naming import is_shared_name
from services.redaction.domain.decisions import is_colleagues, span_of
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register import Register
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
) -> tuple[int, list[str]]:
    """Take out ambiguous names as the person ``entry``, or without one as nobody in particular.

    Returns how many changed, and those that a colleague decided otherwise since they were seen.
    Raises Invalid ``candidate-unknown`` and Conflict ``register-changed``.
    """
    changed, conflicts = 0, []
    for mark in marks:
        if not mark.candidates or entry not in {"", *mark.candidates}:
            raise Invalid("candidate-unknown", "Choose one of the people whom this name fits.")
        owners = (entry,) if entry else mark.candidates
        if not all(map(register.entry, owners)):
            raise Conflict("register-changed", "The register has changed. Look again in a moment.")
        if (mark.state, mark.entry) == (ProposalState.ACCEPTED, entry):
            continue
        if is_colleagues(mark, person) and mark.state != seen[mark.id]:
            conflicts.append(mark.id)
            continue
        category, label, reason, _ = REGISTERED.describe_people(owners, register)
        uow.save(
            replace(
                mark, category=str(category), label=label, reason=str(reason), entry=entry,
                state=ProposalState.ACCEPTED, decided_by=person, decided_at=clock.now(),
            )
        )  # fmt: skip
        changed += 1
    return changed, conflicts
