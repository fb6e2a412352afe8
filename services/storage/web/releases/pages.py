"""A manager's pages for a release: removing access, its last day, and who can download."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as Redirect

from services.storage.domain.records import CaseFact, ReleaseState
from services.storage.domain.releases import EMERGENCY, MANAGER_REASONS
from services.storage.handlers.releases import download_rules
from services.storage.web.desk import Desk
from services.storage.web.reader.reviewer_names import list_looks
from services.storage.web.schemas import (
    DownloadsSchema,
    LastDayForm,
    RecallSchema,
)
from services.storage.web.words import (
    REASONS,
)
from shared.domain.access.policy import Action, Target
from shared.domain.calendar import end_of_day
from shared.domain.errors import Invalid
from shared.web.access.guard import get_case_target, guarded, identity, may
from shared.web.pages.forms import Form, read_form
from shared.web.pages.layout import format_count


def add(pages: Blueprint, desk: Desk) -> None:
    """Add a release's page, and the forms that change its access, to the blueprint."""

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


def add_download_rules(pages: Blueprint, desk: Desk) -> None:
    """Add the forms that allow or stop downloading, for one release or a whole case."""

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
