"""What the sections of a rapid review start with: the details that the case already has."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from services.intake.domain.notification_form import CHILD
from services.intake.domain.sections import SAFETY
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.case_details import load_case_details
from services.intake.review.handlers.drafts import Part
from services.intake.review.handlers.notification_pack import children
from services.intake.review.handlers.record_words import answer_in_words

_CHARACTERISTICS = {
    "sex": "Sex",
    "ethnicity": "Ethnic group",
    "disability": "Disability",
    "legal_status": "Legal status",
}


def _describe_characteristics(at: Recording) -> Iterator[str]:
    """A line for each child, with the notification's answers that the review asks for again."""
    for child in children(at.case, at.uow, at.desk).values():
        said = [
            f"{_CHARACTERISTICS[one.name]}: {answer_in_words(one, child[one.name])}"
            for one in CHILD
            if one.name in _CHARACTERISTICS and child.get(one.name)
        ]
        if said:
            yield ". ".join((child["name"] or "A child who is not named", *said))


def suggest_sections(at: Recording) -> dict[str, str]:
    """Plain text by the section's key, for the sections of which something is known."""
    details = load_case_details(at.case, uow=at.uow, desk=at.desk)
    day = details.incident_on
    when = f"The incident was on {day.day} {day:%B %Y}." if day else ""
    texts = {
        SAFETY: details.safety_action,
        "child": "\n".join((details.children_text, *_describe_characteristics(at))),
        "family": details.family,
        "incident": f"{when}\n{details.incident}",
        "agencies": details.agencies,
    }
    return {
        key: "\n".join(text.splitlines()).strip() for key, text in texts.items() if text.strip()
    }


def offer_sections(sections: Iterable[Part], at: Recording) -> dict[str, Part]:
    """By key, the sections that nobody ever wrote, with the text that they start from.

    Nothing is saved: the text becomes part of the review only when a writer saves it.
    """
    texts = suggest_sections(at)
    return {
        one.key: replace(
            one,
            text=texts[one.key],
            hint=f"{one.hint} Started from the case's details: check them.",
        )
        for one in sections
        if not one.draft and one.key in texts
    }
