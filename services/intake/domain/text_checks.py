"""The check of typed text for one audience."""

from dataclasses import dataclass, replace

from shared.contracts.marks import LIKE_REGISTERED, Mark


@dataclass(frozen=True, slots=True)
class TextCheck:
    """Redaction reads the text, sealed as ``text_object`` (empty if nothing was typed).

    ``marks`` is what it found under ``register_version``, ``passed`` those of them that a manager
    let through.
    """

    id: str
    case: str
    record: str
    audience: str
    text_object: str
    waiting: bool = False
    marks: tuple[str, ...] = ()
    passed: tuple[str, ...] = ()
    register_version: int = 0
    revision: int = 0
    typed: str = ""
    """The name of its ``TypedText``, and ``record`` is what it belongs to; empty for a record."""
    secret_changes: int = 0
    """How often the case's secrets had changed when redaction was asked."""
    result_stands: bool = False
    """Whether the last result holds while the text is checked again."""

    @property
    def found(self) -> list[Mark]:
        """What holds the record back."""
        passed = set(map(Mark.parse, self.passed))
        # Words that were allowed as a guess stay allowed when they are called like the register.
        passed |= {replace(mark, category=LIKE_REGISTERED) for mark in passed}
        return sorted(mark for mark in map(Mark.parse, self.marks) if mark not in passed)

    @property
    def clear(self) -> bool:
        """Whether the audience may read the text."""
        return (self.result_stands or not self.waiting) and not self.found

    @property
    def passable(self) -> bool:
        """Whether it is held back, and only by doubts that a manager can pass."""
        doubts = [one.passable_by_manager for one in self.found]
        return not self.waiting and bool(doubts) and all(doubts)


@dataclass(frozen=True, slots=True)
class SecretsNote:
    """How often the secrets of a case have changed; ``id`` is the case's."""

    id: str
    changes: int
    revision: int = 0
