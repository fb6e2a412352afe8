"""Which safeguards a site requires, and how to see whether this machine has them.

A live site requires each, unless its setting says otherwise. A practice site must run on any
machine that has Python, so it requires only what its settings ask for.
"""

import shutil
from collections.abc import Callable

from services.hosting.name_model import NameModel
from services.redaction.handlers.reading.safeguards import Safeguards
from shared.adapters.sandbox import landlock
from shared.domain.safeguards import Safeguard
from shared.runtime.compose import is_live
from shared.settings import Settings


def list_required(settings: Settings) -> list[Safeguard]:
    """Return the safeguards for which this site's work waits."""
    live = _is_live(settings)
    is_required = {
        Safeguard.NAME_MODEL: live and settings.ner,
        Safeguard.LANDLOCK: requires_landlock(settings),
        Safeguard.TESSERACT: live and settings.ocr and settings.require_tesseract,
    }
    return [safeguard for safeguard in Safeguard if is_required[safeguard]]


def requires_landlock(settings: Settings) -> bool:
    """Return whether this site reads no file without Landlock."""
    return _is_live(settings) if settings.require_landlock is None else settings.require_landlock


def _is_live(settings: Settings) -> bool:
    return is_live(settings, apart=bool(settings.vault_url or settings.front_desk_url))


def open_safeguards(settings: Settings, jobs: int = 1) -> tuple[Safeguards, NameModel]:
    """Return the site's safeguards, and the name model that is one of them."""
    required = list_required(settings)
    model = NameModel(settings, jobs, required)
    is_present: dict[Safeguard, Callable[[], bool]] = {
        Safeguard.NAME_MODEL: model.is_installed,
        Safeguard.LANDLOCK: lambda: landlock.version() > 0,
        Safeguard.TESSERACT: lambda: shutil.which("tesseract") is not None,
    }
    return Safeguards({safeguard: is_present[safeguard] for safeguard in required}), model
