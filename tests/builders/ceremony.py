"""Follows the printed steps of the key ceremony, with a printer and three holders who type."""

import re
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from tests.builders.project import DOCS, resolve_command

_STEP = re.compile(r"^\d+\. \[ \] (.*)", re.MULTILINE)
_SHARE = re.compile(r"(?:^    \S.*\n)+", re.MULTILINE)


def find_steps(page: str, heading: str) -> list[str]:
    """The steps to tick in whatever a section of a page links to."""
    section = (DOCS / page).read_text().partition(f"\n## {heading}")[2].partition("\n## ")[0]
    steps = []
    for name, anchor in re.findall(r"\]\(([\w./-]+\.md)#?([\w-]*)\)", section):
        for part in ((DOCS / page).parent / name).read_text().split("\n## "):
            if anchor in {"", part.partition("\n")[0].lower().replace(" ", "-")}:
                steps += _STEP.findall(part)
    assert steps, f"{page} links to no steps below {heading}"
    return steps


@dataclass
class Ceremony:
    """People at a shell with these variables; their files and paper are in ``folder``."""

    folder: Path
    shell: Mapping[str, str]

    def read_paper(self) -> str:
        """All that was printed."""
        paper = self.folder / "paper"
        return paper.read_text() if paper.exists() else ""

    def follow(self, steps: list[str]) -> str:
        """What the steps' commands say. A step may touch a secret's file only by a command."""
        self.folder.mkdir(exist_ok=True)
        said = ""
        for step in steps:
            commands = [one for one in re.findall(r"`([^`]+)`", step) if " " in one]
            assert commands or "_FILE" not in step, f"no command to try in: {step}"
            said += "".join(map(self._run, commands))
        return said

    def _run(self, command: str) -> str:
        script = "lp() { cat >> paper; }\n" + resolve_command(command).replace("/dev/shm/", "")
        shares = "".join(f"{' '.join(one.split())}\n" for one in _SHARE.findall(self.read_paper()))
        done = subprocess.run(
            ["bash", "-euo", "pipefail", "-c", script], cwd=self.folder, env=self.shell,
            input=shares, capture_output=True, text=True, check=False, timeout=600,
        )  # fmt: skip
        assert done.returncode == 0, f"{command}\n{done.stdout}{done.stderr}"
        return done.stdout
