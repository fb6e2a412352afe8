"""Sealed objects that only spare work: where one is damaged, the work is done again."""

from collections.abc import Iterator
from contextlib import contextmanager

from services.redaction.domain.records import Item
from shared.domain.errors import Corrupt, Unavailable
from shared.observe.log import logger
from shared.ports.blobs import unreadable


@contextmanager
def ignore_damaged_cache(item: Item) -> Iterator[None]:
    """Log it and leave the block if an object of a file is not authentic, or on a bad sector."""
    try:
        yield
    except (Corrupt, Unavailable) as error:
        on_bad_sector = isinstance(error, Unavailable) and unreadable(error)
        if error.code != "object-corrupt" and not on_bad_sector:
            raise
        logger().warning("cache-damaged", document=item.document, reason=error.code)
