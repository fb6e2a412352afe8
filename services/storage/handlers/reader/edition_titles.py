"""Editions' titles as sealed values, so that a list of documents opens no object for each."""

from functools import partial
from typing import NamedTuple

from services.storage.domain.citations import OriginalPages, PageStarts
from services.storage.domain.records import EditionFact
from services.storage.handlers.reader.reading import ReleaseView
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed.edition_titles import ContentsEntry, read_entry
from shared.sealed.sealed_text import ignore_destroyed_key

_PURPOSE, _ORDER = "edition-title", "edition-order"
_LISTER = Actor("storage", "list-title")


class CopiedEntry(NamedTuple):
    """What an ``EditionFact`` keeps of the object beside its edition."""

    sealed_title: bytes | None = None
    sealed_order: bytes | None = None
    entry: ContentsEntry = ContentsEntry()


def copy_entry(case: str, edition_object: str, vault: Vault) -> CopiedEntry:
    """An edition's title and order as sealed values. Call it outside any transaction."""

    def seal(purpose: str, text: str) -> bytes | None:
        return vault.seal_value(case, purpose, text.encode()) if text else None

    with ignore_destroyed_key():
        title, entry = read_entry(case, edition_object, partial(vault.open, actor=_LISTER))
        return CopiedEntry(seal(_PURPOSE, title), seal(_ORDER, entry.order), entry)
    return CopiedEntry()


def open_titles(view: ReleaseView, vault: Vault) -> dict[str, str]:
    """By edition, the titles of a release's files. They are for its recipient alone."""
    editions = _list_editions(view)
    sealed = {edition.id: edition.sealed_title for edition in editions if edition.sealed_title}
    return _open_all(view.release.case, _PURPOSE, sealed, vault)


def open_order(view: ReleaseView, vault: Vault) -> dict[str, str]:
    """By edition, the ``ContentsEntry.order`` of those of a release's files that have one."""
    editions = _list_editions(view)
    sealed = {edition.id: edition.sealed_order for edition in editions if edition.sealed_order}
    return _open_all(view.release.case, _ORDER, sealed, vault)


def load_original_pages(view: ReleaseView, units: UnitOfWorkFactory) -> dict[str, OriginalPages]:
    """By edition, how each of a release's files is cited."""
    editions = _list_editions(view)
    noted: dict[str, list[PageStarts]] = {one.id: [] for one in editions}
    with units() as uow:
        for batch in uow.find(PageStarts, edition=[one.id for one in editions if one.typeset]):
            noted[batch.edition].append(batch)
    return {
        one.id: OriginalPages(one.original_pages, typeset=bool(one.typeset), noted=noted[one.id])
        for one in editions
    }


def _list_editions(view: ReleaseView) -> list[EditionFact]:
    return [view.editions[item.edition] for item in view.items if item.edition in view.editions]


def _open_all(case: str, purpose: str, sealed: dict[str, bytes], vault: Vault) -> dict[str, str]:
    opened = vault.open_values(case, purpose, [*sealed.values()]) if sealed else []
    return dict(zip(sealed, map(bytes.decode, opened), strict=True))
