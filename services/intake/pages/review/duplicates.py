"""The page that shows the children of two cases before one is closed as the other's duplicate."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date

from flask import render_template

from services.intake.domain.case_records import Values
from services.intake.domain.deadlines.facts import FactKind
from services.intake.handlers.case_records import Kind, Recording, check_open
from services.intake.handlers.deadlines import timeline
from services.intake.review.handlers.duplicates.protections import COPY, find_missing
from services.intake.review.handlers.duplicates.register_children import (
    is_among,
    join_children,
    list_children_before_copy,
    list_registered_children,
)
from services.intake.review.handlers.start.case_details import (
    CaseDetails,
    PersonDetails,
    describe_person,
    load_case_details,
)
from services.intake.review.handlers.start.referrals import DUPLICATE
from services.intake.review.kinds.handing_over import DUPLICATE_COPY


@dataclass(frozen=True, slots=True)
class _Side:
    """One of the two cases. ``more`` is what its referral says of children beyond their details."""

    case: str
    reference: str
    details: CaseDetails
    more: str
    aware_on: date | None


def needs_comparing(kind: Kind, values: Values, sent: Mapping[str, str]) -> bool:
    """Return whether this form chooses the case that continues, and they were not compared yet."""
    return kind.name in {DUPLICATE, COPY} and sent.get("compared") != values["of"]


def render_comparison(kind: Kind, values: Values, at: Recording) -> str:
    """Return the page. Raises if a duty would be lost, so that she compares nothing in vain.

    ``values`` must have been checked against the form's options, which are the cases that she
    manages.
    """
    check_open(kind, at)
    if DUPLICATE_COPY.check:
        DUPLICATE_COPY.check(values, at)
    other = replace(at, case=values["of"])
    closing = _load_side(at, list_registered_children(at))
    continuing = _load_side(other, list_children_before_copy(at, other))
    return render_template(
        "review/compare_cases.html",
        closing=closing,
        continuing=continuing,
        missing=find_missing(at, other),
        shares_child=any(
            is_among(child, continuing.details.children) for child in closing.details.children
        ),
        back=f"/cases/{at.case}/{DUPLICATE}",
    )


def _load_side(at: Recording, registered: list[PersonDetails]) -> _Side:
    details = load_case_details(at.case, uow=at.uow, desk=at.desk)
    described = set(map(describe_person, details.children))
    more = [line for line in details.children_text.splitlines() if line not in described]
    details = replace(details, children=join_children(details.children, registered))
    aware_on = timeline(at.case, at.uow).on(FactKind.AWARE)
    return _Side(at.case, at.reference, details, "\n".join(more), aware_on)
