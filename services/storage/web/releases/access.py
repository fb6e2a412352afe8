"""Says who has access to a case's copies, for the pages that list it."""

from collections.abc import Callable
from dataclasses import asdict

from flask import Blueprint, Response, request

from services.storage.domain.records import ReleaseItem
from services.storage.handlers.reader.reading import ReleaseView, releases_of_case
from services.storage.web.words import REASONS
from shared.contracts.inner_wire import ACCESS, RELAYED_RETURNS
from shared.domain.access.policy import Action
from shared.ports.clock import Clock
from shared.ports.page_facts import FindReturns, ListAccess, PersonAccess
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.web.access.guard import guarded
from shared.web.inner import answering, json_answer
from shared.web.pages.layout import uk_date

# ``ReleaseView.status`` is part of the API, so pages translate it.
_STATUS_WORDS = {
    "Open": "Has access",
    "Paused": "Access paused",
    "Recalled": "Access removed",
    "Ended": "Access ended",
}


def describe_status(view: ReleaseView) -> str:
    """Return what pages call the state of a person's access."""
    return _STATUS_WORDS[view.status]


def list_access(
    units: UnitOfWorkFactory, clock: Clock, called: Callable[[str], str], case: str
) -> tuple[PersonAccess, ...]:
    """Return who has or had access to a case's copies, newest first. ``called`` names people."""
    with units() as uow:
        views = releases_of_case(case, uow=uow, clock=clock)
    return tuple(_describe_access(view, called(view.release.person)) for view in views)


def list_shared(
    units: UnitOfWorkFactory, clock: Clock, case: str, document: str
) -> list[ReleaseView]:
    """Return the access of everybody who was ever given a copy of a document, withdrawn or not.

    The views have no files.
    """
    with units() as uow:
        releases = {item.release for item in uow.find(ReleaseItem, case=case, document=document)}
        views = releases_of_case(case, uow=uow, clock=clock, only=())
    return [view for view in views if view.release.id in releases]


def _describe_access(view: ReleaseView, name: str) -> PersonAccess:
    release = view.release
    return PersonAccess(
        id=release.id,
        audience=release.audience,
        person=name,
        documents=len(view.items),
        is_open=view.readable,
        status=describe_status(view),
        last_day=uk_date(release.expires_at),
        removed_because=REASONS.get(release.recall_reason, ""),
        may_download=view.downloads,
    )


def make_blueprint(list_case_access: ListAccess, find_returns: FindReturns) -> Blueprint:
    """Return the routes for a redaction service that runs apart. Only a service is answered."""
    api = Blueprint("page_answers", __name__)

    @api.get(ACCESS)
    @guarded(Action.SERVICE_CALL)
    @answering
    def access() -> Response:
        found = list_case_access(request.args.get("case", ""))
        return json_answer({"access": [asdict(person) for person in found]})

    @api.get(RELAYED_RETURNS)
    @guarded(Action.SERVICE_CALL)
    @answering
    def returns() -> Response:
        return json_answer(asdict(find_returns(request.args.get("case", ""))))

    return api
