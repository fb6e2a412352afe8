"""The story, step by step, as the people in it would do it.

Each step is a method that can be begun again after an interruption: it looks whether its effect is
there before it acts.
"""

import hashlib
import io
import secrets
import zipfile
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import product
from typing import Any

from services.commands.demo.stories import cast, files, papers
from services.commands.demo.stories.client import Player, StoryError, ensure, wait_for
from services.commands.demo.stories.judgement import (
    choose_the_rest,
    decide_page,
    read_copies,
    redact_the_rest,
    say_who_is_meant,
)
from services.commands.demo.stories.passages import THEIRS, choose_passages
from services.commands.demo.stories.people import AGENCIES, PLAYERS
from shared.web.pages.layout import format_count

Told = Callable[[str], None]

UPLOADS: tuple[tuple[str, str, Callable[[], bytes]], ...] = (
    ("police", "Doyle report.pdf", files.police_report),
    ("police", "custody scan.pdf", files.custody_scan),
    ("hospital", "T Doyle letter.docx", files.hospital_letter),
    ("school", "chronology.xlsx", files.school_chronology),
    ("school", "Tilly attendance.eml", files.school_email),
    ("police", "incidents.csv", files.police_chronology),
    ("hospital", "Doyle events.docx", files.hospital_chronology),
    ("school", "family contacts.docx", files.school_contacts),
)
TITLES = {
    "Doyle report.pdf": "Vulnerability report",
    "custody scan.pdf": "Custody note",
    "chronology.xlsx": "School's chronology",
    "incidents.csv": "List of incidents",
}
"""What the demo's officer calls the files in which no line stands out as a heading.

Lockgate makes up no title, so two of them would both be listed as "Document from the police".
"""
WRONG = ("hospital", "note.txt", files.wrong_child)
AUDIENCES = ("REVIEWER", "PANEL", "FAMILY:Father A", "FAMILY:Father B")
READERS = {"reviewer": "REVIEWER", "family-one": "FAMILY:Father A", "family-two": "FAMILY:Father B"}
SEATS = {"la-partner": "la", "icb-partner": "icb", "police-partner": "police"}
_SEAT_NAMES = {"la": "council", "icb": "health service", "police": "police"}
PIECE = 1 << 20

DECISION: dict[str, Any] = {
    "rapid_review": (
        "Child A was admitted to hospital with a head injury that was not consistent with the "
        "account given. Child A and Sibling 1 were made safe on the day. Police and children's "
        "social care held a strategy discussion the next morning.\n\n"
        "The health visitor had raised concerns about neglect, and school had recorded concerns "
        "of its own. They were looked at one by one and not together."
    ),
    "outcome": "commission-lcspr",
    "rationale": (
        "The partners want to understand why concerns from school and health were not brought "
        "together, and what would help practitioners to do so."
    ),
    "national_view": "not-national",
    "national_reason": "The themes are known nationally and are being followed up locally.",
    "answers": [
        {"criterion": "improvements", "met": True, "reason": "Sharing of neglect concerns."},
        {"criterion": "themes", "met": True, "reason": "Neglect and head injury."},
        {"criterion": "working-together", "met": True, "reason": "School, health and police."},
        {"criterion": "panel-concluded", "met": False, "reason": "The Panel has not yet replied."},
    ],
}


def _name_reader(key: str) -> str:
    return "The reviewer" if key == "reviewer" else READERS[key].removeprefix("FAMILY:")


@dataclass(frozen=True, slots=True)
class SentFile:
    """A file as it was sent to Lockgate. ``sender`` is an agency's key, or "reviewer"."""

    sender: str
    name: str
    content: bytes = field(repr=False)


@dataclass(slots=True)
class Story:
    """One review. ``players`` are signed-in people by key; ``told`` hears of each step."""

    players: Mapping[str, Player]
    told: Told
    case: str = ""
    reference: str = ""
    agencies: dict[str, str] = field(default_factory=dict)
    people: dict[str, str] = field(default_factory=dict)
    requests: dict[str, str] = field(default_factory=dict)
    documents: list[str] = field(default_factory=list)
    wrong: str = ""
    refused: str = ""
    decision: str = ""
    own_approval: int = 0
    early_items: int = 0
    bundles: dict[str, bytes] = field(default_factory=dict)
    audiences: tuple[str, ...] = AUDIENCES
    mailed: int = 0
    rehearsed: bool = False
    pack: bytes = b""
    published: list[bytes] = field(default_factory=list)
    chronologies: dict[str, dict[str, bytes]] = field(default_factory=dict)
    counts_days: bool = field(default=False, kw_only=True)
    """Whether the case is opened so that the Panel reads days from the incident."""
    single_pdfs: dict[str, dict[str, bytes]] = field(default_factory=dict)
    not_given: set[tuple[str, str]] = field(default_factory=set)
    """Each document and relative for whom the officer chose nothing."""
    sent_files: dict[str, SentFile] = field(default_factory=dict)
    """The files by document. They are kept because a Word file that is made again differs."""
    unread: set[str] = field(default_factory=set)
    """The documents with a page that was withheld because no machine could read it."""
    refusal_help: str = ""
    """What Lockgate told the agency that sent the broken file."""
    theirs: Mapping[str, Collection[str]] = field(default_factory=THEIRS.copy, kw_only=True)
    """For each relative, words of the passages that the officer chooses."""
    titles: Mapping[str, str] = field(default_factory=dict, kw_only=True)
    """By a file's name, the title that the officer types for it."""
    rapid_review: str = field(default="", kw_only=True)
    """The document, once it is written. Without one, the decision has a short text of its own."""
    family_papers: dict[str, dict[str, str]] = field(default_factory=dict, kw_only=True)
    """By a relative's audience, the documents that are their "letter" and their "report"."""

    def play(self) -> None:
        """The whole story."""
        for step in (
            self.open_case,
            self.invite,
            self.fill_register,
            self.choose_names,
            self.ask_agencies,
            self.upload,
            self.refuse_bad_file,
            self.pull_back_wrong_file,
            self.sign_nil_return,
            self.decide_redactions,
            self.try_own_approval,
            self.decide_paragraphs,
            self.approve,
            self.confirm_columns,
            self.write_rapid_review,
            self.write_decision,
            self.sign_decision,
            self.wait_for_receipt,
            self.tell_the_family,
            self.read_bundles,
            self.read_chronologies,
        ):
            step()

    # --- the manager --------------------------------------------------------------------------
    @property
    def known_for_days(self) -> int:
        """How long ago the local authority became aware."""
        return 1

    def open_case(self) -> None:
        """A case after a serious incident, and the notification that was sent to the Panel."""
        manager = self.players["manager"]
        before = {row["case"]["id"] for row in wait_for("board", lambda: [self._board()])[0]}

        def opened() -> Any:
            fresh = [row["case"] for row in self._board() if row["case"]["id"] not in before]
            return fresh[0] if fresh else None

        aware_at = datetime.now(UTC) - timedelta(days=self.known_for_days)
        body: dict[str, Any] = {
            "aware_at": aware_at.isoformat(),
            "reason": "Recorded the day after.",
        }
        if self.counts_days:
            body["exact_dates"] = False
        made = ensure("case", opened, lambda: manager.api("POST", "/api/v1/cases", json=body))
        self.case, self.reference = made["id"], made["reference"]
        self.told(f"Case {self.reference} is open; the clock for the notification runs")
        self.notify()

    def notify(self) -> None:
        """The manager records the notification that was sent to the Panel."""
        manager = self.players["manager"]
        sent = {"reference": f"SIN-{self.reference}", "sent_at": datetime.now(UTC).isoformat()}
        ensure(
            "notification",
            lambda: self._clock("C5"),
            lambda: manager.api("POST", f"/api/v1/cases/{self.case}/notification", json=sent),
        )
        self.told(f"Notification recorded; {self._clock('C5')['headline']}")

    def _board(self) -> Any:
        return self.players["manager"].api("GET", "/api/v1/board")

    def _clock(self, code: str) -> Any:
        clocks = self.players["manager"].api("GET", f"/api/v1/cases/{self.case}/clocks?all=true")
        return next((c for c in clocks if c["code"] == code and c["state"] != "not-started"), None)

    def invite(self) -> None:
        """Who does what on the case."""
        people = wait_for(
            "people", lambda: self.players["administrator"].api("GET", "/api/v1/people")
        )
        addresses = {person["email"]: person["id"] for person in people}
        self.people = {player.key: addresses[player.email] for player in PLAYERS}
        names = {agency.name: agency.key for agency in AGENCIES}
        found = wait_for("agencies", lambda: self.players["manager"].api("GET", "/api/v1/agencies"))
        self.agencies = {names[one["name"]]: one["id"] for one in found if one["name"] in names}
        self.grant("redaction-officer", "redaction-officer")
        self.grant("approver", "redaction-approver")
        self.grant("panel", "panel-secretariat")
        for key, audience in READERS.items():
            self.grant(key, "reviewer" if key == "reviewer" else "family", audience)
        for key, seat in SEATS.items():
            self.appoint(key, seat)
        # The story checks the files that the relatives get.
        papers.let_relatives_download(self.players["manager"], self.case)
        self.told("Redaction officer, second reader, reviewer, family and partners are on the case")

    def grant(self, key: str, role: str, audience: str = "") -> None:
        """The manager gives somebody a role on the case."""
        body = {"person": self.people[key], "role": role, "audience": audience}
        path = f"/api/v1/cases/{self.case}/members"
        manager = self.players["manager"]
        ensure(
            f"role of {key}",
            lambda: [
                one
                for one in manager.api("GET", path)
                if (one["person"], one["role"]) == (body["person"], role)
            ],
            lambda: manager.api("POST", path, json=body),
        )

    def appoint(self, key: str, seat: str) -> None:
        """The manager names who signs for a seat."""
        manager, person = self.players["manager"], self.people[key]
        members = f"/api/v1/cases/{self.case}/members"
        role = "delegated-safeguarding-partner"
        ensure(
            f"seat {seat}",
            lambda: [
                one
                for one in manager.api("GET", members)
                if (one["person"], one["role"]) == (person, role)
            ],
            lambda: manager.api(
                "POST",
                f"/api/v1/cases/{self.case}/signatories",
                json={"person": person, "seat": seat},
            ),
        )

    def fill_register(self, register: Mapping[str, Any] = cast.REGISTER) -> None:
        """The child, the family, the school and the GP go on the case identity register."""
        officer, path = self.players["redaction-officer"], self._redaction("register")

        def seen() -> Any:
            answer = officer.attempt("GET", path)
            return answer.json() if answer.ok else None

        wait_for("redaction to hear of the case", seen)
        body = {"base_version": 0, "register": {**register, "case": self.case}}
        ensure(
            "register",
            lambda: seen() if (seen() or {}).get("version") else None,
            lambda: officer.api("PUT", path, json=body),
        )
        self.told(f"The identity register holds {len(register['entries'])} entries")

    def choose_names(self) -> None:
        """The manager lets each father read his own child's name in place of a label."""
        for father, child in cast.OWN_CHILD.items():
            papers.tick_name(
                self.players["manager"], self.case, father, child, cast.FULL_NAMES[child]
            )
        self.told("The manager let each father read his own child's name")

    def _redaction(self, rest: str) -> str:
        return f"/redaction/api/v1/cases/{self.case}/{rest}"

    def ask_agencies(self) -> None:
        """Four agencies are asked for records, each with a due date."""
        manager, path = self.players["manager"], f"/api/v1/cases/{self.case}/requests"
        body = {
            "agencies": sorted(self.agencies.values()),
            "asked": "Please send your records of contact with the family since 1 January 2026.",
        }
        issued = ensure(
            "requests",
            lambda: manager.api("GET", path),
            lambda: manager.api("POST", path, json=body),
        )
        keys = {value: key for key, value in self.agencies.items()}
        self.requests = {keys[one["agency"]]: one["id"] for one in issued}
        self.told(f"{len(issued)} agencies are asked; {issued[0]['clock']['headline']}")

    # --- the agencies -------------------------------------------------------------------------
    def upload(self) -> None:
        """Police, hospital and school send their files."""
        for agency, name, make in UPLOADS:
            content = make()
            document = self._send(agency, name, content)
            self.documents.append(document)
            self.sent_files[document] = SentFile(agency, name, content)
            self.told(f"{agency.capitalize()} sent file {len(self.documents)}; receipt checked")

    def _send(self, agency: str, name: str, content: bytes) -> str:
        """Upload in pieces, resuming wherever Lockgate says it is, and check the receipt."""
        done = self._finish(agency, name, content)
        if done["state"] != "accepted":
            raise StoryError(f"the upload ended as {done['state']} ({done['reason']})")
        officer = self.players[f"{agency}-officer"]
        path = f"/api/v1/documents/{done['document']}/receipt"
        receipt = wait_for("receipt", lambda: officer.call("GET", path))
        if hashlib.sha256(content).hexdigest() not in receipt.text:
            raise StoryError("the receipt names another file")
        return str(done["document"])

    def _finish(self, agency: str, name: str, content: bytes) -> Any:
        officer = self.players[f"{agency}-officer"]
        digest = hashlib.sha256(content).hexdigest()
        start = {"size": len(content), "name": name}
        key = {"Idempotency-Key": f"{self.case}-{digest[:24]}"}
        path = f"/api/v1/requests/{self.requests[agency]}/uploads"

        def step() -> Any:
            upload = officer.api("POST", path, json=start, headers=key)
            place = f"/api/v1/uploads/{upload['id']}"
            if upload["state"] == "open":
                at = upload["offset"]
                if at < len(content):
                    officer.attempt(
                        "PATCH",
                        place,
                        data=content[at : at + PIECE],
                        headers={"Upload-Offset": str(at)},
                    )
                    return None
                officer.attempt("POST", f"{place}/complete")
                return None
            return upload if upload["state"] in {"accepted", "refused"} else None

        return wait_for(f"upload by {agency}", step)

    def refuse_bad_file(self) -> None:
        """A broken file is refused with a reason, and the case goes on."""
        broken = files.police_report()[:900]
        done = self._finish("police", "broken.pdf", broken)
        self.refused = done["reason"] if done["state"] == "refused" else ""
        if self.refused:
            self.refusal_help = done["help"]
            self.told(f"A broken file was refused: {self.refusal_help or self.refused}")
        else:
            self.told("A broken file was NOT refused")

    def pull_back_wrong_file(self) -> None:
        """The hospital sends the wrong child's file and pulls it back."""
        agency, name, make = WRONG
        self.wrong = self._send(agency, name, make())
        officer = self.players[f"{agency}-officer"]
        place = f"/api/v1/documents/{self.wrong}"
        ensure(
            "withdrawal",
            lambda: officer.api("GET", place)["state"] != "accepted",
            lambda: officer.api("POST", f"{place}/withdraw", json={"reason": "wrong-child"}),
        )
        self.told("The hospital sent the wrong child's file and pulled it back")

    def sign_nil_return(self) -> None:
        """Housing holds nothing and says so."""
        officer, place = (
            self.players["housing-officer"],
            f"/api/v1/requests/{self.requests['housing']}",
        )
        body = {"systems": ["Tenancy system", "Repairs system"], "confirmed": True}
        ensure(
            "nil return",
            lambda: officer.api("GET", place)["state"] not in {"open", "issued"},
            lambda: officer.attempt("POST", f"{place}/nil-return", json=body),
        )
        self.told("Housing signed a nil return")

    # --- redaction ----------------------------------------------------------------------------
    def decide_redactions(self) -> None:
        """The redaction officer decides every proposal and submits each document."""
        officer = self.players["redaction-officer"]
        for number, document in enumerate(self.documents, start=1):
            place = f"/redaction/api/v1/documents/{document}"

            def state(place: str = place) -> str:
                answer = officer.attempt("GET", place)
                return str(answer.json()["review"]["state"]) if answer.ok else ""

            def work(place: str = place, document: str = document) -> bool:
                if state() == "proposed":
                    self._type_title(officer, document)
                    say_who_is_meant(officer, place)
                    redact_the_rest(officer, place)
                    self._cover_spots(officer, place)
                    self._withhold_unread(officer, place)
                    self._confirm_handwriting(officer, place)
                    officer.attempt("POST", f"{place}/submission")
                return state() == "submitted"

            wait_for(f"document {number} to be read and decided", work)
            seen = officer.api("GET", place)
            self.told(f"Document {number}: {len(seen['proposals'])} proposals decided")
            if any(item["unread_pages"] for item in seen["items"]):
                self.unread.add(document)
                self.told(f"Document {number}: no machine could read the scan, so it is withheld")

    def _type_title(self, officer: Player, document: str) -> None:
        """Give a document the title that ``titles`` has for its file, if it has one."""
        sent = self.sent_files.get(document)
        if sent and sent.name in self.titles:
            papers.type_title(officer, document, self.titles[sent.name])

    @staticmethod
    def _cover_spots(officer: Player, place: str) -> None:
        """Cover every picture and signature that was pointed out."""
        seen = officer.api("GET", place)
        waiting = [spot["id"] for spot in seen["spots"] if spot["state"] == "open"]
        if waiting:
            officer.api("POST", f"{place}/spots", json={"spots": waiting, "state": "covered"})

    @staticmethod
    def _withhold_unread(officer: Player, place: str) -> None:
        """Withhold every page that no machine could read: without text recognition, the scan."""
        seen = officer.api("GET", place)
        page = f"/redaction/documents/{seen['review']['id']}"
        for item in seen["items"]:
            for number in item["unread_pages"]:
                officer.submit(
                    page, f"{page}/items/{item['id']}/pages/{number}/checked", withhold="yes"
                )

    @staticmethod
    def _confirm_handwriting(officer: Player, place: str) -> None:
        """Confirm every page on which the reader found handwriting."""
        for item in officer.api("GET", place)["items"]:
            for number in item.get("handwritten_pages") or ():
                change = {
                    "key": secrets.token_hex(8),
                    "op": "checked",
                    "item": item["id"],
                    "page": number,
                }
                officer.api("POST", f"{place}/changes", json={"changes": [change]})

    def try_own_approval(self) -> None:
        """Nobody approves their own work, and nothing is shared before approval."""
        officer = self.players["redaction-officer"]
        path = f"/redaction/api/v1/documents/{self.documents[0]}/approvals"
        body = {"audiences": ["REVIEWER"]}
        self.own_approval = wait_for(
            "an answer", lambda: officer.attempt("POST", path, json=body).status_code
        )
        self.early_items = sum(len(self._items(key)) for key in READERS)
        self.told("The redaction officer tried to approve, and the recipients tried to read early")

    def decide_paragraphs(self) -> None:
        """The officer chooses each relative's passages, and the second reader confirms them."""
        relatives = [audience for audience in self.audiences if audience.startswith("FAMILY")]
        copies = list(product(self.documents, relatives))
        # A secret holds in the whole case, so she marks them all before any copy is approved.
        for document, relative in copies:
            wait_for("a relative's passages", partial(self._choose, document, relative))
        self.told("The officer chose each father's passages, and marked what is secret from both")

        approver = self.players["approver"]
        for document, relative in copies:
            if (document, relative) not in self.not_given:
                wait_for("their check", partial(decide_page, approver, document, relative))
        self.told("The second reader confirmed each page as that father will read it")

    def _choose(self, document: str, relative: str) -> bool:
        officer = self.players["redaction-officer"]
        if not choose_passages(officer, document, relative, self.theirs):
            self.not_given.add((document, relative))
        return True

    def _list_recipients(self, document: str) -> list[str]:
        return [whom for whom in self.audiences if (document, whom) not in self.not_given]

    def approve(self) -> None:
        """A second person approves every document for its recipients; each edition is proved."""
        approver = self.players["approver"]
        for number, document in enumerate(self.documents, start=1):
            place = f"/redaction/api/v1/documents/{document}"
            recipients = self._list_recipients(document)

            def proved(place: str = place, recipients: list[str] = recipients) -> bool:
                seen = approver.api("GET", place)
                files_ = {item["id"] for item in seen["items"] if item["state"] == "read"}
                done = {
                    (e["item"], e["audience"]) for e in seen["editions"] if e["state"] == "proved"
                }
                stopped = [e for e in seen["editions"] if e["state"] == "blocked"]
                if stopped:
                    raise StoryError(
                        f"an edition was stopped: {stopped[0]['reason']} {stopped[0]['places']}"
                    )
                approved_for = {edition["audience"] for edition in seen["editions"]}
                lacking = [whom for whom in recipients if whom not in approved_for]
                if lacking:
                    self._choose_and_read(place, lacking)
                    self._answer_risks(approver, place, lacking)
                    approver.api("POST", f"{place}/approvals", json={"audiences": lacking})
                return done >= set(product(files_, recipients))

            wait_for(f"editions of document {number}", proved)
            self.told(
                f"Document {number}: approved, built for {len(recipients)} recipients, proved"
            )

    def _choose_and_read(self, place: str, audiences: Sequence[str]) -> None:
        """Take the steps that a copy for a relative or the public needs before its approval."""
        for audience in audiences:
            if audience.startswith("FAMILY"):
                choose_the_rest(self.players["redaction-officer"], place, audience)
        read_copies(self.players["approver"], place, audiences)

    def _answer_risks(self, approver: Player, place: str, audiences: Sequence[str] = ()) -> None:
        """Say of everything that remains visible why it may stand."""
        audiences = list(audiences or self.audiences)
        asked = approver.api("GET", f"{place}/risks", params={"audience": audiences})
        waiting = [one for one in asked["risks"] if one["open_for"]]
        if waiting:
            given = [
                {
                    "risk": one["id"],
                    "reason": "page-confirmed" if one["page"] else "needed-for-learning",
                }
                for one in waiting
            ]
            body = {"audiences": audiences, "answers": given}
            approver.api("POST", f"{place}/risks", json=body)

    # --- the readers --------------------------------------------------------------------------
    def _items(self, key: str) -> list[Any]:
        releases = self.players[key].api("GET", "/library/api/v1/releases")
        return [item for one in releases if one["case"] == self.case for item in one["items"]]

    def read_bundles(self) -> None:
        """The reviewer and two relatives download what is theirs."""
        for key in READERS:
            self._read_bundle(key)

    def _read_bundle(self, key: str) -> None:
        reader, audience = self.players[key], READERS[key]
        wanted = {doc for doc in self.documents if (doc, audience) not in self.not_given}
        wanted.update(self.family_papers.get(audience, {}).values())
        wait_for(f"release to {key}", lambda: {i["document"] for i in self._items(key)} >= wanted)
        releases = wait_for("releases", lambda: reader.api("GET", "/library/api/v1/releases"))
        release = next(one["id"] for one in releases if one["case"] == self.case)
        path = f"/library/api/v1/releases/{release}/bundle"
        self.bundles[key] = wait_for("bundle", lambda: reader.call("GET", path)).content
        self.single_pdfs[key] = {"bundle.pdf": reader.call("GET", f"{path}.pdf").content}
        with zipfile.ZipFile(io.BytesIO(self.bundles[key])) as archive:
            self.told(f"{_name_reader(key)} downloaded a ZIP of {len(archive.namelist())} files")

    # --- the chronology -----------------------------------------------------------------------
    def confirm_columns(self) -> None:
        """The manager confirms the columns of each chronology as Lockgate understood them."""
        manager, found = self.players["manager"], 0
        for document in self.documents:
            place = f"/redaction/api/v1/documents/{document}/chronology"
            for file in manager.api("GET", place):
                taken = [one for one in file["tables"] if one["taken"]]
                told = {one["mapping"]: [it["role"] for it in one["columns"]] for one in taken}
                if told:
                    found += 1
                    body = {"item": file["item"], "tables": told}
                    put = partial(manager.call, "PUT", f"{place}/columns", json=body)
                    wait_for("the columns to be confirmed", put)
        self.told(f"{found} files hold a table of events; the manager confirmed their columns")

    def read_chronologies(self) -> None:
        """The reviewer and two relatives download the integrated chronology, each their own."""
        place = self._redaction("chronology/download")
        for key in READERS:
            reader = self.players[key]

            def whole(reader: Player = reader) -> Any:
                found = reader.api("GET", self._redaction("chronology"))
                return None if found["left_out"] else found["total"]

            rows = wait_for(f"the chronology of {key}", whole)
            kinds = ("xlsx", "pdf") if key == "reviewer" else ("pdf",)
            self.chronologies[key] = {
                f"chronology.{kind}": reader.call("GET", place, params={"type": kind}).content
                for kind in kinds
            }
            self.told(f"{_name_reader(key)} downloaded a chronology of {format_count(rows, 'row')}")

    # --- the partnership's own papers ---------------------------------------------------------
    def write_rapid_review(self) -> None:
        """The manager writes with real names, and the officer puts labels in their place."""
        self.rapid_review = papers.write_rapid_review(self.players["manager"], self.case)
        self._check_paper(self.rapid_review, "PANEL")
        self.told("The rapid review is written, checked for names, and approved for the Panel")

    def tell_the_family(self) -> None:
        """Each father gets a letter of his own, with the decision and the reasons for it."""
        for father in cast.GREETINGS:
            audience = f"FAMILY:{father}"
            letter = papers.write_letter(self.players["manager"], self.case, father)
            self._check_paper(letter, audience)
            self.family_papers[audience] = {"letter": letter}
            self.told(f"The letter to {father} is written, checked and approved")

    def _check_paper(self, document: str, *audiences: str) -> None:
        papers.answer_warnings(self.players["redaction-officer"], document)
        replace(self, documents=[document], audiences=audiences, told=lambda _: None).approve()

    # --- the decision -------------------------------------------------------------------------
    def write_decision(self) -> None:
        """The manager writes the decision; it opens for signature once it identifies nobody."""
        manager, path = self.players["manager"], f"/api/v1/cases/{self.case}/decision"

        def current() -> Any:
            answer = manager.attempt("GET", path)
            return answer.json() if answer.ok else None

        body = {**DECISION, "annexes": self.documents, "based_on": 0}
        if self.rapid_review:
            body |= {"rapid_review": "", "review_document": self.rapid_review}
        made = ensure("decision", current, lambda: manager.attempt("PUT", path, json=body))
        self.decision = made["id"]

        def opened() -> Any:
            found = current()
            if found["state"] == "draft":
                manager.attempt(
                    "POST", f"/api/v1/decisions/{self.decision}/prepare", json={"version": 1}
                )
            if found["state"] == "blocked":
                raise StoryError("the decision's text identifies somebody")
            return found if found["state"] in {"open", "complete"} else None

        wait_for("decision to be checked", opened)
        self.told("The decision identifies nobody and is open for signature")

    def sign_decision(self) -> None:
        """The three partners sign, one per seat, bound to the content hash."""
        for key, seat in SEATS.items():
            partner = self.players[key]
            path = f"/api/v1/cases/{self.case}/decision"

            def signed(partner: Player = partner, seat: str = seat, path: str = path) -> bool:
                found = partner.api("GET", path)
                if seat in {one["seat"] for one in found["signatures"]}:
                    return True
                body = {"version": found["version"], "content_hash": found["content_hash"]}
                partner.attempt(
                    "POST",
                    f"/api/v1/decisions/{self.decision}/sign",
                    json={**body, "code": partner.code()},
                )
                return False

            wait_for(f"signature of {key}", signed)
            self.told(f"The partner for the {_SEAT_NAMES[seat]} signed")

    def wait_for_receipt(self) -> None:
        """The pack leaves by itself; the mail server's answer, or a receipt, stops the clock."""
        manager = self.players["manager"]
        clock = wait_for("the clock to stop", lambda: self._stopped("C5"))
        facts = manager.api("GET", f"/api/v1/cases/{self.case}/facts")
        self.mailed = sum(one["kind"] == "panel-sent" for one in facts)
        if self.mailed:
            state = manager.api("GET", f"/deliveries/api/v1/cases/{self.case}/pack")["pack"]
            self.rehearsed = state["rehearsed"]
            path = f"/deliveries/api/v1/cases/{self.case}/pack/download"
            self.pack = manager.call("GET", path).content
        left = "was emailed to the mailbox" if self.mailed else "has left, and its receipt is in"
        self.told(f"The pack {left}; {clock['headline']}")

    def _stopped(self, code: str) -> Any:
        clock = self._clock(code)
        return clock if clock and clock["stopped_on"] else None
