"""The one place that says what a case hides from whom.

Marks, typed text, titles, labels, roles and the verifier's request all ask ``CaseRules``.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import cached_property

from services.redaction.domain.case_table import Row
from services.redaction.domain.decisions import BY_RULES, is_given
from services.redaction.domain.generic import GENERIC
from services.redaction.domain.overlap import DETAILS
from services.redaction.domain.passages import LEFT_OUT, concerns
from services.redaction.domain.pictures import PICTURE
from services.redaction.domain.policy import PARTLY_READ, Treatment, is_own, treatment
from services.redaction.domain.records import CaseRegister, Proposal, Review
from services.redaction.domain.register import Register
from services.redaction.domain.secret_records import Secret, SecretPlace, Wording
from services.redaction.domain.spans import BY_EVERYDAY, BY_HAND, Category, Reason, Span
from services.redaction.domain.terms import KEPT_BY_SENTENCE, MarkKey, Term
from services.redaction.engine.secret_matching import FoldedText, SecretMatcher
from services.redaction.engine.taken_words import Taken, find_in_text, is_certain
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.stored_register import open_register
from services.redaction.handlers.rules.case_secrets import open_wordings
from services.redaction.handlers.rules.case_terms import load_terms
from services.redaction.handlers.rules.secret_origins import list_withheld
from services.redaction.handlers.rules.word_rules import WordRules, load_decisions, load_word_rules
from shared.contracts.marks import LIKE_WITHHELD, PROFESSIONAL, WITHHELD, Mark
from shared.domain.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

_OF_ANOTHER_CASE = frozenset({AudienceKind.PARTNER, AudienceKind.FAMILY})
"""Readers of a national review who may belong to only one of its cases."""
_COLLEAGUES = frozenset({Category.STAFF, Category.STAFF_NUMBER, Category.ORGANISATION})
OF_WORK = _COLLEAGUES | {Category.PHONE, Category.EMAIL}
"""The kinds that may be a professional's, and that two people can pass in one place."""
_REVIEWER, _PUBLIC = Audience(AudienceKind.REVIEWER), Audience(AudienceKind.PUBLIC)


class CaseRules:
    """The register, the words and rows taken out, the withheld passages and the Keeps of a case.

    Each is loaded when it is first needed, and then stays as it was.
    """

    def __init__(
        self, case: str, units: UnitOfWorkFactory, vault: Vault, register: Register | None = None
    ) -> None:
        self.case, self._units, self._vault, self._register = case, units, vault, register

    @cached_property
    def register(self) -> Register:
        """With the entries of linked cases. Opening it is logged."""
        if self._register is not None:
            return self._register
        with self._units() as uow:
            record = uow.get(CaseRegister, self.case)
        return open_register(record, self._vault, SEARCHER).register

    @cached_property
    def words(self) -> WordRules:
        """What was taken out or kept."""
        with self._units() as uow:
            return load_word_rules(self.case, uow, self._vault)

    @cached_property
    def passages(self) -> list[tuple[Secret, Wording]]:
        """What was withheld."""
        with self._units() as uow:
            secrets = list_withheld(self.case, uow)
        wordings = open_wordings(secrets, self._units, self._vault)
        return [(one, wordings[one.id]) for one in secrets]

    def is_hidden(self, taken: Taken, audience: Audience) -> bool:
        """Whether an audience's copies lose these words: most read a trait, and some their own."""
        like = taken.like._replace(detector=BY_HAND) if taken.from_all else taken.like
        return treatment(like, audience, self.register) is not Treatment.KEEP

    def list_readers(self, row: Row, audiences: Iterable[Audience]) -> dict[Audience, Treatment]:
        """Those who still read some of a row once it is taken out, exactly or broadly."""
        kinds = {
            (key.category, key.entry, self._is_from_all(key, term))
            for term in row.terms
            for key in {one.key._replace(item="", start=-1) for one in term.marks}
            if key.category != PICTURE
        }
        spans = [
            Span(0, 0, Category(kind), "", Reason.DIRECT_ID, BY_HAND * from_all, 1.0, entry)
            for kind, entry, from_all in kinds
        ]
        found = {}
        for audience in audiences:
            every = [(one, treatment(one, audience, self.register)) for one in spans]
            if any(how is Treatment.KEEP for _, how in every):
                found[audience] = Treatment.KEEP
            elif any(
                how is Treatment.GENERALISE and one.category in PARTLY_READ for one, how in every
            ):
                found[audience] = Treatment.GENERALISE
        return found

    def _is_from_all(self, key: MarkKey, term: Term) -> bool:
        found = self.words.find_for_mark(key, term) or self.words.decisions.find_binding(term.id)
        return is_given(key.detector, key.entry) or bool(found and found.from_all)

    def find_marks(
        self, field: str, text: str, audience: Audience, detected: Sequence[Span] = ()
    ) -> list[Mark]:
        """Where a text that leaves as it is holds, or resembles, what is hidden from its reader.

        ``detected`` is what the detectors find in it. An agency (``OWN``) reads nothing that is
        withheld from anybody, but knows its colleagues and is spared doubts about words.
        """
        is_agency = audience.kind is AudienceKind.OWN
        marks = {
            Mark(field, one.start, one.end, WITHHELD if one.certain else LIKE_WITHHELD)
            for secret, one in self.find_passages(text, _PUBLIC if is_agency else audience)
            if not (is_agency and secret.reason == LEFT_OUT)
        }
        for taken, span, certain in self.find_words(
            text, _REVIEWER if is_agency else audience, detected
        ):
            if is_agency and not taken.from_all and (not certain or span.category in _COLLEAGUES):
                continue
            kind = PROFESSIONAL if span.category in OF_WORK else WITHHELD
            if certain and (taken.from_all or span.category not in DETAILS):
                marks.add(Mark(field, span.start, span.end, kind))
            elif taken.binds_since or span.detector != BY_EVERYDAY:
                marks.add(Mark(field, span.start, span.end, str(span.category)))
        return sorted(marks)

    def find_words(
        self, text: str, audience: Audience, detected: Sequence[Span] = ()
    ) -> list[tuple[Taken, Span, bool]]:
        """The places of words that are hidden from an audience, and whether each is certain.

        Their own details are none, and "May" in a date that was ``detected`` is nobody.
        """
        own = [one for one in detected if is_own(one, audience, self.register)]
        dates = [one for one in detected if one.category in BY_RULES]
        return [
            (taken, span, is_certain(taken, span))
            for taken, span in find_in_text(text, self.words.taken.every)
            if self.is_hidden(taken, audience)
            and not any(
                one.start <= span.start and span.end <= one.end
                for one in (*own, *(() if taken.from_all else dates))
            )
        ]

    def find_passages(self, text: str, audience: Audience) -> list[tuple[Secret, SecretPlace]]:
        """The copies and likenesses of passages that are withheld from an audience."""
        within = FoldedText(text)
        return [
            (secret, place)
            for secret, matcher in self._matchers
            if concerns(secret, audience, self.register)
            or (secret.case != self.case and audience.kind in _OF_ANOTHER_CASE)
            for place in matcher.find_places(within)
        ]

    @cached_property
    def _matchers(self) -> list[tuple[Secret, SecretMatcher]]:
        return [(one, SecretMatcher(one.kind, wording)) for one, wording in self.passages]

    def is_telling(self, label: str) -> bool:
        """Whether a label or a role holds something hidden. Anybody may come to read one."""
        return any(one.certain for _, one in self.find_passages(label, _PUBLIC)) or any(
            certain or (taken.binds_since and label[span.start].isupper())
            for taken, span, certain in self.find_words(label, _REVIEWER)
            if not GENERIC.issuperset(taken.parts)
        )


def list_kept_marks(review: Review, uow: UnitOfWork, vault: Vault) -> tuple[set[str], set[str]]:
    """The ids of a document's marks that an agreed Keep covers, and of those whose Keep waits."""
    if all(one.take_out for one in load_decisions(review.case, uow).made.values()):
        return set(), set()
    here = load_terms(review.case, uow, vault, document=review.id)
    decisions, marks = here.decisions, uow.find(Proposal, item=tuple(here.files))
    read = {
        (item.id, start)
        for term in filter(decisions.is_agreed_keep, here.terms.list_all())
        for key, (item, start, _) in here.list_sentences(term)
        if key in decisions.list_read_sentences(term)
    }
    terms = [(one, term) for one in marks if (term := here.terms.find(one))]
    agreed = (one for one, term in terms if decisions.is_agreed_keep(term))
    return (
        {p.id for p in agreed if p.category not in KEPT_BY_SENTENCE or (p.item, p.start) in read},
        {one.id for one, term in terms if decisions.is_waiting_keep(term)},
    )
