"""Each part of "Redaction and sharing" is shown only to those whom the policy allows."""

from dataclasses import replace

import pytest

from services.redaction.web.other_services import OtherServices
from shared.domain.access.policy import Role
from shared.ports.page_facts import PersonAccess, ReceivedDocument, RequestRow, Returns, ask_nobody
from tests.builders.redaction.board import join, write
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import MANAGER, Site, reading_site

BOARD = f"/cases/{CASE}/board"
REQUEST = RequestRow(
    id="request-1",
    agency="Calder Homes",
    answer="Waiting",
    due="Due Friday",
    is_question=False,
    is_open=True,
    is_late=False,
    is_escalated=True,
)
DOCUMENT = ReceivedDocument(
    id="a",
    called="H-01 Health return",
    agency="Eastmoor NHS Trust",
    request="request-1",
    received="4 January 2027 at 9:00am",
    details="2 KB, came by email",
    status="Waiting to be read",
    closed_parts="",
    recipients="Aunt Z",
    is_readable=True,
)
RETURNS = Returns(
    is_destroyed=False, asked=1, answered=0, arriving=0, requests=(REQUEST,), documents=(DOCUMENT,)
)
ACCESS = PersonAccess(
    id="release-1",
    audience="FAMILY:Father B",
    person="Joseph Marsh",
    documents=1,
    is_open=True,
    status="Has access",
    last_day="1 February 2027",
    removed_because="",
    may_download=True,
)
ANSWERING = OtherServices(lambda _case: RETURNS, lambda _case: (ACCESS,))

WORDS_OF_PART = {
    "returns": "Calder Homes",
    "details of a document": "came by email",
    "managing requests": "/requests/request-1/extension",
    "escalation": "/requests/request-1/escalation",
    "receipt": "/requests/request-1/receipt",
    "reading an original": '/chronology">Open the integrated chronology',
    "redaction work": 'name="audience"',
    "register": "/register",
    "a relative with access": "Father B",
    "who has access": "Joseph Marsh",
    "last day": "1 February 2027",
    "changing access": "/library/releases/release-1",
    "downloads": "/downloads",
    "who opened": "/seen",
}
FOR_ALL = {"returns", "details of a document"}
FOR_REDACTORS = FOR_ALL | {"redaction work", "register"}
PARTS_OF_ROLE = {
    Role.MANAGER: set(WORDS_OF_PART),
    Role.REDACTION_OFFICER: FOR_REDACTORS,
    Role.REDACTION_APPROVER: FOR_REDACTORS,
    Role.SIGNATORY: FOR_ALL | {"escalation", "reading an original"},
    Role.AUDITOR: FOR_ALL | {"who opened"},
}


@pytest.fixture
def site(make_database, clock) -> Site:
    """The service with its people and one case."""
    return reading_site(make_database, clock)


def open_case(site: Site, others: OtherServices) -> None:
    """Give the case one document, and have its page ask these other services."""
    site.others = others
    site.accept("a", write("a"))


def test_each_role_sees_only_its_own_parts(site: Site):
    """A role that may not see the case gets no page, and neither does another case's manager."""
    open_case(site, ANSWERING)
    for role in Role:
        person = f"per-as-{role}"
        if role not in {Role.AUDITOR, Role.ADMINISTRATOR, Role.AGENCY_OFFICER}:
            join(site, person, role.value)
        browser = site.browser(person, role)
        if role not in PARTS_OF_ROLE:
            browser.get(BOARD, 404)
            continue
        page = browser.get(BOARD).partition("<main")[2]
        shown = {part for part, words in WORDS_OF_PART.items() if words in page}
        assert shown == PARTS_OF_ROLE[role], role
        assert "Aunt Z" not in page
    site.browser("per-elsewhere", Role.MANAGER).get(BOARD, 404)
    site.browser("per-auditor", Role.AUDITOR).get("/cases/case-unknown/board", 404)


@pytest.mark.parametrize(
    ("question", "missing", "remaining"),
    [
        ("find_returns", "could not load the agencies", "Joseph Marsh"),
        ("list_access", "could not load who has access", "Calder Homes"),
    ],
)
def test_a_service_that_does_not_answer_costs_only_its_part(site, question, missing, remaining):
    """The page says so in that part's place, and never that nobody has access."""
    open_case(site, replace(ANSWERING, **{question: ask_nobody}))
    page = site.browser(MANAGER).get(BOARD)
    assert page.count("could not load") == 1
    assert missing in page
    assert remaining in page
    assert 'name="audience"' in page
    assert "Nobody has been given access" not in page


def test_a_destroyed_case_lists_its_documents_and_offers_no_work(site: Site):
    """The manager still sees who the copies were for, and who had access."""
    destroyed = replace(RETURNS, is_destroyed=True)
    open_case(site, replace(ANSWERING, find_returns=lambda _case: destroyed))
    page = site.browser(MANAGER).get(BOARD).partition("<main")[2]
    for words in ("H-01 Health return", "For: Aunt Z", "Joseph Marsh"):
        assert words in page
    for words in ("<form", "Ask agencies for records", "Change the date"):
        assert words not in page
