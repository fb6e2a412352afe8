"""The links that an installation has emailed."""

import email
import email.policy
import re
from pathlib import Path

from services.commands.demo.stories.client import wait_for

RELATIVE, OFFICER, COLLEAGUE = "joan@example.org", "surgery@example.org", "nadia@example.org"
NO_ACCOUNT = {"password": "", "totp": ""}


def mails_to(address: str, data: Path) -> list[str]:
    """The words of every email to an address."""
    found = [
        email.message_from_bytes(path.read_bytes(), policy=email.policy.default)
        for path in (data / "mail").glob("*.eml")
    ]
    return [one.get_body().get_content() for one in found if address in one["To"]]


def emailed_link(address: str, data: Path) -> str:
    """The link in the first email that somebody gets."""
    first = wait_for("an email", lambda: mails_to(address, data))[0]
    return re.search(r"Open your link: (\S+)", first)[1]
