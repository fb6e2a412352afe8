"""Facts about a whole case, of which only the documents that have changed are loaded again.

The unit of work gives a document a new random ``ChangeToken`` whenever it writes the document's
review, files, prints, findings or proposals. No handler does, so none can forget to. Tokens are
read in the caller's transaction, so a result is never older than what that transaction sees.

A fact has a part for each document, so the room for facts is counted in parts. When it is full,
the case that was used longest ago goes whole. The case at hand always stays, however large it is:
every request needs all its facts.
"""

import sys
from collections.abc import Callable, Collection, Hashable, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple, cast

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.records import Item, Proposal, Review
from shared.ports.records import ChangeToken
from shared.ports.unit_of_work import UnitOfWork

_LIFETIME = 2 * MINUTE
# Of all cases together. A case of 2,000 pages has about 300 documents, and ten facts about each.
_MOST_PARTS = 20_000
_MOST_CASES = 64
_MOST_PROPOSALS = 30_000
_FEW_DOCUMENTS = 8  # For more, it costs less to read the whole case's tokens as one row.


@dataclass(frozen=True, slots=True)
class _Derived:
    """One fact as of these ``tokens``, with the part of it that each document gave."""

    tokens: Mapping[str, str] | None = None
    parts: Mapping[str, Any] = field(default_factory=dict)
    whole: Any = None


class _Part(NamedTuple):
    """What one document gave as of this token."""

    token: str
    value: Any


@dataclass(slots=True)
class _Fact:
    """A fact as it was last joined, and the parts that were loaded by themselves since then."""

    derived: _Derived = field(default_factory=_Derived)
    loose: dict[str, _Part] = field(default_factory=dict)

    def find_parts(self, tokens: Mapping[str, str]) -> dict[str, Any]:
        """Return the parts that are known as of these tokens, by document."""
        derived, loose = self.derived, self.loose  # Another thread may replace them.
        parts = {}
        for document, token in tokens.items():
            if document in derived.parts and (derived.tokens or {}).get(document) == token:
                parts[document] = derived.parts[document]
            elif document in loose and loose[document].token == token:
                parts[document] = loose[document].value
        return parts


@dataclass(frozen=True, slots=True)
class _Tokens:
    """The tokens of a case, as one text and by document."""

    joined: str = ""
    by_document: Mapping[str, str] = field(default_factory=dict)


def _count_parts(kept: object) -> int:
    if isinstance(kept, _Fact):
        return len(kept.derived.tokens or ()) + len(kept.loose)
    return 0  # It follows from the facts, and goes with them.


class _Case:
    """All that is kept of one case."""

    def __init__(self) -> None:
        self.tokens = _Tokens()
        # Each expires by itself, so that words under a destroyed key do not last with the case.
        self.facts: Cache[Any] = Cache(None, _LIFETIME, sys.maxsize, _count_parts, sliding=True)

    def weigh(self) -> int:
        return max(self.facts.size, _MOST_PARTS // _MOST_CASES)


_CASES: Cache[_Case] = Cache(None, _LIFETIME, _MOST_PARTS, _Case.weigh, sliding=True)
_PROPOSALS: Cache[tuple[Proposal, ...]] = Cache(
    None, _LIFETIME, _MOST_PROPOSALS, lambda found: 10 + len(found)
)


def keep_with_case[W](case: str, key: Hashable, make: Callable[[], W]) -> W:
    """Return the value that is kept with a case's facts under ``key``, or a new one.

    Whatever holds on to a fact's parts belongs here, or they would outlast the case's room.
    """
    return cast(W, _CASES.get(case, _Case).facts.get(key, make))


def _make_room(case: str, key: Hashable) -> None:
    """Weigh a fact that has changed, and let go of other cases if the room is full."""
    _CASES.get(case, _Case).facts.weigh_again(key)
    _CASES.weigh_again(case)


def derive_from_documents[P, W](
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
    tokens = load_tokens(case, uow)
    fact = keep_with_case(case, key, _Fact)
    known = fact.derived
    if known.tokens is not tokens and known.tokens != tokens:
        same = {document for document, _ in tokens.items() & (known.tokens or {}).items()}
        parts = {document: part for document, part in known.parts.items() if document in same}
        changed = {document: tokens[document] for document in tokens.keys() - same}
        parts |= fact.find_parts(changed)
        parts |= load(tuple(sorted(changed.keys() - parts.keys())))
        unchanged = known.tokens is not None and parts == known.parts
        whole = known.whole if unchanged else join(dict(sorted(parts.items())))
        known = fact.derived = _Derived(tokens, parts, whole)
        fact.loose = {}
        _make_room(case, key)
    return cast(W, known.whole)


def load_tokens(case: str, uow: UnitOfWork) -> Mapping[str, str]:
    """Return the token of each document of a case, by id. While none changes, this reads one row.

    No token is ever used twice, so two transactions that find the same list of them find the same
    documents in the same state.
    """
    joined = uow.concatenate(ChangeToken, "token", by=(), case=case).get((), "")
    kept = _CASES.get(case, _Case)
    known = kept.tokens
    if joined and joined == known.joined:
        return known.by_document

    # A document has no token if it was not written since a release without tokens stored it.
    documents = uow.concatenate(Review, "id", by=(), case=case).get((), "")
    by_document = dict.fromkeys(documents.split(",") if documents else (), "")
    by_document.update(uow.tally(ChangeToken, ("id", "token"), case=case).keys())
    by_document.pop(case, None)  # that of its decisions
    kept.tokens = _Tokens(joined, by_document)
    return by_document


def find_proposals(item: Item, uow: UnitOfWork) -> tuple[Proposal, ...]:
    """The proposals of a file in order of their start, loaded once for each state of it."""
    token = tuple(uow.tally(ChangeToken, ("token",), id=item.document))
    return _PROPOSALS.get(
        (item.case, item.id, token),
        lambda: tuple(uow.find(Proposal, item=item.id, order_by="start")),
    )


def derive_from_some[P](
    case: str,
    documents: Collection[str],
    uow: UnitOfWork,
    key: Hashable,
    load: Callable[[tuple[str, ...]], Mapping[str, P]],
) -> dict[str, P]:
    """``load(documents)`` in order of id, on the same terms, without a look at any other.

    It shares its parts with ``derive_from_documents`` for the same ``key``.
    """
    if len(documents) > _FEW_DOCUMENTS:
        of_case = load_tokens(case, uow)
        tokens = {document: of_case[document] for document in of_case.keys() & documents}
    else:
        tokens = dict(uow.tally(ChangeToken, ("id", "token"), id=tuple(documents)).keys())
    fact = keep_with_case(case, key, _Fact)
    parts = fact.find_parts(tokens)
    if stale := tuple(sorted(set(documents) - parts.keys())):
        for document, part in load(stale).items():
            parts[document] = part
            fact.loose[document] = _Part(tokens.get(document, ""), part)
        _make_room(case, key)
    return dict(sorted(parts.items()))
