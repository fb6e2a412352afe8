"""A copy's title, its preview, and the cache of its pages."""

from collections.abc import Hashable, Sequence
from weakref import WeakValueDictionary

from services.redaction.domain.papers.publications import UNNAMED, Publisher
from services.redaction.domain.records import (
    Edition,
    Item,
    Review,
)
from services.redaction.engine.copies import pipeline
from services.redaction.engine.copies.page_cache import PageCache
from services.redaction.handlers.building.editions import build_draft, plan_draft, reserved_labels
from services.redaction.handlers.deciding.copies.file_titles import CheckTitle, choose_file_title
from services.redaction.handlers.deciding.copies.own_titles import OwnTitle
from services.redaction.handlers.documents.reviews import (
    open_reading,
)
from shared.domain.copies.audience import Audience
from shared.ports.sandbox import Sandbox
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, Vault


def share_page_cache(key: Hashable) -> PageCache:
    """The cache that others hold under this key, or a new one; it goes with its last holder."""
    return _in_use.setdefault(key, PageCache())


def choose_title(
    edition: Edition,
    review: Review,
    check: CheckTitle,
    units: UnitOfWorkFactory,
    vault: Vault,
    own: OwnTitle | None = None,
    check_own: CheckTitle | None = None,
    *,
    is_whole: bool = True,
) -> tuple[str, bytes | None]:
    """What an edition's recipients see it called and, if that was typed, the sealed words."""
    return choose_file_title(
        edition.item,
        edition.audience,
        review,
        check,
        units,
        vault,
        own,
        check_own,
        is_whole=is_whole,
    )


_in_use: WeakValueDictionary[Hashable, PageCache] = WeakValueDictionary()


def preview_file(
    item: Item,
    audience: Audience,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    sandbox: Sandbox,
    actor: Actor,
    pages: Sequence[int] = (),
    publisher: Publisher = UNNAMED,
) -> tuple[bytes, str]:
    """Return a preview of an edition, and its file type. It is not signed, proved or kept.

    Whatever is still undecided is hidden in it. If the edition is made of the source's pages and
    ``pages`` names some, only those are made. Raises what ``pipeline.build`` raises.
    """
    reading = open_reading(item, vault, actor)
    wanted = plan_draft(item, reading, audience, publisher, units, vault, actor)
    labeller = reserved_labels(item.case, reading, wanted, units, vault)
    built = build_draft(
        item, reading, wanted, labeller, vault=vault, sandbox=sandbox, actor=actor, pages=pages
    )
    return built, pipeline.edition_type(reading, wanted)
