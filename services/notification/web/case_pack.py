"""The pack of one case, for its manager and partners, and for whoever holds its link and code."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.notification.domain.packs import (
    Annex,
    Enclosure,
    as_pack,
    pdf_name,
    zip_name,
)
from services.notification.domain.records import (
    Delivery,
    DeliveryKind,
    DeliveryState,
    Draft,
    Pack,
    PackLink,
    PackState,
    PanelEdition,
)
from services.notification.handlers import holding, links, packing, practice_packs
from services.notification.handlers.references import open_reference
from services.notification.pack.pack_content import PackParts
from services.notification.pack.pack_files import build_files
from services.notification.pack.pack_parts import (
    OpenObject,
    Signed,
    edition_chunks,
    edition_context,
    list_enclosures,
    open_signed,
)
from services.notification.pack.pack_pdf import pack_pdf
from services.notification.web.desk import Desk
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.vault import Actor, LogEntry
from shared.records.restore_holds import PAUSED, HoldKind, find_held
from shared.web.access.guard import identity

_BY_LINK = "panel-link"
_COVER_WRITER = Actor("notification", "check-annex")


@dataclass(frozen=True, slots=True)
class CasePack:
    """The newest pack of a case, or its draft. ``obstacle`` is the code of why it is not given out.

    ``annexes`` are those that are proved by now, ``trouble`` the delivery that failed last.
    ``awaits_collection`` says that Lockgate does not send it, and the Panel must sign in for it.
    """

    pack: Pack
    draft: bool
    reference: str
    obstacle: str
    annexes: tuple[Annex, ...]
    awaited: int
    trouble: Delivery | None
    link: PackLink | None
    earlier: tuple[Pack, ...]
    awaits_collection: bool


@dataclass(frozen=True, slots=True)
class File:
    """Something to download. ``size`` is 0 where it is made while it is sent."""

    name: str
    chunks: Iterator[bytes]
    size: int = 0


@dataclass(frozen=True, slots=True)
class PackDesk:
    """``key`` signs manifests; ``panel`` is the recipient's name, ``mailbox`` its address."""

    desk: Desk
    key: Ed25519PrivateKey
    panel: str
    mailbox: str

    def find(self, case: str) -> CasePack | None:
        """None until a decision was opened for signature."""
        with self.desk.units() as uow:
            packs = uow.find(Pack, case=case, order_by="created_at", descending=True)
            if uow.count(Draft, id=case):
                # Whoever signs in place of a removed signatory must see the pack that would leave.
                packs = [pack for pack in packs if not holding.awaits_new_signature(pack, uow)]
            drafts = [
                draft
                for draft in map(as_pack, uow.find(Draft, id=case))
                if all(one.id != draft.id and one.created_at <= draft.created_at for one in packs)
            ]
            if not drafts and not packs:
                return None
            pack, *earlier = *drafts, *packs
            open_states = (DeliveryState.WAITING, DeliveryState.PARKED)
            under_way = [
                delivery
                for delivery in uow.find(Delivery, subject=pack.id, state=open_states)
                if delivery.kind is not DeliveryKind.EMAIL
            ]
            failed = [delivery for delivery in under_way if delivery.reason]
            return CasePack(
                open_reference(pack, self.desk.vault),
                bool(drafts),
                packing.reference_of(case, uow),
                pack.reason or holding.obstacle_of(pack, uow, self.desk.vault),
                packing.annexes_so_far(pack, uow),
                packing.annexes_awaited(pack, uow),
                next(iter(failed), None),
                next(iter(uow.find(PackLink, id=pack.id)), None),
                tuple(earlier),
                awaits_collection=pack.state is PackState.READY and not under_way,
            )

    def contents(self, found: CasePack) -> list[Enclosure]:
        """The documents of a pack; none of one that is not given out."""
        return [] if found.obstacle else self._opened(found)[1]

    def is_paused(self, found: CasePack) -> bool:
        """Return whether the vault keeps back an annex of a pack that is ready to leave."""
        if found.obstacle or found.awaited:
            return False
        return packing.is_kept_back(found.pack, self.desk.units, self.desk.vault)

    def file(self, case: str, number: int) -> File:
        """The one PDF (0) or a document (from 1). Raises as ``download``, or ``file-missing``."""
        found = self._given(case)
        signed, enclosed = self._opened(found)
        if number == 0:
            draft = found.draft or found.awaited > 0
            pdf = pack_pdf(
                found.pack,
                signed,
                enclosed,
                self._open(),
                found.reference,
                draft=draft,
                practice=self.desk.rehearsal,
                # The log must not say that this person opened annexes which she does not get.
                open_annex=lambda name, place: self.desk.vault.open(name, place, _COVER_WRITER),
            )
            return File(pdf_name(found.reference, draft=draft), iter([pdf]), len(pdf))
        for one in enclosed[number - 1 : number]:
            if one.edition:
                self._require_may_leave([one.edition])
                return File(one.name, edition_chunks(one.edition, self._open()))
        raise Invalid("file-missing", "There is no such file in the pack.")

    def download(self, case: str) -> File:
        """All files in a ZIP: a draft until it is signed and every annex is approved.

        Raises Invalid ``pack-missing``, Conflict ``pack-held``.
        """
        found, person = self._given(case), identity().actor
        pack, draft = found.pack, found.draft or found.awaited > 0
        self._require_may_leave([annex.edition for annex in found.annexes])
        facts: dict[str, str | int] = {"actor": person, "pack": pack.id, "draft": int(draft)}
        logged = self.desk.vault.log(LogEntry(new_id("copy"), "pack-downloaded", case, facts))
        parts = PackParts(
            pack,
            found.annexes,
            logged.checkpoint,
            pack.created_at,
            found.reference,
            practice=self.desk.rehearsal,
        )
        chunks = build_files(parts, self._open(), None if draft else self.key)
        return File(zip_name(found.reference, draft=draft), chunks)

    def send_to_real_panel(self, case: str) -> None:
        """Send a pack that waits for the manager's word.

        Raises Conflict ``practice-site``, ``pack-not-rehearsed`` or ``pack-held``.
        """
        with self.desk.units() as uow:
            if self.desk.rehearsal and not uow.count(Pack, case=case, state=PackState.KEPT):
                practice = "This is a practice site. It sends the Panel nothing."
                raise Conflict("practice-site", practice)
            practice_packs.send_to_real_panel(
                case, by=identity().actor, uow=uow, vault=self.desk.vault
            )
            uow.commit()

    def make_code(self, case: str) -> str:
        """A code for the link of the case's pack. Raises as ``download``, ``pack-without-link``."""
        desk = self.desk
        with desk.units() as uow:
            newest = uow.find(Pack, case=case, order_by="created_at", descending=True, limit=1)
        if not newest:
            raise _missing()
        pack = self._linked(newest[0].id)
        by = identity().actor
        return links.make_code(pack, by=by, units=desk.units, vault=desk.vault, clock=desk.clock)

    def behind(self, untrusted_secret: str) -> Pack:
        """The pack of a link. Raises Invalid ``link-missing``, Conflict ``pack-held``."""
        with self.desk.units() as uow:
            link = links.find_link(untrusted_secret, uow)
        return self._linked(link.id)

    def fetch(self, untrusted_secret: str, untrusted_code: str) -> File | None:
        """The pack for the right code, else None; its last byte is the Panel's acknowledgement."""
        desk, pack = self.desk, self.behind(untrusted_secret)
        if not links.use_code(
            untrusted_secret, untrusted_code, units=desk.units, vault=desk.vault, clock=desk.clock
        ):
            return None
        actor = Actor(_BY_LINK, "collect-pack")
        source = desk.open_pack(pack, actor)
        with desk.units() as uow:
            reference = packing.reference_of(pack.case, uow)

        def chunks() -> Iterator[bytes]:
            yield from source.chunks()
            desk.collect(pack.id, _BY_LINK)

        return File(zip_name(reference, draft=False), chunks(), source.size)

    def _linked(self, pack_id: str) -> Pack:
        """A link gives out nothing that would not be sent today."""
        with self.desk.units() as uow:
            if pack_id in find_held(HoldKind.PACK_LINK, uow):
                raise Conflict("paused", PAUSED)
            pack = uow.get(Pack, pack_id)
            packing.refuse_practice_pack(pack, rehearsal=self.desk.rehearsal)
            stopped = pack.reason or holding.obstacle_of(pack, uow, self.desk.vault)
            if stopped or not pack.by_mail or not packing.still_whole(pack, uow):
                raise _held()
        return pack

    def _given(self, case: str) -> CasePack:
        found = self.find(case)
        if found is None:
            raise _missing()
        if found.obstacle:
            raise _held()
        return found

    def _require_may_leave(self, editions: Sequence[PanelEdition]) -> None:
        """Ask the vault before the answer begins. A refusal later would only break the download."""
        for edition in editions:
            self.desk.vault.open(edition.object, edition_context(edition), _COVER_WRITER)

    def _opened(self, found: CasePack) -> tuple[Signed, list[Enclosure]]:
        signed = open_signed(found.pack, self._open())
        return signed, list_enclosures(found.pack, found.annexes, signed, self._open())

    def _open(self) -> OpenObject:
        actor = Actor(identity().actor, "see-pack")
        return lambda name, place: self.desk.vault.open(name, place, actor)


def _missing() -> Invalid:
    return Invalid("pack-missing", "This case has no pack yet.")


def _held() -> Conflict:
    return Conflict("pack-held", "The partnership has stopped this pack. You cannot download it.")
