"""Keeps health records out of a subject access requester's release until intake clears them."""

from collections.abc import Sequence
from datetime import datetime

from services.storage.domain.reader_records import HealthHold
from services.storage.domain.records import EditionFact, ItemState, ReleaseItem
from shared.domain.copies.health_holds import HealthRule
from shared.ports.unit_of_work import UnitOfWork
from shared.web.titles import titles_of


def leave_out_health_records(
    case: str,
    audience: str,
    wanted: Sequence[EditionFact],
    items: Sequence[ReleaseItem],
    uow: UnitOfWork,
    now: datetime,
) -> list[EditionFact]:
    """The editions that no request of this audience keeps back.

    One that is active among the release's ``items`` is judged as of the time when it joined.
    """
    rules = [_make_rule(one) for one in uow.find(HealthHold, case=case, audience=audience)]
    if not rules:
        return list(wanted)
    titles = titles_of({one.document for one in wanted}, uow)
    joined = {one.edition: one.added_at for one in items if one.state is ItemState.ACTIVE}

    def is_held(edition: EditionFact) -> bool:
        title, at = titles[edition.document], joined.get(edition.id, now)
        return any(one.keeps_back(title.id, title.reference, title.purpose, at) for one in rules)

    return [one for one in wanted if not is_held(one)]


def _make_rule(hold: HealthHold) -> HealthRule:
    cleared = dict(zip(hold.cleared, hold.cleared_until, strict=True))
    waiting, harmful = frozenset(hold.waiting), frozenset(hold.harmful)
    return HealthRule(hold.since, hold.open, waiting, harmful, cleared)
