"""The pages of the terms of reference and the briefing: the words, agreement, the document."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template

from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording, values_of
from services.intake.review.handlers.local_review.shared_texts import (
    SHARED_TEXTS,
    TERMS_TEXT,
    SharedText,
)
from services.intake.review.handlers.local_review.terms import terms_of
from services.intake.review.kinds.terms import TERMS_AGREED
from services.intake.views.held_texts import find_held_texts
from services.intake.views.own_documents import shown
from shared.domain.access.policy import Action
from shared.domain.document_names import title_of
from shared.domain.errors import Conflict
from shared.web.access.guard import guarded, subject
from shared.web.pages.forms import Form


def add(pages: Blueprint, front: Front) -> None:
    """Two routes for each text."""
    for text in SHARED_TEXTS:
        _add(pages, front, text)


def _add(pages: Blueprint, front: Front, text: SharedText) -> None:
    @pages.get(f"/cases/<case>/{text.place}", endpoint=f"read-{text.place}")
    @guarded(Action.REVIEW_WRITE, target=front.of_case)
    def read(case: str) -> str:
        return _page(front, text, case, {})

    @pages.post(f"/cases/<case>/{text.place}", endpoint=f"send-{text.place}")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def send(case: str) -> Any:
        try:
            with front.units() as uow:
                text.send(Recording(case, actor(), uow, front.desk))
        except Conflict as error:
            return _page(front, text, case, {"": error.message}), 422
        flash(
            f"It has been sent for redaction. Once it is approved, it goes to {text.reader}.",
            "success",
        )
        return redirect(f"/cases/{case}/{text.place}", 303)


def _page(front: Front, text: SharedText, case: str, errors: dict[str, str]) -> str:
    with front.units() as uow:
        at = Recording(case, actor(), uow, front.desk, subject=subject())
        terms = terms_of(at) if text is TERMS_TEXT else None
        answers = terms.answers if terms else ()
        said = zip(answers, values_of(answers, front.desk), strict=True)
        speaks = terms and any(at.by in one.people for one in terms.parties)
        return render_template(
            "review/shared_text.html",
            case=case,
            reference=at.reference,
            text=text,
            title=title_of(text.purpose),
            passages=text.text(at),
            terms=terms,
            held=[one for one in find_held_texts(at) if one.page.endswith(text.purpose)],
            comments={one.id: values["comment"] for one, values in said},
            names=front.staff.person_names({one.recorded_by for one in answers}, uow),
            asked=TERMS_AGREED.fields[1:] if speaks else (),
            documents=[shown(one, uow, text.reader) for one in text.documents(at)],
            sent=text.sent(at),
            form=Form(),
            errors=errors,
            back=f"/cases/{case}/review",
        )
