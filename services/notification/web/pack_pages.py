"""The page of a case's pack, and the one where the Panel fetches a pack with a link and a code."""

from flask import Blueprint, Response, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as Redirect

from services.notification.domain.failure_reasons import reason_of
from services.notification.domain.packs import media_type
from services.notification.web.case_pack import File, PackDesk
from shared.domain.access.one_time_codes import spaced
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Conflict
from shared.web.access.guard import get_case_target, guarded, may
from shared.web.pages.forms import Form

COLLECT = "/collect/"
_WRONG = "This code is wrong, used or out of date. Check it, or ring the partnership for a new one"


def saved(file: File) -> Response:
    """A file as a download."""
    response = Response(file.chunks, mimetype=media_type(file.name))
    response.headers["Content-Disposition"] = f'attachment; filename="{file.name}"'
    if file.size:
        response.content_length = file.size
    return response


def add(pages: Blueprint, packs: PackDesk) -> None:
    """Add the routes."""

    def page(case: str, code: str = "") -> str:
        found = packs.find(case)
        is_paused = bool(found and packs.is_paused(found))
        return render_template(
            "deliveries/pack.html",
            case=case,
            found=found,
            contents=packs.contents(found) if found and not is_paused else [],
            is_paused=is_paused,
            panel=packs.panel,
            mailbox=packs.mailbox,
            manages=may(Action.CASE_MANAGE, Target(case=case)),
            code=spaced(code),
            reason_of=reason_of,
            back=f"/cases/{case}",
        )

    @pages.get("/cases/<case>/pack")
    @guarded(Action.DECISION_SEE, get_case_target)
    def case_pack(case: str) -> str:
        return page(case)

    @pages.get("/cases/<case>/pack/files/<int:number>")
    @guarded(Action.DECISION_SEE, get_case_target, file=True)
    def pack_file(case: str, number: int) -> Response:
        return saved(packs.file(case, number))

    @pages.get("/cases/<case>/pack/download")
    @guarded(Action.CASE_MANAGE, get_case_target, file=True)
    def pack_download(case: str) -> Response:
        return saved(packs.download(case))

    @pages.post("/cases/<case>/pack/code")
    @guarded(Action.CASE_MANAGE, get_case_target)
    def pack_code(case: str) -> str:
        return page(case, packs.make_code(case))

    @pages.post("/cases/<case>/pack/send")
    @guarded(Action.CASE_MANAGE, get_case_target)
    def send_waiting_pack(case: str) -> Redirect:
        packs.send_to_real_panel(case)
        flash("Lockgate is putting the pack together for the Panel.", "success")
        return redirect(url_for("deliveries.case_pack", case=case), 303)

    _link_pages(pages, packs)


def _link_pages(pages: Blueprint, packs: PackDesk) -> None:
    def page(secret: str, error: str = "") -> tuple[str, int]:
        try:
            packs.behind(secret)
        except Conflict as refusal:
            if refusal.code == "paused":
                raise
            return render_template("deliveries/collect.html", stopped=True), 410
        form = Form(errors={"code": error} if error else {})
        shown = render_template("deliveries/collect.html", form=form, errors=form.errors)
        return shown, 422 if error else 200

    @pages.get(f"{COLLECT}<secret>")
    @guarded(Action.PUBLIC)
    def ask_for_code(secret: str) -> tuple[str, int]:
        return page(secret)

    @pages.post(f"{COLLECT}<secret>")
    @guarded(Action.PUBLIC)
    def fetch(secret: str) -> Response | tuple[str, int]:
        untrusted_code = request.form.get("code", "").strip()
        if not untrusted_code:
            return page(secret, "Enter the code")
        file = packs.fetch(secret, untrusted_code)
        return saved(file) if file else page(secret, _WRONG)
