"""The kinds of record: each is a form, from which a page, an API route and a log entry follow.

Each module here declares some in ``KINDS``; nothing else lists them. Start with ``contact.py``, a
small one.
"""

import importlib
import pkgutil
from types import ModuleType

from services.intake.handlers.case_records import Kind, Link


def declared() -> tuple[Kind, ...]:
    """Every kind."""
    return tuple(kind for module in _modules() for kind in module.KINDS)


def links() -> tuple[Link, ...]:
    """Every page on the review's task list that is no kind's, from the modules' ``LINKS``."""
    return tuple(link for module in _modules() for link in getattr(module, "LINKS", ()))


def _modules() -> list[ModuleType]:
    names = (f"{__name__}.{one.name}" for one in pkgutil.iter_modules(__path__))
    return [importlib.import_module(name) for name in names]
