"""Who a redacted edition is made for.

The six audiences of the policy: OWN (the agency's own records back to it), REVIEWER, PARTNER,
PANEL, FAMILY (always one named recipient: ``FAMILY:Father B``) and PUBLIC. The part after the
colon is a register label, never a person's name.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from enum import StrEnum

from shared.domain.errors import Invalid


class AudienceKind(StrEnum):
    """The kinds of recipient the redaction policy tells apart."""

    OWN = "OWN"
    REVIEWER = "REVIEWER"
    PARTNER = "PARTNER"
    PANEL = "PANEL"
    FAMILY = "FAMILY"
    PUBLIC = "PUBLIC"


_CALLED = {
    AudienceKind.OWN: "The agency itself",
    AudienceKind.REVIEWER: "Independent reviewer",
    AudienceKind.PARTNER: "Safeguarding partners",
    AudienceKind.PANEL: "National Panel",
    AudienceKind.PUBLIC: "The public",
}

ALSO_READ_BY: Mapping[AudienceKind, frozenset[AudienceKind]] = {
    AudienceKind.PANEL: frozenset({AudienceKind.PARTNER}),
    AudienceKind.PUBLIC: frozenset(AudienceKind),
}
"""Who else can come to read an audience's copy. What is withheld from them is left out of it.

The partners open the Panel's pack. Advocates and agencies cannot be withheld from: an advocate
opens the relative's copy, and an agency that checks a draft's facts opens the partners'.
"""

LABEL_MARKS = " '\N{RIGHT SINGLE QUOTATION MARK}-"
"""What a label takes besides letters and digits; it goes last in a character class."""
RELATIVE_LABEL = f"[A-Za-z][A-Za-z0-9{LABEL_MARKS}]{{0,39}}"
TYPED_LABEL = rf"[A-Za-z][\w{LABEL_MARKS}]{{0,39}}"
_LABEL = re.compile(RELATIVE_LABEL)


@dataclass(frozen=True, slots=True, order=True)
class Audience:
    """One audience; ``label`` is the register label of the family member, else empty."""

    kind: AudienceKind
    label: str = ""

    @classmethod
    def parse(cls, text: str) -> Audience:
        """Read ``REVIEWER`` or ``FAMILY:Father B``; raises Invalid for anything else."""
        name, colon, label = text.partition(":")
        try:
            kind = AudienceKind(name)
        except ValueError as error:
            allowed = ", ".join(k for k in AudienceKind if k != AudienceKind.FAMILY)
            raise Invalid(
                "audience-unknown", f"The audience must be one of {allowed} or FAMILY:<label>."
            ) from error
        if kind is AudienceKind.FAMILY and not _LABEL.fullmatch(label):
            raise Invalid(
                "audience-label",
                "FAMILY needs a register label of letters, digits, spaces, apostrophes and "
                "hyphens, for example FAMILY:Mother.",
            )
        if kind is not AudienceKind.FAMILY and colon:
            raise Invalid("audience-label", f"{kind} takes no label.")
        return cls(kind, label)

    @property
    def called(self) -> str:
        """What people call it: ``National Panel``, ``Father B``."""
        return self.label or _CALLED[self.kind]

    def __str__(self) -> str:
        return f"{self.kind}:{self.label}" if self.label else str(self.kind)


def name_audiences(audiences: Iterable[str]) -> str:
    """Audiences as a list in words; a bare ``FAMILY`` is every relative."""
    return ", ".join(
        "Every relative" if one == AudienceKind.FAMILY else Audience.parse(one).called
        for one in audiences
    )


def explain_shared_copies() -> list[str]:
    """``ALSO_READ_BY`` in sentences, for a person who is about to withhold something."""
    said = []
    for copy, readers in ALSO_READ_BY.items():
        whom = "anybody" if len(readers) == len(AudienceKind) else ""
        whom = whom or "the " + " or ".join(_CALLED[one].lower() for one in sorted(readers))
        owner = _CALLED[copy].removeprefix("The ")
        said.append(f"What you withhold from {whom} is also left out of the {owner}'s copy.")
    return [
        *said,
        "What you withhold from one relative is withheld from any who are added later.",
        "An advocate reads the relative's copy; an agency checking facts, the partners'.",
    ]
