"""What building the package does beyond copying files; Hatchling calls it (``pyproject.toml``)."""

import re
import runpy
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface
from hatchling.metadata.plugin.interface import MetadataHookInterface
from packaging.version import Version

HERE = Path(__file__).resolve().parent
REQUIREMENTS = HERE.parents[1] / "requirements"
_NAME = re.compile(r"^[a-z0-9][a-z0-9.-]*", re.MULTILINE)
_LOCKED = re.compile(r"^([a-z0-9][a-z0-9.-]*)(?:\[\w+\])?==(\S+)", re.MULTILINE)


def required(name: str, operator: str) -> list[str]:
    """What ``requirements/NAME.in`` asks for, each compared to the version that is locked.

    Where each platform has a version of its own, that is the oldest.
    """
    pins = _LOCKED.findall((REQUIREMENTS / f"{name}.txt").read_text(encoding="utf-8"))
    locked = dict(sorted(pins, key=lambda pin: Version(pin[1]), reverse=True))
    found = []
    for line in (REQUIREMENTS / f"{name}.in").read_text(encoding="utf-8").splitlines():
        if package := _NAME.match(line):
            comma = "," if re.search(r"[<>=]", line) else ""
            found.append(f"{line}{comma}{operator}{locked[package[0].replace('.', '-')]}")
    return found


class Requirements(MetadataHookInterface):
    """The package needs what the running system needs, no older than what is tested."""

    def update(self, metadata: dict[str, Any]) -> None:
        """Fill in the dependencies, and those of the extras."""
        ner = (REQUIREMENTS / "ner.in").read_text(encoding="utf-8").splitlines()
        metadata["dependencies"] = required("base", ">=")
        metadata["optional-dependencies"] = {
            "demo": required("demo", ">="),
            "ner": [line for line in ner if _NAME.match(line)],
        }


class Assets(BuildHookInterface):
    """No wheel or source archive is made without the front-end assets."""

    def dependencies(self) -> list[str]:
        """Where the assets are due: fontTools, and a Node.js if the machine has none."""
        assets = runpy.run_path(str(HERE / "build.py"))
        if assets["is_current"]():
            return []
        node = [] if assets["own_npm"]() else required("assets", "==")
        return [*required("fonts", "=="), *node]

    def initialize(self, _version: str, _build_data: dict[str, Any]) -> None:
        """Build the assets where they are due."""
        runpy.run_path(str(HERE / "build.py"))["build"]()
