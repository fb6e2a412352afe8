"""The page on which what a restore closed is reopened or ended."""

from flask import Blueprint, flash, redirect, render_template, request
from flask.typing import ResponseReturnValue

from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.restore_decisions import decide_holds
from services.intake.views.restore_holds import find_own_holds, list_own_forms, list_still_closed
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict
from shared.domain.ids import is_id
from shared.records.restore_holds import HoldKind
from shared.web.access.guard import guarded

_PAGE = "/after-restore"


def add(pages: Blueprint, front: Front) -> None:
    """One page, with a form for each case, one for the accounts and one for the pool."""

    @pages.get(_PAGE)
    @guarded(Action.OWN_ACCOUNT)
    def show_restore_holds() -> str:
        return _render(front)

    @pages.post(f"/cases/<case>{_PAGE}")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def decide_case_holds(case: str) -> ResponseReturnValue:
        return _decide(case, front)

    @pages.post(f"/cases/<case>/staff{_PAGE}")
    @guarded(Action.CASE_OPEN, target=front.of_case)
    def decide_overdue_staff(case: str) -> ResponseReturnValue:
        return _decide(case, front)

    @pages.post(f"/accounts{_PAGE}")
    @guarded(Action.PEOPLE_MANAGE)
    def decide_account_holds() -> ResponseReturnValue:
        return _decide("", front)

    @pages.post(f"/reviewer-pool{_PAGE}")
    @guarded(Action.NATIONAL_OPEN)
    def decide_pool_holds() -> ResponseReturnValue:
        return _decide("", front)


def _decide(case: str, front: Front) -> ResponseReturnValue:
    # A hidden "end" stands before each box of a person, because an unticked box sends nothing.
    reopen = {
        hold: "reopen" in answers
        for hold, answers in request.form.lists()
        if is_id(hold) and not {"reopen", "end"}.isdisjoint(answers)
    }
    if not reopen:
        return _render(front, "Choose at least one answer before you save"), 422
    try:
        with front.units() as uow:
            allowed = find_own_holds(uow, front.desk)
            decide_holds(reopen, allowed, Recording(case, actor(), uow, front.desk))
            closed = list_still_closed(case, uow, front.desk) if case else []
            uow.commit()
    except Conflict as error:
        return _render(front, error.message), 409
    rest = f" On that case, these are still closed: {'; '.join(closed)}." if closed else ""
    flash(f"Your answers are saved.{rest}", "success")
    return redirect(_PAGE, 303)


def _render(front: Front, error: str = "") -> str:
    with front.units() as uow:
        forms = list_own_forms(uow, front.desk)
    restored = [
        row.hold for form in forms for row in form.rows if row.hold.what is not HoldKind.LINK
    ]
    return render_template(
        "review/restore_holds.html",
        forms=forms,
        since=min((hold.backup_at for hold in restored), default=None),
        typed={hold: answers[-1] for hold, answers in request.form.lists()},
        errors={"": error} if error else {},
        back="/today",
    )
