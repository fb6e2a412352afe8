"""The partnership's own form for agencies to fill in.

It is scanned and inspected like any file, but it becomes no document: so it is never redacted,
annexed or released. It stays an accepted upload with a sealed object.
"""

from services.intake.domain.documents.accepted import OwnDocument
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.domain.requests.asking import AgencyRequest, RequestDetails
from services.intake.handlers.desk import Desk
from services.intake.handlers.requests.awaited import is_awaited
from shared.domain.document_names import AGENCY_FORM
from shared.domain.errors import Conflict, Invalid
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext


def is_form(upload: Upload, uow: UnitOfWork) -> bool:
    """Whether this upload is such a form."""
    return not upload.request and bool(
        uow.count(OwnDocument, id=upload.document, purpose=AGENCY_FORM)
    )


def form_context(upload: Upload) -> ObjectContext:
    """What a sealed form is bound to."""
    return ObjectContext(upload.case, upload.document, 1, "part")


def forms_of(case: str, uow: UnitOfWork) -> list[Upload]:
    """Every form that was uploaded for a case, whatever became of it, oldest first."""
    own = uow.find(OwnDocument, case=case, purpose=AGENCY_FORM)
    return uow.find(Upload, id=[one.upload for one in own], order_by="started_at") if own else []


def accepted_forms(case: str, uow: UnitOfWork) -> list[Upload]:
    """Those that passed the checks."""
    return [one for one in forms_of(case, uow) if one.state is UploadState.ACCEPTED]


def attached_forms(request: AgencyRequest, uow: UnitOfWork) -> list[Upload]:
    """Those that go with a request."""
    kept = uow.find(RequestDetails, id=request.id)
    return [uow.get(Upload, form) for one in kept for form in one.forms]


def open_form(
    request: AgencyRequest, number: int, *, by: str, uow: UnitOfWork, desk: Desk
) -> tuple[Upload, Source]:
    """A request's form, counted from 1; the opening is logged.

    Raises Conflict ``request-closed``, for a form may have names filled in; Invalid
    ``form-missing``.
    """
    if not is_awaited(request, uow):
        raise Conflict(
            "request-closed", "You can download the form only while the request is open."
        )
    forms = attached_forms(request, uow)
    if not 0 < number <= len(forms):
        raise Invalid("form-missing", "This request has no such form.")
    form = forms[number - 1]
    return form, desk.vault.open(form.object, form_context(form), Actor(by, "fill-in-form"))
