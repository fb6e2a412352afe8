"""The first screen: cases, what is due, who is late, what is next. And opening a case."""

from typing import Any

from flask import Blueprint, redirect, render_template, request

from services.intake.domain.case_records import MAX_LINE
from services.intake.domain.cases import Guidance
from services.intake.front import Front, actor
from services.intake.pages.review.overview import own_cases
from services.intake.pages.times import PARTS, TypedWrongError, typed_day_or_instant
from services.intake.review.handlers.overview import board
from services.intake.review.handlers.start import cases
from services.intake.views.case_list import FILTERS, open_case_list
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.domain.ids import new_id
from shared.web.access.guard import guarded, may
from shared.web.pages.forms import Form
from shared.web.pages.paging import page_number, pagination

_FROM_SENT = "The rapid review counts from the day the notification was sent"
_FROM_AWARE = "The rapid review counts from the day the local authority became aware"
_NO_CASE = "No case has this reference; check it against your letter, for example CSPR-2026-0001"
_TOO_LONG = f"Shorten the search to {MAX_LINE} characters or fewer"
_KEY = "idempotency_key"
GUIDANCE = (
    (Guidance.WT2026.value, "Working Together 2026", _FROM_SENT),
    (Guidance.WT2023.value, "Working Together 2023", _FROM_SENT),
    (Guidance.WT2018.value, "Working Together 2018", _FROM_AWARE),
)


def add(pages: Blueprint, front: Front) -> None:
    """The board's routes."""
    first = board.FirstPage(front.units, front.desk, front.cache)

    @pages.get("/cases")
    @guarded(Action.OWN_ACCOUNT)
    def the_board() -> str:
        return _board(front, first, Form()) if may(Action.BOARD_SEE) else own_cases.page(front)

    _add_search(pages, front, first)

    # Emails that releases up to 0.7.0 sent about deliveries link here.
    @pages.get("/board")
    @guarded(Action.BOARD_SEE)
    def board_address() -> Any:
        return redirect("/cases", 303)

    @pages.get("/cases/new")
    @guarded(Action.CASE_OPEN)
    def new_case() -> str:
        return _form(Form(typed={"guidance": Guidance.WT2026.value, _KEY: new_id("key")}))

    @pages.post("/cases/new")
    @guarded(Action.CASE_OPEN)
    def open_case() -> Any:
        typed = {_KEY: new_id("key"), **request.form.to_dict()}
        try:
            boxes = [typed.get(f"aware-{part}", "").strip() for part in (*PARTS, "time")]
            aware_at = typed_day_or_instant(typed, "aware") if any(boxes) else None
            guidance = Guidance(typed.get("guidance", ""))
            with front.units() as uow:
                case = cases.open_case(
                    guidance,
                    idempotency_key=typed[_KEY],
                    by=actor(),
                    uow=uow,
                    desk=front.desk,
                    aware_at=aware_at,
                    reason=typed.get("reason", ""),
                )
                uow.commit()
        except TypedWrongError as error:
            return _form(Form({}, typed, {"aware": str(error)})), 422
        except ValueError:
            return _form(Form({}, typed, {"guidance": "Choose the guidance"})), 422
        except Invalid as error:
            field = "reason" if error.code == "reason-required" else "aware"
            return _form(Form({}, typed, {field: error.message})), 422
        return redirect(f"/cases/{case.id}", 303)


def _add_search(pages: Blueprint, front: Front, first: board.FirstPage) -> None:
    @pages.post("/cases/find")
    @guarded(Action.BOARD_SEE)
    def search_cases() -> str | tuple[str, int]:
        """A POST, because the words may be a name, and addresses are kept in histories and logs."""
        words = request.form.get("words", "").strip()
        if len(words) > MAX_LINE:
            return _board(front, first, Form({}, {"words": words}, {"words": _TOO_LONG})), 422
        return _board(front, first, Form(), words)

    @pages.get("/cases/find")
    @guarded(Action.BOARD_SEE)
    def find_case() -> Any:
        typed = request.args.get("reference", "")
        with front.units() as uow:
            found = board.case_called(typed, uow=uow)
        if found is None:
            form = Form({}, {"words": typed}, {"words": _NO_CASE})
            return _board(front, first, form), 404
        return redirect(f"/cases/{found.id}", 303)


def _board(front: Front, first: board.FirstPage, form: Form, words: str = "") -> str:
    number, show = page_number(), request.args.get("show", "")
    show = show if show in FILTERS else ""
    query = f"?show={show}" if show else ""
    page = None if show or words or number > 1 else first.read()
    with open_case_list(front) as listed:
        if show or words:
            page = listed.load_page(listed.find_cases(show, words), number)
        page = page or board.board(uow=listed.uow, desk=front.desk, page=number)
        titles = listed.load_titles(row.case for row in page.rows)
    return render_template(
        "review/board.html",
        page=page,
        titles=titles,
        filters=FILTERS,
        show=show,
        query=query,
        words=words,
        ways=pagination(f"/cases{query}", page.number, page.pages),
        today=front.desk.today(),
        form=Form(typed={"words": words}) if words else form,
        errors=form.errors,
    )


def _form(form: Form) -> str:
    return render_template(
        "review/new_case.html", form=form, errors=form.errors, guidance=GUIDANCE, back="/cases"
    )
