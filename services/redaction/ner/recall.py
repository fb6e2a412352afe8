"""The model's answers for one file, to be stored with it and given back in place of a second run.

Detection is a plain function of a text, so they reach the scorer through the context.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field

Answer = Sequence[tuple[int, *tuple[float, ...]]]
"""Each token that may be a name: its place in the sequence, then the four fields of a ``Score``,
and last the judge's log-odds if there is a judge."""
Answers = Mapping[bytes, Answer]
"""By a hash of the case and of a passage's tokens."""


def _find_nothing(_model: str) -> Answers:
    return {}


@dataclass(slots=True)
class Recall:
    """``find`` gives a model's stored answers; the scorer notes its own and those it ``used``.

    ``find`` may give those of similar files, but ``find_own`` gives only this file's.
    """

    find: Callable[[str], Answers]
    model: str = ""
    used: dict[bytes, Answer] = field(default_factory=dict)
    find_own: Callable[[str], Answers] = _find_nothing


_current: ContextVar[Recall | None] = ContextVar("recall", default=None)


@contextmanager
def recall_answers(
    find: Callable[[str], Answers], find_own: Callable[[str], Answers] = _find_nothing
) -> Iterator[Recall]:
    """Have the scorer, in this thread, ask ``find`` before it runs the model."""
    token = _current.set(recall := Recall(find, find_own=find_own))
    try:
        yield recall
    finally:
        _current.reset(token)


def get_recall() -> Recall:
    """That of this thread; outside ``recall_answers``, one that finds nothing."""
    return _current.get() or Recall(_find_nothing)
