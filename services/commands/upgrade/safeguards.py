"""Refuses an upgrade after which a live site's documents would wait for a missing safeguard."""

import shlex

from services.commands.setup.configuration import PROGRAM, SETTINGS
from services.hosting.safeguards import open_safeguards
from shared.domain.errors import Invalid
from shared.domain.safeguards import Safeguard
from shared.settings import Settings


def check_safeguards(settings: Settings) -> None:
    """Raise Invalid ``upgrade-safeguards``, which names each that is missing and what to do."""
    safeguards, _model = open_safeguards(settings)
    missing = safeguards.list_missing()
    if not missing:
        return
    folder = shlex.quote(str(settings.models_dir))
    fetch = f"LOCKGATE_MODELS_DIR={folder} {PROGRAM}/.venv/bin/lockgate models fetch"
    advice = {
        Safeguard.NAME_MODEL: f"The name model: run {fetch}, or set LOCKGATE_NER=false.",
        Safeguard.LANDLOCK: (
            "Landlock: follow docs/runbooks/alerts.md#without-landlock, or set "
            "LOCKGATE_REQUIRE_LANDLOCK=false."
        ),
        Safeguard.TESSERACT: (
            "Tesseract: install tesseract-ocr. To go without it, follow "
            "docs/runbooks/alerts.md#a-safeguard-is-missing."
        ),
    }
    lines = [
        "The new version would make documents wait, because this machine lacks:",
        *(f"- {advice[safeguard]}" for safeguard in missing),
        f"The settings are in {SETTINGS}. Then run the same command again. The site is as it was.",
    ]
    raise Invalid("upgrade-safeguards", "\n".join(lines))
