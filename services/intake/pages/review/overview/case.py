"""The pages of a case: its tasks, clocks and record."""

from typing import Any

from flask import Blueprint, render_template

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import CaseState
from services.intake.domain.deadlines.clocks import NATIONAL_PUBLICATION, ClockCode
from services.intake.domain.deadlines.facts import FACTS, FactKind
from services.intake.domain.next_step import Status, Task, tasks
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.front import Front, actor, is_case_staff
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import REASON
from services.intake.handlers.national import linked, reviews_of
from services.intake.handlers.requests.chronologies import waiting_for_confirmation
from services.intake.handlers.requests.recipients import find_untold
from services.intake.pages.review.overview.task_list import address_of, summarise_stage, task_lists
from services.intake.review.handlers.duplicates.protections import find_continuing_case
from services.intake.review.handlers.duplicates.referrals import DUPLICATE_REFERRAL
from services.intake.review.handlers.holds import _is_confirmation_awaited
from services.intake.review.handlers.overview.board import BoardRow
from services.intake.review.handlers.overview.case_page import CasePage, CasePageCache
from services.intake.review.handlers.start.brought_in_people import (
    list_not_on_register,
    list_unread_relatives,
)
from services.intake.review.handlers.start.notification_pack import notification_pack
from services.intake.review.handlers.start.register_offer import build_register_offer
from services.intake.views.case_list import CaseList, open_case_list
from services.intake.views.duplicates import find_duplicates
from services.intake.views.held_texts import find_held_texts
from services.intake.views.history import History, load_history
from services.intake.views.slips import list_slips
from services.intake.views.today import Duty, find_next_duty
from shared.domain.access.policy import Action, Target
from shared.web.access.guard import guarded, may, subject
from shared.web.pages.layout import format_count
from shared.web.pages.paging import page_number

_HISTORY = "review/case_facts.html"


def add(pages: Blueprint, front: Front) -> None:
    """The case's routes."""
    cache = CasePageCache(front.desk)

    @pages.get("/cases/<case>")
    @guarded(Action.CASE_SEE, target=front.of_case)
    def the_case(case: str) -> str:
        with open_case_list(front) as cases:
            return _render_tasks(cases, case)

    @pages.get("/cases/<case>/clocks")
    @guarded(Action.CASE_SEE, target=front.of_case)
    def show_clocks(case: str) -> str:
        return _render_part(front, cache, case, "review/case_clocks.html")

    @pages.get("/cases/<case>/record")
    @guarded(Action.CASE_SEE, target=front.of_case)
    def show_record(case: str) -> str:
        return _render_part(front, cache, case, _HISTORY)


def _load_heading(cases: CaseList, row: BoardRow) -> dict[str, Any]:
    case = row.case
    return {
        "row": row,
        "case": case,
        "working_title": cases.load_titles([case]).get(case.id, ""),
        "manage": case.state is CaseState.OPEN and may(Action.CASE_MANAGE, Target(case=case.id)),
    }


def _render_tasks(cases: CaseList, case: str) -> str:
    uow, [row] = cases.uow, cases.load_rows([case])
    at = Recording(case, actor(), uow, cases.desk, subject=subject())
    found = cases.snapshot.load((Task, case), lambda: _list_tasks(cases, row))
    duty = find_next_duty(cases, row)
    unread = cases.snapshot.load((list_unread_relatives, case), lambda: list_unread_relatives(at))
    if unread:
        found = [_mark_register(task, len(unread)) for task in found]
    links = cases.snapshot.load(
        ("links", case, at.manages),
        lambda: {
            "its_cases": linked(case, uow),
            "its_reviews": reviews_of(case, uow),
            "referred": uow.count(CaseRecord, case=case, record_kind="referral"),
            "has_duplicate_referrals": uow.count(
                CaseRecord, case=case, record_kind=DUPLICATE_REFERRAL.name
            ),
            "duplicate_of": find_continuing_case(case, uow, at.desk),
            "not_on_register": list_not_on_register(at) if at.manages else [],
            "slips": list_slips([case], uow, at.desk.vault) if at.manages else [],
            "untold": at.manages and find_untold(uow.find(AgencyRequest, case=case), uow),
            "unconfirmed": _is_confirmation_awaited(case, uow),
            "waiting": at.manages and waiting_for_confirmation(case, uow),
        },
    )
    is_early = row.now and not (row.now.over or row.requests)
    return render_template(
        "review/case.html",
        duplicates=find_duplicates(cases, case) if at.manages and is_early else [],
        **_load_heading(cases, row),
        **links,
        is_closed=row.now is None or row.now.times.fact(FactKind.CASE_CLOSED),
        sees_case=lambda other: may(Action.CASE_SEE, Target(case=other)),
        confirms=may(Action.DECISION_SIGN, Target(case=case)),
        held=find_held_texts(at),
        lists=task_lists(found, case),
        summarise_stage=summarise_stage,
        duty=duty,
        next_address=duty and _find_address(duty, at),
        unread_relatives=unread if at.manages else [],
        back="/cases",
    )


def _find_address(duty: Duty, at: Recording) -> str:
    """Return where a step is taken. People who are in the notification need not be typed again."""
    if duty.task == "register" and at.manages and build_register_offer(at).people:
        return f"/cases/{at.case}/notification-pack#register-details"
    return duty.address or address_of(duty.task, at.case, duty.status)


def _mark_register(task: Task, unread: int) -> Task:
    """Return the task, which is not completed if it is the register and lacks a relative."""
    if task.name != "register" or task.status is not Status.DONE:
        return task
    words = f"Lockgate could not read {format_count(unread, 'relative')}, who may be missing"
    return Task(task.name, Status.INCOMPLETE, words)


def _list_tasks(cases: CaseList, row: BoardRow) -> list[Task]:
    """The tasks, with the gaps of an unsent notification, which only its sealed answers show."""
    found = {one.name: one for one in tasks(row.now)} if row.now else {}
    done = {name for name, one in found.items() if one.status is Status.DONE}
    if "notification" in done and "notify" not in done:
        sections = notification_pack(row.case.id, cases.uow, cases.desk)
        if gaps := sum(len(one.gaps) for one in sections):
            words = "1 answer is missing" if gaps == 1 else f"{gaps} answers are missing"
            found["notification"] = Task("notification", Status.INCOMPLETE, words)
    return list(found.values())


def _render_part(front: Front, cache: CasePageCache, case: str, template: str) -> str:
    with open_case_list(front) as cases:
        uow = cases.uow
        page = cache.read(case, page_number(), uow)
        heading = _load_heading(cases, page.row)
        managers, seats = front.staff.managers(case, uow), front.staff.signatories(case, uow)
        at = Recording(case, actor(), uow, cases.desk, subject=subject())
        history = load_history(page.facts, at) if template == _HISTORY else History([], [])
        recorders = {*(one.recorded_by for one in page.facts), *history.people}
        its_cases = linked(case, uow)
        names = front.staff.person_names({*managers, *dict(seats), *recorders}, uow)
    sealed = {one.id: one.sealed_reason for one in page.facts if one.sealed_reason}
    opened = front.desk.open_texts(case, REASON, list(sealed.values()))
    reasons = dict(zip(sealed, opened, strict=True))
    return render_template(
        template,
        **heading,
        page=page,
        history=history,
        moved_names=_moved_names(page),
        facts=(
            FACTS
            | {
                FactKind.LCSPR_DECIDED: "Review commissioned",
                FactKind.LCSPR_PUBLISHED: "Review published",
            }
        )
        if its_cases
        else FACTS,
        its_cases=its_cases,
        reasons=reasons,
        reads_typed=is_case_staff(case),
        recorders=names,
        managers=[names[one] for one in managers],
        seats=[(seat.called, names[person]) for person, seat in seats],
        back=f"/cases/{case}",
    )


def _moved_names(page: CasePage) -> dict[str, str]:
    """What each moved date was for: the clock, and the agency where it is one's return."""
    agencies = {f"{one.request.id}.{ClockCode.C6}": one.agency for one in page.requests}
    national = any(one.kind is FactKind.NATIONAL_REVIEW for one in page.facts)
    own = {ClockCode.C10: NATIONAL_PUBLICATION} if national else {}
    return {
        one.id: own.get(ClockCode(one.code), ClockCode(one.code).called)
        + (f", {agencies[one.clock]}" if one.clock in agencies else "")
        for one in page.moved
    }
