"""The reviewer hands in drafts; agencies check the facts; each comment gets an answer."""

from dataclasses import replace
from datetime import date

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.next_step import Status
from services.intake.domain.requests.asking import BROUGHT_IN, AgencyRequest, RequestState
from services.intake.handlers.answering import officers_for
from services.intake.handlers.case_records import Kind, Link, Notice, Recording, holding, values_of
from services.intake.handlers.documents.naming import announce_if_final
from services.intake.notices import send_notice
from services.intake.review.handlers.local_review import fact_checks
from services.intake.review.handlers.local_review.commissioned import not_commissioned
from services.intake.review.handlers.local_review.fact_checks import fact_check
from services.intake.review.handlers.local_review.report_drafts import latest_report, standing_draft
from services.intake.review.handlers.publication.publishing import published
from shared.domain.access.policy import Action, Role
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import REPORT

_REVIEWER = (AudienceKind.REVIEWER.value,)
_REQUIRED = (
    ("improvements", "A summary of the improvements that you recommend"),
    ("reasons", "An analysis of why actions were or were not taken"),
)
_DRAFT = Field("draft", "Draft", FieldType.CHOICE, "Choose the draft. It may have changed")
_AGENCIES = Field(
    "agencies",
    "Which agencies?",
    FieldType.CHOICES,
    "Choose at least one agency",
    hint="Each reads the whole draft as redacted for the partners, until you untick it.",
)
_BY = Field("by", "Reply by", FieldType.DAY, "Enter the date to reply by", ahead=True)
_COMMENT = (
    Field(
        "words",
        "What is wrong, and what is right?",
        FieldType.TEXT,
        "Enter your comment",
        hint="One point at a time. Use the labels in the draft, such as Child A, and no names.",
    ),
    Field("place", "Where in the draft?", hint="For example, page 4, second paragraph"),
)


def _check_draft(values: Values, _: Recording) -> None:
    if values["stage"] == "final" and len(values["holds"]) < len(_REQUIRED):
        raise WrongFields({"holds": "The regulations require both of these in a final report"})


def _draft_status(at: Recording) -> Status | tuple[Status, str]:
    latest = latest_report(at.case, at.uow)
    if latest is None:
        return Status.TO_DO
    unfinished = holding("draft", at.case, at.uow, about=latest.upload.document, outcome="draft")
    if unfinished and not published(at.case, at.uow):
        return Status.WAITING, "A draft is in. The final report is still to come."
    return Status.DONE


def _draft_field(number: str) -> Field:
    return replace(_DRAFT, options=((number, f"Draft {number}"),) if number else ())


def _requests(at: Recording) -> list[AgencyRequest]:
    """One for each agency: that which is asked already, else its newest."""
    check = fact_check(at)
    found = at.uow.find(AgencyRequest, case=at.case, question="", order_by="issued_at")
    found.sort(key=lambda one: check is not None and one.id in check.requests)
    return list(
        {one.agency: one for one in found if one.state is not RequestState.CANCELLED}.values()
    )


def _ask_fields(at: Recording) -> tuple[Field, ...]:
    options = [(one.id, fact_checks.agency_called(one.id, at)) for one in _requests(at)]
    number, _ = standing_draft(at.case, at.uow)
    return _draft_field(number), replace(_AGENCIES, options=options), _BY


def _cannot_ask(at: Recording) -> str:
    _, document = standing_draft(at.case, at.uow)
    if not document:
        return not_commissioned(at) or "There is no draft yet. The reviewer must upload one first."
    if not fact_checks.files_of(document, at.uow):
        return "The draft must first be redacted and approved for the safeguarding partners."
    return "" if _requests(at) else "No agency is on this case. Ask agencies for records first."


def _check_date(values: Values, at: Recording) -> None:
    if date.fromisoformat(values["by"]) < at.desk.today():
        raise WrongFields({"by": "The date must be today or later"})


def _tell_agencies(record: CaseRecord, values: Values, at: Recording) -> None:
    """Those who were asked the same before are not told again."""
    before = values_of(at.uow.find(CaseRecord, id=record.replaces), at.desk)
    same = [one for one in before if (one["draft"], one["by"]) == (values["draft"], values["by"])]
    new = sorted(set(values["agencies"]).difference(*(one["agencies"] for one in same)))
    for unknown in at.uow.find(AgencyRequest, id=new, batch=BROUGHT_IN):
        at.uow.save(replace(unknown, batch=record.id))
    asked = at.uow.find(AgencyRequest, id=new)
    people = [person for one in asked for person in officers_for(one, at.uow, at.desk)]
    send_notice("fact-check-asked", at.case, record.id, at.uow, people=people, due_on=record.due_on)


def _check_status(at: Recording) -> Status:
    check = fact_check(at)
    if check is None:
        return Status.LATER if _cannot_ask(at) else Status.TO_DO
    if all(one.confirmed or one.comments for one in fact_checks.replies(check, at)):
        return Status.DONE
    return Status.URGENT if check.due_on < at.desk.today() or not check.files else Status.WAITING


def _asked_draft(at: Recording) -> Field:
    check = fact_check(at)
    return _draft_field(check.draft if check else "")


def _not_asked(at: Recording) -> str:
    check = fact_check(at)
    return "" if check and check.files else "There is no draft for your agency to check now."


def _answers_status(at: Recording) -> tuple[Status, str]:
    count = len(fact_checks.waiting_comments(at.case, at.uow))
    if count:
        wait = "1 comment waits" if count == 1 else f"{count} comments wait"
        return Status.TO_DO, f"{wait} for an answer"
    return Status.DONE if _check_status(at) is Status.DONE else Status.LATER, ""


DRAFT = Kind(
    "draft",
    "Upload a draft",
    "Use the headings of the outline. A new draft replaces the one before, and goes through "
    "redaction and approval like any other document.",
    (
        Field(
            "stage",
            "What is it?",
            FieldType.CHOICE,
            "Choose whether this is a draft or the final report",
            options=(("draft", "A draft"), ("final", "The final report")),
        ),
        Field(
            "holds",
            "Which of these does it have?",
            FieldType.CHOICES,
            hint="The regulations require both in the final report.",
            options=_REQUIRED,
        ),
        Field("file", "The report", FieldType.FILE, "Choose a file", purpose=REPORT),
    ),
    stands="Its file is a document now. Upload a new version, or withdraw the document.",
    writes=Action.REVIEW_CONDUCT,
    reads=Action.REVIEW_SEE,
    button="Upload the draft",
    done="The file has been uploaded.",
    again="Upload a new draft",
    outcome="stage",
    about=lambda values, _: str(values["file"]),
    barred=not_commissioned,
    check=_check_draft,
    then=lambda record, _, at: announce_if_final(at.case, record.about, at.uow),
    tells=Notice("draft-handed-in", (Role.MANAGER,)),
    section="drafts",
    order=20,
    status=_draft_status,
)
ASKED = Kind(
    fact_checks.ASKED,
    "Ask agencies to check the facts",
    "Their officers are emailed, and find the redacted draft on their request. They never get the "
    "file that the reviewer sent. Each agency sees only its own comments and the answers.",
    (_DRAFT, _AGENCIES, _BY),
    stands="Lockgate emailed the agencies. Change it instead.",
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    button="Ask the agencies",
    done="The agencies have been asked.",
    outcome="draft",
    due="by",
    reminds=Notice("fact-check-due", (Role.MANAGER,)),
    asks=_ask_fields,
    barred=_cannot_ask,
    check=_check_date,
    then=_tell_agencies,
    shown_on="/drafts",
    section="drafts",
    order=30,
    status=_check_status,
)
COMMENT = Kind(
    fact_checks.COMMENT,
    "Comments on the draft",
    "The reviewer answers each comment here. No other agency sees your comments.",
    (_DRAFT, *_COMMENT),
    stands="It is the agency's comment.",
    writes=Action.REQUEST_QUESTION,
    reads=Action.REQUEST_SEE,
    of_request=True,
    many=True,
    button="Send the comment",
    done="Your comment is sent.",
    again="Add a comment",
    outcome="draft",
    asks=lambda at: (_asked_draft(at), *_COMMENT),
    barred=_not_asked,
    tells=Notice("draft-commented", (Role.REVIEWER,)),
    checked_for=_REVIEWER,
)
CONFIRMED = Kind(
    fact_checks.CONFIRMED,
    "Confirm the facts",
    "You confirm that what the draft says about your agency is accurate, apart from any comments "
    "that you have sent.",
    (_DRAFT,),
    stands="It is the agency's agreement.",
    writes=Action.REQUEST_QUESTION,
    reads=Action.REQUEST_SEE,
    of_request=True,
    button="Confirm the facts",
    done="You have confirmed the facts.",
    outcome="draft",
    asks=lambda at: (_asked_draft(at),),
    barred=_not_asked,
    shown_on="/draft",
)
ANSWER = Kind(
    fact_checks.ANSWER,
    "Answers to comments",
    "Say what you did about each comment. Only the agency that made it reads your answer.",
    (
        Field(
            "result",
            "Does the report change?",
            FieldType.CHOICE,
            "Choose whether the report changes",
            options=(("changed", "Yes"), ("partly", "In part"), ("unchanged", "No")),
        ),
        Field("words", "Answer", FieldType.TEXT, "Enter what changes, or why nothing does"),
    ),
    stands="The agency can already read it. Change it instead.",
    writes=Action.REVIEW_CONDUCT,
    reads=Action.REVIEW_SEE,
    button="Send the answer",
    done="The answer is saved.",
    outcome="result",
    answers=fact_checks.COMMENT,
    tells=Notice("comment-answered", agency=True),
    checked_for=(fact_checks.AUDIENCE, AudienceKind.OWN.value),
    reader="The agency",
    section="drafts",
    order=40,
    status=_answers_status,
)

KINDS = (DRAFT, ASKED, COMMENT, CONFIRMED, ANSWER)
LINKS = (
    Link(
        "The outline and the drafts",
        "/cases/{}/drafts",
        Action.REVIEW_SEE,
        "drafts",
        10,
        _draft_status,
    ),
)
