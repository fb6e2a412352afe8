"""Records with fields. A :class:`Kind` declares one; page, API route, log entry and email follow.

The declarations stand in ``services.intake.review.kinds``.
"""

import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import partial
from typing import Any

from services.intake.domain.case_records import (
    TAKEN_BACK,
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
    check_values,
    typed_text,
)
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.documents.accepted import OwnDocument
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.domain.next_step import Status
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.domain.text_checks import TextCheck
from services.intake.handlers import text_checks
from services.intake.handlers.answering import officers_for
from services.intake.handlers.deadlines import (
    open_case_record,
    refresh,
    timeline,
)
from services.intake.handlers.desk import Desk
from services.intake.handlers.national import is_national
from services.intake.handlers.record_dates import Dated, apply_changes, check_dates
from services.intake.handlers.recording import Recording as Recording  # noqa: PLC0414 - declarations take it from here
from services.intake.notices import send_notice
from shared.contracts.envelope import canonical
from shared.domain.access.policy import Action, Role, Subject
from shared.domain.copies.audience import AudienceKind
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.domain.typed_text import AGENCY, FOR_PARTNERS, find_audiences
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

_PURPOSE = "case-record"
_NAMED_BY = 80
_PARTNERS = ".partners"
STRANGERS = AudienceKind.PUBLIC.value
"""The audience of whoever has no part in a case, such as the partners of another."""
_KINDS: dict[str, Kind] = {}
TO = Field("to", "Which one is this about?", FieldType.CHOICE, "Choose which one this is about")
"""The first field of every kind that answers another."""


@dataclass(frozen=True, slots=True)
class Notice:
    """An email for roles on the case and, with ``agency``, for the request's officers."""

    template: str
    roles: tuple[Role, ...] = ()
    agency: bool = False


@dataclass(frozen=True, slots=True)
class Kind:
    """One kind of record, at ``/cases/<case>/<name>`` or ``/requests/<request_id>/<name>``."""

    name: str
    title: str
    lead: str
    fields: tuple[Field, ...]
    writes: Action
    reads: Action
    of_request: bool = False
    many: bool = False
    """Each record stands beside the others. Else a later one replaces that with its ``about``."""
    button: str = "Save"
    done: str = "Saved."
    outcome: str = ""
    """The field whose choice is kept readable, for lists and the log."""
    dates: tuple[Dated, ...] = ()
    """What it says has happened, what that must follow, and what the clocks learn."""
    causes: tuple[FactKind, ...] = ()
    """Further facts that ``then`` brings about, at once or when a notice has gone."""
    is_new_step: Callable[[CaseRecord, Recording], bool] | None = None
    """Whether a record that replaces another tells of something new; else it corrects that one."""
    tells: Notice | None = None
    due: str = ""
    """The field with the day on which ``reminds`` goes, if the record still holds."""
    reminds: Notice | None = None
    reminds_while: Callable[[Recording], bool] | None = None
    """Whether the reminder is still wanted when its day comes."""
    asks: Callable[[Recording], tuple[Field, ...]] | None = None
    """The fields where they depend on the case: the same names, with options of its own."""
    about: Callable[[Values, Recording], str] | None = None
    """An id or code, never a name; else the request, or nothing."""
    barred: Callable[[Recording], str] | None = None
    """Why nothing can be recorded now, in a sentence that says what to do; empty if it can."""
    check: Callable[[Values, Recording], None] | None = None
    """Raises WrongFields for answers that do not go together."""
    then: Callable[[CaseRecord, Values, Recording], None] | None = None
    """What else follows, in the same transaction."""
    shown_on: str = ""
    """The page of the case that the form leads back to. With ``about``, only it shows records."""
    again: str = "Add another"
    """The heading of the empty form below earlier records."""
    answers: str = ""
    """The kind whose records these answer; ``about`` is the id of the one answered."""
    sees: Callable[[CaseRecord, Recording], bool] | None = None
    """Which records a person with ``reads`` sees; else all."""
    checked_for: tuple[str, ...] = ()
    """Audiences who come to read its typed text in another way than by ``reads``."""
    reader: str = ""
    """Who waits for that check, where it is made for a wider audience than reads the record."""
    section: str = ""
    """Where it stands on the review's task list; ``order`` is its place there."""
    order: int = 0
    status: Callable[[Recording], Status | tuple[Status, str]] | None = None
    """Where the task stands, perhaps with a hint; else it is completed once there is a record."""
    for_linked_cases: bool = False
    """On a national review, the managers and partners of each linked case read it."""
    offers: Callable[[Recording], Values] | None = None
    """What the form begins with until there is a record: answers that were given elsewhere."""
    changeable: bool = False
    """With ``about``: its cards have a Change link, as those of ``many`` always do."""
    _declared_as: str = field(default="", repr=False, compare=False)
    """Carried over by ``dataclasses.replace``, so a copy is not taken for a second declaration."""
    leave_button: str = ""
    """The text of a second button, which saves and leads to the case's page."""
    preview: str = ""
    """The page of the case through which the form is reached. In a browser it cannot be skipped."""
    sends_paper: bool = False
    """Whether it lets one of the partnership's own papers leave."""
    part_of: str = ""
    """The page of the case that holds its records and form. Its own address leads there."""
    leads_to: Callable[[CaseRecord, Recording], str] | None = None
    """The page of the case that shows what a new record caused, if its writer must read that."""
    shows: Callable[[Values, Recording], Values] | None = None
    """What pages and downloads show of a record's values, if that is not all of them."""
    stands: str | Callable[[CaseRecord, Recording], str] = ""
    """Why no record, or this one, can be taken back, and what to do instead; empty if it can."""
    needs: str = ""
    """The kind whose last record cannot be taken back while one of these holds."""
    lifts: str = ""
    """What taking one back may let go. The manager has to confirm that."""
    taken_back: Callable[[CaseRecord, Recording], None] | None = None
    """What else follows when one is taken back, in the same transaction."""

    def __post_init__(self) -> None:
        if self._declared_as != self.name and _KINDS.setdefault(self.name, self) is not self:
            raise ValueError(f"The record kind {self.name!r} is declared twice. Rename one.")
        object.__setattr__(self, "_declared_as", self.name)

    @property
    def audiences(self) -> tuple[str, ...]:
        """Who reads its typed text beyond the case's staff, and only once it is checked."""
        if not any(one.type in {FieldType.LINE, FieldType.TEXT} for one in self.fields):
            return ()
        found = find_audiences(self.reads).union(self.checked_for)
        return (STRANGERS,) if STRANGERS in found else tuple(sorted(found))

    @property
    def facts(self) -> set[FactKind]:
        """Every fact that one of its records can bring about."""
        return {dated.fact for dated in self.dates if dated.fact} | set(self.causes)

    @property
    def parent(self) -> Kind | None:
        """The kind that this one answers."""
        return _KINDS[self.answers] if self.answers else None

    @property
    def children(self) -> list[Kind]:
        """The kinds that answer this one."""
        return [one for one in _KINDS.values() if one.answers == self.name]

    @property
    def all_fields(self) -> tuple[Field, ...]:
        """The fields with the one that ``answers`` adds."""
        return (TO, *self.fields) if self.answers else self.fields

    def show(self, values: Values, at: Recording) -> dict[str, Any]:
        """Return a record's values as pages and downloads give them."""
        return dict(self.shows(values, at) if self.shows else values)

    def fields_for(self, at: Recording) -> tuple[Field, ...]:
        """The questions on this case."""
        own = self.asks(at) if self.asks else self.fields
        if self.parent is None:
            return own
        standing = [one for one in records_at(self.parent, at) if one[0].holds]
        options = [
            (record.id, f"{number}. {_called(self.parent, values)}")
            for number, (record, values) in enumerate(standing, 1)
        ]
        return (replace(TO, options=options), *own)


def _called(kind: Kind, values: Values) -> str:
    words = typed_text(kind.fields, values).partition("\n")[0] or kind.title
    return words if len(words) <= _NAMED_BY else f"{words[:_NAMED_BY]}\N{HORIZONTAL ELLIPSIS}"


@dataclass(frozen=True, slots=True)
class Link:
    """A page on the review's task list that is no kind's; ``{}`` in the address is the case."""

    title: str
    address: str
    action: Action
    section: str
    order: int = 0
    status: Callable[[Recording], Status | tuple[Status, str]] | None = None


def add_record(
    kind: Kind, untrusted: Values, at: Recording, *, replaces: str = "", previewed: str = ""
) -> CaseRecord:
    """Keep a record, put it on the log, tell the clocks and those who are to hear of it.

    Raises WrongFields, also if it would be about something else than was ``previewed``;
    Conflict ``record-barred``, ``record-replaced`` (what is corrected no longer holds),
    ``record-not-own`` or ``case-destroyed``; and what ``record_fact`` raises.
    """
    at = replace(at, changes=replaces)
    check_open(kind, at)
    now = at.desk.clock.now()
    values = check_values(kind.fields_for(at), untrusted, now)
    _check_files(kind, values, at)
    if kind.check:
        kind.check(values, at)
    about = (
        values[TO.name] if kind.answers else kind.about(values, at) if kind.about else at.request
    )
    if previewed and previewed != about:
        raise WrongFields({"previewed": "This is not the version that you saw. Preview it again"})
    earlier = _replaced(kind, about, replaces, at)
    record = CaseRecord(
        id=new_id("rec"),
        case=at.case,
        record_kind=kind.name,
        about=about,
        outcome=values.get(kind.outcome, ""),
        due_on=date.fromisoformat(values[kind.due]) if values.get(kind.due) else None,
        sealed=at.desk.vault.seal_value(at.case, _PURPOSE, canonical(values)),
        recorded_at=now,
        recorded_by=at.by,
        replaces=earlier[-1].id if earlier else "",
    )
    is_correction = earlier and not (kind.is_new_step and kind.is_new_step(record, at))
    corrected = list_versions(earlier[-1], at.uow) if is_correction and kind.dates else []
    if corrected and _is_sent_again(kind, values, corrected[0], at):
        return corrected[0]
    changes = check_dates(kind.dates, kind.fields, record, values, corrected, at)
    for one in earlier:
        at.uow.save(replace(one, holds=False))
    at.uow.add(record)
    if kind.many and replaces:  # a correction keeps its answers; a new version does not
        move_answers(kind, replaces, record.id, at)
    begin_checks(kind, record, values, at)
    apply_changes(changes, at)
    if kind.then:
        kind.then(record, values, at)
    # Only now are the clocks reckoned, so that nobody is reminded of a deadline that it ends.
    if changes.added or changes.outdated:
        cause = changes.added[-1].kind if changes.added else FactKind.TAKEN_BACK
        refresh(at.case, f"fact-{cause}", uow=at.uow, desk=at.desk)
    _log(record, at.desk)
    _tell(kind.tells, record, at.uow, at.desk)
    return record


def _is_sent_again(kind: Kind, values: Values, earlier: CaseRecord, at: Recording) -> bool:
    """Return whether these answers only repeat when something happened, as a second press does.

    Kept twice, the first would count again when the second is taken back.
    """
    past = {field.name for field in kind.fields if not field.ahead}
    says_when = any(
        dated.fact and dated.field in past and values[dated.field] and dated.applies_to(earlier)
        for dated in kind.dates
    )
    return says_when and values_of([earlier], at.desk) == [values]


def move_answers(kind: Kind, old: str, new: str, at: Recording) -> None:
    """Make the answers to one version of a record those of another."""
    answering = tuple(child.name for child in kind.children)
    for answer in at.uow.find(CaseRecord, case=at.case, record_kind=answering, about=old):
        at.uow.save(replace(answer, about=new))


def find_kind(name: str) -> Kind | None:
    """Return the kind with this name, or None if it is no longer declared."""
    return _KINDS.get(name)


def list_taken_back(case: str | Sequence[str], uow: UnitOfWork) -> set[str]:
    """Return the ids of the entries that were taken back on a case, or on several."""
    found = uow.tally(CaseRecord, ("about",), case=case, record_kind=TAKEN_BACK)
    return {about for (about,) in found}


def begin_checks(kind: Kind, record: CaseRecord, values: Values, at: Recording) -> None:
    """Have a record's typed text checked for each of its audiences that has no check yet."""
    audiences = set(kind.audiences)
    if kind.for_linked_cases and is_national(at.case, at.uow):
        audiences.add(STRANGERS)
    begun = {one.audience for one in at.uow.find(TextCheck, case=at.case, record=record.id)}
    # A check of an agency's own words for itself would only tell it what the case withholds.
    by_agency = kind.of_request and Role.AGENCY_OFFICER in at.subject.roles and not at.manages
    for audience in sorted(audiences - begun):
        text = "" if by_agency and audience == AGENCY else typed_text(kind.fields, values)
        text_checks.begin(record, text, audience, at.uow, at.desk)
    if _is_checked_for_partners(kind):
        about, text = record.id + _PARTNERS, typed_text(kind.fields, values)
        text_checks.submit_text(
            FOR_PARTNERS, at.case, about, text, by=record.recorded_by, uow=at.uow, desk=at.desk
        )


def _is_checked_for_partners(kind: Kind) -> bool:
    return bool(kind.audiences and find_audiences(kind.writes))


def check_open(kind: Kind, at: Recording) -> None:
    """Raises Conflict ``record-barred`` or ``case-destroyed`` unless one can be recorded now."""
    open_case_record(at.case, at.uow)
    barred = kind.barred(at) if kind.barred else ""
    if barred:
        raise Conflict("record-barred", barred)


def _check_files(kind: Kind, values: Values, at: Recording) -> None:
    lost = (UploadState.OPEN, UploadState.ABANDONED, UploadState.REFUSED)
    for one in kind.fields:
        if one.type is FieldType.FILE and values[one.name]:
            own = at.uow.find(OwnDocument, id=values[one.name], case=at.case, purpose=one.purpose)
            if not own or at.uow.get(Upload, own[0].upload).state in lost:
                raise WrongFields({one.name: "That file is not here. Upload it again"})


def _replaced(kind: Kind, about: str, replaces: str, at: Recording) -> list[CaseRecord]:
    if kind.many and not replaces:
        return []
    found = holding(kind.name, at.case, at.uow, about=about)
    named = [one for one in found if one.id == replaces]
    if replaces and not named:
        if kind.about and holding(kind.name, at.case, at.uow, id=replaces):
            wrong = "This entry is about somebody or something else. Go back and add a new one."
            raise Conflict("record-replaced", wrong)
        raise Conflict("record-replaced", "Someone has changed this entry. Read it again.")
    if kind.many and named[0].recorded_by != at.by and not at.manages:
        raise Conflict(
            "record-not-own", "Only the person who wrote this, or the manager, can change it."
        )
    return named or found


def _log(record: CaseRecord, desk: Desk) -> None:
    facts = {
        "actor": record.recorded_by,
        "record": record.record_kind,
        "about": record.about,
        "outcome": record.outcome,
        "replaces": record.replaces,
    }
    desk.vault.log(LogEntry(record.id, "record-added", record.case, facts))


def _tell(notice: Notice | None, record: CaseRecord, uow: UnitOfWork, desk: Desk) -> None:
    if notice is None:
        return
    answered = uow.find(CaseRecord, id=record.about) if notice.agency else []
    request = answered[0].about if answered else record.about
    asked = uow.find(AgencyRequest, id=request) if notice.agency else []
    send_notice(
        notice.template,
        record.case,
        record.id,
        uow,
        roles=notice.roles,
        people=[person for one in asked for person in officers_for(one, uow, desk)],
        due_on=record.due_on,
    )


def holding(kind: str, case: str, uow: UnitOfWork, **equals: Any) -> list[CaseRecord]:
    """The records of a kind that nothing replaced, oldest first."""
    return uow.find(
        CaseRecord, case=case, record_kind=kind, holds=True, order_by="recorded_at", **equals
    )


def list_versions(record: CaseRecord, uow: UnitOfWork) -> list[CaseRecord]:
    """A record and all that it replaced, the newest first."""
    versions = [record]
    while versions[-1].replaces:
        versions.append(uow.get(CaseRecord, versions[-1].replaces))
    return versions


def values_of(records: Sequence[CaseRecord], desk: Desk) -> list[dict[str, Any]]:
    """The values of records of one case, in one question to the vault."""
    sealed = [one.sealed for one in records]
    opened = desk.open_texts(records[0].case, _PURPOSE, sealed) if records else []
    return [json.loads(one) for one in opened]


def records_at(kind: Kind, at: Recording) -> list[tuple[CaseRecord, dict[str, Any]]]:
    """The records of a kind that who asks sees on the case or request, also replaced ones."""
    found = readable(kind, within_reach(kind, at), at)
    shown = [kind.show(values, at) for values in values_of(found, at.desk)]
    return [
        (one, values | {TO.name: one.about} if kind.answers else values)
        for one, values in zip(found, shown, strict=True)
    ]


def within_reach(kind: Kind, at: Recording) -> list[CaseRecord]:
    """The records that are for who asks, oldest first, whether or not their check has passed."""
    where: dict[str, Any] = {}
    if kind.parent:
        where["about"] = tuple(one.id for one in within_reach(kind.parent, at))
    elif kind.of_request and at.request:
        where["about"] = at.request
    found = at.uow.find(
        CaseRecord, case=at.case, record_kind=kind.name, order_by="recorded_at", **where
    )
    return [one for one in found if kind.sees is None or kind.sees(one, at)]


def readable(kind: Kind, records: Sequence[CaseRecord], at: Recording) -> list[CaseRecord]:
    """Of these, what who asks wrote, and what is clear for their audience or else for every one."""
    if at.reads_unchecked and not at.manages and _is_checked_for_partners(kind):
        is_clear = partial(text_checks.is_clear, FOR_PARTNERS, at.case, uow=at.uow)
        return [one for one in records if one.recorded_by == at.by or is_clear(one.id + _PARTNERS)]
    if not kind.audiences or at.reads_unchecked:
        return list(records)
    own = {held.audience for held in at.subject.memberships if held.case == at.case}
    own |= {AudienceKind.PANEL.value} if Role.PANEL in at.subject.roles else set()
    needed = own.intersection(kind.audiences) or kind.audiences
    checks = at.uow.find(TextCheck, record=tuple(one.id for one in records))
    clear = {(one.record, one.audience) for one in checks if one.clear}
    return [
        one
        for one in records
        if one.recorded_by == at.by or all((one.id, audience) in clear for audience in needed)
    ]


def cleared(record: CaseRecord, audience: str, uow: UnitOfWork) -> bool:
    """Whether its typed text was checked for this audience and identifies nobody."""
    return any(one.clear for one in uow.find(TextCheck, record=record.id, audience=audience))


def unanswered(parent: str, child: str, case: str, uow: UnitOfWork) -> list[CaseRecord]:
    """The records of one kind that hold and that no record of the other answers, oldest first."""
    answered = {one.about for one in holding(child, case, uow)}
    return [one for one in holding(parent, case, uow) if one.id not in answered]


def recording(
    address: Mapping[str, str],
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    subject: Subject | None = None,
) -> Recording:
    """The place that an address names by its ``case`` or its ``request_id``."""
    request = address.get("request_id", "")
    case = uow.get(AgencyRequest, request).case if request else address["case"]
    return Recording(case, by, uow, desk, request, subject or Subject())


def remind(kinds: Sequence[Kind], *, uow: UnitOfWork, desk: Desk) -> None:
    """Send the reminder of every record whose day has come, once."""
    notices = {kind.name: kind.reminds for kind in kinds if kind.reminds}
    wanted = {kind.name: kind.reminds_while for kind in kinds}
    for record in uow.find(CaseRecord, record_kind=tuple(notices), holds=True, reminded=False):
        if record.due_on and record.due_on <= desk.today():
            uow.save(replace(record, reminded=True))
            still = wanted[record.record_kind]
            if still and not still(Recording(record.case, record.recorded_by, uow, desk)):
                continue
            closed = timeline(record.case, uow).fact(FactKind.CASE_CLOSED)
            if not closed and uow.get(Case, record.case).state is CaseState.OPEN:
                _tell(notices[record.record_kind], record, uow, desk)
