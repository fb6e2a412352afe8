"""The environment of the processes that tests start."""

import os

RULES_ALONE = {"LOCKGATE_NER": "false"}
"""Tests behave the same whether or not the name model is installed; ``with_model`` turns it on."""


def get_model_settings() -> dict[str, str]:
    """Return the models' variables, as the running test has set them.

    The name model is off unless the test asks for ``with_model``. Text recognition is on unless it
    asks for ``without_ocr``.
    """
    names = ("LOCKGATE_NER", "LOCKGATE_MODELS_DIR", "LOCKGATE_OCR")
    return RULES_ALONE | {name: os.environ[name] for name in names if name in os.environ}


def clear_settings() -> dict[str, str]:
    """This process's variables without Lockgate's settings, but for those of the models."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith("LOCKGATE_")}
    return kept | get_model_settings()
