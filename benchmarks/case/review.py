"""What the people of the case do, through the API and without a pause.

Agencies upload. The officer takes out all that is proposed in each document when it has been read,
then looks at the pages that the workbench asks for and submits one document after another. The
second reader approves each for five recipients, who download their bundles. A document that comes
back, because its copies differ or the verifier stopped it, is mended and submitted again.
"""

import hashlib
import io
import json
import time
import zipfile
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from http import HTTPStatus
from itertools import cycle
from typing import Any

from benchmarks.case.mending import Change, cover_stopped_pages, name_place, select_like_copy
from benchmarks.case.papers import AGENCIES, Paper
from benchmarks.case.server import FURTHER, LIKE, RELATIVE
from benchmarks.case.waiting import TimedPlayer
from services.commands.demo.command import players
from services.commands.demo.stories.client import Player, StoryError, wait_for
from services.commands.demo.stories.judgement import choose_the_rest, read_copies
from services.commands.demo.stories.story import PIECE, Story
from services.redaction.domain.register.entries import Register, dump_register
from shared.settings import Settings

RECIPIENTS = {
    "reviewer": "REVIEWER", "la-partner": "PARTNER", "family-one": "FAMILY:Mother",
    "family-two": "FAMILY:Father A", RELATIVE: "FAMILY:Grandmother 1",
}  # fmt: skip
"""Not the Panel, which has a bundle only once a decision is signed."""
_PATIENCE = 4 * 3600.0
_MOST_RETURNS = 5
_PAUSE = 1.0  # seconds between two looks at a long list


@dataclass(slots=True)
class Counts:
    """Pages as the workbench shows them, and seconds since the first upload began."""

    shown: int = 0
    to_look_at: int = 0
    sent_back: int = 0
    first: float = 0.0
    submitted: float = 0.0
    whole: float = 0.0


@dataclass(slots=True)
class Review:
    """The case on a running Lockgate."""

    story: Story
    counts: Counts = field(default_factory=Counts)
    slowest: dict[str, float] = field(default_factory=dict)
    """The longest that anybody waited for each route, in seconds."""
    _began: float = 0.0

    @classmethod
    def open(cls, settings: Settings, register: Register, *, counts_days: bool = False) -> Review:
        """Open the case with its register and its people, and ask all agencies."""
        known = players(settings)
        like = known[LIKE]
        for key in (RELATIVE, *(f"{agency}-officer" for agency in FURTHER)):
            known[key] = Player(like.base, f"{key}@example.org", like.password, like.totp)
        slowest: dict[str, float] = {}
        people: dict[str, Player] = {
            key: TimedPlayer(
                player.base, player.email, player.password, player.totp, slowest=slowest
            )
            for key, player in known.items()
        }
        story = Story(people, lambda _line: None, counts_days=counts_days)
        manager = people["manager"]
        story.open_case()
        listed = people["administrator"].api("GET", "/api/v1/people")
        story.people = {one["email"].partition("@")[0]: one["id"] for one in listed}
        story.agencies = {one["name"]: one["id"] for one in manager.api("GET", "/api/v1/agencies")}
        story.grant("redaction-officer", "redaction-officer")
        story.grant("approver", "redaction-approver")
        story.grant("reviewer", "reviewer", RECIPIENTS["reviewer"])
        story.appoint("la-partner", "la")
        officer = people["redaction-officer"]
        path = f"/redaction/api/v1/cases/{story.case}/register"
        wait_for("redaction to hear of the case", lambda: officer.attempt("GET", path).ok)
        entries = json.loads(dump_register(replace(register, case=story.case)))
        officer.api("PUT", path, json={"base_version": 0, "register": entries})
        for key in ("family-one", "family-two", RELATIVE):
            story.grant(key, "family", RECIPIENTS[key])
        story.ask_agencies()
        agency_of = {one["email"].partition("-officer@")[0]: one["agency"] for one in listed}
        names = {value: name for name, value in story.agencies.items()}
        story.requests = {key: story.requests[names[agency_of[key]]] for key in AGENCIES}
        for player in people.values():
            player.token()
        return cls(story, slowest=slowest)

    def submit(self, papers: Sequence[Paper]) -> list[str]:
        """From the first upload to the last submission; the answer is the documents."""
        self._began, sent = time.monotonic(), []
        for number, (paper, agency) in enumerate(zip(papers, cycle(AGENCIES))):
            sent.append((agency, self._upload(paper, agency, number)))
            self._note_first(self._began)
        documents, officer = [], self.story.players["redaction-officer"]
        for agency, upload in sent:
            documents.append(self._await_reading(agency, upload, self._began))
            _call(officer, "POST", f"{name_place(documents[-1])}/decisions/rest")
        for document in documents:
            self._decide(document)
            self._submit(document)
        self.counts.submitted = time.monotonic() - self._began
        return documents

    def deliver(self, documents: Sequence[str]) -> None:
        """From there until each recipient has downloaded every document."""
        self.release(documents, tuple(RECIPIENTS))
        for key in RECIPIENTS:
            self._download(key, len(documents))
        self.counts.whole = time.monotonic() - self._began

    def release(self, documents: Sequence[str], keys: Sequence[str]) -> None:
        """Approve submitted documents, and mend those that come back, until these have them all."""
        due, returned = list(documents), Counter[str]()
        while due:
            clashes = self._approve(due[0], keys)
            copies = list(dict.fromkeys(one["open"]["document"] for one in clashes))
            for copy in copies:
                _call(self.story.players["approver"], "DELETE", f"{name_place(copy)}/submission")
                own = [one for one in clashes if one["open"]["document"] == copy]
                self._mend(copy, own, returned)
            due = list(dict.fromkeys([*due, *copies])) if copies else due[1:]
            if not due:
                due = sorted(set(documents) - self._await_editions(set(documents), keys))
                for document in due:
                    self._mend(document, (), returned)
        self.counts.sent_back = len(returned)

    def _mend(self, document: str, clashes: Sequence[Any], returned: Counter[str]) -> None:
        """Take out what is proposed now; if it came back before, also what nothing proposes."""
        officer = self.story.players["redaction-officer"]
        returned[document] += 1
        if returned[document] > _MOST_RETURNS:
            raise StoryError("a document keeps coming back")
        if returned[document] > 1:
            for clash in clashes:
                self._change(document, list(select_like_copy(officer, clash)))
            self._change(document, [] if clashes else list(cover_stopped_pages(officer, document)))
        shown = officer.api("GET", f"{name_place(document)}/workbench")
        self._change(document, _cover_spots(shown))
        self._submit(document)

    def read(self, papers: Sequence[Paper]) -> None:
        """Upload the papers, and wait until each is read."""
        turns = enumerate(zip(papers, cycle(AGENCIES)))
        sent = [(agency, self._upload(paper, agency, number)) for number, (paper, agency) in turns]
        for agency, upload in sent:
            self._await_reading(agency, upload, time.monotonic())

    def prepare(self, paper: Paper, number: int) -> str:
        """Upload one file and take it as far as the second reader; the answer is its document."""
        upload = self._upload(paper, AGENCIES[0], number)
        document = self._await_reading(AGENCIES[0], upload, time.monotonic())
        self._decide(document)
        self._submit(document)
        return document

    def change_decision(self, document: str, page: int) -> None:
        """Open a submitted document again, cover a corner of one page, and submit it."""
        officer, place = self.story.players["redaction-officer"], name_place(document)
        _call(officer, "DELETE", f"{place}/submission")
        item = officer.api("GET", f"{place}/workbench")["items"][0]["id"]
        box = {"x0": 40, "y0": 40, "x1": 200, "y1": 58}
        self._change(document, [{"op": "box", "item": item, "page": page, **box}])
        self._submit(document)
        wait_for(
            "the earlier copies to go",
            lambda: not any(document in self._list_released(key) for key in RECIPIENTS),
        )

    def share(self, document: str, keys: Sequence[str]) -> None:
        """Approve a document for some recipients, and wait until they have it."""
        if self._approve(document, keys) or not self._await_editions({document}, keys):
            raise StoryError("a document was sent back")

    def _upload(self, paper: Paper, agency: str, number: int) -> str:
        officer, content = self.story.players[f"{agency}-officer"], paper.content
        start = {"size": len(content), "name": f"{number} {paper.name}"}
        key = {"Idempotency-Key": f"{number}-{hashlib.sha256(content).hexdigest()[:24]}"}
        path = f"/api/v1/requests/{self.story.requests[agency]}/uploads"
        place = f"/api/v1/uploads/{_call(officer, 'POST', path, json=start, headers=key)['id']}"
        for at in range(0, len(content), PIECE):
            headers = {"Upload-Offset": str(at)}
            _call(officer, "PATCH", place, data=content[at : at + PIECE], headers=headers)
        _call(officer, "POST", f"{place}/complete")
        return place

    def _list_states(self) -> dict[str, str]:
        path = f"/redaction/api/v1/cases/{self.story.case}/documents"
        listed = self.story.players["redaction-officer"].api("GET", path)
        return {one["id"]: one["state"] for one in listed}

    def _note_first(self, began: float) -> None:
        if not self.counts.first and "proposed" in self._list_states().values():
            self.counts.first = time.monotonic() - began

    def _await_reading(self, agency: str, upload: str, began: float) -> str:
        sender = self.story.players[f"{agency}-officer"]

        def accepted() -> str:
            found = sender.api("GET", upload)
            if found["state"] == "refused":
                raise StoryError(f"an upload was refused: {found['reason']}")
            return str(found["document"]) if found["state"] == "accepted" else ""

        document = wait_for("an upload to be accepted", accepted, _PATIENCE)
        for _ in _keep_looking("a document to be read"):
            self._note_first(began)
            if self._list_states().get(document, "waiting") != "waiting":
                break
        return document

    def _decide(self, document: str) -> None:
        officer, place = self.story.players["redaction-officer"], name_place(document)
        shown = officer.api("GET", f"{place}/workbench")
        pages = [page for item in shown["items"] for page in item["pages"]]
        self.counts.shown += len(pages)
        changes: list[dict[str, Any]] = []
        for item in shown["items"]:
            unseen = [page["number"] for page in item["pages"] if not page["seen"]]
            self.counts.to_look_at += len(unseen)
            changes += [{"op": "seen", "item": item["id"], "pages": unseen}] if unseen else []
        changes += _cover_spots(shown)
        changes += [
            {"op": "checked", "item": item["id"], "page": page["number"]}
            for item in shown["items"]
            for page in item["pages"]
            if page.get("handwritten")
        ]
        self._change(document, changes)
        _call(officer, "POST", f"{place}/decisions/rest")

    def _submit(self, document: str) -> None:
        """Submitting proposes what was found elsewhere meanwhile, and is then refused once."""
        officer, place = self.story.players["redaction-officer"], name_place(document)
        if not officer.attempt("POST", f"{place}/submission").ok:
            _call(officer, "POST", f"{place}/decisions/rest")
            _call(officer, "POST", f"{place}/submission")

    def _change(self, document: str, changes: Sequence[dict[str, Any]]) -> None:
        keyed = [
            {**one, "key": hashlib.sha256(f"{document}{one}".encode()).hexdigest()[:32]}
            for one in changes
        ]
        if keyed:
            officer = self.story.players["redaction-officer"]
            body = {"changes": keyed, "workbench": False}
            for one in _call(officer, "POST", f"{name_place(document)}/changes", json=body)[
                "results"
            ]:
                if one["error"]:
                    raise StoryError(f"a change was refused: {one['error']}")

    def _approve(self, document: str, keys: Sequence[str] = tuple(RECIPIENTS)) -> list[Any]:
        """Answer its questions and approve it, or else give the clashes that forbid that."""
        approver, place = self.story.players["approver"], name_place(document)
        officer = self.story.players["redaction-officer"]
        audiences = [RECIPIENTS[key] for key in keys]
        relatives = [audience for audience in audiences if audience.startswith("FAMILY")]
        for relative in relatives:
            _retry(partial(choose_the_rest, officer, place, relative))
        asked = approver.api("GET", f"{place}/risks", params={"audience": audiences})
        if asked["clashes"]:
            return list(asked["clashes"])
        answers = [
            {
                "risk": one["id"],
                "reason": "page-confirmed" if one.get("page") else "needed-for-learning",
            }
            for one in asked["risks"]
            if one["open_for"]
        ]
        if answers:
            body = {"audiences": audiences, "answers": answers}
            _call(approver, "POST", f"{place}/risks", json=body)
        if self._offers_copies(place):
            _retry(partial(read_copies, approver, place, audiences))
        _call(approver, "POST", f"{place}/approvals", json={"audiences": audiences})
        return []

    def _offers_copies(self, place: str) -> bool:
        """Release 0.7.0 gives a program no copies to read before it approves them."""
        answer = self.story.players["approver"].attempt("GET", f"{place}/copies")
        return answer.status_code != HTTPStatus.NOT_FOUND

    def _await_editions(
        self, approved: set[str], keys: Sequence[str] = tuple(RECIPIENTS)
    ) -> set[str]:
        """The documents that every recipient has, once each of the others was stopped."""
        for _ in _keep_looking("the editions", 2 * _PAUSE):
            approved -= {key for key, now in self._list_states().items() if now == "proposed"}
            if all(self._list_released(key) >= approved for key in reversed(keys)):
                break
        return approved

    def _list_releases(self, key: str) -> list[Any]:
        found = self.story.players[key].api("GET", "/library/api/v1/releases")
        return [one for one in found if one["audience"] == RECIPIENTS[key]]

    def _list_released(self, key: str) -> set[str]:
        return {item["document"] for one in self._list_releases(key) for item in one["items"]}

    def _download(self, key: str, documents: int) -> None:
        place = f"/library/api/v1/releases/{self._list_releases(key)[0]['id']}"
        _call(self.story.players["manager"], "PUT", f"{place}/downloads", json={"allowed": True})
        path = f"{place}/bundle"
        with zipfile.ZipFile(io.BytesIO(self.story.players[key].call("GET", path).content)) as got:
            if len(got.namelist()) < documents:
                raise StoryError(f"the bundle of {key} lacks documents")


def _cover_spots(workbench: Any) -> list[Change]:
    spots = [one["id"] for one in workbench["spots"] if one["state"] == "open"]
    return [{"op": "spots", "spots": spots, "state": "covered"}] if spots else []


def _call(player: Player, method: str, path: str, **given: Any) -> Any:
    """Call the API until Lockgate does not ask to come again."""
    return wait_for(path, lambda: [player.api(method, path, **given)])[0]


def _retry(step: Callable[[], object]) -> None:
    """Take a step until Lockgate does not ask to come again."""
    wait_for("a relative's copy", lambda: [step()])


def _keep_looking(what: str, pause: float = _PAUSE) -> Iterator[None]:
    """Yield once after each pause; raises StoryError when patience is over."""
    end = time.monotonic() + _PATIENCE
    while time.monotonic() < end:
        yield
        time.sleep(pause)
    raise StoryError(f"waited in vain for: {what}")
