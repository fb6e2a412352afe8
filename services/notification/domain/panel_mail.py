"""The words of the e-mail to the Panel's mailbox: references and names of files, nothing else."""

from collections.abc import Sequence

REHEARSAL = "This is a practice site. Nothing is sent to the Panel.\n\n"
CORRECTION = "This pack corrects the one that we sent before. Its cover says what is corrected.\n\n"


def subject(partnership: str, reference: str, *, corrects: bool = False) -> str:
    """One line; it is not encrypted, even where the message is."""
    title = "Correction to rapid review" if corrects else "Rapid review"
    return " ".join(f"{title} {reference}{f': {partnership}' if partnership else ''}".split())


def opening(panel: str, partnership: str, reference: str, sin_reference: str) -> str:
    """To whom, from whom, and about which notification."""
    case = f"Our reference: {reference}\n" if reference else ""
    return (
        f"To: {panel}\n"
        f"From: {partnership or 'the safeguarding partners'}\n"
        f"Serious incident notification: {sin_reference}\n{case}\n"
        "Here are our rapid review, our decision on a local child safeguarding practice review "
        "with its rationale, and our view on a national review.\n\n"
    )


def attached(names: Sequence[str]) -> str:
    """What is attached; the PDF that holds the review comes first."""
    listed = "".join(f"- {name}\n" for name in names)
    return (
        f"Start with {names[0]}. Its cover says what the annexes are.\n\nAttached:\n{listed}\n"
        "The two manifest files prove that the others are unchanged. You need not open them.\n\n"
        "Please reply to acknowledge that you have the pack.\n"
    )


def linked(address: str) -> str:
    """Where a pack that is too large is fetched."""
    return (
        f"The files are too large for an email. Download them here:\n\n{address}\n\n"
        "The page asks for a code. The partnership's business manager gives it to you by "
        "telephone; it is never sent by email. Reply with a number to ring if you have not heard "
        "from them.\n"
    )
