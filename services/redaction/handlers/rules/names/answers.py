"""What officers have answered about names that differ from a registered one."""

from collections.abc import Sequence
from dataclasses import replace

from services.redaction.detectors.registered.name_fit import describe_entry, split_name
from services.redaction.domain.marks.decisions import is_identified
from services.redaction.domain.names.uncertain_labels import write_uncertain
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from services.redaction.engine.names.misfits import find_misfits, select_beside
from shared.ports.unit_of_work import UnitOfWork


def is_one_question(written: str, candidates: Sequence[str], register: Register) -> bool:
    """Return whether a name is in doubt for its own words, and so wherever it stands."""
    _title, words = split_name(written)
    entries = filter(None, map(register.entry, candidates))
    return len(words) > 1 and any(describe_entry(entry).may_be_namesake(words) for entry in entries)


def list_answered(question: Proposal, uow: UnitOfWork) -> list[Proposal]:
    """Return the case's marks of the same words for which an officer chose a person."""
    same_name = uow.find(Proposal, case=question.case, fingerprint=question.fingerprint)
    accepted = (mark for mark in same_name if mark.state is ProposalState.ACCEPTED)
    return list(filter(is_identified, accepted))


def drop_rejected(
    marks: Sequence[Proposal], text: str, register: Register, uow: UnitOfWork
) -> list[Proposal]:
    """Return a file's names, without the namesakes who proved to be a registered person.

    Once "Sarah Louise Holt" is the mother, "Sarah" is no longer asked about as a Sarah Louise Holt
    who is somebody else. A name with only one candidate left keeps both, for the answer to settle.
    """
    questions = {
        mark.fingerprint: mark
        for mark in marks
        if mark.candidates
        and is_one_question(text[mark.start : mark.end], mark.candidates, register)
    }
    rejected: set[str] = set()
    for question in questions.values():
        answers = {mark.label for mark in list_answered(question, uow)}
        strangers = [label for label in question.candidates if not register.entry(label)]
        # Of several strangers, all but one are known from other mentions.
        if answers and all(map(register.entry, answers)) and len(strangers) == 1:
            rejected.update(strangers)
    if not rejected:
        return list(marks)

    misfits = find_misfits(text, marks, register)
    for mark in marks:
        if select_beside(misfits, mark):  # "Her aunt, Sarah Louise Holt" brings the namesake back.
            rejected.difference_update(mark.candidates)
    return [mark if mark.fingerprint in questions else _drop(mark, rejected) for mark in marks]


def _drop(mark: Proposal, rejected: set[str]) -> Proposal:
    left = tuple(label for label in mark.candidates if label not in rejected)
    if is_identified(mark) or left == mark.candidates or len(left) <= 1:
        return mark
    return replace(mark, label=write_uncertain(left), candidates=left)
