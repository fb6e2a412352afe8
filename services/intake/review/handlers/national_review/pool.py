"""The Panel keeps its pool of reviewers (regulations 4 and 5).

An entry is public once it has passed the check of every case. Nobody is told which case holds one
back, or for which words.
"""

import re
import unicodedata
from dataclasses import replace
from datetime import date

from services.intake.domain.case_records import (
    Field,
    FieldType,
    Values,
    WrongFields,
    check_values,
)
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.national import PoolReviewer
from services.intake.domain.register_people import RegisterNote
from services.intake.domain.text_checks import SecretsNote, TextCheck
from services.intake.handlers import text_checks
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.handlers.national import list_reviewers, seal_reviewer
from services.intake.log_entries import log_made_again
from shared.domain.ids import new_id
from shared.domain.typed_text import POOL_ENTRY, POOL_NAME
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory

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
        name: "Remove the email address or telephone number. Anybody can read this list"
        for name in ("name", "expertise")
        if _CONTACT.search(_YEARS.sub("", unicodedata.normalize("NFKC", values[name])))
    }
    if last and last < first:
        errors["effective_until"] = "The last day must not be before the first day"
    if any(
        one.effective_from <= (last or date.max) and first <= (one.effective_until or date.max)
        for one in list_reviewers(uow, desk)
        if one.name == values["name"] and not one.removed_at
    ):
        errors["name"] = "This name is in the pool on those days. To change it, remove it first"
    if errors:
        raise WrongFields(errors)
    made = PoolReviewer(
        new_id("pool"), values["name"], values["expertise"], first, last, by, desk.clock.now()
    )
    uow.add(seal_reviewer(made, desk))
    _submit(made, _find_cases(uow), uow, desk, shown=False)
    facts = {"actor": by, "reviewer": made.id, "from": str(first), "until": str(last or "")}
    log_made_again(made.id, "pool-reviewer-added", "", facts, desk.vault)
    return made


def remove_reviewer(reviewer: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Take somebody out of the pool at once; one who is not in it is no error.

    A review that they were appointed to goes on until they are removed from that too.
    """
    for found in uow.find(PoolReviewer, id=reviewer, removed_at=None):
        kept = seal_reviewer(_hide_words(found), desk) if reviewer in find_unlisted(uow) else found
        uow.save(replace(kept, removed_at=desk.clock.now()))
        for check in uow.find(TextCheck, record=reviewer):
            uow.remove(TextCheck, check.id)
        facts = {"actor": by, "reviewer": reviewer}
        log_made_again(f"{reviewer}-removed", "pool-reviewer-removed", "", facts, desk.vault)


def find_unlisted(uow: UnitOfWork) -> dict[str, str]:
    """By id, why an entry is kept off the public list: ``checking`` or ``held``."""
    unlisted = {one.id: "checking" for one in uow.find(PoolReviewer, sealed=None)}
    for check in uow.find(TextCheck, typed=(POOL_NAME.name, POOL_ENTRY.name)):
        if check.found:
            unlisted[check.record] = "held"
        elif not check.clear and uow.get(Case, check.case).state is CaseState.OPEN:
            unlisted.setdefault(check.record, "checking")
    return unlisted


def list_entries(person: str, uow: UnitOfWork, desk: Desk) -> list[PoolReviewer]:
    """The pool for one of the secretariat, who reads an unlisted entry only if they wrote it."""
    unlisted = find_unlisted(uow)
    return [
        _hide_words(one) if one.id in unlisted and one.added_by != person else one
        for one in list_reviewers(uow, desk)
    ]


def _hide_words(reviewer: PoolReviewer) -> PoolReviewer:
    return replace(reviewer, name="Name not shown", expertise="")


def check_pool(units: UnitOfWorkFactory, desk: Desk) -> None:
    """Check each entry against the cases that came after it, and seal one stored in clear.

    An entry that holds words of a destroyed case is removed, and its words with it.
    """
    with units() as uow:
        for check in uow.find(TextCheck, typed=(POOL_NAME.name, POOL_ENTRY.name)):
            if check.found and uow.get(Case, check.case).state is CaseState.DESTROYED:
                remove_reviewer(check.record, by=SERVICE, uow=uow, desk=desk)
        uow.commit()
        reviewers = list_reviewers(uow, desk)
        cases = _find_cases(uow) if reviewers else []
        begun = uow.tally(TextCheck, ("record", "case"), typed=POOL_ENTRY.name)
    for one in reviewers:
        missing = [case for case in cases if not one.removed_at and (one.id, case) not in begun]
        if missing or not one.sealed:
            with units() as uow:
                uow.save(seal_reviewer(one, desk))
                _submit(one, missing, uow, desk, shown=bool(one.sealed))
                uow.commit()


def _find_cases(uow: UnitOfWork) -> list[str]:
    """The open cases that have a register or secrets."""
    known = {case for note in (RegisterNote, SecretsNote) for (case,) in uow.tally(note, ("id",))}
    return [case for (case,) in uow.tally(Case, ("id",), state=CaseState.OPEN) if case in known]


def _submit(
    reviewer: PoolReviewer, cases: list[str], uow: UnitOfWork, desk: Desk, *, shown: bool
) -> None:
    for case in cases:
        for typed, text in ((POOL_NAME, reviewer.name), (POOL_ENTRY, reviewer.expertise)):
            text_checks.submit_text(
                typed, case, reviewer.id, text, by=SERVICE, uow=uow, desk=desk, shown=shown
            )
