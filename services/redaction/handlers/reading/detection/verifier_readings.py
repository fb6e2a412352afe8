"""The verifier's one reading of a file's scans and grounds, sealed, and what only it finds there.

Each is an object beside the item's reading, of the same kind and under the same key, with the
pixels that were read. No row refers to it: it is there or is made, so a failed attempt loses
nothing.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache, partial
from secrets import token_hex

from services.redaction.domain.marks.decisions import proposed, span_of
from services.redaction.domain.reading import model as read
from services.redaction.domain.reading.model import EditionKind, Reading
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    Region,
    Spot,
    SpotState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Detect
from services.redaction.editions.pages.built_pages import hash_inputs
from services.redaction.editions.pages.drawing.pixels import Region as Box
from services.redaction.engine.copies.kept_values import list_kept, select_registered
from services.redaction.engine.copies.resolution import choose_dpi
from services.redaction.engine.detection.verifier_finds import find_missed
from services.redaction.engine.proving.grounds import Grounds, list_typed_pages
from services.redaction.engine.proving.shown_pages import (
    ShownPages,
    extract_readings,
    list_scanned_pages,
    share_shown_pages,
)
from services.redaction.handlers.documents.register.stored_register import (
    CaseSecrets,
    open_register,
)
from services.redaction.handlers.documents.reviews import reading_context, source_context
from services.redaction.handlers.reading.repeats.repeated_pages import list_printed_files
from services.redaction.handlers.reading.safeguards import NONE_REQUIRED, Safeguards
from services.redaction.handlers.reading.sealed_caches import ignore_damaged_cache
from services.redaction.readers.host.client import render_pages
from shared.domain.errors import Invalid
from shared.domain.safeguards import Safeguard
from shared.ports.sandbox import Sandbox
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault

_FORM = 2
"""Raised when pages are shown or read otherwise, so that what is sealed is made again."""
_FORM_OF_GROUNDS = 1


@dataclass(frozen=True, slots=True)
class VerifierReadings:
    """Gives the verifier's reading of an item's pages, drawn at ``dpi``, and makes it if need be.

    Raises Invalid for a file that cannot be drawn, SafeguardMissing for a reading that would
    be made without tesseract, and what ``ask_verifier`` raises.
    """

    units: UnitOfWorkFactory
    vault: Vault
    sandbox: Sandbox
    dpi: int
    safeguards: Safeguards = NONE_REQUIRED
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
        is_paged = reading.edition is not EditionKind.TEXT
        twins = cache(partial(self._find_twins, item, digest, beside))
        grounds = None
        if list_typed_pages(reading) and (
            self._obtain(item, self._name_grounds, twins, actor) or is_paged
        ):
            grounds = self.open_grounds(item, reading, actor)
        readings = grounds.list_readings() if grounds else {}

        whole = [page.number for page in reading.pages if page.number not in (grounds or ())]
        scanned, typed = _sort_pages(reading, whole)
        if digest and is_paged:
            self._seal_typed_pages(item, reading, typed, actor)
        if typed and self._is_sealed(typed_name := self._name_typed(item, reading, typed)):
            with ignore_damaged_cache(item):
                sealed = self.vault.open(typed_name, reading_context(item), actor)
                readings = extract_readings(sealed) | readings
        if not scanned:
            return readings
        name = partial(self._name_scans, reading=reading, numbers=scanned)
        if self._obtain(item, name, twins, actor):
            sealed = self.vault.open(name(item), reading_context(item), actor)
            return readings | extract_readings(sealed)
        if is_paged:
            readings |= self._open_scans(item, reading, scanned, actor).list_readings()
        return readings

    def open_pages(self, item: Item, reading: Reading, actor: Actor) -> ShownPages:
        """The pages with their readings, shared with whoever builds from them at the same time."""
        numbers = [page.number for page in list_scanned_pages(reading)]
        return self._open_scans(item, reading, numbers, actor)

    def open_all_pages(
        self, item: Item, reading: Reading, actor: Actor, numbers: Sequence[int] | None = None
    ) -> ShownPages:
        """``open_pages`` with the typed pages too; with ``numbers``, at least those pages.

        Where what is sealed of them is damaged, they are left out, and the caller draws them.
        """
        wanted = [page.number for page in reading.pages] if numbers is None else numbers
        scanned, typed = _sort_pages(reading, wanted)
        # What arrived as a scan was read then. A page that has a ground is read whole only when a
        # copy cannot set it as type, and is sealed apart, so that no scan is read again.
        grounds = None if numbers is None else self.open_grounds(item, reading, actor)
        without = [number for number in scanned if number not in (grounds or ())]
        shown = self._open_scans(item, reading, without, actor)
        with shown.lock:
            self._open_scans(item, reading, [n for n in scanned if n not in shown], actor)
            never_set = [number for number in typed if number not in (grounds or ())]
            for some in (never_set, [number for number in typed if number not in never_set]):
                if any(number not in shown for number in some):
                    name = self._seal_typed_pages(item, reading, some, actor)
                    with ignore_damaged_cache(item):
                        shown.load(self.vault.open(name, reading_context(item), actor))
        return shown

    def open_grounds(self, item: Item, reading: Reading, actor: Actor) -> Grounds | None:
        """The typed pages parted into grounds and words, which is done and read once."""
        if not list_typed_pages(reading):
            return None
        name, context = self._name_grounds(item), reading_context(item)
        # Editions that are built side by side wait for the one that draws.
        turn = share_shown_pages((self._service, item.case, name))
        with turn.lock:
            if self._is_sealed(name):
                with ignore_damaged_cache(item):
                    return Grounds.load(self.vault.open(name, context, actor))
            source = self._open_source(item, actor)
            grounds = Grounds.draw(self.sandbox, source, reading, choose_dpi(reading, self.dpi))
            grounds.read(reading)
            self.vault.seal(name, context, grounds.dump(), actor)
        return grounds

    def _open_scans(
        self, item: Item, reading: Reading, numbers: Sequence[int], actor: Actor
    ) -> ShownPages:
        """The file's shared pages, with these among them."""
        shown = share_shown_pages((self._service, item.case, self._name(item)))
        with shown.lock:
            if all(number in shown for number in numbers):
                return shown
            name = self._name_scans(item, reading, numbers)
            if not self._is_sealed(name):
                self._read_and_seal(name, item, reading, numbers, actor)
            shown.load(self.vault.open(name, reading_context(item), actor))
        return shown

    def _seal_typed_pages(
        self, item: Item, reading: Reading, numbers: Sequence[int], actor: Actor
    ) -> str:
        """Have typed pages without pictures drawn whole, read and sealed; gives the object."""
        name = self._name_typed(item, reading, numbers)
        if numbers and not self._is_sealed(name):
            self._read_and_seal(name, item, reading, numbers, actor)
        return name

    def _read_and_seal(
        self, name: str, item: Item, reading: Reading, numbers: Sequence[int], actor: Actor
    ) -> None:
        source, dpi = self._open_source(item, actor), choose_dpi(reading, self.dpi)
        # A page has a ground only if each of its glyphs draws the letter that the file stores.
        confirmed = self.open_grounds(item, reading, actor) or ()
        own = ShownPages()
        own.sample_key = token_hex()
        drawn = render_pages(self.sandbox, source, dpi, tuple(numbers))
        own.draw_and_read(reading, drawn, confirmed)
        self.vault.seal(name, reading_context(item), own.dump(), actor)

    def _open_source(self, item: Item, actor: Actor) -> Source:
        """The original, for a new reading. That is kept for good, so it waits for its engine."""
        self.safeguards.require(Safeguard.TESSERACT)
        return self.vault.open(item.object, source_context(item), actor)

    def _find_twins(self, item: Item, digest: str | None, beside: Sequence[Item]) -> list[Item]:
        """The case's identical files."""
        if not digest:
            return []
        with self.units() as uow:
            twins = [one for one, _ in list_printed_files(item.case, uow, digest=digest)]
        return [*beside, *twins]

    def _obtain(
        self, item: Item, name: Callable[[Item], str], twins: Callable[[], list[Item]], actor: Actor
    ) -> bool:
        """Whether an object of a file is sealed, or could be copied from an identical file."""
        if self._is_sealed(name(item)):
            return True
        for twin in twins():
            if not self._is_sealed(name(twin)):
                continue
            if self.vault.describe(twin.reading).sha256 == self.vault.describe(item.reading).sha256:
                sealed = self.vault.open(name(twin), reading_context(twin), actor)
                self.vault.seal(name(item), reading_context(item), sealed.chunks(), actor)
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

    def _name_grounds(self, item: Item) -> str:
        return f"{item.reading}.grounds{_FORM_OF_GROUNDS}-{self.dpi}"

    def _name_scans(self, item: Item, reading: Reading, numbers: Sequence[int]) -> str:
        every = [page.number for page in list_scanned_pages(reading)]
        return self._name_some(self._name(item), numbers, every)

    def _name_typed(self, item: Item, reading: Reading, numbers: Sequence[int]) -> str:
        _, every = _sort_pages(reading, [page.number for page in reading.pages])
        return self._name_some(f"{self._name(item)}.typed", numbers, every)

    def _name_some(self, name_of_all: str, numbers: Sequence[int], every: Sequence[int]) -> str:
        """The object for some pages of a kind. One that has them all serves for any of them."""
        if list(numbers) == list(every) or self._is_sealed(name_of_all):
            return name_of_all
        return f"{name_of_all}.{hash_inputs(list(numbers))[:12]}"


def _sort_pages(reading: Reading, numbers: Sequence[int]) -> tuple[list[int], list[int]]:
    """Those of these pages that are scans or have pictures, and the others."""
    scanned = {page.number for page in list_scanned_pages(reading)}
    return [n for n in numbers if n in scanned], [n for n in numbers if n not in scanned]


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
