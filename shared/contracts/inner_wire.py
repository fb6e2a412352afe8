"""Paths of what services ask each other over HTTP. Layout: docs/formats/vault.md."""

NAMES = "/api/v1/inner/name"
MAILINGS = "/api/v1/inner/mailings"
VIEWINGS = "/api/v1/vault/viewings"
RELEASED = "/api/v1/vault/released"
ACCESS = "/api/v1/vault/access"
RETURNS = "/api/v1/inner/returns"
RELAYED_RETURNS = "/api/v1/vault/returns"
"""Redaction has no network route to intake, so storage passes this question on."""
SENDER = "/api/v1/inner/sender"
STANDING = "/api/v1/inner/standing"
TOKEN_HOLDER = "/api/v1/inner/token-holder"  # noqa: S105 - an address, not a secret
