"""The one check of an email address, so that a form accepts only what can be sent."""

import re
from email.errors import HeaderParseError
from email.headerregistry import Address

CURLY_APOSTROPHES = (
    "\N{RIGHT SINGLE QUOTATION MARK}\N{LEFT SINGLE QUOTATION MARK}\N{MODIFIER LETTER APOSTROPHE}"
)
"""What Word and telephones make of the apostrophe in O'Brien."""

WRONG_ADDRESS = "Enter an email address in the correct format, like name@example.com"

_STRAIGHT = str.maketrans(dict.fromkeys(CURLY_APOSTROPHES, "'"))
_LABEL = r"[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?"
_ADDRESS = re.compile(rf"[A-Za-z0-9.!#$%&'*+/=?^_`{{|}}~-]{{1,64}}@{_LABEL}(?:\.{_LABEL})*")
_LONGEST = 254
"""RFC 5321, 4.5.3.1.3."""


def straighten(untrusted: str) -> str:
    """Return the text with plain apostrophes. No mailbox has a curly one."""
    return untrusted.translate(_STRAIGHT)


def is_address(untrusted: str) -> bool:
    """Return whether any relay takes it as it stands: ASCII, and no quotes or comments."""
    if len(untrusted) > _LONGEST or not _ADDRESS.fullmatch(untrusted):
        return False
    try:
        # The parser decodes what looks like an encoded word, which would be another address.
        return Address(addr_spec=untrusted).addr_spec == untrusted
    except ValueError, HeaderParseError:
        return False


def is_persons_address(untrusted: str) -> bool:
    """Return whether it is an address with a full domain: ``jo@nhs`` is a slip of the hand."""
    _, dot, last_label = untrusted.rpartition("@")[2].rpartition(".")
    return is_address(untrusted) and bool(dot) and len(last_label) > 1 and not last_label.isdigit()
