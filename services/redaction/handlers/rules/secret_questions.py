"""What the second reader is asked about the case's secrets, and what the verifier looks for."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from services.redaction.domain import earlier_text
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.detection.overlap import resolve
from services.redaction.domain.marks.decisions import BY_RULES, accepted_spans
from services.redaction.domain.ranges import Covered
from services.redaction.domain.recipients.policy import Treatment, is_own, treatment
from services.redaction.domain.records import Item, Proposal, ProposalState, RiskAnswer
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.residual import Risk, RiskKind, make_risk
from services.redaction.domain.spans import Category, Replacement
from services.redaction.domain.withholding.secret_records import (
    Match,
    Secret,
    SecretHit,
    SecretKind,
    Wording,
)
from services.redaction.domain.withholding.withheld import (
    LEFT_OUT,
    TO_THE_END,
    LiftedPassage,
    Passage,
    concerns,
    is_asked_afresh,
    is_everything,
)
from services.redaction.engine.case_table.taken_words import Taken, find_in_text, is_certain
from services.redaction.engine.withholding.passage_hashes import list_runs_to_verify
from services.redaction.engine.withholding.quotations import is_quotation
from services.redaction.engine.withholding.secret_matching import (
    FoldedText,
    find_words,
    widen_to_sentence,
)
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.reviews import name_documents
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.withholding.case_secrets import describe_words
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from services.redaction.proof.withholding.case_secrets import Secrets
from shared.domain.copies.audience import Audience, name_audiences
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

_KINDS = {
    Match.SAME: RiskKind.SECRET_SHOWN,
    Match.SIMILAR: RiskKind.LIKE_WITHHELD,
    Match.MENTION: RiskKind.INFORMANT,
}
_OTHER_WORDS = {
    RiskKind.INFORMANT: "The informant's passage is withheld",
    RiskKind.LIKE_WITHHELD: "The passage that it resembles is withheld",
}
"""The words of these questions are not withheld themselves, so their source says what is."""
_WHOLE_FILE = (
    "This file is the same as one that is withheld there, or is part of the withheld passage"
)
_LIFTED = (
    ". An officer wants to stop hiding it. If you approve a copy that shows it, it stops being "
    "hidden in the whole case"
)
_LETTER = re.compile(r"[^\W_]")
_HOUSEHOLD = frozenset({"child", "sibling", "parent"})
"""Named on every page, so all their mentions in a file are one question."""


@dataclass(frozen=True, slots=True)
class FileSecrets:
    """The secrets of a case as they concern one of its files."""

    item: Item
    text: str
    register: Register
    proposals: Sequence[Proposal]
    secrets: Sequence[tuple[Secret, Wording, str]]
    """Each with its wording, and the sentence that says where it comes from."""
    hits: dict[str, SecretHit]
    answered: frozenset[tuple[str, str]]
    rules: CaseRules | None = None
    words: Mapping[Taken, Sequence[tuple[int, int]]] = field(default_factory=dict)
    """The binding words that the file may hold, each with its certain places."""
    has_earlier_sentences: bool = False
    """As the file's reading says."""

    def for_requester(self) -> FileSecrets:
        """Return the secrets that bind a subject access request."""
        binding = [described for described in self.secrets if not is_asked_afresh(described[0])]
        return replace(self, secrets=binding)

    def list_risks(self, audience: Audience, withheld: Sequence[Replacement]) -> Iterator[Risk]:
        """The questions for one audience, whose copy leaves out the ranges ``withheld``."""
        for secret, wording, source in self._select(audience):
            for risk in self._ask(secret, wording, audience, withheld):
                whole = risk.places == ((0, TO_THE_END),)
                said = f"{source}. {_WHOLE_FILE}" if whole else source
                if risk.kind in _OTHER_WORDS and not whole:
                    said = re.sub(r"^Withheld", _OTHER_WORDS[risk.kind], said)
                yield replace(risk, source=said, about=(secret.id,))
        for taken in self._select_words(self.words, audience):
            shown = [one for one in self.words[taken] if self._is_shown(*one, withheld)]
            if kept := self._find_readable(shown, audience):
                secret = describe_words(self.item.case, taken)
                risk = make_risk(self.item.id, RiskKind.SECRET_SHOWN, kept)
                yield replace(risk, source=describe_source(secret, {}), about=(secret.id,))

    def _select_words(self, every: Iterable[Taken], audience: Audience) -> list[Taken]:
        return [one for one in every if self.rules and self.rules.is_hidden(one, audience)]

    def _list_sought(self, audience: Audience) -> list[str]:
        """The verifier cannot tell a name from an everyday word, so it gets no doubts."""
        within = FoldedText(self.text if self.words else "")
        dates = Covered((one.start, one.end) for one in self.proposals if one.category in BY_RULES)
        unclear = {
            one
            for one, certain in self.words.items()
            for start, end in find_words(one.words, within)
            if not Covered(certain).touches(start, end)
            if dates.touches(start, end)
            or (one.is_everyday and self.text[start:end] not in one.written)
        }
        return [
            one.words
            for one in self._select_words(self.rules.words.binding if self.rules else (), audience)
            if (not one.is_everyday or one.parts[1:] or one.from_list) and one not in unclear
        ]

    def describe_for_verifier(
        self, audience: Audience, withheld: Sequence[Replacement]
    ) -> Secrets | None:
        """The secrets that this audience's copy must not hold, and what people passed."""
        # The verifier would stop a likeness of what was merely left out, and nobody could pass it.
        theirs = [found for found in self._select(audience) if found[0].reason != LEFT_OUT]
        words = self._list_sought(audience)
        if not theirs and not words:
            return None
        passed = [
            place
            for risk in self.list_risks(audience, withheld)
            if risk.kind is not RiskKind.WITHHELD_ELSEWHERE
            and (risk.id, str(audience)) in self.answered
            for place in risk.places
        ]
        passed += [
            s[:2] for s in accepted_spans(self.proposals) if is_own(s, audience, self.register)
        ]
        texts = {kind: [w.text for one, w, _ in theirs if one.kind is kind] for kind in SecretKind}
        hashed = []
        for secret, wording, _ in theirs:
            texts[secret.kind] += wording.earlier
            if wording.hashes:
                hashed += list_runs_to_verify(secret.kind, wording.hashes)
        return Secrets(
            hashed=hashed,
            words=[*words, *texts[SecretKind.WORDS]],
            passages=texts[SecretKind.PASSAGE],
            files=texts[SecretKind.FILE],
            names=sorted({name for _, wording, _ in theirs for name in wording.names}),
            allowed=sorted({self.text[start:end] for start, end in passed}),
        )

    def _select(self, audience: Audience) -> list[tuple[Secret, Wording, str]]:
        return [one for one in self.secrets if concerns(one[0], audience, self.register)]

    def _ask(
        self, secret: Secret, wording: Wording, audience: Audience, withheld: Sequence[Replacement]
    ) -> Iterator[Risk]:
        item = self.item.id
        places = self.hits[secret.id].places if secret.id in self.hits else []
        if secret.reason == LEFT_OUT:
            places = [place for place in places if place.certain]  # 0.5.0 stored retellings too
        shown = [one for one in places if self._is_shown(one.start, one.end, withheld)]
        for start, end, match in shown:
            risk = make_risk(item, _KINDS[match], [(start, end)])
            quotes = match is Match.SIMILAR and is_quotation(self.text[start:end], wording)
            yield replace(risk, is_quotation=quotes)
        copies = [one[:2] for one in places if one.certain and one not in shown]
        if copies and secret.document != self.item.document and secret.reason != LEFT_OUT:
            yield make_risk(item, RiskKind.WITHHELD_ELSEWHERE, copies)
        widen = earlier_text.find_sentence if self.has_earlier_sentences else widen_to_sentence
        for label in set(wording.entries if secret.case == self.item.case else ()) - {
            audience.label
        }:
            sentences = {
                widen(self.text, one.start, one.end)
                for one in self.proposals
                if (one.entry, one.category) == (label, Category.PERSON)
                and self._is_shown(one.start, one.end, withheld)
            }
            entry = self.register.entry(label)
            together = sentences and entry and entry.role in _HOUSEHOLD
            for group in [sentences] if together else ({one} for one in sentences):
                yield make_risk(item, RiskKind.INFORMANT, group)

    def _is_shown(self, start: int, end: int, withheld: Sequence[Replacement]) -> bool:
        """Whether any letter of a range lies outside the withheld ranges, which are in order.

        A whole file is shown unless all of it is withheld: it may be a picture without letters.
        """
        if (start, end) == (0, TO_THE_END):
            return not is_everything(withheld)
        for one in withheld:
            if _LETTER.search(self.text, start, min(end, one.start)):
                return True
            start = max(start, one.end)
        return bool(_LETTER.search(self.text, start, end))

    def _find_readable(
        self, places: Sequence[tuple[int, int]], audience: Audience
    ) -> list[tuple[int, int]]:
        near = Covered(places)
        marks = [
            replace(one, state=ProposalState.ACCEPTED)
            for one in (self.proposals if places else ())
            if one.state is not ProposalState.REJECTED and near.touches(one.start, one.end)
        ]
        settled = Covered(
            one[:2]
            for one in resolve(accepted_spans(marks), self.text, threshold=0.0)
            if treatment(one, audience, self.register) is not Treatment.KEEP
            or is_own(one, audience, self.register)
        )
        return [one for one in places if not settled.touches(*one)]


def load_file_secrets(
    item: Item,
    text: str,
    register: Register,
    units: UnitOfWorkFactory,
    vault: Vault,
    *,
    has_earlier_sentences: bool = False,
) -> FileSecrets:
    """Open the case's rules, with what was found, decided and answered in one file."""
    rules = CaseRules(item.case, units, vault, register)
    if not any((rules.words.binding, rules.passages)):
        return FileSecrets(item, text, register, (), (), {}, frozenset())
    with units() as uow:
        proposals, index = find_proposals(item, uow), uow.find(FileFindings, id=item.id)
        hits = {one.secret: one for one in uow.find(SecretHit, item=item.id)}
        answers = uow.find(RiskAnswer, document=item.document, version=item.version)
        names = name_documents(item.case, uow) if rules.passages else {}
        lifted = uow.tally(LiftedPassage, ("id",), case=item.case)
    described = [
        (one, wording, describe_source(one, names) + _LIFTED * ((one.origin,) in lifted))
        for one, wording in rules.passages
    ]
    answered = frozenset((one.risk, one.audience) for one in answers)
    near = rules.words.taken.select_for(index[0].word_index if index else b"", under_marks=True)
    words: dict[Taken, list[tuple[int, int]]] = {one: [] for one in near if one.binds_since}
    dates = Covered((one.start, one.end) for one in proposals if one.category in BY_RULES)
    for taken, span in find_in_text(text, words):
        if is_certain(taken, span) and (taken.from_all or not dates.touches(*span[:2])):
            words[taken].append(span[:2])
    return FileSecrets(
        item,
        text,
        register,
        proposals,
        described,
        hits,
        answered,
        rules,
        words,
        has_earlier_sentences,
    )


def describe_source(secret: Secret, documents: dict[str, str]) -> str:
    """Where a secret comes from, such as "Withheld from Father A in H-01 Health return"."""
    if secret.kind is SecretKind.WORDS:
        return "Redacted everywhere else"
    where = documents.get(secret.document, "a linked case")
    return f"Withheld from {name_audiences(secret.audiences)} in {where}"


def describe_repeats(case: str, passages: Sequence[Passage], uow: UnitOfWork) -> dict[str, str]:
    """By id, where each of the passages that repeat another was first withheld."""
    if not any(one.repeat for one in passages):
        return {}
    names = name_documents(case, uow)
    sources = {one.id: describe_source(one, names) for one in list_withheld(case, uow)}
    return {one.id: sources.get(one.secret, "") for one in passages if one.repeat}
