"""Small aids for reading within a transaction that is open."""

from collections import defaultdict
from collections.abc import Sequence
from contextlib import nullcontext
from typing import Any, cast

from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory


def join_transaction(uow: UnitOfWork) -> UnitOfWorkFactory:
    """A factory whose ``with`` blocks give ``uow`` and leave it open. They must not commit."""
    return lambda: cast(UnitOfWork, nullcontext(uow))


def _concatenate(
    uow: UnitOfWork, kind: type, field: str, by: Sequence[str], **equals: Any
) -> dict[tuple[Any, ...], str]:
    """Return ``uow.concatenate``, also of a program's own unit of work that has no such method."""
    # A class that inherits from the port gets the method's empty body, which returns None.
    joined = uow.concatenate(kind, field, by, **equals) if hasattr(uow, "concatenate") else None
    if joined is not None:
        return joined
    groups = defaultdict(list)
    for text, *values in uow.tally(kind, (field, *by), **equals):
        groups[tuple(values)].append(text)
    return {values: ",".join(texts) for values, texts in groups.items()}
