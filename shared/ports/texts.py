"""Text messages: the second channel for a one-time code."""

from typing import Protocol


class CodeTexter(Protocol):
    """Sends a code to a mobile phone, in words that say nothing else."""

    def send_code(self, number: str, code: str, *, reference: str) -> None:
        """Hand the text over; ``reference`` is an id by which the provider can find it.

        Raises Invalid ``text-refused``, Refused ``text-sign-in``, Unavailable ``text-limit`` or
        ``text-unavailable``. No error holds the number or the code.
        """
        ...
