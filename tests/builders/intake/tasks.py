"""Recording a case's steps, and reading what is left to do."""

import lxml.html

from services.intake.handlers import deadlines
from shared.domain.access.policy import Role
from tests.builders.intake.room import MANAGER


def happen(site, case, kind):
    """A fact, now."""
    with site.unit() as uow:
        fact = deadlines.NewFact(kind, site.clock.now())
        deadlines.record_fact(case, fact, by=MANAGER, **site.ports(uow))


def record(site, case, kind, /, **values):
    """A record with fields, by the manager."""
    answer = site.browser(MANAGER, Role.MANAGER).api("POST", f"/cases/{case}/{kind}", json=values)
    assert answer.status_code == 201, answer.text


def select(answer, path):
    """The words of these elements of a page."""
    assert answer.status_code == 200
    found = lxml.html.fromstring(answer.text).xpath(path)
    return [" ".join(one.text_content().split()) for one in found]


def list_duties(browser):
    """The tasks on the page where somebody lands; each link within intake must open for them."""
    page = browser.get(browser.get("/").location)
    for link in lxml.html.fromstring(page.text).xpath("//td//a/@href"):
        end = browser.get(link).location or link
        elsewhere = end.startswith(("/redaction/", "/deliveries/cases/"))
        assert elsewhere or browser.get(end).status_code == 200, link
    return select(page, "//td//a")
