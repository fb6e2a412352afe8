"""Where publication stands, for the case's team; and the published reviews, for anybody."""

from __future__ import annotations

import json
from functools import lru_cache
from typing import Any

from flask import Blueprint, Response, abort, render_template

from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.holds import find_hold
from services.intake.review.handlers.public_reviews import (
    PUBLIC,
    PublicEdition,
    PublicReview,
    content,
    online,
)
from services.intake.review.handlers.publication_state import state_of
from shared.domain.errors import Refused
from shared.domain.policy import Action, Target
from shared.ports.vault import COPY_WITHDRAWN
from shared.restore_holds import HoldKind, find_held
from shared.web.guard import guarded, may
from shared.web.headers import allow_indexing

_FILES_IN_MEMORY = 4


def add(pages: Blueprint, front: Front) -> None:
    """The team's page, and the public's."""

    @pages.get("/cases/<case>/publishing")
    @guarded(Action.REVIEW_SEE, target=front.of_case)
    def publishing(case: str) -> str:
        with front.units() as uow:
            at = Recording(case, actor(), uow, front.desk)
            state, reference = state_of(at), at.reference
            paused = case in find_held(HoldKind.PUBLICATION, uow)
            held = find_hold(case, PUBLIC, uow)
        return render_template(
            "review/publishing.html",
            case=case,
            reference=reference,
            state=state,
            paused=paused,
            held=held,
            takes_down=may(Action.REVIEW_WRITE, Target(case=case)),
            back=f"/cases/{case}/review",
        )

    _add_public(pages, front)


def _add_public(pages: Blueprint, front: Front) -> None:
    def listed() -> list[dict[str, Any]]:
        with front.units() as uow:
            return [_shown(one, front) for one in online(uow)]

    def one(number: str) -> PublicReview:
        with front.units() as uow:
            found = online(uow, number=number) if number.replace("-", "").isdecimal() else []
        if not found and _is_paused(front):  # the same for any number, so that it confirms none
            abort(Response(public_reviews(), 404))
        if not found:
            raise Refused("not-found", "There is nothing here.", hidden=True)
        return found[0]

    @lru_cache(_FILES_IN_MEMORY)
    def checked_bytes(edition: PublicEdition, _minute: str) -> bytes:
        """Each opening is a durable entry on the log, which strangers must not be able to fill."""
        return _read_unless_withdrawn(edition, front)

    @pages.get("/public/reviews")
    @guarded(Action.PUBLIC)
    @allow_indexing
    def public_reviews() -> str:
        return render_template(
            "review/public_reviews.html", reviews=listed(), paused=_is_paused(front)
        )

    @pages.get("/public/reviews.json")
    @guarded(Action.PUBLIC)
    @allow_indexing
    def public_reviews_json() -> Response:
        return Response(json.dumps({"reviews": listed()}, default=str), mimetype="application/json")

    @pages.get("/public/reviews/<number>")
    @guarded(Action.PUBLIC)
    @allow_indexing
    def public_review(number: str) -> str:
        review = _shown(one(number), front)
        return render_template("review/public_review.html", review=review, back="/public/reviews")

    @pages.get("/public/reviews/<number>/download")
    @guarded(Action.PUBLIC)
    @allow_indexing
    def public_download(number: str) -> Response:
        found = one(number)
        data = checked_bytes(found.edition, f"{front.desk.clock.now():%F %R}")
        name = f'attachment; filename="review-{found.publication.number}.pdf"'
        return Response(data, mimetype="application/pdf", headers={"Content-Disposition": name})


def _read_unless_withdrawn(edition: PublicEdition, front: Front) -> bytes:
    try:
        return content(edition, front.desk.vault)
    except Refused as error:
        if error.code != COPY_WITHDRAWN:
            raise
        raise Refused("not-found", "There is nothing here.", hidden=True) from error


def _is_paused(front: Front) -> bool:
    with front.units() as uow:
        return bool(find_held(HoldKind.PUBLICATION, uow))


def _shown(review: PublicReview, front: Front) -> dict[str, Any]:
    """Everything that the public learns of a review besides its file."""
    one, partnership = review.publication, front.desk.partnership
    return {
        "number": one.number,
        "title": one.title,
        "level": "national" if one.national else "local",
        "outcome": one.outcome.value,
        "publisher": partnership.panel if one.national else partnership.name,
        "published_on": one.published_on,
        "revised_on": one.revised_on,
        "keep_until": one.keep_until,
        "page": one.path,
        "download": f"{one.path}/download",
        "sha256": review.edition.file.sha256,
    }
