"""The Panel pack leaves by itself: assembled when complete, sealed, delivered once, receipted."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.notification.domain.packs import (
    Annex,
    annexes,
    has_practice_mark,
    is_made_from,
    missing_annexes,
    pack_id,
    pack_object,
    proved_annexes,
    receipt_id,
    unsealed,
)
from services.notification.domain.records import (
    KEPT_EDITIONS,
    CaseFact,
    Delivery,
    DeliveryKind,
    DeliveryState,
    Pack,
    PackState,
    PanelEdition,
    ProvedDocument,
    Way,
)
from services.notification.handlers.holding import (
    awaits_new_signature,
    settle_packs,
    stop_deliveries,
)
from services.notification.handlers.practice_packs import forget_delivery, set_aside
from services.notification.handlers.references import open_reference, seal_reference
from services.notification.handlers.telling import people_with, say_settled, tell, tell_all
from services.notification.pack.pack_content import PackParts, build_content
from services.notification.pack.pack_files import build_files
from services.notification.pack.pack_parts import edition_context
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict, Corrupt, Refused, Unavailable
from shared.ports.clock import Clock
from shared.ports.panel import PanelGateway
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import (
    COPY_UNSEARCHED,
    COPY_WITHDRAWN,
    Actor,
    LogEntry,
    ObjectContext,
    SealedObject,
    Vault,
)

PANEL = "PANEL"
_PACKER = Actor("notification", "assemble-pack")
_CHECKER = Actor("notification", "check-annex")
_PREFIX = {DeliveryKind.PACK_ASSEMBLY: "make", DeliveryKind.PANEL_PACK: "send"}
_FOR_ANNEXES = frozenset({"pack-annexes-changed", "pack-annexes-missing"})
_OVER = frozenset({DeliveryState.DELIVERED, DeliveryState.STOPPED})
_READY = "pack-waiting"
"""The e-mail that tells the Panel's secretariat of a pack."""

SealForPanel = Callable[[str, datetime, Iterable[bytes]], Iterator[bytes]]
"""(pack id, made at, content) -> a package signed by Lockgate and encrypted to the Panel."""


CheckReceipt = Callable[[bytes], Mapping[str, object]]
"""Verifies a receipt with the Panel's public key and gives its fields; Corrupt otherwise."""


def on_decision_completed(event: Event, uow: UnitOfWork, *, vault: Vault, clock: Clock) -> None:
    """Start the pack of a completed decision, which goes instead of an earlier one.

    It is held back at once if it must not leave. After a signature has lapsed, the same version is
    completed a second time, and its pack is made again with the new signatures.
    """
    body = event.body
    key = pack_id(body["decision"], body["version"])
    for known in uow.find(Pack, id=key):
        if known.signatures == body["signatures"] or not awaits_new_signature(known, uow):
            return
        signed_anew = replace(known, signatures=body["signatures"], created_at=event.occurred_at)
        uow.save(_note_if_sent(forget_delivery(signed_anew), event))
        settle_packs(event, uow, vault=vault, clock=clock)
        return
    pack = Pack(
        id=key,
        case=event.case,
        decision=body["decision"],
        version=body["version"],
        content=body["object"],
        signatures=body["signatures"],
        content_hash=body["content_hash"],
        sin_reference=body["sin_reference"],
        annexes=tuple(body["annexes"]),
        state=PackState.WAITING,
        created_at=event.occurred_at,
    )
    uow.add(seal_reference(_note_if_sent(pack, event), vault))
    settle_packs(event, uow, vault=vault, clock=clock)


def _note_if_sent(pack: Pack, completed: Event) -> Pack:
    """A pack that went another way is never waiting, not even until a later event says so."""
    if "sent_at" not in completed.body:
        return pack
    sent_at = datetime.fromisoformat(completed.body["sent_at"])
    return replace(pack, state=PackState.SENT, way=Way.OTHER, sent_at=sent_at)


def on_edition_proved(event: Event, uow: UnitOfWork) -> None:
    """Remember editions made for the Panel or the public."""
    body = event.body
    kept = KEPT_EDITIONS.get(body["audience"])
    if kept is None or uow.find(kept, id=body["edition"]):
        return
    uow.add(
        kept(
            id=body["edition"],
            case=event.case,
            document=body["document"],
            version=body["version"],
            object=body["object"],
            certificate=body["certificate"],
            sha256=body["sha256"],
            file_type=body["file_type"],
        )
    )


def on_edition_withdrawn(event: Event, uow: UnitOfWork) -> None:
    """A withdrawn edition goes into no pack, even when its proof is heard of afterwards."""
    body = event.body
    if body["audience"] not in KEPT_EDITIONS:
        return
    known = uow.find(KEPT_EDITIONS[body["audience"]], id=body["edition"])
    for edition in known:
        uow.save(replace(edition, withdrawn=True))
    if not known:
        uow.add(_withdrawn_before(event))


def _withdrawn_before(event: Event) -> PanelEdition:
    body = event.body
    return KEPT_EDITIONS[body["audience"]](
        id=body["edition"],
        case=event.case,
        document=body["document"],
        version=0,
        object="",
        certificate="",
        sha256="",
        file_type="",
        withdrawn=True,
    )


def on_document_proved(event: Event, uow: UnitOfWork) -> None:
    """Remember that all of a document's editions for the Panel are proved, and which they are."""
    body = event.body
    if body["audience"] != PANEL:
        return
    heard = ProvedDocument(
        body["document"], event.case, body["version"], tuple(body["editions"]), event.sequence
    )
    known = uow.find(ProvedDocument, id=heard.id)
    if not known:
        uow.add(heard)
    elif (heard.version, heard.sequence) > (known[0].version, known[0].sequence):
        uow.save(heard)


@dataclass(frozen=True, slots=True)
class Packer:
    """What assembling needs.

    ``by_gateway`` says whether a gateway takes packs; without one the Panel is told by e-mail and
    collects after signing in. With ``files_key``, which signs their manifest, packs are ordinary
    files for a mailbox instead. With ``rehearsal``, each says that it comes from a practice site.
    """

    units: UnitOfWorkFactory
    vault: Vault
    seal_for_panel: SealForPanel
    clock: Clock
    by_gateway: bool
    files_key: Ed25519PrivateKey | None = None
    rehearsal: bool = False

    @property
    def by_mail(self) -> bool:
        """Whether packs go to a mailbox."""
        return self.files_key is not None


def queue_complete(packer: Packer) -> int:
    """Queue the assembly of every waiting pack whose annexes are all proved; return how many.

    Assembly is a delivery to ourselves: what fails is tried again with growing pauses and then
    waits for a person, and never keeps other packs back. A pack that was made for a mailbox is made
    again when there is none any more, and the other way round. One that was made on a
    practice site which has gone live may be made up, so it waits for the manager's word.
    """
    queued = 0
    with packer.units() as uow:
        for pack in uow.find(Pack, state=PackState.READY):
            if has_practice_mark(pack) and not packer.rehearsal:
                stop_deliveries(pack, "out-of-date", uow)
                uow.save(set_aside(replace(pack, rehearsed=True), uow))
            elif pack.by_mail != packer.by_mail or has_practice_mark(pack) != packer.rehearsal:
                uow.save(unsealed(pack))
        for pack in uow.find(Pack, state=PackState.WAITING):
            if _ready(pack, uow) is None:
                continue
            queued += _queue(pack, DeliveryKind.PACK_ASSEMBLY, uow, packer.clock)
        uow.commit()
    return queued


def _proofs(
    case: str, uow: UnitOfWork
) -> tuple[dict[str, ProvedDocument], dict[str, PanelEdition]]:
    proved = {one.id: one for one in uow.find(ProvedDocument, case=case)}
    return proved, {one.id: one for one in uow.find(PanelEdition, case=case)}


def _ready(pack: Pack, uow: UnitOfWork) -> tuple[Annex, ...] | None:
    return annexes(pack, *_proofs(pack.case, uow))


def annexes_so_far(pack: Pack, uow: UnitOfWork) -> tuple[Annex, ...]:
    """The annexes of a pack that are proved by now."""
    return proved_annexes(pack, *_proofs(pack.case, uow))


def reference_of(case: str, uow: UnitOfWork) -> str:
    """What a case is called; empty while that has not been heard of."""
    return next((one.reference for one in uow.find(CaseFact, id=case)), "")


def annexes_awaited(pack: Pack, uow: UnitOfWork) -> int:
    """How many documents a pack still waits for."""
    return missing_annexes(pack, *_proofs(pack.case, uow))


def still_whole(pack: Pack, uow: UnitOfWork) -> bool:
    """Whether a sealed pack holds what its annexes are now."""
    ready = _ready(pack, uow)
    return ready is not None and is_made_from(pack, ready)


def carry_assembly(delivery: Delivery, *, packer: Packer) -> None:
    """Put a pack together and seal it.

    Raises Unavailable ``pack-annexes-missing`` while an annex is not proved.
    """
    with packer.units() as uow:
        pack = replace(uow.get(Pack, delivery.subject), by_mail=packer.by_mail)
        ready, reference = _ready(pack, uow), reference_of(pack.case, uow)
    if pack.state is not PackState.WAITING:
        return
    if ready is None:
        raise Unavailable("pack-annexes-missing", "The pack is waiting for its annexes.")
    _settle(pack, ready, _seal(pack, ready, reference, packer), packer)


def _seal(pack: Pack, ready: tuple[Annex, ...], reference: str, packer: Packer) -> SealedObject:
    key = pack_object(pack, ready, practice=packer.rehearsal)
    facts: dict[str, str | int] = {
        "pack": pack.id,
        "decision": pack.decision,
        "annexes": len(ready),
        "object": key,
    }
    assembled = packer.vault.log(LogEntry(f"{key}.assembled", "pack-assembled", pack.case, facts))
    parts = PackParts(
        open_reference(pack, packer.vault),
        ready,
        assembled.checkpoint,
        pack.created_at,
        reference,
        practice=packer.rehearsal,
    )
    opened = partial(_open_part, packer.vault, _PACKER)
    if packer.by_mail:
        made = build_files(parts, opened, packer.files_key)
    else:
        made = packer.seal_for_panel(pack.id, pack.created_at, build_content(parts, opened))
    return packer.vault.seal(key, pack_context(pack), made, _PACKER)


def _settle(pack: Pack, ready: tuple[Annex, ...], sealed: SealedObject, packer: Packer) -> None:
    """Declare a pack ready, unless an annex changed while it was put together."""
    with packer.units() as uow:
        current = uow.get(Pack, pack.id)
        if current.state is not PackState.WAITING:
            return
        if _ready(current, uow) != ready:
            raise _annex_changed()
        uow.save(
            replace(
                current,
                state=PackState.READY,
                object=sealed.object,
                sha256=sealed.sha256,
                size=sealed.size,
                by_mail=pack.by_mail,
            )
        )
        readable = {"pack": pack.id, "documents": list(pack.annexes)}
        uow.emit("pack.readable", case=pack.case, aggregate=pack.id, body=readable)
        if packer.by_gateway or packer.by_mail:
            _queue(current, DeliveryKind.PANEL_PACK, uow, packer.clock)
        if not packer.by_mail:
            _tell_panel(sealed.object, current, packer, uow)
        uow.commit()


def _tell_panel(cause: str, pack: Pack, packer: Packer, uow: UnitOfWork) -> None:
    """Tell the secretariat. If it must collect and nobody of it is on the case: the managers."""
    unheard = not packer.by_gateway and not people_with((Role.PANEL,), pack.case, uow)
    tell_all(
        uow,
        (Role.MANAGER if unheard else Role.PANEL,),
        cause=cause,
        template="pack-unheard" if unheard else _READY,
        case=pack.case,
        subject=pack.id,
        clock=packer.clock,
    )


def on_membership_granted(event: Event, uow: UnitOfWork, *, clock: Clock) -> None:
    """Who of the Panel's secretariat joins a case late hears of the pack that is ready."""
    if event.body["role"] != Role.PANEL:
        return
    for pack in uow.find(Pack, case=event.case, state=PackState.READY, by_mail=False):
        tell(
            uow,
            cause=pack.object,
            template=_READY,
            person=event.body["person"],
            case=pack.case,
            subject=pack.id,
            clock=clock,
        )


def pack_context(pack: Pack) -> ObjectContext:
    """What a sealed pack is bound to."""
    return ObjectContext(pack.case, pack.decision, pack.version, "pack", PANEL)


def receipt_context(pack: Pack) -> ObjectContext:
    """What the sealed receipt of a pack is bound to."""
    return ObjectContext(pack.case, pack.decision, pack.version, "receipt", PANEL)


def _queue(pack: Pack, kind: DeliveryKind, uow: UnitOfWork, clock: Clock) -> bool:
    """Queue work on a pack, or queue it again when it was done before; False when it waits."""
    now = clock.now()
    fresh = Delivery(
        id=f"{_PREFIX[kind]}-{pack.id}",
        kind=kind,
        case=pack.case,
        subject=pack.id,
        template=str(kind),
        person="",
        state=DeliveryState.WAITING,
        attempts=0,
        next_attempt_at=now,
        reason="",
        created_at=now,
    )
    known = uow.find(Delivery, id=fresh.id)
    if not known:
        uow.add(fresh)
        return True
    if known[0].state not in _OVER and known[0].reason not in _FOR_ANNEXES:
        return False  # waiting already, or parked until a person looks at it
    say_settled(known[0], uow)
    uow.save(replace(fresh, created_at=known[0].created_at, revision=known[0].revision))
    return True


def carry_pack(
    delivery: Delivery,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    gateway: PanelGateway,
    check_receipt: CheckReceipt,
    clock: Clock,
    rehearsal: bool = False,
) -> None:
    """Deliver a pack and put the Panel's receipt on the record.

    Raises Corrupt ``receipt-mismatch`` for a receipt about another pack and ``receipt-malformed``
    for one without a time, Unavailable ``pack-annexes-changed`` when an annex was withdrawn since
    the pack was put together: then it is put together again, and nothing leaves before that.
    """
    pack = sendable(delivery.subject, units, rehearsal=rehearsal)
    if pack.state is not PackState.READY:
        return
    if pack.by_mail:  # not encrypted to the Panel's key
        raise Unavailable("pack-annexes-changed", "The pack is being put together again.")
    package = open_pack(pack, units, vault, Actor("notification", "deliver-pack"))
    receipt = gateway.deliver(pack.id, package)
    fields = check_receipt(receipt)
    said = (fields.get("kind"), fields.get("pack"), fields.get("sha256"))
    if said != ("panel-pack", pack.id, pack.sha256):
        raise Corrupt("receipt-mismatch", "The receipt is about another pack.", pack=pack.id)
    received_at = _instant(fields.get("received_at"), pack)
    record_receipt(
        pack, receipt, received_at, units=units, vault=vault, clock=clock, rehearsal=rehearsal
    )


def open_pack(pack: Pack, units: UnitOfWorkFactory, vault: Vault, actor: Actor) -> Source:
    """A sealed pack, once the vault has said of each copy in it that it may leave now.

    Raises Unavailable ``pack-annexes-changed`` if one may not.
    """
    _check_annexes(pack, units, vault)
    return vault.open(pack.object, pack_context(pack), actor)


def is_kept_back(pack: Pack, units: UnitOfWorkFactory, vault: Vault) -> bool:
    """Return whether a sealed pack cannot leave now, because an annex is paused or has closed."""
    if pack.state is not PackState.READY:
        return False
    try:
        _check_annexes(pack, units, vault)
    except (Conflict, Unavailable) as error:
        if error.code not in {COPY_UNSEARCHED, "pack-annexes-changed"}:
            raise
        return True
    return False


def _check_annexes(pack: Pack, units: UnitOfWorkFactory, vault: Vault) -> None:
    with units() as uow:
        ready = _ready(pack, uow)
    if ready is None or not is_made_from(pack, ready):
        raise _annex_changed()
    for annex in ready:
        _open_part(vault, _CHECKER, annex.edition.object, edition_context(annex.edition))


def _open_part(vault: Vault, actor: Actor, name: str, place: ObjectContext) -> Source:
    """Storage may hear of a withdrawal first. The pack is made again once this service has too."""
    try:
        return vault.open(name, place, actor)
    except Refused as error:
        if error.code != COPY_WITHDRAWN:
            raise
        raise _annex_changed() from error


def _annex_changed() -> Unavailable:
    return Unavailable("pack-annexes-changed", "An annex changed meanwhile.")


def sendable(pack_id_: str, units: UnitOfWorkFactory, *, rehearsal: bool = False) -> Pack:
    """The pack: sent, received, or ready and whole.

    A ready pack goes back to waiting if it holds an annex which was withdrawn or redone since, or
    if it lacks the mark of a practice site. Raises Unavailable ``pack-annexes-changed`` then,
    and Conflict ``pack-held`` for one held back, also when the Panel had it before that.
    """
    with units() as uow:
        pack = uow.get(Pack, pack_id_)
        if pack.state is PackState.READY and has_practice_mark(pack) and not rehearsal:
            # ``queue_complete`` is about to set it aside.
            raise Unavailable("pack-annexes-changed", "This pack was made for practice.")
        is_for_this_site = has_practice_mark(pack) == rehearsal
        if pack.state is PackState.READY and not (is_for_this_site and still_whole(pack, uow)):
            pack = unsealed(pack)
            uow.save(pack)
            uow.commit()
    if pack.reason or pack.state is PackState.KEPT:
        raise Conflict("pack-held", "The partnership has stopped this pack. It will not be sent.")
    if pack.state is PackState.WAITING:
        raise Unavailable("pack-annexes-changed", "The pack is being put together again.")
    return pack


def _instant(value: object, pack: Pack) -> datetime:
    try:
        found = datetime.fromisoformat(str(value))
    except ValueError as error:
        raise _malformed(pack) from error
    if found.tzinfo is None:
        raise _malformed(pack)
    return found


def _malformed(pack: Pack) -> Corrupt:
    return Corrupt("receipt-malformed", "The receipt does not say when.", pack=pack.id)


def record_receipt(
    pack: Pack,
    receipt: bytes,
    received_at: datetime,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    clock: Clock,
    rehearsal: bool = False,
) -> None:
    """Seal the receipt, log it, and tell the case; a second receipt changes nothing.

    A receipt's id follows its content, so that one that was sealed by an attempt that died is
    never taken for another.
    """
    key = receipt_id(pack.id, receipt)
    sealed = vault.seal(key, receipt_context(pack), [receipt], _PACKER)
    vault.log(
        LogEntry(
            f"{key}.recorded",
            "pack-received",
            pack.case,
            {"pack": pack.id, "receipt_sha256": sealed.sha256, "pack_sha256": pack.sha256},
        )
    )
    with units() as uow:
        current = uow.get(Pack, pack.id)
        if current.receipt:
            return
        uow.save(
            replace(
                current,
                state=PackState.SENT if current.state is PackState.SENT else PackState.RECEIVED,
                receipt=sealed.object,
                received_at=received_at,
                rehearsed=rehearsal,
            )
        )
        uow.emit(
            "panel.receipt-recorded",
            case=pack.case,
            aggregate=pack.id,
            body={
                "decision": pack.decision,
                "pack": pack.id,
                "pack_sha256": pack.sha256,
                "receipt": sealed.object,
                "received_at": received_at.isoformat(),
            },
        )
        tell_all(
            uow,
            (Role.MANAGER, Role.SIGNATORY),
            cause=pack.id,
            template="pack-rehearsed" if rehearsal else "pack-received",
            case=pack.case,
            subject=pack.id,
            clock=clock,
        )
        uow.commit()


def collect(
    pack_id_: str,
    *,
    person: str,
    sign_receipt: Callable[[dict[str, str]], bytes],
    units: UnitOfWorkFactory,
    vault: Vault,
    clock: Clock,
    rehearsal: bool = False,
) -> None:
    """Record that somebody of the Panel's secretariat took the pack.

    The receipt is signed by Lockgate and names the person's id. Raises Conflict ``pack-not-ready``,
    and ``pack-held`` for a pack that was held back before it was ready.
    """
    pack = _taken(pack_id_, units, rehearsal=rehearsal)
    refuse_practice_pack(pack, rehearsal=rehearsal)
    if pack.receipt:
        return
    if not pack.object or (pack.by_mail and pack.state is PackState.READY):
        raise Conflict("pack-not-ready", "Lockgate has not sent this pack.")
    now = clock.now()
    receipt = sign_receipt(
        {
            "kind": "panel-pack-collected",
            "pack": pack.id,
            "sha256": pack.sha256,
            "collected_by": person,
            "received_at": now.isoformat(),
        }
    )
    record_receipt(pack, receipt, now, units=units, vault=vault, clock=clock, rehearsal=rehearsal)


def refuse_practice_pack(pack: Pack, *, rehearsal: bool) -> None:
    """Raise Conflict ``pack-held`` if the real Panel asks for a pack that was made for practice."""
    if not rehearsal and (pack.went_only_to_practice or has_practice_mark(pack)):
        raise Conflict("pack-held", "This pack was only practice. The partnership has not sent it.")


def _taken(pack_id_: str, units: UnitOfWorkFactory, *, rehearsal: bool) -> Pack:
    """The pack that a person has; they may have taken it before it was held back."""
    with units() as uow:
        pack = uow.get(Pack, pack_id_)
    if pack.reason and pack.object:
        return pack
    try:
        return sendable(pack_id_, units, rehearsal=rehearsal)
    except Unavailable as error:
        raise Conflict("pack-not-ready", "This pack is still being put together.") from error
