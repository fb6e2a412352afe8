"""Hears whether a relative wants emails about a case. Until they have said, they get them."""

from services.notification.domain.records import Delivery, EmailChoice
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork


def on_emails_chosen(event: Event, uow: UnitOfWork) -> None:
    """Keep the newest choice, in any order."""
    body = event.body
    heard = EmailChoice(f"{event.case}/{body['person']}", body["wanted"], body["number"])
    known = uow.find(EmailChoice, id=heard.id)
    if not known:
        uow.add(heard)
    elif heard.number > known[0].number:
        uow.save(heard)


def is_unwanted(delivery: Delivery, uow: UnitOfWork) -> bool:
    """Asked as an email leaves, so that one which was waiting stops too."""
    return uow.count(EmailChoice, id=f"{delivery.case}/{delivery.person}", wanted=False) > 0
