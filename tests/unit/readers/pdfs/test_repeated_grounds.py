"""A ground that repeats crosses from the sandbox once, and still belongs to the right pages."""

import io
from types import SimpleNamespace

import pytest
from reportlab.pdfgen.canvas import Canvas

from services.redaction.readers.host.grounds import draw_grounds
from shared.domain.errors import Invalid
from shared.ports.source import BytesSource
from tests.builders.editions.typed import Source

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def source() -> Source:
    """Return two plain pages, one on its side, two with a rule, and a plain one again."""
    content = io.BytesIO()
    canvas = Canvas(content)
    for number in range(1, 7):
        canvas.setPageSize((300, 400) if number == 3 else (400, 300))
        canvas.drawString(40, 200, "The family was seen at home.")
        if number in {4, 5}:
            canvas.line(40, 100, 260, 100)
        canvas.showPage()
    canvas.save()
    return Source.read(content.getvalue())


def test_pages_share_a_ground_only_if_its_size_and_pixels_are_the_same(source: Source):
    """The page on its side has as many white pixels as the one before it."""
    assert [source.grounds.identify(number) for number in range(1, 7)] == [1, 1, 3, 4, 4, 1]


def test_the_first_ground_cannot_repeat_another(source: Source):
    """A sandbox that says so is not believed."""
    sandbox = SimpleNamespace(run=lambda *_: iter([{"runs": [], "same_ground": True}]))
    reading = source.reading
    with pytest.raises(Invalid) as refused:
        draw_grounds(sandbox, BytesSource(source.content), reading, reading.pages, 150, print)
    assert refused.value.facts == {"check": "ground"}
