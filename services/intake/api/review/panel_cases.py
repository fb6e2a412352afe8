"""The secretariat's list of the rapid reviews that the Panel has."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.front import Front
from services.intake.review.handlers.panel.panel_cases import panel_cases
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


class PanelCaseSchema(Schema):
    """A case whose pack the Panel has. ``answer`` is empty until there is one."""

    id = fields.String()
    reference = fields.String()
    sent_on = fields.Date()
    answer = fields.String(attribute="exchange.answer")
    open_queries = fields.Integer(attribute="exchange.open_queries")


def add(api: Blueprint, front: Front) -> None:
    """Put the route on the blueprint."""

    @api.get("/panel/cases")
    @guarded(Action.PACK_COLLECT)
    @api.response(200, PanelCaseSchema(many=True))
    def see_panel_cases() -> Any:
        """The cases whose pack the Panel has, those without an answer first."""
        with front.units() as uow:
            return panel_cases(uow)
