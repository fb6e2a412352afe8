"""The notification service's pages: correspondence, packs for the Panel, dead letters."""

from flask import Blueprint, Response, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as Redirect

from services.notification.handlers.packing import is_kept_back
from services.notification.web import correspondence, notice_files, pack_pages
from services.notification.web.case_pack import PackDesk
from services.notification.web.desk import Desk
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


def blueprint(desk: Desk, packs: PackDesk | None = None) -> Blueprint:
    """Every page of the service."""
    pages = Blueprint("deliveries", __name__, template_folder="../templates")

    correspondence.add(pages, desk)

    @pages.post("/<delivery>/retry")
    @guarded(Action.DELIVERY_RETRY, lambda args: desk.delivery_target(args["delivery"]))
    def retry(delivery: str) -> Redirect:
        desk.retry(delivery)
        flash("Lockgate is trying again now.", "success")
        case = desk.delivery_target(delivery).case
        if request.form.get("from") == "pack":
            return redirect(url_for("deliveries.case_pack", case=case), 303)
        if request.form.get("from") == "case":
            return redirect(url_for("deliveries.case_correspondence", case=case), 303)
        return redirect(url_for("deliveries.index"), 303)

    if packs:
        pack_pages.add(pages, packs)
    _pack_pages(pages, desk, packs.mailbox if packs else "")
    notice_files.add(pages, desk)
    _dead_letter_pages(pages, desk)
    return pages


def _pack_pages(pages: Blueprint, desk: Desk, mailbox: str) -> None:
    @pages.get("/packs")
    @guarded(Action.PACK_COLLECT)
    def packs() -> str:
        every = desk.packs()
        kept_back = {pack.id for pack in every if is_kept_back(pack, desk.units, desk.vault)}
        return render_template(
            "deliveries/packs.html", packs=every, kept_back=kept_back, mailbox=mailbox
        )

    @pages.get("/packs/<pack>/package")
    @guarded(Action.PACK_COLLECT, lambda args: desk.pack_target(args["pack"]), file=True)
    def package(pack: str) -> Response:
        response = Response(desk.package(pack), mimetype="application/octet-stream")
        response.headers["Content-Disposition"] = f'attachment; filename="{pack}.lockgate"'
        return response

    @pages.post("/packs/<pack>/collected")
    @guarded(Action.PACK_COLLECT, lambda args: desk.pack_target(args["pack"]))
    def collected(pack: str) -> Redirect:
        desk.collect(pack)
        flash("Thank you. We have recorded that you have the pack.", "success")
        return redirect(url_for("deliveries.packs"), 303)


def _dead_letter_pages(pages: Blueprint, desk: Desk) -> None:
    @pages.get("/dead-letters")
    @guarded(Action.DEAD_LETTERS_SEE)
    def dead_letters() -> str:
        return render_template("deliveries/dead_letters.html", letters=desk.dead_letters())

    @pages.post("/dead-letters/<queue>/<message>/replay")
    @guarded(
        Action.DEAD_LETTERS_REPLAY,
        lambda args: desk.letter_target(args["queue"], args["message"]),
    )
    def replay(queue: str, message: str) -> Redirect:
        desk.replay(queue, message)
        flash("The message is back on its queue.", "success")
        return redirect(url_for("deliveries.dead_letters"), 303)
