"""The environment of the processes that tests start."""

import os
import shutil

from shared.adapters.sandbox import landlock

RULES_ALONE = {"LOCKGATE_NER": "false"}
"""Tests behave the same whether or not the name model is installed; ``with_model`` turns it on."""

WAIVERS = {
    name: "false"
    for name, is_there in (
        ("LOCKGATE_REQUIRE_LANDLOCK", landlock.version()),
        ("LOCKGATE_REQUIRE_TESSERACT", shutil.which("tesseract")),
    )
    if not is_there
}
"""The tests need only Python, so their live sites and commands go without what the machine lacks."""


def get_model_settings() -> dict[str, str]:
    """Return the models' variables, as the running test has set them.

    The name model is off unless the test asks for ``with_model``. Text recognition is on unless it
    asks for ``without_ocr``.
    """
    names = ("LOCKGATE_NER", "LOCKGATE_MODELS_DIR", "LOCKGATE_OCR")
    chosen = {name: os.environ[name] for name in names if name in os.environ}
    return RULES_ALONE | WAIVERS | chosen


def clear_settings() -> dict[str, str]:
    """This process's variables without Lockgate's settings, but for those of the models."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith("LOCKGATE_")}
    return kept | get_model_settings()
