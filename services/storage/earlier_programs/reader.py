"""Finds a released file, and its title."""

from services.storage.domain.records import ReleaseItem
from services.storage.handlers.reader.edition_titles import copy_entry
from services.storage.handlers.reader.reading import edition_context, readable_release
from shared.domain.access.policy import Subject
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import ObjectContext, Vault


def copy_title(case: str, edition_object: str, vault: Vault) -> bytes | None:
    """The title alone, if it has one."""
    return copy_entry(case, edition_object, vault).sealed_title


def readable_item(
    release_id: str, item_id: str, subject: Subject, *, uow: UnitOfWork, clock: Clock
) -> tuple[ReleaseItem, ObjectContext]:
    """A file of a readable release, and what it is sealed as.

    Raises as ``readable_release``; Refused ``not-found`` (hidden) for a file that is not in it.
    """
    view = readable_release(release_id, subject, uow=uow, clock=clock, only=(item_id,))
    item = view.item(item_id)
    return item, edition_context(view.release, item)
