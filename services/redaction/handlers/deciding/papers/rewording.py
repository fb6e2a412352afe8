"""Checks and stores the words that an officer types in place of an author's."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from services.redaction.detectors.base import _without_judge
from services.redaction.domain.marks.decisions import by_hand, proposed, relabelled
from services.redaction.domain.papers.days import name_key_day
from services.redaction.domain.papers.records import REWORDING, Rewording, name_rewording
from services.redaction.domain.papers.selected_words import SELECTION_LABEL, Range, widen_selection
from services.redaction.domain.papers.wording import find_start
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import Item, Proposal, Review
from services.redaction.domain.spans import BY_SENDER, Category, Detect
from services.redaction.engine.papers.lines import LineKind, PaperFile
from services.redaction.handlers.deciding.marks.proposals import add_accepted, open_review
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.papers.marks import (
    list_hidden_names,
    list_in_records,
    list_possible_readers,
)
from services.redaction.handlers.rules.papers.typed_wordings import explain_refusal, open_typed
from services.redaction.handlers.rules.reconciling import compare_copies
from shared.domain.errors import Invalid
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.text.sentences import find_sentence

LONGEST_WORDING = 120  # characters
_REACH = 300  # characters of a sentence that the detectors read with a wording


class Typed(NamedTuple):
    """Checked words. ``has_detail`` says that they hold a name, a place or a day of their own."""

    words: str
    has_detail: bool


@dataclass(frozen=True, slots=True)
class WordingChecker:
    """Checks a typed wording as the paper's own words were checked, in its sentence."""

    review: Review
    rules: CaseRules
    detect: Detect
    units: UnitOfWorkFactory
    vault: Vault

    def check(self, typed: str, item: Item, text: str, mark: Proposal) -> Typed:
        """Return the words to store for a mark. Raises Invalid ``wording``."""
        words = " ".join(typed.split())
        if not any(map(str.isalnum, words)):
            raise Invalid("wording", "Enter the words to use instead")
        if len(words) > LONGEST_WORDING:
            raise Invalid(
                "wording",
                f"Shorten the new words to {LONGEST_WORDING} characters or fewer. They have "
                f"{len(words):,}",
            )
        if not words.isprintable() or {"[", "]"} & set(words):
            raise Invalid("wording", "Use no square brackets or invisible characters")
        with self.units() as uow:
            readers = list_possible_readers(self.review, uow)
        for reader in readers:
            if held := explain_refusal(words, reader, self.rules):
                raise Invalid("wording", f"Use other words. These include {held}")

        kinds = self._list_lines(words, item, text, mark)
        if kinds & {LineKind.MUST_CHANGE, LineKind.IN_RECORDS}:
            raise Invalid(
                "wording", "Use other words. These include a name or detail from the case"
            )
        is_key_day = name_key_day(text[mark.start : mark.end], self.rules.register)
        if is_key_day and LineKind.EXACT_DAY in kinds:
            raise Invalid("wording", "Use words that do not give an exact date")
        return Typed(words, has_detail=bool(kinds))

    def _list_lines(self, words: str, item: Item, text: str, mark: Proposal) -> set[LineKind]:
        """Return the kinds of line that the words would be, had the author written them."""
        start = find_start(text, mark.start, mark.category)
        first, last = find_sentence(text, start, mark.end, _REACH)
        sentence = text[first:start] + words + text[mark.end : last]
        typed = Covered([(start - first, start - first + len(words))])
        register = self.rules.register
        detected = _without_judge(self.detect)(sentence, register)
        spans = [span for span in detected if typed.touches(*span[:2])]
        with self.units() as uow:
            marks = proposed(item, sentence, spans, open_salt(item.case, uow, self.vault))
            in_records = list_in_records(self.review, sentence, marks, uow, self.vault)
            names = list_hidden_names(self.rules, list_possible_readers(self.review, uow))
        file = PaperFile(sentence, marks, register, Covered(()), Covered(()), in_records, names)
        return {need.kind for found in marks if (need := file.find_need(found))}


def store_wordings(
    document: str,
    typed: Mapping[Proposal, Typed],
    dropped: Collection[Proposal],
    *,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
) -> None:
    """Store the words for some marks of an open paper, and forget those of the ``dropped``."""
    review = open_review(document, uow)
    stored = _load_stored([*typed, *dropped], uow, vault)
    for mark in dropped:
        key = name_rewording(mark.item, mark.start, mark.end)
        if stored.pop(key, None):
            uow.remove(Rewording, key)
    for mark, (words, has_detail) in typed.items():
        key = name_rewording(mark.item, mark.start, mark.end)
        earlier, earlier_words = stored.get(key, (None, ""))
        if words == earlier_words:
            continue
        wording = Rewording(
            id=key,
            case=review.case,
            document=document,
            item=mark.item,
            start=mark.start,
            end=mark.end,
            sealed=vault.seal_value(review.case, REWORDING, words.encode()),
            has_detail=has_detail,
            typed_by=person,
        )
        if earlier:
            uow.save(replace(wording, revision=earlier.revision))
        else:
            uow.add(wording)
    compare_copies(review.case, [document], uow, vault)


def mark_selection(item: Item, text: str, place: Range, uow: UnitOfWork, vault: Vault) -> Proposal:
    """Return the mark for words that an officer selected. It is not stored."""
    marks = [mark for mark in find_proposals(item, uow) if mark.detector != BY_SENDER]
    place = widen_selection(text, *place, marks)
    for mark in marks:
        if (mark.start, mark.end) == place:
            return mark
    salt = open_salt(item.case, uow, vault)
    return by_hand(item, text, [place], Category.OTHER, SELECTION_LABEL, salt)[0]


def store_selection(
    selected: Proposal,
    typed: Typed | None,
    *,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
    clock: Clock,
) -> None:
    """Have every copy of an open paper print ``typed`` for the selected words, or else [Withheld].

    That holds in this one place. Raises Conflict ``review-not-open``.
    """
    open_review(selected.document, uow)
    inside = []
    for mark in find_proposals(uow.get(Item, selected.item), uow):
        is_inside = selected.start <= mark.start and mark.end <= selected.end
        if is_inside and mark.detector != BY_SENDER:
            inside.append(mark)
    same_place = [
        mark for mark in inside if (mark.start, mark.end) == (selected.start, selected.end)
    ]
    # Another mark of the same length could outrank hers, and some recipients read its words.
    for mark in same_place:
        chosen = relabelled(mark, SELECTION_LABEL, person, clock.now())
        if mark.category == Category.DATE_OF_BIRTH:  # which has its own label, whatever is chosen
            chosen = replace(chosen, category=str(Category.DATE))
        uow.save(chosen)
    if not same_place:
        add_accepted(selected, person, uow, clock)

    # A wording for some of the selected words would be printed in the middle of hers.
    dropped = [mark for mark in inside if not typed or mark not in same_place]
    wordings = {selected: typed} if typed else {}
    store_wordings(selected.document, wordings, dropped, person=person, uow=uow, vault=vault)


def _load_stored(
    marks: Sequence[Proposal], uow: UnitOfWork, vault: Vault
) -> dict[str, tuple[Rewording, str]]:
    return {
        wording.id: (wording, words)
        for item in uow.find(Item, id=sorted({mark.item for mark in marks}))
        for wording, words in open_typed(item, uow, vault).items()
    }
