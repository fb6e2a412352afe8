"""A link is taken out whole, wherever its lines were broken, and nothing after it is."""

import textwrap

import pytest

from services.redaction.domain.spans import Category
from tests.builders.detectors.case_register import category, found

SAFE = (
    "https://gbr01.safelinks.protection.outlook.com/?url=https%3A%2F%2Fmaps.example.org%2F%3Fq%3D14"
    "%2BQuarry%2BFold%2BHD6%2B8YY%26name%3DDarren%2BOxley&data=05%7C02%7Cdarren.oxley%40example.org"
    "%7C3f9a1c77d2e04b6a%7C0%7C0%7C638900000000000000%7CUnknown&sdata=Qm9ndXM%3D&reserved=0"
)
SHARED = (
    "https://files.example.org/sites/DSL/Sean%20O'Brien%20(2)/Home%20visit%20Tenter%20Croft.docx"
)
SLUG = "https://www.example.org/news/local-news/brighouse-man-darren-oxley-jailed-for-neglect-2025"


@pytest.mark.parametrize("gap", ["\n", " "])
@pytest.mark.parametrize("link", [SAFE, SHARED, SLUG])
def test_a_link_is_one_proposal_at_any_width(link, gap):
    """Mail keeps the breaks, and the reader of pages makes spaces of them."""
    for width in range(44, 100):
        for at_hyphens in (False, True):
            cut = gap.join(textwrap.wrap(link, width, break_on_hyphens=at_hyphens))
            assert found(f"It is here:\n{cut}{gap}Please ring first.") == [(cut, "web address")]


@pytest.mark.parametrize("gap", ["\n", " "])
@pytest.mark.parametrize("link", [SAFE, SLUG, "https://example.org/"])
@pytest.mark.parametrize(
    "after",
    ["and/or ring", "follow-up", "14/03/2021", "10:30", "Amelia came", "50% did", "e.g. this",
     "jo@example.org", "www.example.org/b", "2. Next", "(see above)", "isn't it", "Tel:0113"],
)  # fmt: skip
def test_what_follows_a_whole_link_is_no_part_of_it(link, gap, after):
    """Words, dates, people and other addresses."""
    assert found(f"See {link}{gap}{after}")[0] == (link, "web address")


def test_a_link_ends_with_its_cell_and_its_paragraph():
    """Whatever stands in the next."""
    for gap in ("\t", "\n\n"):
        assert found(f"{SLUG}{gap}a=b")[0] == (SLUG, "web address")


@pytest.mark.parametrize(
    ("piece", "kind"),
    [
        ("https%3A%2F%2Fmaps.example.org%2F%3Fq%3D14%2BQuarry%2BFold", Category.URL),
        ("visit%252027%2520tenter%2520croft", Category.URL),
        ("darren.oxley%40example.org", Category.EMAIL),
        ("20%-25%", None),
        ("95%2024", None),
    ],
)
def test_a_piece_of_a_link_is_known_by_what_it_decodes_to(piece, kind):
    """Its beginning may be on the page before; per cents are not escapes."""
    assert category(f"It said {piece} there.", piece) is kind
