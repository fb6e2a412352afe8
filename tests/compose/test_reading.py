"""What needs the image's own programs and fonts, from upload to the reader."""

import io
import os
from typing import Any

import pypdfium2
import pytest
from PIL import Image

from services.commands.demo.stories import files
from services.commands.demo.stories.client import wait_for
from tests.builders.formats import heic, saved_as
from tests.journeys.sending import begun, send

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(
        os.environ.get("JOURNEYS") != "compose", reason="needs Docker: make journey-compose"
    ),
]


def photograph_scan() -> bytes:
    """The custody record as a telephone stores a picture of it."""
    with pypdfium2.PdfDocument(files.custody_scan()) as scan:
        return heic(scan[0].render(scale=2.5).to_pil().convert("RGB"))


def test_older_formats_reach_the_reader_its_search_and_the_chronology(compose) -> None:
    """A .doc letter, an .xls chronology and a HEIC picture are read there, without the names."""
    story = begun(compose.players())
    story.audiences = ("REVIEWER",)
    for agency, name, content in (
        ("hospital", "letter.doc", saved_as(files.hospital_letter(), "docx", "doc")),
        ("school", "chronology.xls", saved_as(files.school_chronology(), "xlsx", "xls")),
        ("police", "custody.heic", photograph_scan()),
    ):
        officer, key = story.players[f"{agency}-officer"], f"{story.case}-{agency}"
        upload = send(officer, story.requests[agency], name, content, key)
        assert upload["state"] == "accepted", upload
        story.documents.append(upload["document"])
    story.decide_redactions()
    story.approve()
    story.confirm_columns()
    reviewer = story.players["reviewer"]

    def find_release() -> list[Any]:
        releases = reviewer.api("GET", "/library/api/v1/releases")
        wanted = set(story.documents)
        return [one for one in releases if {item["document"] for item in one["items"]} == wanted]

    [release] = wait_for("all three to be released", find_release)

    def search(words: str) -> Any:
        path = f"/library/api/v1/releases/{release['id']}/search"
        return reviewer.api("GET", path, params={"words": words})

    wait_for("all three to be indexed", lambda: not search("fracture")["unsearched"])
    assert search("custody")["total"]
    assert not any(search(name)["total"] for name in ("Tilly", "Doyle", "Ashworth"))
    [hit] = search("skull fracture")["hits"]
    place = f"{reviewer.base}/library/bundles/{release['id']}/read/{hit['item']}"
    assert "skull fracture" in reviewer.browser().get(f"{place}?view=text", timeout=60).text
    picture = reviewer.browser().get(f"{place}/pages/1.png", timeout=60).content
    darkest, lightest = Image.open(io.BytesIO(picture)).convert("L").getextrema()
    assert darkest < 64 < lightest

    path = f"/redaction/api/v1/cases/{story.case}/chronology"
    rows = str(wait_for("the chronology", lambda: reviewer.api("GET", path)["rows"]))
    assert "Child A" in rows
    assert "Tilly" not in rows
