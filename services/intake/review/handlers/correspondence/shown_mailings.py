"""A case's notices to national bodies, for the page Correspondence, which notification serves."""

from services.intake.domain.dispatch import Mailing
from services.intake.review.handlers.correspondence.dispatch import open_mailings
from shared.domain.ids import new_id
from shared.ports.mailings import Addressee, ShownMailing
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import LogEntry, Vault


def read_mailings(
    units: UnitOfWorkFactory, vault: Vault, case: str, person: str
) -> list[ShownMailing]:
    """Return the case's notices, oldest first, once the log says that this person read them."""
    with units() as uow:
        mailings = open_mailings(case, uow, vault)
    if mailings:
        facts = {"actor": person, "page": "intake.correspondence"}
        vault.log(LogEntry(new_id("read"), "forms-read", case, facts))
    return [_show(mailing) for mailing in mailings]


def _show(mailing: Mailing) -> ShownMailing:
    first = mailing.dispatches[0]
    addressees = tuple(
        Addressee(notice.id, notice.body, notice.state.value, notice.reason, notice.sent_at)
        for notice in mailing.dispatches
    )
    return ShownMailing(
        title=first.title,
        created_at=first.created_at,
        subject=mailing.subject,
        text=mailing.text,
        file_count=len(first.editions),
        hashes=mailing.hashes,
        addressees=addressees,
    )
