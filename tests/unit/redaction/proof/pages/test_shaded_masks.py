"""A name on a shaded shape is masked so that the verifier can tell the cover from the shape."""

import pytest

from services.redaction.editions.pdfs import palette
from services.redaction.engine.copies import pipeline
from tests.builders.editions.typed import NAME, REVIEWER, Source, list_ways, type_pages
from tests.servers import program

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("radius", [0.01, 5, 9])
def test_a_name_in_a_speech_bubble_is_proved_on_a_page_that_is_a_jpeg(radius, monkeypatch):
    """A JPEG blurs the bubble into whatever sliver of its sides was painted white."""
    program("tesseract")

    def chat(page):
        page.setFillColorRGB(0, 0.67, 0.47)
        page.roundRect(200.2, 144, 124.2, 19, radius, stroke=0, fill=1)
        page.setFillGray(1)
        page.drawString(206, 150, f"{NAME} please stop")

    monkeypatch.setattr(palette, "index_page", lambda *_: None)
    source = Source.read(type_pages(chat))
    source.grounds = None
    wanted = source.want()
    with pipeline.Witness() as witness:
        copy = source.build(wanted, witness)
        assert list_ways(copy) == ["painted"]
        report = pipeline.prove("copy.pdf", copy, wanted.register, REVIEWER, (), witness)
    assert report.findings == ()
