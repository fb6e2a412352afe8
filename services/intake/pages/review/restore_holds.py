"""The page on which what a restore closed is reopened or ended."""

from flask import Blueprint, flash, redirect, render_template, request
from flask.typing import ResponseReturnValue

from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.restore_decisions import decide_holds
from services.intake.views.restore_holds import describe_own_holds
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict
from shared.domain.ids import is_id
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form

_PAGE = "/after-restore"


def add(pages: Blueprint, front: Front) -> None:
    """One page, with a form for each case and one for the pool of reviewers."""

    @pages.get(_PAGE)
    @guarded(Action.OWN_ACCOUNT)
    def show_restore_holds() -> str:
        return _render(front)

    @pages.post(f"/cases/<case>{_PAGE}")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def decide_case_holds(case: str) -> ResponseReturnValue:
        return _decide(case, front)

    @pages.post(f"/reviewer-pool{_PAGE}")
    @guarded(Action.NATIONAL_OPEN)
    def decide_pool_holds() -> ResponseReturnValue:
        return _decide("", front)


def _decide(case: str, front: Front) -> ResponseReturnValue:
    reopen = {
        hold: answer == "reopen"
        for hold, answer in request.form.items()
        if is_id(hold) and answer in {"reopen", "end"}
    }
    if not reopen:
        return _render(front, "Choose at least one answer before you save"), 422
    try:
        with front.units() as uow:
            decide_holds(reopen, Recording(case, actor(), uow, front.desk))
            uow.commit()
    except Conflict as error:
        return _render(front, error.message), 409
    flash("Your answers are saved.", "success")
    return redirect(_PAGE, 303)


def _render(front: Front, error: str = "") -> str:
    with front.units() as uow:
        groups = describe_own_holds(uow, front.desk)
    return render_template(
        "review/restore_holds.html",
        groups=groups,
        since=min((one.hold.backup_at for rows in groups.values() for one in rows), default=None),
        form=Form(typed=request.form.to_dict()),
        errors={"": error} if error else {},
        back="/today",
    )
