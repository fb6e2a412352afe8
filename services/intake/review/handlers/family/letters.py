"""Telling the family why: a letter to each relative, or the reason for not telling them yet."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime

from services.intake.domain.case_records import CaseRecord, Values, WrongFields
from services.intake.domain.deadlines.history import CaseStep, was_done
from services.intake.domain.decision.decisions import (
    Decision,
    DecisionState,
    DecisionVersion,
    version_id,
)
from services.intake.domain.documents.accepted import ReleaseNote
from services.intake.domain.family_letters import (
    CONFIDENTIAL,
    GAPS,
    HEADINGS,
    UNDECIDED,
    Letterhead,
    suggested,
)
from services.intake.handlers.case_records import Recording, values_of
from services.intake.handlers.deadlines import timeline
from services.intake.people.handlers.directory import members_of, names_of
from services.intake.people.relatives import Advocate
from services.intake.review.handlers.decision.decisions import content_of
from services.intake.review.handlers.holds import list_not_told
from services.intake.review.handlers.papers.drafts import Part, authors_of, parts_of
from services.intake.review.handlers.papers.own_documents import (
    Sending,
    Sent,
    send_file,
    send_text,
    sent_of,
)
from services.intake.review.handlers.papers.word_files import Passage
from shared.domain.access.policy import Role
from shared.domain.copies.audience import Audience
from shared.domain.document_names import FAMILY_LETTER
from shared.domain.errors import Invalid
from shared.domain.languages import ENGLISH, LANGUAGES

_HINT = (
    "Put the reasons in everyday words, and leave out what is private to other people. Fill in "
    "the telephone number near the end."
)


@dataclass(frozen=True, slots=True)
class Relative:
    """One place in the family, such as Mother, with the people who hold it: one letter for all.

    ``membership`` is the id by which addresses name it. ``people`` are names by id.
    """

    membership: str
    audience: str
    people: dict[str, str]

    @property
    def label(self) -> str:
        """``Father B``."""
        return Audience.parse(self.audience).called

    @property
    def names(self) -> str:
        """Their names, as a letter greets them."""
        return " and ".join(self.people.values())


@dataclass(frozen=True, slots=True)
class Telling:
    """How far one relative is told. ``released_at`` is when the letter that stands opened."""

    relative: Relative
    letter: Part
    sent: list[Sent]
    released_at: datetime | None
    recalled: bool
    not_yet: tuple[CaseRecord, Values] | None


def relatives_of(at: Recording) -> list[Relative]:
    """The family members on the case, in the order in which they were added; no advocates."""
    advocates = {one.id for one in at.uow.find(Advocate, case=at.case)}
    members = members_of(at.case, uow=at.uow, role=Role.FAMILY.value)
    held = [one for one in members if one.person not in advocates]
    names = names_of({one.person for one in held}, uow=at.uow, vault=at.desk.vault)
    found: dict[str, Relative] = {}
    for one in held:
        relative = found.setdefault(one.audience, Relative(one.id, one.audience, {}))
        relative.people[one.person] = names[one.person]
    return list(found.values())


def reasons_of(at: Recording) -> dict[str, tuple[CaseRecord, Values]]:
    """Why somebody is not told yet, by person; under the empty key, the whole family."""
    records = list_not_told(at.case, at.uow)
    pairs = zip(records, values_of(records, at.desk), strict=True)
    return {record.about: (record, values) for record, values in pairs}


def tellings_of(at: Recording) -> list[Telling]:
    """One for each relative."""
    return _tellings(relatives_of(at), at)


def _tellings(relatives: list[Relative], at: Recording) -> list[Telling]:
    parts, reasons = parts_of(at.case, uow=at.uow, desk=at.desk), reasons_of(at)
    releases = at.uow.find(ReleaseNote, case=at.case)
    found = []
    for relative in relatives:
        sent = sent_of(at.case, FAMILY_LETTER, at.uow, relative.audience)
        ready = next((one.ready_at for one in sent if one.stands), None)
        own = [
            r for r in releases if r.audience == relative.audience and r.person in relative.people
        ]
        opened = min((one.opened_at for one in own if not one.recalled_at), default=None)
        letter = parts.get(relative.audience, Part(relative.audience, ""))
        # Their own reason comes before that for the whole family, whose key is empty.
        held = [record.about for record in list_not_told(at.case, at.uow, relative.audience)]
        found.append(
            Telling(
                relative=relative,
                letter=replace(letter, heading=f"Letter to {relative.label}", hint=_HINT),
                sent=sent,
                released_at=max(ready, opened) if ready and opened else None,
                recalled=bool(own) and not opened,
                not_yet=reasons[max(held)] if held else None,
            )
        )
    return found


def telling_of(membership: str, at: Recording) -> Telling:
    """Raises Invalid ``relative-missing``."""
    for one in relatives_of(at):
        if one.membership == membership:
            return _tellings([one], at)[0]
    raise Invalid("relative-missing", "This person is not a relative on this case.")


def signed_decision(at: Recording) -> Decision | None:
    """The last decision that every partner has signed."""
    found = at.uow.find(Decision, case=at.case, state=DecisionState.COMPLETE, order_by="made_at")
    return found[-1] if found else None


def _is_decided(at: Recording) -> bool:
    """Return whether the partners have decided, here or before the case was brought in."""
    return bool(signed_decision(at) or was_done(CaseStep.DECIDED, timeline(at.case, at.uow)))


def suggested_letter(relative: Relative, at: Recording) -> str:
    """The wording to begin from, with a manager of the case as the contact."""
    content = None
    if decision := signed_decision(at):
        version = at.uow.get(DecisionVersion, version_id(decision.id, decision.version))
        content = content_of(version, by=at.by, purpose="write-letter", desk=at.desk)
    managers = at.desk.staff.managers(at.case, at.uow)
    names = names_of(managers, uow=at.uow, vault=at.desk.vault)
    contact = names.get(at.by) or next(iter(names.values()), "")
    head = Letterhead(at.desk.partnership.name, relative.names, contact)
    return suggested(head, content, timeline(at.case, at.uow))


def passages_of(letter: str) -> list[Passage]:
    """The letter, divided at its headings."""
    body = letter.splitlines()
    letterhead = body.pop(0) if body[1:2] == [CONFIDENTIAL] else ""
    found: list[tuple[str, list[str]]] = [(letterhead, [])]
    for line in body:
        if line.strip() in HEADINGS:
            found.append((line.strip(), []))
        else:
            found[-1][1].append(line)
    return [Passage(heading, "\n".join(lines).strip()) for heading, lines in found]


def send_letter(membership: str, at: Recording, language: str = ENGLISH) -> None:
    """Send a relative's letter for redaction; commits. It lifts no hold.

    Raises WrongFields for a letter that is not finished, and what ``send_text`` raises.
    """
    telling = telling_of(membership, at)
    letter = telling.letter
    gaps = [gap for gap in GAPS if gap in letter.text]
    if letter.asides:
        raise WrongFields({"settled": "Choose between the two wordings of this letter"})
    if gaps or not letter.text:
        raise WrongFields({"text": f"Fill in {' and '.join(gaps)}" if gaps else "Write the letter"})
    if UNDECIDED in letter.text and _is_decided(at):
        raise WrongFields(
            {"text": "The partners have decided, but the letter says that they have not"}
        )
    send_text(_address(telling, language), passages_of(letter.text), at)


def upload_letter(
    membership: str, name: str, chunks: Iterable[bytes], language: str, at: Recording
) -> None:
    """Send a translator's file as a relative's letter; commits. Raises as ``send_letter``."""
    if not name.strip().lower().endswith((".docx", ".pdf")):
        raise Invalid("letter-file", "Choose a Word file (.docx) or a PDF")
    telling = telling_of(membership, at)
    send_file(_address(telling, language), name, chunks, at)


def _address(telling: Telling, language: str) -> Sending:
    if language not in LANGUAGES:
        raise Invalid("letter-language", "Choose the language of the letter")
    authors = authors_of([telling.letter])
    return Sending(FAMILY_LETTER, telling.relative.audience, authors, language=language)
