"""Keeping the newest of what events tell, in whatever order they are heard."""

from typing import Protocol

from shared.ports.unit_of_work import UnitOfWork


class Heard(Protocol):
    """A record that holds the number of the event which it was made from."""

    @property
    def id(self) -> str:
        """Its key."""
        ...

    @property
    def sequence(self) -> int:
        """The event's."""
        ...


def keep_newest(heard: Heard, uow: UnitOfWork) -> None:
    """Add the record, or save it over an older one; a repeated or late event changes nothing."""
    known = uow.find(type(heard), id=heard.id)
    if not known:
        uow.add(heard)
    elif heard.sequence > known[0].sequence:
        uow.save(heard)
