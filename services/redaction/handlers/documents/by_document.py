"""Facts about a whole case, of which only the documents that have changed are loaded again.

The unit of work gives a document a new random ``ChangeToken`` whenever it writes the document's
review, files, prints, findings or proposals. No handler does, so none can forget to. Tokens are
read in the caller's transaction, so a result is never older than what that transaction sees.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Mapping
from dataclasses import dataclass, field
from typing import Any, TypeVar, cast

from services.redaction._cache import MINUTE, Cache
from services.redaction.domain.records import Item, Proposal, Review
from services.redaction.handlers.documents.transactions import _concatenate
from shared.ports.records import ChangeToken
from shared.ports.unit_of_work import UnitOfWork

P = TypeVar("P")
W = TypeVar("W")
_LIFETIME = 2 * MINUTE
_MOST_FACTS = 64  # of all cases together; a case at work has about ten
_MOST_PROPOSALS = 30_000


@dataclass(frozen=True, slots=True)
class _Derived:
    """One fact as of these ``tokens``, with the part of it that each document gave."""

    tokens: Mapping[str, str] | None = None
    parts: Mapping[str, Any] = field(default_factory=dict)
    whole: Any = None


@dataclass(frozen=True, slots=True)
class _Tokens:
    """The tokens of a case, as one text and by document."""

    joined: str = ""
    by_document: Mapping[str, str] = field(default_factory=dict)


_TOKENS: Cache[list[_Tokens]] = Cache(None, _LIFETIME, _MOST_FACTS, sliding=True)
_DERIVED: Cache[list[_Derived]] = Cache(None, _LIFETIME, _MOST_FACTS, sliding=True)
_PROPOSALS: Cache[tuple[Proposal, ...]] = Cache(
    None, _LIFETIME, _MOST_PROPOSALS, lambda found: 10 + len(found)
)
_PARTS: Cache[dict[str, tuple[str, object]]] = Cache(None, 2 * MINUTE, 16, sliding=True)


def derive_from_documents(
    case: str,
    uow: UnitOfWork,
    key: Hashable,
    load: Callable[[tuple[str, ...]], Mapping[str, P]],
    join: Callable[[Mapping[str, P]], W],
) -> W:
    """``join(load(documents))`` for all documents of a case, given to ``join`` in order of id.

    ``load`` answers by document, and may leave any out. It must read only records that renew a
    token. ``key`` names the fact, and holds all else that ``load`` and ``join`` depend on. Their
    results are shared and must not be changed.
    """
    tokens = _load_tokens(case, uow)
    latest = _DERIVED.get((case, key), lambda: [_Derived()])
    known = latest[0]
    if known.tokens is not tokens and known.tokens != tokens:
        same = {document for document, _ in tokens.items() & (known.tokens or {}).items()}
        parts = {document: part for document, part in known.parts.items() if document in same}
        parts |= load(tuple(sorted(tokens.keys() - same)))
        unchanged = known.tokens is not None and parts == known.parts
        whole = known.whole if unchanged else join(dict(sorted(parts.items())))
        known = latest[0] = _Derived(tokens, parts, whole)
    return cast(W, known.whole)


def _load_tokens(case: str, uow: UnitOfWork) -> Mapping[str, str]:
    """Return the token of each document of a case, by id. While none changes, this reads one row.

    No token is ever used twice, so two transactions that find the same list of them find the same
    documents in the same state.
    """
    joined = _concatenate(uow, ChangeToken, "token", by=(), case=case).get((), "")
    latest = _TOKENS.get(case, lambda: [_Tokens()])
    known = latest[0]
    if joined and joined == known.joined:
        return known.by_document

    # A document has no token if it was not written since a release without tokens stored it.
    by_document = {document: "" for (document,) in uow.tally(Review, ("id",), case=case)}
    by_document.update(uow.tally(ChangeToken, ("id", "token"), case=case).keys())
    by_document.pop(case, None)  # that of its decisions
    latest[0] = _Tokens(joined, by_document)
    return by_document


def find_proposals(item: Item, uow: UnitOfWork) -> tuple[Proposal, ...]:
    """The proposals of a file in order of their start, loaded once for each state of it."""
    token = tuple(uow.tally(ChangeToken, ("token",), id=item.document))
    return _PROPOSALS.get(
        (item.case, item.id, token),
        lambda: tuple(uow.find(Proposal, item=item.id, order_by="start")),
    )


def derive_from_some(
    case: str,
    documents: Collection[str],
    uow: UnitOfWork,
    key: Hashable,
    load: Callable[[tuple[str, ...]], Mapping[str, P]],
) -> dict[str, P]:
    """``load(documents)`` in order of id, on the same terms, without a look at any other."""
    tokens = dict(uow.tally(ChangeToken, ("id", "token"), id=tuple(documents)).keys())
    shared = _PARTS.get((case, key), dict)
    known = {one: its for one in tokens if (its := shared.get(one)) and its[0] == tokens[one]}
    stale = tuple(sorted(set(documents) - known.keys()))
    known |= (
        {one: (tokens.get(one, ""), part) for one, part in load(stale).items()} if stale else {}
    )
    shared.update(known)
    return {one: cast(P, known[one][1]) for one in sorted(known)}
