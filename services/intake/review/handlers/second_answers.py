"""The second answers that are awaited: who can give each, and where.

Deleting a file and a link to an account follow from intake's own records. Redaction and storage
say what waits with them. Today lists them all. The steps of a review, such as signing, agreeing
terms and approving documents, are on Today with the rest of that review's work.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import datetime

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.second_answers import AwaitedAnswer, Step
from services.intake.handlers.case_records import Recording
from services.intake.handlers.desk import Desk
from services.intake.handlers.documents.twins import DELETION_KIND
from services.intake.handlers.documents.wrong_files import find_deletion_state
from services.intake.notices import send_notice
from services.intake.people.handlers.account_changes import agreements, changes, links
from services.intake.people.records import CaseMembership, Person
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.ports.unit_of_work import UnitOfWork
from shared.records.newest import keep_newest

_DECIDERS = (Role.MANAGER, Role.SIGNATORY)
_ROLES = {Step.NAMES: (Role.REDACTION_APPROVER,), Step.EXPORT: _DECIDERS}


@dataclass(frozen=True, slots=True)
class SecondAnswer:
    """One answer that a person is asked for. ``case`` is empty if it concerns every case."""

    case: str
    words: str
    address: str


def on_answer_awaited(event: Event, uow: UnitOfWork) -> None:
    """``names.awaited`` or ``export.awaited``: keep it for Today, and email who can answer."""
    body, step = event.body, Step(event.type.partition(".")[0])
    about = body.get("membership", "")
    heard = AwaitedAnswer(
        id=f"{step}.{about or event.case}",
        case=event.case,
        step=step,
        about=about,
        asked_by=tuple(body["by"]),
        waits=body["waits"],
        until=datetime.fromisoformat(body["until"]) if "until" in body else None,
        sequence=event.sequence,
    )
    is_news = all(known.sequence < heard.sequence for known in uow.find(AwaitedAnswer, id=heard.id))
    keep_newest(heard, uow)
    if not (is_news and heard.waits):
        return
    notice, people = f"{step}-to-agree", _find_answerers(heard, uow)
    if event.case:
        send_notice(notice, event.case, heard.id, uow, people=people)
    else:
        changes.tell(notice, heard.asked_by[0], people, uow)


def list_second_answers(
    person: str, cases: Collection[str], uow: UnitOfWork, desk: Desk
) -> list[SecondAnswer]:
    """Return the answers that are awaited from a person, who has a role on these cases."""
    return [
        *_list_awaited_elsewhere(person, cases, uow, desk),
        *_list_deletions(person, cases, uow, desk),
        *_list_links(person, uow, desk),
    ]


def _find_answerers(awaited: AwaitedAnswer, uow: UnitOfWork) -> set[str]:
    roles = _ROLES[awaited.step]
    if awaited.case:
        people = _find_holders(awaited.case, roles, uow)
    else:
        accounts = uow.find(Person, active=True)
        people = {account.id for account in accounts if not set(roles).isdisjoint(account.roles)}
    return people - set(awaited.asked_by)


def _find_holders(case: str, roles: Collection[Role], uow: UnitOfWork) -> set[str]:
    held = uow.find(CaseMembership, case=case, role=tuple(roles), revoked_at=None)
    return {membership.person for membership in held}


def _list_awaited_elsewhere(
    person: str, cases: Collection[str], uow: UnitOfWork, desk: Desk
) -> Iterator[SecondAnswer]:
    for awaited in uow.find(AwaitedAnswer, case=("", *cases), waits=True, order_by="id"):
        has_expired = awaited.until is not None and awaited.until <= desk.clock.now()
        if has_expired or person not in _find_answerers(awaited, uow):
            continue
        case = awaited.case
        if awaited.step is Step.NAMES:
            for reviewer in uow.find(CaseMembership, id=awaited.about, revoked_at=None):
                address = f"/redaction/cases/{case}/reviewers/{reviewer.person}/names"
                yield SecondAnswer(case, "Check the names that the reviewer may know", address)
        elif case:
            address = f"/library/cases/{case}/export"
            yield SecondAnswer(case, "Confirm or withdraw the export of this case", address)
        else:
            yield SecondAnswer(
                "", "Confirm or withdraw the export of every case", "/library/export"
            )


def _list_deletions(
    person: str, cases: Collection[str], uow: UnitOfWork, desk: Desk
) -> Iterator[SecondAnswer]:
    agreeing = uow.find(
        CaseRecord, case=tuple(cases), record_kind=DELETION_KIND, outcome="yes", holds=True
    )
    for record in agreeing:
        case = record.case
        can_answer = person in _find_holders(case, _DECIDERS, uow) - {record.recorded_by}
        at = Recording(case, person, uow, desk)
        if can_answer and find_deletion_state(record.about, at) == "proposed":
            words = "Say whether a wrong child\u2019s file should be deleted"
            yield SecondAnswer(case, words, f"/cases/{case}/{DELETION_KIND}")


def _list_links(person: str, uow: UnitOfWork, desk: Desk) -> Iterator[SecondAnswer]:
    now = desk.clock.now()
    for link in links.living(now, uow):
        for case, people in agreements.waiting(link, now, uow).items():
            if person in people:
                words = "Agree to a link to a colleague\u2019s account, or stop it"
                yield SecondAnswer(case, words, f"/cases/{case}/links/{link.id}")
                break  # One answer counts for all of her cases.
