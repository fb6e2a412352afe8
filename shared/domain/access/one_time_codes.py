"""One-time codes that a person types: six digits, kept as a keyed digest, good for a few tries.

Whoever uses this keeps an :class:`IssuedCode` (three columns) and stores what :func:`check` gives
back in the transaction that read it, also after a wrong code: that is what limits guessing.
"""

import hashlib
import hmac
import secrets
import unicodedata
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

DIGITS = 6
ATTEMPTS = 5
LIFE = timedelta(minutes=15)
_LONGEST_TYPED = 64


@dataclass(frozen=True, slots=True)
class IssuedCode:
    """What is kept of a code. One that was used has no attempts left."""

    digest: str
    expires_at: datetime
    attempts_left: int = ATTEMPTS

    def lives(self, now: datetime) -> bool:
        """Whether the right code would still be accepted."""
        return self.attempts_left > 0 and now < self.expires_at


def make(digits: int = DIGITS) -> str:
    """A random code of so many digits."""
    return f"{secrets.randbelow(10**digits):0{digits}d}"


def digest(untrusted_code: str, *, key: bytes) -> str:
    """HMAC-SHA256 of a code; spaces, dashes and the width of digits do not count.

    ``key`` must be a secret that does not rest beside the digest, such as that of the link which
    the code goes with: a million codes are tried in a second.
    """
    typed = unicodedata.normalize("NFKC", untrusted_code[:_LONGEST_TYPED])
    plain = "".join(one for one in typed if one.isalnum())
    return hmac.new(key, b"lockgate-code-v1\n" + plain.encode(), hashlib.sha256).hexdigest()


def issue(
    *, key: bytes, now: datetime, life: timedelta = LIFE, digits: int = DIGITS
) -> tuple[str, IssuedCode]:
    """A fresh code to hand out, and what to keep of it."""
    code = make(digits)
    return code, IssuedCode(digest(code, key=key), now + life)


def check(
    issued: IssuedCode, untrusted_code: str, *, key: bytes, now: datetime
) -> tuple[bool, IssuedCode]:
    """Whether the code is accepted, and what to keep from now on.

    A wrong, used, expired or too often guessed code is refused alike. A wrong one costs an
    attempt, the right one all that are left.
    """
    fits = hmac.compare_digest(issued.digest, digest(untrusted_code, key=key))
    if not issued.lives(now):
        return False, issued
    return fits, replace(issued, attempts_left=0 if fits else issued.attempts_left - 1)


def spaced(code: str) -> str:
    """A code in groups of three, to be read out."""
    return " ".join(code[start : start + 3] for start in range(0, len(code), 3))
