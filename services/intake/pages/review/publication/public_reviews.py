"""Where publication stands, for the case's team; and the published reviews, for anybody."""

import json
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlencode

from flask import Blueprint, Response, abort, render_template

from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.pages.review.publication import publishing
from services.intake.review.handlers.publication.preview import open_preview
from services.intake.review.handlers.publication.public_files import PublicFiles
from services.intake.review.handlers.publication.public_reviews import PublicReview, online
from services.intake.review.handlers.publication.publishing import not_publishable
from shared.domain.access.policy import Action
from shared.domain.errors import Refused
from shared.ports.vault import COPY_WITHDRAWN
from shared.reader.html_publication import PICTURE_TYPES
from shared.records.restore_holds import HoldKind, find_held
from shared.web.access.guard import guarded
from shared.web.headers import allow_indexing
from shared.web.receipts import Shown, make_receipt


@dataclass(frozen=True, slots=True)
class _Opened:
    """A review that who asks may have now, its PDF, and the address of its page for them."""

    review: PublicReview
    pdf: bytes = field(repr=False)
    address: str


def add(pages: Blueprint, front: Front) -> None:
    """The team's page, the public's pages, and the manager's preview of them."""
    publishing.add(pages, front)
    files = PublicFiles(front.desk, front.sandbox)
    _add_public(pages, front, files)
    _add_preview(pages, front, files)


def _add_public(pages: Blueprint, front: Front, files: PublicFiles) -> None:
    @pages.get("/public/reviews")
    @guarded(Action.PUBLIC)
    @allow_indexing
    def public_reviews() -> str:
        return _render_list(files, front)

    @pages.get("/public/reviews.json")
    @guarded(Action.PUBLIC)
    @allow_indexing
    def public_reviews_json() -> Response:
        listed = json.dumps({"reviews": _list_reviews(files, front)}, default=str)
        return Response(listed, mimetype="application/json")

    @pages.get("/public/reviews/<number>")
    @guarded(Action.PUBLIC)
    @allow_indexing
    def public_review(number: str) -> str:
        opened = _open_online(number, files, front)
        return _render_page(opened, files, front, back="/public/reviews")

    @pages.get("/public/reviews/<number>/pictures/<int:picture>")
    @guarded(Action.PUBLIC)
    def public_picture(number: str, picture: int) -> Response:
        return _send_picture(_open_online(number, files, front), files, picture)

    @pages.get("/public/reviews/<number>/download")
    @guarded(Action.PUBLIC)
    @allow_indexing
    def public_download(number: str) -> Response:
        return _send_pdf(_open_online(number, files, front))


def _list_reviews(files: PublicFiles, front: Front) -> list[dict[str, Any]]:
    with front.units() as uow:
        reviews = online(uow)
    titles = files.find_titles([review.edition for review in reviews])
    return [
        {**_shown(review, front), "report_title": titles.get(review.edition.file.id)}
        for review in reviews
    ]


def _render_list(files: PublicFiles, front: Front) -> str:
    reviews = _list_reviews(files, front)
    return render_template("review/public_reviews.html", reviews=reviews, paused=_is_paused(front))


def _open_online(number: str, files: PublicFiles, front: Front) -> _Opened:
    """The review if it is public at this moment; else the answer is that it is not there."""
    with front.units() as uow:
        found = online(uow, number=number) if number.replace("-", "").isdecimal() else []
    if not found and _is_paused(front):  # the same for any number, so that it confirms none
        abort(Response(_render_list(files, front), 404))
    if not found:
        raise _not_found()
    try:
        return _Opened(found[0], files.read_pdf(found[0].edition), found[0].publication.path)
    except Refused as error:
        if error.code != COPY_WITHDRAWN:
            raise
        raise _not_found() from error


def _add_preview(pages: Blueprint, front: Front, files: PublicFiles) -> None:
    """The public's three routes for the manager. They differ only in how the review is found."""
    managers = guarded(Action.CASE_MANAGE, target=front.of_case)

    def open_review(case: str) -> _Opened:
        with front.units() as uow:
            review, pdf = open_preview(Recording(case, actor(), uow, front.desk))
        return _Opened(review, pdf, f"/cases/{case}/publishing/preview")

    @pages.get("/cases/<case>/publishing/preview")
    @managers
    def publication_preview(case: str) -> str:
        opened = open_review(case)
        with front.units() as uow:
            barred = not_publishable(Recording(case, actor(), uow, front.desk))
        edition = opened.review.edition
        receipt = make_receipt(Shown.PREVIEW, case, edition.file.id, front.desk.vault)
        query = urlencode({"receipt": receipt})
        changes = f"/redaction/documents/{edition.document}/public-changes?{query}"
        preview = {"barred": barred, "changes": changes}
        return _render_page(opened, files, front, back=f"/cases/{case}/publishing", preview=preview)

    @pages.get("/cases/<case>/publishing/preview/pictures/<int:picture>")
    @managers
    def preview_picture(case: str, picture: int) -> Response:
        return _send_picture(open_review(case), files, picture)

    @pages.get("/cases/<case>/publishing/preview/download")
    @guarded(Action.CASE_MANAGE, target=front.of_case, file=True)
    def preview_download(case: str) -> Response:
        return _send_pdf(open_review(case))


def _render_page(opened: _Opened, files: PublicFiles, front: Front, **around: Any) -> str:
    paper = files.find_web_page(opened.review.edition, opened.pdf)
    return render_template(
        "review/html_publication.html" if paper else "review/public_review.html",
        review=_shown(opened.review, front),
        paper=paper,
        failed=files.has_failed(opened.review.edition),
        size=len(opened.pdf),
        address=opened.address,
        **around,
    )


def _send_picture(opened: _Opened, files: PublicFiles, number: int) -> Response:
    paper = files.find_web_page(opened.review.edition, opened.pdf)
    if paper is None or not 1 <= number <= len(paper.pictures):
        raise _not_found()
    picture = paper.pictures[number - 1]
    return Response(picture, mimetype=PICTURE_TYPES[picture[:4]])


def _send_pdf(opened: _Opened) -> Response:
    name = f'attachment; filename="review-{opened.review.publication.number}.pdf"'
    return Response(opened.pdf, mimetype="application/pdf", headers={"Content-Disposition": name})


def _not_found() -> Refused:
    return Refused("not-found", "There is nothing here.", hidden=True)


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
