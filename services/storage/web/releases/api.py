"""The API with which a manager recalls or reopens a release, or changes its terms."""

from datetime import datetime
from typing import Any

from services.storage.handlers.reader.reading import ReleaseView
from services.storage.web.desk import Desk
from services.storage.web.schemas import (
    DownloadsSchema,
    ExpirySchema,
    RecallSchema,
    ReleaseSchema,
)
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded, identity


def add(api: Any, desk: Desk) -> None:
    """Add the manager's routes to the blueprint."""

    @api.get("/releases/<release>")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    @api.response(200, ReleaseSchema)
    def see_release(release: str) -> ReleaseView:
        """One release of a case that you manage."""
        return desk.release(release)

    @api.post("/releases/<release>/recall")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    @api.arguments(RecallSchema)
    @api.response(204)
    def recall_release(sent: dict[str, str], release: str) -> None:
        """Stop all reading of a release at once."""
        desk.recall(release, sent["reason"], identity().actor)

    @api.put("/releases/<release>/expiry")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    @api.arguments(ExpirySchema)
    @api.response(204)
    def set_expiry(sent: dict[str, datetime], release: str) -> None:
        """Set when a release ends; one that has ended opens again."""
        desk.change_expiry(release, sent["expires_at"], identity().actor)

    @api.put("/releases/<release>/downloads")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    @api.arguments(DownloadsSchema)
    @api.response(204)
    def set_downloads(sent: dict[str, bool], release: str) -> None:
        """Allow or stop downloading. Reading in the browser goes on."""
        desk.allow_downloads(release, identity().actor, allow=sent["allowed"])

    @api.post("/releases/<release>/reopen")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    @api.arguments(ExpirySchema)
    @api.response(204)
    def reopen_release(sent: dict[str, datetime], release: str) -> None:
        """Open a recalled release again."""
        desk.reopen(release, sent["expires_at"], identity().actor)
