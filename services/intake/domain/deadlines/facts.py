"""The facts that clocks run on, and which of them hold.

Facts are append-only: what happened, when it happened, when it was recorded, by whom. A correction
is a later fact of the same kind; the earlier one stays. A fact that was never true is named, as
``evidence``, by a later one of the kind ``TAKEN_BACK``, and counts as if it had not been recorded.
That one can be taken back in its turn, and the first then counts again.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

from shared.domain.calendar import is_day_only, local_date


class FactKind(StrEnum):
    """What can happen that starts, stops or explains a clock."""

    AWARE = "aware"
    SIN_SENT = "sin-sent"
    SIN_WITHDRAWN = "sin-withdrawn"
    PANEL_RECEIVED = "panel-received"
    REVIEW_LATE_REASON = "review-late-reason"
    LCSPR_DECIDED = "lcspr-decided"
    LCSPR_PUBLISHED = "lcspr-published"
    DELAY_NOTICE = "delay-notice"
    THRESHOLD_MET = "threshold-met"
    THRESHOLD_NOT_MET = "threshold-not-met"
    SERIOUS_INCIDENT = "serious-incident"
    DEATH_WITHOUT_REVIEW = "death-without-review"
    PARTNERS_TOLD = "partners-told"
    REQUESTS_ISSUED = "requests-issued"
    SIGNED_OFF = "signed-off"
    PANEL_SENT = "panel-sent"
    PACK_REHEARSED = "pack-rehearsed"
    LCSPR_DROPPED = "lcspr-dropped"
    CASE_CLOSED = "case-closed"
    CASE_REOPENED = "case-reopened"
    PANEL_ANSWERED = "panel-answered"
    NATIONAL_REVIEW = "national-review"
    REVIEWER_APPOINTED = "reviewer-appointed"
    REVIEWER_NOTIFIED = "reviewer-notified"
    REVIEW_CHECKED = "review-checked"
    PUBLICATION_PLANNED = "publication-planned"
    COPIES_SENT = "copies-sent"
    NOT_PUBLISHED = "not-published"
    TAKEN_DOWN = "taken-down"
    REPUBLISHED = "republished"
    PUBLICATION_ENDED = "publication-ended"
    BREACH_FOUND = "breach-found"
    BREACH_REPORTED = "breach-reported"
    BREACH_NOT_REPORTABLE = "breach-not-reportable"
    COPIES_OUTDATED = "copies-outdated"
    SAR_RECEIVED = "sar-received"
    FOI_RECEIVED = "foi-received"
    CLARIFICATION_ASKED = "clarification-asked"
    CLARIFICATION_RECEIVED = "clarification-received"
    ANSWER_EXTENDED = "answer-extended"
    EXTENSION_CANCELLED = "extension-cancelled"
    REQUESTER_ANSWERED = "requester-answered"
    REQUESTER_WITHDREW = "requester-withdrew"
    REQUEST_REOPENED = "request-reopened"
    TAKEN_BACK = "taken-back"


INFORMATION_REQUEST_FACTS = {
    FactKind.SAR_RECEIVED: "Subject access request received",
    FactKind.FOI_RECEIVED: "Freedom of information request received",
    FactKind.CLARIFICATION_ASKED: "Requester asked to clarify",
    FactKind.CLARIFICATION_RECEIVED: "Clarification received",
    FactKind.ANSWER_EXTENDED: "Time to answer extended",
    FactKind.EXTENSION_CANCELLED: "Extension cancelled",
    FactKind.REQUESTER_ANSWERED: "Information request answered",
    FactKind.REQUESTER_WITHDREW: "Information request withdrawn",
    FactKind.REQUEST_REOPENED: "Information request opened again",
}
FACTS = {
    **INFORMATION_REQUEST_FACTS,
    FactKind.AWARE: "Became aware",
    FactKind.SIN_SENT: "Notification sent",
    FactKind.SIN_WITHDRAWN: "Notification withdrawn",
    FactKind.PANEL_RECEIVED: "Pack acknowledged",
    FactKind.REVIEW_LATE_REASON: "Reason for a late rapid review",
    FactKind.LCSPR_DECIDED: "Local review commissioned",
    FactKind.LCSPR_PUBLISHED: "Local review published",
    FactKind.DELAY_NOTICE: "Delay notice",
    FactKind.THRESHOLD_MET: "Threshold met",
    FactKind.THRESHOLD_NOT_MET: "Threshold not met",
    FactKind.SERIOUS_INCIDENT: "To be notified as a serious incident",
    FactKind.DEATH_WITHOUT_REVIEW: "To be notified as a death, with no rapid review",
    FactKind.PARTNERS_TOLD: "Safeguarding partners told",
    FactKind.PANEL_SENT: "Pack sent",
    FactKind.PACK_REHEARSED: "Pack went only to the practice receiver",
    FactKind.LCSPR_DROPPED: "Local review no longer commissioned",
    FactKind.CASE_CLOSED: "Case closed",
    FactKind.CASE_REOPENED: "Case opened again",
    FactKind.PANEL_ANSWERED: "The Panel answered",
    FactKind.NATIONAL_REVIEW: "National review decided",
    FactKind.REVIEWER_APPOINTED: "Reviewer appointed",
    FactKind.REVIEWER_NOTIFIED: "Notices of the reviewer sent",
    FactKind.REVIEW_CHECKED: "Progress and quality checked",
    FactKind.PUBLICATION_PLANNED: "Publication planned",
    FactKind.COPIES_SENT: "Copies sent before publication",
    FactKind.COPIES_OUTDATED: "New copies needed before publication",
    FactKind.NOT_PUBLISHED: "Decided not to publish",
    FactKind.TAKEN_DOWN: "Taken down",
    FactKind.REPUBLISHED: "Published again",
    FactKind.PUBLICATION_ENDED: "Taken off the public page",
    FactKind.BREACH_FOUND: "Data breach discovered",
    FactKind.BREACH_REPORTED: "Data breach reported to the ICO",
    FactKind.BREACH_NOT_REPORTABLE: "Data breach found not reportable",
    FactKind.REQUESTS_ISSUED: "Agencies asked for records",
    FactKind.SIGNED_OFF: "Decision signed by all partners",
    FactKind.TAKEN_BACK: "Date taken back",
}
"""Each fact for people."""

ELSEWHERE = "elsewhere."
"""Begins the id of a fact from before its case was brought in; the id of its record follows."""
FURTHER_PACK = ".further"
"""Ends the evidence of a noted sending that is of a later pack, and so corrects no earlier one."""
WITH_THE_PANEL = (FactKind.PANEL_SENT, FactKind.PANEL_RECEIVED)
DATED_BY_DAY = frozenset(
    {
        FactKind.THRESHOLD_MET,
        FactKind.THRESHOLD_NOT_MET,
        FactKind.PANEL_ANSWERED,
        FactKind.REVIEWER_APPOINTED,
        FactKind.REVIEW_CHECKED,
        FactKind.CASE_CLOSED,
        FactKind.CASE_REOPENED,
        *INFORMATION_REQUEST_FACTS,
    }
)
"""The facts for which people give a day and no time."""
_TIME_OPTIONAL = frozenset(
    {
        FactKind.AWARE,
        FactKind.SIN_SENT,
        FactKind.SIN_WITHDRAWN,
        FactKind.PARTNERS_TOLD,
        FactKind.REVIEW_LATE_REASON,
        FactKind.DELAY_NOTICE,
        FactKind.LCSPR_PUBLISHED,
        FactKind.COPIES_SENT,
    }
)


@dataclass(frozen=True, slots=True)
class ClockFact:
    """One thing that happened on a case; never edited.

    ``happened_at`` is when it was so, ``recorded_at`` when it was written down. ``reason`` is
    sealed. ``evidence`` is the id of what proves it (a receipt, say); ``forecast_on`` is the new
    date of a delay notice.
    """

    id: str
    case: str
    kind: FactKind
    happened_at: datetime
    recorded_at: datetime
    recorded_by: str
    back_dated: bool = False
    sealed_reason: bytes | None = None
    evidence: str = ""
    forecast_on: date | None = None
    sealed_reference: bytes | None = None
    """The reference of a notification, which a person types."""

    @property
    def is_from_elsewhere(self) -> bool:
        """Whether it happened before the case was brought in, on its manager's word."""
        return self.id.startswith(ELSEWHERE)

    @property
    def series(self) -> str:
        """What the ids of the steps from elsewhere that were entered together begin with."""
        return self.id.rpartition(".")[0]

    @property
    def day(self) -> date | None:
        """The London day, if the time of day was not asked for or not given."""
        by_day = self.kind in DATED_BY_DAY or self.is_from_elsewhere
        if by_day or (self.kind in _TIME_OPTIONAL and is_day_only(self.happened_at)):
            return local_date(self.happened_at)
        return None


_ANSWERS = frozenset(
    {
        FactKind.SIN_SENT,
        FactKind.SIN_WITHDRAWN,
        FactKind.REVIEW_LATE_REASON,
        FactKind.PARTNERS_TOLD,
        FactKind.THRESHOLD_NOT_MET,
    }
)
"""These answer the awareness before them, and do not hold for a later one."""
_REPEATED = frozenset(
    {
        FactKind.PARTNERS_TOLD,
        FactKind.REQUESTS_ISSUED,
        FactKind.SIGNED_OFF,
        FactKind.PANEL_SENT,
        FactKind.PANEL_RECEIVED,
        FactKind.LCSPR_DECIDED,
    }
)
"""These can happen many times, and the first counts. Of any other kind a later one corrects."""
_EACH = frozenset(
    {
        FactKind.PANEL_ANSWERED,
        FactKind.REVIEWER_APPOINTED,
        FactKind.REVIEWER_NOTIFIED,
        FactKind.REVIEW_CHECKED,
        FactKind.TAKEN_DOWN,
        FactKind.REPUBLISHED,
        FactKind.TAKEN_BACK,
    }
)
"""Each of these holds beside the others of its kind, and corrects one of the same record."""
BREACH_ENDS = (FactKind.BREACH_REPORTED, FactKind.BREACH_NOT_REPORTABLE)
_BY_EVIDENCE = (
    (FactKind.BREACH_FOUND,),
    BREACH_ENDS,
    (FactKind.SAR_RECEIVED, FactKind.FOI_RECEIVED),
    (FactKind.CLARIFICATION_ASKED,),
    (FactKind.CLARIFICATION_RECEIVED,),
    (FactKind.ANSWER_EXTENDED, FactKind.EXTENSION_CANCELLED),
    (FactKind.REQUESTER_ANSWERED, FactKind.REQUESTER_WITHDREW, FactKind.REQUEST_REOPENED),
)
"""Their ``evidence`` names the breach or request; within each group a later one corrects."""
OF_A_BREACH_OR_REQUEST = frozenset(kind for group in _BY_EVIDENCE for kind in group)
_UNDOES = {
    FactKind.THRESHOLD_MET: FactKind.THRESHOLD_NOT_MET,
    FactKind.THRESHOLD_NOT_MET: FactKind.THRESHOLD_MET,
    FactKind.SERIOUS_INCIDENT: FactKind.DEATH_WITHOUT_REVIEW,
    FactKind.DEATH_WITHOUT_REVIEW: FactKind.SERIOUS_INCIDENT,
    FactKind.SIN_SENT: FactKind.THRESHOLD_NOT_MET,
    FactKind.CASE_REOPENED: FactKind.CASE_CLOSED,
    FactKind.COPIES_OUTDATED: FactKind.COPIES_SENT,
    FactKind.LCSPR_DROPPED: FactKind.LCSPR_DECIDED,
}
_PACK = frozenset({FactKind.SIGNED_OFF, FactKind.PACK_REHEARSED, *WITH_THE_PANEL})
_AFTER_PUBLICATION = (FactKind.TAKEN_DOWN, FactKind.REPUBLISHED, FactKind.PUBLICATION_ENDED)
_OF_A_RECORD = "rec-"


def leave_out_rehearsals(facts: Iterable[ClockFact]) -> list[ClockFact]:
    """Return a case's facts without those that took the practice receiver for the Panel.

    The order in which they were recorded does not matter, because reports can come late.
    """
    recorded = list(facts)
    rehearsals = [fact for fact in recorded if fact.kind is FactKind.PACK_REHEARSED]
    if not rehearsals:
        return recorded
    real = [fact for fact in recorded if not _is_report_of_any(fact, rehearsals)]
    # A person's note of an acknowledgement counts only if a pack had really left before it.
    sendings = [fact for fact in real if fact.kind in WITH_THE_PANEL and not _is_noted_answer(fact)]
    return [
        fact
        for fact in real
        if not _is_noted_answer(fact)
        or any(sending.recorded_at <= fact.recorded_at for sending in sendings)
    ]


def _is_report_of_any(fact: ClockFact, rehearsals: Iterable[ClockFact]) -> bool:
    """Return whether Lockgate reported the fact of a pack while that pack was being rehearsed."""
    # The id of such a fact holds its pack's id, which is a rehearsal's evidence.
    return fact.kind in WITH_THE_PANEL and any(
        rehearsal.evidence in fact.id and fact.happened_at <= rehearsal.happened_at
        for rehearsal in rehearsals
    )


def _is_noted_answer(fact: ClockFact) -> bool:
    return fact.kind is FactKind.PANEL_RECEIVED and fact.evidence.startswith(_OF_A_RECORD)


def _sent_before(aware: ClockFact, fact: ClockFact) -> bool:
    return fact.kind is FactKind.SIN_SENT and fact.happened_at < aware.happened_at


def find_taken_back(facts: Iterable[ClockFact]) -> set[str]:
    """Return the ids of those facts of a case that were taken back."""
    undone_by: dict[str, list[str]] = {}
    for fact in facts:
        if fact.kind is FactKind.TAKEN_BACK:
            undone_by.setdefault(fact.evidence, []).append(fact.id)

    def is_taken_back(fact_id: str) -> bool:
        return any(not is_taken_back(undoing) for undoing in undone_by.get(fact_id, ()))

    return set(filter(is_taken_back, undone_by))


def drop_taken_back(facts: Iterable[ClockFact]) -> list[ClockFact]:
    """Return one case's facts without those that were taken back, in the order in which they count.

    Steps from elsewhere come first, so that correcting one undoes nothing that was recorded here.
    What a rehearsal reported counts as taken back once the site is live.
    """
    ordered = sorted(leave_out_rehearsals(facts), key=lambda fact: (fact.recorded_at, fact.id))
    taken_back = find_taken_back(ordered)
    elsewhere = [fact for fact in ordered if fact.is_from_elsewhere]
    # Up to 0.6.0 a correction gave every date anew, as a series that replaced the one before.
    elsewhere = [fact for fact in elsewhere if fact.series == elsewhere[-1].series]
    here = [fact for fact in ordered if not fact.is_from_elsewhere]
    return [fact for fact in (*elsewhere, *here) if fact.id not in taken_back]


def _corrects(fact: ClockFact, earlier: ClockFact) -> bool:
    """Return whether a fact that can happen many times is a new date for an earlier one."""
    if fact.evidence.endswith(FURTHER_PACK):
        return earlier.evidence == fact.evidence
    return all(one.evidence.startswith(_OF_A_RECORD) for one in (fact, earlier))


def _takes_over(fact: ClockFact, earlier: ClockFact) -> bool:
    """Whether an earlier fact no longer holds, now that ``fact`` is recorded."""
    if fact.is_from_elsewhere and earlier.is_from_elsewhere:
        return False
    for group in _BY_EVIDENCE:
        if fact.kind in group:
            return earlier.kind in group and earlier.evidence == fact.evidence
    if fact.kind in _EACH:
        same = earlier.kind is fact.kind and earlier.evidence == fact.evidence
        return same and fact.evidence.startswith(_OF_A_RECORD)
    if earlier.kind is fact.kind is FactKind.LCSPR_PUBLISHED:
        return not (fact.evidence or earlier.evidence)  # only a typed day can be corrected
    if earlier.kind is fact.kind:
        return _corrects(fact, earlier) or fact.kind not in _REPEATED
    is_resent = fact.kind is FactKind.SIN_SENT and earlier.kind is FactKind.PANEL_RECEIVED
    is_undone = _UNDOES.get(fact.kind) is earlier.kind
    return is_undone or (is_resent and earlier.recorded_at < fact.recorded_at)


@dataclass(frozen=True, slots=True)
class Timeline:
    """The facts that hold, in the order in which they happened; there may be many of a kind.

    A later awareness starts the clocks anew: what answered the one before does not hold for it,
    nor does the kind of a notification that was sent for it. What was signed, sent or received for
    an earlier notification does not hold for a later one.
    """

    holding: tuple[ClockFact, ...]

    @classmethod
    def of(cls, facts: Iterable[ClockFact]) -> Timeline:
        """The facts that hold among all that were ever recorded."""
        held: list[ClockFact] = []
        for fact in drop_taken_back(facts):
            held = [one for one in held if not _takes_over(fact, one)]
            if fact.kind is FactKind.AWARE and any(_sent_before(fact, one) for one in held):
                held = [one for one in held if one.kind is not FactKind.DEATH_WITHOUT_REVIEW]
            held.append(fact)
        times = cls(tuple(sorted(held, key=lambda one: one.happened_at)))
        times = times.since(FactKind.AWARE, _ANSWERS)
        if times.fact(FactKind.SIN_SENT) is None:
            return cls(tuple(one for one in times.holding if one.kind not in _PACK))
        return times.since(FactKind.SIN_SENT, _PACK - {FactKind.PANEL_RECEIVED})

    def since(self, start: FactKind, kinds: frozenset[FactKind]) -> Timeline:
        """Without the facts of these kinds that happened before ``start`` did."""
        first = self.fact(start)
        return Timeline(
            tuple(
                one
                for one in self.holding
                if not (first and one.kind in kinds and one.happened_at < first.happened_at)
            )
        )

    def first(self, kinds: Collection[FactKind]) -> ClockFact | None:
        """The earliest that holds of any of these kinds; a withdrawal only while it stands."""
        found = (one for one in self.holding if one.kind in kinds)
        return next(
            (one for one in found if one.kind is not FactKind.SIN_WITHDRAWN or self.withdrawal()),
            None,
        )

    def fact(self, kind: FactKind) -> ClockFact | None:
        """The first fact of this kind that holds, if any."""
        return next((fact for fact in self.holding if fact.kind is kind), None)

    def last(self, kinds: Collection[FactKind]) -> ClockFact | None:
        """The latest that holds of any of these kinds."""
        return next((fact for fact in reversed(self.holding) if fact.kind in kinds), None)

    def list_answers(self) -> list[ClockFact]:
        """The facts that would not hold for an awareness that came after them."""
        return [fact for fact in self.holding if fact.kind in _ANSWERS | _PACK]

    def withdrawal(self) -> ClockFact | None:
        """The withdrawal of the notification, unless one was sent again since."""
        gone, sent = self.fact(FactKind.SIN_WITHDRAWN), self.fact(FactKind.SIN_SENT)
        if gone and sent and not sent.is_from_elsewhere and sent.recorded_at > gone.recorded_at:
            return None
        return gone

    def awaits_publication(self) -> bool:
        """Whether the review was never published, or is planned again after a takedown."""
        if not self.fact(FactKind.LCSPR_PUBLISHED):
            return True
        plan, last = self.fact(FactKind.PUBLICATION_PLANNED), self.last(_AFTER_PUBLICATION)
        if not (plan and last and last.kind is FactKind.TAKEN_DOWN):
            return False
        return plan.happened_at > last.happened_at

    def on(self, kind: FactKind) -> date | None:
        """The London date of that fact."""
        fact = self.fact(kind)
        return local_date(fact.happened_at) if fact else None
