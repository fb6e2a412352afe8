"""The page Correspondence: what was sent, for all of a person's cases or for one."""

from dataclasses import dataclass, replace

from flask import Blueprint, render_template, request

from services.notification.domain.failure_reasons import reason_of
from services.notification.domain.records import CaseFact
from services.notification.domain.templates import subject_of
from services.notification.web.desk import Desk
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Unavailable
from shared.domain.organisations.bodies import NOTICE_REASONS, SITE
from shared.observe.log import logger
from shared.ports.mailings import ShownMailing
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.web.access.guard import get_case_target, guarded, identity, may


@dataclass(frozen=True, slots=True)
class _Notices:
    """A case's notices to national bodies, newest first, or in ``problem`` why none are shown."""

    mailings: list[ShownMailing]
    problem: str = ""


def add(pages: Blueprint, desk: Desk) -> None:
    """Add the page at its two addresses."""

    @pages.get("/")
    @guarded(Action.OWN_ACCOUNT)
    def index() -> str:
        return _render(desk, "", None)

    @pages.get("/cases/<case>")
    @guarded(Action.DECISION_SEE, get_case_target)
    def case_correspondence(case: str) -> str:
        return _render(desk, case, _ask_for_notices(desk, case))


def _ask_for_notices(desk: Desk, case: str) -> _Notices:
    site = request.host_url.rstrip("/")
    try:
        with ignore_destroyed_key():
            mailings = desk.read_mailings(case, identity().actor)
            shown = [replace(notice, text=notice.text.replace(SITE, site)) for notice in mailings]
            return _Notices(shown[::-1])
    except Unavailable as error:
        logger().warning("notices-not-had", reason=error.code)
        return _Notices(
            [],
            "The notices cannot be shown now, because a part of Lockgate is not answering. "
            "Try again in a few minutes. If this goes on, tell an administrator.",
        )
    return _Notices([], "The notices cannot be shown, because the case's records were destroyed.")


def _render(desk: Desk, case: str, notices: _Notices | None) -> str:
    deliveries = desk.deliveries(case)
    mailings = notices.mailings if notices else []
    in_notices = {addressee.delivery for mailing in mailings for addressee in mailing.addressees}
    waiting = [
        (pack, awaited) for pack, awaited in desk.waiting_packs() if not case or pack.case == case
    ]
    with desk.units() as uow:
        known = uow.find(CaseFact, id=case)
    return render_template(
        "deliveries/index.html",
        case=case,
        reference=known[0].reference if known else "",
        notices=notices,
        notice_reasons=NOTICE_REASONS,
        attempts={delivery.id: delivery for delivery in deliveries},
        deliveries=[delivery for delivery in deliveries if delivery.id not in in_notices],
        sees_deliveries=not case or may(Action.DELIVERY_SEE, Target(case=case)),
        manages=bool(case) and may(Action.CASE_MANAGE, Target(case=case)),
        references=desk.references(deliveries),
        recipients=desk.recipients(deliveries),
        corrects=may(Action.PEOPLE_MANAGE),
        sees_pack=lambda of_case: may(Action.DECISION_SEE, Target(case=of_case)),
        rehearsed=desk.rehearsed(deliveries),
        waiting=waiting,
        subject_of=subject_of,
        reason_of=reason_of,
        back=f"/cases/{case}" if case else "",
    )
