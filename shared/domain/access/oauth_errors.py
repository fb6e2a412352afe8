"""What an identity provider's ``error`` means (RFC 6749, OpenID Connect Core 3.1.2.6)."""

from shared.domain.errors import Refused, Unavailable

CLIENT_REFUSED = "identity-client"
_CLIENT = (
    "invalid_client",
    "unauthorized_client",
    "invalid_scope",
    "unsupported_grant_type",
    "unsupported_response_type",
)
_OUTAGE = ("server_error", "temporarily_unavailable")
_DENIED = ("access_denied", "consent_required", "interaction_required")
_KNOWN = (*_CLIENT, *_OUTAGE, *_DENIED, "invalid_grant", "invalid_request", "login_required")


def translate_oauth_error(untrusted_error: object) -> Refused | Unavailable:
    """The error to raise. Its fact ``oauth_error`` is a standard code, or else ``other``."""
    code = str(untrusted_error) if untrusted_error in _KNOWN else "other"
    if code in _CLIENT:
        said = (
            "Your employer's sign-in does not accept Lockgate. This is not your mistake. "
            "Tell the person who runs Lockgate: its client secret may have expired."
        )
        return Unavailable(CLIENT_REFUSED, said, oauth_error=code)
    if code in _OUTAGE:
        said = "The identity provider reports a fault of its own."
        return Unavailable("identity-provider", said, oauth_error=code)
    said = "The identity provider did not accept this sign-in."
    if code in _DENIED:
        said = (
            "You were not signed in to your work account. If you did not cancel, "
            "ask your IT team to let your account use Lockgate."
        )
    return Refused("provider-code", said, oauth_error=code)
