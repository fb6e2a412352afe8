"""The redaction service's pages: queue, board, register, people, review of a document, release."""

from __future__ import annotations

from flask import Blueprint

from services.redaction.web.desk import Desk
from services.redaction.web.pages import (
    _case_passages,
    _checking,
    _choosing,
    _keys,
    _relatives_links,
    _unasked_copies,
    _wording,
    board,
    papers,
    paragraphs,
    people,
    queue,
    read,
    read_again,
    read_copies,
    register,
    release,
    review,
    reviewer_names,
    schedule,
    who,
    words,
)
from services.redaction.web.pages._other_services import NOT_CONNECTED, OtherServices
from shared.ports.queue_names import QueueNames, find_no_names


def blueprint(
    desk: Desk, find_names: QueueNames = find_no_names, others: OtherServices = NOT_CONNECTED
) -> Blueprint:
    """Every page of the service."""
    pages = Blueprint("redaction", __name__, template_folder="../../templates")
    queue.add(pages, desk)
    board.add(pages, desk, find_names, others)
    register.add(pages, desk)
    people.add(pages, desk)
    words.add(pages, desk)
    review.add(pages, desk)
    release.add(pages, desk)
    read_copies.add(pages, desk)
    read.add(pages, desk)
    papers.add(pages, desk)
    _wording.add(pages, desk)
    _choosing.add(pages, desk)
    _checking.add(pages, desk)
    _keys.add(pages)
    _relatives_links.add(pages, desk)
    paragraphs.add(pages, desk)
    _unasked_copies.add(pages, desk)
    _case_passages.add(pages, desk)
    who.add(pages, desk)
    read_again.add(pages, desk)
    schedule.add(pages, desk)
    reviewer_names.add(pages, desk, others)
    return pages
