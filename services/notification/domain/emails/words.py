"""What an email is made of, and the words that end every email."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Words:
    """One template: subject, body, and the path a person goes to after signing in."""

    subject: str
    body: str
    path: str = "/"


FOOT = (
    "\n\nSign in: $link\n\n"
    "For safety, this email does not include details of any child or family. If you did not "
    "expect it, tell the person who runs Lockgate for your partnership. Do not reply with case "
    "details by email."
)

OWN_LINK_FOOT = (
    "\n\nOpen your link: $link\n\n"
    "The link is only for you. Please do not pass it on. For safety, this email does not include "
    "any details. If you did not expect it, or need help, contact the person who invited you."
)
NO_PASSWORD = "\n\nYou do not need a password or an app. The page tells you how to get a code."  # noqa: S105
