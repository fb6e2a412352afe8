"""An employer's identity provider: sends somebody there to sign in, and says who came back."""

from dataclasses import dataclass, field
from datetime import datetime
from typing import Protocol


@dataclass(frozen=True, slots=True)
class Authorization:
    """Where the browser goes, and the secrets that it alone must bring back."""

    url: str = field(repr=False)
    state: str = field(repr=False)
    nonce: str = field(repr=False)
    verifier: str = field(repr=False)


@dataclass(frozen=True, slots=True)
class Authenticated:
    """Who signed in there, and when if it says so. ``email`` is empty unless it is verified."""

    issuer: str
    subject: str = field(repr=False)
    email: str = field(default="", repr=False)
    at: datetime | None = None


class IdentityProvider(Protocol):
    """The authorization code flow of OpenID Connect, with PKCE."""

    def begin(self, *, again: bool = False) -> Authorization:
        """A new request; ``again`` asks for a sign-in even of somebody who is signed in there.

        Raises Unavailable ``identity-provider``.
        """
        ...

    def finish(self, untrusted_code: str, *, nonce: str, verifier: str) -> Authenticated:
        """Whom the code stands for.

        Raises Refused ``provider-code`` when the provider does not take the code, ``id-token`` for
        an answer that is not the provider's, for this client, to this request and in time;
        Unavailable ``identity-provider``, or ``identity-client`` when it refuses Lockgate itself.
        """
        ...
