"""Whether an edition is set as a publication, and under whose name."""

from collections.abc import Callable
from dataclasses import replace

from services.redaction.domain.names.labels import Labeller, normal
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.papers.publications import (
    CONFIDENTIAL,
    OPENINGS,
    UNNAMED,
    Opening,
    Paper,
    Publisher,
)
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.records import CaseRegister, Item, Review
from services.redaction.editions.papers.paper_edition import LONGEST_PAPER
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.approving.copies.picture_editions import find_holder
from services.redaction.handlers.documents.second_reading.decision_hashes import is_for_requester
from services.redaction.handlers.rules.case_rules import CaseRules
from shared.domain.calendar import local_date
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import IMPROVEMENTS, LETTER_TITLE, RAPID_REVIEW, REPORT
from shared.domain.languages import ENGLISH
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.text.date_names import MONTHS
from shared.web.titles import titles_of

_PROSE = frozenset(("docx", "pdf", "txt"))
_COMMISSIONED = frozenset((REPORT, IMPROVEMENTS))
_AUTHORS = {
    RAPID_REVIEW: "Written by the safeguarding partners",
    **dict.fromkeys(_COMMISSIONED, "Commissioned by the safeguarding partners"),
}


def add_paper(
    wanted: pipeline.Wanted,
    item: Item,
    reading: Reading,
    publisher: Publisher,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    is_clean: Callable[[str], bool] = lambda _: True,
) -> pipeline.Wanted:
    """The same edition, with its ``marking`` and ``paper`` if it is the partnership's writing.

    A file that came with a paper, or inside it, gets only the marking.
    The name and logo are left off if the name has words that this recipient may not read: a secret
    of the case, something taken out of this copy, or what ``is_clean`` refuses.
    """
    is_prose = reading.file_type in _PROSE and len(reading.text) <= LONGEST_PAPER
    with units() as uow:
        if (opening := _find_opening(item.document, uow)) is None:
            return wanted
        if wanted.audience.kind is not AudienceKind.PUBLIC:
            # It may have real names, and would otherwise look like the published report.
            wanted = replace(wanted, marking=CONFIDENTIAL)
        if item.path != "0" or not is_prose or pipeline.is_paged(reading, wanted):
            return wanted
        review, record = uow.get(Review, item.document), uow.get(CaseRegister, item.case)
        named = titles_of([review.id], uow)[review.id]
        whole = is_for_requester(item, str(wanted.audience), uow)
    is_national = len(wanted.register.entries) > record.entries  # it has the linked cases' too
    if is_national:
        publisher = Publisher(publisher.panel)
    if publisher.name and not (
        _is_readable(publisher.name, wanted, item, reading, units, vault)
        and is_clean(publisher.name)
    ):
        publisher = UNNAMED
    # Any other paper is written within weeks of the incident, whose month the public is not told.
    is_dated = named.purpose in _COMMISSIONED or wanted.audience.kind is not AudienceKind.PUBLIC
    day = local_date(review.received_at)
    paper = Paper(
        opening,
        LETTER_TITLE if opening is Opening.LETTER else named.title,
        publisher,
        author="" if is_national else _AUTHORS.get(named.purpose, ""),
        date=f"{MONTHS[day.month - 1]} {day.year}" * is_dated,
        whole=whole,
        language=named.language or ENGLISH,
    )
    return replace(wanted, paper=paper)


def is_picture_of_paper(item: Item, uow: UnitOfWork) -> bool:
    """Whether a file is a picture in the text of one of the partnership's own papers."""
    holder = find_holder(item, uow)
    return holder is not None and holder.path == "0" and bool(_find_opening(item.document, uow))


def _find_opening(document: str, uow: UnitOfWork) -> Opening | None:
    if uow.get(Review, document).agency != PARTNERSHIP:
        return None
    return OPENINGS.get(titles_of([document], uow)[document].purpose)


def _is_readable(
    name: str,
    wanted: pipeline.Wanted,
    item: Item,
    reading: Reading,
    units: UnitOfWorkFactory,
    vault: Vault,
) -> bool:
    made = replacements(reading.text, wanted.spans, wanted.audience, wanted.register, Labeller())
    words = f" {normal(name)} "
    if any(f" {normal(reading.text[one.start : one.end])} " in words for one in made):
        return False
    marks = CaseRules(item.case, units, vault, wanted.register).find_marks(
        "", name, wanted.audience
    )
    return all(one.passable_by_manager for one in marks)
