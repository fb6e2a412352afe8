"""The independent verifier: proves that nothing of the register can be recovered from a file.

Its certificate and its positive control are here too. Start with ``verify.py``.

Shares no code with detectors, readers, editions or the redaction domain, so that a mistake there
cannot hide itself here. ``verify_files`` is the way in; ``python -m services.redaction.proof``
runs it as a process of its own.
"""

from importlib import import_module
from typing import TYPE_CHECKING, Any

from services.redaction.proof.report import FileReport, Finding, Report

if TYPE_CHECKING:
    from services.redaction.proof.verify import VERIFIER, verify_files

__all__ = ["VERIFIER", "FileReport", "Finding", "Report", "verify_files"]


def __getattr__(name: str) -> Any:
    """Load the verifier at first use: those who ask its process need only its small modules."""
    if name not in __all__:
        raise AttributeError(name)
    return getattr(import_module(f"{__name__}.verify"), name)
