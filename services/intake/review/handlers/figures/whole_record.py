"""The whole record of a case as one PDF, for an inspector. It is not redacted.

Documents stand in it by reference and hash, never by their file names or content.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from services.intake.domain.case_records import CaseRecord, Field, FieldType
from services.intake.domain.cases import Case
from services.intake.domain.deadlines.clocks import ClockCode, explain
from services.intake.domain.deadlines.facts import FACTS, ClockFact, FactKind, find_taken_back
from services.intake.domain.deadlines.standing import DueChange
from services.intake.domain.decision.decisions import (
    Decision,
    DecisionVersion,
    Signature,
    SignatureState,
)
from services.intake.domain.dispatch import Dispatch
from services.intake.domain.documents.accepted import Document, ReleaseNote, WithdrawReason
from services.intake.domain.messages import Message
from services.intake.domain.publication import Publication
from services.intake.domain.requests.asking import Extension, NilReturn, RequestState, ReturnType
from services.intake.handlers import deadlines
from services.intake.handlers.case_records import (
    Kind,
    Recording,
    list_taken_back,
    values_of,
    within_reach,
)
from services.intake.handlers.desk import Viewers
from services.intake.handlers.documents.listing import ShownDocument, shown_documents
from services.intake.handlers.requests import asking as requests
from services.intake.review.handlers.correspondence import dispatch
from services.intake.review.handlers.decision.completing import reason_of
from services.intake.review.handlers.decision.decisions import content_of
from services.intake.review.handlers.downloads import Download, logged
from services.intake.review.handlers.messages import from_readers as messages
from services.intake.review.handlers.overview import board
from services.intake.review.handlers.overview.progress import by
from services.intake.review.handlers.papers import drafts
from services.intake.review.handlers.record_words import answer_in_words
from services.intake.review.handlers.seats import seats_of
from services.intake.review.handlers.start.threshold import thresholds_of
from shared.contracts.events import SERVICES
from shared.domain.access.policy import Target, allows
from shared.domain.copies.audience import Audience
from shared.domain.organisations.bodies import SITE
from shared.domain.purposes import purpose_called
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor
from shared.web.pages.layout import uk_date, uk_time

_REPLACED, _TAKEN_BACK = " (replaced since)", " (taken back since)"
PURPOSE = "whole-record"
_THRESHOLD = {
    "abuse_or_neglect": "Abuse or neglect",
    "death_or_harm": "Death or serious harm",
    "partners_views": "The partners' views",
    "reasons": "Reasons",
}
Row = tuple[str, str]
Names = Callable[[Collection[str], UnitOfWork], Mapping[str, str]]


@dataclass(frozen=True, slots=True)
class _Entry:
    """One thing on the record. Rows and paragraphs without text are left out."""

    heading: str
    rows: Sequence[Row] = ()
    paragraphs: Sequence[str] = ()


def whole_record(
    at: Recording, kinds: Sequence[Kind], people: Names, viewers: Viewers | None
) -> Download:
    """The PDF, once it is on the log; raises Conflict ``case-destroyed``.

    It ends the unit of work before it asks the log and sets the type.
    """
    from shared.pdf.typesetting import section, typeset  # noqa: PLC0415 - seldom needed, and large

    case = deadlines.open_case_record(at.case, at.uow)
    documents = at.uow.find(Document, case=at.case, order_by="accepted_at")
    shown = shown_documents(documents, at.uow, at.desk, file_names=False)
    reader = _Reader(at, people, {one.document.id: one.called for one in shown})
    parts = {
        "Facts": list(reader.facts()),
        "Clocks": list(reader.clocks(case)),
        "Threshold decisions": list(reader.thresholds()),
        "Requests and returns": list(reader.requests()),
        "Documents": [reader.document(one) for one in shown],
        "The partnership's texts as they stand": list(reader.texts()),
        "Decisions and signatures": list(reader.decisions()),
        "Records": list(reader.records(kinds)),
        "Publication": list(reader.publication()),
        "Notices to national bodies": list(reader.notices()),
        "Messages": list(reader.messages()),
        "Releases": list(reader.releases()),
    }
    taken = reader.when(at.desk.clock.now(), at.by)
    at.uow.commit()
    parts["Who saw what"] = reader.viewings(viewers)
    at.uow.commit()
    about = (
        ("Safeguarding partnership", at.desk.partnership.name),
        ("Opened", uk_time(case.opened_at)),
        ("Guidance", case.guidance_version.replace("WT", "Working Together ")),
        ("Taken out", taken),
    )
    warning = "This record is not redacted. It can identify a child and their family."
    sections = [section("", [warning], _said(about))]
    for title, entries in parts.items():
        sections.append(section(title, [] if entries else ["Nothing is on record."]))
        sections += [
            section(one.heading, [*filter(None, one.paragraphs)], _said(one.rows), level=3)
            for one in entries
        ]
    pdf = typeset(f"Whole record of {case.reference}", f"{case.reference}, not redacted", sections)
    made = Download(f"{case.reference}-whole-record.pdf", "application/pdf", pdf)
    return logged(made, PURPOSE, by=at.by, desk=at.desk, case=at.case)


def _said(rows: Sequence[Row]) -> list[Row]:
    return [row for row in rows if row[1]]


def _words(code: str) -> str:
    return code.replace("-", " ").replace("_", " ").capitalize()


class _Reader:
    """Reads each part of one case. ``documents`` are what they are called, by id."""

    def __init__(self, at: Recording, people: Names, documents: Mapping[str, str]) -> None:
        self._at, self._people, self._documents = at, people, documents
        self._names: dict[str, str] = {}

    def _find[T](self, kind: type[T], order_by: str) -> list[T]:
        return self._at.uow.find(kind, case=self._at.case, order_by=order_by)

    def _who(self, person: str) -> str:
        if person not in self._names:
            self._names |= self._people([person], self._at.uow)
        return "Lockgate" if person in SERVICES else self._names[person]

    def when(self, at: datetime, person: str) -> str:
        """``2 March 2026 at 9:00am by …``."""
        return f"{uk_time(at)} by {self._who(person)}"

    def facts(self) -> Iterator[_Entry]:
        """Every fact, also those that a later one took over."""
        at = self._at
        holding = {one.id for one in deadlines.timeline(at.case, at.uow).holding}
        facts = self._find(ClockFact, "recorded_at")
        taken_back = find_taken_back(facts)
        for one in facts:
            rows = (
                ("Happened", uk_date(one.day) or uk_time(one.happened_at)),
                ("Recorded", self.when(one.recorded_at, one.recorded_by)),
                ("Reason", at.desk.open_text(at.case, deadlines.REASON, one.sealed_reason)),
                (
                    "Reference",
                    deadlines.open_reference(one, at.desk).evidence
                    if one.kind is FactKind.SIN_SENT
                    else "",
                ),
                ("Forecast", uk_date(one.forecast_on)),
            )
            since = _TAKEN_BACK if one.id in taken_back else _REPLACED
            yield _Entry(FACTS[one.kind] + ("" if one.id in holding else since), rows)

    def clocks(self, case: Case) -> Iterator[_Entry]:
        """Each clock as it explains itself, and the dates that moved."""
        for view in deadlines.all_clocks_of(case, self._at.uow, self._at.desk):
            words = explain(view)
            yield _Entry(view.title, (), (words.headline, " ".join(words.sentences)))
        moved = [
            (
                ClockCode(one.code).called,
                (
                    f"{uk_date(one.old_due_on) or 'No date'} became "
                    f"{uk_date(one.new_due_on) or 'no date'} on {uk_time(one.changed_at)}"
                ),
            )
            for one in self._find(DueChange, "changed_at")
        ]
        if moved:
            yield _Entry("Dates that moved", moved)

    def thresholds(self) -> Iterator[_Entry]:
        """Every decision on the threshold."""
        for one, said in reversed(thresholds_of(self._at.case, self._at.uow, self._at.desk)):
            rows = [(label, said.get(name, "")) for name, label in _THRESHOLD.items()]
            made = ("Recorded", self.when(one.recorded_at, one.recorded_by))
            yield _Entry("Threshold met" if one.met else "Threshold not met", [made, *rows])

    def requests(self) -> Iterator[_Entry]:
        """Each request with its extensions and nil returns."""
        case, desk = self._at.case, self._at.desk
        extensions = by("request", self._find(Extension, "granted_at"))
        nils = by("request", self._find(NilReturn, "signed_at"))
        for shown in board.requests_of(case, uow=self._at.uow, desk=desk):
            one = shown.request
            rows = [
                (
                    "Brought in" if one.is_brought_in else "Issued",
                    self.when(one.issued_at, one.issued_by),
                ),
                ("For", ", ".join(ReturnType(kind).called for kind in one.return_types)),
                ("Asked", desk.open_text(case, requests.ASKED, one.sealed_asked)),
                ("Period from", uk_date(one.period_from)),
                ("Period to", uk_date(one.period_to)),
                (
                    "Clock",
                    "Taken back" if one.state is RequestState.CANCELLED else shown.clock.headline,
                ),
                ("Answered", uk_time(one.answered_at)),
            ]
            for more in extensions.get(one.id, ()):
                why = desk.open_text(case, requests.EXTENSION, more.sealed_reason)
                given = self.when(more.granted_at, more.granted_by)
                rows.append((f"Date changed to {uk_date(more.until)}", f"{given}\n{why}"))
            for nil in nils.get(one.id, ()):
                systems = "; ".join(requests.nil_statement(nil, desk)["systems"])
                label = "Nil return" + (" (replaced since)" if nil.superseded_by else "")
                rows.append(
                    (label, f"{self.when(nil.signed_at, nil.signed_by)}\nSearched: {systems}")
                )
            yield _Entry(shown.agency, rows)

    def document(self, shown: ShownDocument) -> _Entry:
        """One document, by its reference and the hash of what was sent."""
        one = shown.document
        rows = [
            ("From", shown.agency),
            ("Stands", _words(one.state)),
            ("Replaces", self._documents.get(one.replaces, "")),
            ("Received", self.when(one.accepted_at, one.person)),
            ("File", f"{one.file_type}, {one.size:,} bytes, version {one.version}"),
            ("Redaction", shown.stage.called),
            ("Entry of the log", str(one.log_index)),
        ]
        if one.withdrawn_at:
            why = WithdrawReason(one.withdraw_reason).called
            rows.append(
                (_words(one.state), f"{self.when(one.withdrawn_at, one.withdrawn_by)}\n{why}")
            )
        return _Entry(shown.called, rows, [f"SHA-256 {one.sha256}"])

    def texts(self) -> Iterator[_Entry]:
        """The sections of the rapid review and the letters that were written here."""
        for part in drafts.parts_of(self._at.case, uow=self._at.uow, desk=self._at.desk).values():
            if part.draft and part.text:
                rows = [("Last written", self.when(part.draft.written_at, part.draft.written_by))]
                yield _Entry(part.heading or _words(part.key), rows, [part.text])

    def decisions(self) -> Iterator[_Entry]:
        """Every version of every decision, each with the signatures on it."""
        at = self._at
        heads = {one.id: one for one in self._find(Decision, "made_at")}
        seats = {one.value: one.called for one in seats_of(at.case, at.uow, at.desk)}
        signatures = self._find(Signature, "signed_at")
        for one in self._find(DecisionVersion, "made_at"):
            head, said = (
                heads[one.decision],
                content_of(one, by=at.by, purpose=PURPOSE, desk=at.desk),
            )
            rows = [
                ("Written", self.when(one.made_at, one.made_by)),
                ("Stands", _words(head.state) if head.version == one.version else "Replaced since"),
                *([("Correction", said.correction)] if said.correction else []),
                ("Decision", said.outcome.called),
                ("Rationale", said.rationale),
                *(
                    (a.criterion.called, f"{'Yes' if a.met else 'No'}. {a.reason}")
                    for a in said.answers
                ),
                ("National review", f"{said.national_view.called}\n{said.national_reason}"),
                ("Rapid review", said.rapid_review),
                ("Annexes", "\n".join(self._documents.get(key, key) for key in said.annexes)),
                *(
                    (seats.get(signed.seat_code, signed.seat.called), self._signed(signed))
                    for signed in signatures
                    if (signed.decision, signed.version) == (one.decision, one.version)
                ),
            ]
            yield _Entry(f"Decision, version {one.version}", rows, [f"SHA-256 {one.content_hash}"])

    def _signed(self, one: Signature) -> str:
        said = "Signed with dissent" if one.dissents else "Signed"
        said += f" on {self.when(one.signed_at, one.person)}{' as delegate' * one.as_delegate}"
        said += f". Entry {one.log_index} of the log."
        if one.state is SignatureState.LAPSED:
            said += " It lapsed, because the signer was removed before the pack was sent."
        elif one.state is not SignatureState.SIGNED:
            said += " It has not passed its check, and does not count."
        if one.reason_object:
            said += f"\n{reason_of(one, Actor(self._at.by, PURPOSE), self._at.desk)}"
        return said

    def records(self, kinds: Sequence[Kind]) -> Iterator[_Entry]:
        """Every record, numbered in its order, with those that were replaced.

        One that who asks may not read on its own page stands here without its answers.
        """
        at, found = self._at, self._find(CaseRecord, "recorded_at")
        kept, taken_back = {one.record_kind for one in found}, list_taken_back(at.case, at.uow)
        known = {kind.name: kind for kind in kinds if kind.name in kept}
        readable = {
            one.id
            for kind in known.values()
            if allows(at.subject, kind.reads, Target(case=at.case))
            for one in within_reach(kind, at)
        }
        asked = board.requests_of(at.case, uow=at.uow, desk=at.desk)
        agencies = {one.request.id: one.agency for one in asked}
        called = {one.id: f"Record {number}" for number, one in enumerate(found, 1)}
        called |= {**self._documents, **agencies}
        called |= {one.value: one.called for one in seats_of(at.case, at.uow, at.desk)}
        for one, values in zip(found, values_of(found, at.desk), strict=True):
            kind = known.get(one.record_kind)
            title = f"{called[one.id]}: {kind.title if kind else _words(one.record_kind)}"
            rows = [
                ("Recorded", self.when(one.recorded_at, one.recorded_by)),
                ("About", called.get(one.about, "")),
                ("Replaces", called.get(one.replaces, "")),
            ]
            if kind and one.id not in readable:
                rows.append(("Answers", "Not open to the person who took out this record"))
            else:
                place = replace(at, request=one.about if one.about in agencies else "")
                fields = (kind.asks(place) if kind.asks else kind.fields) if kind else ()
                rows += self._answers(fields, kind.show(values, at) if kind else values, called)
            since = _TAKEN_BACK if one.id in taken_back else _REPLACED
            yield _Entry(title + ("" if one.holds else since), rows)

    def _answers(
        self, fields: Sequence[Field], values: Mapping[str, Any], called: Mapping[str, str]
    ) -> Iterator[Row]:
        """An option that is offered no more, and a value without a question, are shown too."""
        asked = {one.name: one for one in fields}
        for name in {**asked, **values}:
            field, value = asked.get(name) or Field(name, _words(name)), values.get(name) or ""
            words = answer_in_words(field, value)
            if field.type is FieldType.FILE and value:
                words = called.get(value, "A file that has not been accepted")
            elif words == value and (name not in asked or field.type is FieldType.CHOICE):
                words = self._who(value) if value.startswith("per-") else called.get(value, value)
            yield field.label, words

    def publication(self) -> Iterator[_Entry]:
        """The public page, if there is or was one."""
        for one in self._at.uow.find(Publication, id=self._at.case):
            rows = (
                ("Public page", one.path),
                ("Published", uk_date(one.published_on)),
                ("Revised", uk_date(one.revised_on)),
                ("To stay until", uk_date(one.keep_until)),
                ("No longer public since", uk_time(one.down_at)),
            )
            yield _Entry(one.title, rows)

    def notices(self) -> Iterator[_Entry]:
        """What went, or is to go, to the national bodies."""
        found = self._find(Dispatch, "created_at")
        for one, words in zip(found, dispatch.words_of(found, self._at.desk), strict=True):
            rows = (
                ("Made", self.when(one.created_at, one.created_by)),
                ("Stands", _words(one.state)),
                ("Sent", uk_time(one.sent_at)),
                ("Text", words["text"].replace(SITE, "").strip()),
            )
            yield _Entry(
                f"{one.title}: {one.body.called}", rows, [f"SHA-256 {sha}" for sha in one.hashes]
            )

    def messages(self) -> Iterator[_Entry]:
        """What readers wrote, and the answers."""
        found = self._find(Message, "sent_at")
        for said in messages.opened(found, uow=self._at.uow, desk=self._at.desk, unchecked=True):
            one = said.message
            rows = (
                ("About", said.about),
                ("Message", said.text),
                ("Stands", _words(one.state)),
                (
                    "Answered",
                    self.when(one.answered_at, one.answered_by) if one.answered_at else "",
                ),
                ("Answer", said.answer),
            )
            yield _Entry(f"Sent on {self.when(one.sent_at, one.person)}", rows)

    def releases(self) -> Iterator[_Entry]:
        """Who could read redacted copies, and when."""
        for one in self._find(ReleaseNote, "opened_at"):
            rows = (
                ("As", Audience.parse(one.audience).called),
                ("Documents", str(one.items)),
                ("From", uk_time(one.opened_at)),
                ("Until", uk_time(one.expires_at)),
                ("Recalled", uk_time(one.recalled_at)),
            )
            yield _Entry(f"To {self._who(one.person)}", rows)

    def viewings(self, viewers: Viewers | None) -> list[_Entry]:
        """Every opening of each document that the log holds."""
        if viewers is None:
            return [_Entry("", (), ["The log cannot be asked from here. Ask the auditor."])]
        seen = [(name, viewers(self._at.case, key)) for key, name in self._documents.items()]
        return [
            _Entry(
                name,
                [
                    (
                        uk_time(datetime.fromisoformat(one.at)),
                        f"{self._who(one.person)}, to {purpose_called(one.purpose)}",
                    )
                    for one in openings
                ],
                [] if openings else ["Nobody has opened it."],
            )
            for name, openings in seen
        ]
