"""A case whose decision is checked by redaction's real detectors, and the people at its pages."""

import json
import re
from dataclasses import replace
from itertools import count
from typing import Any

import pyotp

from services.commands.demo.stories import cast
from services.intake.domain.decision.decisions import Criterion, Decision
from services.intake.domain.documents.uploads import Upload
from services.intake.handlers.documents import uploads
from services.intake.people.handlers.signing_in.sign_in import TOTP_PURPOSE
from services.intake.people.records import Person
from services.intake.review.handlers.decision.decisions import current_decision
from services.redaction.bootstrap import RECORDS
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.handlers.approving.typed_text import answer_texts, decision_texts
from services.redaction.handlers.reading.register import registers
from shared.contracts.envelope import Event, from_bytes
from shared.domain.access.policy import Role
from shared.domain.document_names import RAPID_REVIEW
from shared.domain.ids import new_id
from shared.ports.vault import Actor, ObjectContext
from tests.builders.intake.room import CONTENT, MANAGER
from tests.builders.intake.site import Browser, Site
from tests.builders.redaction.room import FakeProof
from tests.plain_words import said

APPROVER = "per-approver"
RESTS = {"version": 1, "object": "obj-1", "sha256": "0" * 64, "file_type": "pdf"}
_SECRET = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP"
FORM = {
    "outcome": CONTENT.outcome.value,
    "rationale": CONTENT.rationale,
    "national_view": CONTENT.national_view.value,
    "national_reason": CONTENT.national_reason,
    **{f"{one}-met": "yes" for one in Criterion},
    **{f"{one}-reason": "As set out." for one in Criterion},
}


def marked(page: str) -> set[str]:
    """The words that a page marks."""
    return {said(one) for one in re.findall(r"<mark[^>]*>(.*?)</mark>", page)}


class Deciding:
    """A notified case with the demo's register, three signatories and an approver."""

    def __init__(self, site: Site, make_database: Any) -> None:
        self.site, self.redaction = site, make_database("redaction", RECORDS)
        self.prove: Any = FakeProof()
        self.case = site.open_case(aware_at=site.clock.now())
        self.page = f"/cases/{self.case}/decision"
        self.manager = site.browser(MANAGER, Role.MANAGER)
        self._heard: set[str] = set()
        self._sequence, self._register = count(1), 0
        site.notify(self.case)
        site.appoint_all(self.case)
        site.add_person(APPROVER)
        self.approver = self.with_role(APPROVER, Role.REDACTION_APPROVER)
        with self.redaction() as uow:
            registers.on_case_opened(site.events("case.opened")[-1], uow, vault=site.vault)
            uow.commit()
        self.register()

    def with_role(self, person: str, role: Role) -> Browser:
        """Somebody who holds a role on the case from now on."""
        with self.site.unit() as uow:
            self.site.desk.staff.grant(self.case, person, role, "", by=MANAGER, uow=uow)
        return self.site.browser(person)

    def register(self, *more: dict[str, Any], **other: str) -> None:
        """Put the register in force, with these entries besides."""
        content = {**cast.REGISTER, **other, "entries": [*cast.REGISTER["entries"], *more]}
        with self.redaction() as uow:
            self._register = registers.save_register(
                self.case,
                json.dumps({**content, "case": self.case}),
                base_version=self._register,
                person=MANAGER,
                uow=uow,
                vault=self.site.vault,
                clock=self.site.clock,
            )
            uow.commit()

    # --- between the services -----------------------------------------------------------------
    def events(self) -> list[Event]:
        """What intake and redaction have sent."""
        outbox = self.redaction.tables.outbox
        with self.redaction.engine.connect() as connection:
            rows = connection.execute(outbox.select().order_by(outbox.c.position)).all()
        return [*self.site.events(), *(from_bytes(one.payload, lambda *_: True) for one in rows)]

    def settle(self) -> None:
        """Let both services hear what concerns the decision, until nothing is left."""
        ports = {"units": self.redaction, "vault": self.site.vault}
        ports |= {"detect": DETECT, "prove": self.prove}
        while fresh := [one for one in self.events() if one.id not in self._heard]:
            for event in fresh:
                self._heard.add(event.id)
                if event.type in {"decision.prepared", "decision.passed"}:
                    with self.redaction() as uow:
                        decision_texts.on_decision_prepared(event, uow, **ports)
                        uow.commit()
                elif event.type == "answer.written":
                    with self.redaction() as uow:
                        answer_texts.on_answer_written(event, uow, **ports)
                        uow.commit()
                elif event.type == "register.changed":
                    decision_texts.check_again(event, **ports)
                elif event.producer == "redaction":
                    self._hear(event)

    def forget(self) -> None:
        """Whatever was sent so far counts as heard."""
        self._heard |= {one.id for one in self.events()}

    def _hear(self, event: Event) -> None:
        with self.site.unit() as uow:
            self.site.service.consumers[event.type](event, uow)

    def tell(self, kind: str, **body: Any) -> None:
        """Intake hears this a moment later from another service."""
        self.site.clock.move(seconds=1)
        at, number = self.site.clock.now(), next(self._sequence)
        self._hear(Event(new_id("evt"), kind, 1, "redaction", at, self.case, "told", number, body))
        self.settle()

    def approve(self, document: str, audience: str = "PANEL") -> str:
        """A copy of a document is approved and proved; answers the edition's id."""
        edition, about = new_id("edn"), {"document": document, "audience": audience}
        rests = RESTS
        if audience == "PUBLIC":  # Publishing asks the vault whether the copy may leave.
            context = ObjectContext(self.case, document, RESTS["version"], "edition", audience)
            sealed = self.site.vault.seal(edition, context, [b"%PDF"], Actor("redaction", "build"))
            rests = RESTS | {"object": edition, "sha256": sealed.sha256}
        self.tell("edition.proved", edition=edition, **about, **rests)
        self.tell("document.proved", editions=[edition], **about)
        return edition

    def own_document(self, purpose: str = RAPID_REVIEW, replaces: str = "") -> str:
        """An accepted document of the partnership's."""
        site, data = self.site, new_id("text").encode()
        site.clock.move(seconds=1)
        new = uploads.NewUpload("", "Doyle review.docx", len(data), new_id("key"), replaces)
        with site.unit() as uow:
            made = uploads.start_own_upload(
                self.case, new, purpose, person=MANAGER, **site.ports(uow)
            )
        site.append(made.id, 0, data)
        site.finish(made.id)
        site.check(made.id)
        return str(site.get(Upload, made.id).document)

    def approved_review(self) -> str:
        """A rapid review whose Panel copy is approved."""
        review = self.own_document()
        self.approve(review)
        return review

    # --- what people do -----------------------------------------------------------------------
    def send(self, action: str = "check", **changes: Any) -> Any:
        """The manager opens the form, fills it in and presses a button."""
        self.site.clock.move(minutes=1)
        edit = f"{self.page}/edit"
        hidden = dict(re.findall(r'name="(based_on|follows)" value="(.*?)"', self.form()))
        answer = self.manager.send(edit, {**FORM, **hidden, "action": action, **changes})
        self.settle()
        return answer

    def form(self) -> str:
        """The decision's form as the manager finds it."""
        return str(self.manager.get(f"{self.page}/edit").text)

    def reads(self, person: str = MANAGER) -> str:
        """The decision's page."""
        answer = self.site.browser(person).get(self.page)
        assert answer.status_code == 200
        return str(answer.text)

    def sign(self, person: str, reason: str = "") -> Any:
        """A partner signs on the page, or with reasons dissents."""
        site, head = self.site, self.decision
        site.clock.move(minutes=1)
        sealed = site.vault.seal_value("directory", TOTP_PURPOSE, _SECRET.encode())
        with site.unit() as uow:
            uow.save(replace(uow.get(Person, person), sealed_totp=sealed, totp_on=True))
        sent = {"version": head.version, "content_hash": head.content_hash, "reason": reason}
        sent |= {"choice": "dissent" if reason else "agree"}
        sent |= {"code": pyotp.TOTP(_SECRET).at(site.clock.now())}
        answer = site.browser(person).send(f"/decisions/{head.id}/sign", sent, of=self.page)
        self.settle()
        return answer

    def pass_words(self, reader: Browser | None = None) -> Any:
        """A second reader passes everything that is offered."""
        reader, page = reader or self.approver, f"{self.page}/second-reading"
        offered = re.findall(r'name="words"[^>]* value="(.*?)"', reader.get(page).text)
        answer = reader.send(page, {"words": offered})
        self.settle()
        return answer

    # --- looking in ---------------------------------------------------------------------------
    @property
    def decision(self) -> Decision:
        """The current one."""
        with self.site.units() as uow:
            found = current_decision(self.case, uow)
        assert found
        return found

    def for_the_pack(self, event: str = "decision.completed") -> Any:
        """The ``signatures.json`` of the last such event."""
        body = self.site.events(event)[-1].body
        place = ObjectContext(self.case, body["decision"], body["version"], "receipt")
        return json.loads(self.site.vault.read(body["signatures"], place, Actor("test", "test")))
