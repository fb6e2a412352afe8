"""The page on which an author reads the words that a redaction officer asks her to change."""

from typing import NamedTuple

from flask import Blueprint, render_template

from services.intake.front import Front
from services.intake.pages.review.overview.task_list import first_open
from services.intake.review.handlers.papers.author_lists import has_list_for, open_lists
from services.intake.review.handlers.papers.own_documents import Sent
from shared.domain import document_names as names
from shared.domain.access.policy import Action, Target
from shared.web.access.guard import guarded, subject


class _NextDraft(NamedTuple):
    """The last part of the address at which a new draft is handed in, and the link's words."""

    page: str
    link: str


_NEXT_DRAFTS = {
    names.REPORT: _NextDraft("draft", "Upload a new draft"),
    names.IMPROVEMENTS: _NextDraft("improvements", "Upload a new learning summary"),
    names.REASONS_NOT_PUBLISHED: _NextDraft("reasons-not-published", "Upload the reasons again"),
    names.RAPID_REVIEW: _NextDraft("rapid-review", "Send or upload the rapid review again"),
    names.TERMS: _NextDraft("terms", "Send the terms of reference again"),
    names.BRIEFING: _NextDraft("briefing", "Send the briefing again"),
    names.FAMILY_LETTER: _NextDraft("family", "Send the letter again"),
    names.REQUEST_ANSWER: _NextDraft("information-requests", "Send the answer again"),
}
"""By the purpose of the paper."""


def add(pages: Blueprint, front: Front) -> None:
    """Add the page, and the test by which other pages decide to link to it."""

    @pages.app_template_global()
    def has_words_to_change(paper: Sent) -> bool:
        return has_list_for(subject(), paper)

    @pages.get("/cases/<case>/words-to-change")
    @guarded(Action.REVIEW_SEE, target=front.of_case)
    def words_to_change_page(case: str) -> str:
        with front.units() as uow:
            lists = open_lists(subject(), case, uow, front.desk.vault)
        return render_template(
            "review/words_to_change.html",
            case=case,
            lists=lists,
            next_drafts=_NEXT_DRAFTS,
            back=first_open((f"/cases/{case}", f"/cases/{case}/review"), Target(case=case)),
        )
