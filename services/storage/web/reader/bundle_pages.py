"""A recipient's list of what was shared with her, and the links that download it."""

from functools import partial

from flask import Blueprint, Response, render_template

from services.storage.domain.records import Release
from services.storage.domain.releases import BY_OFFICE
from services.storage.handlers.reader.reading import ReleaseView
from services.storage.handlers.releases import corrections
from services.storage.web.desk import Desk
from services.storage.web.downloads.streaming import send
from shared.domain.access.policy import Action
from shared.records.chronologies import chronologies_in
from shared.web.access.guard import guarded, identity, subject


def add(pages: Blueprint, desk: Desk) -> None:
    """Add the list and the downloads to the blueprint."""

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
