"""Makes the README's picture of a source beside two recipients' copies.

`make pictures` runs it. To make it alone: ``python -m tests.browser.copies_picture``.
"""

from __future__ import annotations

import base64
import io
import tempfile
import textwrap
from pathlib import Path

import pypdfium2
from PIL import Image
from playwright.sync_api import sync_playwright

from benchmarks.case.measure import serve_folder
from services.commands.demo.command import players
from services.commands.demo.exhibits import cut_blank_space
from services.commands.demo.pack import unzipped
from services.commands.demo.stories import files
from services.commands.demo.stories.story import Story
from tests.builders.files import pdf_text
from tests.chromium import CHROMIUM

PROJECT = Path(__file__).parents[2]
PICTURE = PROJECT / "docs" / "pictures" / "copies.png"
WIDTH = 900
_PIXELS_IN_A_POINT = 3
_LINE_LENGTH = 50
_PADDING = 3
"""In points, above and below an excerpt: enough for a label's grey box."""
_LAYOUT = """
<style>
  body {{ margin: 0; padding: 10px; display: grid; grid-template-columns: 36fr 64fr; gap: 14px;
          font: 13px Arial, "Liberation Sans", sans-serif; color: #0b0c0c; background: #f3f2f1 }}
  h2 {{ margin: 0 0 2px; font-size: 18px }}
  p {{ margin: 0 0 5px }}
  img {{ display: block; width: 100%; box-sizing: border-box; border: 1px solid #858686 }}
  img + h2 {{ margin-top: 12px }}
</style>
<div>
  <h2>What the police sent</h2><p>Everybody in this report is made up.</p>
  <img src="{source}">
</div>
<div>
  <h2>The reviewer’s copy</h2><p>Labels stand for names, addresses and numbers.</p>
  <img src="{reviewer}">
  <h2>A father’s copy</h2><p>Kofi’s father gets only the passage chosen for him. He may read his own details.</p>
  <img src="{father}">
</div>
"""


def make_source() -> bytes:
    """Return the demo's police report with short lines, so that it is legible in a narrow column."""
    lines = []
    for paragraph in "\n".join(files.POLICE).split("\n\n"):
        lines += [*textwrap.wrap(paragraph, _LINE_LENGTH), ""]
    return pdf_text([lines])


def share(source: bytes, folder: Path) -> dict[str, bytes]:
    """Play the demo's story with one record, and return the PDF that each reader downloads."""
    with serve_folder(PROJECT, folder, model=True) as settings:
        story = Story(players(settings), print)
        story.open_case()
        story.invite()
        story.fill_register()
        story.ask_agencies()
        story.documents.append(story._send("police", "report.pdf", source))
        story.decide_redactions()
        story.decide_paragraphs()
        story.approve()
        story.read_bundles()
    return {key: unzipped(bundle)["document-001.pdf"] for key, bundle in story.bundles.items()}


def cut_excerpt(pdf: bytes, first_words: str, last_words: str) -> str:
    """Return the lines of the first page from some words to others, as a picture's address."""
    with pypdfium2.PdfDocument(pdf) as document:
        page = document[0]
        text = page.get_textpage()
        whole = page.render(scale=_PIXELS_IN_A_POINT).to_pil()
        said = text.get_text_range()
        _, _, _, top = text.get_charbox(said.index(first_words), loose=True)
        _, bottom, _, _ = text.get_charbox(said.rindex(last_words), loose=True)
        upper = (page.get_height() - top - _PADDING) * _PIXELS_IN_A_POINT
        lower = (page.get_height() - bottom + _PADDING) * _PIXELS_IN_A_POINT
    excerpt = io.BytesIO()
    cut_blank_space(whole.crop((0, upper, whole.width, lower))).save(excerpt, "PNG")
    return f"data:image/png;base64,{base64.b64encode(excerpt.getvalue()).decode()}"


def draw(source: bytes, copies: dict[str, bytes]) -> None:
    """Save the picture at twice its width, so that it is sharp on a fine screen."""
    html = _LAYOUT.format(
        source=cut_excerpt(source, "At 21:40", "well."),
        reviewer=cut_excerpt(copies["reviewer"], "At 21:40", "well."),
        father=cut_excerpt(copies["family-one"], "[Withheld]", "[Withheld]"),
    )
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])
        page = browser.new_page(viewport={"width": WIDTH, "height": 100}, device_scale_factor=2)
        page.set_content(f"<!DOCTYPE html>{html}")
        screenshot = page.screenshot(full_page=True)
    with Image.open(io.BytesIO(screenshot)) as picture:
        # Sixteen greys, from black to white, keep the file small.
        greys = picture.convert("L").point(lambda grey: round(grey / 17) * 17)
    greys.quantize(16).save(PICTURE, optimize=True)


def main() -> None:
    """Make the picture from a Lockgate of its own, with the name model."""
    source = make_source()
    with tempfile.TemporaryDirectory() as folder:
        copies = share(source, Path(folder, "data"))
    draw(source, copies)


if __name__ == "__main__":
    main()
