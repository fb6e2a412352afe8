"""The question that storage asks intake about a reviewer's token, at each request."""

import re
from collections.abc import Callable
from dataclasses import dataclass

PREFIX = "lgr_"
SHAPE = re.compile(rf"{PREFIX}[A-Za-z0-9_-]{{43}}")


@dataclass(frozen=True, slots=True)
class TokenHolder:
    """The reviewer that a token speaks for, and its one case. ``token`` is its id."""

    token: str
    person: str
    case: str
    has_run_out: bool = False
    """Whether her last day has passed. More time ends the token, once intake has heard of it."""


FindTokenHolder = Callable[[str], TokenHolder | None]
"""Gives None for a secret that is unknown or has ended. Raises Unavailable if intake is away."""


def find_no_holder(_untrusted_secret: str) -> None:
    """Refuse every reviewer's token, as every service but storage does."""
