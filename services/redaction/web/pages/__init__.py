"""Gathers every subject's pages into one blueprint, and holds the working screens' keys.

Start with ``__init__.py``.
"""

from functools import partial

from flask import Blueprint

from services.redaction.web import queue_page, relatives_links
from services.redaction.web.board import page as board
from services.redaction.web.case_table import people, words
from services.redaction.web.copies import schedule
from services.redaction.web.desk import Desk
from services.redaction.web.marks import review
from services.redaction.web.names import who
from services.redaction.web.other_services import NOT_CONNECTED, OtherServices, list_family_holds
from services.redaction.web.pages import keys
from services.redaction.web.papers import listing as papers
from services.redaction.web.papers import wording
from services.redaction.web.passages import checking, choosing, unasked_copies
from services.redaction.web.reading import hold, read_again
from services.redaction.web.recipients import read, reviewer_names
from services.redaction.web.register import page as register
from services.redaction.web.second_reading import read_copies, release
from services.redaction.web.withholding import case_passages
from shared.ports.queue_names import QueueNames, find_no_names


def blueprint(
    desk: Desk, find_names: QueueNames = find_no_names, others: OtherServices = NOT_CONNECTED
) -> Blueprint:
    """Every page of the service."""
    pages = Blueprint("redaction", __name__, template_folder="../../templates")
    pages.add_app_template_global(partial(list_family_holds, others), "list_family_holds")
    queue_page.add(pages, desk)
    board.add(pages, desk, find_names, others)
    register.add(pages, desk, others)
    people.add(pages, desk)
    words.add(pages, desk)
    review.add(pages, desk)
    release.add(pages, desk)
    read_copies.add(pages, desk)
    read.add(pages, desk)
    papers.add(pages, desk)
    wording.add(pages, desk)
    choosing.add(pages, desk)
    checking.add(pages, desk)
    keys.add(pages)
    relatives_links.add(pages, desk)
    unasked_copies.add(pages, desk)
    case_passages.add(pages, desk)
    who.add(pages, desk)
    read_again.add(pages, desk)
    hold.add(pages, desk)
    schedule.add(pages, desk)
    reviewer_names.add(pages, desk, others)
    return pages
