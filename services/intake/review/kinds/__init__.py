"""The kinds of record. Each module here declares some in ``KINDS``; nothing else lists them."""

from __future__ import annotations

import importlib
import pkgutil

from services.intake.review.handlers.case_records import Kind


def declared() -> tuple[Kind, ...]:
    """Every kind."""
    modules = (f"{__name__}.{one.name}" for one in pkgutil.iter_modules(__path__))
    return tuple(kind for name in modules for kind in importlib.import_module(name).KINDS)
