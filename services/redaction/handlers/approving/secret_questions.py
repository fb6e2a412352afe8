"""What the second reader is asked about the case's secrets, and what the verifier looks for."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from services.redaction.domain.decisions import Covered, accepted_spans
from services.redaction.domain.overlap import resolve
from services.redaction.domain.passages import TO_THE_END, Passage, concerns, is_everything
from services.redaction.domain.policy import Treatment, is_own, treatment
from services.redaction.domain.records import Item, Proposal, ProposalState, RiskAnswer
from services.redaction.domain.register import Register
from services.redaction.domain.residual import Risk, RiskKind, make_risk
from services.redaction.domain.secret_records import Match, Secret, SecretHit, SecretKind, Wording
from services.redaction.domain.spans import Category, Replacement
from services.redaction.engine.secret_matching import widen_to_sentence
from services.redaction.handlers.deciding.case_secrets import open_wordings
from services.redaction.handlers.deciding.secret_origins import list_secrets
from services.redaction.handlers.reading.reviews import name_documents
from services.redaction.proof.case_secrets import Secrets
from shared.domain.audience import Audience, name_audiences
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

_KINDS = {
    Match.SAME: RiskKind.SECRET_SHOWN,
    Match.SIMILAR: RiskKind.LIKE_WITHHELD,
    Match.MENTION: RiskKind.INFORMANT,
}
_WHOLE_FILE = "This file is the same as one that is withheld there, or lies inside the passage"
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

    def list_risks(self, audience: Audience, withheld: Sequence[Replacement]) -> Iterator[Risk]:
        """The questions for one audience, whose copy leaves out the ranges ``withheld``."""
        for secret, wording, source in self._select(audience):
            for risk in self._ask(secret, wording, audience, withheld):
                whole = risk.places == ((0, TO_THE_END),)
                said = f"{source}. {_WHOLE_FILE}" if whole else source
                yield replace(risk, source=said, about=(secret.id,))

    def describe_for_verifier(
        self, audience: Audience, withheld: Sequence[Replacement]
    ) -> Secrets | None:
        """The secrets that this audience's copy must not hold, and what people passed."""
        theirs = self._select(audience)
        if not theirs:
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
        return Secrets(
            words=texts[SecretKind.WORDS],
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
        shown = [one for one in places if self._is_shown(one.start, one.end, withheld)]
        if secret.kind is SecretKind.WORDS:
            if kept := self._find_readable([one[:2] for one in shown], audience):
                yield make_risk(item, RiskKind.SECRET_SHOWN, kept)
            return
        yield from (make_risk(item, _KINDS[one.match], [one[:2]]) for one in shown)
        copies = [one[:2] for one in places if one.certain and one not in shown]
        if copies and secret.document != self.item.document:
            yield make_risk(item, RiskKind.WITHHELD_ELSEWHERE, copies)
        for label in set(wording.entries if secret.case == self.item.case else ()) - {
            audience.label
        }:
            sentences = {
                widen_to_sentence(self.text, one.start, one.end)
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
    item: Item, text: str, register: Register, units: UnitOfWorkFactory, vault: Vault
) -> FileSecrets:
    """Open the case's secrets, with what was found, decided and answered in one file."""
    with units() as uow:
        secrets = list_secrets(item.case, uow)
        if not secrets:
            return FileSecrets(item, text, register, (), (), {}, frozenset())
        proposals = uow.find(Proposal, item=item.id)
        hits = {one.secret: one for one in uow.find(SecretHit, item=item.id)}
        answers = uow.find(RiskAnswer, document=item.document, version=item.version)
        names = name_documents(item.case, uow)
    wordings = open_wordings(secrets, units, vault)
    described = [(one, wordings[one.id], describe_source(one, names)) for one in secrets]
    answered = frozenset((one.risk, one.audience) for one in answers)
    return FileSecrets(item, text, register, proposals, described, hits, answered)


def describe_source(secret: Secret, documents: dict[str, str]) -> str:
    """Where a secret comes from, such as "Withheld from Father A in H-01 Health return"."""
    if secret.kind is SecretKind.WORDS:
        return "Taken out everywhere else"
    where = documents.get(secret.document, "a linked case")
    return f"Withheld from {name_audiences(secret.audiences)} in {where}"


def describe_repeats(case: str, passages: Sequence[Passage], uow: UnitOfWork) -> dict[str, str]:
    """By id, where each of the passages that repeat another was first withheld."""
    if not any(one.repeat for one in passages):
        return {}
    names = name_documents(case, uow)
    sources = {one.id: describe_source(one, names) for one in list_secrets(case, uow)}
    return {one.id: sources.get(one.secret, "") for one in passages if one.repeat}
