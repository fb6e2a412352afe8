"""What the pages and the API of retention work with, and the forms that both take."""

import json
from collections.abc import Callable, Collection
from dataclasses import dataclass, field
from datetime import date, datetime
from zoneinfo import ZoneInfo

from services.storage.domain.key_sets import case_of, is_sources, sources_of
from services.storage.domain.records import (
    CaseDestruction,
    CaseEnd,
    CaseFact,
    CaseKey,
    DestructionState,
    KeyState,
    LogLeaf,
)
from services.storage.domain.retention import (
    HOLD_REASONS,
    LIFT_REASONS,
    PARTS,
    Retention,
    Rules,
    check_end,
    check_end_follows,
)
from services.storage.handlers.retention import lifecycle as retention
from services.storage.sealing.custody import Step, no_step
from services.storage.sealing.vault import StorageVault
from services.storage.transparency.destruction_certificate import entry_of, read_last_expiry
from shared.domain.access.policy import Target
from shared.domain.errors import Conflict, Invalid, Unavailable
from shared.ports.case_holds import CaseStanding, FindStanding
from shared.ports.unit_of_work import UnitOfWork

_LONDON = ZoneInfo("Europe/London")


@dataclass(frozen=True, slots=True)
class Hold:
    """Who set the legal hold, when and why (a code)."""

    actor: str
    reason: str
    at: datetime


@dataclass(frozen=True, slots=True)
class CaseView:
    """Everything a page says of one case; ``away`` are keyring copies still to be erased.

    ``entry`` is the log's entry of its destruction, once that is beyond recall; ``sources`` the
    destruction of its source documents alone, ``sources_kept`` whether there are any.
    """

    case: str
    reference: str
    retention: Retention
    ended: CaseEnd | None
    hold: Hold | None
    destruction: CaseDestruction | None
    destroyed: bool
    away: tuple[str, ...]
    entry: LogLeaf | None
    sources: CaseDestruction | None = None
    sources_kept: bool = False

    @property
    def proposed(self) -> CaseDestruction | None:
        """The proposal to destroy the case that waits for a second person."""
        return _waiting(self.destruction)

    @property
    def sources_proposed(self) -> CaseDestruction | None:
        """The same for its source documents alone."""
        return _waiting(self.sources)

    @property
    def sources_state(self) -> str:
        """As ``state``, for the source documents alone."""
        return _standing(self.sources)

    @property
    def final_on(self) -> date | None:
        """The day on which the last snapshot with the case's keys expires, by its certificate."""
        return _find_last_expiry(self.destruction)

    @property
    def sources_final_on(self) -> date | None:
        """The same for its source documents alone."""
        return _find_last_expiry(self.sources)

    @property
    def entry_index(self) -> int | None:
        """The number of that entry."""
        return int(self.entry.id) if self.entry else None

    @property
    def state(self) -> str:
        """``kept``, ``proposed``, ``confirmed``, ``destroying`` or ``destroyed``."""
        one = self.destruction
        if self.destroyed and (one is None or one.state is not DestructionState.DESTROYED):
            return "destroying" if self.entry and _deciding(self.entry) else "destroyed"
        return _standing(one)


@dataclass(frozen=True, slots=True)
class RetentionDesk:
    """What page, API and timer work with. ``step`` names points where tests end the process."""

    vault: StorageVault
    rules: Rules
    find_standing: FindStanding
    step: Step = no_step
    _away: dict[str, tuple[str, ...]] = field(default_factory=dict)

    def target(self, case: str) -> Target:
        """What is asked about; raises Invalid ``case-fact-missing``."""
        self.vault.turns.read(lambda uow: uow.get(CaseFact, case))
        return Target(case=case)

    def cases(self, may: Callable[[str], bool]) -> list[CaseView]:
        """Every case that ``may`` allows, by reference."""

        def work(uow: UnitOfWork) -> list[CaseView]:
            found = uow.find(CaseFact, order_by="reference")
            return [self._view(fact, uow) for fact in found if may(fact.id)]

        return self.vault.turns.read(work)

    def case(self, case: str) -> CaseView:
        """One case; raises Invalid ``case-fact-missing``."""
        return self.vault.turns.read(lambda uow: self._view(uow.get(CaseFact, case), uow))

    def is_destroyed(self, case: str) -> bool:
        """Whether a case's keys are gone, or going."""
        gone = (KeyState.DESTROYING, KeyState.DESTROYED)
        return self.vault.turns.read(lambda uow: uow.count(CaseKey, id=case, state=gone)) > 0

    def record_end(self, case: str, event: str, ended_on: date, actor: str) -> None:
        """Record how and when a case ended; raises as ``check_end`` and ``check_end_follows``."""
        end, today = CaseEnd(case, event, ended_on, actor), self.today()
        check_end(end, today)
        check_end_follows(end, self.find_standing(case))
        self.vault.turns.write(
            lambda uow: retention.record_end(end, today, uow=uow, log=self.vault.on_log)
        )

    def take_back_end(self, case: str, reason: str, actor: str) -> None:
        """Take back the end that a person recorded; see ``retention.take_back_end``."""
        on_log = self.vault.on_log
        self.vault.turns.write(
            lambda uow: retention.take_back_end(case, reason, actor, uow=uow, log=on_log)
        )

    def hold(self, case: str, reason: str, actor: str, *, held: bool) -> None:
        """Set or lift a legal hold; raises Invalid ``hold-reason``, and as the vault does."""
        if reason not in (HOLD_REASONS if held else LIFT_REASONS):
            raise Invalid("hold-reason", "Choose a reason from the list.")
        self.vault.hold_case(case, actor, held=held, reason=reason)
        self.vault.turns.write(lambda uow: retention.stop(case, uow=uow, log=self.vault.on_log))

    def propose(
        self, case: str, reason: str, actor: str, part: str = "case", answered: Collection[str] = ()
    ) -> None:
        """Propose to destroy a part of a case, one of ``PARTS``; see ``retention.propose``."""
        on_log, clock, today = self.vault.on_log, self.vault.clock, self.today()
        key_set = _part(case, part)
        answers = retention.Answers(self.find_standing(case), answered)
        self.vault.turns.write(
            lambda uow: retention.propose(
                key_set, reason, actor, answers, self.rules, today, uow=uow, log=on_log, clock=clock
            )
        )

    def find_obstacle(self, proposal: CaseDestruction, now: CaseStanding) -> str:
        """Return why a waiting proposal cannot be confirmed; see ``retention.find_obstacle``."""
        return self.vault.turns.read(
            lambda uow: retention.find_obstacle(proposal, now, self.rules, self.today(), uow=uow)
        )

    def withdraw(self, case: str, proposal: str, actor: str) -> None:
        """Take a proposal back, or turn it down; see ``retention.withdraw``."""
        on_log = self.vault.on_log
        self.vault.turns.write(
            lambda uow: retention.withdraw(case, proposal, actor, uow=uow, log=on_log)
        )

    def confirm(
        self, case: str, proposal: str, reference: str, actor: str, answered: Collection[str] = ()
    ) -> None:
        """Confirm as the second person, who typed the case's reference, and destroy it.

        Raises Invalid ``destruction-reference``, and as ``retention.confirm`` does. Once it is
        confirmed, whatever does not answer is tried again each minute.
        """
        if reference.strip() != self.case(case).reference:
            raise Invalid("destruction-reference", "Type the reference of this case exactly.")
        on_log, clock, today = self.vault.on_log, self.vault.clock, self.today()
        answers = retention.Answers(self.find_standing(case), answered)
        key_set = self.vault.turns.write(
            lambda uow: retention.confirm(
                case, proposal, actor, answers, self.rules, today, uow=uow, log=on_log, clock=clock
            )
        )
        self.step("confirm:recorded")
        try:
            self._advance(self.vault.turns.read(lambda uow: uow.get(CaseDestruction, key_set)))
        except Unavailable:
            return  # the timer goes on with it, and reports what does not answer

    def finish(self) -> None:
        """Go on with every confirmed destruction; raises Unavailable after having tried all."""
        missing: Unavailable | None = None
        for one in self.vault.turns.read(lambda uow: retention.unfinished(uow=uow)):
            try:
                self._advance(one)
            except Unavailable as error:
                missing = error
        if missing:
            raise missing

    def certificate(self, case: str, part: str = "case") -> bytes:
        """The signed certificate; raises Invalid ``certificate-missing`` before the end."""
        key_set = _part(case, part)
        found = self.vault.turns.read(lambda uow: uow.find(CaseDestruction, id=key_set))
        if not found or not found[0].certificate:
            raise Invalid("certificate-missing", "There is no destruction certificate.")
        return found[0].certificate

    def today(self) -> date:
        """The day in England."""
        return self.vault.clock.now().astimezone(_LONDON).date()

    def _advance(self, one: CaseDestruction) -> None:
        case, on_log = case_of(one.id), self.vault.on_log
        if self._must_not_begin(one):
            return
        destroy = self.vault.destroy_sources if is_sources(one.id) else self.vault.destroy_case
        try:
            self._away[one.id] = destroy(case, one.proposed_by, one.confirmed_by)
        except Conflict as error:
            if error.code != "case-held":
                raise
            self.vault.turns.write(lambda uow: retention.stop(case, uow=uow, log=on_log))
            return
        self.step("confirm:erased")
        self.vault.turns.write(lambda uow: retention.settle(one.id, uow=uow, log=on_log))
        self.step("confirm:settled")

    def _must_not_begin(self, destruction: CaseDestruction) -> bool:
        """Ask intake once more before the keys go. Once they are going, nothing can stop it."""
        key_set, on_log = destruction.id, self.vault.on_log
        if (
            self.vault.turns.read(lambda uow: uow.get(CaseKey, key_set)).state
            is not KeyState.ACTIVE
        ):
            return False
        now = self.find_standing(case_of(key_set))
        is_stopped = self.vault.turns.write(
            lambda uow: retention.stop_if_held(key_set, now, uow=uow, log=on_log)
        )
        return is_stopped or retention.awaits_takedown(key_set, now)

    def _view(self, fact: CaseFact, uow: UnitOfWork) -> CaseView:
        keys = uow.find(CaseKey, id=fact.id)
        ends = uow.find(CaseEnd, id=fact.id)
        sources = sources_of(fact.id)
        destructions = {one.id: one for one in uow.find(CaseDestruction, id=[fact.id, sources])}
        destroyed = bool(keys and keys[0].state is not KeyState.ACTIVE)
        return CaseView(
            case=fact.id,
            reference=fact.reference,
            retention=retention.standing(fact.id, self.rules, self.today(), uow=uow),
            ended=ends[0] if ends else None,
            hold=_hold(fact.id, uow) if keys and keys[0].held else None,
            destruction=destructions.get(fact.id),
            destroyed=destroyed,
            away=(*self._away.get(fact.id, ()), *self._away.get(sources, ())),
            entry=entry_of(fact.id, uow=uow) if destroyed else None,
            sources=destructions.get(sources),
            sources_kept=bool(uow.find(CaseKey, id=sources, state=KeyState.ACTIVE)),
        )


def _part(case: str, part: str) -> str:
    """The key set of a part; raises Invalid ``destruction-part``."""
    if part not in PARTS:
        raise Invalid("destruction-part", "Choose what to destroy.")
    return sources_of(case) if part == "sources" else case


def _waiting(one: CaseDestruction | None) -> CaseDestruction | None:
    return one if one and one.state is DestructionState.PROPOSED else None


def _standing(one: CaseDestruction | None) -> str:
    return "kept" if one is None or one.state is DestructionState.WITHDRAWN else str(one.state)


def _deciding(entry: LogLeaf) -> bool:
    return entry.entry_kind == "case-key.destroying"


def _hold(case: str, uow: UnitOfWork) -> Hold | None:
    found = uow.find(
        LogLeaf, case=case, entry_kind="case.held", order_by="id", descending=True, limit=1
    )
    if not found:
        return None
    return Hold(found[0].actor, json.loads(found[0].body)["facts"].get("reason", ""), found[0].at)


def _find_last_expiry(destruction: CaseDestruction | None) -> date | None:
    if destruction is None or not destruction.certificate:
        return None
    return read_last_expiry(destruction.certificate)
