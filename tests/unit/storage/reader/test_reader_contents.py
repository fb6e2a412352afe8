"""In a relative's reader, a report's contents lead to its headings."""

import lxml.html

from tests.build_once import SANDBOX
from tests.builders.intake.web_pages import typeset_paper
from tests.builders.storage.reader import Recipient
from tests.builders.storage.site import Site

PAPER = """
#title[A review]
#outline()
#pagebreak()
= Finding 1
= What <b> means
#pagebreak()
= Finding 1
#table(columns: 2, [Child], [Born], [Alfie], [2024])
""".replace("<b>", r"\<b\>")


def test_each_entry_is_a_link_to_its_heading(room):
    """A heading may end in a number, or be on two pages. A table is not stacked."""
    room.hear("case.opened", reference="CSPR-2026-001")
    room.grant("mem-1", "per-father", "FAMILY:Father")
    room.hear("edition.proved", **room.edition("ed-1", "FAMILY:Father", data=typeset_paper(PAPER)))
    father = Recipient(Site(room, sandbox=SANDBOX), "per-father")

    contents = lxml.html.fromstring(father.browser.get(father.document).text)
    links = contents.xpath("//*[@class='reader-words']//li/a")
    assert [link.text for link in links] == ["Finding 1", "What <b> means", "Finding 1"]
    for link, number in zip(links, (2, 2, 3), strict=True):
        address, _, anchor = link.get("href").partition("#")
        page = lxml.html.fromstring(father.browser.get(address).text)
        assert page.xpath(f"//*[@data-page={number}]//h3[@id='{anchor}']/text()") == [link.text]
    [table] = page.xpath("//*[@role='region'][@tabindex]/table")
    assert "govuk-table" in table.classes
