"""Who is to get each document of a case, worked out from what was chosen and who is on the case."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from functools import cached_property
from typing import Any

from services.redaction.domain.papers.authorship import PARTNERSHIP, Authorship
from services.redaction.domain.recipients.case_reading import CaseReading
from services.redaction.domain.recipients.choices import RecipientChoice, walk_versions
from services.redaction.domain.records import Edition, Review
from services.redaction.domain.second_reading.records import Approval
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.deadlines import FOI, is_running
from services.redaction.handlers.documents.recipients.relatives import list_relatives
from services.redaction.handlers.documents.versions import load_corrections
from shared.contracts.envelope import Event
from shared.domain import document_names as purposes
from shared.domain.access.policy import Role
from shared.domain.copies.audience import AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.projection import MembershipFact
from shared.web.titles import DocumentTitle, require_title

_REVIEWER, _PANEL, _PARTNER, _PUBLIC = "REVIEWER", "PANEL", "PARTNER", "PUBLIC"
PROFESSIONALS = (_REVIEWER, _PANEL, _PARTNER)
_WRITTEN_FOR = {
    purposes.RAPID_REVIEW: (_PANEL, _PARTNER),
    purposes.IMPROVEMENTS: (_PUBLIC,),
    purposes.REASONS_NOT_PUBLISHED: (_PANEL,),
    **dict.fromkeys(
        (purposes.TERMS, purposes.BRIEFING, purposes.MEETING_PAPER), (_REVIEWER, _PARTNER)
    ),
}


def list_written_for(title: DocumentTitle) -> tuple[str, ...]:
    """Whom a document was written for; for an agency's, only whoever asked what it answers."""
    return _WRITTEN_FOR.get(title.purpose, (title.audience,) if title.audience else ())


def on_report_finished(event: Event, uow: UnitOfWork) -> None:
    """Note that a report is for the public. Raises Unavailable until its name is known."""
    uow.save(replace(require_title(event.body["document"], uow), audience=_PUBLIC))


def on_annexes_chosen(event: Event, uow: UnitOfWork) -> None:
    """Choose the Panel for each annex. It gets nothing until a second reader approves that."""
    recipients = CaseRecipients(event.case, uow)
    for document in event.body["annexes"]:
        choice = recipients.find_choice(document)
        given = sort_audiences({*choice.given, _PANEL})
        not_given = sort_audiences({*choice.not_given} - {_PANEL})
        recipients.save_choice(replace(choice, given=given, not_given=not_given))


def announce_needed(review: Review, uow: UnitOfWork, *, needed: bool) -> None:
    """Tell intake whether anybody is to get a document."""
    body = {"document": review.id, "needed": needed}
    uow.emit("document.needed", case=review.case, aggregate=review.id, body=body)


def sort_audiences(audiences: Iterable[str]) -> tuple[str, ...]:
    """Each once: the professionals, the relatives by label, then the public."""
    rest = set(audiences)
    first = [one for one in PROFESSIONALS if one in rest]
    return (*first, *sorted(rest.difference(first)))


class CaseRecipients:
    """The recipients of every document of a case, loaded with a fixed number of queries.

    With ``document``, only that one and the versions that it corrects are loaded, and no other may
    be asked about.
    """

    def __init__(self, case: str, uow: UnitOfWork, *, document: str = "") -> None:
        self.case, self._uow = case, uow
        self._is_whole_case = not document
        by_id: dict[str, Any]
        by_document: dict[str, Any]
        if document:
            self.replaces = load_corrections(document, uow)
            versions = list(walk_versions(document, self.replaces))
            # The choice for all documents is stored under the id of the case.
            by_id, by_document = {"id": [case, *versions]}, {"document": versions}
        else:
            self.replaces = dict(uow.tally(Review, ("id", "replaces"), case=case).keys())
            by_id = by_document = {"case": case}
        self.titles = {one.id: one for one in uow.find(DocumentTitle, **by_id)}
        self.approvals = {
            one.id: one for one in uow.find(Approval, order_by="approved_at", **by_id)
        }
        self.members = uow.find(MembershipFact, case=case, revoked=False, order_by="id")
        self.relatives = list_relatives(case, uow)
        self._choices = {one.id: one for one in uow.find(RecipientChoice, **by_id)}
        self._addressees = {one.id: one.audience for one in uow.find(Authorship, **by_id)}
        self._made: dict[str, set[str]] = defaultdict(set)
        self._holders: dict[str, set[str]] = defaultdict(set)
        for key, whom, state in uow.tally(
            Edition, ("document", "audience", "state"), **by_document
        ):
            self._made[key].add(whom)
            if state in LIVE:
                self._holders[key].add(whom)
        self._has_public_request = is_running(case, uow, FOI)
        self._is_restricted = not uow.count(CaseReading, id=case, names=True)

    def get_title(self, document: str) -> DocumentTitle:
        """What a document is called; just a ``Document`` until intake has told."""
        return self.titles.get(document) or DocumentTitle(document, self.case)

    def find_choice(self, document: str) -> RecipientChoice:
        """What was said for a document or else for the nearest version that it corrects."""
        for key in walk_versions(document, self.replaces):
            if found := self._choices.get(key):
                return found if key == document else replace(found, id=document, revision=0)
            approval = self.approvals.get(key)
            if before := approval.audiences if approval else sort_audiences(self._made[key]):
                return RecipientChoice(document, self.case, approved=before, takes_defaults=False)
        return RecipientChoice(document, self.case)

    def save_choice(self, choice: RecipientChoice) -> None:
        """Keep a changed ``find_choice``. Raises Conflict if somebody else was quicker."""
        if choice.id in self._choices:
            self._uow.save(choice)
            choice = replace(choice, revision=choice.revision + 1)
        else:
            self._uow.add(choice)
        self._choices[choice.id] = choice

    def is_offered(self, document: str, audience: str) -> bool:
        """Whether a document may be approved for somebody: a letter only for its addressee."""
        if addressee := self._addressees.get(document):
            return audience == addressee
        if audience == _PUBLIC:
            published = {purposes.REPORT, purposes.IMPROVEMENTS}
            return self._has_public_request or self.get_title(document).purpose in published
        if audience.startswith(AudienceKind.FAMILY):
            return audience in self.relatives
        return audience in PROFESSIONALS

    def list_chosen(self, review: Review) -> tuple[str, ...]:
        """As the function ``list_chosen``."""
        choice = self.find_choice(review.id)
        wanted = {*choice.given, *choice.approved, *self._list_defaults(review, choice)}
        offered = {one for one in wanted - {*choice.not_given} if self.is_offered(review.id, one)}
        return sort_audiences(offered | self._holders[review.id])

    def is_needed(self, review: Review) -> bool:
        """Return whether somebody is to get a document, so that redacting it is a task.

        A recipient who is only proposed does not count. That is whoever got the last approved
        return, and the Panel's secretariat, which reads nothing but the annexes of a pack.
        """
        chosen = set(self.list_chosen(review))
        if review.agency == PARTNERSHIP or self.get_title(review.id).audience:
            return bool(chosen)
        choice = self.find_choice(review.id)
        meant = {*choice.given, *choice.approved, *self._holders[review.id]}
        meant.update(self.find_choice(self.case).given)
        meant.update(self._on_the_case - {_PANEL})
        return not chosen.isdisjoint(meant)

    def is_settled(self, document: str) -> bool:
        """Whether a document without recipients is meant to have none, and not just undecided."""
        choice = self.find_choice(document)
        return bool(choice.approved) or {*PROFESSIONALS} <= {*choice.not_given}

    def _list_defaults(self, review: Review, choice: RecipientChoice) -> Iterable[str]:
        if not choice.takes_defaults:
            return {_PUBLIC} & {self.get_title(review.id).audience}
        if review.agency == PARTNERSHIP:
            addressee = self._addressees.get(review.id)
            return (addressee,) if addressee else list_written_for(self.get_title(review.id))
        usual = self._on_the_case | (set() if choice.approved else self._last_approved_for)
        if asker := self.get_title(review.id).audience:
            usual = {asker}
        for_all = self.find_choice(self.case)
        return usual.union(for_all.given).difference(for_all.not_given)

    @cached_property
    def _on_the_case(self) -> set[str]:
        """The partners need no copy where they read with names."""
        audiences = {str(Role.REVIEWER): _REVIEWER, str(Role.PANEL): _PANEL}
        if self._is_restricted:
            audiences[Role.SIGNATORY] = _PARTNER
        return {audiences[one.role] for one in self.members if one.role in audiences}

    @cached_property
    def _last_approved_for(self) -> set[str]:
        """The professionals of the last approved return; a choice for one document says nothing."""
        answers = self._list_last_answers() if self._is_whole_case else self._load_last_answers()
        return {whom for whom, approved in answers.items() if approved}

    def _list_last_answers(self) -> dict[str, bool]:
        """Return whether the last loaded return that says anything of a professional has them."""
        answers = {}
        for approval in self.approvals.values():
            if not approval.is_return or self.get_title(approval.id).audience:
                continue
            choice = self.find_choice(approval.id)
            for whom in {*PROFESSIONALS} - {*choice.given, *choice.not_given}:
                answers[whom] = whom in choice.approved
        return answers

    def _load_last_answers(self) -> dict[str, bool]:
        """Return the same for the whole case. The newest return alone usually answers for all."""
        newest = self._uow.find(
            Approval,
            case=self.case,
            is_return=True,
            order_by="approved_at",
            descending=True,
            limit=1,
        )
        if not newest:
            return {}
        of_newest = CaseRecipients(self.case, self._uow, document=newest[0].id)
        answers = of_newest._list_last_answers()
        # Versions that it corrects would answer out of their turn.
        if len(of_newest.approvals) == 1 and len(answers) == len(PROFESSIONALS):
            return answers
        return CaseRecipients(self.case, self._uow)._list_last_answers()  # noqa: SLF001


def list_chosen(review: Review, uow: UnitOfWork) -> tuple[str, ...]:
    """Who is to get a document, as audiences in text.

    They are whoever was chosen for it, had it approved or holds a copy. Unless somebody said no,
    an agency's document is also for the professionals who are on the case or were given all of
    them and, until it is first approved, for those of the last approved one; the partnership's is
    for whom it was written.
    An answer to a question is for whoever asked.
    A relative gets an agency's document only by choice.
    """
    return CaseRecipients(review.case, uow, document=review.id).list_chosen(review)


def note_approved(review: Review, audiences: Iterable[str], uow: UnitOfWork) -> None:
    """Count an approval as choosing its audiences. Call it before the approval is stored."""
    recipients = CaseRecipients(review.case, uow, document=review.id)
    if not recipients.is_needed(review):
        # If the document is opened again, redacting it is then a task.
        announce_needed(review, uow, needed=True)
    whom = set(audiences)
    choice = recipients.find_choice(review.id)
    recipients.save_choice(
        replace(
            choice,
            approved=sort_audiences({*choice.approved, *whom}),
            not_given=sort_audiences({*choice.not_given} - whom),
        )
    )
