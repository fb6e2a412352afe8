"""Gathers the pages of reading, managing releases and the log into one blueprint."""

from collections.abc import Callable
from functools import cache, partial

from flask import Blueprint

from services.storage.transparency.publishing import Publisher
from services.storage.web.audit import log_pages
from services.storage.web.desk import Desk
from services.storage.web.downloads.contents import ABOUT_LABELS
from services.storage.web.reader import bundle_pages
from services.storage.web.reader import pages as reader_pages
from services.storage.web.reader.reading import Reader
from services.storage.web.releases import pages as release_pages
from services.storage.web.releases.access import describe_status
from services.storage.web.releases.last_day import propose_last_day
from services.storage.web.words import (
    audience_called,
    kind_called,
    object_called,
)
from shared.domain.purposes import purpose_called
from shared.ports.page_facts import FindReturns, ask_nobody


def blueprint(
    desk: Desk,
    called: Callable[[str], str] = str,
    publisher: Publisher | None = None,
    find_returns: FindReturns = ask_nobody,
) -> Blueprint:
    """Every page of the service; ``called`` names people, ``publisher`` knows the witnesses.

    ``find_returns`` asks intake when a case's report is due.
    """
    pages = Blueprint("library", __name__, template_folder="templates")
    pages.app_context_processor(lambda: {"person_called": cache(called)})  # asked once a page
    pages.add_app_template_filter(audience_called)
    pages.add_app_template_filter(describe_status)
    pages.add_app_template_filter(kind_called)
    pages.add_app_template_filter(object_called)
    pages.add_app_template_filter(purpose_called)
    pages.add_app_template_global(lambda: ABOUT_LABELS, "about_labels")
    pages.add_app_template_global(
        partial(propose_last_day, find_returns, desk.clock), "propose_last_day"
    )
    bundle_pages.add(pages, desk)
    reader_pages.add(pages, Reader(desk, called))
    release_pages.add(pages, desk)
    release_pages.add_download_rules(pages, desk)
    log_pages.add(pages, desk, called, publisher)
    return pages
