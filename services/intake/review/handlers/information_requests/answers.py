"""The answer to an information request: a letter with a schedule, approved like any document.

The schedule is made of references and fixed sentences, and reads the same whatever the reason for
withholding: naming some reasons would give away the others. An answer without documents is checked
as for the public and sent by the manager, because a link to the case would confirm that it exists.
"""

from collections import Counter
from dataclasses import dataclass

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.documents.accepted import (
    EditionNote,
    EditionState,
    OwnDocument,
    ReleaseNote,
)
from services.intake.handlers.case_records import Recording
from services.intake.handlers.documents.naming import names_of
from services.intake.review.handlers.downloads import Download, logged
from services.intake.review.handlers.holds import find_hold
from services.intake.review.handlers.information_requests.on_record import (
    ANSWER,
    GIVEN,
    InformationRequest,
    Schedule,
)
from services.intake.review.handlers.information_requests.refusal_notices import (
    REFUSED,
    find_missing_reasons,
    write_notice,
)
from services.intake.review.handlers.papers.own_documents import (
    Sending,
    Sent,
    last_good,
    list_sent_versions,
    present,
    send_text,
)
from services.intake.review.handlers.papers.word_files import Passage, fingerprint_of
from services.intake.review.handlers.publication.public_reviews import (
    PUBLIC,
    PublicEdition,
    read_unless_held,
    standing,
)
from shared.domain.copies.taken_out import describe_taken_out
from shared.domain.document_names import REQUEST_ANSWER, describe_document
from shared.domain.errors import Conflict

NOT_HELD, NEITHER = "not-held", "neither-confirm-nor-deny"
NOT_AUTHORITY = "not-a-public-authority"
ANSWERS = {
    GIVEN: "We are giving you the documents in the schedule below.",
    NOT_HELD: "We do not hold the information that you asked for.",
    REFUSED: "We are refusing your request.",
    NEITHER: "We neither confirm nor deny that we hold the information that you asked for.",
    NOT_AUTHORITY: (
        "This partnership is not a public authority under the Freedom of Information Act, so the "
        "Act does not apply to it. This does not say whether we hold what you asked for. You can "
        "ask the council, the police or the health service, which are public authorities."
    ),
}
_LABELS = (
    "In every document, details that could identify other people are replaced or removed, and "
    "dates may be less exact."
)
_WHY = (
    "Data protection law lets us withhold information about other people, and has other "
    "exemptions. We do not say which applies to a passage, or whether any other document exists. "
    "We tell everybody this."
)
_OWN_RIGHTS = (
    "Our privacy notice says why we use personal information, where it comes from, who receives it "
    "and how long we keep it. You can ask us to correct, erase or restrict yours, or object to its "
    "use. You can complain to us or to the Information Commissioner, or apply to a court."
)


@dataclass(frozen=True, slots=True)
class Letter:
    """The letter as it would be sent now; without ``passages`` it cannot be written yet.

    ``sent`` is the document that has these words, and ``versions`` all that staff should see.
    """

    audience: str
    passages: list[Passage]
    sent: Sent | None
    versions: list[Sent]


def load_letter(asked: InformationRequest, at: Recording) -> Letter:
    """The letter for a request, and what became of it."""
    audience = asked.audience if asked.answer == GIVEN else PUBLIC
    passages = [] if _find_gap(asked) else _write_letter(asked, at)
    ever = at.uow.tally(OwnDocument, ("audience",), case=at.case, purpose=REQUEST_ANSWER)
    sent = {
        to: list_sent_versions(Sending(REQUEST_ANSWER, to, about=asked.id), at) for (to,) in ever
    }
    last = last_good(sent.get(audience, []))
    current = last if last and last.fingerprint == asked.id + fingerprint_of(passages) else None
    return Letter(audience, passages, current, [v for one in sent.values() for v in present(one)])


def _find_gap(asked: InformationRequest) -> str:
    schedule = asked.schedule
    if asked.may_get_documents and schedule is None:
        return (
            "The redaction officer and second reader prepare the documents and send you an "
            "up-to-date schedule. An answer that gives no documents need not wait."
        )
    if not asked.answer:
        return "Write the answer."
    if asked.answer == GIVEN and not (schedule and schedule.editions):
        return "The schedule has no documents to give. Change the answer."
    if asked.answer == NOT_HELD and schedule and (schedule.editions or schedule.left_out):
        return "Documents were found, so you cannot say that nothing is held. Change the answer."
    return ""


def find_bar(asked: InformationRequest, at: Recording) -> str:
    """What the law requires before the letter goes, even if it is approved; empty if nothing."""
    return find_missing_reasons(asked) or _find_missing_opinions(asked, at)


def _find_missing_opinions(asked: InformationRequest, at: Recording) -> str:
    if not (asked.health and asked.may_get_documents):
        return ""
    copies = (
        asked.schedule.editions
        if asked.schedule
        else at.uow.find(
            EditionNote, case=at.case, audience=asked.audience, state=EditionState.PROVED
        )
    )
    given = {one.document for one in copies}
    waiting = ", ".join(one.reference for one in asked.health.waiting if one.id in given)
    return waiting and (
        f"Ask the appropriate health professional whether {waiting} would cause serious harm, and "
        "record their opinion. It must be under six months old. Or record that the requester knows "
        "the information already."
    )


def find_answer_hold(asked: InformationRequest, at: Recording) -> str:
    """Which hold keeps back the documents, and what the manager can do; empty if none does."""
    editions = [one.id for one in asked.schedule.editions] if asked.schedule else []
    held = asked.may_get_documents and find_hold(
        at.case, asked.audience, at.uow, editions, answers_request=True
    )
    if not held:
        return ""
    why = "A freedom of information answer is public. " if asked.is_foi else ""
    return (
        f"{why}{held} The time limit still runs. If the hold must stay, change the answer to a "
        "refusal."
    )


def _write_letter(asked: InformationRequest, at: Recording) -> list[Passage]:
    answer = asked.values[ANSWER]
    law = "freedom of information" if asked.is_foi else "subject access"
    found = [Passage(f"Your {law} request", f"{ANSWERS[asked.answer]}\n{answer['words']}".strip())]
    if asked.answer == GIVEN and asked.schedule:
        notes = [_LABELS] if asked.schedule.taken_out is None else []
        notes += [] if asked.is_foi else [_WHY]
        table = (("Document", "What is withheld"), *describe_schedule(asked.schedule, at))
        found.append(Passage("Schedule", "\n".join(notes), table))
    return found + (write_notice(asked) if asked.is_foi else [Passage("Your rights", _OWN_RIGHTS)])


def describe_schedule(schedule: Schedule, at: Recording) -> list[tuple[str, str]]:
    """For each document that is given, its standard title and how much is withheld."""
    return sorted(
        (f"{one.reference} {describe_document(one.purpose)}", _describe_extent(one.id, schedule))
        for one in names_of({one.document for one in schedule.editions}, at.uow).values()
    )


def _describe_extent(document: str, schedule: Schedule) -> str:
    if document in schedule.wholly_withheld:
        return "All of it"
    if document not in schedule.partly_withheld:
        return "No passage" if schedule.taken_out is None else "Nothing"
    pairs = (one.rpartition(".") for one in schedule.taken_out or ())
    ways = describe_taken_out(way for owner, _, way in pairs if owner == document)
    return f"Part of it: {ways}" if ways else "Part of it"


def find_next_step(asked: InformationRequest, letter: Letter, at: Recording) -> str:
    """What must happen before the request counts as answered; empty if nothing."""
    if lacking := find_bar(asked, at) or _find_gap(asked):
        return lacking
    if not letter.sent:
        return "Read the letter, and send it for redaction."
    if not letter.sent.ready_at:
        return "The redaction officer checks the letter, and the second reader approves it."
    if held := find_answer_hold(asked, at):
        return held
    if letter.audience == PUBLIC:
        return ""
    opened = at.uow.count(ReleaseNote, case=at.case, audience=letter.audience, recalled_at=None)
    return "" if opened else "Invite the requester, or give them access again."


def send_answer(asked: InformationRequest, at: Recording) -> None:
    """Send the letter for redaction; commits.

    Raises Conflict ``answer-incomplete``, and what ``send_text`` raises.
    """
    if gap := find_bar(asked, at) or _find_gap(asked):
        raise Conflict("answer-incomplete", gap)
    letter = load_letter(asked, at)
    versions = at.uow.find(CaseRecord, case=at.case, record_kind=ANSWER, about=asked.id)
    authors = {one.recorded_by for one in versions}
    send_text(
        Sending(REQUEST_ANSWER, letter.audience, authors, about=asked.id), letter.passages, at
    )


def list_files(
    asked: InformationRequest, letter: Letter, at: Recording
) -> dict[str, PublicEdition]:
    """By file name, the public copies for the manager to send, once the letter is approved.

    There are none while a hold or ``find_bar`` stops the answer.
    """
    if find_bar(asked, at) or find_answer_hold(asked, at):
        return {}
    own = standing(at.uow, document=letter.sent.upload.document) if letter.sent else []
    files = {"answer.pdf": own[0]} if own else {}
    if own and asked.answer == GIVEN and asked.schedule:
        notes, parts = asked.schedule.editions, Counter[str]()
        names = names_of({one.document for one in notes}, at.uow)
        for one in (copy for note in notes for copy in standing(at.uow, id=note.id)):
            parts[one.document] += 1
            files[f"{names[one.document].reference}-{parts[one.document]}.pdf"] = one
    return files


def download_file(asked: InformationRequest, name: str, at: Recording) -> Download:
    """One of ``list_files``, logged; raises Conflict ``answer-not-approved`` for anything else."""
    edition = list_files(asked, load_letter(asked, at), at).get(name)
    if edition is None:
        why = find_answer_hold(asked, at) or "This file is not part of an approved answer."
        raise Conflict("answer-not-approved", why)
    made = Download(name, "application/pdf", read_unless_held(edition, at.uow, at.desk.vault))
    return logged(made, REQUEST_ANSWER, by=at.by, desk=at.desk, case=at.case)
