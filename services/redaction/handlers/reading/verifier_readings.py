"""The verifier's one reading of a file's scanned pages, sealed, and what only it finds there.

It is one object beside the item's reading, of the same kind and under the same key, with the pixels
that were read. No row refers to it: it is there or is made, so an attempt that dies loses nothing.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from secrets import token_hex

from services.redaction.domain import reading as read
from services.redaction.domain.decisions import proposed, span_of
from services.redaction.domain.reading import EditionKind, Reading
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    Region,
    Spot,
    SpotState,
)
from services.redaction.domain.register import Register
from services.redaction.domain.spans import Detect
from services.redaction.editions.pixels import Region as Box
from services.redaction.engine.kept_values import list_kept, select_registered
from services.redaction.engine.resolution import choose_dpi
from services.redaction.engine.shown_pages import (
    ShownPages,
    extract_readings,
    list_scanned_pages,
    share_shown_pages,
    show_page,
)
from services.redaction.engine.verifier_finds import find_missed
from services.redaction.handlers.documents.reviews import reading_context, source_context
from services.redaction.handlers.documents.stored_register import CaseSecrets, open_register
from services.redaction.handlers.reading.copies import list_printed_files
from services.redaction.handlers.reading.sealed_caches import ignore_damaged_cache
from services.redaction.readers.host.client import render_pages
from shared.domain.errors import Invalid
from shared.ports.sandbox import Sandbox
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault

_FORM = 2
"""Raised when pages are shown or read otherwise, so that what is sealed is made again."""


@dataclass(frozen=True, slots=True)
class VerifierReadings:
    """Gives the verifier's reading of an item's pages, drawn at ``dpi``, and makes it if need be.

    Raises Invalid for a file that cannot be drawn, and what ``ask_verifier`` raises.
    """

    units: UnitOfWorkFactory
    vault: Vault
    sandbox: Sandbox
    dpi: int
    _service: object = field(default_factory=object, init=False)  # two in a process share no pages

    def list_readings(
        self,
        item: Item,
        reading: Reading,
        actor: Actor,
        digest: str | None = None,
        beside: Sequence[Item] = (),
    ) -> dict[int, str]:
        """By page; none for a file that has not been shown as pixels and need not be.

        An identical file of the case, known by its ``digest``, lends its own. So does one of those
        ``beside`` it, which are identical and not stored yet. A file comes with its digest when
        it arrives: its typed pages are then read too, so that nobody waits for that after approval.
        """
        if digest and reading.edition is not EditionKind.TEXT:
            self._seal_typed_pages(item, reading, actor)
        if not list_scanned_pages(reading):
            return {}
        if self._is_sealed(self._name(item)) or (
            digest and self._copy_from_twin(item, digest, beside, actor)
        ):
            return extract_readings(self.vault.open(self._name(item), reading_context(item), actor))
        if reading.edition is EditionKind.TEXT:
            return {}
        return self.open_pages(item, reading, actor).list_readings()

    def open_pages(self, item: Item, reading: Reading, actor: Actor) -> ShownPages:
        """The pages with their readings, shared with whoever builds from them at the same time."""
        shown = share_shown_pages((self._service, item.case, self._name(item)))
        numbers = tuple(page.number for page in list_scanned_pages(reading))
        if not numbers:
            return shown
        with shown.lock:
            if self._is_sealed(self._name(item)):
                sealed = self.vault.open(self._name(item), reading_context(item), actor)
                if numbers[0] not in shown:
                    shown.load(sealed)
                return shown
            source = self.vault.open(item.object, source_context(item), actor)
            shown.sample_key = token_hex()
            shown.draw_and_read(
                reading, render_pages(self.sandbox, source, choose_dpi(reading, self.dpi), numbers)
            )
            self.vault.seal(self._name(item), reading_context(item), shown.dump(), actor)
        return shown

    def open_all_pages(self, item: Item, reading: Reading, actor: Actor) -> ShownPages:
        """``open_pages`` with the typed pages too.

        Where what is sealed of them is damaged, they are left out, and the caller draws them.
        """
        shown = self.open_pages(item, reading, actor)
        with shown.lock:
            if typed := self._seal_typed_pages(item, reading, actor):
                with ignore_damaged_cache(item):
                    sealed = self.vault.open(self._name_typed(item), reading_context(item), actor)
                    if min(typed) not in shown:
                        shown.load(sealed)
        return shown

    def _seal_typed_pages(self, item: Item, reading: Reading, actor: Actor) -> list[int]:
        """Have the typed pages without pictures drawn, read and sealed; gives their numbers."""
        scanned = {page.number for page in list_scanned_pages(reading)}
        typed = {page.number: page for page in reading.pages if page.number not in scanned}
        if typed and not self._is_sealed(self._name_typed(item)):
            own, dpi = ShownPages(), choose_dpi(reading, self.dpi)
            source = self.vault.open(item.object, source_context(item), actor)
            for one in render_pages(self.sandbox, source, dpi, tuple(typed)):
                if one.number in typed:
                    own.add(show_page(one, typed[one.number], reading))
            own.sample_key = token_hex()
            own.read(list(typed), models=False, reading=reading)
            self.vault.seal(self._name_typed(item), reading_context(item), own.dump(), actor)
        return list(typed)

    def _copy_from_twin(
        self, item: Item, digest: str, beside: Sequence[Item], actor: Actor
    ) -> bool:
        with self.units() as uow:
            twins = [one for one, _ in list_printed_files(item.case, uow, digest=digest)]
        own = self.vault.describe(item.reading).sha256
        for twin in (*beside, *twins):
            if (
                self._is_sealed(self._name(twin))
                and self.vault.describe(twin.reading).sha256 == own
            ):
                sealed = self.vault.open(self._name(twin), reading_context(twin), actor)
                self.vault.seal(self._name(item), reading_context(item), sealed.chunks(), actor)
                return True
        return False

    def _is_sealed(self, name: str) -> bool:
        try:
            self.vault.describe(name)
        except Invalid as refusal:
            if refusal.code != "object-missing":
                raise
            return False
        return True

    def _name(self, item: Item) -> str:
        return f"{item.reading}.verifier{_FORM}-{self.dpi}"

    def _name_typed(self, item: Item) -> str:
        return f"{self._name(item)}.typed"


def list_kept_as_read(text: str, marks: Sequence[Proposal], register: Register) -> list[Proposal]:
    """The kept marks that nobody took for a registered value, and so one person could keep."""
    kept = list_kept(marks)
    registered = select_registered(text, kept, register)
    return [one for one in kept if one.id not in registered]


def propose_missed(
    item: Item,
    reading: Reading,
    readings: Mapping[int, str],
    marks: Sequence[Proposal],
    secrets: CaseSecrets,
    detect: Detect | None = None,
    boxes: Sequence[Region] = (),
) -> tuple[list[Proposal], list[Spot]]:
    """Open proposals and spots for what the verifier read and neither marks nor boxes hide."""
    if not readings:
        return [], []
    covers = [Box(one.page, one.x0, one.y0, one.x1, one.y1) for one in boxes]
    shown = {one.id for one in list_kept_as_read(reading.text, marks, secrets.register)}
    spans = [span_of(one) for one in marks if one.id not in shown]
    found = find_missed(reading, readings, spans, secrets.register, detect, covers)
    spots = {one.id: one for one in (_make_spot(item, spot) for spot in found.spots)}
    return proposed(item, reading.text, found.spans, secrets.salt), list(spots.values())


def add_missed(
    item: Item,
    reading: Reading,
    readings: Mapping[int, str],
    uow: UnitOfWork,
    vault: Vault,
    actor: Actor,
) -> None:
    """Add those of a file that was decided before the verifier had read it."""
    secrets = open_register(uow.get(CaseRegister, item.case), vault, actor)
    marks, boxes = uow.find(Proposal, item=item.id), uow.find(Region, item=item.id)
    proposals, spots = propose_missed(item, reading, readings, marks, secrets, boxes=boxes)
    known = {one.id for one in marks}
    uow.add_all([one for one in proposals if one.id not in known])
    add_new_spots(spots, uow)


def add_new_spots(spots: Iterable[Spot], uow: UnitOfWork) -> list[Spot]:
    """Store the spots that are not stored yet, and give those."""
    new = [one for one in spots if not uow.count(Spot, id=one.id)]
    uow.add_all(new)
    return new


def _make_spot(item: Item, found: read.Spot) -> Spot:
    """Its id follows its place, so that finding it twice is once."""
    edges = found.x0, found.y0, found.x1, found.y1
    place = "-".join(str(round(number)) for number in (found.page, *edges))
    return Spot(
        f"{item.id}.at{place}", item.id, item.document, item.case, found.page, *edges,
        str(found.kind), SpotState.OPEN, "", None,
    )  # fmt: skip
