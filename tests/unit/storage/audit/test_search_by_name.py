"""The log and "who saw" are asked by name and reference, and never answer "nobody" wrongly."""

import pytest
from flask.testing import FlaskClient

from shared.domain.access.policy import Role
from shared.ports.vault import Actor, LogEntry
from tests.builders.storage.room import Room, context
from tests.builders.storage.site import Site, post
from tests.plain_words import jargon_in, said

pytestmark = pytest.mark.slow

NAMES = {"per-1": "Independent reviewer", "per-2": "Sam Okafor", "per-3": "Priya Raman"}
SEEN = "/cases/case-1/seen"


@pytest.fixture
def auditor(room: Room) -> FlaskClient:
    """One read the text of H-03, another opened its second version, a third approved it."""
    room.hear("case.opened", reference="CSPR-2026-001")
    room.grant("mem-3", "per-3")
    room.hear("person.access-changed", person="per-3", revision=0, active=True)
    for document in ("doc-1", "doc-2"):
        room.vault.seal(document, context(document=document), [b"x"], Actor("intake", "accept"))
        room.hear(
            "document.named", document=document, reference="H-03", purpose="health", audience=""
        )
        room.clock.move(minutes=1)
    text = context(document="doc-1.0", kind="reading")
    room.vault.seal("text", text, [b"y"], Actor("redaction", "read"))
    room.vault.open("text", text, Actor("per-1", "read-with-names"))
    room.vault.open("doc-2", context(document="doc-2"), Actor("per-2", "review"))
    facts = {"document": "doc-1", "approver": "per-3"}
    room.vault.log(LogEntry("log-1", "edition-approved", "case-1", facts))
    site = Site(room, called=lambda person: NAMES.get(person, person))
    return site.client("per-auditor", Role.AUDITOR)


def entries(auditor: FlaskClient, **asked: str) -> str:
    """What the log's table says."""
    answer = auditor.get("/log", query_string=asked)
    assert answer.status_code == 200
    return said(answer.text.partition("<tbody")[2])


@pytest.mark.parametrize("typed", ["Independent reviewer", " REVIEWER indep", "per-1"])
def test_the_log_finds_a_person_by_name(auditor: FlaskClient, typed: str):
    """By any part of it, or by id; the download holds the same."""
    found = entries(auditor, actor=typed)
    assert "Independent reviewer to read it with names" in found
    assert "H-03 Health return" in found
    assert "Okafor" not in found
    table = post(auditor, "/log", "/log/export", actor=typed).text
    assert (table.count("per-1"), table.count("per-2")) == (1, 0)


def test_an_approval_is_found_under_its_approver(auditor: FlaskClient):
    """Though its entry has no actor."""
    assert "Redacted copy approved Priya Raman" in entries(auditor, actor="Priya")


def test_a_reference_finds_every_version_and_its_text(auditor: FlaskClient):
    """An id finds that version, with its text too."""
    for typed, second in (("h-03", True), ("H-03 Health return", True), ("doc-1", False)):
        found = entries(auditor, document=typed, kind="object.opened")
        assert ("Independent reviewer" in found, "Okafor" in found) == (True, second)


@pytest.mark.parametrize("asked", [{"actor": "Okafur"}, {"document": "H-30"}])
def test_what_cannot_be_looked_up_is_an_error_and_not_an_empty_log(auditor: FlaskClient, asked):
    """What was typed is kept, and nothing is downloaded."""
    answer = auditor.get("/log", query_string=asked)
    assert answer.status_code == 422
    assert "There is a problem" in answer.text
    assert f'value="{next(iter(asked.values()))}"' in answer.text
    assert "No entry matches" not in answer.text
    assert post(auditor, "/log", "/log/export", **asked).status_code == 422


def test_who_saw_offers_names_and_references(auditor: FlaskClient):
    """Versions are told apart, and no id is shown."""
    page = auditor.get(f"{SEEN}?document=doc-1&person=per-1").text
    for words in ("H-03 Health return, version 2", "Priya Raman", "1 opening"):
        assert words in said(page)
    assert "per-" not in said(page)
    assert jargon_in(page) == []


def test_who_saw_never_says_nobody_wrongly(auditor: FlaskClient):
    """A narrow question tells of the other openings; an unknown one is an error."""
    narrow = auditor.get(f"{SEEN}?document=doc-1&person=per-3").text
    assert "the document was opened 1 time" in narrow
    for query in ("document=doc-1&person=Independent+reviewer", "document=H-03", "person=per-1"):
        answer = auditor.get(f"{SEEN}?{query}")
        assert answer.status_code == 422
        assert "Nobody opened" not in answer.text + narrow
