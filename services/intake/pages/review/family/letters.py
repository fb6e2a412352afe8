"""Telling the family: where each relative stands, and the letter to one of them."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.case_records import WrongFields
from services.intake.domain.documents.uploads import MAX_SIZE
from services.intake.front import Front
from services.intake.handlers.case_records import Recording
from services.intake.pages.multipart import file_parts
from services.intake.pages.review.papers.drafts import fresh_form, render, save, writing
from services.intake.review.handlers.family import letters as family
from services.intake.review.handlers.family.letters import Telling, _is_decided
from services.intake.review.handlers.papers.own_documents import last_good, present
from services.intake.review.handlers.papers.word_files import fingerprint_of
from services.intake.review.handlers.rapid_review.writing import is_needed
from services.intake.views.own_documents import shown
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid
from shared.domain.languages import ENGLISH, LANGUAGES
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form

_HERE = "/cases/<case>/family"
_SENT = (
    "The letter has been sent for redaction. They can read it once it is approved, unless a hold "
    "keeps it back."
)


def add(pages: Blueprint, front: Front) -> None:
    """The routes of the family's letters."""
    writers = guarded(Action.REVIEW_WRITE, target=front.of_case)

    @pages.get(_HERE)
    @writers
    def family_page(case: str) -> str:
        with writing(front, case) as at:
            return _page(at)

    @pages.get(f"{_HERE}/<membership>")
    @writers
    def letter_page(case: str, membership: str) -> str:
        with writing(front, case) as at:
            telling = family.telling_of(membership, at)
            anew = "anew" in request.args or not telling.letter.text
            text = family.suggested_letter(telling.relative, at) if anew else telling.letter.text
            return _letter(front, at, telling, fresh_form(telling.letter, text))

    @pages.post(f"{_HERE}/<membership>")
    @writers
    def save_letter(case: str, membership: str) -> Any:
        return _save(front, case, membership)

    @pages.post(f"{_HERE}/<membership>/translation")
    @guarded(Action.REVIEW_WRITE, target=front.of_case, max_body=MAX_SIZE, streamed=True)
    def upload_letter(case: str, membership: str) -> Any:
        return _upload(front, case, membership)


def _page(at: Recording) -> str:
    tellings = family.tellings_of(at)
    return render_template(
        "review/family.html",
        case=at.case,
        rows=[
            (
                one,
                [shown(sent, at.uow, one.relative.label) for sent in present(one.sent)],
                last_good(one.sent),
                _has_changed(one),
            )
            for one in tellings
        ],
        whole=family.reasons_of(at).get(""),
        signed=family.signed_decision(at),
        decided=_is_decided(at),
        needed=is_needed(at),
        back=f"/cases/{at.case}",
    )


def _has_changed(telling: Telling) -> bool:
    last = last_good(telling.sent)
    now = fingerprint_of(family.passages_of(telling.letter.text))
    return last is not None and last.fingerprint not in {"", now}


def _letter(front: Front, at: Recording, telling: Telling, form: Form) -> str:
    return render(
        "review/letter.html",
        front,
        at,
        telling.letter,
        form,
        telling=telling,
        anew="anew" in request.args,
        signed=family.signed_decision(at),
        decided=_is_decided(at),
        languages=list(LANGUAGES.items()),
        here=f"{request.script_root}/cases/{at.case}/family/{telling.relative.membership}",
        replaces=last_good(telling.sent),
        back=f"/cases/{at.case}/family",
    )


def _save(front: Front, case: str, membership: str) -> Any:
    with writing(front, case) as at:
        telling = family.telling_of(membership, at)
        answer = save(telling.letter, at, lambda form: _letter(front, at, telling, form))
    if answer is not None:
        return answer
    if request.form.get("then") != "send":
        flash("The letter is saved. It has not been sent.", "success")
        return redirect(f"/cases/{case}/family", 303)
    try:
        with writing(front, case) as at:
            family.send_letter(membership, at, request.form.get("language", ENGLISH))
    except (Invalid, Conflict) as error:
        errors = error.errors if isinstance(error, WrongFields) else {"text": error.message}
        with writing(front, case) as at:
            telling = family.telling_of(membership, at)
            form = fresh_form(telling.letter, telling.letter.text, errors)
            return _letter(front, at, telling, form), 422
    flash(_SENT, "success")
    return redirect(f"/cases/{case}/family", 303)


def _upload(front: Front, case: str, membership: str) -> Any:
    """The language comes first in the form, and the file is sealed as it streams in."""
    said, wrong = dict[str, str](), "Choose a file to upload"
    boundary = request.mimetype_params.get("boundary", "")
    try:
        for part in file_parts(request.stream, boundary, said.__setitem__):
            if part.file_name and wrong:
                with writing(front, case) as at:
                    language = said.get("file_language", "")
                    family.upload_letter(membership, part.file_name, part.chunks, language, at)
                wrong = ""
    except (Invalid, Conflict) as error:
        wrong = error.message
    if not wrong:
        flash(_SENT, "success")
        return redirect(f"/cases/{case}/family", 303)
    with writing(front, case) as at:
        telling = family.telling_of(membership, at)
        text = telling.letter.text or family.suggested_letter(telling.relative, at)
        return _letter(front, at, telling, fresh_form(telling.letter, text, {"file": wrong})), 422
