"""Storage's pages: a recipient's bundles, a manager's releases, an auditor's log."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import date
from functools import cache, partial
from typing import Any

from flask import Blueprint, Response, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as Redirect

from services.storage.domain.records import CaseFact, Release, ReleaseState
from services.storage.domain.releases import BY_OFFICE, EMERGENCY, MANAGER_REASONS
from services.storage.handlers.reader.reading import ReleaseView
from services.storage.handlers.releases import corrections, download_rules
from services.storage.transparency.publishing import Publisher
from services.storage.web.desk import Desk
from services.storage.web.downloads.contents import ABOUT_LABELS
from services.storage.web.downloads.streaming import download, send
from services.storage.web.reader import pages as reader_pages
from services.storage.web.reader.reading import Reader
from services.storage.web.reader.reviewer_names import list_looks
from services.storage.web.releases.access import describe_status
from services.storage.web.releases.last_day import propose_last_day
from services.storage.web.schemas import (
    DownloadsSchema,
    LastDayForm,
    QuestionSchema,
    RecallSchema,
    to_question,
)
from services.storage.web.words import (
    KINDS,
    LOG_REASONS,
    REASONS,
    WITNESS_STATES,
    audience_called,
    kind_called,
    object_called,
)
from shared.domain.access.policy import Action, Target
from shared.domain.calendar import end_of_day
from shared.domain.errors import Invalid
from shared.domain.purposes import purpose_called
from shared.ports.page_facts import FindReturns, ask_nobody
from shared.records.chronologies import chronologies_in
from shared.web.access.guard import get_case_target, guarded, identity, may, subject
from shared.web.pages.forms import Form, read_form
from shared.web.pages.layout import format_count

SHOWN = 100


def blueprint(
    desk: Desk,
    called: Callable[[str], str] = str,
    publisher: Publisher | None = None,
    find_returns: FindReturns = ask_nobody,
) -> Blueprint:
    """Every page of the service; ``called`` names people, ``publisher`` knows the witnesses.

    ``find_returns`` asks intake when a case's report is due.
    """
    pages = Blueprint("library", __name__, template_folder="templates")
    pages.app_context_processor(lambda: {"person_called": cache(called)})  # asked once a page
    pages.add_app_template_filter(audience_called)
    pages.add_app_template_filter(describe_status)
    pages.add_app_template_filter(kind_called)
    pages.add_app_template_filter(object_called)
    pages.add_app_template_filter(purpose_called)
    pages.add_app_template_global(lambda: ABOUT_LABELS, "about_labels")
    pages.add_app_template_global(
        partial(propose_last_day, find_returns, desk.clock), "propose_last_day"
    )
    _bundle_pages(pages, desk)
    reader_pages.add(pages, Reader(desk, called))
    _release_pages(pages, desk)
    _download_pages(pages, desk)
    _log_pages(pages, desk, called, publisher)
    return pages


# --- the recipient ----------------------------------------------------------------------------


def _bundle_pages(pages: Blueprint, desk: Desk) -> None:
    @pages.app_template_global()
    def being_corrected(release: Release) -> int:
        return desk.read(lambda uow: corrections.being_corrected(release.id, uow))

    @pages.app_template_global()
    def has_chronology(view: ReleaseView) -> bool:
        found = desk.read(partial(chronologies_in, {one.document for one in view.items}))
        return any(one.confirmed for one in found.values())

    @pages.get("/")
    @guarded(Action.OWN_BUNDLES)
    def bundles() -> str:
        found = desk.releases_of(identity().actor, subject().bound_to)
        by_office = any(role in BY_OFFICE for role in identity().all_roles)
        return render_template(
            "library/bundles.html", bundles=found, shows=desk.shows, by_office=by_office
        )

    @pages.get("/bundles/<release>/files/<item>")
    @guarded(Action.RELEASE_READ, lambda args: desk.release_target(args["release"]), file=True)
    def file(release: str, item: str) -> Response:
        return send(desk.file(release, item, subject()))

    @pages.get("/bundles/<release>/all")
    @guarded(Action.RELEASE_READ, lambda args: desk.release_target(args["release"]), file=True)
    def everything(release: str) -> Response:
        return send(desk.everything(release, subject(), contents=True))

    @pages.get("/bundles/<release>/all.pdf")
    @guarded(Action.RELEASE_READ, lambda args: desk.release_target(args["release"]), file=True)
    def single_pdf(release: str) -> Response:
        return send(desk.bind(release, subject()))


# --- the manager ------------------------------------------------------------------------------


def _release_pages(pages: Blueprint, desk: Desk) -> None:
    @pages.get("/releases")
    @guarded(Action.OWN_ACCOUNT)
    def releases() -> Redirect:
        return redirect(_choose_access_list(desk), 303)

    @pages.get("/releases/<release>")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    def release_page(release: str) -> str:
        return _manage(desk, release)

    @pages.post("/releases/<release>/recall")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    def recall(release: str) -> Redirect | tuple[str, int]:
        form = read_form(RecallSchema())
        if not form.ok:
            return _manage(desk, release, form.errors, form.typed), 422
        desk.recall(release, form.values["reason"], identity().actor)
        return _done(release, "Access is removed. This person can no longer open the documents.")

    @pages.post("/releases/<release>/recall-now")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    def recall_now(release: str) -> Redirect:
        desk.recall(release, EMERGENCY, identity().actor)
        return _done(release, "Access is removed. This person can no longer open the documents.")

    @pages.post("/releases/<release>/expiry")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    def expiry(release: str) -> Redirect | tuple[str, int]:
        form = read_form(LastDayForm())
        try:
            desk.change_expiry(release, end_of_day(_last_day(form)), identity().actor)
        except Invalid as error:
            return _manage(desk, release, _day_errors(form, error), form.typed), 422
        return _done(release, "The last day of access is changed.")

    @pages.post("/releases/<release>/reopen")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    def reopen(release: str) -> Redirect | tuple[str, int]:
        form = read_form(LastDayForm())
        try:
            desk.reopen(release, end_of_day(_last_day(form)), identity().actor)
        except Invalid as error:
            return _manage(desk, release, _day_errors(form, error), form.typed), 422
        return _done(release, "Access is restored.")


def _download_pages(pages: Blueprint, desk: Desk) -> None:
    @pages.post("/releases/<release>/downloads")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    def downloads(release: str) -> Redirect | tuple[str, int]:
        form = read_form(DownloadsSchema())
        if not form.ok:
            return _manage(desk, release, form.errors), 422
        allow = form.values["allowed"]
        desk.allow_downloads(release, identity().actor, allow=allow)
        return _done(release, "Downloading is allowed." if allow else "Downloading is stopped.")

    @pages.get("/cases/<case>/downloads")
    @guarded(Action.RELEASE_MANAGE, get_case_target)
    def case_downloads(case: str) -> str:
        return render_template(
            "library/downloads.html",
            case=desk.read(lambda uow: uow.get(CaseFact, case)),
            rules=desk.read(lambda uow: download_rules.of_case(case, uow)),
            exceptions=desk.read(lambda uow: download_rules.find_exceptions(case, uow)),
            back=_link_access(case),
        )

    @pages.post("/cases/<case>/downloads")
    @guarded(Action.RELEASE_MANAGE, get_case_target)
    def set_case_downloads(case: str) -> Redirect:
        kinds, actor = set(request.form.getlist("kinds")), identity().actor
        desk.write(
            lambda uow: download_rules.set_for_case(case, kinds, actor, uow=uow, log=desk.log)
        )
        saved = "Your choice of who can download is saved."
        exceptions = desk.read(lambda uow: download_rules.find_exceptions(case, uow))
        if exceptions:
            # The message travels in a cookie, so it is the page that names them.
            people = format_count(len(exceptions), "person", "people")
            flash(f"{saved} It does not apply to {people} with their own setting, named below.")
        else:
            flash(saved, "success")
        return redirect(url_for("library.case_downloads", case=case), 303)


def _choose_access_list(desk: Desk) -> str:
    """Return where a manager goes who asks for the access to her cases without naming one."""
    # The email about a copy that came after somebody's last day leads here, and names no case.
    came_too_late = [
        (item.added_at, view.release.case)
        for view in desk.releases_of_cases(_manages)
        for item in view.items
        if item.added_at >= view.release.expires_at
    ]
    if came_too_late:
        _added_at, case = max(came_too_late)
        return _link_access(case)
    managed = [case.id for case in desk.cases() if _manages(case.id)]
    if len(managed) == 1:
        return _link_access(managed[0])
    return "/cases" if managed else "/"


def _link_access(case: str) -> str:
    """Return the address of "Who has access" on the page "Redaction and sharing"."""
    return f"/redaction/cases/{case}/board#access"


def _manages(case: str) -> bool:
    return may(Action.RELEASE_MANAGE, Target(case=case))


def _manage(
    desk: Desk,
    release: str,
    errors: Mapping[str, str] | None = None,
    typed: Mapping[str, Any] | None = None,
) -> str:
    view = desk.release(release)
    return render_template(
        "library/release.html",
        view=view,
        recalled=view.release.state is ReleaseState.RECALLED,
        looks=list_looks(desk, view.release),
        reasons=REASONS,
        choices=MANAGER_REASONS,
        errors=errors or {},
        typed=typed or {},
        back=_link_access(view.release.case),
    )


def _done(release: str, text: str) -> Redirect:
    flash(text, "success")
    return redirect(url_for("library.release_page", release=release), 303)


def _last_day(form: Form) -> date:
    if not form.ok:
        raise Invalid("release-day", next(iter(form.errors.values())))
    try:
        return date(form.values["year"], form.values["month"], form.values["day"])
    except ValueError as error:
        raise Invalid("release-day", "The last day must be a real date.") from error


def _day_errors(form: Form, error: Invalid) -> Mapping[str, str]:
    return form.errors or {"day": error.message}


# --- the auditor ------------------------------------------------------------------------------


def _log_pages(
    pages: Blueprint, desk: Desk, called: Callable[[str], str], publisher: Publisher | None
) -> None:
    @pages.get("/log")
    @guarded(Action.LOG_SEE)
    def log() -> str | tuple[str, int]:
        form = read_form(QuestionSchema(), request.args)
        found = desk.by_names(to_question(form.values), called) if form.ok else None
        errors = found.errors if found else form.errors
        lines = desk.ask(found.question, SHOWN) if found and not errors else []
        cases = desk.cases()
        page = render_template(
            "library/log.html",
            lines=lines,
            titles=desk.titles(lines),
            people=found.names if found else (),
            cases=cases,
            references={case.id: case.reference for case in cases},
            typed=form.typed,
            errors=errors,
            most=SHOWN,
            kinds=KINDS,
            reasons=LOG_REASONS,
            witnesses=publisher.standings() if publisher else (),
            witness_states=WITNESS_STATES,
        )
        return (page, 422) if errors else page

    @pages.post("/log/export")
    @guarded(Action.LOG_SEE)
    def log_export() -> Response:
        form = read_form(QuestionSchema())
        if not form.ok:
            raise Invalid("log-question", "Check what you searched for, then try again.")
        found = desk.by_names(to_question(form.values), called)
        if found.errors:
            raise Invalid("log-question", next(iter(found.errors.values())))
        lines = desk.export(found.question, identity().actor)
        return download((line.encode() for line in lines), "log.csv")

    @pages.get("/log/checkpoint")
    @guarded(Action.LOG_SEE, file=True)
    def log_checkpoint() -> Response:
        return download([desk.checkpoint().encode()], "checkpoint.txt")
