"""What "Redaction and sharing" and "Who opened a document" ask of services that run apart."""

from collections.abc import Iterator
from contextlib import closing
from functools import partial
from pathlib import Path

import pytest

from services.intake.pages.page_answers import get_answers, make_blueprint
from shared.adapters.between_services import page_facts as questions
from shared.adapters.between_services.client import ServiceClient
from shared.contracts.inner_wire import ACCESS, RELAYED_RETURNS, RETURNS, SENDER
from shared.domain.access.policy import Role, Target
from shared.domain.errors import Invalid, Unavailable
from shared.web.access.tokens import service_token
from tests.builders.intake.room import MANAGER
from tests.builders.intake.site import Site as Intake
from tests.builders.storage.room import Room, service
from tests.platform_kit import fake_sign, served

pytestmark = pytest.mark.slow


@pytest.fixture
def intake(tmp_path: Path) -> Iterator[Intake]:
    """An intake service with a database of its own."""
    (tmp_path / "intake").mkdir()
    with closing(Intake(tmp_path / "intake")) as site:
        yield site


def connect_to_storage(address: str, room: Room) -> closing[ServiceClient]:
    """Return redaction's client of storage."""
    token = partial(service_token, "redaction", "storage", fake_sign("redaction"), room.clock)
    return closing(ServiceClient(address, token, asked="storage"))


def test_intakes_answers_reach_storage_and_redaction_unchanged(room: Room, intake: Intake):
    """Storage passes the returns on, and a person is not answered on those routes."""
    intake.app.register_blueprint(make_blueprint(get_answers(intake.service)))
    case = intake.open_case()
    request = intake.ask(case)[0]
    document = intake.document(request)
    token = partial(service_token, "storage", "intake", intake.receipt_key.sign, intake.clock)
    with (
        served(intake.app) as address,
        closing(ServiceClient(address, token, asked="intake")) as to_intake,
    ):
        sender = questions.find_sender(to_intake, document.id)
        with pytest.raises(Invalid, match="document-missing"):
            questions.find_sender(to_intake, "doc-unknown")
        told = questions.find_returns(to_intake, RETURNS, case)
        standing = questions.find_standing(to_intake, case)
    assert standing == get_answers(intake.service).find_standing(case)
    storage, _vault = service(room, serve_vault=True, find_returns={case: told}.get)
    with served(storage.web) as address, connect_to_storage(address, room) as to_storage:
        relayed = questions.find_returns(to_storage, RELAYED_RETURNS, case)
    assert relayed == intake.find_returns(case)
    assert [row.id for row in relayed.documents] == [document.id]
    assert sender == Target(case=case, agency=document.agency, request=request)
    manager = intake.browser(MANAGER, Role.MANAGER)
    for path in (f"{RETURNS}?case={case}", f"{SENDER}?document={document.id}"):
        assert manager.api("GET", path.removeprefix("/api/v1")).status_code == 403


def test_storage_says_who_has_access_while_intake_is_away(room: Room):
    """Only the case that was asked about is told, and only to a service."""
    room.hear("case.opened", reference="CSPR-2026-001")
    room.grant("mem-1", "per-1")
    room.hear("edition.proved", **room.edition("ed-1", data=b"%PDF one"))
    storage, _vault = service(room, serve_vault=True, called=str.upper)
    with served(storage.web) as address, connect_to_storage(address, room) as to_storage:
        [access] = questions.list_access(to_storage, "case-1")
        assert questions.list_access(to_storage, "case-2") == ()
        with pytest.raises(Unavailable):
            questions.find_returns(to_storage, RELAYED_RETURNS, "case-1")
    assert (access.person, access.audience, access.documents) == ("PER-1", "REVIEWER", 1)
    assert access.status == "Has access"
    assert storage.web.test_client().get(f"{ACCESS}?case=case-1").status_code == 401
