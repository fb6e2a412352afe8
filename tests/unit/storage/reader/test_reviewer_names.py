"""The names that a reviewer was given reach two of her pages, and nothing else."""

import html
import io
import re
import zipfile
from dataclasses import replace

import pytest

from services.storage.domain.records import Release, ReleaseState
from services.storage.handlers.audit.logbook import Line, Question, answer
from shared.domain.access.policy import Role
from shared.domain.errors import Unavailable
from shared.sealed.label_roles import seal_roles
from tests.build_once import SANDBOX
from tests.builders.storage.reader import Recipient, at_rest, edition_of
from tests.builders.storage.room import ACTOR, Room
from tests.builders.storage.site import Site
from tests.plain_words import jargon_in, said

pytestmark = pytest.mark.slow

TEXT = "[Health Visitor 1] met [Person 2] and [Person 1 or Person 2?]. In boxes, such as [Child A]."
NAMES = {
    "Health Visitor 1": "Ngozi <b>Quill</b>",
    "Person 1 or Person 2?": "Uncertain Ulric",
    "Person 7": "Absent Abel",
    "Child A": "Example Edith",  # A copy may explain its labels with this one.
}


def list_names(room: Room, version: int, names: dict[str, str]) -> None:
    """Redaction lists names for the reviewer, and by a fault for a father too."""
    listed = {
        "REVIEWER": {"Health Visitor 1": "the family's health visitor"},
        "names:per-reviewer": names,
        "names:per-father": names,
    }
    seal_roles("case-1", f"roles-{version}", listed, room.vault, ACTOR)
    room.hear("roles.listed", version=version, object=f"roles-{version}")


@pytest.fixture
def site(room: Room) -> Site:
    """Two reviewers and a father have the same words."""
    room.hear("case.opened", reference="CSPR-2026-001")
    room.grant("mem-1", "per-reviewer")
    room.grant("mem-2", "per-colleague")
    room.grant("mem-3", "per-father", "FAMILY:Father")
    room.hear(
        "membership.granted", membership="mem-4", person="per-manager",
        role="partnership-manager", agency="", audience="",
    )  # fmt: skip
    room.hear("edition.proved", **room.edition("ed-1", data=edition_of(TEXT)))
    room.hear("edition.proved", **room.edition("ed-2", "FAMILY:Father", data=edition_of(TEXT)))
    list_names(room, 1, NAMES)
    return Site(room, sandbox=SANDBOX)


def list_addresses(recipient: Recipient) -> list[str]:
    """The key, and the answer for each label."""
    answers = [f"{recipient.document}/pages/1/name?label={label}" for label in NAMES]
    return [f"{recipient.bundle}/labels", *answers]


def read_names(recipient: Recipient) -> set[str]:
    """The names that a recipient gets at those addresses."""
    pages = [recipient.browser.get(address).text for address in list_addresses(recipient)]
    return {name for name in NAMES.values() if html.escape(name) in "".join(pages)}


def list_looks(room: Room) -> list[Line]:
    """The log's entries about names, newest first."""
    with room.units() as uow:
        return answer(Question(kind="release.names-shown"), uow=uow)


def test_she_reads_a_name_in_the_key_and_for_a_label_and_each_look_is_logged(site: Site):
    """Opening a page offers its labels, but holds no name and is no look."""
    reviewer = Recipient(site, "per-reviewer")
    page = reviewer.browser.get(reviewer.document).text
    [link] = re.findall(r'data-named="[^"]+" href="(?:/library)?([^"]+)"', page)
    assert "Quill" not in page
    assert not list_looks(site.room)
    for address in (f"{reviewer.bundle}/labels", link):
        shown = reviewer.browser.get(address)
        assert "Ngozi &lt;b&gt;Quill" in shown.text
        assert "the family's health visitor" in html.unescape(shown.text)
        assert "do not write them in notes" in said(shown.text)
        assert jargon_in(shown.text) == []
        assert shown.headers["Cache-Control"] == "no-store"
    looks = [(line.actor, line.facts.get("document")) for line in list_looks(site.room)]
    assert looks == [("per-reviewer", "doc-1"), ("per-reviewer", None)]
    log = site.client("per-auditor", Role.AUDITOR).get("/log?case=case-1").text
    assert re.search("<td[^>]*>Reviewer looked at the names behind labels", log)
    access = site.client("per-manager").get(f"/releases/{reviewer.release.id}").text
    assert "2 times, last on" in said(access)
    assert b"Quill" not in at_rest(site.room)


def test_only_she_gets_a_name_and_only_for_a_certain_label_in_her_copies(site: Site):
    """Another reviewer, a relative, the manager and a bearer token get none."""
    reviewer = Recipient(site, "per-reviewer")
    assert read_names(reviewer) == {NAMES["Health Visitor 1"]}
    for person in ("per-colleague", "per-father"):
        other = Recipient(site, person)
        assert read_names(other) == set()
        assert "data-named" not in other.browser.get(other.document).text
        for address in list_addresses(reviewer):
            assert other.browser.get(address).status_code == 404
    for address in list_addresses(reviewer):
        assert site.client("per-manager").get(address).status_code == 404
        assert site.client().get(address, headers=reviewer.headers).status_code == 303


def test_no_download_search_or_api_has_a_name(site: Site):
    """Her browser's sign-in does not get one from the API either."""
    reviewer = Recipient(site, "per-reviewer")
    for path in ("/labels", "/contents", f"/files/{reviewer.item}/pages/1"):
        sent = reviewer.browser.get(f"/api/v1/releases/{reviewer.release.id}{path}")
        assert (sent.status_code, b"Quill" in sent.data) == (200, False)
    archive = zipfile.ZipFile(io.BytesIO(reviewer.api("/bundle").data))
    key = archive.read("key-to-the-labels.csv")
    assert (b"health visitor" in key, b"Quill" in key) == (True, False)
    assert reviewer.api("/search", words="Quill").json["total"] == 0


def test_names_go_with_a_change_and_return_only_as_they_are_listed_again(site: Site):
    """An older list that arrives late brings nothing back."""
    room, reviewer = site.room, Recipient(site, "per-reviewer")
    room.hear("roles.changed", version=3)
    list_names(room, 2, NAMES)
    assert read_names(reviewer) == set()
    list_names(room, 3, NAMES)
    assert read_names(reviewer)
    list_names(room, 4, {})
    assert read_names(reviewer) == set()


@pytest.mark.parametrize("end", ["last day", "recall", "withdrawal", "encryption"])
def test_names_end_with_her_reading_in_the_browser(site: Site, end: str):
    """Nothing is shown, and the log claims no look."""
    room, reviewer = site.room, Recipient(site, "per-reviewer")
    if end == "last day":
        room.clock.move(days=29)
        reviewer.browser = site.client("per-reviewer")
    elif end == "withdrawal":
        room.hear("document.withdrawn", document="doc-1", reason="wrong-child", person="per-1")
    else:
        change = {"state": ReleaseState.RECALLED} if end == "recall" else {"recipient_key": "key-1"}
        with room.units() as uow:
            uow.save(replace(uow.get(Release, reviewer.release.id), **change))
            uow.commit()
    assert read_names(reviewer) == set()
    assert not list_looks(room)


def test_no_name_is_shown_if_the_log_cannot_be_written(site: Site, monkeypatch):
    """The entry comes first."""

    def refuse(*_arguments: object) -> None:
        raise Unavailable("log-away", "The log cannot be written.")

    reviewer = Recipient(site, "per-reviewer")
    assert read_names(reviewer)
    monkeypatch.setattr(type(site.room.vault), "log", refuse)
    assert read_names(reviewer) == set()
