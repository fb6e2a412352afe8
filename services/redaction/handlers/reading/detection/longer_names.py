"""One answer for the case about a name that differs from a registered one, as a namesake's may.

Whoever "Craig John Brannigan" is in one place, he is in all, unless a word of kinship says
otherwise. This module decides nothing itself: it says which marks an officer's answer reaches.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial

from services.redaction.detectors.registered.name_fit import split_name
from services.redaction.domain.records import Item, Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from services.redaction.engine.names.misfits import (
    Misfits,
    find_misfits,
    select_against,
    select_beside,
)
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.rules.names.answers import is_one_question, list_answered
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_ANSWER = ("category", "label", "reason", "entry", "state", "decided_by", "decided_at")


def is_full_name(written: str) -> bool:
    """Return whether a name has more than one word, apart from its title."""
    _title, words = split_name(written)
    return len(words) > 1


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
    reached = []
    for mark, written in marks:
        asks_the_same = set(mark.candidates) == set(question.candidates)
        if mark.state is not ProposalState.OPEN or not asks_the_same:
            continue
        if answer not in mark.candidates:
            continue
        if is_registered or is_one_question(written, mark.candidates, register):
            reached.append(mark)
    return reached


def load_misfits(
    marks: Iterable[Proposal], register: Register, uow: UnitOfWork, read: Callable[[Item], str]
) -> Misfits:
    """Return the misfits in the files in which some stored marks may be a registered person's."""
    item_ids = {mark.item for mark in marks if any(map(register.entry, mark.candidates))}
    misfits: Misfits = {}
    for item in uow.find(Item, id=sorted(item_ids)):
        if text := read(item):
            misfits |= find_misfits(text, uow.find(Proposal, item=item.id), register)
    return misfits


def select_answered(
    marks: Sequence[Proposal], written: str, answer: str, misfits: Misfits, register: Register
) -> list[Proposal]:
    """Return those of a row's marks for which an answer on the row holds.

    An answer never overrules a word of kinship, unless the row has nothing else: the officer was
    then asked about that very word.
    """
    if register.entry(answer):
        if len({select_against(misfits, mark, answer) for mark in marks}) == 1:
            return list(marks)
        return [mark for mark in marks if not select_against(misfits, mark, answer)]
    candidates = [label for mark in marks for label in mark.candidates]
    if not is_full_name(written) or is_one_question(written, candidates, register):
        return list(marks)
    # Without "her grandfather" beside it, the father's own name may well be the father's.
    return [mark for mark in marks if select_beside(misfits, mark)] or list(marks)


def follow_answers(
    marks: Sequence[Proposal],
    texts: Mapping[str, str],
    register: Register,
    uow: UnitOfWork,
    vault: Vault,
) -> list[Proposal]:
    """Return a new document's marks, with the answers that the case has for such names."""
    doubts = [
        (mark, texts[mark.item][mark.start : mark.end])
        for mark in marks
        if mark.candidates and mark.item in texts
    ]
    misfits: Misfits = {}
    for item_id in {mark.item for mark, _written in doubts}:
        in_file = (mark for mark in marks if mark.item == item_id)
        misfits |= find_misfits(texts[item_id], in_file, register)

    questions = {
        mark.fingerprint: mark
        for mark, written in doubts
        if is_one_question(written, mark.candidates, register)
    }
    settled = {}
    for question in questions.values():
        answered = list_answered(question, uow)
        if len({mark.label for mark in answered}) != 1:
            continue  # Nobody has answered, or the name has been two people's.
        for mark in list_reached(question, answered[0].label, doubts, register):
            if not select_against(misfits, mark, answered[0].label):
                settled[mark.id] = _copy_answer(answered[0], mark)

    beside_kinship = defaultdict(list)
    for mark, written in doubts:
        is_open = mark.state is ProposalState.OPEN and mark.id not in settled
        if is_open and is_full_name(written) and select_beside(misfits, mark):
            beside_kinship[mark.fingerprint].append(mark)
    for same_name in beside_kinship.values():
        settled |= _follow_kinship(same_name, misfits, register, uow, vault)
    return [settled.get(mark.id, mark) for mark in marks]


def _follow_kinship(
    same_name: Sequence[Proposal],
    misfits: Misfits,
    register: Register,
    uow: UnitOfWork,
    vault: Vault,
) -> dict[str, Proposal]:
    """Return by id the marks that are somebody else's, as the name was beside the same kinship."""
    answered = list_answered(same_name[0], uow)
    answered = [mark for mark in answered if not register.entry(mark.label)]
    earlier_misfits = load_misfits(answered, register, uow, partial(open_text, vault=vault))
    settled = {}
    for mark in same_name:
        kinship = select_beside(misfits, mark)
        alike = [other for other in answered if select_beside(earlier_misfits, other) == kinship]
        if len({other.label for other in alike}) == 1 and alike[0].label in mark.candidates:
            settled[mark.id] = _copy_answer(alike[0], mark)
    return settled


def _copy_answer(answered: Proposal, mark: Proposal) -> Proposal:
    return replace(mark, **{name: getattr(answered, name) for name in _ANSWER})
