"""The pages that bring in an existing case: its dates, then its folder and the account of it."""

from typing import Any

from flask import Blueprint, redirect, render_template, request

from services.intake.domain.case_records import WrongFields
from services.intake.domain.documents.accepted import OWN_RECORDS, OWN_RECORDS_NAME
from services.intake.domain.start.earlier_steps import STEPS
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.documents.folders import list_folder
from services.intake.pages.review.case_records import sent_values
from services.intake.people.records import Agency, AgencyKind
from services.intake.review.handlers.overview.progress import by
from services.intake.review.handlers.start.brought_in_people import list_not_on_register
from services.intake.review.handlers.start.existing_cases import (
    EARLIER_STEPS,
    EXISTING_FIELDS,
    bring_in_case,
)
from services.intake.views.case_list import open_case_list
from services.intake.views.duplicates import find_duplicates
from shared.domain.access.policy import Action
from shared.domain.ids import new_id
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form

_KEY = "idempotency_key"


def add(pages: Blueprint, front: Front) -> None:
    """Put the routes on the blueprint."""

    @pages.get("/cases/existing")
    @guarded(Action.CASE_OPEN)
    def ask_for_existing_case() -> str:
        return _render_form(Form(typed={_KEY: new_id("key")}))

    @pages.post("/cases/existing")
    @guarded(Action.CASE_OPEN)
    def bring_in() -> Any:
        typed = {_KEY: new_id("key"), **request.form.to_dict()}
        try:
            values = sent_values(EXISTING_FIELDS, front.desk.clock.now())
            with front.units() as uow:
                case = bring_in_case(
                    values,
                    idempotency_key=typed[_KEY],
                    by=actor(),
                    uow=uow,
                    desk=front.desk,
                )
                uow.commit()
        except WrongFields as error:
            return _render_form(Form({}, typed, error.errors)), 422
        return redirect(f"/cases/{case.id}/folder", 303)

    @pages.get("/cases/<case>/folder")
    @guarded(Action.REQUEST_ISSUE, target=front.of_case)
    def show_folder(case: str) -> str:
        with open_case_list(front) as cases:
            return render_template(
                "review/folder.html",
                case=open_case_record(case, cases.uow),
                account=by("state", list_folder(case, cases.uow, front.desk)),
                agencies=cases.uow.find(Agency, active=True, order_by="name"),
                kinds=AgencyKind,
                own_records=(OWN_RECORDS, OWN_RECORDS_NAME),
                duplicates=find_duplicates(cases, case),
                not_on_register=list_not_on_register(
                    Recording(case, actor(), cases.uow, front.desk)
                ),
                back=f"/cases/{case}",
            )

    @pages.get("/cases/<case>/folder/account")
    @guarded(Action.REQUEST_ISSUE, target=front.of_case)
    def show_folder_account(case: str) -> str:
        with front.units() as uow:
            account = by("state", list_folder(case, uow, front.desk))
        return render_template("review/folder_account.html", account=account)


def _render_form(form: Form) -> str:
    return render_template(
        "review/existing_case.html",
        asked=EXISTING_FIELDS,
        steps=STEPS,
        lead=EARLIER_STEPS.lead,
        form=form,
        errors=form.errors,
        back="/cases",
    )
