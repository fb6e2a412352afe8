"""Reads the files of weights that Lockgate ships for one published name model."""

import hashlib
import json
from pathlib import Path
from typing import Any

from services.redaction.ner import published
from services.redaction.ner.installed import Installed


def read_weights(file: Path, installed: Installed) -> tuple[str, dict[str, Any]] | None:
    """Return a file's checksum and weights, or None if they were fitted to another model."""
    content = file.read_bytes()
    weights = json.loads(content)
    if weights["weights_sha256"] != installed.model.files[published.WEIGHTS].sha256:
        return None
    return hashlib.sha256(content).hexdigest(), weights
