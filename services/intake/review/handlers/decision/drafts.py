"""The decision form as somebody last typed it: sealed, theirs alone, until it is a version."""

import json
from collections.abc import Mapping
from typing import Any

from services.intake.domain.decision.signed_texts import DecisionDraft
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk
from shared.ports.unit_of_work import UnitOfWork

_PURPOSE = "decision-draft"


def keep_draft(
    case: str, typed: Mapping[str, Any], follows: str, *, by: str, uow: UnitOfWork, desk: Desk
) -> None:
    """Keep what is typed, however little; raises Conflict ``case-destroyed``."""
    open_case_record(case, uow)
    sealed = desk.seal_text(case, _PURPOSE, json.dumps(typed))
    draft = DecisionDraft(f"{case}.{by}", case, follows, sealed, desk.clock.now())
    (uow.save if uow.count(DecisionDraft, id=draft.id) else uow.add)(draft)


def draft_of(case: str, person: str, uow: UnitOfWork) -> DecisionDraft | None:
    """The person's draft on a case."""
    return next(iter(uow.find(DecisionDraft, id=f"{case}.{person}")), None)


def typed_in(draft: DecisionDraft, desk: Desk) -> dict[str, Any]:
    """The form's fields as they were kept."""
    return dict(json.loads(desk.open_text(draft.case, _PURPOSE, draft.sealed)))


def drop_draft(case: str, person: str, uow: UnitOfWork) -> None:
    """Forget the person's draft; none is no error."""
    uow.remove(DecisionDraft, f"{case}.{person}")
