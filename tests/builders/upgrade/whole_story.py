"""What is added to a release's whole story, and read before and after an upgrade."""

import io
import json
import re
import time
from collections.abc import Callable, Sequence
from dataclasses import replace
from hashlib import sha256
from html import unescape
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import pypdf
import requests

from services.commands.demo.command import players
from services.commands.demo.stories.client import PATIENCE, wait_for
from services.commands.demo.stories.review_story import ReviewStory
from services.storage.fsck.public import LogKey, reader, verify_public
from shared.settings import Settings
from tests.builders import exports as kit
from tests.builders.upgrade.releases import lockgate
from tests.builders.upgrade.snapshot import find_losses, list_paths, read_answer
from tests.installations import PROJECT

RELEASE = "76543d53"
EXPORT = "/library/export"
FATHER = "FAMILY:Father A"
PASSAGE = "The cellar door was bolted from outside every night until the lodger moved away."
GUEST = {"label": "Mother", "name": "Rebecca Ashworth", "email": "rebecca@example.org"}
ADVOCATE = {"wish": "add", "name": "Ann Okonedo", "reach": "ann@example.org"}
SEAT = {"seat": "la", "body": "Wharfedale Borough Council"}
STAFF = ("manager", "panel", "redaction-officer", "hospital-officer", "auditor", "administrator")
RECIPIENTS = ("reviewer", "family-one", "family-two", "la-partner")
PERSONAL = re.compile(r"/(releases|chronology|taking-part|decision)\b")
NEVER_THE_SAME = re.compile(
    r"(/log/entries|/log/checkpoint|/report-outline|/publishing/preview|\.ics|\.xlsx)$"
)
"""The log grows with each reading. The rest have the time or a new receipt, and store nothing."""


class AnyReleaseStory(ReviewStory):
    """Today's story, which an earlier release can be asked to play too."""

    def _choose_and_read(self, place: str, audiences: Sequence[str]) -> None:
        """Up to 0.7.0 a program had no such steps, and its answers chose a relative's passages."""
        described = self.players["approver"].api("GET", "/redaction/api/v1/openapi.json")
        if "/api/v1/documents/{document}/copies" in described["paths"]:
            super()._choose_and_read(place, audiences)


def resume_story(settings: Settings) -> ReviewStory:
    """The demo's people on its first case, the only one with requests."""
    people = players(settings)
    (asked,) = people["hospital-officer"].api("GET", "/api/v1/requests")
    return AnyReleaseStory(
        people, lambda _: None, asked["case"], requests={"hospital": asked["id"]}
    )


def upload_passage(story: ReviewStory, opening: str) -> str:
    """The hospital sends a note that holds the passage; its id, once it has been read."""
    return upload_note(story, f"{opening}\n\n{PASSAGE}")


def upload_note(story: ReviewStory, text: str) -> str:
    """The hospital sends a note; its id, once it has been read."""
    return upload_file(story, "hospital", "note.txt", f"{text}\n".encode())


def upload_file(story: ReviewStory, agency: str, name: str, content: bytes) -> str:
    """The agency sends a file; its id, once it has been read."""
    document = story._send(agency, name, content)
    officer, path = story.players["redaction-officer"], f"/redaction/api/v1/documents/{document}"
    wait_for("the file to arrive", lambda: read_answer(officer, path))
    wait_for("its reading", lambda: read_answer(officer, path)["review"]["state"] == "proposed")
    return document


def withhold_passage(story: ReviewStory) -> str:
    """Release a note to the mother, and without the passage to the father; the note's id."""
    document = upload_passage(story, "The ward round was held in the morning.")
    page = f"/redaction/documents/{document}/withhold"
    story.players["redaction-officer"].submit(
        page, page, what="words", first=PASSAGE, audience=FATHER, reason="disclosure"
    )
    story.pass_for(document, FATHER, "FAMILY:Mother")
    wait_for("its release", lambda: document in str(story._items("family-one")))
    return document


def invite_guests(story: ReviewStory) -> list[dict[str, str]]:
    """Make links for the mother and for the father's advocate."""
    manager, case = story.players["manager"], f"/api/v1/cases/{story.case}"
    story.players["family-one"].api("POST", f"{case}/taking-part/advocate", json=ADVOCATE)
    (wish,) = manager.api("GET", f"{case}/family-advocate")
    chosen = {"chosen": wish["id"], "email": ADVOCATE["reach"]}
    return [
        manager.api("POST", f"{case}/guests", json=GUEST),
        manager.api("POST", f"{case}/family-part/advocate", json=chosen),
    ]


def drop_corrected(path: str, answer: Any) -> Any:
    """Without two results that are worked out, not stored, and that 0.2.0 can get wrong.

    Its first lawful day differs from C11's around weekends, and it has steps to do in a review
    that is not commissioned.
    """
    if path.endswith("/publishing"):
        del answer["first_lawful_on"]
    elif re.fullmatch("/api/v1/cases/[^/]+/review", path):
        for task in (one for one in answer["tasks"] if one["status"] == "To do"):
            del task["status"]
    return answer


def read_everything(
    story: ReviewStory, drop: Callable[[str, Any], Any] = drop_corrected
) -> dict[tuple[str, str], Any]:
    """What users get of every case, request, document and release, by reader and path."""
    manager, officer = story.players["manager"], story.players["redaction-officer"]
    releases = [
        one
        for key in ("reviewer", "family-one", "family-two")
        for one in story.players[key].api("GET", "/library/api/v1/releases")
    ]
    cases = {row["case"]["id"] for row in story._board()} | {one["case"] for one in releases}
    documents = officer.api("GET", story._redaction("documents"))
    # Of the wrong child's file, only its state is still to be had.
    wrong = (one["id"] for one in documents if one["state"] == "withdrawn")
    closed = tuple(f"/redaction/api/v1/documents/{one}/" for one in wrong)
    ids = {
        "case": sorted(cases),
        "release": [one["id"] for one in releases],
        "request_id": [one["id"] for one in story._of_case("manager", "GET", "requests")],
        "document": [one["id"] for one in documents],
    }
    found = {}
    for path in list_paths(manager.base, ids):
        if NEVER_THE_SAME.search(path) or path.startswith(closed):
            continue
        for key in (*RECIPIENTS, *STAFF) if PERSONAL.search(path) else STAFF:
            if (answer := read_answer(story.players[key], path)) is not None:
                found[key, path] = drop(path, answer)
                if key in STAFF:
                    break  # asking all of them would meet the rate limit
    return found


def check_nothing_is_lost(story: ReviewStory, before: dict[tuple[str, str], Any]) -> None:
    """Each reader gets at each path all that they got before."""
    # The list of possible names holds only guesses, which the upgrade's search makes again.
    before = {key: got for key, got in before.items() if not key[1].endswith("/table/words")}
    after, unsettled = {}, list(before)
    deadline = time.monotonic() + PATIENCE
    while unsettled and time.monotonic() < deadline:  # typed text is hidden until it is checked
        after |= {(who, path): read_answer(story.players[who], path) for who, path in unsettled}
        unsettled = [one for one in unsettled if any(find_losses(before[one], after[one]))]
        time.sleep(1)
    losses = list(find_losses(before, after))
    assert not losses, "\n".join(losses)


def read_page(story: ReviewStory, key: str, path: str) -> str:
    """The words of a page, as this person's browser gets it."""
    player = story.players[key]
    answer = player.browser().get(player.base + path, timeout=60)
    answer.raise_for_status()
    return " ".join(unescape(re.sub(r"<[^>]+>", " ", answer.text)).split())


def check_pages(
    story: ReviewStory, note: str, guests: list[dict[str, str]], seats_page: str = "people"
) -> None:
    """The pages show what was typed, and the public gets both reports."""
    case, (mother, advocate) = f"/cases/{story.case}", guests
    for key, path, typed in (
        ("manager", f"{case}/people", [GUEST["name"], ADVOCATE["name"]]),
        ("manager", f"{case}/{seats_page}", [SEAT["body"]]),
        ("manager", f"{case}/guests/{mother['guest']}", GUEST.values()),
        ("manager", f"{case}/guests/{advocate['guest']}", [ADVOCATE["name"], ADVOCATE["reach"]]),
        ("family-one", f"{case}/taking-part", [ADVOCATE["name"]]),
        ("redaction-officer", f"/redaction/documents/{note}/withhold", [PASSAGE[:-1], "Father A"]),
    ):
        page = read_page(story, key, path)
        assert [one for one in typed if one not in page] == [], path
    assert len(story.public("reviews")) == 2
    for one in story.public("reviews"):
        report = requests.get(story.players["manager"].base + one["download"], timeout=60)
        assert sha256(report.content).hexdigest() == one["sha256"]


def read_fathers_bundle(story: ReviewStory) -> str:
    """Return the words of all that he can download."""
    father = story.players["family-one"]
    (release,) = father.api("GET", "/library/api/v1/releases")
    bundle = father.call("GET", f"/library/api/v1/releases/{release['id']}/bundle.pdf").content
    pages = pypdf.PdfReader(io.BytesIO(bundle)).pages
    return " ".join(word for page in pages for word in page.extract_text().split())


def download_reports(story: ReviewStory) -> list[bytes]:
    """Return each published report, as somebody gets it from its page without signing in."""
    base = story.players["manager"].base
    reports = []
    for review in story.public("reviews"):
        page = requests.get(base + review["page"], timeout=60)
        assert review["download"] in page.text
        report = requests.get(base + review["download"], timeout=60)
        assert report.content.startswith(b"%PDF")
        reports.append(report.content)
    return reports


def read_as_guest(story: ReviewStory, guest: dict[str, str]) -> Any:
    """Come in by a guest's link with a new code; their releases."""
    base = story.players["manager"].base
    sent = story._of_case("manager", "POST", f"guests/{guest['guest']}/code")
    with requests.Session() as browser:
        page = urljoin(base, f"{guest['link']}/code")
        sent["csrf_token"] = re.search(r'"csrf_token" value="([^"]+)"', browser.get(page).text)[1]
        browser.post(page, data=sent, headers={"Origin": base}).raise_for_status()
        bearer = {"Authorization": f"Bearer {browser.cookies['lockgate-access']}"}
    path = f"{base}/library/api/v1/releases"
    found = wait_for("a release", lambda: requests.get(path, headers=bearer, timeout=60).json())
    return {one["id"]: sorted(item["id"] for item in one["items"]) for one in found}


def check_passage_is_the_cases(story: ReviewStory, note: str) -> None:
    """The same sentence in a new document is withheld there too, and no answer gives it to him."""
    document = upload_passage(story, "A later note was added to the file.")
    replace(story, documents=[document]).decide_redactions()
    approver, path = story.players["approver"], f"/redaction/api/v1/documents/{document}"
    risks = approver.api("GET", f"{path}/risks", params={"audience": FATHER})["risks"]
    elsewhere = [one for one in risks if one["kind"] == "withheld-elsewhere"]
    assert [one["open_for"] for one in elsewhere] == [[FATHER]]
    for other in (one for one in risks if one not in elsewhere):
        answers = [{"risk": other["id"], "reason": "needed-for-learning"}]
        approver.api("POST", f"{path}/risks", json={"audiences": [FATHER], "answers": answers})
    refused = approver.attempt("POST", f"{path}/approvals", json={"audiences": [FATHER]})
    assert refused.json()["code"] == "passages-not-submitted"
    listed = approver.api("GET", f"{path}/passages", params={"audience": FATHER})["passages"]
    assert [passage["state"] for passage in listed] == ["undecided", "withheld"]
    assert approver.api("GET", path)["editions"] == []
    source = read_page(story, "redaction-officer", f"/redaction/documents/{note}/withhold")
    number = re.search(r"\bH-\d+", source)[0]
    assert f"Withheld from Father A in {number}" in elsewhere[0]["source"]
    page = f"/redaction/documents/{document}/release?audience={FATHER}"
    assert f"Withheld from Father A in {number}" in read_page(story, "approver", page)


def export_cases(story: ReviewStory, source: Path, settings: Settings, out: Path) -> None:
    """Two people agree, and the code in ``source`` exports every case."""
    partner = story.players["la-partner"]
    story.players["manager"].submit(EXPORT, EXPORT, step="propose", recipient="")
    shown = partner.browser().get(partner.base + EXPORT, timeout=60).text
    partner.submit(EXPORT, EXPORT, step="confirm", export=re.search(r'value="(exp-\w+)', shown)[1])
    lockgate(source, settings, "export", "--out", str(out))


def check_export(story: ReviewStory, out: Path) -> None:
    """It is whole and signed, and the site shows the fingerprints to compare it with."""
    kit.check_manifest(out)
    assert kit.passes_own_commands(out)
    shown = read_page(story, "la-partner", EXPORT)
    for name in ("SHA256SUMS", "signer.pem"):
        assert sha256((out / name).read_bytes()).hexdigest() in shown


def check_account_and_log(release: Path, settings: Settings, export: Path, out: Path) -> None:
    """Everything is accounted for, and the log extends that of the release's export."""
    account = json.loads(lockgate(PROJECT, settings, "fsck", "--deep", "--json"))
    assert (account["findings"], account["log"]["problems"]) == ([], [])
    log, exported = str(out), reader(str(export / "log"))
    lockgate(PROJECT, settings, "log", "export", log)
    key, checkpoint = LogKey.parse(exported("key").decode()), exported("checkpoint").decode()
    assert verify_public(reader(log), key, [checkpoint], need_entries=True).ok
    lockgate(release, settings, "log", "verify", log)  # a verifier that was handed out
