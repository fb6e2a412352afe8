"""Which words a case hides and how firmly, from its stored words and today's decisions."""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import chain

from services.redaction._cache import MINUTE, Cache
from services.redaction.detectors.tables.cues import TITLES
from services.redaction.domain.case_table import Decisions
from services.redaction.domain.found_names import shorten_fingerprint
from services.redaction.domain.groups import NAMED
from services.redaction.domain.hidden_words import HiddenWords, RowName, find_hiding_rows
from services.redaction.domain.labels import Labeller
from services.redaction.domain.linked import LinkedRegister
from services.redaction.domain.overlap import DETAILS, PEOPLE
from services.redaction.domain.pictures import PICTURE
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.spans import BY_EVERYDAY, BY_TAKEN
from services.redaction.domain.term_records import TermConfirmation, TermDecision
from services.redaction.domain.terms import MarkKey, Owner, Term, derive_id
from services.redaction.engine.taken_words import TOKEN, Taken, TakenWords
from services.redaction.handlers.documents.labels import REMOVED, open_successors
from services.redaction.handlers.documents.stored_register import open_salt
from services.redaction.handlers.rules.taken_words import (
    WordsByFile,
    find_index_key,
    load_hidden_words,
)
from shared.ports.records import ChangeToken
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed_text import ignore_destroyed_key
from shared.text.folding import fold_letters

_LABELLED = frozenset({str(Owner.LABEL), str(Owner.ENTRY)})
_MOST_CASES = 16
_DECISIONS: Cache[list[tuple[object, Decisions]]] = Cache(
    None, 2 * MINUTE, _MOST_CASES, sliding=True
)
_RULES: Cache[list[WordRules]] = Cache(None, 2 * MINUTE, _MOST_CASES, sliding=True)


@dataclass(frozen=True, eq=False)
class WordRules:
    """``linked`` are the rules of a national review's cases, whose binding words hold here too."""

    case: str
    stored: WordsByFile
    decisions: Decisions
    labeller: Labeller
    index_key: bytes
    linked: tuple[WordRules, ...]
    prepared: dict[Hashable, list[Taken]]

    @cached_property
    def rows(self) -> dict[RowName, TermDecision]:
        """The rows that take their new forms out."""
        every = (one for its in self.stored.values() for one in its if one.owner in _LABELLED)
        terms = ((one.term, one.name_row(self.labeller)) for one in every)
        return find_hiding_rows(self.case, terms, self.decisions)

    def find_binding(self, words: HiddenWords) -> TermDecision | None:
        """The decision by which these words bind: their term's, or else their row's."""
        if own := self.decisions.find_binding(words.term):
            return own
        made = self.rows.get(words.name_row(self.labeller)) if words.follows_row else None
        return (
            made if made and made.binds_since and not self.decisions.is_lifted(words.term) else None
        )

    @cached_property
    def taken(self) -> TakenWords:
        """All that is sought in the case's files."""
        best: dict[tuple[str, ...], Taken] = {}
        for one in self._list_taken():
            known = best.setdefault(one.parts, one)
            if known is not one:
                best[one.parts] = _merge(known, one)
        return TakenWords(best.values(), self.index_key)

    @cached_property
    def binding(self) -> list[Taken]:
        """The words that are hidden unasked."""
        if not self.linked and not any(one.binds_since for one in self.decisions.made.values()):
            return []
        return [one for one in self.taken.every if one.binds_since]

    @cached_property
    def digest(self) -> str:
        """A hash of those; empty if there are none."""
        said = sorted(
            (one.fingerprint, one.from_all, one.like.entry, str(one.binds_since))
            for one in self.binding
        )
        return derive_id(said) if said else ""

    def find_for_mark(self, key: MarkKey, term: Term) -> Taken | None:
        """The binding words that a mark certainly is, whichever term they were decided as."""
        if not self.binding or term.registered or key.detector == BY_EVERYDAY:
            return None
        found = self._by_value.get(key.fingerprint)
        found = found or self._by_value.get(fold_letters(next(iter(term.written))))
        unclear = found and found.is_everyday and term.row.doubt and key.detector != BY_TAKEN
        return None if unclear or key.category == PICTURE else found

    @cached_property
    def _by_value(self) -> dict[str, Taken]:
        firm = (one for one in self.binding if one.like.detector != BY_EVERYDAY)
        return {value: one for one in firm for value in (one.fingerprint, one.letters)}

    def _list_taken(self) -> Iterator[Taken]:
        for words in chain.from_iterable(self.stored.values()):
            made = self.find_binding(words)
            if made or (words.taken and not self.decisions.is_lifted(words.term)):
                key = (words, made)
                if key not in self.prepared:
                    self.prepared[key] = _prepare(words, made)
                yield from self.prepared[key]
        for one in (one for rules in self.linked for one in rules.binding):
            # A label of one case means somebody else in another.
            like = one.like._replace(label=REMOVED, entry=REMOVED) if one.like.entry else one.like
            yield replace(one, like=like)


def _prepare(words: HiddenWords, made: TermDecision | None) -> list[Taken]:
    """What is sought for words; of a name that binds, also its parts and its untitled form."""
    from_all = bool(made and (made.from_all or words.given))
    whole = Taken(
        shorten_fingerprint(words.fingerprint), words.words, words.make_span(),
        frozenset(() if words.detector == BY_EVERYDAY else [words.words]),
        from_list=words.chosen or (from_all and words.words.islower()),
        fingerprint=words.fingerprint, binds_since=made.binds_since if made else None,
        from_all=from_all, decided_by=made.decided_by if made else "",
    )  # fmt: skip
    if not whole.parts or not (from_all or words.given or _is_telling(whole)):
        return []
    is_name = made and words.category in PEOPLE and whole.parts[1:]
    pieces = TOKEN.findall(words.words) if is_name else []
    parts = (
        Taken(whole.key, one, whole.like, frozenset([one])) for one in pieces if one[2:].isalpha()
    )
    title, _, bare = words.words.partition(" ")
    has_title = pieces[2:] and title.rstrip(".").lower() in TITLES
    named = [replace(whole, words=bare, written=frozenset([bare]))] if has_title else []
    return [whole, *named, *(one for one in parts if not one.is_everyday)]


def _is_telling(found: Taken) -> bool:
    """Whether a detector's words mean the same elsewhere: not "nurse", nor the end of a link."""
    if found.like.category in DETAILS:
        return bool(found.binds_since) and not found.is_everyday
    lone = found.words.isalpha() and found.words.islower() and found.like.category not in NAMED
    return not (lone and found.is_everyday)


def _merge(*alike: Taken) -> Taken:
    """Of equal words those that hide most, else those that a person labelled, else the surest."""

    def rank(one: Taken) -> tuple[object, ...]:
        firm, since = bool(one.written), one.binds_since.timestamp() if one.binds_since else 0
        wide = one.from_all or one.like.category not in DETAILS
        return (
            firm,
            bool(since),
            wide,
            one.from_all,
            since,
            bool(one.like.entry),
            one.like.confidence,
        )

    best = max(alike, key=rank)
    written = best.written.union(
        *(one.written for one in alike if one.binds_since or not best.binds_since)
    )
    return best if written == best.written else replace(best, written=written)


def load_decisions(case: str, uow: UnitOfWork) -> Decisions:
    """What was decided and confirmed for the whole case; the same object until that changes."""
    token = tuple(uow.tally(ChangeToken, ("token",), id=case))
    latest = _DECISIONS.get(case, lambda: [(None, Decisions({}, {}))])
    known, decisions = latest[0]
    if known != token or not token:
        now = Decisions(
            {one.id: one for one in uow.find(TermDecision, case=case)},
            {one.id: one for one in uow.find(TermConfirmation, case=case)},
        )
        decisions = decisions if now == decisions else now
        latest[0] = token, decisions
    return decisions


def load_word_rules(case: str, uow: UnitOfWork, vault: Vault) -> WordRules:
    """The rules as this transaction sees them. Raises Refused once the case is destroyed."""
    salt, linked = open_salt(case, uow, vault), []
    for link in uow.find(LinkedRegister, review=case):
        with ignore_destroyed_key():
            linked.append(load_word_rules(link.case, uow, vault))
    stored, decisions = load_hidden_words(case, salt, uow, vault), load_decisions(case, uow)
    labeller = open_successors(uow.get(CaseRegister, case), vault)
    index_key = find_index_key(case, uow, vault, make=False)
    now = WordRules(case, stored, decisions, labeller, index_key, tuple(linked), {})
    latest = _RULES.get((case, salt), lambda: [now])
    known = latest[0]
    same = known.stored is stored and known.decisions is decisions and known.linked == now.linked
    if not (same and (known.index_key, known.labeller.assigned) == (index_key, labeller.assigned)):
        known = latest[0] = replace(now, prepared=known.prepared)
    return known
