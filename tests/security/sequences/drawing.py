"""Draws the steps of a sequence from a seed, among those that apply as the case goes on."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from random import Random

from tests.security.sequences import actions, passage_actions, selection_actions
from tests.security.sequences.actions import Choices, list_readers
from tests.security.sequences.case import LATER_RELATIVES, Case
from tests.security.sequences.papers import KINDS

ACTIONS = actions.ACTIONS | passage_actions.ACTIONS | selection_actions.ACTIONS
_FOLLOWING = 0.5  # how often a step concerns the document of the step before


@dataclass(frozen=True, slots=True)
class Theme:
    """Any action can be drawn, but some so many times as often; uploads are of these kinds.

    ``sharing`` is how often a step is preceded by a run that takes a document to a recipient.
    The steps of ``opening`` follow the first upload.
    """

    favoured: Mapping[str, float]
    kinds: Sequence[str] = tuple(one for one in KINDS if one != "letter")
    sharing: float = 0.3
    opening: Sequence[str] = ()
    turns: int = 12


_ON_PAGES = (
    Theme({"correct": 8, "withdraw": 4, "withhold": 2, "take-out": 2}, ("note", "word", "bundle")),
    Theme({"upload": 5, "twin": 2, "take-out": 8, "send-back": 6, "withdraw": 2}, ("bundle",), 0.9),
    Theme(
        {"twin": 3, "withhold": 6, "cover": 4, "add-relative": 3},
        ("photo", "word", "email", "forward"),
    ),
    Theme(
        {"twin": 3, "hold": 12, "recall": 12, "register": 8, "keep": 8, "pack": 6}, ("note",), 0.7
    ),
    Theme({"withhold": 8, "stop-withholding": 6, "correct": 4, "twin": 3, "add-relative": 3}),
    Theme({}),
)
_IN_TABLE = Theme(
    {"upload": 3, "twin": 2, "correct": 2, "send-back": 8, "add-relative": 3, "withhold": 0.3},
    ("letter",),
    0.6,
    ("read A", "keep-row edith", "agree edith"),
)
_BY_PASSAGE = Theme(
    {"choose-passage": 12, "leave-out": 20, "approve": 2, "withhold": 2, "correct": 2, "twin": 2},
    ("note", "word", "email", "bundle"),
    opening=(
        "read A", "submit A", "choose-passage A father A1", "approve A father", "build A father",
    ),
    turns=9,  # The opening takes the time of the others.
)  # fmt: skip
THEMES = (*_ON_PAGES, *_ON_PAGES[:3], _BY_PASSAGE, _IN_TABLE, _IN_TABLE)
"""Seeds take them in turn. Faults lie where actions meet, which even weights seldom bring about."""


def draw_steps(seed: int, case: Case) -> Iterator[str]:
    """Single actions between runs that take a document to a recipient, and at the end all of them."""
    random, theme = Random(seed), THEMES[seed % len(THEMES)]
    documents = case.model.documents
    last = _draw_arguments(random, theme, "upload", case, "")
    yield " ".join(("upload", *last))
    yield from theme.opening
    for turn in range(theme.turns):
        fresh = [name for name, one in documents.items() if not (one.approvals or one.replaced)]
        if fresh and random.random() < theme.sharing * (1 if turn else 2):
            steps = _share(random.choice(fresh), random.choice(list_readers(case)))
            yield from steps[: random.choice((1, 3, None, None, None, None))]
        name, last = _draw_action(random, theme, case, last[0] if last else "")
        if before := ACTIONS[name].before:
            yield f"{before} {last[0]}"
        yield " ".join((name, *last))
    yield "finish"
    if any(one.is_from_family for one in case.model.withholdings) and random.random() < _FOLLOWING:
        yield f"add-relative {LATER_RELATIVES[-1]}"
    for name in documents:
        yield from _share(name, random.choice(["father", *case.list_later_relatives() * 2]))
    yield from passage_actions.draw_ending(random, case)


def _draw_action(
    random: Random, theme: Theme, case: Case, last: str
) -> tuple[str, tuple[str, ...]]:
    drawn = {n: one for n, one in ACTIONS.items() if "letter" in theme.kinds or not one.for_letters}
    for name in selection_actions.ACTIONS.keys() - theme.favoured.keys():
        del drawn[name]
    weights = [one.weight * theme.favoured.get(name, 1) for name, one in drawn.items()]
    while True:
        [name] = random.choices(list(drawn), weights)
        if ACTIONS[name].offer(case):
            return name, _draw_arguments(random, theme, name, case, last)


def _draw_arguments(
    random: Random, theme: Theme, action: str, case: Case, last: str
) -> tuple[str, ...]:
    other_kinds = KINDS.keys() - set(theme.kinds)
    choices: Choices = [one for one in ACTIONS[action].offer(case) if other_kinds.isdisjoint(one)]
    following = [one for one in choices if last in one]
    return random.choice(following if following and random.random() < _FOLLOWING else choices)


def _share(name: str, recipient: str) -> list[str]:
    copy = f"{name} {recipient}"
    packing = [f"pack {name}"] if recipient == "panel" else []
    return [f"read {name}", f"submit {name}", f"approve {copy}", f"build {copy}", *packing]
