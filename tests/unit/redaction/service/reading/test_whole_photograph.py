"""Those who check a sheet that was cut out can see the photograph that it came from."""

import html
import io
import re
from dataclasses import replace

from PIL import Image, ImageStat

from services.redaction.readers.images.sheet_finder import find_sheet
from tests.builders.photographs import lay, make_surface, take_photograph, write_letter
from tests.builders.redaction.room import APPROVER, OFFICER, worded_pages
from tests.builders.redaction.site import reading_site


def find_link(page: str) -> str:
    """Return the address of the whole photograph."""
    [link] = re.findall(r'href="([^"]+)">See the whole photograph', page)
    return html.unescape(link).removeprefix("/redaction")


def measure_corner(answer) -> float:
    """Return the shade at the top left of a picture."""
    assert answer.status_code == 200, answer.text
    picture = Image.open(io.BytesIO(answer.data)).convert("L")
    return ImageStat.Stat(picture.crop((0, 0, 40, 40))).mean[0]


def test_the_whole_photograph_is_linked_guarded_and_logged_as_its_page(make_database, clock):
    """The workbench draws the white sheet, and the link the dark table round it."""
    site = reading_site(make_database, clock)
    taken = take_photograph(lay(write_letter(), make_surface("wood")))
    reading = worded_pages("A letter about Amelia")
    page = replace(reading.pages[0], sheet=find_sheet(Image.open(io.BytesIO(taken))).sheet)
    site.read.readings[taken] = replace(reading, pages=(page,), warnings=("sheet-cut-out",))
    site.accept("doc-1", taken)

    officer = site.browser(OFFICER)
    link = find_link(officer.get("/documents/doc-1"))
    assert measure_corner(officer.client.get(link.replace("whole=true", "whole=false"))) > 240
    earlier = len(site.vault.openings)
    assert measure_corner(officer.client.get(link)) < 100
    [item] = site.items("doc-1")
    looks = [actor for opened, actor in site.vault.openings[earlier:] if opened == item.object]
    assert [(look.id, look.purpose, look.pages) for look in looks] == [(OFFICER, "review", "1")]

    site.hear("person.access-changed", person="per-stranger", revision=1, active=True)
    assert site.browser("per-stranger").client.get(link).status_code in {403, 404}

    site.decide_all("doc-1")
    site.submit("doc-1")
    second_reader = site.browser(APPROVER)
    assert find_link(second_reader.get("/documents/doc-1/approval")) == link
    assert measure_corner(second_reader.client.get(link)) < 100
