"""Detection with the running test's model: a detector test runs without the real one and with it."""

from services.redaction.detectors import base
from services.redaction.detectors.ner.scores import Model
from services.redaction.engine.detection import detectors as engine

MODEL: Model | None = None
"""Set by tests/unit/redaction/detectors/conftest.py."""


def detect(text, register, detectors=base.DEFAULT):
    """The detectors' proposals."""
    return base.detect(text, register, detectors, MODEL)


def detection(*brought):
    """Detection as the service composes it, which adds what the verifier would stop."""
    return engine.detection(*brought, model=MODEL)
