"""SMTP AUTH (RFC 4954) with what ``smtplib`` lacks: XOAUTH2, and passwords beyond ASCII."""

import base64
import smtplib
from pathlib import Path

from shared.domain.errors import Unavailable

_CHALLENGE, _SIGNED_IN = 334, 235
_LONGEST_COMMAND = 510


def sign_in_by_password(connection: smtplib.SMTP, user: str, password: str) -> None:
    """Raises SMTPAuthenticationError, or SMTPNotSupportedError when no password is taken."""
    mechanism = _offered(connection, "PLAIN", "LOGIN", "CRAM-MD5")
    if (user + password).isascii():
        connection.login(user, password)
    elif mechanism == "PLAIN":
        _authenticate(connection, mechanism, f"\0{user}\0{password}")
    else:
        _authenticate(connection, _offered(connection, "LOGIN"), user, password)


def sign_in_by_token(connection: smtplib.SMTP, user: str, token_file: Path) -> None:
    """Sign in with the OAuth access token that the file holds now.

    Raises as for a password, and Unavailable ``mail-token``.
    """
    present_token(connection, user, _token(token_file))


def present_token(connection: smtplib.SMTP, user: str, token: str) -> None:
    """Sign in with an OAuth access token; raises as for a password."""
    response = f"user={user}\x01auth=Bearer {token}\x01\x01"
    _authenticate(connection, _offered(connection, "XOAUTH2"), response)


def _token(file: Path) -> str:
    missing = Unavailable(
        "mail-token", "LOCKGATE_MAIL_TOKEN_FILE cannot be read or is empty. Check what renews it."
    )
    try:
        token = file.read_text(encoding="ascii").strip()
    except (OSError, UnicodeDecodeError) as error:
        raise missing from error
    if not token:
        raise missing
    return token


def _offered(connection: smtplib.SMTP, *mechanisms: str) -> str:
    """The first of the mechanisms that the server offers."""
    offered = connection.esmtp_features.get("auth", "").upper().split()
    for mechanism in mechanisms:
        if mechanism in offered:
            return mechanism
    raise smtplib.SMTPNotSupportedError(mechanisms)


def _authenticate(connection: smtplib.SMTP, mechanism: str, *responses: str) -> None:
    lines = [base64.b64encode(response.encode()).decode() for response in responses]
    command = f"AUTH {mechanism}"
    if len(lines) == 1 and len(f"{command} {lines[0]}") <= _LONGEST_COMMAND:
        command += f" {lines.pop()}"
    code, text = connection.docmd(command)
    # XOAUTH2 explains a refusal in one more challenge, and gives its code after an empty line.
    for line in (*lines, ""):
        if code == _CHALLENGE:
            code, text = connection.docmd(line)
    if code != _SIGNED_IN:
        raise smtplib.SMTPAuthenticationError(code, text)
