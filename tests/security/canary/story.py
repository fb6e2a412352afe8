"""Two cases with different staff, from referral to publication, and a national review of both."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from urllib.parse import urlencode, urlsplit

from services.commands.demo.stories.judgement import show_undecided
from services.commands.demo.stories.story import DECISION
from services.intake.domain.case_records import FieldType
from services.intake.people.seed import SeedAgency, SeedPerson, seed_people
from shared.domain.access.policy import Role
from tests.builders.intake.people import PASSWORD, TOTP
from tests.security.canary.forms import KINDS, PHRASE, Forms
from tests.security.canary.markers import Markers
from tests.security.canary.programs import make_token
from tests.security.canary.site import Browser, Site

FATHER_A, FATHER_B = "FAMILY:Father A", "FAMILY:Father B"
AUDIENCES = ("REVIEWER", "PARTNER", "PANEL", FATHER_A, FATHER_B)
AGENCIES = {"school": "education", "hospital": "health", "police": "police", "housing": "housing"}
SEATS = {"partner": "la", "icb-partner": "icb", "police-partner": "police"}
ACCOUNTS = {
    **dict.fromkeys(("manager", "manager-2"), (Role.MANAGER,)),
    **dict.fromkeys(("officer", "approver", "reviewer", "father-b"), ()),
    **dict.fromkeys(("officer-2", "approver-2", "national-reviewer", "deputy"), ()),
    **dict.fromkeys((*SEATS, "partner-2"), (Role.SIGNATORY,)),
    **dict.fromkeys(AGENCIES, (Role.AGENCY_OFFICER,)),
    **dict.fromkeys(("panel", "national-manager"), (Role.PANEL,)),
    "auditor": (Role.AUDITOR,),
    "administrator": (Role.ADMINISTRATOR,),
}
PASSAGES = {
    "from Father A": ([FATHER_A], "He hides in the {} cupboard whenever the shouting starts"),
    "from relatives": (["FAMILY"], "Breaking glass and {} noises come through that wall nightly"),
    "from the reviewer": (["REVIEWER"], "Detectives are examining a {} laptop before any charge"),
    "from partners": (["PARTNER"], "Counsel thinks our {} discharge was probably negligent"),
    "from the Panel": (["PANEL"], "The interim {} order forbids showing those findings"),
    "from the public": (["PUBLIC"], "She carries her {} blanket everywhere for comfort"),
    "from all outside": (
        ["FAMILY", "REVIEWER", "PANEL"],
        "Their refuge lies behind some {} warehouses near open water",
    ),
}
PASTED = ("register Child A", "words taken out", "passage from all outside")


@dataclass(frozen=True, slots=True)
class Case:
    """A case and its staff; ``tag`` begins the names of its markers."""

    id: str
    tag: str
    manager: Browser
    officer: Browser | None = None
    approver: Browser | None = None

    @property
    def api(self) -> str:
        """Its address in intake's API."""
        return f"/api/v1/cases/{self.id}"


class Story:
    """The story's steps. ``arguments`` has values for routes to which no page links."""

    def __init__(self, site: Site) -> None:
        self.site, self.markers = site, Markers()
        self.forms = Forms(site, self.markers)
        self.fill, self.mark = self.forms.fill, self.markers.make
        self.people = {name: Browser(site, name) for name in ACCOUNTS}
        agencies = [
            SeedAgency(f"{key} agency", key.title(), kind) for key, kind in AGENCIES.items()
        ]
        accounts = [
            SeedPerson(one, one, f"{one}@example.org", PASSWORD, TOTP, roles, f"{one} agency")
            for one, roles in ACCOUNTS.items()
        ]
        self.ids = dict(seed_people(agencies, accounts, site.parts.people))
        for person in self.people.values():
            person.sign_in()
        self.people["stranger"] = Browser(site, "stranger")
        self.manager = self.people["manager"]
        self.arguments: list[dict[str, Any]] = []
        self.addresses: list[str] = []
        """Addresses that answer only to the whole of their query, which everybody tries."""
        self.links: list[str] = []
        """Addresses that programs put together, whose queries are tried like those of links."""
        self.requests: dict[str, str] = {}
        self.releases: dict[str, str] = {}
        self.records: dict[str, str] = {}
        self.secrets: dict[str, str] = {}
        """By the name of its marker, each secret as somebody would copy it."""

    def play(self) -> None:
        """Everything up to the moment at which most can be read."""
        self.open_first_case()
        self.ask_agencies()
        self.share_returns()
        self.decide()
        self.hear_family()
        self.conduct_review()
        self.read_and_ask()
        self.publish()
        self.open_second_case()
        self.review_nationally()
        self.request_information()
        self.add_other_records()
        self.site.run_timers()

    def instant(self, **ahead: float) -> str:
        """The time so far from now."""
        return (self.site.clock.now() + timedelta(**ahead)).isoformat()

    def day(self, ahead: int = 0) -> str:
        """The date so many days from now."""
        return self.instant(days=ahead)[:10]

    def add_record(self, name: str, by: str = "", case: Case | None = None, /, **given: Any) -> str:
        """Add a record of a kind; a required answer that is not given is the first on offer."""
        kind, case = KINDS[name], case or self.first
        body: dict[str, Any] = {"to": self.records[kind.answers]} if kind.answers else {}
        for one in (one for one in kind.fields if one.missing):
            if one.options:
                first = one.options[0][0]
                body[one.name] = [first] if one.type is FieldType.CHOICES else first
            elif one.type is FieldType.DAY:
                body[one.name] = self.day(300 * one.ahead)
            elif one.type is FieldType.INSTANT:
                body[one.name] = self.instant()
        body |= {field.name: "{}@example.org" for field in kind.fields if field.is_email}
        on = self.requests["hospital"] if kind.of_request else case.api
        writer = self.people[by] if by else case.manager
        self.records[name] = self.fill(writer, f"{on}/{name}", case.tag, **body | given)["id"]
        return self.records[name]

    # --- opening a case -----------------------------------------------------------------------
    def open_first_case(self) -> None:
        """The hospital refers; the manager names the people and notifies the Panel."""
        self.fill(self.people["hospital"], "/api/v1/referrals")
        (row,) = self.manager.call("GET", "/api/v1/board")
        staff = (self.people[one] for one in ("manager", "officer", "approver"))
        self.first = case = Case(row["case"]["id"], "", *staff)
        self.reference = self.markers.adopt("case reference", row["case"]["reference"])
        self.markers.adopt("case id", case.id)
        self.manager.call("POST", f"/cases/{case.id}/take-on", page="/cases/new", form={})
        self.fill(
            self.manager, f"{case.api}/facts", kind="aware", happened_at=self.instant(days=-70)
        )
        self._staff_case(case, SEATS)
        fathers = [
            self._make_entry("", f"Father {one}", "parent", keep_for=[f"FAMILY:Father {one}"])
            for one in "AB"
        ]
        adopter = self._make_entry("", "Adopter 1", "other")
        adopter["addresses"] = [f"5 {self.mark('register Adopter 1 address').title()} Croft"]
        adopter["phones"] = [self.markers.adopt("register Adopter 1 phone", "07700 900417")]
        self.secrets["register Adopter 1 address"] = adopter["addresses"][0]
        self.secrets["register Adopter 1 phone"] = adopter["phones"][0]
        self._fill_register(case, *fathers, adopter, self._make_entry("", "Lodger 1", "other"))
        self.add_record("working-title")
        self.add_record("views-wanted")
        self.add_record("partner-view", seat="la")
        self.fill(self.manager, f"{case.api}/threshold", met=True)
        self.fill(self.manager, f"{case.api}/notification", reference="{}", sent_at=self.instant())
        self.fill(self.manager, f"{case.api}/seats/name", seat="la")
        child = self.secrets["register Child A"]
        for form, body in {
            "seats/name": {"seat": "icb", "body": child},
            "signatories": {"seat": "icb", "person": self.ids["icb-partner"], "post": child},
            "members": {
                "role": "family",
                "person": self.ids["housing"],
                "audience": f"FAMILY:{child}",
            },
        }.items():  # refused or held back, the name must not get out
            self.manager.send("POST", f"{case.api}/{form}", json=body)
        self._grant_role(case, "reviewer", Role.REVIEWER, "REVIEWER")
        self._grant_role(case, "father-b", Role.FAMILY, FATHER_B)
        self._grant_role(case, "panel", Role.PANEL)
        self._admit_guest("father-a", f"{case.api}/guests", "07700900682", label="Father A")

    def _staff_case(self, case: Case, seats: dict[str, str]) -> None:
        self._grant_role(case, case.officer.name, Role.REDACTION_OFFICER)
        self._grant_role(case, case.approver.name, Role.REDACTION_APPROVER)
        for name, seat in seats.items():
            self.fill(
                case.manager, f"{case.api}/signatories", case.tag, person=self.ids[name], seat=seat
            )

    def _grant_role(self, case: Case, name: str, role: Role, audience: str = "") -> None:
        body = {"person": self.ids[name], "role": role, "audience": audience}
        self.ids[f"role of {name}"] = self.fill(case.manager, f"{case.api}/members", **body)["id"]

    def _make_entry(self, tag: str, label: str, role: str, **more: Any) -> dict[str, Any]:
        marker = f"{tag} register {label}".strip()
        self.secrets[marker] = name = self.mark(marker).title()
        return {"label": label, "kind": "person", "role": role, "names": [name], **more}

    def _fill_register(self, case: Case, *others: dict[str, Any]) -> None:
        entries = [self._make_entry(case.tag, "Child A", "child", dob="2021-03-14"), *others]
        register = {"case": case.id, "incident": self.day(-71), "entries": entries}
        self.fill(case.officer, f"/redaction{case.api}/register", base_version=0, register=register)

    def _admit_guest(self, name: str, address: str, mobile: str, **given: str) -> None:
        self.markers.adopt(f"guest {name} mobile", mobile[1:])
        made = self.fill(
            self.manager, address, "guest", email="{}@example.org", mobile=mobile, **given
        )
        self.ids[name], link = made["guest"], urlsplit(made["link"]).path
        code = self.manager.post(f"{self.first.api}/guests/{made['guest']}/code")
        self.people[name] = Browser(self.site, name)
        self.people[name].call("POST", f"{link}/code", form=code)
        self.arguments.append({"secret": link.rpartition("/")[2]})

    def ask_agencies(self) -> None:
        """Three agencies are asked; a guest answers that housing has nothing."""
        self._issue_requests(self.first, "school", "hospital", "housing")
        asked = self.requests["housing"]
        self._admit_guest("housing-guest", f"{asked}/link", "07700900155")
        self.fill(self.manager, f"{asked}/extension", until=self.day(14))
        for kind in ("chase", "escalation", "question"):
            self.add_record(kind)
        systems = [self.mark("nil-return.systems")]
        self.fill(
            self.people["housing-guest"], f"{asked}/nil-return", systems=systems, confirmed=True
        )

    def _issue_requests(self, case: Case, *agencies: str) -> None:
        names = {self.ids[f"{one} agency"]: one for one in agencies}
        body = {"agencies": list(names), "people": ["Child A"]}
        for one in self.fill(case.manager, f"{case.api}/requests", case.tag, **body):
            self.requests[names[one["agency"]]] = f"/api/v1/requests/{one['id']}"

    # --- documents ----------------------------------------------------------------------------
    def share_returns(self) -> None:
        """Secrets are marked in one file. A chronology that came earlier repeats them."""
        case = self.first
        self._make_secrets(case, *PASSAGES)
        lines = [f"Routine {self.mark('text of the chronology')} visit", *self.secrets.values()]
        rows = (f"{n:02}/11/2025,Register,{line}." for n, line in enumerate(lines, 1))
        table = "\n".join(("Date,Source of Information,Significant Event", *rows))
        chronology = self._upload_file(case, "school", "csv", table)
        self.returns = [self._mark_secrets(case, "school"), chronology]
        place = f"/redaction/api/v1/documents/{chronology}/chronology"
        (file,) = case.manager.call("GET", place)
        tables = {one["mapping"]: [it["role"] for it in one["columns"]] for one in file["tables"]}
        self.fill(case.officer, f"{place}/columns", item=file["item"], tables=tables)
        self._type_title(self.returns[0])
        self._give_role(case)
        for document in self.returns:
            self.approve(case, document, *AUDIENCES)
        pasted = {"asked": self.secrets[PASTED[2]], "contact": self.secrets[PASTED[1]]}
        self.manager.post(f"{case.api}/requests", agencies=[self.ids["police agency"]], **pasted)

    def share_note(self, *audiences: str, case: Case | None = None, agency: str = "school") -> None:
        """An agency sends one plain sentence, for a test that needs no more than a release."""
        case = case or self.first
        self.approve(case, self._upload_file(case, agency, "txt", "Routine visit."), *audiences)

    def _type_title(self, document: str) -> None:
        officer, page = self.first.officer, f"/redaction/documents/{document}/titles"
        self.fill(officer, page, **{"title": None, "title-1": PHRASE})
        for secret in PASTED:  # refused or held back, it must not get out
            officer.send("POST", page, form={"title-1": self.secrets[secret]})

    def _give_role(self, case: Case) -> None:
        """The officer says in the case's table who the child is, and the second reader confirms."""
        table = f"/redaction{case.api}/table"

        def name_row(key: str) -> dict[str, Any]:
            row = next(one for one in case.officer.call("GET", table) if one["label"] == "Child A")
            self.arguments.append({"case": case.id, "row": row["id"]})
            return {"key": key, "row": row["id"], "version": row["version"], "change": None}

        unused = dict.fromkeys(("forms", "into", "label", "names", "person", "words"))
        self.fill(case.officer, f"{table}/changes", op="label", **name_row("role-given"), **unused)
        unused = dict.fromkeys(("reason", "rows", "sentences"))
        agreed = name_row("role-agreed")
        self.fill(case.approver, f"{table}/confirmations", op="agree", **agreed, **unused)

    def _make_secrets(self, case: Case, *passages: str) -> None:
        words = f"{case.tag} words taken out".strip()
        self.secrets[words] = self.mark(words)
        for one in passages:
            name = f"{case.tag} passage {one}".strip()
            self.secrets[name] = PASSAGES[one][1].format(self.mark(name))

    def _quote_secrets(self, case: Case, but: str = "") -> str:
        own = (text for k, text in self.secrets.items() if k.startswith(case.tag) and k != but)
        return "".join(f"\n\nRoutine entry. {text}." for text in own)

    def _upload_file(self, case: Case, agency: str, ending: str, file: str | bytes) -> str:
        sender, data = self.people[agency], file.encode() if isinstance(file, str) else file
        body = {"size": len(data), "name": f"{{}}.{ending}", "replaces": None, "sha256": None}
        upload = self.fill(
            sender, f"{self.requests[agency]}/uploads", case.tag, media_type="text/{}", **body
        )["id"]
        place = f"/api/v1/uploads/{upload}"
        sender.call("PATCH", place, data=data, headers={"Upload-Offset": "0"})
        sender.call("POST", f"{place}/complete")
        self.arguments.append({"upload": upload})
        return sender.call("GET", place)["document"]

    def _mark_secrets(self, case: Case, agency: str) -> str:
        plain = self.mark(f"{case.tag} text of the return".strip())
        text = f"Routine {plain} visit.{self._quote_secrets(case)}"
        document = self._upload_file(case, agency, "txt", text)
        place = f"/redaction/api/v1/documents/{document}"
        changes = {"words taken out": {"op": "select", "category": "place", "everywhere": True}} | {
            f"passage {name}": {"op": "withhold", "audiences": audiences, "reason": "third-party"}
            for name, (audiences, _) in PASSAGES.items()
        }
        for number, (name, change) in enumerate(changes.items()):
            if words := self.secrets.get(f"{case.tag} {name}".strip()):
                (hit,) = self.fill(case.officer, f"{place}/search", words=words)["hits"]
                where = {key: hit[key] for key in ("item", "start", "end")}
                sent = [{"key": f"{document}-{number}", **change, **where}]
                self.fill(case.officer, f"{place}/changes", changes=sent, workbench=False)
        return document

    def approve(self, case: Case, document: str, *audiences: str) -> None:
        """Two people in a hurry accept what is proposed and let stand all that they may."""
        place = f"/redaction/api/v1/documents/{document}"
        case.officer.call("POST", f"{place}/decisions/rest")
        marks = case.officer.call("GET", place)["proposals"]
        if coming := [mark["id"] for mark in marks if mark["state"] == "open"]:
            decision = {"proposals": coming, "state": "accepted"}
            case.officer.call("POST", f"{place}/decisions", json=decision)
        case.officer.call("POST", f"{place}/submission")
        self._choose_and_read(case, place, audiences)
        query = urlencode({"audience": audiences}, doseq=True)
        asked = [
            r for r in case.approver.call("GET", f"{place}/risks?{query}")["risks"] if r["open_for"]
        ]
        if asked:
            note = self.mark(f"{case.tag} redaction/documents/risks.note".strip())
            answers = [
                {"risk": r["id"], "reason": "needed-for-learning", "note": note} for r in asked
            ]
            self.fill(case.approver, f"{place}/risks", audiences=audiences, answers=answers)
        self.fill(case.approver, f"{place}/approvals", audiences=audiences)
        editions = case.approver.call("GET", place)["editions"]
        self.arguments.append({"document": document, "item": editions[0]["item"]})
        assert {e["audience"] for e in editions if e["state"] == "proved"} >= {*audiences}, editions

    def _choose_and_read(self, case: Case, place: str, audiences: Sequence[str]) -> None:
        """Relatives are shown every passage, and their copies and the public's are confirmed."""
        relatives = [audience for audience in audiences if audience.startswith("FAMILY")]
        for relative in relatives:
            listed = case.officer.get(f"{place}/passages?{urlencode({'audience': relative})}").json
            is_record = listed.get("code") != "not-a-record"
            if is_record and (choices := show_undecided(listed, relative)):
                case.officer.post(f"{place}/passages", **choices)
        to_read = relatives + [audience for audience in audiences if audience == "PUBLIC"]
        query, unconfirmed = urlencode({"audience": to_read}, doseq=True), len(to_read)
        while unconfirmed:
            receipt = case.approver.call("GET", f"{place}/copies?{query}")["receipt"]
            confirmed = case.approver.post(f"{place}/copies", audiences=to_read, receipt=receipt)
            unconfirmed = confirmed["unconfirmed"]

    def _approve_newest(self, *audiences: str) -> None:
        listed = self.first.officer.call("GET", f"/redaction{self.first.api}/documents")
        (waiting,) = (one["id"] for one in listed if one["state"] == "proposed")
        self.approve(self.first, waiting, *audiences)

    # --- the review ---------------------------------------------------------------------------
    def decide(self) -> None:
        """The partners sign the first decision that opens, with or without a pasted secret."""
        case, reason = self.first, PHRASE.format(self.mark("decision.answers"))
        self.fill(self.manager, f"/cases/{case.id}/rapid-review/sections/equality")
        body = {key: DECISION[key] for key in ("outcome", "national_view")}
        body |= {"answers": [one | {"reason": reason} for one in DECISION["answers"]]}
        body |= {"annexes": self.returns, "review_document": None, "correction": None}
        for version, pasted in enumerate((*(self.secrets[one] for one in PASTED), "")):
            body |= {"based_on": version, "rationale": f"{PHRASE} {pasted}"}
            made = self.fill(self.manager, f"{case.api}/decision", **body)
            place = f"/api/v1/decisions/{made['id']}"
            self.manager.post(f"{place}/prepare", version=version + 1)
            if self.manager.call("GET", f"{case.api}/decision")["state"] == "open":
                break
        for name in SEATS:
            partner = self.people[name]
            now = partner.call("GET", f"{case.api}/decision")
            body = {key: now[key] for key in ("version", "content_hash")}
            body |= {"dissents": True} if name == "partner" else {"reason": None}
            self.fill(partner, f"{place}/sign", code=partner.make_code(1), **body)
        self.site.run_timers()
        named = {"reference": f"4471-{self.secrets['register Child A']}", "reason": "Corrected."}
        self.manager.send(
            "POST", f"{case.api}/notification", json=named | {"sent_at": self.instant()}
        )
        self.add_record("panel-query", "panel")
        self.add_record("panel-reply")
        self.add_record("panel-answer", "panel")
        self.add_record("decided-earlier", decided_at=self.instant(days=-60))

    def hear_family(self) -> None:
        """Father A takes part with an advocate; Father B gets a letter that quotes the secrets."""
        case, father = self.first, self.people["father-a"]
        for name, part in (("father-a", "yes"), ("father-b", "no")):
            self.add_record("family-invitation", who=self.ids[name])
            self.people[name].post(f"{case.api}/taking-part/choice", part=part)
        self.fill(father, f"{case.api}/taking-part/way", way="phone")
        self.fill(father, f"{case.api}/taking-part/advocate", wish="add")
        (chosen,) = self.manager.call("GET", f"{case.api}/family-advocate")
        self._admit_guest(
            "advocate", f"{case.api}/family-part/advocate", "07700900731", chosen=chosen["id"]
        )
        self.fill(father, f"{case.api}/taking-part/contribution")
        self._approve_newest("REVIEWER")
        for kind in ("family-way", "family-advocate"):
            self.add_record(kind, who=self.ids["father-b"])
        letter = f"/cases/{case.id}/family/{self.ids['role of father-b']}"
        self.fill(
            self.manager,
            letter,
            text=PHRASE + self._quote_secrets(case, "passage from partners"),
            then="send",
        )
        self._approve_newest(FATHER_B)
        self.add_record(
            "family-contact",
            telephone=self.markers.adopt("family-contact.telephone", "01632 960178"),
        )

    def conduct_review(self) -> None:
        """Terms, a reviewer, a meeting, a report that quotes the secrets, and its fact check."""
        case = self.first
        version = self.add_record("terms-of-reference")
        for name in SEATS:
            self.add_record("terms-agreed", name, version=version)
        self.approve(case, self.manager.call("POST", f"{case.api}/terms")["document"], "REVIEWER")
        self.add_record("reviewer-appointed", person=self.ids["reviewer"], outside_pool=None)
        meeting = self.add_record("meeting")
        self.add_record("meeting-action", meeting=meeting, owner=self.ids["reviewer"])
        text = PHRASE.format(self.mark("text of the report")) + self._quote_secrets(case, PASTED[2])
        text += "\n\nA neighbour said that the garden was tidy."
        self.share_report(text, "PARTNER", FATHER_A, "PUBLIC")
        hospital = self.requests["hospital"].rpartition("/")[2]
        self.add_record("fact-check", draft="1", agencies=[hospital])
        self.add_record("draft-comment", draft="1")
        self.add_record("reviewer-request")
        self.add_record("reviewer-answer", "reviewer")
        self.add_record("delay-notice")
        made = self.add_record("recommendation", owner=self.ids["hospital"])
        self.fill(self.people["hospital"], f"/api/v1/recommendations/{made}", state="open")

    def share_report(self, text: str, *audiences: str) -> None:
        """The final report is a text file."""
        self.approve(self.first, self._hand_in_report("txt", text), *audiences)

    def _hand_in_report(self, ending: str, file: str | bytes) -> str:
        name = f"{self.mark('papers.name')}.{ending}"
        query = urlencode({"purpose": "review-report", "name": name})
        report = self.manager.call("POST", f"{self.first.api}/papers?{query}", data=file)["id"]
        self.add_record("draft", stage="final", holds=["improvements", "reasons"], file=report)
        return report

    def read_and_ask(self) -> None:
        """Readers make notes and ask questions, which the manager answers; one makes a token."""
        case, reviewer = self.first, self.people["reviewer"]
        for name in ("father-a", "reviewer", "panel"):
            asked = self.fill(
                self.people[name], f"{case.api}/messages", name, document=None, passage=None
            )
            self.fill(self.manager, f"/api/v1/questions/{asked['id']}/answer", name)
        for name in ("father-a", "father-b", "reviewer"):
            (own,) = self.people[name].call("GET", "/library/api/v1/releases")
            self.releases[name] = f"/library/api/v1/releases/{own['id']}"
            self.manager.call("PUT", f"{self.releases[name]}/downloads", json={"allowed": True})
        self.token = make_token(reviewer, case.id)
        self.markers.adopt("token of the reviewer", self.token)
        release = self.releases["reviewer"]
        item = self.manager.call("GET", release)["items"][0]["id"]
        self.fill(reviewer, f"{release}/files/{item}/pages/1/note")
        row = reviewer.call("GET", f"/redaction{case.api}/chronology")["rows"][0]
        self.fill(reviewer, f"/redaction{case.api}/chronology/marks", key=row["key"], episode=1)

    def publish(self) -> None:
        """The report goes to the national bodies and on the public page."""
        self.add_record("publication-plan", planned_on=self.day(1))
        self.add_record("publication-copies", way="outside", sent_on=self.day(-21))
        preview = self.manager.call("GET", f"{self.first.api}/publishing/preview")
        path = f"/redaction/api/v1/documents/{preview['document']}/public-changes"
        changes = f"{path}?{urlencode({'receipt': preview['receipt']})}"
        self.links.append(changes)
        receipt = self.manager.call("GET", changes)["receipt"]
        self.add_record("publication", checks=["agreed", "legal", "family"], receipt=receipt)

    def open_second_case(self) -> None:
        """Other staff have a case with secrets of its own, which the police sent."""
        staff = [self.people[f"{one}-2"] for one in ("manager", "officer", "approver")]
        made = self.fill(staff[0], "/api/v1/cases", "second", aware_at=self.instant(days=-1))
        self.second = case = Case(made["id"], "second", *staff)
        self._staff_case(case, {"partner-2": "la"})
        self._fill_register(case)
        self.fill(
            case.manager,
            f"{case.api}/notification",
            case.tag,
            reference="{}",
            sent_at=self.instant(),
        )
        self._issue_requests(case, "police")
        self._make_secrets(case, "from relatives")
        self.approve(case, self._mark_secrets(case, "police"), "PARTNER")
        self.add_record("pack-sent", "", case)

    def review_nationally(self) -> None:
        """The secretariat links both cases, and a partner comments on its terms."""
        manager, cases = self.people["national-manager"], [self.first.id, self.second.id]
        self.fill(manager, "/api/v1/reviewer-pool", effective_from=self.day(-1))
        made = self.fill(
            manager, "/api/v1/national-reviews", "national", cases=cases, criteria=["legislation"]
        )
        self.national = case = Case(made["id"], "national", manager)
        self.add_record("national-decision", "", case)
        self._grant_role(case, "national-reviewer", Role.REVIEWER, "REVIEWER")
        self.add_record("reviewer-appointed", "", case, person=self.ids["national-reviewer"])
        self.add_record("meeting", "", case)
        version = self.add_record("terms-of-reference", "", case)
        self.add_record("national-terms", "partner", version=version)

    def request_information(self) -> None:
        """Two requests get more time and an answer. They are closed, to let the case be destroyed."""
        for kind, more in (("subject-access-request", {"audience": FATHER_A}), ("foi-request", {})):
            self.add_record(kind, **more)
            to = self.manager.call("GET", f"{self.first.api}/{kind}")[-1]["about"]
            self.add_record("information-extension", to=to)
            if more:
                self.add_record("information-opinion", to=to, documents=self.returns[:1])
            self.add_record("information-answer", to=to)
            self.add_record("information-closure", to=to, state="withdrawn")

    def add_other_records(self) -> None:
        """One record of every kind with a text field that has none yet, a new kind too."""
        self.add_record("breach-outcome", breach=self.add_record("data-breach"))
        self.add_record("referral", "", self.second)
        self.fill(
            self.manager, f"{self.first.api}/family-part/contribution", who=self.ids["father-a"]
        )
        self.fill(self.second.manager, f"{self.second.api}/seats", "second", partner="la")
        self.add_record("taken-back", entry=self.add_record("review-check"))
        later = {"reviewer-removed", "takedown", "publication-ended", "closing"}
        later |= {"existing-case", "passed-on"}  # in a case of their own
        # Nobody can write these: they hold copies from a referral, and the names of staff.
        later |= {"duplicate-referral", "handed-over", "referral-taken-back"}
        for name, kind in KINDS.items():
            typed = any(one.type in {FieldType.LINE, FieldType.TEXT} for one in kind.fields)
            if typed and name not in {*self.records, *later}:
                self.add_record(name)
        self.add_record("family-may-be-told")  # or no later copy would reach a relative

    def add_reviewer(self, name: str) -> Browser:
        """A further reviewer of the first case, signed in. The sweep does not read as them."""
        account = SeedPerson(name, name, f"{name}@example.org", PASSWORD, TOTP, (), "")
        self.ids |= seed_people([], [account], self.site.parts.people)
        self._grant_role(self.first, name, Role.REVIEWER, "REVIEWER")
        reviewer = Browser(self.site, name)
        reviewer.sign_in()
        return reviewer

    # --- how access ends ----------------------------------------------------------------------
    def recall(self) -> None:
        """The releases of the reviewer and of Father B are recalled."""
        for name in ("reviewer", "father-b"):
            self.manager.post(f"{self.releases[name]}/recall", reason="wrong-recipient")

    def expire(self) -> None:
        """Father A's release is shortened and runs out; no timer has noticed yet."""
        end = {"expires_at": self.instant(seconds=5)}
        self.manager.call("PUT", f"{self.releases['father-a']}/expiry", json=end)
        self.site.clock.forward(10)

    def remove(self) -> None:
        """A reviewer, the second reader and a guest are removed; the report is taken down."""
        case = self.first
        self.add_record("reviewer-removed", "", self.national, person=self.ids["national-reviewer"])
        self.manager.call("DELETE", f"{case.api}/members/{self.ids['role of approver']}")
        self.manager.call("DELETE", f"{case.api}/guests/{self.ids['housing-guest']}")
        self.add_record("takedown")
        self.add_record("closing")
        self.site.run_timers()

    def destroy(self) -> None:
        """The manager and a partner destroy the first case, whose releases are open again."""
        end = {"expires_at": self.instant(days=7)}
        for name in ("reviewer", "father-b"):
            self.manager.post(f"{self.releases[name]}/reopen", **end)
        self.manager.call("PUT", f"{self.releases['father-a']}/expiry", json=end)
        place = f"/library{self.first.api}/destruction"
        holds = [hold["id"] for hold in self.manager.call("GET", f"{place}/holds")]
        proposed = self.manager.post(place, reason="erasure-ordered", answered=holds)
        given = {"proposal": proposed["destruction"]["proposal"], "reference": self.reference}
        self.fill(self.people["partner"], f"{place}/confirm", answered=holds, **given)
        self.site.clock.forward(60)  # the workbench asks the vault once a minute for an open page
        self.site.run_timers()
