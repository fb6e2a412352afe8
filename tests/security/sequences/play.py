"""Plays a sequence in a new case, compares product and model after each step, and shortens it."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, field
from functools import partial
from unittest.mock import patch

from tests.security.sequences.case import Case, Refusal
from tests.security.sequences.drawing import ACTIONS, draw_steps
from tests.security.sequences.exchange import Exchange
from tests.security.sequences.invariants import INVARIANTS
from tests.security.sequences.model import _NO_RELATIVES, PUBLIC
from tests.security.sequences.name_actions import NAME_ACTIONS, read_names
from tests.security.sequences.papers import COLOURS
from tests.security.sequences.twin_actions import TWIN_ACTIONS
from tests.security.sequences.ways_out import Public, Recipient

_MOST_REPLAYS = 60
_SEARCH = "register.changed"


@dataclass(frozen=True, slots=True, order=True)
class Leak:
    """A kind of fault: the rule that was broken, for words, a picture or an event.

    A leak is ``lasting`` if it was there while no job was pending.
    """

    rule: str
    what: str
    lasting: bool


@dataclass(slots=True)
class Outcome:
    """The steps that took effect, and for each leak how many had when it was seen, and by whom.

    ``counts`` has each action, each way by which words or a picture were rightly opened, and each
    rule by which a copy that had been opened was closed.
    """

    steps: list[str] = field(default_factory=list)
    leaks: dict[Leak, tuple[int, str]] = field(default_factory=dict)
    counts: Counter[str] = field(default_factory=Counter)


def play_script(exchange: Exchange, steps: Iterable[str]) -> Outcome:
    """Play the given steps; one that does not apply is left out."""
    return _play(exchange, lambda _: steps)


def play_seed(
    exchange: Exchange, seed: int, draw: Callable[[int, Case], Iterable[str]] = draw_steps
) -> Outcome:
    """Draw and play steps."""
    return _play(exchange, partial(draw, seed))


def _play(exchange: Exchange, list_steps: Callable[[Case], Iterable[str]]) -> Outcome:
    case, outcome = Case(exchange), Outcome()
    recipients: dict[str, Recipient] = {}
    try:
        for step in list_steps(case):
            if _take_step(case, step, recipients, outcome):
                _compare(case, recipients, outcome, again=False)
        _take_step(case, "finish", recipients, outcome)
        _compare(case, recipients, outcome, again=True)
    except Exception as error:
        error.add_note(f"After: {'; '.join(outcome.steps)}")
        exchange.jobs.clear()
        raise
    return outcome


def _take_step(case: Case, step: str, recipients: dict[str, Recipient], outcome: Outcome) -> bool:
    name, *arguments = step.split()
    case.exchange.clock.move(seconds=1)
    outcome.steps.append(step)
    try:
        with _try_before_search(case, recipients, outcome) if name == "register" else nullcontext():
            (ACTIONS | TWIN_ACTIONS | NAME_ACTIONS)[name].act(case, *arguments)
    except Refusal:
        outcome.steps.pop()
        return False
    finally:
        case.exchange.deliver()
    while case.exchange.failures:
        leak = Leak("every event takes effect", case.exchange.failures.pop(), lasting=True)
        outcome.leaks.setdefault(leak, (len(outcome.steps), leak.what))
    for rule, check in INVARIANTS.items():
        for said in check(case):
            outcome.leaks.setdefault(Leak(rule, "words", lasting=True), (len(outcome.steps), said))
    _compare_names(case, outcome)
    outcome.counts[name] += 1
    return True


@contextmanager
def _try_before_search(
    case: Case, recipients: dict[str, Recipient], outcome: Outcome
) -> Iterator[None]:
    """Keep the search for a new register back while each relative tries all his copies."""
    exchange = case.exchange
    with patch.object(exchange, "lost", _SEARCH):
        yield
        exchange.deliver()
    for relative in (one for one in recipients.values() if one.name not in _NO_RELATIVES):
        for way, document, mark in relative.open_every_copy():
            said = f"{relative.name} opens {mark} in {document} ({way})"
            leak = Leak("paused until searched", "words", lasting=False)
            outcome.leaks.setdefault(leak, (len(outcome.steps), said))
        outcome.counts["paused for a search"] += relative.count_paused()
    exchange.deliver_again(exchange.said[_SEARCH])


def _compare_names(case: Case, outcome: Outcome) -> None:
    """Check each name that the reviewer reads in her key, in a case that was ever to give any."""
    for label, mark in read_names(case) if case.model.may_give_names else ():
        if rule := case.model.find_name_rule(mark, label):
            said = f"the reviewer reads {mark} for {label}"
            outcome.leaks.setdefault(Leak(rule, "name", lasting=True), (len(outcome.steps), said))
        else:
            outcome.counts["name by key"] += 1


def _compare(
    case: Case, recipients: dict[str, Recipient], outcome: Outcome, *, again: bool
) -> None:
    """Somebody for whom nothing was ever approved tries only at the end, when all try ``again``."""
    served = {name for one in case.model.documents.values() for name in one.approvals}
    for name in (one for one in case.model.recipients if again or one in served):
        recipient = recipients.setdefault(
            name, (Public if name == PUBLIC else Recipient)(case, name)
        )
        leaked = set()
        for way, document, mark in recipient.open_all(again=again):
            case.opened.add((name, document))
            what = "picture" if mark in COLOURS else "words"
            if rule := case.model.find_rule(name, document, mark):
                said = f"{name} opens {mark} in {document} ({way})"
                leak = Leak(rule, what, lasting=not case.exchange.jobs)
                outcome.leaks.setdefault(leak, (len(outcome.steps), said))
                leaked.add(rule)
            else:
                outcome.counts[f"{what} by {way}"] += 1
        closed = {rule for one in recipient.copies.values() for rule in recipient.find_rules(one)}
        outcome.counts |= Counter(f"closed: {rule}" for rule in closed - leaked)


def shorten(exchange: Exchange, outcome: Outcome, leak: Leak) -> Outcome:
    """The same leak after as few steps as a bounded number of replays finds."""
    steps = outcome.steps[: outcome.leaks[leak][0]]
    words = sorted({word for step in steps for word in step.split() if len(word) == 1})
    groups = [
        *(lambda step, word=word: word in step.split() for word in words),
        *(lambda step, one=one: step == one for one in dict.fromkeys(reversed(steps))),
    ]
    replays = 0
    for is_left_out in groups:
        fewer = [step for step in steps if not is_left_out(step)]
        if fewer != steps and replays < _MOST_REPLAYS:
            replays += 1
            if leak in (tried := play_script(exchange, fewer)).leaks:
                outcome, steps = tried, tried.steps[: tried.leaks[leak][0]]
    return outcome


def describe_leak(outcome: Outcome, leak: Leak) -> str:
    """Who opened what against which rule, and the steps in the form that replays."""
    taken, said = outcome.leaks[leak]
    pending = "" if leak.lasting else ", while work is pending"
    return f"{said}, although: {leak.rule}{pending}.\n  {'; '.join(outcome.steps[:taken])}"
