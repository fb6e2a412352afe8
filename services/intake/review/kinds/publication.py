"""From the plan to publish to the end of a review's time online."""

from datetime import date

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.deadlines.due_dates import earliest_publication
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.documents.accepted import EditionNote, EditionState
from services.intake.domain.next_step import Status
from services.intake.domain.publication import PUBLISHED_AS, Outcome, Publication
from services.intake.domain.step_order import Step, list_earlier_steps
from services.intake.handlers.case_records import Kind, Link, Recording, holding, values_of
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.record_dates import Dated
from services.intake.notices import send_notice
from services.intake.review.handlers.correspondence.dispatch import (
    Body,
    call_off,
    dispatch,
    dispatches_of,
    take_back_sending,
    went_another_way,
)
from services.intake.review.handlers.holds import IDENTIFIES, TAKEDOWN, find_unconfirmed_decision
from services.intake.review.handlers.local_review.commissioned import not_commissioned
from services.intake.review.handlers.papers.own_documents import last_good, sent_of
from services.intake.review.handlers.publication import publishing as publication
from services.intake.review.handlers.publication.publishing import (
    COPIED_TO,
    COPIES,
    PLAN,
    REASONS_SENT,
    candidate,
    mailing,
    planned,
    published,
    while_online,
)
from shared.domain.access.policy import Action, Role
from shared.domain.calendar import in_words, local_date, start_of_day
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import IMPROVEMENTS, REASONS_NOT_PUBLISHED

_SECTION = "publication"
_PAGE = "/publishing"
_CHECKS = (
    ("agreed", "Those who commissioned the review have agreed this version"),
    ("legal", "Legal advisers, and any police or coroner involved, have been asked"),
    ("family", "The family and practitioners know the date, or the reason why not is recorded"),
)


def _not_open(at: Recording) -> str:
    return not_commissioned(at) or while_online(at)


def _check_plan(values: Values, at: Recording) -> None:
    day = values["planned_on"]
    if values["outcome"] == Outcome.NOT_PUBLISHED:
        if day:
            raise WrongFields({"planned_on": "Leave the date empty if nothing is published"})
    elif not day:
        raise WrongFields({"planned_on": "Enter when you plan to publish"})
    elif date.fromisoformat(day) < at.desk.today():
        raise WrongFields({"planned_on": "The date must be today or in the future"})


def _plan(record: CaseRecord, values: Values, at: Recording) -> None:
    if values["planned_on"] and find_unconfirmed_decision(at.case, at.uow):
        # Bringing the case in told nobody. From now on, publication waits for a partner.
        send_notice("earlier-decision-wanted", at.case, record.id, at.uow, roles=[Role.SIGNATORY])


def _plan_status(at: Recording) -> Status | tuple[Status, str]:
    """A plan whose day has passed, or comes too soon after the copies, needs a new day."""
    outcome, times = planned(at), timeline(at.case, at.uow)
    if outcome is None:
        return Status.LATER if _not_open(at) else Status.TO_DO
    plan, today = times.fact(FactKind.PUBLICATION_PLANNED), at.desk.today()
    over = times.fact(FactKind.CASE_CLOSED) or not times.awaits_publication()
    if plan and plan.forecast_on and not over and outcome is not Outcome.NOT_PUBLISHED:
        copied_on = times.on(FactKind.COPIES_SENT) or today
        first = max(today, earliest_publication(copied_on, at.desk.calendar(at.uow)))
        if plan.forecast_on < first:
            words = f"Change the date: the first possible day is {in_words(first)}"
            if not times.fact(FactKind.COPIES_SENT):
                words += ". If the copies have already gone another way, record that instead"
            return Status.URGENT, words
    return Status.DONE


def _edition(_: Values, at: Recording) -> str:
    found = candidate(at).edition
    return found.id if found else ""


def _no_copies_to_send(at: Recording) -> str:
    found = candidate(at)
    edition = found.edition.id if found.edition else ""
    typed = holding(COPIES, at.case, at.uow, about=edition, outcome="outside")
    if mailing(COPIES, edition, at) and not typed:  # a day that was typed can be corrected
        return "Copies of this version were sent. Correspondence shows whether each copy has gone."
    return while_online(at) or found.lacking


def _check_copies(values: Values, _: Recording) -> None:
    if (values["way"] == "outside") != bool(values["sent_on"]):
        wrong = "Leave the date empty" if values["sent_on"] else "Enter when the last copy went"
        raise WrongFields({"sent_on": wrong})


def _list_steps_before_copies(values: Values, at: Recording) -> list[Step]:
    times, here = timeline(at.case, at.uow), f"/cases/{at.case}{_PAGE}"
    # The copies follow the decision to review, as publication does.
    steps = list_earlier_steps(FactKind.LCSPR_PUBLISHED, "", times)
    before = published(at.case, at.uow)
    if before and before.down_at:
        steps.append(Step("The last version came down", before.down_at, here))
    outcome, decided = planned(at), times.fact(FactKind.LCSPR_DECIDED)
    versions = sent_of(at.case, PUBLISHED_AS[outcome], at.uow) if outcome else []
    # A review that was decided before it was recorded here ran elsewhere until then, so its first
    # version may be older than its upload.
    ran_elsewhere = decided and date.fromisoformat(values["sent_on"]) < local_date(
        decided.recorded_at
    )
    if (newest := last_good(versions)) and not (ran_elsewhere and len(versions) == 1):
        steps.append(Step("This version was uploaded", newest.upload.started_at, here))
    return steps


def _send_copies(record: CaseRecord, values: Values, at: Recording) -> None:
    for earlier in at.uow.find(CaseRecord, case=at.case, record_kind=COPIES):
        call_off(earlier.id, at)
    (plan,) = values_of(holding(PLAN, at.case, at.uow), at.desk)
    sent = dispatch(
        "copy-before-publication",
        COPIED_TO,
        at,
        about=record.id,
        details={**plan, "reviewer": publication.reviewers_of(at)},
        editions=[record.about],
        fact=FactKind.COPIES_SENT,
    )
    if values["sent_on"]:
        went_another_way(sent, start_of_day(date.fromisoformat(values["sent_on"])), at)


def _explain_why_copies_stand(record: CaseRecord, at: Recording) -> str:
    if record.outcome == "lockgate":
        return "Lockgate emails these copies."
    if at.uow.count(CaseRecord, case=at.case, record_kind="publication", about=record.about):
        return "The review was published after these copies."
    return ""


def _copies_status(at: Recording) -> Status:
    copies = mailing(COPIES, _edition({}, at), at)
    if copies:
        return Status.DONE if all(one.gone for one in copies) else Status.WAITING
    return Status.LATER if _no_copies_to_send(at) else Status.TO_DO


def _reasons(at: Recording) -> list[str]:
    """The Panel's editions of the newest reasons."""
    sent = last_good(sent_of(at.case, REASONS_NOT_PUBLISHED, at.uow))
    if not (sent and sent.stands):
        return []
    proved = at.uow.find(
        EditionNote,
        document=sent.upload.document,
        audience=AudienceKind.PANEL.value,
        state=EditionState.PROVED,
    )
    return sorted(one.id for one in proved)


def _reasons_about(_: Values, at: Recording) -> str:
    return f"{_reasons(at)[0]}.{planned(at)}"


def _no_reasons_to_send(at: Recording) -> str:
    if planned(at) in {None, Outcome.REPORT}:
        return not_commissioned(at) or "First plan to publish only a learning summary, or nothing."
    if not _reasons(at):
        return "The reasons must first be uploaded, redacted and approved for the Panel."
    if mailing(REASONS_SENT, _reasons_about({}, at), at):
        return "These reasons were sent. Correspondence shows whether each notice has gone."
    return ""


def _send_reasons(record: CaseRecord, values: Values, at: Recording) -> None:
    nothing = planned(at) is Outcome.NOT_PUBLISHED
    dispatch(
        "not-published",
        (Body.PANEL, Body.DFE),
        at,
        about=record.id,
        details={"reason": values["why"], "outcome": "nothing" if nothing else "learning"},
        editions=_reasons(at),
        fact=FactKind.NOT_PUBLISHED if nothing else None,
    )


def _needed(kind: str, at: Recording, *outcomes: Outcome) -> Status:
    if holding(kind, at.case, at.uow):
        return Status.DONE
    return Status.TO_DO if planned(at) in outcomes else Status.IF_NEEDED


def _reasons_status(at: Recording) -> Status | tuple[Status, str]:
    status = _needed(REASONS_SENT, at, Outcome.LEARNING, Outcome.NOT_PUBLISHED)
    if status is Status.DONE and not publication.reasons_have_gone(at):
        return Status.WAITING, "They have not gone yet. See Correspondence."
    if status is Status.TO_DO and (barred := _no_reasons_to_send(at)):
        return Status.LATER, barred
    return status


def _check_publishing(values: Values, _: Recording) -> None:
    if len(values["checks"]) < len(_CHECKS):
        raise WrongFields({"checks": "Confirm all three before you publish"})


def _publishing_status(at: Recording) -> Status:
    found = published(at.case, at.uow)
    if found:
        fine = found.down_reason in {"", publication.ENDED}
        return Status.DONE if fine else Status.URGENT
    if planned(at) is Outcome.NOT_PUBLISHED:
        return Status.OPTIONAL
    return Status.LATER if publication.not_publishable(at) else Status.TO_DO


def _explain_publishing(at: Recording) -> tuple[Status, str]:
    status = _publishing_status(at)
    waits = status is Status.LATER and planned(at)
    return status, publication.not_publishable(at) if waits else ""


def _not_online(at: Recording) -> str:
    return "" if while_online(at) else "Nothing of this review is on the public page."


def _published_edition(_: Values, at: Recording) -> str:
    return at.uow.get(Publication, at.case).edition


def _too_early_to_end(at: Recording) -> str:
    found = published(at.case, at.uow)
    if found is None or found.down_reason == publication.ENDED:
        return _not_online(at)
    if at.desk.today() < found.keep_until:
        return (
            f"The review must stay public. The first day on which you can end that is "
            f"{in_words(found.keep_until)}. In an emergency, take it down."
        )
    return ""


KINDS = (
    Kind(
        PLAN,
        "Plan the publication",
        "Publish the report unless that would be inappropriate. If it would, publish what can be "
        "said about the improvements to be made. You must send copies to the national bodies at "
        "least 7 working days before you publish.",
        (
            Field(
                "outcome",
                "What will be published?",
                FieldType.CHOICE,
                "Choose what will be published",
                options=(
                    (Outcome.REPORT.value, "The report"),
                    (Outcome.LEARNING.value, "Only a learning summary", "You must give reasons"),
                    (Outcome.NOT_PUBLISHED.value, "Nothing", "You must give reasons"),
                ),
            ),
            Field(
                "planned_on",
                "When do you plan to publish?",
                FieldType.DAY,
                hint="For example, 27 3 2027. Allow 7 working days for the copies. "
                "Leave it empty only if nothing is published.",
                ahead=True,
            ),
        ),
        writes=Action.CASE_MANAGE,
        reads=Action.REVIEW_SEE,
        button="Save the plan",
        done="The plan is saved.",
        outcome="outcome",
        barred=_not_open,
        check=_check_plan,
        dates=(Dated(FactKind.PUBLICATION_PLANNED, "planned_on"),),
        then=_plan,
        stands=lambda _record, at: while_online(at),
        again="Change the plan",
        part_of=_PAGE,
        section=_SECTION,
        order=21,
        status=_plan_status,
    ),
    Kind(
        IMPROVEMENTS,
        "Upload a learning summary",
        "Use this if the whole report will not be published. It is redacted and approved for the "
        "public like any other document.",
        (Field("file", "The learning", FieldType.FILE, "Choose a file", purpose=IMPROVEMENTS),),
        stands="Its file is a document now. Upload a new version, or withdraw the document.",
        writes=Action.REVIEW_CONDUCT,
        reads=Action.REVIEW_SEE,
        button="Upload the summary",
        done="The learning summary has been sent for redaction.",
        barred=_not_open,
        section=_SECTION,
        order=22,
        shown_on=_PAGE,
        status=lambda at: _needed(IMPROVEMENTS, at, Outcome.LEARNING),
    ),
    Kind(
        REASONS_NOT_PUBLISHED,
        "Upload the reasons for not publishing the report",
        "They are redacted and approved for the Panel. They never appear on the public page.",
        (
            Field(
                "file",
                "The reasons",
                FieldType.FILE,
                "Choose a file",
                purpose=REASONS_NOT_PUBLISHED,
            ),
        ),
        stands="Its file is a document now. Upload a new version, or withdraw the document.",
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        button="Upload the reasons",
        done="The reasons have been sent for redaction.",
        barred=not_commissioned,
        section=_SECTION,
        order=23,
        shown_on=_PAGE,
        status=lambda at: _needed(
            REASONS_NOT_PUBLISHED, at, Outcome.LEARNING, Outcome.NOT_PUBLISHED
        ),
    ),
    Kind(
        REASONS_SENT,
        "Send the reasons for not publishing the report",
        "The approved reasons go to the Panel and the Department for Education. You must take "
        "their comments into account.",
        (
            Field(
                "why",
                "What is the main reason?",
                FieldType.CHOICE,
                "Choose the main reason",
                options=(
                    ("risk-of-harm", "It could harm a child or a vulnerable adult"),
                    ("cannot-be-anonymised", "It cannot be written so that nobody is identified"),
                    ("court-order", "A court order or reporting restriction forbids it"),
                    ("other", "Another reason"),
                ),
            ),
        ),
        stands="Lockgate emails these reasons.",
        needs=PLAN,
        causes=(FactKind.NOT_PUBLISHED,),
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        button="Send the reasons",
        done="The reasons are on their way.",
        outcome="why",
        about=_reasons_about,
        barred=_no_reasons_to_send,
        then=_send_reasons,
        again="Send the reasons again",
        section=_SECTION,
        order=24,
        part_of=_PAGE,
        status=_reasons_status,
        sends_paper=True,
    ),
    Kind(
        COPIES,
        "Send copies before publication",
        "The Panel, the Department for Education and Ofsted get the exact file that will be "
        "published. You can publish 7 working days "
        "after the last copy goes.",
        (
            Field(
                "way",
                "How will you send the copies?",
                FieldType.CHOICE,
                "Choose how you will send the copies",
                options=(
                    ("lockgate", "Send them now by email"),
                    ("outside", "All three already have this version", "It was sent another way"),
                ),
            ),
            Field(
                "sent_on",
                "If they were sent another way, when was the last one sent?",
                FieldType.DAY,
            ),
        ),
        writes=Action.CASE_MANAGE,
        reads=Action.REVIEW_SEE,
        button="Confirm the copies",
        done="The copies have been recorded.",
        outcome="way",
        about=_edition,
        barred=_no_copies_to_send,
        check=_check_copies,
        dates=(Dated(None, "sent_on", follows=_list_steps_before_copies),),
        causes=(FactKind.COPIES_SENT,),
        then=_send_copies,
        needs=PLAN,
        stands=_explain_why_copies_stand,
        taken_back=lambda record, at: take_back_sending(dispatches_of(record.id, at.uow), at),
        section=_SECTION,
        order=25,
        part_of=_PAGE,
        status=_copies_status,
        changeable=True,
        again="Record the copies again",
        sends_paper=True,
    ),
    Kind(
        "publication",
        "Publish the review",
        "Anybody can read it at once, and the NSPCC gets the same file for its national "
        "collection. A local review stays public for at least a year, a national one for 3.",
        (
            Field(
                "checks",
                "Confirm before you publish",
                FieldType.CHOICES,
                "Confirm all three before you publish",
                options=_CHECKS,
            ),
        ),
        stands="Lockgate published it. You can take it down.",
        needs=PLAN,
        causes=(FactKind.LCSPR_PUBLISHED,),
        writes=Action.CASE_MANAGE,
        reads=Action.REVIEW_SEE,
        button="Publish now",
        done="The review is published.",
        about=_edition,
        barred=publication.not_publishable,
        check=_check_publishing,
        then=lambda record, _, at: publication.publish(record.about, record.id, at),
        again="Publish it again",
        preview="/publishing/preview",
        section=_SECTION,
        order=26,
        part_of=_PAGE,
        status=_explain_publishing,
        sends_paper=True,
    ),
    Kind(
        TAKEDOWN,
        "Take the review down in an emergency",
        "It leaves the public page at once. The Panel, the Department for Education, Ofsted and "
        "the NSPCC are told. Copies that people have already saved stay with them.",
        (
            Field(
                "why",
                "Why must it come down?",
                FieldType.CHOICE,
                "Choose why it must come down",
                options=(
                    (IDENTIFIES, "Somebody can be identified"),
                    ("risk-of-harm", "It puts somebody at risk in another way"),
                    ("legal-order", "A court, the police or a coroner requires it"),
                    ("serious-error", "It has a serious error"),
                ),
            ),
            Field(
                "reason",
                "What happened?",
                FieldType.TEXT,
                "Enter what happened",
                hint="Only the manager and the partners read this.",
            ),
        ),
        stands="A takedown stands. You can publish again.",
        writes=Action.REVIEW_WRITE,
        reads=Action.DECISION_SEE,
        button="Take it down now",
        done="The review is no longer public.",
        outcome="why",
        about=_published_edition,
        barred=_not_online,
        then=lambda record, _, at: publication.take_down(record.outcome, record.id, at),
        again="Take it down again",
    ),
    Kind(
        "publication-ended",
        "End the publication",
        "Once the review has been public for the required time, you can take the review off the "
        "public page. Until you "
        "do, it stays there.",
        (Field("note", "Note", FieldType.TEXT),),
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        button="End the publication",
        done="The publication has ended.",
        dates=(Dated(FactKind.PUBLICATION_ENDED),),
        stands="Lockgate took it off the public page. You can publish again.",
        barred=_too_early_to_end,
        then=lambda _record, _values, at: publication.end(at),
    ),
)

LINKS = (
    Link(
        "See where publication stands, or take the review down",
        "/cases/{}/publishing",
        Action.REVIEW_SEE,
        _SECTION,
        27,
        _publishing_status,
    ),
)
