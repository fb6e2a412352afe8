"""Makes the pictures of the README and the guides from the real pages: ``make pictures``."""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from PIL import Image
from playwright.sync_api import sync_playwright

from benchmarks.case.measure import serve_folder
from benchmarks.case.papers import Paper
from benchmarks.case.review import Review
from services.commands.demo.stories import files
from services.commands.demo.stories.cast import REGISTER
from services.redaction.domain.register.entries import load_register
from tests.browser import copies_picture
from tests.browser.workbench_steps import settle
from tests.builders.files import pdf_text
from tests.chromium import CHROMIUM

HERE = Path(__file__).parent
PICTURES = HERE.parents[1] / "docs" / "pictures"
WINDOW = 800
"""How much of a page's height is shown, in pixels."""
_READING = "test_reader.py::test_reading_noting_and_a_recall"
SHOWN = {
    "second-reading": (
        "test_effort.py::test_a_second_reader_turns_to_another_recipient_and_sends_back",
        "per-approver-second-look-1280",
    ),
    "reader": (_READING, "reviewer-contents-1280"),
    "family": (_READING, "family-one-a-document-320"),
}
"""For each picture, the test that comes to its page and the name of its screenshot there."""


def photograph_workbench(folder: Path) -> None:
    """Save the README's screenshot, from a `lockgate run` with the defaults and the name model."""
    with (
        serve_folder(HERE.parents[1], folder / "data", model=True) as settings,
        sync_playwright() as playwright,
    ):
        review = Review.open(settings, load_register(json.dumps(REGISTER)))
        review.read([Paper("police.pdf", pdf_text([files.POLICE]), 1, b"")])
        (document,) = review._list_states()
        cookies = review.story.players["redaction-officer"].browser().cookies
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])
        page = browser.new_page(viewport={"width": 1280, "height": WINDOW})
        page.context.add_cookies(
            [{"name": one.name, "value": one.value, "url": settings.base_url} for one in cookies]
        )
        page.goto(f"{settings.base_url}/redaction/documents/{document}", wait_until="networkidle")
        settle(page)
        page.screenshot(path=folder / "workbench.png")


def main() -> None:
    """Run those tests, and keep the top of each screenshot in few colours. Then play the demo."""
    tests = sorted({f"{HERE / test}" for test, _ in SHOWN.values()})
    with tempfile.TemporaryDirectory() as folder:
        environment = os.environ | {"BROWSER_PICTURES": folder}
        subprocess.run([sys.executable, "-m", "pytest", "-q", *tests], env=environment, check=True)
        photograph_workbench(Path(folder))
        for name, (_, screenshot) in {**SHOWN, "workbench": ("", "workbench")}.items():
            with Image.open(Path(folder, f"{screenshot}.png")) as page:
                top = page.convert("RGB").crop((0, 0, page.width, min(page.height, WINDOW)))
            top.quantize(128).save(PICTURES / f"{name}.png", optimize=True)
    copies_picture.main()


if __name__ == "__main__":
    main()
