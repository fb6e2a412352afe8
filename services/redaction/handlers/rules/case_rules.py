"""The one place that says what a case hides from whom.

Marks, typed text, titles, labels, roles and the verifier's request all ask ``CaseRules``.
"""

from collections.abc import Collection, Iterable, Sequence
from functools import cached_property
from typing import NamedTuple

from services.redaction.domain.case_table.rows import Row
from services.redaction.domain.case_table.terms import KEPT_BY_SENTENCE, MarkKey, Term
from services.redaction.domain.detection.overlap import DETAILS
from services.redaction.domain.marks.decisions import BY_RULES, is_given
from services.redaction.domain.marks.pictures import PICTURE
from services.redaction.domain.marks.term_records import name_for_public
from services.redaction.domain.marks.unasked import changes_a_copy
from services.redaction.domain.recipients.policy import (
    PARTLY_READ,
    READ_AS_WRITTEN,
    Treatment,
    is_own,
    treatment,
)
from services.redaction.domain.records import CaseRegister, Proposal, Review
from services.redaction.domain.register.entries import Register
from services.redaction.domain.register.generic_words import GENERIC
from services.redaction.domain.spans import BY_EVERYDAY, BY_HAND, Category, Reason, Span
from services.redaction.domain.withholding.secret_records import Secret, SecretPlace, Wording
from services.redaction.domain.withholding.withheld import LEFT_OUT, concerns
from services.redaction.engine.case_table.taken_words import Taken, find_in_text, is_certain
from services.redaction.engine.passages.repeated_sentences import SentenceIndex
from services.redaction.engine.withholding.secret_matching import (
    FoldedText,
    SecretMatcher,
    make_matcher,
)
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms, load_terms
from services.redaction.handlers.rules.case_table.word_rules import (
    WordRules,
    load_decisions,
    load_word_rules,
)
from services.redaction.handlers.rules.passages.left_out import load_left_out
from services.redaction.handlers.rules.withholding.case_secrets import open_wordings
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.contracts.marks import LIKE_WITHHELD, PROFESSIONAL, WITHHELD, Mark
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

_OF_ANOTHER_CASE = frozenset({AudienceKind.PARTNER, AudienceKind.FAMILY})
"""Readers of a national review who may belong to only one of its cases."""
_COLLEAGUES = frozenset({Category.STAFF, Category.STAFF_NUMBER, Category.ORGANISATION})
OF_WORK = _COLLEAGUES | {Category.PHONE, Category.EMAIL}
"""The kinds that may be a professional's, and that two people can pass in one place."""
_REVIEWER = Audience(AudienceKind.REVIEWER)
_PUBLIC = Audience(AudienceKind.PUBLIC)


class CaseRules:
    """The register, the words and rows taken out, the withheld passages and the Keeps of a case.

    Each is loaded when it is first needed, and then stays as it was.
    """

    def __init__(
        self, case: str, units: UnitOfWorkFactory, vault: Vault, register: Register | None = None
    ) -> None:
        self.case = case
        self._units = units
        self._vault = vault
        self._register = register
        self._left_out: dict[Audience, SentenceIndex] = {}

    @cached_property
    def register(self) -> Register:
        """The register, with the entries of linked cases. Opening it is logged."""
        if self._register is not None:
            return self._register
        with self._units() as uow:
            record = uow.get(CaseRegister, self.case)
        return open_register(record, self._vault, SEARCHER).register

    @cached_property
    def words(self) -> WordRules:
        """The words that were taken out or kept."""
        with self._units() as uow:
            return load_word_rules(self.case, uow, self._vault)

    @cached_property
    def passages(self) -> list[tuple[Secret, Wording]]:
        """What was withheld, each with its wording."""
        with self._units() as uow:
            secrets = list_withheld(self.case, uow)
        wordings = open_wordings(secrets, self._units, self._vault)
        return [(secret, wordings[secret.id]) for secret in secrets]

    def is_hidden(self, taken: Taken, audience: Audience) -> bool:
        """Return whether these words are hidden from the audience.

        Traits are hidden only from the public, and a relative may read her own details.
        """
        span = taken.like
        if taken.from_all:
            # The policy hides what a person added from everybody, whatever its kind.
            span = span._replace(detector=BY_HAND)
        return treatment(span, audience, self.register, taken.words) is not Treatment.KEEP

    def list_readers(self, row: Row, audiences: Iterable[Audience]) -> dict[Audience, Treatment]:
        """Return the audiences that still read some of a row once it is taken out.

        They read it as written (``KEEP``), or less exactly (``GENERALISE``).
        """
        spans = self._list_sample_spans(row)
        readers = {}
        for audience in audiences:
            for span in spans:
                treated = treatment(span, audience, self.register)
                if treated is Treatment.KEEP:
                    readers[audience] = Treatment.KEEP
                    break
                if treated is Treatment.GENERALISE and span.category in PARTLY_READ:
                    readers[audience] = Treatment.GENERALISE
        return readers

    def changes_a_copy(self, key: MarkKey, term: Term, recipients: Collection[Audience]) -> bool:
        """Return whether one of these recipients loses anything if such marks are taken out."""
        if key.category not in READ_AS_WRITTEN:
            return True
        return changes_a_copy(self._make_sample_span(key, term), recipients, self.register)

    def _list_sample_spans(self, row: Row) -> set[Span]:
        """Return one span for each sort of mark in a row that the policy can tell apart."""
        spans = set()
        for term in row.terms:
            keys = {marks.key._replace(item="", start=-1) for marks in term.marks}
            spans |= {self._make_sample_span(key, term) for key in keys if key.category != PICTURE}
        return spans

    def _make_sample_span(self, key: MarkKey, term: Term) -> Span:
        return Span(
            start=0,
            end=0,
            category=Category(key.category),
            label="",
            reason=Reason.DIRECT_ID,
            detector=BY_HAND if self._is_hidden_from_all(key, term) else "",
            confidence=1.0,
            entry=key.entry,
        )

    def _is_hidden_from_all(self, key: MarkKey, term: Term) -> bool:
        if is_given(key.detector, key.entry):
            return True
        binding = self.words.find_for_mark(key, term) or self.words.decisions.find_binding(term.id)
        return binding is not None and bool(binding.from_all)

    def find_marks(
        self, field: str, text: str, audience: Audience, detected: Sequence[Span] = ()
    ) -> list[Mark]:
        """Return where a text holds, or resembles, what is hidden from its reader.

        This is for text that leaves as it is written. ``detected`` is what the detectors find in
        it. An agency (``OWN``) reads nothing that is withheld from anybody, but it knows its
        colleagues and is spared doubts about words.
        """
        marks = self._mark_passages(field, text, audience)
        marks |= self._mark_words(field, text, audience, detected)
        for repeat in self._load_left_out(audience).find_repeats(text):
            marks.add(Mark(field, repeat.start, repeat.end, LIKE_WITHHELD))
        return sorted(marks)

    def _load_left_out(self, audience: Audience) -> SentenceIndex:
        if audience not in self._left_out:
            with self._units() as uow:
                self._left_out[audience] = load_left_out(self.case, audience, uow, self._vault)
        return self._left_out[audience]

    def _mark_passages(self, field: str, text: str, audience: Audience) -> set[Mark]:
        is_agency = audience.kind is AudienceKind.OWN
        # What is withheld from anybody is withheld from the public.
        reader = _PUBLIC if is_agency else audience
        marks = set()
        for secret, place in self.find_passages(text, reader):
            if is_agency and secret.reason == LEFT_OUT:
                continue  # a paragraph that was only left out of a relative's copy
            kind = WITHHELD if place.certain else LIKE_WITHHELD
            marks.add(Mark(field, place.start, place.end, kind))
        return marks

    def _mark_words(
        self, field: str, text: str, audience: Audience, detected: Sequence[Span]
    ) -> set[Mark]:
        is_agency = audience.kind is AudienceKind.OWN
        # The policy hides no words from an agency, so it is treated as the reviewer is.
        reader = _REVIEWER if is_agency else audience
        marks = set()
        for taken, span, certain in self.find_words(text, reader, detected):
            agency_may_read = not certain or span.category in _COLLEAGUES
            if is_agency and agency_may_read and not taken.from_all:
                continue
            # It is only a guess that "hope" is the redacted "Hope", unless "hope" was redacted.
            words = text[span.start : span.end]
            was_redacted_in_small_letters = words.islower() and words == taken.words
            is_only_guessed = span.detector == BY_EVERYDAY and not was_redacted_in_small_letters
            if certain and (taken.from_all or span.category not in DETAILS):
                kind = PROFESSIONAL if span.category in OF_WORK else WITHHELD
                marks.add(Mark(field, span.start, span.end, kind))
            elif taken.binds_since or not is_only_guessed:
                # A doubt, or a detail, is marked by its kind, as a detector's finding is.
                marks.add(Mark(field, span.start, span.end, str(span.category)))
        return marks

    def find_words(
        self, text: str, audience: Audience, detected: Sequence[Span] = ()
    ) -> list[tuple[Taken, Span, bool]]:
        """Return each place of words that are hidden from an audience, and whether it is certain.

        ``detected`` is what the detectors find in the text. A place inside the audience's own
        details is passed over, and so is "May" inside a date, unless it is hidden from all.
        """
        own_details = [
            span
            for span in detected
            if is_own(span, audience, self.register, text[span.start : span.end])
        ]
        dates = [span for span in detected if span.category in BY_RULES]
        found = []
        for taken, span in find_in_text(text, self.words.taken.every):
            if not self.is_hidden(taken, audience) or _lies_within(span, own_details):
                continue
            if not taken.from_all and _lies_within(span, dates):
                continue
            found.append((taken, span, is_certain(taken, span)))
        return found

    def find_passages(self, text: str, audience: Audience) -> list[tuple[Secret, SecretPlace]]:
        """Return the copies and likenesses of the passages that are withheld from an audience."""
        folded = FoldedText(text)
        found = []
        for secret, matcher in self._matchers:
            if self.is_withheld_from(secret, audience):
                found += [(secret, place) for place in matcher.find_places(folded)]
        return found

    def is_withheld_from(self, secret: Secret, audience: Audience) -> bool:
        """Return whether a passage of the case, or of a linked one, is kept from an audience."""
        if concerns(secret, audience, self.register):
            return True
        is_of_linked_case = secret.case != self.case
        return is_of_linked_case and audience.kind in _OF_ANOTHER_CASE

    @cached_property
    def _matchers(self) -> list[tuple[Secret, SecretMatcher]]:
        return [(secret, make_matcher(secret, wording)) for secret, wording in self.passages]

    def is_telling(self, label: str) -> bool:
        """Return whether a label or a role holds something hidden. Anybody may come to read one."""
        if any(place.certain for _, place in self.find_passages(label, _PUBLIC)):
            return True
        return self._has_hidden_words(label)

    def select_with_hidden_words(self, labels: Collection[str]) -> list[str]:
        """Return those of some labels that hold words which the whole case hides, in order."""
        # Nearly always none does, and one search shows that.
        if not self.words.binding or not self._has_hidden_words("\n".join(labels)):
            return []
        return sorted(filter(self._has_hidden_words, labels))

    def _has_hidden_words(self, label: str) -> bool:
        for taken, span, certain in self.find_words(label, _REVIEWER):
            if GENERIC.issuperset(taken.parts):
                continue  # labels are made of such words, which identify nobody
            has_capital = label[span.start].isupper()
            if certain or (taken.binds_since and has_capital):
                return True
        return False


def _lies_within(span: Span, others: Iterable[Span]) -> bool:
    return any(other.start <= span.start and span.end <= other.end for other in others)


class KeptMarks(NamedTuple):
    """The ids of a document's marks that a Keep in the case's table concerns."""

    agreed: set[str]
    agreed_for_public: set[str]
    waiting: set[str]


def list_kept_marks(review: Review, uow: UnitOfWork, vault: Vault) -> tuple[set[str], set[str]]:
    """Return the ids of a document's marks that an agreed Keep covers, and whose Keep waits."""
    kept = load_kept_marks(review, uow, vault)
    return kept.agreed, kept.waiting


def load_kept_marks(review: Review, uow: UnitOfWork, vault: Vault) -> KeptMarks:
    """Return the same, and the marks whose Keep a second reader agreed to for the public too."""
    kept = KeptMarks(agreed=set(), agreed_for_public=set(), waiting=set())
    if all(decision.take_out for decision in load_decisions(review.case, uow).made.values()):
        return kept

    loaded = load_terms(review.case, uow, vault, document=review.id)
    read_places, public_places = _list_read_places(loaded)
    for mark in uow.find(Proposal, item=tuple(loaded.files)):
        term = loaded.terms.find(mark)
        if term is None:
            continue
        if loaded.decisions.is_waiting_keep(term):
            kept.waiting.add(mark.id)
        elif loaded.decisions.is_agreed_keep(term):
            # A Keep of a person, place or detail covers only the sentences that its reader saw.
            place = (mark.item, mark.start)
            if place in read_places or mark.category not in KEPT_BY_SENTENCE:
                kept.agreed.add(mark.id)
            if place in public_places:
                kept.agreed_for_public.add(mark.id)
    return kept


def _list_read_places(loaded: CaseTerms) -> tuple[set[tuple[str, int]], set[tuple[str, int]]]:
    """Return the file id and start of each kept mark in a sentence that a second reader saw.

    The second set has those to which she agreed for the public too.
    """
    read_places = set()
    public_places = set()
    for term in loaded.terms.list_all():
        if not loaded.decisions.is_agreed_keep(term):
            continue
        read_sentences = loaded.decisions.list_read_sentences(term)
        for sentence, (item, start, _end) in loaded.list_sentences(term):
            if sentence in read_sentences:
                read_places.add((item.id, start))
            if name_for_public(sentence) in read_sentences:
                public_places.add((item.id, start))
    return read_places, public_places
