"""Says which words a case hides and how firmly, from its stored words and today's decisions.

Words *bind* if they hold for the whole case: wherever they certainly stand, they are hidden without
a question. Other words that were taken out are only proposed elsewhere.
"""

from collections.abc import Hashable, Iterator
from dataclasses import dataclass, fields, replace
from functools import cached_property
from itertools import chain
from typing import Any, NamedTuple

from services.redaction.cache import MINUTE, Cache
from services.redaction.detectors.word_lists.cues import TITLES
from services.redaction.domain.case_table.hidden_words import (
    HiddenWords,
    RowName,
    WordsId,
    find_hiding_rows,
)
from services.redaction.domain.case_table.rows import Decisions
from services.redaction.domain.case_table.terms import MarkKey, Owner, Term, derive_id
from services.redaction.domain.detection.found_names import shorten_fingerprint
from services.redaction.domain.detection.overlap import DETAILS, PEOPLE
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.marks.pictures import PICTURE
from services.redaction.domain.marks.term_records import TermConfirmation, TermDecision
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.linked import LinkedRegister
from services.redaction.domain.spans import BY_EVERYDAY, BY_TAKEN, Category
from services.redaction.engine.case_table.taken_words import TOKEN, Taken, TakenWords
from services.redaction.handlers.documents.labels import REMOVED, open_successors
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.rules.case_table.taken_words import (
    WordsByFile,
    find_index_key,
    load_hidden_words,
)
from shared.ports.records import ChangeToken
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.text.date_names import month_number
from shared.text.folding import fold_letters

_ROWS_WITH_LABELS = frozenset({str(Owner.LABEL), str(Owner.ENTRY)})
_MOST_CASES = 16
_SHORTEST_PART = 3  # characters of a part of a name that is sought by itself


_DecisionGroups = dict[tuple[tuple[Any, ...], str], dict[str, TermDecision]]
"""Decisions by term id, under all that is stored of them: their other fields, and those ids."""
_SHARED_FIELDS = tuple(field.name for field in fields(TermDecision) if field.name != "id")


class _LoadedDecisions(NamedTuple):
    """A case's decisions, and the change token under which they were loaded."""

    token: object
    decisions: Decisions
    groups: _DecisionGroups


# Each value is a list of one, so that it can be replaced.
_DECISIONS: Cache[list[_LoadedDecisions]] = Cache(None, 2 * MINUTE, _MOST_CASES, sliding=True)
_RULES: Cache[list[WordRules]] = Cache(None, 2 * MINUTE, _MOST_CASES, sliding=True)


@dataclass(frozen=True, eq=False)
class WordRules:
    """The stored words and the decisions of a case at one moment, and what follows from them.

    ``linked`` are the rules of a national review's cases, whose binding words hold here too.
    ``index_key`` is empty once the source documents are destroyed. ``prepared`` remembers what is
    sought for each pair of stored words and decision, and is handed on to the case's next rules.
    """

    case: str
    stored: WordsByFile
    decisions: Decisions
    labeller: Labeller
    index_key: bytes
    linked: tuple[WordRules, ...]
    prepared: dict[Hashable, list[Taken]]

    @cached_property
    def rows(self) -> dict[RowName, TermDecision]:
        """The rows that take their new forms out, each with the decision by which it does."""
        term_rows = [
            (words.term, words.name_row(self.labeller))
            for words in self._distinct_words
            if words.owner in _ROWS_WITH_LABELS
        ]
        return find_hiding_rows(self.case, term_rows, self.decisions)

    @cached_property
    def stored_ids(self) -> frozenset[WordsId]:
        """The ids of the words that are stored with any file."""
        return frozenset([(words.term, words.fingerprint) for words in self._distinct_words])

    def find_binding(self, words: HiddenWords) -> TermDecision | None:
        """Return the decision by which these words bind: their term's, or else their row's."""
        if words.term in self._binding_by_term:
            return self._binding_by_term[words.term]
        if not self._binding_by_row or not words.follows_row:
            return None
        if words.term in self._lifted_terms:
            return None  # two people agreed to keep this form, even if its row is out
        return self._binding_by_row.get(words.name_row(self.labeller))

    @cached_property
    def _binding_by_term(self) -> dict[str, TermDecision]:
        return {
            term: decision
            for term, decision in self.decisions.made.items()
            if decision.binds_since and self.decisions.find_binding(term)
        }

    @cached_property
    def _binding_by_row(self) -> dict[RowName, TermDecision]:
        if not self._binding_by_term:
            return {}
        return {row: decision for row, decision in self.rows.items() if decision.binds_since}

    @cached_property
    def _lifted_terms(self) -> set[str]:
        return {term for term in self.decisions.said if self.decisions.is_lifted(term)}

    @cached_property
    def taken(self) -> TakenWords:
        """All the words that are sought in the case's files, each of them once."""
        by_parts: dict[tuple[str, ...], Taken] = {}
        for taken in chain(self._list_own_taken(), self._list_linked_taken()):
            earlier = by_parts.setdefault(taken.parts, taken)
            if earlier is not taken:
                by_parts[taken.parts] = _merge(earlier, taken)
        return TakenWords(by_parts.values(), self.index_key)

    @cached_property
    def binding(self) -> list[Taken]:
        """The words that are hidden without a question."""
        if not self._binding_by_term and not self.linked:
            return []
        return [taken for taken in self.taken.every if taken.binds_since]

    @cached_property
    def digest(self) -> str:
        """A hash of the binding words, which is empty if there are none."""
        if not self.binding:
            return ""
        facts = [
            (taken.fingerprint, taken.from_all, taken.like.entry, str(taken.binds_since))
            for taken in self.binding
        ]
        return derive_id(sorted(facts))

    def find_for_mark(self, key: MarkKey, term: Term) -> Taken | None:
        """Return the binding words that a mark certainly is, under whichever term they bind."""
        if not self.binding or term.registered:
            return None
        if key.detector == BY_EVERYDAY or key.category == PICTURE:
            return None
        taken = self.binding_by_value.get(key.fingerprint)
        if taken is None:
            first_spelling = next(iter(term.written))
            taken = self.binding_by_value.get(fold_letters(first_spelling))
        if taken is None:
            return None
        # A doubtful "Hope" may be the everyday word, unless the search itself read it as the name.
        may_be_everyday = taken.is_everyday and term.row.doubt and key.detector != BY_TAKEN
        return None if may_be_everyday else taken

    @cached_property
    def binding_by_value(self) -> dict[str, Taken]:
        """The binding words that are not in doubt, by their fingerprint and by their letters."""
        found = {}
        for taken in self.binding:
            if taken.like.detector != BY_EVERYDAY:
                found[taken.fingerprint] = taken
                found[taken.letters] = taken
        return found

    @cached_property
    def _distinct_words(self) -> list[HiddenWords]:
        """The stored words. Those that several files store alike are listed once."""
        return list(dict.fromkeys(chain.from_iterable(self.stored.values())))

    def _list_own_taken(self) -> Iterator[Taken]:
        """Yield what is sought for the stored words that bind, or are taken out in their file."""
        for words in self._distinct_words:
            decision = self.find_binding(words)
            if decision is None and (not words.taken or words.term in self._lifted_terms):
                continue
            key = (words, decision)
            if key not in self.prepared:
                self.prepared[key] = _prepare(words, decision)
            yield from self.prepared[key]

    def _list_linked_taken(self) -> Iterator[Taken]:
        """Yield the binding words of the linked cases."""
        for rules in self.linked:
            for taken in rules.binding:
                like = taken.like
                if like.entry:
                    # A label of one case means somebody else in another.
                    like = like._replace(label=REMOVED, entry=REMOVED)
                yield replace(taken, like=like)


def _prepare(words: HiddenWords, binding: TermDecision | None) -> list[Taken]:
    """Return what is sought for stored words. ``binding`` is the decision by which they bind."""
    from_all = binding is not None and bool(binding.from_all or words.given)
    # Words that were only ever marked as perhaps everyday words have no spelling that is certain.
    spellings = [] if words.detector == BY_EVERYDAY else [words.words]
    whole = Taken(
        key=shorten_fingerprint(words.fingerprint),
        words=words.words,
        like=words.make_span(),
        written=frozenset(spellings),
        from_list=words.chosen or (from_all and words.words.islower()),
        fingerprint=words.fingerprint,
        binds_since=binding.binds_since if binding else None,
        from_all=from_all,
        decided_by=binding.decided_by if binding else "",
    )
    if not whole.parts:
        return []
    if not (from_all or words.given or _identifies_elsewhere(whole)):
        return []
    if binding and words.category in PEOPLE and len(whole.parts) > 1:
        return [whole, *_list_shorter_names(whole)]
    return [whole]


def _list_shorter_names(name: Taken) -> list[Taken]:
    """Return what else is sought for a name that binds.

    For "Mrs Imelda Crabtree", "Imelda Crabtree" binds too. "Imelda" and "Crabtree" do not bind, so
    they are only asked about.
    """
    found = []
    parts = TOKEN.findall(name.words)
    first_word, _, untitled = name.words.partition(" ")
    has_title = first_word.rstrip(".").lower() in TITLES
    if has_title and len(parts[1:]) > 1:
        found.append(replace(name, words=untitled, written=frozenset([untitled])))
    for part in parts:
        # This passes over initials, and over numbers.
        if not part[_SHORTEST_PART - 1 :].isalpha():
            continue
        alone = Taken(key=name.key, words=part, like=name.like, written=frozenset([part]))
        if not alone.is_everyday:
            found.append(alone)
    return found


def _identifies_elsewhere(taken: Taken) -> bool:
    """Return whether words that a detector proposed mean the same wherever they stand.

    A trait such as "nurse" does not, nor does an everyday word that only ended a link.
    """
    category = taken.like.category
    if category in DETAILS:
        return taken.binds_since is not None and not taken.is_everyday
    if category in NAMED:
        return True
    if category is Category.DATE_OF_BIRTH and _is_day_or_month(taken.words):
        return False
    is_one_small_word = taken.words.isalpha() and taken.words.islower()
    return not (is_one_small_word and taken.is_everyday)


def _is_day_or_month(words: str) -> bool:
    """Return whether words are only such a part of a date, as a table may give a cell to each."""
    return (words.isdigit() and len(words) <= len("dd")) or bool(month_number(words))


class _Strength(NamedTuple):
    """How much words hide. Each field counts only where those before it are equal."""

    has_certain_spelling: bool
    binds: bool
    is_hidden_from_most: bool
    is_hidden_from_all: bool
    binds_since: float
    is_labelled_by_person: bool
    confidence: float


def _measure_strength(taken: Taken) -> _Strength:
    binds_since = taken.binds_since.timestamp() if taken.binds_since else 0
    return _Strength(
        has_certain_spelling=bool(taken.written),
        binds=bool(binds_since),
        # Most recipients read a trait, a relationship or an event although it is taken out.
        is_hidden_from_most=taken.from_all or taken.like.category not in DETAILS,
        is_hidden_from_all=taken.from_all,
        binds_since=binds_since,
        is_labelled_by_person=bool(taken.like.entry),
        confidence=taken.like.confidence,
    )


def _merge(first: Taken, second: Taken) -> Taken:
    """Return the stronger of two records of the same words, with the spellings of both."""
    stronger = max(first, second, key=_measure_strength)
    spellings = stronger.written
    for taken in (first, second):
        # A spelling that was only taken out in one place must not come to bind by merging.
        if taken.binds_since or not stronger.binds_since:
            spellings |= taken.written
    if spellings == stronger.written:
        return stronger
    return replace(stronger, written=spellings)


def load_decisions(case: str, uow: UnitOfWork) -> Decisions:
    """Return what was decided and confirmed for the case: the same object until that changes."""
    token = tuple(uow.tally(ChangeToken, ("token",), id=case))
    latest = _DECISIONS.get(case, lambda: [_LoadedDecisions(None, Decisions({}, {}), {})])
    cached = latest[0]
    if token and token == cached.token:
        return cached.decisions

    groups = _load_decision_groups(case, uow, cached.groups)
    made: dict[str, TermDecision] = {}
    for group in groups.values():
        made.update(group)
    said = {answer.id: answer for answer in uow.find(TermConfirmation, case=case)}
    decisions = Decisions(made, said)
    if decisions == cached.decisions:
        decisions = cached.decisions
    latest[0] = _LoadedDecisions(token, decisions, groups)
    return decisions


def _load_decision_groups(case: str, uow: UnitOfWork, known: _DecisionGroups) -> _DecisionGroups:
    """Load a case's decisions. Groups that are stored just as they are ``known`` are used again.

    One change decides many terms alike, and those come from the database as one row.
    """
    groups = {}
    stored_groups = uow.concatenate(TermDecision, "id", _SHARED_FIELDS, case=case)
    for values, term_ids in stored_groups.items():
        group = known.get((values, term_ids))
        if group is None:
            shared = dict(zip(_SHARED_FIELDS, values, strict=True))
            group = {term: TermDecision(id=term, **shared) for term in term_ids.split(",")}
        groups[values, term_ids] = group
    return groups


def load_word_rules(case: str, uow: UnitOfWork, vault: Vault) -> WordRules:
    """Return the rules as this transaction sees them. Raises Refused once the case is destroyed."""
    salt = open_salt(case, uow, vault)
    linked = []
    for link in uow.find(LinkedRegister, review=case):
        with ignore_destroyed_key():
            linked.append(load_word_rules(link.case, uow, vault))
    rules = WordRules(
        case=case,
        stored=load_hidden_words(case, salt, uow, vault),
        decisions=load_decisions(case, uow),
        labeller=open_successors(uow.get(CaseRegister, case), vault),
        index_key=find_index_key(case, uow, vault, make=False),
        linked=tuple(linked),
        prepared={},
    )

    # The rules of the last call are used again if they can be, with all that they worked out.
    latest = _RULES.get((case, salt), lambda: [rules])
    cached = latest[0]
    if _have_same_inputs(cached, rules):
        return cached
    updated = replace(rules, prepared=cached.prepared)
    latest[0] = updated
    return updated


def _have_same_inputs(first: WordRules, second: WordRules) -> bool:
    return (
        first.stored is second.stored
        and first.decisions is second.decisions
        and first.linked == second.linked
        and first.index_key == second.index_key
        and first.labeller.assigned == second.labeller.assigned
    )
