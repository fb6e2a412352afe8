"""The API for what the manager reads before she publishes: a copy, and how it was changed."""

from typing import Any

from marshmallow import Schema, fields

from services.redaction.web.desk import Desk
from services.redaction.web.papers.wording import describe_public_changes
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


class PreviewReceiptSchema(Schema):
    """The receipt that came with the preview of the copy."""

    receipt = fields.String(load_default="")


class PublicChangeSchema(Schema):
    """The author's ``words``, in their sentence as it was ``written`` and as it is ``published``.

    Only the copy itself has the latter if the decisions have changed since it was approved.
    """

    words = fields.String()
    written = fields.String()
    published = fields.String(allow_none=True)


class PublicChangesSchema(Schema):
    """The words of each page, and the ``receipt`` with which this copy can be published.

    ``changes`` is null if the caller may not read the author's words.
    """

    pages = fields.List(fields.String())
    changes = fields.List(fields.Nested(PublicChangeSchema), allow_none=True)
    dropped = fields.List(fields.String(), metadata={"description": "Parts that the copy lacks."})
    receipt = fields.String()


def add(api: Any, desk: Desk) -> None:
    """Add the one route to the blueprint."""

    @api.get("/documents/<document>/public-changes")
    @guarded(Action.CASE_MANAGE, desk.find_target)
    @api.arguments(PreviewReceiptSchema, location="query")
    @api.response(200, PublicChangesSchema)
    def see_public_changes(asked: dict[str, str], document: str) -> dict[str, Any]:
        """How the public's copy that the manager has previewed differs from what was written."""
        shown = describe_public_changes(desk, document, asked["receipt"])
        changes = None
        if shown.rows is not None:
            changes = [_describe_change(*row) for row in shown.rows]
        return {
            "pages": [page.text for page in shown.copy_pages],
            "changes": changes,
            "dropped": shown.dropped,
            "receipt": shown.receipt,
        }


def _describe_change(
    written: tuple[str, str, str], published: tuple[str, str, str] | None = None
) -> dict[str, str | None]:
    _before, words, _after = written
    return {
        "words": words,
        "written": "".join(written),
        "published": "".join(published) if published else None,
    }
