"""The files of a notice, for a manager who must send it another way."""

from flask import Blueprint, Response

from services.notification.domain.records import Notice
from services.notification.handlers.notices import attachments_of
from services.notification.web.case_pack import File
from services.notification.web.desk import Desk
from services.notification.web.pack_pages import saved
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.ports.vault import Actor
from shared.web.access.guard import guarded, identity


def add(pages: Blueprint, desk: Desk) -> None:
    """The route; it gives out nothing that would not be attached today."""

    @pages.get("/<delivery>/files/<int:number>")
    @guarded(Action.CASE_MANAGE, lambda args: desk.delivery_target(args["delivery"]), file=True)
    def notice_file(delivery: str, number: int) -> Response:
        with desk.units() as uow:
            notice = uow.get(Notice, delivery)
        if not 1 <= number <= len(notice.editions):
            raise Invalid("file-missing", "This notice has no such file.")
        actor = Actor(identity().actor, "see-notice")
        file = attachments_of(notice, desk.units, desk.vault, actor)[number - 1]
        return saved(File(file.name, iter([file.data]), len(file.data)))
