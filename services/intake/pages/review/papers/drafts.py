"""What the pages of a section and of a letter share: the form, and saving it as one types."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

from flask import flash, jsonify, redirect, render_template, request

from services.intake.domain.drafts import fingerprint
from services.intake.domain.rapid_review.rich_text import dump_document
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.papers import drafts
from services.intake.review.handlers.papers.drafts import Part, Typed
from shared.domain.errors import Invalid
from shared.domain.ids import new_id
from shared.office.paste_rules import dump_paste_rules
from shared.web.access.guard import subject
from shared.web.pages.forms import Form

_MET = "A colleague changed this while you were writing. Your words are kept beside theirs."


@contextmanager
def writing(front: Front, case: str) -> Iterator[Recording]:
    """A unit of work on a case, for whoever asks."""
    with front.units() as uow:
        yield Recording(case, actor(), uow, front.desk, subject=subject())


def fresh_form(part: Part, text: str, errors: Mapping[str, str] | None = None) -> Form:
    """The form as it is opened, with ``text`` in its box."""
    typed = {"text": text, "seen": fingerprint(part.text), "opening": new_id("key")}
    return Form(typed=typed, errors=errors or {})


def render(template: str, front: Front, at: Recording, part: Part, form: Form, **more: Any) -> str:
    """A page with the form of one part, who wrote it last, and the words that were set aside."""
    return render_parts(template, front, at, [part], form, part=part, **more)


def render_parts(
    template: str, front: Front, at: Recording, parts: Sequence[Part], form: Form, **more: Any
) -> str:
    """A page with one form for these parts."""
    written = [one.draft for one in parts if one.draft]
    written += [draft for one in parts for draft, _ in one.asides]
    return render_template(
        template,
        names=front.staff.person_names({one.written_by for one in written}, at.uow),
        aside_name=drafts.aside_name,
        dump_document=dump_document,
        paste_rules=dump_paste_rules(),
        form=form,
        errors=form.errors,
        **more,
    )


def save(part: Part, at: Recording, again: Callable[[Form], str]) -> Any | None:
    """Keep what the form sent. None when a button was pressed and all is well; else the answer.

    ``again`` draws the page with a form that was not accepted.
    """
    return save_parts({"": part}, at, again)


def save_parts(
    boxes: Mapping[str, Part], at: Recording, again: Callable[[Form], str]
) -> Any | None:
    """As ``save``, for parts by the suffix of their fields. One that is refused stops no other."""
    sent = request.form.to_dict()
    opening = sent.get("opening") or new_id("key")
    by_script = request.accept_mimetypes.best == "application/json"
    seen, errors, stands = {}, {}, True
    for suffix, part in boxes.items():
        text = request.form[f"text{suffix}"]  # a form without it must not empty the part
        typed = Typed(
            text, sent.get(f"seen{suffix}", ""), opening, sent.get(f"document{suffix}", "")
        )
        try:
            now = fingerprint(typed.check(formatted=part.formatted)[0])
        except Invalid as error:
            errors[f"text{suffix}"] = (
                f"{part.heading}: {error.message}" if suffix else error.message
            )
            continue
        if part.draft and now == sent.get(f"offered{suffix}") and not typed.untrusted_document:
            continue  # an untouched suggestion gives way to what somebody wrote
        if not drafts.write(part, typed, at):
            stands = False
            continue
        seen[f"seen{suffix}"] = now
        if not by_script:
            drafts.settle(part, request.form.getlist("settled"), at)
    at.uow.commit()
    if by_script:
        if errors:
            return jsonify(detail=f"Not saved. {'. '.join(errors.values())}.", fields=seen), 422
        return (
            jsonify(fields=seen)
            if stands
            else (jsonify(detail=f"{_MET} Press Save to see both.", fields=seen), 409)
        )
    if errors:
        return again(Form(typed=sent | seen, errors=errors)), 422
    if stands:
        return None
    flash(_MET, "warning")
    return redirect(request.path, 303)
