"""The environment of the processes that tests start."""

from __future__ import annotations

import os

RULES_ALONE = {"LOCKGATE_NER": "false"}
"""Tests behave the same whether or not the name model is installed; ``tests/model`` turns it on."""


def clear_settings() -> dict[str, str]:
    """This process's variables without Lockgate's settings, but with the name model turned off."""
    return {k: v for k, v in os.environ.items() if not k.startswith("LOCKGATE_")} | RULES_ALONE
