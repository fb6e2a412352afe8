"""Keeps the titles that officers type, and chooses the title of each edition."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from services.redaction.domain.copies.file_titles import (
    FileTitle,
    is_attached,
    make_standard_titles,
)
from services.redaction.domain.records import Item, Review
from services.redaction.domain.withholding.withheld import Passage, concerns
from services.redaction.handlers.deciding.copies.own_titles import OwnTitle
from services.redaction.handlers.deciding.marks.proposals import open_review
from services.redaction.handlers.documents.reviews import current_items, find_typed_titles
from shared.domain.copies.audience import Audience
from shared.domain.document_names import SELF_TITLED, add_reference
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.web.titles import DocumentTitle, titles_of

PURPOSE = "redaction-file-title"

CheckTitle = Callable[[str, str, str], bool]
"""Given a case, an audience and a typed title: whether the audience may read it."""


@dataclass(frozen=True, slots=True)
class TitledFile:
    """A readable file with its standard title, and the typed one if it has any."""

    item: str
    standard: str
    typed: str


def list_titled_files(review: Review, units: UnitOfWorkFactory, vault: Vault) -> list[TitledFile]:
    """The readable files of the version under review, in order."""
    with units() as uow:
        name = titles_of([review.id], uow)[review.id]
        standard = make_standard_titles(current_items(review, uow), name.reference, name.purpose)
        sealed = {one.id: one.sealed for one in find_typed_titles(review, uow)}
    opened = vault.open_values(review.case, PURPOSE, list(sealed.values())) if sealed else []
    typed = dict(zip(sealed, opened, strict=True))
    return [TitledFile(key, one, typed.get(key, b"").decode()) for key, one in standard.items()]


def save_titles(
    document: str,
    version: int,
    titles: Mapping[str, str],
    *,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
) -> None:
    """Keep new titles, by item; an empty one brings back the standard title.

    Raises Conflict ``review-not-open``, or ``version-changed`` if they are for an earlier version.
    """
    review = open_review(document, uow)
    if review.version != version:
        raise Conflict("version-changed", "A new version has arrived. Check the titles again.")
    uow.save(review)  # conflicts with a submission at the same moment
    for item, title in titles.items():
        uow.remove(FileTitle, item)
        if title:
            sealed = vault.seal_value(review.case, PURPOSE, title.encode())
            uow.add(FileTitle(item, document, review.case, version, sealed, person))


def choose_file_title(
    item: str,
    audience: str,
    review: Review,
    check: CheckTitle,
    units: UnitOfWorkFactory,
    vault: Vault,
    own: OwnTitle | None = None,
    check_own: CheckTitle | None = None,
    *,
    is_whole: bool = True,
) -> tuple[str, bytes | None]:
    """What an audience sees its copy of a file called and, if that was typed, the sealed words.

    A typed title that fails the ``check`` gives way to the file's ``own``, and that to the standard
    one, which is empty until the document's reference is known. So does the typed title of a file
    from which a passage is withheld, or whose copy is not ``is_whole``: no check can tell whether
    it says the same in other words.
    The file's own title must pass ``check_own``, if that is given, instead of ``check``.
    """
    with units() as uow:
        name = titles_of([review.id], uow)[review.id]
        items = current_items(review, uow)
        reader, passages = (
            Audience.parse(audience),
            uow.find(Passage, document=review.id, item=item),
        )
        typed = (
            []
            if not is_whole or any(concerns(one, reader) for one in passages)
            else uow.find(FileTitle, id=item)
        )
    passes = partial(check, review.case, audience)
    for one in typed:
        title = vault.open_value(one.case, PURPOSE, one.sealed).decode()
        if passes(title):
            return add_reference(title, name.reference, name.purpose), one.sealed
    if not name.reference:
        return "", None
    own_passes = partial(check_own or check, review.case, audience)
    return propose_title(item, items, name, own or OwnTitle(), own_passes), None


def propose_title(
    item: str,
    items: Sequence[Item],
    name: DocumentTitle,
    own: OwnTitle,
    passes: Callable[[str], bool],
) -> str:
    """The title of one of a document's files if none is typed, by what ``passes`` the check.

    Its own words need no later check: whatever rules them out withdraws the copy that shows them.
    """
    standard = make_standard_titles(items, name.reference, name.purpose).get(item, "")
    if name.purpose not in SELF_TITLED or not standard:
        return standard
    if own.heading and passes(own.words):
        if any(one.id == item and is_attached(one, items) for one in items):
            return f"{standard}: {own.words}"
        return add_reference(own.words, name.reference, name.purpose)
    return f"{standard}, {own.date}" if own.date and passes(own.date) else standard
