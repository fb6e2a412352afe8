"""Makes the pictures of the README and the guides from the real pages: ``make pictures``."""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
from pathlib import Path

from PIL import Image

HERE = Path(__file__).parent
PICTURES = HERE.parents[1] / "docs" / "pictures"
WINDOW = 800
"""How much of a page's height is shown, in pixels."""
_READING = "test_reader.py::test_reading_noting_and_a_recall"
SHOWN = {
    "workbench": (
        "test_workbench.py::test_a_printed_page_is_selected_and_covered_with_the_mouse",
        "officer-printed-page-1280",
    ),
    "second-reading": (
        "test_effort.py::test_a_second_reader_turns_to_another_recipient_and_sends_back",
        "per-approver-second-look-1280",
    ),
    "reader": (_READING, "reviewer-contents-1280"),
    "family": (_READING, "family-one-a-document-320"),
}
"""For each picture, the test that comes to its page and the name of its screenshot there."""


def main() -> None:
    """Run those tests, and keep the top of each screenshot in few colours."""
    tests = sorted({f"{HERE / test}" for test, _ in SHOWN.values()})
    with tempfile.TemporaryDirectory() as folder:
        environment = os.environ | {"BROWSER_PICTURES": folder}
        subprocess.run([sys.executable, "-m", "pytest", "-q", *tests], env=environment, check=True)
        for name, (_, screenshot) in SHOWN.items():
            with Image.open(Path(folder, f"{screenshot}.png")) as page:
                top = page.convert("RGB").crop((0, 0, page.width, min(page.height, WINDOW)))
            top.quantize(128).save(PICTURES / f"{name}.png", optimize=True)


if __name__ == "__main__":
    main()
