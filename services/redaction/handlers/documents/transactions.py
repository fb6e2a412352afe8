"""Lets code that opens its own units of work read within a transaction that is open."""

from __future__ import annotations

from contextlib import nullcontext
from typing import cast

from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory


def join_transaction(uow: UnitOfWork) -> UnitOfWorkFactory:
    """A factory whose ``with`` blocks give ``uow`` and leave it open. They must not commit."""
    return lambda: cast(UnitOfWork, nullcontext(uow))
