"""Which answer holds for a question: its own, or one that was given for a copy of its passage.

Only what a person answered carries, and never into a document that is their own work or out of one
that was withdrawn. An answer without keys, as release 0.3.0 kept it, holds for its document alone.
"""

import hashlib
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import batched

from services.redaction.domain.records import Edition, Review, ReviewState, RiskAnswer
from services.redaction.domain.second_reading.records import PassageAnswer
from services.redaction.domain.second_reading.residual import Risk, RiskKind
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.papers.authorship import writers_of
from services.redaction.handlers.documents.reviews import document_authors
from shared.ports.unit_of_work import UnitOfWork

_AT_ONCE = 500


def name_answer(review: Review, audience: str, risk: str) -> str:
    """The id of the answer to a question for one audience, in the version under review."""
    named = f"{review.id}.{review.version}.{audience}"
    return f"{hashlib.sha256(named.encode()).hexdigest()[:16]}.{risk}"


class CaseAnswers:
    """The answers of one document, and those of its case for some keys of passages."""

    def __init__(self, review: Review, keys: Collection[str], uow: UnitOfWork) -> None:
        self._review = review
        given = list(_find_given(review.case, keys, uow))
        own = uow.find(RiskAnswer, document=review.id, version=review.version)
        carries = given or any(one.carried_from for one in own)
        authors = document_authors(review, uow) | writers_of(review.id, uow) if carries else set()
        own = [one for one in own if not (one.carried_from and one.answered_by in authors)]
        self._own = {(one.risk, one.audience): one for one in own}
        self._by_risk = {one.risk: one for one in own}
        gone = uow.tally(Review, ("id",), case=review.case, state=ReviewState.WITHDRAWN)
        self._latest = {
            key: one
            for key, one in sorted(given, key=lambda pair: (pair[1].answered_at, pair[1].id))
            if one.answered_by not in authors and (one.document,) not in gone
        }
        self._shared = uow.tally(Edition, ("audience",), document=review.id, state=LIVE)

    def find_answer(self, risk: Risk, audience: str, keys: Sequence[str]) -> RiskAnswer | None:
        """The answer that holds for all places of a question, as this document would keep it.

        A page's own answer holds for all whom its question is for, whoever it was given for.
        """
        own = self._by_risk.get(risk.id) if risk.page else self._own.get((risk.id, audience))
        if own and (risk.page or own.passages is None or set(keys) <= set(own.passages)):
            return own
        if not keys or self.list_unanswered(risk, audience, keys):
            return None
        given = [self._latest[key] for key in keys if key in self._latest]
        source = max(given, key=lambda answer: answer.answered_at)
        return replace(
            source,
            id=name_answer(self._review, source.audience, risk.id),
            document=self._review.id,
            version=self._review.version,
            risk=risk.id,
            revision=0,
            passages=tuple(keys),
            carried_from=source.document,
        )

    def list_unanswered(self, risk: Risk, audience: str, keys: Sequence[str]) -> set[str]:
        """Those of a question's keys for which no answer carries here.

        None carries to a name that was found in a copy which is out: no approval would record it.
        """
        if risk.kind is RiskKind.NAME_FOUND_LATER and (audience,) in self._shared:
            return set(keys)
        return set(keys) - self._latest.keys()


def _find_given(
    case: str, keys: Collection[str], uow: UnitOfWork
) -> Iterator[tuple[str, RiskAnswer]]:
    """Each key with every answer that a person gave for it and that was not replaced since."""
    entries = [
        entry
        for some in _split(keys)
        for entry in uow.tally(PassageAnswer, ("passage", "answer"), case=case, passage=some)
    ]
    answers = {
        one.id: one
        for some in _split({answer for _, answer in entries})
        for one in uow.find(RiskAnswer, id=some)
    }
    for key, answer in entries:
        one = answers.get(answer)
        if one and not one.carried_from and key in (one.passages or ()):
            yield key, one


def _split(values: Iterable[str]) -> list[tuple[str, ...]]:
    return list(batched(sorted(values), _AT_ONCE, strict=False))


def keep_answers(given: Sequence[tuple[RiskAnswer, Iterable[str]]], uow: UnitOfWork) -> None:
    """Store answers in place of any before them; each carries to the passages given with it."""
    answers = {one.id: one for one, _ in given}
    known = {one.id: one for some in _split(answers) for one in uow.find(RiskAnswer, id=some)}
    for old in known.values():
        if old != (new := replace(answers[old.id], revision=old.revision)):
            uow.save(new)
    uow.add_all([one for one in answers.values() if one.id not in known])
    entries = {
        f"{key}.{one.id}": PassageAnswer(f"{key}.{one.id}", one.case, key, one.id)
        for one, keys in given
        for key in keys
    }
    for some in _split(key for key, one in entries.items() if one.answer in known):
        for (key,) in uow.tally(PassageAnswer, ("id",), id=some):
            del entries[key]
    uow.add_all([entries[key] for key in sorted(entries)])
