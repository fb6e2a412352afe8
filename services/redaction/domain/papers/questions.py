"""What the second reader is asked about one of the partnership's own papers. No I/O here."""

import re
from collections.abc import Sequence

from services.redaction.domain.papers.days import name_key_day
from services.redaction.domain.ranges import Covered
from services.redaction.domain.recipients.policy import date_style
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import DateStyle, Register
from services.redaction.domain.second_reading.residual import Risk, RiskKind, make_risk
from services.redaction.domain.spans import Category
from shared.domain.copies.audience import Audience, AudienceKind

RARE_FACTS = RiskKind.COMBINATION
"""The kind of the one question about all of a paper's rare facts."""
_OF_RARE_FACTS = frozenset(
    {
        RiskKind.COMBINATION,
        RiskKind.EVENT,
        RiskKind.QUOTE,
        RiskKind.RELATIONSHIP,
        RiskKind.SIBLINGS,
        RiskKind.TRAIT_KEPT,
    }
)
_FINER_THAN_MONTHS = re.compile(r"\b(?:hour|day|week|fortnight|birthday)")
_DATES = frozenset({Category.DATE, Category.DATE_OF_BIRTH})


def ask_about_paper(
    item: str,
    text: str,
    marks: Sequence[Proposal],
    risks: Sequence[Risk],
    audience: Audience,
    register: Register,
    left_aside: Covered,
) -> list[Risk]:
    """Return the ``risks`` that would be asked about a record, as they are asked about a paper.

    Its rare facts are one question, and only for the public: a relative knows them. Nothing is
    asked about what is ``left_aside``.
    """
    questions = [
        risk
        for risk in risks
        if risk.kind not in _OF_RARE_FACTS and not _is_about_months_of_age(risk, text)
    ]
    facts = [place for risk in risks if risk.kind in _OF_RARE_FACTS for place in risk.places]
    if facts and audience.kind is AudienceKind.PUBLIC:
        questions.append(make_risk(item, RARE_FACTS, facts))

    # Such a day cannot be passed, but it may have been before the register had it.
    key_days = [
        (mark.start, mark.end)
        for mark in marks
        if mark.state is ProposalState.REJECTED and mark.category in _DATES
        if not mark.entry and not left_aside.touches(mark.start, mark.end)
        if name_key_day(text[mark.start : mark.end], register)
    ]
    if key_days and date_style(audience, register) is not DateStyle.EXACT:
        questions.append(make_risk(item, RiskKind.MUST_CHANGE, key_days))
    return questions


def _is_about_months_of_age(risk: Risk, text: str) -> bool:
    """Return whether it asks about an age in whole months, which gives no day of birth away."""
    if risk.kind is not RiskKind.BIRTH_DATE:
        return False
    words = " ".join(text[start:end] for start, end in risk.places).lower()
    return "month" in words and not _FINER_THAN_MONTHS.search(words)
