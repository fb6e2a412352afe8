"""The units and example settings for systemd."""

import re
from pathlib import Path

from tests.builders.project import PROJECT

HERE = PROJECT / "deploy" / "systemd"


def parsed(path: Path) -> dict[str, list[tuple[str, str]]]:
    """The sections of a unit, each with its lines in order; asserts its form."""
    found: dict[str, list[tuple[str, str]]] = {}
    section = ""
    for line in path.read_text(encoding="utf-8").splitlines():
        if not line or line.startswith("#"):
            continue
        if heading := re.fullmatch(r"\[(\w+)\]", line):
            section = heading[1]
            found[section] = []
            continue
        name, equals, value = line.partition("=")
        assert equals, f"{path.name}: {line}"
        assert re.fullmatch(r"[A-Z]\w+", name)
        found[section].append((name, value))
    return found


def given(path: Path) -> dict[str, str]:
    """A file of settings."""
    lines = path.read_text(encoding="utf-8").splitlines()
    return dict(line.split("=", 1) for line in lines if line and not line.startswith("#"))
