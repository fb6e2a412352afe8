"""A case of an earlier release is converted once, and nothing works on it until then."""

from dataclasses import replace

import pytest

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.recipients.case_reading import CaseReading
from services.redaction.domain.records import CaseRegister, Edition, EditionState
from services.redaction.earlier_data import conversions, copy_records
from services.redaction.handlers.documents.reviews import edition_context
from shared.adapters.database.unit_of_work import SqlUnitOfWork
from shared.contracts.envelope import Event
from shared.domain.errors import Conflict, Corrupt, Unavailable
from shared.domain.purposes import PUBLIC_READ
from shared.ports.vault import Actor
from shared.web.access.projection import MembershipFact
from tests.builders.redaction.older_cases import CONVERT, mark_as_older
from tests.security.sequences.notes import Notes, case, exchange

__all__ = ["case", "exchange"]

NOTE = "The baby was weighed at the clinic, and the tithe barn was locked."
DAMAGED = Corrupt("object-damaged", "It is not as it was written.")


class Killed(BaseException):
    """The process ends here: nothing can catch this and tidy up."""


def share_and_upgrade(case, names=("note",)):
    """Give the reviewer some notes, and leave the case as the release before did."""
    for name in names:
        case.upload(name, f"{NOTE} This is the {name}.")
        case.share(name, "reviewer")
    upgrade(case)
    return case


def upgrade(case):
    """Leave the case as the release before did."""
    with case.exchange.units() as uow:
        for record in uow.find(ApprovedCopy, case=case.id):
            uow.save(replace(record, release="0.7.0"))
        mark_as_older(case.id, uow)
        uow.commit()
    case.exchange.said.clear()


@pytest.fixture(autouse=True)
def _leave_no_case_waiting(exchange):
    yield
    exchange.tick(CONVERT)


def fail_with(error, case, patch):
    """Make the recording of this case's copies fail."""
    record = copy_records.record_older_copies

    def record_or_fail(converted, *arguments, **named):
        if converted == case.id:
            raise error
        record(converted, *arguments, **named)

    patch.setattr(copy_records, "record_older_copies", record_or_fail)


def try_to_convert(exchange, error):
    """Run the timer, which raises the error once it has been through every case."""
    with pytest.raises(type(error)):
        exchange.tick(CONVERT)
    exchange.deliver()


def ask_for_register(case, person="officer"):
    """Return redaction's answer, whatever it is."""
    return case.exchange.ask("redaction", case.make_id(person), "GET", f"/cases/{case.id}/register")


def get_record(case):
    """Return the case's row."""
    with case.exchange.units() as uow:
        return uow.get(CaseRegister, case.id)


def get_release(case):
    """Return the reviewer's release, as storage lists it."""
    [release] = case.ask_storage("reviewer", "GET", "/releases").json
    return release


def open_copy(case, actor):
    """Open the case's one copy in the vault, as every route does."""
    with case.exchange.units() as uow:
        [edition] = uow.find(Edition, case=case.id, state=EditionState.PROVED)
    return case.exchange.vault.read(edition.object, edition_context(edition), actor)


def test_requests_and_events_wait_for_the_conversion(case):
    """Only somebody who may see the case hears why. Afterwards its copy closes as any other."""
    share_and_upgrade(case)
    stranger = Notes(case.exchange).make_id("officer")

    refused = ask_for_register(case)
    assert (refused.status_code, refused.json["code"]) == (503, "case-converting")
    assert refused.headers["Retry-After"]
    page = case.exchange.visit("redaction", case.make_id("officer"), f"/cases/{case.id}/board")
    assert (page.status_code, "bringing this case up to date" in page.text) == (200, True)
    path = f"/cases/{case.id}/register"
    assert case.exchange.ask("redaction", stranger, "GET", path).status_code == 404
    case.announce("reading.chosen", names=True, number=1)
    assert case.exchange.failures == ["reading.chosen fails with case-converting"]
    case.exchange.failures.clear()

    case.exchange.tick(CONVERT)
    assert "tithe barn" in case.read("note", "reviewer")
    assert not {"conversion.failed", "conversion.finished"} & case.exchange.said.keys()
    case.register(label="Barn", kind="place", names=["tithe barn"])
    case.settle()
    assert case.read("note", "reviewer") == ""


def test_a_conversion_that_is_killed_at_any_commit_goes_on(case, monkeypatch):
    """Each life commits once more than the last. The case stays closed until the very last."""
    share_and_upgrade(case, ("note", "letter"))
    commit, commits_left = SqlUnitOfWork.commit, 0

    def commit_or_die(uow):
        nonlocal commits_left
        commits_left -= 1
        if commits_left < 0:
            raise Killed
        commit(uow)

    deaths = 0
    while not get_record(case).is_converted:
        assert ask_for_register(case).status_code == 503
        commits_left = deaths
        with monkeypatch.context() as patch:
            patch.setattr(SqlUnitOfWork, "commit", commit_or_die)
            try:
                conversions.convert_cases(
                    case.exchange.units, case.exchange.vault, case.exchange.clock
                )
            except Killed:
                deaths += 1

    assert deaths > 5
    with case.exchange.units() as uow:
        assert copy_records.list_unrecorded(case.id, uow) == []
    case.settle()
    assert "This is the letter" in case.read("letter", "reviewer")


@pytest.mark.parametrize("error", [DAMAGED, KeyError("a defect")], ids=["damage", "defect"])
def test_a_failure_pauses_that_case_alone_until_it_is_mended(case, monkeypatch, error):
    """It is reported once. What is published stays up, and nobody need approve anything again."""
    other = share_and_upgrade(Notes(case.exchange), ("note", "letter"))
    share_and_upgrade(case)
    release = get_release(case)
    file = f"/releases/{release['id']}/files/{release['items'][0]['id']}"

    with monkeypatch.context() as patch:
        fail_with(error, case, patch)
        try_to_convert(case.exchange, error)
        assert case.exchange.said.pop("conversion.failed").case == case.id
        try_to_convert(case.exchange, error)
        assert "conversion.failed" not in case.exchange.said

    assert ask_for_register(other).status_code == 200
    assert "tithe barn" in other.read("note", "reviewer")
    board = case.exchange.visit("redaction", case.make_id("manager"), f"/cases/{case.id}/board")
    assert board.status_code == 200, "her way to a wrong child's file, and to who has access"
    assert "administrator has been told" in board.text
    assert "administrator has been told" in ask_for_register(case).json["detail"]
    assert get_release(case)["state"] == "paused"
    assert case.ask_storage("reviewer", "GET", file).json["code"] == "paused"
    with pytest.raises(Conflict, match="is paused"):
        open_copy(case, Actor("notification", "panel-pack"))
    assert open_copy(case, Actor("public", PUBLIC_READ)).startswith(b"%PDF")

    case.exchange.tick(CONVERT)
    assert get_release(case)["state"] == "open"
    assert "tithe barn" in case.read("note", "reviewer")


def test_news_of_a_failure_that_comes_late_pauses_nothing(case, monkeypatch):
    """A dead letter can be replayed after the case was converted."""
    share_and_upgrade(case)
    with monkeypatch.context() as patch:
        fail_with(DAMAGED, case, patch)
        patch.setattr(case.exchange, "lost", "conversion.failed")
        try_to_convert(case.exchange, DAMAGED)
    case.exchange.tick(CONVERT)
    case.exchange.deliver_again(case.exchange.said["conversion.failed"])

    assert get_release(case)["state"] == "open"


def test_a_server_that_is_away_is_reported_only_if_that_lasts(case, monkeypatch):
    """The vault may well start after this service."""
    share_and_upgrade(case)
    away = Unavailable("vault-unreachable", "The vault does not answer.")
    with monkeypatch.context() as patch:
        fail_with(away, case, patch)
        try_to_convert(case.exchange, away)
        assert "conversion.failed" not in case.exchange.said
        case.exchange.clock.move(seconds=conversions.PATIENCE.seconds)
        try_to_convert(case.exchange, away)

    assert "conversion.failed" in case.exchange.said
    assert get_record(case).conversion_failure == "vault-unreachable"


def test_a_case_that_kills_the_process_goes_last_and_is_reported(case, monkeypatch):
    """It is the smaller case, and so is tried first."""
    other = share_and_upgrade(Notes(case.exchange), ("note", "letter"))
    share_and_upgrade(case)
    with monkeypatch.context() as patch:
        fail_with(Killed(), case, patch)
        try_to_convert(case.exchange, Killed())
        assert not get_record(other).is_converted
        case.exchange.clock.move(seconds=conversions.PATIENCE.seconds)
        try_to_convert(case.exchange, Killed())

    assert get_record(other).is_converted
    assert get_release(case)["state"] == "paused"


def test_access_ends_and_a_wrong_file_closes_while_a_case_cannot_be_converted(case, monkeypatch):
    """Neither comes back when the case does."""
    share_and_upgrade(case)
    with monkeypatch.context() as patch:
        fail_with(DAMAGED, case, patch)
        try_to_convert(case.exchange, DAMAGED)

    officer = case.make_id("officer")
    case.announce("membership.revoked", membership=f"mem-{officer}", person=officer)
    assert not case.exchange.failures
    with case.exchange.units() as uow:
        assert uow.get(MembershipFact, f"mem-{officer}").revoked
    case.announce(
        "document.withdrawn", document=case.make_id("note"), reason="wrong-child", person="uploader"
    )
    case.exchange.tick(CONVERT)

    assert ask_for_register(case).status_code == 404
    assert case.read("note", "reviewer") == ""


def test_a_national_review_waits_for_its_case_and_never_holds_it_up(case, monkeypatch):
    """It is given the names that came onto the case's register in the meantime."""
    review = Notes(case.exchange)
    review.announce("case.linked", cases=[case.id])
    share_and_upgrade(review)
    share_and_upgrade(case)
    with monkeypatch.context() as patch:
        fail_with(DAMAGED, case, patch)
        try_to_convert(case.exchange, DAMAGED)
    assert get_release(review)["state"] == "paused"

    with monkeypatch.context() as patch:
        fail_with(DAMAGED, review, patch)
        try_to_convert(case.exchange, DAMAGED)
    case.register(label="Barn", kind="place", names=["tithe barn"])
    case.exchange.deliver()
    assert get_release(review)["state"] == "paused"

    case.exchange.failures.clear()
    case.exchange.tick(CONVERT)
    review.settle()
    assert review.read("note", "reviewer") == ""


def test_quick_events_still_share_a_transaction(case):
    """Looking whether their case waits opens no second one beside it."""
    body, service = {"names": True, "number": 1}, case.exchange._services["redaction"]
    now, queue = case.exchange.clock.now(), "redaction.facts"
    heard = [
        Event(f"evt-{n}", "reading.chosen", 1, "intake", now, case.id, "a", n, body) for n in (1, 2)
    ]
    with case.exchange.units() as uow:
        for event, _is_new in uow.receive_all(heard, queue):
            service.admit(event, uow)
            service.consumers[event.type](event, uow)
        assert uow.count(CaseReading, id=case.id, names=True)
