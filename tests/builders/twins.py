"""A whole site on which agencies send the same file in several ways, and people look for it."""

import io
import re
import zipfile
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pypdfium2

from shared.domain.ids import new_id
from tests.builders import exports
from tests.builders.protected_files import PASSWORD
from tests.security.canary.site import Browser, Site
from tests.security.canary.story import Case, Story

_STAFF = ("officer", "approver", "manager")


def write_chronology(word: str) -> bytes:
    """Return a table that is read as a chronology, and whose first event has this word."""
    return (
        "Date,Source of Information,Significant Event\n"
        f"02/11/2025,Diary,Another pupil had {word} in class.\n"
        "04/11/2025,Diary,That pupil was ill.\n"
    ).encode()


class Twins:
    """One case in which the school and the hospital were asked for records."""

    def __init__(self, site: Site) -> None:
        self.site, self.story = site, Story(site)
        self.story.open_first_case()
        self.case, self.people = self.story.first, self.story.people
        self.story._issue_requests(self.case, "school", "hospital")

    def upload(self, agency: str, name: str, data: bytes, replaces: str = "") -> dict[str, Any]:
        """Send a file, let it be checked and read, and return the upload as the API shows it.

        If its name begins with "locked", its password is given too.
        """
        sender = self.people[agency]
        announced = {"size": len(data), "name": name}
        if replaces:
            announced["replaces"] = replaces
        upload = sender.call(
            "POST",
            f"{self.story.requests[agency]}/uploads",
            json=announced,
            headers={"Idempotency-Key": new_id("key")},
        )
        address = f"/api/v1/uploads/{upload['id']}"
        sender.call("PATCH", address, data=data, headers={"Upload-Offset": "0"})
        if name.startswith("locked"):
            sender.post(f"{address}/unlock", passwords=[PASSWORD])
        else:
            sender.call("POST", f"{address}/complete")
        return sender.call("GET", address)

    def send(self, agency: str, name: str, data: bytes, replaces: str = "") -> str:
        """Send a file that must be accepted, and return its document's id."""
        upload = self.upload(agency, name, data, replaces)
        assert upload["state"] == "accepted", upload
        return upload["document"]

    def withdraw(self, agency: str, document: str, reason: str = "wrong-child") -> None:
        """Take a document back."""
        self.people[agency].post(f"/api/v1/documents/{document}/withdraw", reason=reason)

    def share(self, document: str, case: Case | None = None, audience: str = "REVIEWER") -> None:
        """Confirm the columns of any chronology, redact, and approve."""
        case = case or self.case
        address = f"/redaction/api/v1/documents/{document}/chronology"
        for file in case.manager.call("GET", address):
            tables = {
                table["mapping"]: [column["role"] for column in table["columns"]]
                for table in file["tables"]
            }
            columns = {"item": file["item"], "tables": tables}
            case.officer.call("PUT", f"{address}/columns", json=columns)
        self.story.approve(case, document, audience)

    def describe(self, document: str) -> dict[str, Any]:
        """Return a document as the officer's API shows it."""
        return self.case.officer.call("GET", f"/redaction/api/v1/documents/{document}")

    def read_page(self, person: str, address: str) -> str:
        """Return the words of a page."""
        self.people[person].renew_access()
        html = self.people[person].get(address).text.rpartition("<main")[2]
        return " ".join(re.sub(r"<[^>]*>", " ", html).split())

    def read_request(self, agency: str) -> str:
        """Return the words of the page on which an agency sees its files."""
        return self.read_page(agency, self.story.requests[agency].removeprefix("/api/v1"))

    def decide(self, decision: str) -> None:
        """The manager closes or releases the one file that is held."""
        address = f"/cases/{self.case.id}/held-file"
        self.case.manager.renew_access()
        (choice,) = re.findall(r'value="(wrong-\w+)"', self.case.manager.get(address).text)
        self.case.manager.call("POST", address, form={"file": choice, "decision": decision})

    def find_ways(self, word: str, *documents: str) -> set[str]:
        """Return the routes by which staff can read a word, and the ways by which the reviewer can."""
        return {way for way, words in self.read_all(word, *documents).items() if word in words}

    def read_all(self, sought: str, *documents: str) -> dict[str, str]:
        """Return all that each way gives, when the reviewer searches for a word. No page may break."""
        for person in _STAFF:
            self.people[person].renew_access()
        words_by_way: dict[str, str] = defaultdict(str)
        for rule, address in sorted(set(self._list_addresses(documents))):
            for person in _STAFF:
                answer = self.people[person].open("GET", address)
                assert answer.status_code < 500, address
                if answer.status_code != 404:  # The first whose role has this route is enough.
                    words_by_way[rule] += _read_words(answer.data)
                    break
        for way, content in self._open_as_reviewer(sought):
            words_by_way[f"reviewer {way}"] += _read_words(content)
        return words_by_way

    def _list_addresses(self, documents: tuple[str, ...]) -> Iterator[tuple[str, str]]:
        """Yield each of redaction's routes for the case, these documents and each file in them."""
        files = [
            {"case": self.case.id, "document": document, "item": item["id"]}
            for document in documents
            for item in self.describe(document)["items"]
            if item["state"] != "container"
        ]
        for route in self.site.routes:
            if route.service.name != "redaction" or "GET" not in route.rule.methods:
                continue
            if not route.rule.arguments & {"case", "document", "item"}:
                continue
            for file in files:
                values = {name: file.get(name, "1") for name in route.rule.arguments}
                address = re.sub(r"<(?:\w+:)?(\w+)>", r"{\1}", route.path).format(**values)
                if "document" in values:
                    address += f"?item={file['item']}"
                yield route.path, address

    def _open_as_reviewer(self, word: str) -> Iterator[tuple[str, bytes]]:
        reviewer: Browser = self.people["reviewer"]
        reviewer.renew_access()
        yield "chronology", reviewer.open("GET", f"/redaction{self.case.api}/chronology").data
        for release in reviewer.call("GET", "/library/api/v1/releases"):
            address = f"/library/api/v1/releases/{release['id']}"
            hits = reviewer.open("GET", f"{address}/search?words={word}")
            yield "search", str(hits.json.get("hits", "")).encode()
            for item in release["items"]:
                yield "copy", reviewer.open("GET", f"{address}/files/{item['id']}").data

    def export(self, folder: Path) -> dict[str, bytes]:
        """Export a copy of the case, and return the export's files by path."""
        installation = exports.copy_installation(self.story, folder / "data")
        exports.agree_export(installation, self.story, self.case.id)
        done = installation.run("export", "--out", folder / "out", "--case", self.story.reference)
        assert done.exit_code == 0, done.output
        return exports.read_files(folder / "out")


def find_in_export(word: str, exported: dict[str, bytes]) -> list[str]:
    """Return the paths of the exported files that hold a word."""
    return [path for path, content in exported.items() if word in _read_words(content)]


def _read_words(content: bytes) -> str:
    if content.startswith(b"%PDF"):
        with pypdfium2.PdfDocument(content) as pdf:
            return " ".join(page.get_textpage().get_text_bounded() for page in pdf)
    if content.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            return " ".join(_read_words(archive.read(name)) for name in archive.namelist())
    return content.decode(errors="replace")
