"""Which editions belong together because one file shows the others as pictures."""

from collections.abc import Iterable, Sequence
from typing import Any

from services.redaction.domain.records import Edition, EditionState, Item
from services.redaction.handlers.documents.copies.withdrawals import (
    LIVE,
    announce_approved,
    withdraw_edition,
)
from shared.domain.file_types.filetypes import PICTURES
from shared.ports.unit_of_work import UnitOfWork

_HAS_PICTURES = "pictures-apart"


def find_holder(item: Item, uow: UnitOfWork) -> Item | None:
    """The file in whose text this one may stand as a picture."""
    if item.file_type not in PICTURES or "." not in item.path:
        return None
    path = item.path.rpartition(".")[0]
    found = uow.find(Item, document=item.document, version=item.version, path=path)
    return next((one for one in found if _HAS_PICTURES in one.warnings), None)


def is_left_to_holder(edition: Edition, uow: UnitOfWork) -> bool:
    """Whether the same recipient's edition of that file is still to be built, and this with it."""
    holder, waiting = find_holder(uow.get(Item, edition.item), uow), EditionState.APPROVED
    if holder is None:
        return False
    return bool(uow.count(Edition, item=holder.id, audience=edition.audience, state=waiting))


def announce_left_pictures(holder: Edition, uow: UnitOfWork) -> None:
    """Have the pictures built that were left to an edition which has ended without them."""
    item = uow.get(Item, holder.item)
    if _HAS_PICTURES not in item.warnings:
        return
    for one in uow.find(
        Edition,
        document=holder.document,
        audience=holder.audience,
        state=EditionState.APPROVED,
        order_by="item",
    ):
        if find_holder(uow.get(Item, one.item), uow) == item:
            announce_approved(one, uow)


def find_picture_editions(
    holder: Item, audience: str, parts: Iterable[int], uow: UnitOfWork
) -> dict[int, Edition]:
    """By part and in order, one recipient's approved or proved editions of a file's pictures."""
    where: dict[str, Any] = {"document": holder.document, "version": holder.version}
    items = {one.path: one.id for one in uow.find(Item, **where) if one.file_type in PICTURES}
    live = {one.item: one for one in uow.find(Edition, audience=audience, state=LIVE, **where)}
    wanted = {part: items.get(f"{holder.path}.{part}", "") for part in sorted(parts)}
    return {part: live[item] for part, item in wanted.items() if item in live}


def withdraw_for_new_pictures(approved: Sequence[Edition], uow: UnitOfWork) -> None:
    """Withdraw a recipient's copies of a document if one of its pictures is to be made anew.

    All its files are then made again, in order, so the picture gets its place and they keep their
    citations. So no picture is left to an edition whose building began before it was approved.
    """
    renewed = {
        (one.document, one.audience)
        for one in approved
        if find_holder(uow.get(Item, one.item), uow)
        and not uow.count(
            Edition, item=one.item, audience=one.audience, decisions=one.decisions, state=LIVE
        )
    }
    for document, audience in sorted(renewed):
        for edition in uow.find(Edition, document=document, audience=audience, state=LIVE):
            withdraw_edition(edition, "replaced", uow)
