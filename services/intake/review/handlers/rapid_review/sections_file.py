"""The file in which a partnership names its own sections of the rapid review."""

from pathlib import Path

from services.intake.domain.rapid_review.sections import SECTIONS, Section, read_sections
from shared.domain.errors import Invalid


def load_sections(path: Path | None) -> tuple[Section, ...]:
    """Those of the file, or ours without one; raises Invalid ``setting-invalid``."""
    if path is None:
        return SECTIONS
    try:
        return read_sections(path.read_bytes())
    except OSError as error:
        raise Invalid(
            "setting-invalid", "The file of the rapid review's sections cannot be read."
        ) from error
