"""Reads the detection vectors of tests/vectors/detection and says whether one holds."""

from dataclasses import dataclass
from pathlib import Path

from services.redaction.detectors.base import Detector
from services.redaction.detectors.entities.proper import ProperNameDetector
from services.redaction.detectors.quasi.events import EventDetector
from services.redaction.detectors.quasi.relations import RelationDetector
from services.redaction.detectors.registered.matcher import RegisterDetector
from services.redaction.detectors.structured.dates.detector import DateDetector
from services.redaction.detectors.structured.identifiers.codes import CodeDetector
from services.redaction.detectors.structured.identifiers.detector import IdentifierDetector
from services.redaction.domain.register.entries import Register
from tests.builders.detectors.detecting import detect
from tests.builders.detectors.model_guesses import drop_known_guesses

FOLDER = Path(__file__).parents[2] / "vectors" / "detection"

RULES: tuple[Detector, ...] = (
    RegisterDetector(),
    IdentifierDetector(),
    DateDetector(),
    ProperNameDetector(),
    RelationDetector(),
    EventDetector(),
    CodeDetector(),
)
"""Without the learned detector, whose finds are measured elsewhere."""


@dataclass(frozen=True, slots=True)
class Vector:
    """One line: what is expected of the part ``covered`` of ``text``."""

    expected: str
    covered: str
    text: str


def read(name: str) -> list[Vector]:
    """All vectors of one file, in order."""
    lines = (FOLDER / name).read_text(encoding="utf-8").splitlines()
    return [_vector(line) for line in lines if line.strip() and not line.startswith("#")]


def _vector(line: str) -> Vector:
    expected, covered, text = (part.strip() for part in line.split(" | ", 2))
    shown = [part.replace("\\n", "\n").replace("\\t", "\t") for part in (covered, text)]
    return Vector(expected, *shown)


def failure(vector: Vector, register: Register) -> str:
    """What is wrong, or an empty string."""
    spans = drop_known_guesses(vector.text, detect(vector.text, register, RULES))
    part = vector.covered or vector.text
    start = vector.text.index(part)
    over = [s for s in spans if s.start < start + len(part) and s.end > start]
    shown = [(vector.text[s.start : s.end], str(s.category), s.confidence) for s in over]
    if vector.expected == "keep":
        return f"not kept: {shown}" if over else ""
    inside = {i for s in over for i in range(s.start, s.end)}
    gaps = [i for i in range(start, start + len(part)) if part[i - start].isalnum()]
    if any(i not in inside for i in gaps):
        return f"not covered: {shown}"
    kinds = {str(s.category) for s in over}
    return "" if kinds <= set(vector.expected.split("/")) else f"other kind: {shown}"
