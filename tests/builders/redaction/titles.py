"""A document whose title an officer types."""

from dataclasses import replace

import pytest

from tests.builders.redaction.room import paragraphs
from tests.builders.redaction.site import OFFICER, Site, reading_site

PAGE, APPROVAL = "/documents/doc-1/titles", "/documents/doc-1/approval"
TITLE = "Health visitor's report, spring 2025"


@pytest.fixture
def site(make_database, clock) -> Site:
    """An email with an attachment waits for the officer."""
    made = reading_site(make_database, clock)
    made.consumers["register.changed"] = made.service.consumers["register.changed"]
    made.read.readings[b"mail"] = replace(paragraphs("Please see the notes."), file_type="eml")
    made.read.inside[b"mail"] = [b"The rooms were warm."]
    made.hear("document.named", document="doc-1", reference="H-02", purpose="health", audience="")
    made.accept("doc-1", b"mail")
    return made


def type_title(site: Site, title: str, status: int = 303, version: int = 1) -> str:
    """The officer gives the attachment a title."""
    form = {"title-2": title, "version": version}
    return site.browser(OFFICER).post(APPROVAL, PAGE, status, **form)
