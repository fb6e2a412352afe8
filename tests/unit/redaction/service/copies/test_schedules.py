"""The schedule of an information request lists all that is taken out of each copy, and no more."""

import pytest

from services.redaction.domain.second_reading.records import EditionSummary
from services.redaction.domain.withholding.withheld import TO_THE_END
from tests.builders.files import pdf_text, zip_of
from tests.builders.redaction.site import APPROVER, OFFICER, Site, ask, make_site
from tests.builders.redaction.subject_access import HER, locate_page, make_register, set_request

PUBLIC = "PUBLIC"
HERS = "Rebecca Ashworth was seen on 3 April 2026. The lamp was broken."


@pytest.fixture
def site(make_database, clock) -> Site:
    """The service with its real readers and detectors, and a request of each kind."""
    made = make_site(make_database, clock)
    made.open_case(make_register())
    set_request(made, is_open=True)
    for code in ("C13", "C14"):
        made.hear("deadline.changed", clock=f"ask-1.{code}", code=code, due_on="2027-01-29")
    return made


def send_schedule(site: Site, audience: str = HER) -> dict:
    """Send the schedule with the one document in it, and give what intake is told."""
    page = locate_page(audience)
    site.browser(APPROVER).post(page, page, document="doc-1")
    return site.sent("schedule.listed")[-1]


def list_ways(site: Site, audience: str = HER) -> list[str]:
    """How the schedule says that the document's copy differs."""
    sent = send_schedule(site, audience)
    assert bool(sent["partly_withheld"] or sent["wholly_withheld"]) == bool(sent["taken_out"])
    return [one.removeprefix("doc-1.") for one in sent["taken_out"]]


def withhold(site: Site, file: int = 0, **place) -> None:
    """Withhold a part of the document from the mother."""
    site.withhold(
        "passage-1",
        "doc-1",
        item=site.items("doc-1")[file].id,
        audiences=[HER],
        reason="informant",
        **place,
    )


def test_words_that_were_removed_are_listed(site: Site):
    """The page says so too, without the words."""
    site.accept("doc-1", HERS.encode())
    site.add_words("doc-1", "The lamp was broken")
    site.through("doc-1", HER)
    assert send_schedule(site)["partly_withheld"] == ["doc-1"]
    assert list_ways(site) == ["words"]
    page = site.browser(APPROVER).get(locate_page(HER))
    assert ("Words removed" in page, "lamp" in page) == (True, False)


@pytest.mark.parametrize(
    ("text", "audience", "ways"),
    [
        (HERS, HER, []),
        (HERS, PUBLIC, ["labels", "dates"]),
        ("The lamp was broken.", PUBLIC, []),
        (f"{HERS} Liam Quarrie came.", HER, ["labels"]),
        (f"{HERS} Liam Quarrie came on 9 March 2026.", HER, ["labels", "dates"]),
        (f"{HERS} Liam Quarrie came in March 2026.", HER, ["labels"]),
    ],
)
def test_labels_and_blurred_dates_are_listed_as_the_copy_has_them(site: Site, text, audience, ways):
    """Her own name and dates are not, nor a month that stands as it was written."""
    site.store_as_older_case()
    site.accept("doc-1", text.encode())
    site.through("doc-1", audience)
    assert list_ways(site, audience) == ways


def test_nothing_is_said_of_what_a_withheld_passage_holds(site: Site):
    """Neither its name, its date and its removed words, nor the reason."""
    text = f"{HERS} Liam Quarrie came on 9 March 2026 with a crowbar."
    site.accept("doc-1", text.encode())
    site.add_words("doc-1", "crowbar")
    withhold(site, start=len(HERS) + 1, end=len(text))
    site.through("doc-1", HER)
    assert list_ways(site) == ["passages"]
    assert "informant" not in str(send_schedule(site))


@pytest.mark.parametrize("part", [b"Liam Quarrie came.", b"\0\1\2 no file that can be read"])
def test_a_file_that_is_withheld_or_held_back_is_listed(site: Site, part: bytes):
    """The document's other file is hers as it stands."""
    site.accept("doc-1", zip_of({"one.txt": HERS.encode(), "two.txt": part}))
    if site.items("doc-1")[-1].state == "read":
        withhold(site, -1, start=0, end=TO_THE_END)
    site.through("doc-1", HER)
    assert list_ways(site) == ["files"]
    assert send_schedule(site)["wholly_withheld"] == []


@pytest.mark.parametrize("place", [{"whole": True}, {"start": 0, "end": TO_THE_END}])
def test_a_document_of_which_nothing_is_given_is_wholly_withheld(site: Site, place: dict):
    """However that was done, the schedule says no more of it."""
    site.accept("doc-1", f"{HERS} Liam Quarrie came.".encode())
    withhold(site, **place)
    site.through("doc-1", HER)
    sent = send_schedule(site)
    assert (sent["wholly_withheld"], sent["taken_out"]) == (["doc-1"], [])


@pytest.mark.usefixtures("without_ocr")
def test_a_box_is_listed_and_the_name_under_it_is_not(site: Site):
    """The box covers the whole of the second page."""
    site.accept("doc-1", pdf_text([[HERS], ["Liam Quarrie came on 9 March 2026."]]))
    cover = {"key": "cover-123", "op": "cover", "item": site.items("doc-1")[0].id, "page": 2}
    ask(site, OFFICER, "POST", "/documents/doc-1/changes", 200, {"changes": [cover]})
    site.through("doc-1", HER)
    assert list_ways(site) == ["covered"]


def test_a_copy_of_an_earlier_release_is_listed_by_its_decisions(site: Site):
    """It was made for a relative, which the page says, and has no summary of its own."""
    set_request(site, is_open=False)
    site.accept("doc-1", HERS.encode())
    site.add_words("doc-1", "lamp")
    site.through("doc-1", HER)
    with site.units() as uow:
        uow.remove(EditionSummary, site.editions("doc-1")[0].id)
        uow.commit()
    set_request(site, is_open=True)
    assert list_ways(site) == ["words", "dates"]
    assert "made for a relative" in site.browser(APPROVER).get(locate_page(HER))
