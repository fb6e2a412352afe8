"""The source of release 0.1.0, from git's history, to be measured in the same run."""

from __future__ import annotations

import compileall
import shutil
import subprocess
from pathlib import Path

COMMIT = "2006008"
_PROJECT = Path(__file__).resolve().parents[2]


def lacks() -> str:
    """Why the release cannot be measured here; empty when it can."""
    if shutil.which("git") is None:
        return "git is not installed"
    asked = ["git", "cat-file", "-e", f"{COMMIT}^{{commit}}"]
    if subprocess.run(asked, cwd=_PROJECT, capture_output=True, check=False).returncode:
        return f"git's history lacks commit {COMMIT} (clone all of it, or `git fetch --unshallow`)"
    return ""


def unpacked(folder: Path) -> str:
    """Where its packages are, unpacked and compiled when first asked for."""
    tree = folder / COMMIT
    if not tree.exists():
        tree.mkdir()
        asked = ["git", "archive", COMMIT, "services", "shared"]
        archive = subprocess.run(asked, cwd=_PROJECT, capture_output=True, check=True).stdout
        subprocess.run(["tar", "-x"], cwd=tree, input=archive, check=True)
        compileall.compile_dir(tree, quiet=1)
    return str(tree)
