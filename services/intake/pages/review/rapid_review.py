"""The rapid review: the whole draft, writing its sections, sending it, and other papers."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.case_records import WrongFields
from services.intake.domain.decision.decisions import DecisionState
from services.intake.domain.documents.uploads import MAX_SIZE
from services.intake.domain.drafts import fingerprint
from services.intake.domain.rapid_review.sections import EQUALITY, SAFETY
from services.intake.front import Front
from services.intake.handlers.case_records import Recording, holding
from services.intake.handlers.documents.listing import LATELY, select_refused, shown_uploads
from services.intake.handlers.documents.uploads import FILE_NAME
from services.intake.pages.multipart import file_parts
from services.intake.pages.review.papers.drafts import (
    render,
    render_parts,
    save,
    save_parts,
    writing,
)
from services.intake.review.handlers.decision.decisions import current_decision
from services.intake.review.handlers.papers import own_documents
from services.intake.review.handlers.papers.drafts import Part
from services.intake.review.handlers.papers.own_documents import Sending, sent_of
from services.intake.review.handlers.papers.word_files import fingerprint_of
from services.intake.review.handlers.rapid_review import word_drafts
from services.intake.review.handlers.rapid_review import writing as rapid_review
from services.intake.review.handlers.rapid_review.starting_text import (
    list_typed_details,
    offer_sections,
)
from services.intake.views.own_documents import shown
from shared.domain.access.policy import Action
from shared.domain.document_names import OTHER_PAPER, RAPID_REVIEW
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form

_HERE = "/cases/<case>/rapid-review"
_RECEIVED = "Received. The checks take a moment: reload this page to see how they went."
_Take = Callable[[str, Iterable[bytes], Recording], str | None]


def add(pages: Blueprint, front: Front) -> None:
    """The routes of the rapid review."""
    writers = guarded(Action.REVIEW_WRITE, target=front.of_case)
    files = guarded(Action.REVIEW_WRITE, target=front.of_case, max_body=MAX_SIZE, streamed=True)

    @pages.get(_HERE)
    @writers
    def rapid_review_page(case: str) -> str:
        return _page(front, case, {})

    @pages.post(_HERE)
    @writers
    def send_rapid_review(case: str) -> Any:
        return _send(front, case, request.form.get("reason", ""), _home(case))

    @pages.get(f"{_HERE}/sections/<section>")
    @writers
    def section_page(case: str, section: str) -> Any:
        with writing(front, case) as at:
            if not rapid_review.is_needed(at):
                return redirect(_home(case), 303)
            return _section(front, at, section)

    @pages.post(f"{_HERE}/sections/<section>")
    @writers
    def save_section(case: str, section: str) -> Any:
        return _save(front, case, section)

    @pages.post(f"{_HERE}/upload")
    @files
    def upload_rapid_review(case: str) -> Any:
        return _upload(front, case, "review", rapid_review.upload_review)

    @pages.post(f"{_HERE}/papers")
    @files
    def upload_papers(case: str) -> Any:
        return _upload(front, case, "papers", _take_paper)

    _add_whole_draft(pages, front)


def _add_whole_draft(pages: Blueprint, front: Front) -> None:
    """The routes for writing all sections at once, on one page or in Word."""
    writers = guarded(Action.REVIEW_WRITE, target=front.of_case)

    @pages.get(f"{_HERE}/sections")
    @writers
    def all_sections_page(case: str) -> Any:
        with writing(front, case) as at:
            if not rapid_review.is_needed(at):
                return redirect(_home(case), 303)
            return _render_sections(front, at, *_open_sections(at))

    @pages.post(f"{_HERE}/sections")
    @writers
    def save_all_sections(case: str) -> Any:
        return _save_sections(front, case)

    @pages.get(f"{_HERE}/draft.docx")
    @guarded(Action.REVIEW_WRITE, target=front.of_case, file=True)
    def download_review_draft(case: str) -> Any:
        with writing(front, case) as at:
            return word_drafts.export_draft(at).answer()

    @pages.post(f"{_HERE}/draft")
    @guarded(Action.REVIEW_WRITE, target=front.of_case, max_body=MAX_SIZE, streamed=True)
    def upload_review_draft(case: str) -> Any:
        return _upload(
            front,
            case,
            "draft",
            lambda _, file, at: word_drafts.import_draft(file, front.sandbox, at),
        )


def _open_sections(at: Recording) -> tuple[dict[str, Part], Form]:
    """Each section by its fields' suffix."""
    sections = rapid_review.rapid_review(at).sections
    return _open_boxes({f"-{number}": one for number, one in enumerate(sections, start=1)}, at)


def _open_boxes(parts: Mapping[str, Part], at: Recording) -> tuple[dict[str, Part], Form]:
    """Sections as a form shows them: one never written starts from the case's details."""
    boxes, typed, offered = {}, {"opening": new_id("key")}, offer_sections(parts.values(), at)
    for suffix, part in parts.items():
        boxes[suffix] = offered.get(part.key, part)
        if part.key in offered:
            typed[f"offered{suffix}"] = fingerprint(offered[part.key].text)
        typed |= {f"text{suffix}": boxes[suffix].text, f"seen{suffix}": fingerprint(part.text)}
    return boxes, Form(typed=typed)


def _render_sections(front: Front, at: Recording, boxes: dict[str, Part], form: Form) -> str:
    more = {
        "boxes": boxes,
        "back": _home(at.case),
        "signing": _is_signing(at),
        "typed_details": list_typed_details(at),
    }
    return render_parts("review/all_sections.html", front, at, [*boxes.values()], form, **more)


def _save_sections(front: Front, case: str) -> Any:
    with writing(front, case) as at:
        review = rapid_review.rapid_review(at)
        boxes = {
            name.removeprefix("section"): review.section(key)
            for name, key in request.form.items()
            if name.startswith("section-")
        }
        answer = save_parts(boxes, at, lambda form: _render_sections(front, at, boxes, form))
    if answer is not None:
        return answer
    if request.form.get("then") == "send":
        return _send(front, case, review.reason.text, f"/cases/{case}")
    return redirect(_home(case), 303)


def _is_signing(at: Recording) -> bool:
    decision = current_decision(at.case, at.uow)
    return bool(decision and decision.state in {DecisionState.OPEN, DecisionState.COMPLETE})


def _home(case: str) -> str:
    return f"/cases/{case}/rapid-review"


def _page(front: Front, case: str, errors: Mapping[str, str], reason: str | None = None) -> str:
    with writing(front, case) as at:
        uow, review = at.uow, rapid_review.rapid_review(at)
        sent = sent_of(case, RAPID_REVIEW, uow)
        papers = sent_of(case, OTHER_PAPER, uow)
        files = at.desk.open_texts(case, FILE_NAME, [one.upload.sealed_name for one in papers])
        mine = [one.upload for one in papers if one.upload.person == at.by]
        last = own_documents.last_good(sent)
        shared = holding(rapid_review.SAFETY_SHARED, case, uow)
        people = {one.draft.written_by for one in review.sections if one.draft}
        return render_template(
            "review/rapid_review.html",
            case=case,
            needed=rapid_review.is_needed(at),
            review=review,
            offered=offer_sections(review.sections, at),
            refused=select_refused(shown_uploads(mine, at.desk), at.desk.clock.now() - LATELY),
            safety=SAFETY,
            equality=review.section(EQUALITY),
            shared=shared[-1] if shared else None,
            today=at.desk.today(),
            names=front.staff.person_names(people, uow),
            versions=[shown(one, uow) for one in own_documents.present(sent)],
            last=last,
            changed=bool(last and last.fingerprint not in {"", fingerprint_of(review.passages)}),
            signing=_is_signing(at),
            papers=[(name, shown(one, uow)) for name, one in zip(files, papers, strict=True)],
            form=Form(
                typed={"reason": review.reason.text if reason is None else reason}, errors=errors
            ),
            errors=errors,
            back=f"/cases/{case}",
        )


def _send(front: Front, case: str, reason: str, then: str) -> Any:
    try:
        with writing(front, case) as at:
            rapid_review.send_review(reason, at)
    except WrongFields as error:
        return _page(front, case, error.errors, reason), 422
    except (Invalid, Conflict) as error:
        field = "reason" if error.code == "draft-too-long" else "send"
        return _page(front, case, {field: error.message}, reason), 422
    flash("The rapid review is sent for redaction.", "success")
    return redirect(then, 303)


def _section(front: Front, at: Recording, key: str, form: Form | None = None) -> str:
    review = rapid_review.rapid_review(at)
    part = review.section(key)
    boxes, fresh = _open_boxes({"": part}, at)
    return render(
        "review/section.html",
        front,
        at,
        part if form else boxes[""],
        form or fresh,
        number=min((*review.sections, part).index(part) + 1, len(review.sections)),
        count=len(review.sections),
        typed_details=list_typed_details(at),
        back=f"{_home(at.case)}#section-{key}",
    )


def _save(front: Front, case: str, key: str) -> Any:
    with writing(front, case) as at:
        review = rapid_review.rapid_review(at)
        part = review.section(key)
        answer = save(part, at, lambda form: _section(front, at, key, form))
    if answer is not None:
        return answer
    following = review.sections[(*review.sections, part).index(part) + 1 :]
    if following and request.form.get("then") == "next":
        return redirect(f"{_home(case)}/sections/{following[0].key}", 303)
    return redirect(f"{_home(case)}#section-{key}", 303)


def _take_paper(name: str, chunks: Iterable[bytes], at: Recording) -> None:
    own_documents.send_file(Sending(OTHER_PAPER), name, chunks, at)


def _upload(front: Front, case: str, field: str, take: _Take) -> Any:
    """Take a plain form's files as they stream in: sealed part by part, never spooled to disk."""
    said = ""
    try:
        for part in file_parts(request.stream, request.mimetype_params.get("boundary", "")):
            if part.name == field and part.file_name:
                with writing(front, case) as at:
                    said = take(part.file_name, part.chunks, at) or _RECEIVED
    except (Invalid, Conflict) as error:
        return _page(front, case, {field: error.message}), 422
    if not said:
        return _page(front, case, {field: "Choose a file to upload"}), 422
    flash(said, "success")
    return redirect(_home(case), 303)
