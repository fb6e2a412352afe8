"""The story with what costs more to play: pictures, answered requests, deputies, an export."""

import html
import re
from dataclasses import replace
from datetime import date
from typing import Any
from urllib.parse import urlencode

import lxml.html

from services.commands.demo.stories.judgement import show_undecided
from services.intake.people.team import TeamMember
from services.redaction.domain.passages.selection_records import Selection
from services.redaction.domain.records import SpotState
from shared.domain.access.policy import Role
from tests.builders import marked_files
from tests.builders.intake.case_start import boxes
from tests.security.canary.forms import PHRASE
from tests.security.canary.pictures import save_picture
from tests.security.canary.site import Browser, Site
from tests.security.canary.story import FATHER_A, FATHER_B, PASTED, Story

_FIRST, _LAST = "Next door forwarded this message", "and begged us never to tell him"


def _read_form(person: Browser, address: str) -> dict[str, Any]:
    """The hidden fields of a page of passages."""
    form = lxml.html.fromstring(person.get(address).text).get_element_by_id("record")
    fields = {name: value for name, value in form.form_values() if name != "csrf_token"}
    return fields | {"copy-page": form.xpath(".//*[@name='copy-page']/@value")}


class FullStory(Story):
    """``handed_over`` has, by name, the files of an answer that the manager sends on."""

    def __init__(self, site: Site) -> None:
        super().__init__(site)
        self.handed_over: dict[str, bytes] = {}

    def play(self) -> None:
        """Everything up to the moment at which most can be read."""
        super().play()
        self.ask_about_a_passage()
        self.answer_public_request()
        self.answer_subject_access(self.share_twin_scans())
        self.choose_passages()
        self.choose_by_program()
        self.share_unasked_copies()
        self.give_reviewer_a_name()
        self.bring_in_case()
        self.appoint_deputies()
        self.site.run_timers()

    def bring_in_case(self) -> None:
        """The other manager brings a case in with a file, and passes it to another area."""
        manager, steps = self.second.manager, {"stage": "not-notified", "aware_on": self.day(0)}
        steps |= dict.fromkeys(("child_name", "parents", "siblings"), "{}")  # they are registered
        made = self.fill(
            manager,
            "/api/v1/existing-cases",
            "second",
            guidance="WT2023",
            reference="SIN-{}",
            **steps,
        )
        case = f"/api/v1/cases/{made['id']}"
        self.fill(manager, f"{case}/folder", "second", path="{}.txt", size=0, agency="")
        self.fill(manager, f"{case}/passed-on", "second", accepted_on=self.day(0))

    def ask_about_a_passage(self) -> None:
        """The reviewer asks the hospital. The manager pastes secrets into the first question."""
        case, reviewer, release = self.first, self.people["reviewer"], self.releases["reviewer"]
        text = f"Routine {self.mark('marked passage')} visit."
        document = self._upload_file(replace(case, tag="scan"), "hospital", "txt", text)
        self.approve(case, document, "REVIEWER")
        items = self.manager.call("GET", release)["items"]
        (item,) = (one["id"] for one in items if one["document"] == document)
        marked = self.fill(reviewer, f"{release}/files/{item}/pages/1/passages", quotation=text)
        self.fill(reviewer, f"{release}/passages/{marked['id']}")
        about = {"document": document, "passage": marked["ask_with"]}
        for pasted in (f"{self.secrets[PASTED[1]]}. {self.secrets[PASTED[2]]}.", PHRASE):
            asked = self.fill(reviewer, f"{case.api}/messages", "reviewer", **about)
            sent = self.fill(
                self.manager, f"/api/v1/questions/{asked['id']}/forward", question=pasted
            )
        answer = self.fill(self.people["hospital"], f"/api/v1/requests/{sent['id']}/answer")
        self.approve(case, answer["document"], "REVIEWER")

    def give_reviewer_a_name(self) -> None:
        """The manager lets the reviewer know who the lodger is, and the second reader agrees."""
        case, reviewer = self.first, self.people["reviewer"]
        page = f"/redaction/cases/{case.id}/reviewers/{self.ids['reviewer']}/names"
        for person, address in ((self.manager, page), (case.approver, f"{page}/agreement")):
            person.renew_access()
            form = lxml.html.fromstring(person.get(page).text)
            (box,) = form.xpath("//input[@id=//label[strong='Lodger 1']/@for]")
            saved = person.send("POST", address, page=page, form={box.name: box.get("value")})
            assert person.get(saved.location).status_code == 200, saved.location
        release = self.releases["reviewer"].rpartition("/")[2]
        reviewer.renew_access()
        for item in self.manager.call("GET", self.releases["reviewer"])["items"]:
            document = reviewer.get(f"/library/bundles/{release}/read/{item['id']}?page=1")
            self.addresses += lxml.html.fromstring(document.text).xpath("//a[@data-named]/@href")
        assert self.addresses, "no page offers the name"

    def choose_passages(self) -> None:
        """Father B gets one of two passages. The second reader then asks the officer for more."""
        case = self.first
        chosen, unchosen = self.mark("chosen passage"), self.mark("unchosen passage")
        text = f"Routine {chosen} visit.\n\nAnother {unchosen} visit."
        document = self._upload_file(case, "school", "txt", text)
        case.officer.call("POST", f"/redaction/api/v1/documents/{document}/decisions/rest")
        case.officer.call("POST", f"/redaction/api/v1/documents/{document}/submission")
        query = urlencode({"audience": FATHER_B})
        choosing = f"/redaction/documents/{document}/passages?{query}"
        checking = f"/redaction/documents/{document}/passages/check?{query}"
        for person, address, button in (
            (case.officer, choosing, "show"),
            (case.officer, choosing, "submit"),
            (case.approver, checking, "confirm"),
        ):
            form = _read_form(person, address) | {"do": button}
            assert person.send("POST", address, form=form).status_code == 303
        form = _read_form(case.approver, checking) | {"do": "send-back", "note": PHRASE}
        self.fill(case.approver, checking, **form)

    def choose_by_program(self) -> None:
        """The officer's program shows Father B two passages, and the second reader leaves one out.

        A second record is left waiting for her, so that its copy can still be fetched.
        """
        case, query = self.first, urlencode({"audience": FATHER_B})
        chosen, unchosen = self.mark("chosen passage"), self.mark("unchosen passage")
        texts = (f"Further {chosen} call.\n\nLater {unchosen} call.", f"Last {unchosen} call.")
        for text in texts:
            document = self._upload_file(case, "school", "txt", text)
            place = f"/redaction/api/v1/documents/{document}"
            case.officer.call("POST", f"{place}/decisions/rest")
            case.officer.call("POST", f"{place}/submission")
            listed = case.officer.call("GET", f"{place}/passages?{query}")
            choices = show_undecided(listed, FATHER_B)
            version = case.officer.post(f"{place}/passages", **choices)["version"]
            if chosen in text:
                going = [{"passage": listed["passages"][1]["id"]}]
                sent = {"audience": FATHER_B, "version": version, "leave_out": going}
                case.approver.post(f"{place}/passages/check", **sent)
                self._choose_and_read(case, place, [FATHER_B])
                case.approver.post(f"{place}/approvals", audiences=[FATHER_B])
        self.links.append(f"{place}/copies?{query}")

    def share_unasked_copies(self) -> None:
        """Father B has copies as an upgrade finds them: with a passage that went unasked.

        Only an earlier release makes such a copy, so the upgrade's mark is put on them here. The
        manager may read a note and a scan, but not a note with a passage withheld from partners.
        """
        case, barred = self.first, "passage from partners"
        quoted = ("register Father B", "passage from Father A", *PASTED)
        readable = f"Routine {self.mark('unasked note')} visit."
        readable += "".join(f"\n\nRoutine entry. {self.secrets[name]}." for name in quoted)
        unreadable = f"Routine {self.mark('barred unasked note')} visit.\n\n{self.secrets[barred]}."
        notes = [self._upload_file(case, "school", "txt", text) for text in (readable, unreadable)]
        for note in notes:
            self.approve(case, note, FATHER_B)
        file = save_picture(self.markers.draw("unasked scan"), "PDF")
        scan = self._upload_file(case, "school", "pdf", file)
        self._approve_pictures(scan, FATHER_B)
        with self.site.find_service("redaction").uow() as uow:
            for selection in uow.find(Selection, document=[*notes, scan]):
                uow.save(replace(selection, has_unasked=True))
            uow.commit()

    # --- pictures -----------------------------------------------------------------------------
    def share_report(self, text: str, *audiences: str) -> None:
        """The report is a Word file, which ends with its marker as a picture too."""
        picture = save_picture(self.markers.draw("text of the report"))
        around = "</w:p><w:p>".join([*map(marked_files.run, text.split("\n\n")), "{}"])
        file = marked_files.docx_showing(picture, (432, 150), around=around)
        self._approve_pictures(self._hand_in_report("docx", file), *audiences)

    def share_word_file(self, *audiences: str) -> str:
        """A passage that is withheld from Father A has a picture in it."""
        case, picture = self.first, self.markers.draw("picture in a passage from Father A")
        text = f"Routine {self.mark('Word file')} visit."
        around = marked_files.run(f"{text} {_FIRST} ") + "{}" + marked_files.run(f" {_LAST}.")
        file = marked_files.docx_showing(save_picture(picture), (432, 150), around=around)
        document = self._upload_file(case, "school", "docx", file)
        place = f"/redaction/api/v1/documents/{document}"
        (first,), (last,) = (
            case.officer.post(f"{place}/search", words=one)["hits"] for one in (_FIRST, _LAST)
        )
        self._withhold(document, item=first["item"], start=first["start"], end=last["end"])
        self._type_title(document)
        self._approve_pictures(document, *audiences)
        return document

    def share_twin_scans(self) -> str:
        """Two agencies send the same scan. Only the hospital's is withheld from Father A."""
        file = save_picture(self.markers.draw("picture in a scan from Father A"), "PDF")
        scan = self._upload_file(replace(self.first, tag="scan"), "hospital", "pdf", file)
        twin = self._upload_file(self.first, "school", "pdf", file)
        self._withhold(scan, whole=True)
        self._approve_pictures(scan, FATHER_A)
        self._approve_pictures(twin, FATHER_A, FATHER_B)
        self._issue_requests(self.first, "hospital")  # only an open request names the child
        return scan

    def _withhold(self, document: str, **place: Any) -> None:
        self._change(document, "withhold", audiences=[FATHER_A], reason="third-party", **place)

    def _change(self, document: str, op: str, **given: Any) -> None:
        change = {"key": f"change-{len(self.site.exchanges)}", "op": op, **given}
        address = f"/redaction/api/v1/documents/{document}/changes"
        self.first.officer.post(address, changes=[change], workbench=False)

    def _approve_pictures(self, document: str, *audiences: str) -> None:
        """The officer looks at each picture, and leaves it as it is."""
        shown = self.first.officer.call("GET", f"/redaction/api/v1/documents/{document}")
        for item in shown["items"]:
            for page in item["unread_pages"]:
                self._change(document, "checked", item=item["id"], page=page)
                self.arguments.append({"document": document, "item": item["id"]})
        if spots := [one["id"] for one in shown["spots"] if one["state"] == SpotState.OPEN]:
            self._change(document, "spots", spots=spots, state=SpotState.LEFT)
        self.approve(self.first, document, *audiences)

    # --- requests for information -------------------------------------------------------------
    def answer_public_request(self) -> None:
        """A freedom of information request gets the Word file, as do both fathers."""
        to, schedule = self._receive_request("foi-request")
        document = self.share_word_file(FATHER_A, FATHER_B, "PUBLIC")
        self.first.officer.call("POST", schedule, form={"document": document})
        page = self._answer_request("foi-request", to, "PUBLIC", exemptions=["s40"])
        for name in lxml.html.fromstring(self.manager.get(page).text).xpath(
            "//*[@name='file']/@value"
        ):
            answer = self.manager.send("POST", page, form={"to": to, "file": name})
            assert answer.mimetype == "application/pdf", name
            self.handed_over[name] = answer.data
        self.add_record("information-closure", to=to)

    def answer_subject_access(self, health_record: str) -> None:
        """Father A gets a letter with a schedule; all that is not approved for him is left out."""
        kind, officer = "subject-access-request", self.first.officer
        to, schedule = self._receive_request(kind, audience=FATHER_A)
        page = lxml.html.fromstring(officer.get(schedule).text)
        officer.call(
            "POST", schedule, form={"left_out": page.xpath("//*[@name='left_out']/@value")}
        )
        opinion = {"documents": [health_record], "opinion": "no-serious-harm"}
        self.add_record("information-opinion", to=to, **opinion)
        self._answer_request(kind, to, FATHER_A, reasons=None, balance=None)
        self.add_record("information-closure", to=to)

    def _receive_request(self, kind: str, **given: str) -> tuple[str, str]:
        """The request's id, and the address of its schedule on the officer's Today."""
        self.add_record(kind, **given)
        to = self.manager.call("GET", f"{self.first.api}/{kind}")[-1]["about"]
        self.first.officer.renew_access()
        today = self.first.officer.get("/today").text
        return to, html.unescape(re.search(f'href="([^"]+{to}[^"]+)"', today)[1])

    def _answer_request(self, kind: str, to: str, audience: str, **given: Any) -> str:
        """The letter quotes two secrets, and is approved in a hurry; gives the requests' page."""
        quoted = (
            self.secrets[one] for one in ("passage from Father A", "register Adopter 1 phone")
        )
        words = PHRASE + "".join(f"\n\nRoutine entry. {one}." for one in quoted)
        case, page = replace(self.first, tag=kind), f"/cases/{self.first.id}/information-requests"
        self.add_record("information-answer", "", case, to=to, words=words, **given)
        self.manager.call("POST", page, page="/cases/new", form={"to": to})
        listed = case.officer.call("GET", f"/redaction{case.api}/documents")
        self.approve(self.first, max(listed, key=lambda one: one["number"])["id"], audience)
        return page

    # --- the standing team --------------------------------------------------------------------
    def appoint_deputies(self) -> None:
        """A partner's deputy stands in now. The other manager brings his own days forward."""
        self._place_on_team("manager", "partner", "la")
        self._place_on_team("manager", "manager", Role.MANAGER)
        self._place_on_team("manager", "deputy", self._find_place("partner"), (0, 7))
        self._place_on_team("manager", "manager-2", self._find_place("manager"), (120, 127))
        self._place_on_team("manager-2", "manager-2", self._find_place("manager"), (0, 3000))

    def _place_on_team(self, by: str, name: str, place: str, leave: tuple[int, ...] = ()) -> None:
        form = {"person": self.ids[name], "place": place}
        for field, ahead in zip(("from", "until"), leave, strict=False):
            form |= boxes(field, date.fromisoformat(self.day(ahead)))
        self.people[by].call("POST", "/team", page="/cases/new", form=form)

    def _find_place(self, name: str) -> str:
        with self.site.find_service("intake").uow() as uow:
            (member,) = uow.find(TeamMember, person=self.ids[name])
        return member.id

    def remove(self) -> None:
        """The deputy is taken off the team too."""
        self.manager.call(
            "POST", "/team", page="/cases/new", form={"remove": self._find_place("deputy")}
        )
        super().remove()

    def agree_export(self) -> None:
        """The manager proposes to export the first case, and a partner confirms."""
        page, partner = f"/library/cases/{self.first.id}/export", self.people["partner"]
        self.manager.call("POST", page, form={"step": "propose"})
        partner.renew_access()
        export = re.search(r'value="(exp-\w+)', partner.get(page).text)[1]
        partner.call("POST", page, form={"step": "confirm", "export": export})
