"""An agency's page for referring a case, with what became of its earlier referrals."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template

from services.intake.domain.case_records import WrongFields
from services.intake.front import Front, actor, own_agency
from services.intake.pages.review.case_records import sent_as_typed, sent_values
from services.intake.pages.review.start import taking_on
from services.intake.review.handlers.start.referrals import (
    DUPLICATE,
    PASSED_ON,
    QUESTIONS,
    ReferralState,
    refer,
    referrals_of,
    select_questions,
)
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid, Unavailable
from shared.domain.ids import new_id
from shared.web.access.guard import guarded, subject
from shared.web.pages.forms import Form

_KEY = "idempotency_key"
STATES = {
    ReferralState.RECEIVED: "Received. Not assigned to a manager yet",
    ReferralState.CONSIDERED: "The partnership is considering it",
    ReferralState.MET: "It meets the threshold for a notification",
    ReferralState.NOT_MET: "It does not meet the threshold for a notification",
    ReferralState.NOTIFIED: "The local authority has sent a notification",
    ReferralState.CLOSED: "The partnership has closed it",
    DUPLICATE: "Closed as a duplicate. The partnership has another case about it",
    PASSED_ON: "Passed to the partnership of another area, which has accepted it",
}


def add(pages: Blueprint, front: Front) -> None:
    """The referral's routes."""
    taking_on.add(pages, front)

    @pages.get("/refer")
    @guarded(Action.REFERRAL_MAKE, target=own_agency)
    def referral_form() -> str:
        return _page(front, Form(typed={_KEY: new_id("key")}))

    @pages.post("/refer")
    @guarded(Action.REFERRAL_MAKE, target=own_agency)
    def send_referral() -> Any:
        typed = {_KEY: new_id("key"), **sent_as_typed(QUESTIONS)}
        try:
            values = sent_values(select_questions(typed), front.desk.clock.now())
            with front.units() as uow:
                made = refer(
                    values,
                    idempotency_key=typed[_KEY],
                    agency=subject().agency,
                    by=actor(),
                    uow=uow,
                    desk=front.desk,
                )
                uow.commit()
        except WrongFields as error:
            return _page(front, Form({}, typed, error.errors)), 422
        except Unavailable as error:
            return _page(front, Form({}, typed, {"": error.message})), 503
        except (Invalid, Conflict) as error:
            if not error.code.startswith("idempotency-key"):
                raise
            said = f"{error.message} To make another referral, send this form again."
            return _page(front, Form({}, typed | {_KEY: new_id("key")}, {"": said})), 422
        flash(f"Your referral has arrived. Its reference is {made.reference}.", "success")
        return redirect("/refer", 303)


def _page(front: Front, form: Form) -> str:
    with front.units() as uow:
        earlier = referrals_of(subject().agency, uow, front.desk)
        names = front.staff.person_names({one.sent_by for one in earlier}, uow)
    return render_template(
        "review/refer.html",
        asked=QUESTIONS,
        earlier=earlier,
        names=names,
        states=STATES,
        partnership=front.desk.partnership.name,
        form=form,
        errors=form.errors,
    )
