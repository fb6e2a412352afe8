"""What a mail server's refusal means: a bad address, a bad message, or a setting to mend.

The error keeps the reply code and the enhanced status code (RFC 3463) as the fact ``smtp_status``,
such as ``550 5.7.54``. It never keeps the reply's text, which can hold an address.
"""

import re
import smtplib
import ssl
from collections.abc import Iterator
from contextlib import contextmanager

from shared.adapters.tls import explain_certificate
from shared.domain.errors import Invalid, LockgateError, Refused, Unavailable

_MEANINGS: dict[str, tuple[type[LockgateError], str]] = {
    "mail-address": (Invalid, "The mail server refuses this address"),
    "mail-refused": (Invalid, "The mail server refuses the message"),
    "mail-sign-in": (Unavailable, "The mail server does not accept Lockgate's sign-in"),
    "mail-quota": (Unavailable, "Lockgate's mailbox is full, over its sending limit or throttled"),
    "mail-not-permitted": (Unavailable, "The mail server does not let Lockgate send or relay"),
    "mail-certificate": (Unavailable, "The mail server's certificate cannot be verified"),
    "mail-tls": (Refused, "The mail server offers no TLS, and this message must not go without"),
    "mail-unavailable": (Unavailable, "The mail server did not take the message"),
}
_PERMANENT = range(500, 600)
_SIGN_IN_FIRST = 530
_NO_MAILBOX = (550, 551, 553)
_BAD_SENDER = ("5.1.7", "5.1.8")
_OVER_QUOTA = ((554, "5.2.2"), (554, "5.2.0"))
"""Exchange Online, after DATA: the sender's mailbox is full, or has reached its daily limit."""
_THROTTLED = ("5.2.251", "5.2.252", "5.2.253", "5.2.254", "5.2.255")
"""Exchange Online blocks a sender for a while after repeated refusals."""
_ENHANCED = re.compile(r"[245]\.\d{1,3}\.\d{1,3}(?!\S)", re.ASCII)
_ABOUT_US = re.compile(r"relay|authenticat|sender|rcpthosts|SendAsDenied", re.IGNORECASE)
"""How servers speak of the client where their status code does not tell (Exim gives none)."""


@contextmanager
def smtp_errors() -> Iterator[None]:
    """Turns what ``smtplib`` raises into Invalid, for good, or Unavailable, to be tried again."""
    try:
        yield
    except smtplib.SMTPRecipientsRefused as error:
        raise _refusal(error, *next(iter(error.recipients.values()))) from error
    except smtplib.SMTPResponseException as error:
        raise _refusal(error, error.smtp_code, error.smtp_error) from error
    except ssl.SSLCertVerificationError as error:
        said = f"The mail server's certificate {explain_certificate(error)[1]}"
        raise Unavailable("mail-certificate", said, answer=None, smtp_status="") from error
    except OSError as error:  # every SMTPException is one
        raise smtp_error("mail-unavailable") from error


def smtp_error(reason: str, code: int | None = None, enhanced: str = "") -> LockgateError:
    """The error for a reason, with the server's codes where it gave any."""
    family, message = _MEANINGS[reason]
    status = f"{code} {enhanced}".strip() if code and code > 0 else ""
    message += f" (status {status})." if status else "."
    return family(reason, message, answer=code, smtp_status=status)


def _refusal(error: smtplib.SMTPException, code: int, reply: bytes | str) -> LockgateError:
    untrusted_text = reply.decode("ascii", "replace") if isinstance(reply, bytes) else reply
    enhanced = found[0] if (found := _ENHANCED.match(untrusted_text)) else ""
    if code not in _PERMANENT:
        return smtp_error("mail-unavailable", code, enhanced)
    about_us = any(_ABOUT_US.search(word) for word in untrusted_text.split() if "@" not in word)
    return smtp_error(_reason(error, code, enhanced, about_us=about_us), code, enhanced)


def _reason(error: smtplib.SMTPException, code: int, enhanced: str, *, about_us: bool) -> str:
    """Why, for an answer of 5xx. What every message would be refused for is no fault of one."""
    if isinstance(error, smtplib.SMTPAuthenticationError) or code == _SIGN_IN_FIRST:
        return "mail-sign-in"
    after_data = isinstance(error, smtplib.SMTPDataError)
    if enhanced in _THROTTLED or (after_data and not about_us and (code, enhanced) in _OVER_QUOTA):
        return "mail-quota"
    if (
        isinstance(error, smtplib.SMTPSenderRefused)
        or enhanced.startswith("5.7.")
        or enhanced in _BAD_SENDER
        or (about_us and enhanced != "5.1.1")
    ):
        return "mail-not-permitted"
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        no_mailbox = enhanced.startswith("5.1.") if enhanced else code in _NO_MAILBOX
        return "mail-address" if no_mailbox else "mail-refused"
    return "mail-refused" if after_data else "mail-unavailable"
