"""Guests for programs: links for a relative or to one request, codes to read out, stopping."""

from typing import Any

from marshmallow import RAISE, Schema, fields

from services.intake.domain.requests.asking import AgencyRequest
from services.intake.front import Front, actor
from services.intake.handlers.requests.recipients import send_link
from services.intake.people.handlers import guest_codes, guest_links
from services.intake.people.handlers.guest_links import Details, MadeLink
from services.intake.people.pages.guests import address_of, case_of_guest
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


class GuestSchema(Schema):
    """Who is to come in. Without ``email`` they get no emails, without ``mobile`` no texts."""

    class Meta:
        """Nothing else is taken."""

        unknown = RAISE

    name = fields.String(required=True)
    email = fields.String(load_default="")
    mobile = fields.String(load_default="")


class RelativeSchema(GuestSchema):
    """A guest who reads what is released for one ``label`` of the register."""

    label = fields.String(required=True)


class GuestLinkSchema(Schema):
    """A guest's link; it is given only this once."""

    guest = fields.String(required=True)
    link = fields.String(required=True)
    expires_at = fields.DateTime(required=True)


class GuestCodeSchema(Schema):
    """A one-time code to read out."""

    code = fields.String(required=True)


def add(api: Any, front: Front) -> None:
    """The manager's routes."""
    desk, known = front.people, case_of_guest(front.people)

    @api.route("/cases/<case>/guests", methods=["POST"])
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    @api.arguments(RelativeSchema)
    @api.response(201, GuestLinkSchema)
    def invite_relative(sent: dict[str, str], case: str) -> dict[str, Any]:
        """Make a link for a relative."""
        who = Details(sent["name"], sent["email"], sent["mobile"])
        with front.units() as uow:
            made = guest_links.for_relative(
                case, sent["label"], who, by=actor(), uow=uow, desk=desk
            )
            uow.commit()
        return _shown(made)

    @api.route("/requests/<request_id>/link", methods=["POST"])
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    @api.arguments(GuestSchema)
    @api.response(201, GuestLinkSchema)
    def invite_officer(sent: dict[str, str], request_id: str) -> dict[str, Any]:
        """Make a link to one request."""
        with front.units() as uow:
            asked = uow.get(AgencyRequest, request_id)
            made = send_link(
                asked, Details(**sent), by=actor(), uow=uow, desk=front.desk, people=desk
            )
            uow.commit()
        return _shown(made)

    @api.route("/cases/<case>/guests/<guest>/code", methods=["POST"])
    @guarded(Action.CASE_MANAGE, target=known)
    @api.response(201, GuestCodeSchema)
    def make_guest_code(case: str, guest: str) -> dict[str, str]:  # noqa: ARG001 - for the guard
        """Make a code to read out; any earlier one ends."""
        with front.units() as uow:
            code = guest_codes.read_out(guest, by=actor(), uow=uow, desk=desk)
            uow.commit()
        return {"code": code}

    @api.route("/cases/<case>/guests/<guest>", methods=["DELETE"])
    @guarded(Action.CASE_MANAGE, target=known)
    @api.response(204)
    def revoke_guest(case: str, guest: str) -> None:  # noqa: ARG001 - for the guard
        """Stop a link and end its sessions; a second time changes nothing."""
        with front.units() as uow:
            guest_links.revoke(guest, by=actor(), uow=uow, desk=desk)
            uow.commit()


def _shown(made: MadeLink) -> dict[str, Any]:
    return {"guest": made.guest.id, "link": address_of(made), "expires_at": made.guest.expires_at}
