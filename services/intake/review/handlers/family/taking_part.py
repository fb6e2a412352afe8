"""The family takes part: where each relative stands, their advocate, and what they contribute."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
    check_values,
)
from services.intake.domain.documents.accepted import EditionNote, EditionState
from services.intake.domain.documents.uploads import UploadState
from services.intake.handlers.case_records import Recording, holding, values_of
from services.intake.handlers.deadlines import open_case_record
from services.intake.notices import send_notice
from services.intake.people.handlers import access_sources, directory, guest_links, role_conflicts
from services.intake.people.handlers.guest_links import Details, MadeLink
from services.intake.people.ports import Desk as PeopleDesk
from services.intake.people.records import CaseMembership
from services.intake.people.relatives import Advocate, EmailChoice
from services.intake.review.handlers.family.letters import relatives_of
from services.intake.review.handlers.holds import find_hold
from services.intake.review.handlers.papers.own_documents import Sending, Sent, send_file, sent_of
from services.intake.review.handlers.papers.word_files import Passage, fingerprint_of, word_file
from shared.domain.access.policy import Role
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.document_names import CONTRIBUTION, REPORT
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.ports.vault import LogEntry

INVITATION, CHOICE = "family-invitation", "family-choice"
WAY, ADVOCATE = "family-way", "family-advocate"
ADD, REMOVE = "add", "remove"
MOST_A_DAY = 10
WORDS = Field(
    "words",
    "What would you like us to know?",
    FieldType.TEXT,
    "Write what you would like us to know",
    hint="You could tell us about the child, what helped, or what should change.",
)
_REVIEWER = AudienceKind.REVIEWER.value


@dataclass(frozen=True, slots=True)
class Participant:
    """One relative, and by kind the record about them that holds."""

    person: str
    name: str
    audience: str
    said: Mapping[str, tuple[CaseRecord, Values]]
    advocate: Advocate | None
    """Who may come in for them now."""
    contributions: list[Sent]
    draft_ready: bool
    """Whether their own edition of the draft that stands is approved, and nothing holds it."""

    @property
    def label(self) -> str:
        """``Father B``."""
        return Audience.parse(self.audience).called

    def outcome(self, kind: str) -> str:
        """What was chosen last; empty before any choice."""
        return self.said[kind][0].outcome if kind in self.said else ""

    @property
    def advocate_name(self) -> str:
        """Whom they chose, let in or not."""
        return str(self.said[ADVOCATE][1]["name"]) if self.outcome(ADVOCATE) == ADD else ""

    @property
    def advocate_waits(self) -> bool:
        """Whether the manager is still to let in whom they chose."""
        return self.outcome(ADVOCATE) == ADD and self.advocate is None

    @property
    def gets_emails(self) -> bool:
        """An email cannot keep to a time or follow a new address, so either stops them."""
        way = self.said[WAY][1] if WAY in self.said else {"way": "email"}
        suits = way["way"] == "email" and not way.get("safe_time") and not way.get("where")
        return suits and self.outcome(CHOICE) != "no"


def participants(at: Recording) -> list[Participant]:
    """Every relative on the case; advocates are none."""
    people = [
        (person, name, one.audience)
        for one in relatives_of(at)
        for person, name in one.people.items()
    ]
    records = [
        one
        for kind in (INVITATION, CHOICE, WAY, ADVOCATE)
        for one in holding(kind, at.case, at.uow)
    ]
    said = list(zip(records, values_of(records, at.desk), strict=True))
    advocates = {one.chosen: one for one in at.uow.find(Advocate, case=at.case)}
    gone = {one.id for one in at.uow.find(CaseMembership, case=at.case) if one.revoked_at}
    # An advocate whose link the manager stopped is as one whom the relative removed.
    said = [
        one
        for one in said
        if one[0].id not in advocates or advocates[one[0].id].membership not in gone
    ]
    sent, ready = sent_of(at.case, CONTRIBUTION, at.uow, _REVIEWER), _have_the_draft(at)
    found = []
    for person, name, audience in people:
        own = {
            record.record_kind: (record, words) for record, words in said if record.about == person
        }
        advocate = advocates.get(own[ADVOCATE][0].id) if ADVOCATE in own else None
        theirs = [one for one in sent if person in one.authors]
        found.append(Participant(person, name, audience, own, advocate, theirs, audience in ready))
    return found


def _have_the_draft(at: Recording) -> set[str]:
    drafts = [one.upload.document for one in sent_of(at.case, REPORT, at.uow) if one.stands]
    notes = at.uow.find(EditionNote, document=drafts, state=EditionState.PROVED)
    audiences = {note.audience for note in notes if note.audience.startswith(AudienceKind.FAMILY)}
    return {audience for audience in audiences if not find_hold(at.case, audience, at.uow)}


def participant(person: str, at: Recording) -> Participant:
    """Raises WrongFields for somebody who is no relative on the case."""
    for one in participants(at):
        if one.person == person:
            return one
    raise WrongFields({"who": "Choose a relative on this case"})


def load_contact_wishes(person: str, at: Recording) -> Values:
    """How and when a relative said that they may be contacted; empty if they have not said."""
    records = holding(WAY, at.case, at.uow, about=person)[-1:]
    return values_of(records, at.desk)[0] if records else {}


def is_advocate(at: Recording) -> bool:
    """Whether who asks came in to help a relative."""
    return at.uow.count(Advocate, id=at.subject.person) > 0


def oneself(at: Recording) -> Participant:
    """The relative who asks.

    Raises Conflict ``advocate-chooses``.
    """
    if is_advocate(at):
        raise Conflict("advocate-chooses", "Only the person you help can make these choices.")
    return participant(at.subject.person, at)


def settle_emails(person: str, at: Recording) -> None:
    """Tell notification whether this relative may be emailed now."""
    key, wanted = f"{at.case}/{person}", participant(person, at).gets_emails
    known = at.uow.find(EmailChoice, id=key)
    choice = EmailChoice(key, at.case, wanted, known[0].number + 1 if known else 1)
    (at.uow.save if known else at.uow.add)(choice)
    body = {"person": person, "wanted": wanted, "number": choice.number}
    at.uow.emit("emails.chosen", case=at.case, aggregate=f"{at.case}.notices", body=body)


def let_advocate_in(
    chosen: str, email: str, mobile: str, at: Recording, desk: PeopleDesk
) -> MadeLink:
    """Make the link of the advocate whom the record ``chosen`` names.

    Raises Conflict ``advocate-changed``, ``release-recalled``, ``role-conflict`` or
    ``case-destroyed``, and what a relative's link raises.
    """
    open_case_record(at.case, at.uow)
    choices = {one.said[ADVOCATE][0].id: one for one in participants(at) if ADVOCATE in one.said}
    relative = choices.get(chosen)
    source = relative and access_sources.compute_relative_access(at.case, relative.person, at.uow)
    if source and not source.holds_at(at.desk.clock.now()):
        raise Conflict(
            "release-recalled",
            "This relative's access was removed, or they cannot sign in. Put that right first.",
        )
    if relative is None or not relative.advocate_waits:
        raise Conflict("advocate-changed", "The choice of advocate has changed. Read it again.")
    reach = relative.said[ADVOCATE][1].get("reach", "")
    role_conflicts.check_addresses_in(reach, at.case, Role.FAMILY.value, at.uow, desk.vault)
    who = Details(relative.advocate_name, email, mobile)
    made = guest_links.for_relative(
        at.case, relative.label, who, by=at.by, uow=at.uow, desk=desk, advocate_of=relative.person
    )
    at.uow.add(Advocate(made.guest.id, at.case, relative.person, made.guest.membership, chosen))
    at.uow.save(relative.said[ADVOCATE][0])  # so that this and a removal cannot both commit
    facts = {"actor": at.by, "person": made.guest.id, "relative": relative.person, "record": chosen}
    at.desk.vault.log(LogEntry(new_id("fact"), "advocate-confirmed", at.case, facts))
    return made


def shut_advocate_out(person: str, at: Recording) -> None:
    """End the link, sessions and bundle of whoever came in for this relative."""
    for one in at.uow.find(Advocate, case=at.case, relative=person):
        directory.revoke(
            one.membership, uow=at.uow, vault=at.desk.vault, clock=at.desk.clock, by=at.by
        )


def contribute(relative: Participant, untrusted: str, at: Recording) -> str:
    """Take a relative's words in as a document that only the reviewer can be given; commits.

    Answers its id; the same words again are kept once. Raises WrongFields, and as ``send_file``.
    """
    now = at.desk.clock.now()
    words = check_values([WORDS], {WORDS.name: untrusted}, now)[WORDS.name]
    if INVITATION not in relative.said:
        raise WrongFields({WORDS.name: "An invitation to take part must come first"})
    passages = [Passage(f"What {relative.label} would like the review to know", words)]
    made_of, earlier = fingerprint_of(passages), relative.contributions
    for one in earlier:
        arriving = one.upload.state in {UploadState.RECEIVED, UploadState.WAITING}
        if one.fingerprint == made_of and (one.stands or arriving):
            return one.upload.document
    if sum(now - one.upload.started_at < timedelta(days=1) for one in earlier) >= MOST_A_DAY:
        raise WrongFields({WORDS.name: f"You can send {MOST_A_DAY} a day. Send this tomorrow"})
    sending = Sending(CONTRIBUTION, _REVIEWER, {relative.person})
    upload = send_file(sending, "Contribution.docx", [word_file(passages)], at, made_of)
    if at.subject.person == relative.person:
        send_notice("family-chose", at.case, upload.document, at.uow, roles=[Role.MANAGER])
        at.uow.commit()
    return upload.document
