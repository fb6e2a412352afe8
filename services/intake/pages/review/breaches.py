"""The data breaches of a case: their clocks, who saw the document, and the form that stops one."""

from flask import Blueprint, render_template

from services.intake.domain.documents.accepted import Document
from services.intake.front import Front, actor
from services.intake.handlers.breaches import BREACH, OUTCOME, breaches
from services.intake.handlers.case_records import Recording
from services.intake.handlers.documents.held_files import list_named_twins
from services.intake.handlers.documents.wrong_files import find_deletion_state
from services.intake.review.handlers.overview.board import ShownClock
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form


def add(pages: Blueprint, front: Front) -> None:
    """The page; its forms are those of the two kinds."""

    @pages.get("/cases/<case>/breaches")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    def case_breaches(case: str) -> str:
        with front.units() as uow:
            at = Recording(case, actor(), uow, front.desk)
            found, asked, reference = breaches(at), OUTCOME.fields_for(at), at.reference
            files = {x.id: find_deletion_state(x.document, at) for x in found if x.document}
            twins = list_named_twins(at)
            hashes = {x.id: uow.get(Document, x.document).sha256 for x in found if x.document}
        waiting = [one.id for one in found if not one.outcome]
        return render_template(
            "review/breaches.html",
            case=case,
            reference=reference,
            breaches=[(one, ShownClock(one.clock)) for one in found],
            breach=BREACH,
            outcome=OUTCOME,
            asked=asked,
            files=files,
            twins=twins,
            hashes=hashes,
            waiting=waiting,
            form=Form(typed={"breach": waiting[0]} if len(waiting) == 1 else {}),
            back=f"/cases/{case}",
        )
