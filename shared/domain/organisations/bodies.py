"""The national bodies that a partnership sends notices to."""

from enum import StrEnum


class Body(StrEnum):
    """One body with a mailbox. The Department for Education stands for the Secretary of State."""

    PANEL = "panel"
    DFE = "dfe"
    OFSTED = "ofsted"
    NSPCC = "nspcc"

    @property
    def called(self) -> str:
        """Its name on pages."""
        return _NAMES[self]

    @property
    def audiences(self) -> tuple[str, ...]:
        """Whose editions it may be sent: the NSPCC's repository is open to everybody."""
        return ("PUBLIC",) if self is Body.NSPCC else ("PUBLIC", "PANEL")


_NAMES = {
    Body.PANEL: "The Panel",
    Body.DFE: "Department for Education",
    Body.OFSTED: "Ofsted",
    Body.NSPCC: "NSPCC",
}

ONLY_PRACTICE = "only-practice"
SENDING_TAKEN_BACK = "sending-taken-back"
NOTICE_REASONS = {
    SENDING_TAKEN_BACK: "The record that it went another way was taken back. Lockgate sends it "
    "only if you say so.",
    ONLY_PRACTICE: (
        "This was only practice, before the site went live. If the case is real, press Try again "
        "to send it."
    ),
    "ended-after-a-restore": "A manager chose not to send this after a restore from a backup.",
    "notice-no-address": "Lockgate has no email address for this body.",
    "notice-address": "The mail server refuses this body's address. Tell an administrator.",
    "notice-too-large": "The files are too large for an email.",
    "edition-gone": "One of its documents was corrected or withdrawn before it was sent.",
    "edition-not-yet": "One of its documents is still being checked.",
    "copy-unsearched": (
        "One of its documents is paused, for a search or for a second reader's answer. It goes by "
        "itself after that. Redaction and sharing shows what the document waits for."
    ),
}
"""Why a notice has not gone, by code."""

SITE = "<site>"
"""In a notice, this stands for the address of the installation until it is sent or shown."""
