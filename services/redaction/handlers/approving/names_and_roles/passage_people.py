"""Finds the people who are named in a case's withheld passages."""

from collections import defaultdict
from itertools import chain

from services.redaction.domain.records import Proposal
from services.redaction.domain.withholding.withheld import LiftedPassage, Passage
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms
from services.redaction.handlers.rules.case_table.word_rules import WordRules
from shared.ports.unit_of_work import UnitOfWork


def find_named_in_passages(
    loaded: CaseTerms, rules: WordRules, uow: UnitOfWork
) -> list[tuple[Passage, set[str]]]:
    """Each withheld passage of the case, with the labels of the rows that have a mark in it."""
    passages = [*uow.find(Passage, case=rules.case), *uow.find(LiftedPassage, case=rules.case)]
    stored = defaultdict(set)  # for marks whose files are gone
    for one in chain.from_iterable(rules.stored.values()):
        stored[one.fingerprint].add(one.name_row(rules.labeller)[0])
    marks: dict[str, list[tuple[Proposal, str]]] = {one.document: [] for one in passages}
    for mark in uow.find(Proposal, document=tuple(marks)) if marks else ():
        term = loaded.terms.find(mark)
        labels = {term.row.name} if term else {mark.entry, *stored[mark.fingerprint]}
        marks[mark.document] += [(mark, label) for label in labels]
    return [
        (one, {label for mark, label in marks[one.document] if _is_within(mark, one)})
        for one in passages
    ]


def _is_within(mark: Proposal, passage: Passage) -> bool:
    touches = mark.start < passage.end and passage.start < mark.end
    return passage.whole or (mark.item == passage.item and touches)
