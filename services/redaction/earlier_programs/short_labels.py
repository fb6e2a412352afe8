"""Shortens a label that does not fit its place on a page."""

from collections.abc import Callable

from services.redaction.editions.typeset.content import bracketed

_CUT = 4  # letters: words up to here are not shortened


def clipped(label: str) -> str:
    """A label with its longer words cut: "Soc. Wor. 2"."""
    return " ".join(f"{w[:3]}." if w.isalpha() and len(w) > _CUT else w for w in label.split())


def initials(label: str) -> str:
    """A label's initials with its letter or number: "SW 2". Of "date: March 2016", the value."""
    if ": " in label:
        return clipped(label.partition(": ")[2])
    shown = [w[0] if w[:1].isalpha() and len(w) > 1 else f" {w}" for w in label.split()]
    return "".join(shown).strip()


SHORTER: tuple[Callable[[str], str], ...] = (clipped, initials)


def shorten(label: str, form: int) -> str:
    """A label, with or without its brackets, in the first or second shorter form; whole for 0."""
    return SHORTER[form - 1](bracketed(label)[1:-1]) if form else label
