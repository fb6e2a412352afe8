"""Forms of folded text that the detectors share."""

from services.redaction.detectors.text.windows import once
from shared.text.folding import fold


def squash(value: str) -> str:
    """A register value reduced to what two spellings of it share: lower-case letters and digits."""
    return "".join(c for c in fold(value).text.lower() if c.isalnum())


@once
def lowered(text: str) -> str:
    """Lower case of the same length as the text."""
    low = text.lower()
    if len(low) == len(text):
        return low
    return "".join(c.lower() if len(c.lower()) == 1 else c for c in text)
