"""Answers to a command's questions, from a TOML file."""

import tomllib
from pathlib import Path

from shared.domain.errors import Invalid
from shared.domain.file_types.text_encodings import require_text


def read_answers(file: Path | None) -> dict[str, str]:
    """Each answer as text; none without a file. Raises Invalid if it cannot be read."""
    try:
        found = tomllib.loads(require_text(file.read_bytes(), "file of answers")) if file else {}
    except tomllib.TOMLDecodeError as error:
        said = f'Write each answer on a line, as name = "answer". {error}.'
        raise Invalid("answers-file", said) from error
    return {name: str(value) for name, value in found.items()}
