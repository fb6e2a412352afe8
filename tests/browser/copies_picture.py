"""Makes the README's pictures of what the demo's recipients get: two copies, and the pack.

`make pictures` runs it. To make them alone: ``python -m tests.browser.copies_picture``. Give it
the folder of a finished demo, and it does not play the demo again.
"""

import base64
import html
import io
import json
import sys
import tempfile
from pathlib import Path

import pypdfium2
from PIL import Image
from playwright.sync_api import sync_playwright

from services.commands.demo.command import play
from services.commands.demo.exhibits import cut_blank_space
from services.commands.demo.stories import files
from tests.chromium import CHROMIUM

PICTURES = Path(__file__).parents[2] / "docs" / "pictures"
WIDTH = 900
_PIXELS_IN_A_POINT = 3
_PADDING = 4
"""In points, above and below an excerpt."""
_RECORD = "Record of contact with families"
_STYLE = """
<style>
  body { margin: 0; padding: 10px; display: grid; gap: 14px; color: #0b0c0c; background: #f3f2f1;
         font: 13px Arial, "Liberation Sans", sans-serif }
  h2 { margin: 0 0 2px; font-size: 18px }
  p { margin: 0 0 5px }
  img, .source { display: block; width: 100%; box-sizing: border-box; border: 1px solid #858686 }
  img + h2 { margin-top: 12px }
  .source { padding: 10px; background: white }
  table { border-collapse: collapse; margin-top: 8px; font-size: 11.5px }
  td { padding: 6px 5px; border: 1px solid #858686; vertical-align: top }
</style>
"""
_COPIES = """
<body style="grid-template-columns: 38fr 62fr">
<div>
  <h2>What the school sent</h2><p>Everybody in this record is made up.</p>
  <div class="source"><strong>{title}</strong><table>{rows}</table></div>
</div>
<div>
  <h2>The reviewer’s copy</h2><p>Labels stand for names and numbers.</p>
  <img src="{reviewer}">
  <h2>A father’s copy</h2><p>Kofi’s father gets only the record of his own contact with the school.</p>
  <img src="{father}">
</div>
"""
_PACK = """
<body style="grid-template-columns: 1fr 1fr">
<div><h2>The cover of the Panel’s pack</h2><p>The case is made up.</p><img src="{cover}"></div>
<div><h2>The rapid review</h2><p>It was written with real names.</p><img src="{review}"></div>
"""


def make_address(picture: Image.Image) -> str:
    """Return an address that holds the picture."""
    file = io.BytesIO()
    picture.save(file, "PNG")
    return f"data:image/png;base64,{base64.b64encode(file.getvalue()).decode()}"


def cut_record(folder: Path) -> str:
    """Return a recipient's copy of the school's record, from its heading to the table's end."""
    listed = json.loads((folder / "manifest.json").read_bytes())["files"]
    [name] = [file["name"] for file in listed if _RECORD in file["title"]]
    with pypdfium2.PdfDocument(folder / name) as document:
        page = document[0]
        text = page.get_textpage()
        whole = page.render(scale=_PIXELS_IN_A_POINT).to_pil()
        said = text.get_text_range()
        _, _, _, heading = text.get_charbox(said.index(_RECORD), loose=True)
        _, _, _, footer = text.get_charbox(said.rindex("Page 1 of"), loose=True)
        upper = (page.get_height() - heading - _PADDING) * _PIXELS_IN_A_POINT
        lower = (page.get_height() - footer - _PADDING) * _PIXELS_IN_A_POINT
    return make_address(cut_blank_space(whole.crop((0, upper, whole.width, lower))))


def draw_page(pdf: Path, words: str) -> str:
    """Return the whole of the first page that has these words."""
    with pypdfium2.PdfDocument(pdf) as document:
        page = next(page for page in document if words in page.get_textpage().get_text_range())
        return make_address(page.render(scale=_PIXELS_IN_A_POINT).to_pil())


def save(body: str, name: str) -> None:
    """Save a picture at twice its width, so that it is sharp on a fine screen."""
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])
        page = browser.new_page(viewport={"width": WIDTH, "height": 100}, device_scale_factor=2)
        page.set_content(f"<!DOCTYPE html>{_STYLE}{body}")
        screenshot = page.screenshot(full_page=True)
    with Image.open(io.BytesIO(screenshot)) as picture:
        few_colours = picture.convert("RGB").quantize(32, Image.Quantize.MAXCOVERAGE, kmeans=1)
    few_colours.save(PICTURES / name, optimize=True)


def draw(out: Path) -> None:
    """Make both pictures from the folder that the demo wrote."""
    rows = ("<tr>" + "".join(f"<td>{html.escape(cell)}" for cell in row) for row in files.CONTACTS)
    copies = {"reviewer": cut_record(out / "reviewer"), "father": cut_record(out / "family-one")}
    save(_COPIES.format(title=_RECORD, rows="".join(rows), **copies), "copies.png")
    pack = out / "panel" / "rapid-review.pdf"
    cover, review = draw_page(pack, "Signatories"), draw_page(pack, "Both children")
    save(_PACK.format(cover=cover, review=review), "pack.png")


def main() -> None:
    """Play the demo on a Lockgate of its own, and make the pictures."""
    with tempfile.TemporaryDirectory() as folder:
        out = Path(folder, "out")
        if play("", out, Path(folder, "no-site")):
            sys.exit("The demo did not pass, so its pictures were not made.")
        draw(out)


if __name__ == "__main__":
    if sys.argv[1:]:
        draw(Path(sys.argv[1]))
    else:
        main()
