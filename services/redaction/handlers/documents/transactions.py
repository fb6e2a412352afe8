"""Small aids for reading within a transaction that is open."""

from contextlib import nullcontext
from typing import cast

from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory


def join_transaction(uow: UnitOfWork) -> UnitOfWorkFactory:
    """A factory whose ``with`` blocks give ``uow`` and leave it open. They must not commit."""
    return lambda: cast(UnitOfWork, nullcontext(uow))
