"""A guest comes in by a link and a one-time code, to one bundle or one request.

Each guest is a person made for that purpose alone, without a password, whom no address finds.
"""

import re
import unicodedata
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from shared.domain.access.one_time_codes import IssuedCode
from shared.domain.access.policy import Role
from shared.domain.errors import Invalid

RELATIVE_LIFE = timedelta(days=180)
OFFICER_LIFE = timedelta(days=30)
ASKING_LIMITS = ((3, timedelta(minutes=15)), (10, timedelta(days=1)))
"""How often a guest may ask for a code, and within what time."""
MOST_WRONG = 20
"""Wrong codes after which no text is sent until a manager has read out a code."""

_UK_MOBILE = re.compile(r"(?:\+?440?|00440?|0)(7\d{9})", re.ASCII)
_ABROAD = re.compile(r"(?:\+|00)((?!44)[1-9]\d{7,14})", re.ASCII)


@dataclass(frozen=True, slots=True)
class Guest:
    """``id`` is the person's. A relative has a ``membership``, an officer a ``request``.

    ``digest`` is of the link's secret. ``asked`` are the times at which they lately asked for a
    code, ``wrong`` the wrong codes since one was accepted or read out. ``waits_since`` says that
    they asked for a code which no text brought, and have neither been rung nor come in since.
    """

    id: str
    case: str
    membership: str
    request: str
    digest: str
    sealed_mobile: bytes
    made_by: str
    made_at: datetime
    expires_at: datetime
    code_digest: str = ""
    code_expires_at: datetime | None = None
    attempts_left: int = 0
    asked: tuple[float, ...] = ()
    wrong: int = 0
    waits_since: datetime | None = None
    entered_at: datetime | None = None
    revoked_at: datetime | None = None
    revision: int = 0
    sealed_under: str = "directory"
    """Whose key seals the number: the case's, or the directory's as 0.2.0 stored it."""

    @property
    def role(self) -> Role:
        """What they come in as."""
        return Role.AGENCY_OFFICER if self.request else Role.FAMILY

    @property
    def bound_to(self) -> str:
        """The id of the one request, or of the case of the one bundle."""
        return self.request or self.case

    @property
    def code(self) -> IssuedCode:
        """Their newest code; one that accepts nothing while there is none."""
        ends = self.code_expires_at or self.made_at
        return IssuedCode(self.code_digest, ends, self.attempts_left)

    def with_code(self, code: IssuedCode) -> Guest:
        """The guest with this code instead of any other."""
        return replace(
            self,
            code_digest=code.digest,
            code_expires_at=code.expires_at,
            attempts_left=code.attempts_left,
        )

    def lives(self, now: datetime) -> bool:
        """Whether the link still works."""
        return self.revoked_at is None and now < self.expires_at

    def may_ask(self, now: datetime) -> bool:
        """Whether they may ask for another code."""
        return all(len(self.asked_within(span, now)) < most for most, span in ASKING_LIMITS)

    def asked_within(self, span: timedelta, now: datetime) -> tuple[float, ...]:
        """The times at which they asked for a code in the last ``span``."""
        return tuple(moment for moment in self.asked if moment > (now - span).timestamp())


def link_life(request: str) -> timedelta:
    """How long a link to a request works; without a request, a relative's."""
    return OFFICER_LIFE if request else RELATIVE_LIFE


def clean_mobile(text: str) -> str:
    """A mobile number in its international form; raises Invalid ``mobile``."""
    # Address books and Word add invisible direction marks (Cf) and dashes of their own (Pd).
    plain = "".join(one for one in text if unicodedata.category(one) not in {"Cf", "Pd"})
    typed = re.sub(r"[\s().\N{MINUS SIGN}]", "", plain)
    if found := _UK_MOBILE.fullmatch(typed):
        return f"+44{found[1]}"
    if found := _ABROAD.fullmatch(typed):
        return f"+{found[1]}"
    raise Invalid("mobile", "Enter a mobile number, like 07700 900123 or +353 85 012 3456")
