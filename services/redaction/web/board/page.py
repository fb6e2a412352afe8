"""The page "Redaction and sharing": a case's returns, its documents, and who has access to them.

Everybody who may see the case may open it. Each part asks the policy for its own action.
"""

import math
from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import asdict, fields
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for

from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import UNDER_REVIEW, CaseRegister, Review
from services.redaction.handlers.approving.board import allocation
from services.redaction.handlers.approving.board.listing import (
    CHOSEN,
    LACKING,
    NOBODY,
    NOT_CHOSEN,
    Board,
    BoardFilter,
    Row,
    load_board,
)
from services.redaction.handlers.approving.board.work_queue import STAGE_OF, Stage, Work
from services.redaction.handlers.approving.passages.unasked_copies import list_unasked_copies
from services.redaction.handlers.documents.papers.own_papers import is_paper
from services.redaction.web import queue_page
from services.redaction.web.case_table.waiting import has_rows_waiting
from services.redaction.web.desk import Desk
from services.redaction.web.held_back import explain_held_back
from services.redaction.web.named import audience_named, documents_named
from services.redaction.web.other_services import NOT_CONNECTED, OtherServices, load_part
from services.redaction.web.recipients.reviewer_names import list_name_links
from shared.domain.access.policy import Action, Role, Target
from shared.domain.copies.audience import Audience, name_audiences
from shared.domain.document_names import sender_of
from shared.domain.errors import Conflict, Invalid
from shared.ports.page_facts import Returns
from shared.ports.queue_names import QueueNames
from shared.web.access.guard import get_case_target, guarded, identity, may
from shared.web.pages.forms import Form
from shared.web.pages.paging import page_number, pagination

# A row with its links and five recipients is 2 kB, and a page should stay under 100 kB.
ROWS_AT_ONCE = 25
_ROLES: dict[str, str] = {
    Role.REDACTION_OFFICER: "Officer",
    Role.REDACTION_APPROVER: "Second reader",
}
_BY_RECIPIENT = {CHOSEN: "chosen", LACKING: "chosen, not shared yet", NOT_CHOSEN: "not chosen"}


def add(
    pages: Blueprint, desk: Desk, find_names: QueueNames, others: OtherServices = NOT_CONNECTED
) -> None:
    """The page and its form. The form's address holds the filter, to come back to."""

    def find_case(args: Mapping[str, Any]) -> Target:
        """An auditor may see any case, so one that does not exist must be refused here."""
        with desk.units() as uow:
            return Target(case=uow.get(CaseRegister, args["case"]).id)

    @pages.get("/cases/<case>/board")
    @guarded(Action.CASE_SEE, find_case)
    def board_page(case: str) -> str:
        return _render(desk, case, find_names, others, {})

    @pages.post("/cases/<case>/board")
    @guarded(Action.REDACTION_ALLOCATE, get_case_target)
    def allocate(case: str) -> Any:
        sent = request.form
        is_all = sent.get("which") == "shown"
        documents = sent.get("shown", "").split() if is_all else sent.getlist("document")
        if errors := _check_form(documents):
            return _render(desk, case, find_names, others, errors), 422
        try:
            if sent["do"] == "assign":
                _assign(desk, case, documents)
            elif question := _choose(desk, case, documents, give=sent["do"] == "give"):
                return question
        except (Invalid, Conflict) as error:
            status = 409 if isinstance(error, Conflict) else 422
            return _render(desk, case, find_names, others, {"": error.message}), status
        return redirect(_make_address(case, page=page_number()), 303)


def _check_form(documents: Sequence[str]) -> dict[str, str]:
    action, errors = request.form.get("do"), {}
    if not documents:
        errors["which"] = "Tick at least one document, or choose all that the list shows"
    if action == "assign" and not request.form.get("to"):
        errors["to"] = "Choose who to assign the documents to"
    elif action in {"give", "remove"} and not request.form.getlist("audience"):
        errors["audience"] = "Choose at least one recipient"
    elif action not in {"assign", "give", "remove"}:
        errors[""] = "Press one of the buttons under the list"
    return errors


def _count_documents(documents: Sequence[str]) -> str:
    count = len(set(documents))
    return f"{count} {'document' if count == 1 else 'documents'}"


def _assign(desk: Desk, case: str, documents: Sequence[str]) -> None:
    to = "" if request.form["to"] == NOBODY else request.form["to"]
    with desk.units() as uow:
        allocation.assign_work(
            case, documents, to, person=identity().actor, uow=uow, vault=desk.vault
        )
        uow.commit()
    done = "assigned" if to else "unassigned"
    flash(f"You have {done} {_count_documents(documents)}.", "success")


def _choose(desk: Desk, case: str, documents: Sequence[str], *, give: bool) -> str | None:
    """Save the choice, or return the page that asks first because copies would be withdrawn."""
    audiences = [str(Audience.parse(one)) for one in request.form.getlist("audience")]
    with desk.units() as uow:
        held = [] if give else allocation.list_copies_held(case, documents, audiences, uow)
        twins = [] if give else allocation.list_twin_copies(case, documents, audiences, uow)
        copies = {f"{one.document} {one.audience}" for one in held}
        is_agreed = copies <= set(request.form.get("agreed", "").split(","))
        if is_agreed:
            chosen = allocation.choose_recipients(
                case, documents, audiences, give=give, person=identity().actor, uow=uow,
                vault=desk.vault,
            )  # fmt: skip
            uow.commit()
    called = documents_named(desk, case)
    also = ", ".join(sorted({called[one.document] for one in twins}))
    warning = also and f"They can still read the same pages in {also}. Remove them from that too."
    if not is_agreed:
        readers = defaultdict(set)
        for one in held:
            readers[called[one.document]].add(one.audience)
        return render_template(
            "redaction/board_withdraw.html",
            rows=sorted((name, name_audiences(sorted(whom))) for name, whom in readers.items()),
            copies=sorted(copies),
            warning=warning,
            documents=documents,
            audiences=audiences,
            here=_make_address(case, page=page_number()),
        )
    verb = "chosen" if give else "not chosen"
    said = [f"{_count_documents(documents)}: {verb} for {name_audiences(audiences)}."]
    if warning:
        said.append(warning)
    if chosen.skipped:
        said.append(
            f"{_count_documents(chosen.skipped)} cannot be shared with some of these recipients."
        )
    if chosen.for_later:
        later = name_audiences(chosen.for_later)
        said.append(f"For {later}, this also applies to agencies' documents that arrive later.")
    flash(" ".join(said), "success")
    return None


def _read_filter() -> BoardFilter:
    asked = {one.name: request.args.get(one.name, "").strip() for one in fields(BoardFilter)}
    return BoardFilter(**asked)


def _make_address(case: str, page: int = 1) -> str:
    asked: dict[str, Any] = {key: one for key, one in asdict(_read_filter()).items() if one}
    return url_for("redaction.board_page", case=case, page=page if page > 1 else None, **asked)


def _render(
    desk: Desk, case: str, find_names: QueueNames, others: OtherServices, errors: Mapping[str, str]
) -> str:
    target = Target(case=case)
    with desk.units() as uow:
        record = uow.get(CaseRegister, case)
    returns = load_part(others.find_returns, case)
    is_destroyed = returns is not None and returns.is_destroyed
    manages_access = may(Action.RELEASE_MANAGE, target)
    shows_redaction = may(Action.REGISTER_SEE, target) and record.is_converted and not is_destroyed
    if shows_redaction:
        documents = _describe_redaction(desk, case, find_names, returns, errors)
    else:
        documents = _list_received(case, returns)
    return render_template(
        "redaction/board.html",
        record=record,
        returns=returns,
        access=load_part(others.list_access, case) if manages_access else None,
        name_links=list_name_links(desk, case, returns) if record.is_converted else [],
        shows_redaction=shows_redaction,
        manages=may(Action.CASE_MANAGE, target),
        manages_access=manages_access,
        manages_requests=may(Action.REQUEST_ISSUE, target) and not is_destroyed,
        reads_returns=may(Action.RETURN_READ, target),
        sees_escalations=may(Action.DECISION_SEE, target),
        sees_openings=may(Action.SEEN_SEE, target),
        audience_named=audience_named,
        errors=errors,
        **documents,
    )


def _list_received(case: str, returns: Returns | None) -> dict[str, Any]:
    """Return one page of the plain list, for those who may not see the redaction work."""
    documents = returns.documents if returns else ()
    number, pages = _choose_page(len(documents))
    address = url_for("redaction.board_page", case=case)
    return {
        "documents": documents[(number - 1) * ROWS_AT_ONCE : number * ROWS_AT_ONCE],
        "ways": pagination(address, number, pages) if pages > 1 else None,
    }


def _choose_page(rows: int) -> tuple[int, int]:
    """Return the number of the page to show, and how many pages there are."""
    pages = max(1, math.ceil(rows / ROWS_AT_ONCE))
    return min(max(page_number(), 1), pages), pages


def _describe_redaction(
    desk: Desk,
    case: str,
    find_names: QueueNames,
    returns: Returns | None,
    errors: Mapping[str, str],
) -> dict[str, Any]:
    """Return the context of the totals, the table of documents by recipient, and its form."""
    me, role, asked = identity().actor, queue_page.find_role(case), _read_filter()
    board = load_board(case, desk.units, desk.vault, with_typed=bool(role))
    work = [one.work for one in board.rows]
    summary = queue_page.summarise_case(desk, case, work)
    names = find_names(case, with_files=True)
    rows = [one for one in board.rows if asked.matches(one, names)]
    rows.sort(key=lambda one: _rank(one, me, role))
    number, pages = _choose_page(len(rows))
    manages = may(Action.CASE_MANAGE, Target(case=case))
    following = queue_page.choose_next(desk, work, role)
    return {
        "case": summary,
        "is_search_late": summary.search and summary.search.is_late(desk.clock.now()),
        "role": role,
        "table_waits": bool(role) and has_rows_waiting(desk, case, board, following),
        "following": _link_next(desk, following, work, role),
        "behind": board.has_documents_behind,
        "unasked": _count_unasked(desk, case) if manages else 0,
        "board": board,
        "rows": rows[(number - 1) * ROWS_AT_ONCE : number * ROWS_AT_ONCE],
        "received": {document.id: document for document in returns.documents} if returns else {},
        "matching": len(rows),
        "shown": [row.id for row in rows if row.work.stage is not Stage.CLOSED],
        "ways": pagination(_make_address(case), number, pages) if pages > 1 else None,
        "here": _make_address(case, number),
        "asked": Form(typed=asdict(asked)),
        "is_filtered": asked != BoardFilter(),
        "names": names,
        **_list_choices(board, me),
        **_add_up(board),
        "stages": queue_page.STAGES,
        "describe_state": queue_page.describe_state,
        "refusal": explain_held_back,
        "ticked": request.form.getlist("document"),
        "form": Form(
            typed={**request.form.to_dict(), "audience": request.form.getlist("audience")},
            errors=errors,
        ),
    }


def _link_next(desk: Desk, document: str | None, work: Sequence[Work], role: str) -> str:
    """Return the address at which the present person goes on, or nothing if nothing waits."""
    if document is None:
        return ""
    with desk.units() as uow:
        review = uow.get(Review, document)
        if review.state in UNDER_REVIEW and is_paper(review, uow):
            return url_for("paper_check.show", document=document)
    if role == Role.REDACTION_APPROVER:
        return url_for("redaction.approval_page", document=document)
    [relatives] = (found.awaiting_choice for found in work if found.review.id == document)
    if relatives:
        return url_for("redaction.choose_passages", document=document, audience=relatives[0])
    return url_for("redaction.document_page", document=document)


def _count_unasked(desk: Desk, case: str) -> int:
    with desk.units() as uow:
        return len(list_unasked_copies(case, uow))


def _rank(row: Row, me: str, role: str) -> tuple[bool, bool, bool, int]:
    """First what the person can do now, and of that what is theirs or came back."""
    work = row.work
    is_mine = work.waits_for(me, role) or work.shows_late_name
    return not is_mine, work.given_to != me, not work.sent_back, list(Stage).index(work.stage)


def _list_choices(board: Board, me: str) -> dict[str, Any]:
    """What colleagues and agencies are called without the front desk, and recipient filters."""
    numbers: Counter[str] = Counter()
    people = {}
    for person, role in board.staff.items():
        numbers[role] += 1
        people[person] = "You" if person == me else f"{_ROLES[role]} {numbers[role]}"
    agencies: dict[str, str] = {}
    for row in (one for one in board.rows if one.work.review.agency):
        agency, first = row.work.review.agency, row.title.reference or row.called
        kind = f"{sender_of(row.title.purpose)}: sender of {first}"
        agencies.setdefault(agency, "Safeguarding partnership" if agency == PARTNERSHIP else kind)
    by_recipient = [
        (f"{how}:{whom}", f"{audience_named(whom)}: {words}")
        for whom in board.audiences
        for how, words in _BY_RECIPIENT.items()
    ]
    return {"people": people, "roles": _ROLES, "agencies": agencies, "by_recipient": by_recipient}


def _add_up(board: Board) -> dict[str, Any]:
    """Pages by stage, what the officers have left, documents by recipient and by colleague."""
    pages: Counter[Stage] = Counter()
    left: Counter[str] = Counter()
    chosen: Counter[str] = Counter()
    released: Counter[str] = Counter()
    loads: Counter[str] = Counter()
    for row in (one for one in board.rows if one.work.stage is not Stage.CLOSED):
        work, done = row.work, row.progress
        pages[work.stage] += done.pages
        chosen.update(work.copies.wanted)
        released.update(work.copies.released)
        if work.waits_for_officer:
            left.update(marks=done.marks - done.decided, pages=done.pages - done.seen)
        if work.stage in {*STAGE_OF.values(), Stage.PASSAGES}:
            loads[work.given_to] += 1
    return {"pages": pages, "left": left, "chosen": chosen, "released": released, "loads": loads}
