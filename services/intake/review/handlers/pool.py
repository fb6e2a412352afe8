"""The Panel keeps its pool of reviewers (regulations 4 and 5). All that is typed here is public."""

from __future__ import annotations

import re
import unicodedata
from dataclasses import replace
from datetime import date

from services.intake.handlers.desk import Desk
from services.intake.log_entries import log_made_again
from services.intake.review.domain.case_records import (
    Field,
    FieldType,
    Values,
    WrongFields,
    check_values,
)
from services.intake.review.domain.national import PoolReviewer
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork

QUESTIONS = (
    Field("name", "Name", missing="Enter the name of the reviewer"),
    Field(
        "expertise",
        "Expertise",
        missing="Enter the expertise of the reviewer",
        hint="For example, neglect and children's social care. Do not give contact details.",
    ),
    Field(
        "effective_from", "First day in the pool", FieldType.DAY, "Enter the first day", ahead=True
    ),
    Field("effective_until", "Last day in the pool", FieldType.DAY, ahead=True),
)
_YEARS = re.compile(r"(?<![\d+])(?:19|20)\d\d\s*(?:-|\N{EN DASH})\s*(?:19|20)\d\d(?!\d)")
_CONTACT = re.compile(r"@|[\[(]at[\])]|\d(?:[\s().\-\N{EN DASH}/]{0,3}\d){6}", re.IGNORECASE)


def add_reviewer(untrusted: Values, *, by: str, uow: UnitOfWork, desk: Desk) -> PoolReviewer:
    """Put somebody in the pool. Raises WrongFields, also for contact details."""
    values = check_values(QUESTIONS, untrusted, desk.clock.now())
    first = date.fromisoformat(values["effective_from"])
    last = date.fromisoformat(values["effective_until"]) if values["effective_until"] else None
    errors = {
        name: "Take out the email address or telephone number. Anybody can read this list"
        for name in ("name", "expertise")
        if _CONTACT.search(_YEARS.sub("", unicodedata.normalize("NFKC", values[name])))
    }
    if last and last < first:
        errors["effective_until"] = "The last day must not be before the first day"
    if any(
        one.effective_from <= (last or date.max) and first <= (one.effective_until or date.max)
        for one in uow.find(PoolReviewer, name=values["name"], removed_at=None)
    ):
        errors["name"] = "This name is in the pool on those days. To change it, remove it first"
    if errors:
        raise WrongFields(errors)
    made = PoolReviewer(
        new_id("pool"), values["name"], values["expertise"], first, last, by, desk.clock.now()
    )
    uow.add(made)
    facts = {"actor": by, "reviewer": made.id, "from": str(first), "until": str(last or "")}
    log_made_again(made.id, "pool-reviewer-added", "", facts, desk.vault)
    return made


def remove_reviewer(reviewer: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Take somebody out of the pool at once; one who is not in it is no error.

    A review that they were appointed to goes on until they are removed from that too.
    """
    for found in uow.find(PoolReviewer, id=reviewer, removed_at=None):
        uow.save(replace(found, removed_at=desk.clock.now()))
        facts = {"actor": by, "reviewer": reviewer}
        log_made_again(f"{reviewer}-removed", "pool-reviewer-removed", "", facts, desk.vault)
