"""A new case and its reference, made once for each idempotency key."""

from dataclasses import replace

from services.intake.domain.cases import (
    EXACT_DATES_BY_DEFAULT,
    Case,
    Guidance,
    YearCount,
    check_key,
    hash_key,
)
from services.intake.handlers.desk import Desk
from shared.domain.errors import Unavailable
from shared.domain.ids import NATIONAL, new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry


def found_or_opened(
    guidance: Guidance,
    idempotency_key: str,
    *,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    national: bool = False,
    exact_dates: bool = EXACT_DATES_BY_DEFAULT,
) -> tuple[Case, bool]:
    """The case of this person's key, and whether it is new. Nobody manages a new one yet.

    The case's key exists before the case does. Raises Invalid ``idempotency-key``, and Unavailable
    while the key cannot be kept.
    """
    check_key(idempotency_key)
    case_id, hashed = new_id("case"), hash_key(idempotency_key)
    either = (hashed, idempotency_key)  # an earlier release's is hashed soon after the upgrade
    known = uow.find(Case, opened_by=by, idempotency_key=either)
    if not known:
        uow.commit()  # a transaction that waited for the vault would lose every race
        _make_key(case_id, desk)
        known = uow.find(Case, opened_by=by, idempotency_key=either)
    if known:
        return known[0], False
    year = str(desk.today().year)
    case = Case(
        id=case_id,
        reference=_next_reference(f"{NATIONAL}-{year}" if national else year, uow),
        opened_at=desk.clock.now(),
        opened_by=by,
        guidance_version=guidance,
        rule_set=guidance.rule_set,
        idempotency_key=hashed,
    )
    uow.add(case)
    desk.vault.log(
        LogEntry(
            f"open-{case_id}",
            "case-opened",
            case_id,
            {"actor": by, "reference": case.reference, "guidance": guidance.value},
        )
    )
    uow.emit("case.opened", case=case_id, aggregate=case_id, body={"reference": case.reference})
    # A national review counts days, whatever its linked cases do.
    if exact_dates and not national:
        uow.emit("exact-dates.chosen", case=case_id, aggregate=case_id, body={})
    return case, True


def _make_key(case: str, desk: Desk) -> None:
    """Every copy of the keyring must accept it. The law's clocks do not wait for that."""
    try:
        desk.vault.create_case(case)
    except Unavailable as error:
        raise Unavailable(
            error.code,
            "The case has not been opened, because Lockgate cannot store its key safely. "
            "Any deadline still runs, including the one to notify the Panel. Tell your system "
            "administrator now. If something is due or urgent, do it without Lockgate.",
            **error.facts,
        ) from error


def _next_reference(year: str, uow: UnitOfWork) -> str:
    known = uow.find(YearCount, id=year)
    if not known:
        first = YearCount(year, 1)
        uow.add(first)
        return first.reference
    uow.save(replace(known[0], opened=known[0].opened + 1))
    return replace(known[0], opened=known[0].opened + 1).reference
