"""Which dates and ages of the partnership's own papers stay unasked. No I/O here.

None is ever changed by rule. Those outside the family's story start as kept; all others are open.
A pseudonym that fits nobody on the register starts as kept too.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime

from services.redaction.domain.birth_dates import UNCLEAR, UNCLEAR_IN_PAPER
from services.redaction.domain.decisions import BY_RULES, Covered
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.spans import BY_HAND, BY_SENDER, SPREAD, Category
from shared.domain.calendar import local_date
from shared.text.date_lists import read_dates
from shared.text.dates import PartialDate
from shared.text.sentences import find_sentence

_OF_FAMILY = re.compile(
    r"(?i)\b(?:s?he|him|his|her|(?:grand|step)?(?:mother|father|parent)s?|mum|dad|family|siblings?"
    r"|brother|sister|son|daughter|aunt|uncle|the (?:child(?:ren)?|baby|boy|girl)"
    r"|(?:child|baby|adult) (?-i:[A-Z]{1,2}))\b"
)
_OF_EVENTS = re.compile(
    r"(?i)\b(?:die[ds]|death|killed|funeral|born|birth\w*|anniversary|incident|injur\w+|trial"
    r"|court|hearing|inquest|sentenc\w+|released?|admitted|visit\w*|seen|referr\w+|adopt\w+"
    r"|followed|applied|used|breached|when|after|before)\b"
)
_OF_POLICY = re.compile(
    r"(?i:\b(?:polic(?:y|ies)|guid(?:ance|elines?)|regulations|legislation|framework|protocol"
    r"|research|statistics|census)\b)|\b(?:Act|Bill|Working Together)\b"
)
_IS_ISSUED = re.compile(
    r"(?i)(?:\b(?:published|issued|revised|updated|introduced|amended|into force|dated)"
    r"(?: (?:in|on))? |\(|\w (?-i:[A-Z][\w']*),? )\Z"
)
_ACTS_ON = re.compile(r"(?i)\b(?:under|with|per|using|following|despite)\b")
_INVITES = re.compile(r"(?i)\b(?:meet\w*|invit\w+|reply|let us know)\b")
_PSEUDONYM = re.compile(r"(?:(?:Mrs?|Ms|Miss|Dr)\.? )?[A-Z]")
_REACH = 400


def is_unchosen(mark: Proposal) -> bool:
    """Whether a date or an age has the state that a rule gave it."""
    by_rule = not mark.decided_by and mark.detector not in {BY_HAND, BY_SENDER}
    return mark.category in BY_RULES and by_rule and mark.state is not ProposalState.OPEN


def is_kept_by_rule(mark: Proposal) -> bool:
    """Whether it is a paper's deadline, policy date or pseudonym, about which nobody is asked."""
    return mark.state is ProposalState.REJECTED and not mark.decided_by and bool(mark.decided_at)


def start_paper_dates(
    marks: Sequence[Proposal], text: str, incident: date | None, at: datetime, asked: Covered
) -> list[Proposal]:
    """The marks of a paper that was handed in ``at``. Those in ``asked`` are open in any case."""
    named = Covered(
        (one.start, one.end) for one in marks if one.entry or one.category == Category.PERSON
    )

    def start(mark: Proposal) -> Proposal:
        if (
            mark.category == Category.DATE
            and not asked.touches(mark.start, mark.end)
            and _is_outside_story(mark, text, named, incident, local_date(at))
        ):
            return replace(mark, state=ProposalState.REJECTED, decided_at=at)
        return replace(mark, state=ProposalState.OPEN, decided_at=None)

    def keep_pseudonym(mark: Proposal) -> Proposal:
        is_new = mark.state is ProposalState.OPEN and not (mark.entry or mark.candidates)
        is_guess = mark.detector not in {"register", BY_HAND, *SPREAD}
        if is_new and is_guess and _PSEUDONYM.fullmatch(text, mark.start, mark.end):
            return replace(mark, state=ProposalState.REJECTED, decided_at=at)
        return mark

    marks = [
        replace(mark, label=UNCLEAR_IN_PAPER) if mark.label == UNCLEAR else mark for mark in marks
    ]
    return [start(one) if is_unchosen(one) else keep_pseudonym(one) for one in marks]


def _is_outside_story(
    mark: Proposal, text: str, named: Covered, incident: date | None, today: date
) -> bool:
    """A deadline or an invitation that is still to come, or the date of a policy."""
    # The cells of a row are read as one sentence: one of them may say whose the date is.
    offset = max(0, mark.start - _REACH)
    near = text[offset : mark.end + _REACH].replace("\t", " ")
    first, last = find_sentence(near, mark.start - offset, mark.end - offset, _REACH)
    first, last = first + offset, last + offset
    sentence, dates = text[first:last], [x.read for x in read_dates(text[mark.start : mark.end])]
    if not dates or _OF_EVENTS.search(sentence):
        return False
    if incident and any((one.month, one.day) == (incident.month, incident.day) for one in dates):
        return False
    is_personal = named.touches(first, last) or _OF_FAMILY.search(sentence)
    if all(_is_ahead(one, today) for one in dates):
        return not is_personal or bool(_INVITES.search(sentence))
    policy, lead = _OF_POLICY.search(sentence), _IS_ISSUED.search(text, first, mark.start)
    if is_personal or not (policy and lead) or _ACTS_ON.search(sentence, 0, policy.start()):
        return False
    # Guidance is also "issued" to a parent, on a day.
    return not any(one.day for one in dates) or lead[0].startswith(("published", "into force"))


def _is_ahead(read: PartialDate, today: date) -> bool:
    return (read.year, read.month, read.day) > (today.year, today.month, today.day)
