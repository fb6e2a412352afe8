"""One answer for the case about a name that differs from a registered one, as a namesake's may.

Whoever "Craig John Brannigan" is in one place, he is in all. This module decides nothing itself: it
says which marks an officer's answer reaches.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from services.redaction.detectors.registered.name_fit import describe_entry, split_name
from services.redaction.domain.marks.decisions import is_identified
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from shared.ports.unit_of_work import UnitOfWork

_ANSWER = ("category", "label", "reason", "entry", "state", "decided_by", "decided_at")


def is_one_question(written: str, candidates: Sequence[str], register: Register) -> bool:
    """Return whether a name is in doubt for its own words, and so wherever it stands."""
    _title, words = split_name(written)
    entries = filter(None, map(register.entry, candidates))
    return len(words) > 1 and any(describe_entry(entry).may_be_namesake(words) for entry in entries)


def list_reached(
    question: Proposal,
    answer: str,
    marks: Iterable[tuple[Proposal, str]],
    register: Register,
) -> list[Proposal]:
    """Return the open marks that an answer to ``question`` settles. Each comes with its words.

    If it is the registered person, there is no namesake, and "Craig" alone is in no doubt either.
    If it is somebody else, "Craig" may be either of them.
    """
    is_registered = register.entry(answer) is not None
    return [
        mark
        for mark, written in marks
        if mark.state is ProposalState.OPEN
        and answer in mark.candidates
        and set(mark.candidates) == set(question.candidates)
        and (is_registered or is_one_question(written, mark.candidates, register))
    ]


def follow_answers(
    marks: Sequence[Proposal], texts: Mapping[str, str], register: Register, uow: UnitOfWork
) -> list[Proposal]:
    """Return a new document's marks, with the answers that the case has for such names."""
    doubts = [
        (mark, texts[mark.item][mark.start : mark.end])
        for mark in marks
        if mark.candidates and mark.item in texts
    ]
    questions = {
        mark.fingerprint: mark
        for mark, written in doubts
        if is_one_question(written, mark.candidates, register)
    }
    settled = {}
    for question in questions.values():
        same_name = uow.find(Proposal, case=question.case, fingerprint=question.fingerprint)
        answered = [mark for mark in same_name if is_identified(mark)]
        answered = [mark for mark in answered if mark.state is ProposalState.ACCEPTED]
        if len({mark.label for mark in answered}) != 1:
            continue  # Nobody has answered, or the name has been two people's.
        answer = {name: getattr(answered[0], name) for name in _ANSWER}
        for mark in list_reached(question, answered[0].label, doubts, register):
            settled[mark.id] = replace(mark, **answer)
    return [settled.get(mark.id, mark) for mark in marks]
