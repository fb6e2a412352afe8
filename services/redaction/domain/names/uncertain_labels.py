"""The label of a name that may be more than one person's: "Father or Person 3?"."""

from collections.abc import Callable, Sequence

UNCERTAIN = "not sure who"
"""All that relatives and the public are told: the candidates would say who shares a name."""
SURNAME = "surname"
"""The label of a surname that stands for a family."""
WORD = "Word"
"""The label of a registered name that reads as a word. "[Mother] round bruise" would name her."""
_LONGEST = 50


def write_uncertain(candidates: Sequence[str]) -> str:
    """The label for a name that fits these people. Nobody can type one like it."""
    label = f"{' or '.join(sorted(candidates))}?"
    return label if candidates and len(label) <= _LONGEST else UNCERTAIN


def is_uncertain(label: str) -> bool:
    """Whether a label says that its person is not known."""
    return label == UNCERTAIN or label.endswith("?")


def rename_within(label: str, rename: Callable[[str], str]) -> str:
    """A label, certain or not, with each of its people renamed."""
    if not label.endswith("?"):
        return rename(label)
    return write_uncertain([*set(map(rename, label[:-1].split(" or ")))])
