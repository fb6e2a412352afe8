"""Cases that seem to be about the same child, among those that the signed-in manager may read."""

from itertools import combinations

from services.intake.domain.cases import Case, CaseState
from services.intake.handlers.doubted_children import split_name
from services.intake.people.records import CaseMembership
from services.intake.review.handlers.start.case_details import load_case_details
from services.intake.review.handlers.start.referrals import find_closed_as
from services.intake.views.case_list import CaseList
from shared.domain.access.policy import Action, Role, Target
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.web.access.guard import may


def find_duplicates(cases: CaseList, case: str) -> list[Case]:
    """Those that she manages, and the referrals that nobody has taken on."""
    uow = cases.uow

    def list_keys(one: str) -> set[tuple[object, ...]]:
        return cases.snapshot.load(("children", one), lambda: _list_keys(cases, one))

    if not (own := list_keys(case)):
        return []
    taken_on = uow.tally(CaseMembership, ("case",), role=Role.MANAGER.value)
    return [
        one
        for one in uow.find(Case, state=CaseState.OPEN, order_by="reference")
        if may(
            Action.CASE_MANAGE if (one.id,) in taken_on else Action.CASE_OPEN, Target(case=one.id)
        )
        if one.id != case and own & list_keys(one.id) and not find_closed_as(one.id, uow)
    ]


def _list_keys(cases: CaseList, case: str) -> set[tuple[object, ...]]:
    """Any two of a child's names, birth date and incident date."""
    keys = set[tuple[object, ...]]()
    with ignore_destroyed_key():
        details = load_case_details(case, uow=cases.uow, desk=cases.desk)
        for child in details.children:
            # An initial says too little.
            names = sorted(word for word in split_name(child.name) if len(word) > 1)
            keys.update(combinations(filter(None, (*names, child.born_on, details.incident_on)), 2))
    return keys
