"""The second reader's questions as ``static/approval/questions.js`` shows them, one at a time."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask import url_for

from services.redaction.domain.second_reading.residual import RiskKind
from services.redaction.domain.withholding.withheld import REASONS
from services.redaction.handlers.approving.questions.clearance import Clearance
from services.redaction.web.second_reading import release
from services.redaction.web.second_reading.release import ShownRisk
from shared.web.pages.layout import uk_time

_LONGEST = 600  # characters shown of what a sender hid
_WITHHOLDINGS = [(key, REASONS[key]) for key in ("third-party", "disclosure", "informant")]
_CHOICES = {
    "stand": {"answers": release.ANSWERS[1:], "withholdings": []},
    "passage": {"answers": release.ANSWERS[1:], "withholdings": _WITHHOLDINGS},
    "requester": {"answers": release.DISCLOSURES, "withholdings": _WITHHOLDINGS[:1]},
    "repeat": {"answers": release.CONFIRMATIONS, "withholdings": []},
    "page": {"answers": release.PAGE_ANSWERS, "withholdings": []},
}
"""The answers that have a key, by type of card."""


def describe_cards(
    looked: Clearance, shown: Sequence[ShownRisk], called: Mapping[str, str]
) -> dict[str, Any]:
    """Every question of a document, and its pages that are new."""
    groups = {one.risk.id: key for key, its in release.group_risks(looked).items() for one in its}
    return {
        "unseen": looked.unseen,
        "choices": _CHOICES,
        "questions": [
            _describe_card(looked.document, one, groups.get(one.asked.risk.id, ""), called)
            for one in shown
        ],
    }


def _describe_card(
    document: str, one: ShownRisk, group: str, called: Mapping[str, str]
) -> dict[str, Any]:
    asked, risk = one.asked, one.asked.risk
    most = _LONGEST if risk.kind is RiskKind.HIDDEN_BY_SENDER else None
    card = {
        "id": risk.id,
        "item": risk.item,
        "type": "requester" if group else _choose_type(one),
        "group": group,
        "title": one.title,
        "source": risk.source,
        "file": one.file,
        "page": risk.page,
        "places": asked.new_places or risk.places,
        "more": one.more,
        "readings": [
            (whom, [(before, words[:most], after) for _, (before, words, after) in places])
            for whom, places in one.readings
        ],
        "whom": list(zip(asked.open_for or asked.audiences, one.audiences, strict=True)),
        "open": bool(asked.open_for),
        "sameAs": asked.same_as,
        "given": [
            {
                "reason": given.answer.answer,
                "note": given.note,
                "whom": given.whom,
                "by": given.answer.answered_by,
                "at": uk_time(given.answer.answered_at),
                "from": called.get(given.answer.carried_from or "", ""),
            }
            for given in one.given
        ],
    }
    if risk.page:
        page: dict[str, Any] = {"document": document, "item": risk.item, "page": risk.page}
        copy = url_for("redaction.preview_picture", **page, audience=risk.shown_as)
        card["pictures"] = [
            (url_for("workbench_api.page_picture", **page), "The original"),
            (copy, f"As {one.shown_as} will get it"),
        ]
    return card


def _choose_type(one: ShownRisk) -> str:
    if one.asked.risk.page:
        return "page"
    if one.asked.risk.kind is RiskKind.WITHHELD_ELSEWHERE:
        return "repeat"
    return "passage" if release.is_passage(one) else "stand"
