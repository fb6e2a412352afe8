"""A relative, a reviewer or the Panel's secretariat writes to the partnership, and reads back."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import timedelta

from services.intake.domain.case_records import WrongFields
from services.intake.domain.decision.decisions import Decision, DecisionState
from services.intake.domain.documents.accepted import DocumentName, EditionNote, EditionState
from services.intake.domain.messages import MOST_A_DAY, Message, MessageState, clean_text
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk
from services.intake.notices import send_notice
from shared.domain.access.policy import Role, Subject
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import add_reference, describe_document
from shared.domain.errors import Invalid, Refused
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry
from shared.web.cited_passages import CitedPassage, open_passage

PURPOSE = "message"
LAST_PAGE = 99_999
_READERS = (Role.FAMILY, Role.REVIEWER, Role.PANEL)
_PANEL = AudienceKind.PANEL.value


@dataclass(frozen=True, slots=True)
class Sender:
    """Who writes, on which case, and as which audience their answers are checked."""

    case: str
    person: str
    audience: str


@dataclass(frozen=True, slots=True)
class Opened:
    """A message in words. ``about`` is ``P-03 Document from the police, page 4``, or empty."""

    message: Message
    about: str
    text: str
    answer: str


def cases_of(subject: Subject, uow: UnitOfWork) -> list[str]:
    """The cases that somebody reads, or as the Panel's secretariat has written about."""
    cases = {held.case for held in subject.memberships | subject.recalled if held.role in _READERS}
    if Role.PANEL in subject.roles:
        cases |= {one.case for one in uow.find(Message, person=subject.person)}
    return sorted(case for case in cases if subject.bound_to in {"", case})


def sender_of(case: str, subject: Subject, uow: UnitOfWork) -> Sender:
    """Who writes. The secretariat may on a case that it is on, or whose decision is signed.

    Raises Refused ``not-found`` (hidden) for anybody else.
    """
    on_case = [one for one in subject.memberships if one.case == case and one.role in _READERS]
    audiences = [_PANEL if one.role is Role.PANEL else one.audience for one in on_case]
    if Role.PANEL in subject.roles and uow.count(Decision, case=case, state=DecisionState.COMPLETE):
        audiences.append(_PANEL)
    if not audiences:
        raise Refused("not-found", "There is nothing here that you may see.", hidden=True)
    return Sender(case, subject.person, min(audiences))


def place_called(sender: Sender, document: str, page: int, uow: UnitOfWork) -> str:
    """What a message would be about; raises Invalid ``document-missing`` unless it was theirs."""
    if not document:
        return ""
    made = uow.count(EditionNote, case=sender.case, document=document, audience=sender.audience)
    if not made or not 0 <= page <= LAST_PAGE:
        raise Invalid("document-missing", "There is no such document or page.")
    return _called(next(iter(uow.find(DocumentName, id=document)), None), page)


def open_own_passage(
    sender: Sender, document: str, untrusted: str, uow: UnitOfWork, desk: Desk
) -> CitedPassage:
    """The passage that a question is about, if the sender marked it in a copy that stands.

    Raises Invalid ``document-missing``, ``passage-unreadable`` or ``passage-outdated``.
    """
    place_called(sender, document, 0, uow)
    cited = open_passage(untrusted, sender.case, document, desk.vault)
    if cited.person != sender.person or not uow.count(
        EditionNote, id=cited.edition, audience=sender.audience, state=EditionState.PROVED
    ):
        raise Invalid("passage-outdated", "Your copy has changed. Open the passage and ask again.")
    return cited


def _called(name: DocumentName | None, page: int) -> str:
    called = "A document"
    if name:
        called = add_reference(describe_document(name.purpose), name.reference, name.purpose)
    return f"{called}, page {page}" if page else called


def send(
    sender: Sender,
    untrusted: str,
    document: str = "",
    page: int = 0,
    *,
    uow: UnitOfWork,
    desk: Desk,
    passage: str = "",
) -> Message:
    """Keep a message and tell the managers. The last one sent again, unanswered, is kept once.

    With a sealed ``passage`` of the document, it is a question for the agency that wrote it.
    Raises WrongFields, Conflict ``case-destroyed``, and as ``open_own_passage``.
    """
    open_case_record(sender.case, uow)
    place_called(sender, document, page, uow)
    text, now, page = clean_text("message", untrusted), desk.clock.now(), page if document else 0
    cited = open_own_passage(sender, document, passage, uow, desk) if passage else None
    page, marked = (cited.page, cited.id) if cited else (page, "")
    earlier = _sent_by(sender, uow)
    for last in earlier[:1]:
        alike = (last.state, last.document, last.page) == (MessageState.OPEN, document, page)
        alike = alike and last.passage == marked
        if alike and desk.open_text(sender.case, PURPOSE, last.sealed) == text:
            return last
    if sum(now - one.sent_at < timedelta(days=1) for one in earlier) >= MOST_A_DAY:
        raise WrongFields(
            {"message": f"You can send {MOST_A_DAY} messages a day. Send this one tomorrow"}
        )
    sealed = desk.seal_text(sender.case, PURPOSE, text)
    message = Message(
        new_id("msg"), sender.case, sender.person, sender.audience, document, page, sealed, now
    )
    if cited:
        message = replace(message, passage=marked, citation=cited.citation, sealed_passage=passage)
        body = {"message": message.id, "person": sender.person, "passage": marked}
        uow.emit("question.asked", case=sender.case, aggregate=message.id, body=body)
    uow.add(message)
    log_step("message-sent", message, sender.person, desk)
    send_notice("message-for-manager", sender.case, message.id, uow, roles=[Role.MANAGER])
    return message


def log_step(kind: str, message: Message, by: str, desk: Desk, **facts: str | int) -> None:
    """Put a step of a message on the log."""
    said = {"actor": by, "message": message.id, **facts}
    desk.vault.log(LogEntry(new_id("fact"), kind, message.case, said))


def _sent_by(sender: Sender, uow: UnitOfWork) -> list[Message]:
    return uow.find(
        Message,
        case=sender.case,
        person=sender.person,
        audience=sender.audience,
        order_by="sent_at",
        descending=True,
    )


def own_messages(sender: Sender, *, uow: UnitOfWork, desk: Desk) -> list[Opened]:
    """What the sender wrote, newest first, with the answers that may leave."""
    return opened(_sent_by(sender, uow), uow=uow, desk=desk)


def opened(
    messages: Sequence[Message], *, uow: UnitOfWork, desk: Desk, unchecked: bool = False
) -> list[Opened]:
    """Messages of one case in words; only a manager is given ``unchecked`` answers."""
    if not messages:
        return []
    case = messages[0].case
    shown = [
        one
        for one in messages
        if one.sealed_answer and (unchecked or one.state is MessageState.ANSWERED)
    ]
    texts = desk.open_texts(case, PURPOSE, [one.sealed for one in messages])
    words = desk.open_texts(case, PURPOSE, [one.sealed_answer for one in shown])
    answers = {one.id: answer for one, answer in zip(shown, words, strict=True)}
    documents = tuple({one.document for one in messages})
    names = {one.id: one for one in uow.find(DocumentName, id=documents)}
    return [
        Opened(
            one,
            one.citation or (_called(names.get(one.document), one.page) if one.document else ""),
            text,
            answers.get(one.id, ""),
        )
        for one, text in zip(messages, texts, strict=True)
    ]
