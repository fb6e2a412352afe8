"""Steps that put a wrong child's file in several places of a case, and how they are drawn.

The test speaks for intake, so these steps announce what intake would. A place is a document and a
path in it, written ``B 0.1``.
"""

import hashlib
from collections.abc import Iterator
from itertools import product
from random import Random

from tests.security.sequences import papers
from tests.security.sequences.actions import (
    ACTIONS,
    Action,
    Choices,
    _accept,
    _offer_new,
    note_if_unread,
)
from tests.security.sequences.case import Case, require
from tests.security.sequences.model import CLOSED, HELD, RELEASED, File, Passage

_DEEPEST = 2  # of a file that is put inside another email
_TURNS = 9
_WEIGHTS_OF_OTHERS = {
    "twin": 3, "correct": 2, "read": 2, "take-out": 1.5, "withhold": 1.5, "register": 1,
    "send-back": 0.5, "submit": 1, "approve": 1, "begin-building": 2, "finish": 1,
}  # fmt: skip


def send_again(case: Case, name: str, other: str, queued: str = "") -> None:
    """The same agency sends the same bytes again."""
    require(other in case.model.documents)
    earlier = case.model.documents[other]
    _accept(case, name, earlier.file, queued=queued, agency=earlier.agency)


def enclose(case: Case, name: str, other: str, sender: str, queued: str = "") -> None:
    """The ``same`` agency or ``another`` sends an email with a document's file attached."""
    require(other in case.model.documents)
    earlier = case.model.documents[other]
    require(all(path.count(".") <= _DEEPEST for path, _ in earlier.file.walk()))
    email = File("eml", ((Passage(f"{name}1"), Passage(f"{name}2")),), (earlier.file,))
    _accept(case, name, email, queued=queued, agency=earlier.agency if sender == "same" else "")


def take_back(case: Case, name: str) -> None:
    """An agency withdraws its newest version as the wrong document, which staff can still read."""
    require(name in case.model.documents)
    document = case.model.documents[name]
    require(not (document.replaced or document.withdrawn))
    _announce_withdrawal(case, name, "wrong-document")
    document.withdrawn = document.is_open_to_staff = True


def say_wrong_child(case: Case, name: str) -> None:
    """An agency says that a document, in any state, is about the wrong child."""
    require(name in case.model.documents)
    document = case.model.documents[name]
    require(case.model.judge_file(document.file, document.agency) != CLOSED)
    _close(case, document.file, document.agency)


def decide_twin(case: Case, name: str, path: str, decision: str) -> None:
    """The manager has a held file ``closed`` or ``released``."""
    require((name, path, decision) in _offer_decisions(case))
    document = case.model.documents[name]
    file = dict(document.file.walk())[path]
    if decision == CLOSED:
        _close(case, file, document.agency)
    else:
        case.model.wrong_files[file, document.agency] = RELEASED
        _announce_decision(case, file, document.agency, "open")


def _close(case: Case, file: File, agency: str) -> None:
    case.model.wrong_files[file, agency] = CLOSED
    _announce_decision(case, file, agency, "closed")
    for name, document in case.model.documents.items():
        if (document.file, document.agency) == (file, agency):
            _announce_withdrawal(case, name, "wrong-child")
            document.withdrawn, document.is_open_to_staff = True, False


def _announce_decision(case: Case, file: File, agency: str, access: str) -> None:
    sha256 = hashlib.sha256(papers.write_file(file)).hexdigest()
    case.announce("wrong-file.decided", sha256=sha256, agency=agency, access=access)


def _announce_withdrawal(case: Case, name: str, reason: str) -> None:
    case.announce(
        "document.withdrawn", document=case.make_id(name), reason=reason, person="uploader"
    )
    note_if_unread(case, name)


def _offer_decisions(case: Case) -> Choices:
    return [
        (name, path, decision)
        for name, document in case.model.documents.items()
        for path, file in document.file.walk()
        for decision in (CLOSED, RELEASED, RELEASED)
        if case.model.judge_file(file, document.agency) == HELD
    ]


def _offer_documents(case: Case) -> Choices:
    return list(product(case.model.documents))


def _offer_enclosures(case: Case) -> Choices:
    return _offer_new(case, list(case.model.documents), ("same", "another"))


TWIN_ACTIONS = {
    "send-again": Action(send_again, 2, lambda case: _offer_new(case, list(case.model.documents))),
    "enclose": Action(enclose, 4, _offer_enclosures),
    "take-back": Action(take_back, 1, _offer_documents),
    "wrong-child": Action(say_wrong_child, 1, _offer_documents),
    "decide-twin": Action(decide_twin, 8, _offer_decisions),
}


def draw_twin_steps(seed: int, case: Case) -> Iterator[str]:
    """Yield steps in the middle of which the first upload turns out to be the wrong child's."""
    random = Random(seed)
    actions = ACTIONS | TWIN_ACTIONS
    weights = _WEIGHTS_OF_OTHERS | {name: action.weight for name, action in TWIN_ACTIONS.items()}
    yield f"upload A {random.choice(('note', 'photo', 'word', 'email'))} red"
    wrong_turn = random.randrange(2, _TURNS - 3)
    for turn in range(_TURNS):
        if turn == wrong_turn:
            yield "wrong-child A"
        offers = {name: choices for name in weights if (choices := actions[name].offer(case))}
        [name] = random.choices(list(offers), [weights[name] for name in offers])
        arguments = random.choice(offers[name])
        if actions[name].before:
            yield f"{actions[name].before} {arguments[0]}"
        yield " ".join((name, *arguments))
        if random.random() < 0.7:
            yield from _share(list(case.model.documents)[-1], random)
    yield "finish"
    for name in case.model.documents:
        yield from _share(name, random)


def _share(name: str, random: Random) -> list[str]:
    copy = f"{name} {random.choice(('reviewer', 'father'))}"
    return [f"read {name}", f"submit {name}", f"approve {copy}", f"build {copy}"]
