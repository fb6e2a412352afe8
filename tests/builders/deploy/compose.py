"""The containers of docker-compose.yml."""

from typing import Any

import yaml

from tests.builders.project import PROJECT

TEXT = (PROJECT / "docker-compose.yml").read_text(encoding="utf-8")
FILE: dict[str, Any] = yaml.safe_load(TEXT)
CONTAINERS: dict[str, dict[str, Any]] = FILE["services"]
