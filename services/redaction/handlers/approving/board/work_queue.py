"""The documents of a case as its board lists them: what each waits for, and who has it.

Any number of documents costs the same number of queries.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.marks.workbench_records import PageViews
from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.recipients.choices import Assignment, walk_versions
from services.redaction.domain.records import (
    UNDER_REVIEW,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.second_reading.records import Holder, SendBack
from services.redaction.handlers.approving.second_reading import Copies, find_copies
from services.redaction.handlers.documents.papers.own_papers import is_paper_for
from services.redaction.handlers.documents.recipients.choices import CaseRecipients
from services.redaction.handlers.documents.recipients.requesters import list_requesters
from services.redaction.handlers.rules.found_names import find_shared_late_names
from shared.domain.access.policy import Role
from shared.domain.copies.audience import AudienceKind
from shared.ports.unit_of_work import UnitOfWork


class Stage(StrEnum):
    """What a document waits for. FINISHED means that all have it, and no question is open."""

    OFFICER = "officer"
    SECOND_READER = "second-reader"
    PASSAGES = "passages"
    LATE_NAME = "late-name"
    QUESTION = "question"
    HELD_BACK = "held-back"
    READING = "reading"
    BUILDING = "building"
    FINISHED = "finished"
    FOR_NOBODY = "for-nobody"
    CLOSED = "closed"


STAGE_OF: dict[str, Stage] = {
    Role.REDACTION_OFFICER: Stage.OFFICER,
    Role.REDACTION_APPROVER: Stage.SECOND_READER,
}
"""The stage in which a document waits for each role."""
_UNSUBMITTED = {
    ReviewState.WAITING: Stage.READING,
    ReviewState.PROPOSED: Stage.OFFICER,
    ReviewState.QUARANTINED: Stage.HELD_BACK,
    ReviewState.WITHDRAWN: Stage.CLOSED,
    ReviewState.SUPERSEDED: Stage.CLOSED,
}


@dataclass(frozen=True, slots=True)
class Work:
    """One document. ``holder`` last opened it to do what it waits for now.

    It was given to ``officer`` and ``second_reader``, who are still on the case; either may be
    empty.
    """

    review: Review
    copies: Copies
    sent_back: bool
    holder: str
    shows_late_name: bool = False
    """Whether a copy shows a name that was found after the document was sent on."""
    officer: str = ""
    second_reader: str = ""
    is_for_nobody: bool = False
    has_open_question: bool = False
    """Whether a question arose about a copy that stays open, and no second reader has answered."""
    to_choose: tuple[str, ...] = ()
    """The relatives for whom an officer is yet to choose passages."""
    to_check: tuple[str, ...] = ()
    """The relatives whose chosen passages wait for a second reader."""
    is_needed: bool = True
    """Whether somebody is to get it. If not, an officer may redact it but is not asked to."""

    @property
    def to_approve(self) -> tuple[str, ...]:
        """The recipients who wait for a second reader."""
        waiting = {*self.copies.missing, *self.to_check}.difference(self.to_choose)
        return tuple(audience for audience in self.copies.wanted if audience in waiting)

    @property
    def awaiting_choice(self) -> tuple[str, ...]:
        """The relatives who wait for an officer although the document itself is sent on."""
        return self.to_choose if self.review.state is ReviewState.SUBMITTED else ()

    @property
    def stage(self) -> Stage:  # noqa: PLR0911 - one flat list, in the order of urgency
        """What it waits for."""
        if self.review.state is not ReviewState.SUBMITTED:
            return _UNSUBMITTED[self.review.state]
        if self.is_for_nobody:
            return Stage.FOR_NOBODY
        if self.to_approve or not self.copies.wanted:
            return Stage.SECOND_READER
        # What an open copy may give away is more urgent than a copy that is yet to be made.
        if self.shows_late_name:
            return Stage.LATE_NAME
        if self.has_open_question:
            return Stage.QUESTION
        if self.to_choose:
            return Stage.PASSAGES
        return Stage.BUILDING if self.copies.being_made else Stage.FINISHED

    @property
    def waits_for_officer(self) -> bool:
        """Whether decisions are to be made."""
        return self.stage is Stage.OFFICER

    @property
    def waits_for_approver(self) -> bool:
        """Whether somebody is without the copy that they should have, until a person approves."""
        return self.stage is Stage.SECOND_READER

    @property
    def finished(self) -> bool:
        """Whether nothing more will happen to it unless somebody opens it again."""
        return self.stage in {Stage.FINISHED, Stage.FOR_NOBODY, Stage.CLOSED}

    @property
    def given_to(self) -> str:
        """To whom the step that it waits for was given, if to anybody."""
        steps = {
            Stage.OFFICER: self.officer,
            Stage.PASSAGES: self.officer,
            Stage.SECOND_READER: self.second_reader,
        }
        return steps.get(self.stage, "")

    def waits_for(self, person: str, role: str) -> bool:
        """Whether it waits for somebody with this role and was not given to a colleague."""
        if role == Role.REDACTION_OFFICER and self.awaiting_choice:
            return self.officer in {"", person}  # Professionals' copies go ahead meanwhile.
        if self.stage is Stage.QUESTION:
            return role == Role.REDACTION_APPROVER and self.second_reader in {"", person}
        if self.waits_for_officer and not (self.is_needed or self.officer or self.sent_back):
            return False
        return self.stage is STAGE_OF.get(role) and self.given_to in {"", person}


@dataclass(frozen=True, slots=True)
class Progress:
    """How far the officers are with a document."""

    pages: int
    seen: int
    marks: int
    decided: int


def list_work(reviews: Sequence[Review], recipients: CaseRecipients, uow: UnitOfWork) -> list[Work]:
    """Where each of these documents of one case stands, in their order."""
    case = recipients.case
    copies = find_copies(reviews, recipients, uow)
    holders = {(one.id, one.state): one.person for one in uow.find(Holder, case=case)}
    sent_back = uow.tally(SendBack, ("id",), case=case, answered=False)
    submitted = [one for one in reviews if one.state is ReviewState.SUBMITTED]
    late = find_shared_late_names(submitted, uow)
    questioned = _list_questioned(submitted, uow)
    given = find_assignments([one.id for one in reviews], recipients, uow)
    to_choose, to_check = _sort_relatives(reviews, copies, recipients, uow)
    staff = {(one.person, one.role) for one in recipients.members}

    def keep_member(person: str, role: Role) -> str:
        return person if (person, role) in staff else ""

    return [
        Work(
            one,
            copies[one.id],
            sent_back=one.state in UNDER_REVIEW and (one.id,) in sent_back,
            holder=holders.get((one.id, one.state), ""),
            shows_late_name=bool(late.get(one.id)),
            officer=keep_member(given[one.id].officer, Role.REDACTION_OFFICER),
            second_reader=keep_member(given[one.id].second_reader, Role.REDACTION_APPROVER),
            is_for_nobody=not copies[one.id].wanted and recipients.is_settled(one.id),
            has_open_question=one.id in questioned,
            to_choose=tuple(to_choose[one.id]),
            to_check=tuple(to_check[one.id]),
            is_needed=recipients.is_needed(one),
        )
        for one in reviews
    ]


def _sort_relatives(
    reviews: Sequence[Review],
    copies: Mapping[str, Copies],
    recipients: CaseRecipients,
    uow: UnitOfWork,
) -> tuple[dict[str, list[str]], dict[str, list[str]]]:
    """Return, by record, the relatives whose passages are to be chosen, and to be checked."""
    to_choose, to_check = defaultdict(list), defaultdict(list)
    columns = ("document", "version", "audience", "for_request", "state", "officers")
    stored = uow.tally(Selection, columns, document=[review.id for review in reviews])
    states = {tuple(key): (state, officers) for *key, state, officers in stored}
    requesters = set(map(str, list_requesters(recipients.case, uow)))
    for review in reviews:
        if is_paper_for(review, recipients.get_title(review.id).purpose):
            continue
        for audience in copies[review.id].wanted:
            if not audience.startswith(AudienceKind.FAMILY):
                continue
            is_requester = audience in requesters
            key = (review.id, review.version, audience, is_requester)
            state, officers = states.get(key, (None, ()))
            # The copy that she has as a relative does not answer her subject access request.
            lacks_copy = audience in copies[review.id].missing or (is_requester and state is None)
            # What an earlier release approved without an officer is not approved again without one.
            is_not_begun = lacks_copy and not officers
            if is_not_begun or state == SelectionState.CHOOSING:
                to_choose[review.id].append(audience)
            elif state == SelectionState.SUBMITTED:
                to_check[review.id].append(audience)
    return to_choose, to_check


def _list_questioned(reviews: Sequence[Review], uow: UnitOfWork) -> set[str]:
    """Return those of the documents that have a live copy with an open question."""
    documents = [review.id for review in reviews]
    copies = uow.tally(ApprovedCopy, ("document", "open_questions"), document=documents)
    return {document for document, open_questions in copies if open_questions}


def list_case_work(case: str, uow: UnitOfWork) -> list[Work]:
    """Where every document of a case stands, in order of arrival."""
    return list_work(uow.find(Review, case=case, order_by="number"), CaseRecipients(case, uow), uow)


def list_work_on(case: str, documents: Collection[str], uow: UnitOfWork) -> list[Work]:
    """Where these documents of a case stand, in order of arrival. One alone loads no other."""
    reviews = uow.find(Review, case=case, id=tuple(documents), order_by="number")
    only = reviews[0].id if len(reviews) == 1 else ""
    return list_work(reviews, CaseRecipients(case, uow, document=only), uow)


def work_on(review: Review, uow: UnitOfWork) -> Work:
    """Where one document stands."""
    return list_work([review], CaseRecipients(review.case, uow, document=review.id), uow)[0]


def find_assignments(
    documents: Sequence[str], recipients: CaseRecipients, uow: UnitOfWork
) -> dict[str, Assignment]:
    """By document, its own, else that of the nearest version that it corrects, else a blank."""
    known = {one.id: one for one in uow.find(Assignment, case=recipients.case)}
    blank = Assignment("", recipients.case)
    return {
        one: next((known[v] for v in walk_versions(one, recipients.replaces) if v in known), blank)
        for one in documents
    }


def measure_progress(
    reviews: Sequence[Review], uow: UnitOfWork, needless: Iterable[Proposal] = ()
) -> dict[str, Progress]:
    """By document: pages shown and proposals decided, over all readable files.

    The ``needless`` marks count as decided.
    """
    current = {(one.id, one.version) for one in reviews}
    ids = [one.id for one in reviews]
    rows = uow.tally(Item, ("document", "version", "id", "pages"), document=ids, state="read")
    files = {item: (key, pages) for key, version, item, pages in rows if (key, version) in current}
    views = {one.id: one for one in uow.find(PageViews, document=ids)}
    sums: dict[str, Counter[str]] = defaultdict(Counter)
    for item, (key, pages) in files.items():
        sums[key].update(pages=views[item].pages if item in views else pages or 1)
        sums[key].update(seen=len(views[item].seen) if item in views else 0)
    for (item, state), count in uow.tally(Proposal, ("item", "state"), item=tuple(files)).items():
        sums[files[item][0]].update(marks=count, decided=count * (state != ProposalState.OPEN))
    for mark in needless:
        if mark.item in files:
            sums[mark.document].update(decided=1)
    return {
        key: Progress(*(sums[key][name] for name in ("pages", "seen", "marks", "decided")))
        for key in ids
    }
