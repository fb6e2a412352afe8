"""The facts that a page of one service asks another service for.

An answer does not depend on who is reading. The page shows each part only to those whom the policy
allows. Every question raises Unavailable if the other service does not answer.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import NoReturn

from shared.domain.access.policy import Target
from shared.domain.errors import Unavailable


@dataclass(frozen=True, slots=True)
class RequestRow:
    """A request to an agency, with its ``answer`` and its ``due`` date in words."""

    id: str
    agency: str
    answer: str
    due: str
    is_question: bool
    is_open: bool
    is_late: bool
    is_escalated: bool


@dataclass(frozen=True, slots=True)
class ReceivedDocument:
    """A document as intake knows it. It never holds the file's own name, which may name a child.

    ``closed_parts`` says which files inside it are closed or held. ``recipients`` names those for
    whom it has copies, and is for the case's managers only.
    """

    id: str
    called: str
    agency: str
    request: str
    received: str
    details: str
    status: str
    closed_parts: str
    recipients: str
    is_readable: bool


@dataclass(frozen=True, slots=True)
class Returns:
    """What a case has asked for and received. ``arriving`` counts the unchecked files."""

    is_destroyed: bool
    asked: int
    answered: int
    arriving: int
    requests: tuple[RequestRow, ...]
    documents: tuple[ReceivedDocument, ...]
    report_due_on: str = ""
    """The day, in ISO form, by which a review that is under way must be published."""
    reviewers: Mapping[str, str] = field(default_factory=dict)
    """The name of each reviewer who is appointed now, by the person's id."""
    doubted_labels: tuple[str, ...] = ()
    """The register's labels of the children who may belong to another case."""
    family_holds: tuple[str, ...] = ()
    """A sentence for each hold on what relatives get. It never quotes the reason that was typed."""


@dataclass(frozen=True, slots=True)
class PersonAccess:
    """One person's access to the copies of a case. ``id`` is that of the release."""

    id: str
    audience: str
    person: str
    documents: int
    is_open: bool
    status: str
    last_day: str
    removed_because: str
    may_download: bool


FindReturns = Callable[[str], Returns]
"""Asks intake about a case."""

FindSender = Callable[[str], Target]
"""Asks intake whose a document is. Raises Invalid ``document-missing``."""

ListAccess = Callable[[str], tuple[PersonAccess, ...]]
"""Asks storage who has or had access to a case's copies, newest first."""


def ask_nobody(_about: str) -> NoReturn:
    """Stand in for any of these questions in a service that was given nobody to ask."""
    raise Unavailable("service-not-connected", "This information is not available at the moment.")
