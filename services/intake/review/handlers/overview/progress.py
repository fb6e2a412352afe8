"""Which tasks of some cases are done: from ids and codes, in a fixed number of questions."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from services.intake.domain import panel_answers
from services.intake.domain.case_records import CaseRecord
from services.intake.domain.deadlines.facts import FactKind, Timeline
from services.intake.domain.deadlines.history import CaseStep, Done, was_done
from services.intake.domain.decision.decisions import Appointment, CaseSeat
from services.intake.domain.documents.accepted import DocumentProgress, OwnDocument, WorkStage
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.domain.messages import Message, MessageState
from services.intake.domain.register_people import RegisterNote
from services.intake.handlers.desk import Desk
from services.intake.handlers.doubted_children import COPIED_REFERRAL
from services.intake.handlers.handed_questions import QUESTION
from services.intake.handlers.thresholds import list_thresholds
from services.intake.people.records import CaseMembership, Person
from services.intake.review.handlers.holds import MAY_BE_TOLD, NOT_TOLD
from services.intake.review.handlers.start.case_details import has_own_register
from shared.domain.access.policy import Role
from shared.domain.document_names import FAMILY_LETTER, RAPID_REVIEW
from shared.ports.unit_of_work import UnitOfWork
from shared.sealed.sealed_text import ignore_destroyed_key

_NOTIFICATION = frozenset({"notification-kind", "child", "incident"})
_TEAM = frozenset({Role.REDACTION_OFFICER.value, Role.REDACTION_APPROVER.value})
_NAMED = (Role.SIGNATORY.value, Role.FAMILY.value)
_READ = ("question", NOT_TOLD, MAY_BE_TOLD, "safety-action", *panel_answers.KINDS)
AGENCY, MANAGER = "agency", "manager"


def by[T](field: str, records: Iterable[T]) -> dict[str, list[T]]:
    """Records by the value of one field, in their order."""
    found = defaultdict[str, list[T]](list)
    for record in records:
        found[getattr(record, field)].append(record)
    return found


def sides(messages: Sequence[CaseRecord], uow: UnitOfWork) -> list[str]:
    """Who wrote each: whoever manages or managed the case, or else the agency."""
    cases, role = tuple({one.case for one in messages}), Role.MANAGER.value
    managers = uow.tally(CaseMembership, ("case", "person"), case=cases, role=role)
    return [MANAGER if (one.case, one.recorded_by) in managers else AGENCY for one in messages]


def owed_answers(messages: Iterable[CaseRecord], uow: UnitOfWork) -> dict[str, str]:
    """By request, the side that owes an answer to the last of these messages, oldest first."""
    last = {one.about: one for one in messages}
    asked = [one for one in last.values() if one.outcome == "question"]
    return {
        one.about: AGENCY if side == MANAGER else MANAGER
        for one, side in zip(asked, sides(asked, uow), strict=True)
    }


@dataclass(frozen=True, slots=True)
class Progress:
    """What was done on some cases, by case; ``stages`` is by document, ``owed`` by request."""

    recorded: Mapping[tuple[Any, ...], int]
    records: Mapping[str, list[CaseRecord]]
    roles: Collection[tuple[Any, ...]]
    members: Mapping[str, list[CaseMembership]]
    appointed: Mapping[str, list[Appointment]]
    own: Mapping[str, list[OwnDocument]]
    stages: Mapping[str, WorkStage]
    decided: Collection[str]
    registered: Collection[str]
    owed: Mapping[str, str]
    written: Mapping[tuple[Any, ...], int]

    @classmethod
    def of(cls, cases: Sequence[str], aside: Collection[str], uow: UnitOfWork) -> Progress:
        """Read it. ``aside`` are the documents that were taken back or replaced."""
        own = uow.find(OwnDocument, case=cases, purpose=(RAPID_REVIEW, FAMILY_LETTER))
        standing = [one.id for one in own if one.id not in aside]
        checking = uow.find(
            Upload,
            id=[one.upload for one in own if one.purpose == RAPID_REVIEW],
            state=(UploadState.RECEIVED, UploadState.WAITING),
        )
        stages = {one.document: WorkStage.WAITING for one in checking}
        stages |= {one.id: one.stage for one in uow.find(DocumentProgress, id=standing)}
        read = uow.find(
            CaseRecord, case=cases, record_kind=_READ, holds=True, order_by="recorded_at"
        )
        held = uow.tally(CaseMembership, ("case", "role", "person"), case=cases, revoked_at=None)
        shut_out = {person for (person,) in uow.tally(Person, ("id",), active=False)}
        return cls(
            recorded=uow.tally(CaseRecord, ("case", "record_kind"), case=cases, holds=True),
            records=by("case", read),
            roles={
                (case, role) for case, role, who in held if role not in _TEAM or who not in shut_out
            },
            members=by("case", uow.find(CaseMembership, case=cases, role=_NAMED, revoked_at=None)),
            appointed=by(
                "case",
                (one for one in uow.find(Appointment, case=cases) if one.person not in shut_out),
            ),
            own=by("case", own),
            stages=stages,
            written=uow.tally(Message, ("case", "state"), case=cases),
            decided={threshold.case for threshold in list_thresholds(cases, uow)},
            registered={one.id for one in uow.find(RegisterNote, id=cases) if one.labels},
            owed=owed_answers([one for one in read if one.record_kind == "question"], uow),
        )

    def discount_handed_children(self, uow: UnitOfWork, desk: Desk) -> Progress:
        """Return this with a register counted as not done if it has only duplicates' children."""
        registered = set(self.registered)
        for case in self.registered:
            if (case, COPIED_REFERRAL) in self.recorded or (case, QUESTION) in self.recorded:
                with ignore_destroyed_key():
                    if not has_own_register(case, uow, desk):
                        registered.remove(case)
        return replace(self, registered=registered)

    def lacks(self, case: str, times: Timeline, seats: Sequence[CaseSeat]) -> set[str]:
        """The tasks of a case that are not done, by their names in ``next_step``."""
        members = self.members.get(case, [])
        signing = {one.person for one in members if one.role == Role.SIGNATORY}
        appointed = [one for one in self.appointed.get(case, []) if one.person in signing]
        was_sent_elsewhere = was_done(CaseStep.RAPID_REVIEW_SENT, times) is Done.ELSEWHERE
        done = {
            "threshold": case in self.decided,
            "notification": all((case, kind) in self.recorded for kind in _NOTIFICATION),
            "register": case in self.registered,
            "seats": {one.seat_code for one in appointed} >= {seat.value for seat in seats},
            "team": all((case, role) in self.roles for role in _TEAM),
            "safety": (case, "safety-action") in self.recorded,
            "signed": times.fact(FactKind.SIGNED_OFF),
            "acknowledged": times.fact(FactKind.PANEL_RECEIVED) or was_sent_elsewhere,
            "reviewer": (case, Role.REVIEWER.value) in self.roles,
            "family": self._family_told(case),
            "close": times.fact(FactKind.CASE_CLOSED),
        }
        return {name for name, is_done in done.items() if not is_done}

    def list_safety_dates(self, case: str) -> tuple[date, ...]:
        """When each immediate safety action that is not done is due."""
        actions = self._of(case, "safety-action")
        return tuple(one.due_on for one in actions if one.outcome == "no" and one.due_on)

    def questions(self, requests: Collection[str]) -> int:
        """On how many of these requests the last word is a question of the agency."""
        return sum(self.owed.get(request) == MANAGER for request in requests)

    def messages(self, case: str, *states: MessageState) -> int:
        """How many messages of readers are in these states."""
        return sum(self.written.get((case, state), 0) for state in states)

    def review(self, case: str) -> WorkStage | None:
        """How far redaction is with the rapid review; None while there is none."""
        return next((stage for _, stage in self._own(case, RAPID_REVIEW)), None)

    def _of(self, case: str, kind: str) -> list[CaseRecord]:
        return [one for one in self.records.get(case, []) if one.record_kind == kind]

    def _own(self, case: str, purpose: str) -> list[tuple[OwnDocument, WorkStage]]:
        found = (one for one in reversed(self.own.get(case, [])) if one.purpose == purpose)
        return [(one, self.stages[one.id]) for one in found if one.id in self.stages]

    def _family_told(self, case: str) -> bool:
        """Whether each relative has a letter, or a reason not to tell whose date has not come."""
        lifted = {record.about for record in self._of(case, MAY_BE_TOLD)}
        held = [record for record in self._of(case, NOT_TOLD) if record.id not in lifted]
        if any(record.reminded for record in held):
            return False  # A letter that is approved still waits for the hold to be lifted.
        waits = {record.about for record in held}
        letters = self._own(case, FAMILY_LETTER)
        told = {one.audience for one, stage in letters if stage is WorkStage.PROVED}
        relatives = [one for one in self.members.get(case, []) if one.role == Role.FAMILY]
        each = all(one.audience in told or one.person in waits for one in relatives)
        return "" in waits or (bool(relatives) and each)
