"""The source of the last release, from git's history, to be measured in the same run."""

import compileall
import os
import shutil
import subprocess
import sys
from pathlib import Path

COMMIT = "ec6ad8dc"
NAME = "0.7.0"
"""The last release: every benchmark that compares with a release takes this one."""
_MODEL = "services/redaction/ner"
_PROJECT = Path(__file__).resolve().parents[2]


def lacks(commit: str = "") -> str:
    """Why the release cannot be measured here; empty when it can."""
    commit = commit or COMMIT
    if shutil.which("git") is None:
        return "git is not installed"
    asked = ["git", "cat-file", "-e", f"{commit}^{{commit}}"]
    if subprocess.run(asked, cwd=_PROJECT, capture_output=True, check=False).returncode:
        return f"git's history lacks commit {commit} (clone all of it, or `git fetch --unshallow`)"
    return ""


def choose_rules_alone(tree: Path) -> dict[str, str]:
    """The variables with which a tree works without the name model."""
    return {"LOCKGATE_NER": "false"} if (tree / _MODEL).is_dir() else {}


def choose_model(tree: Path) -> dict[str, str]:
    """The variables with which a tree uses the name model that this process would, if it can."""
    folder = os.environ.get("LOCKGATE_MODELS_DIR")
    return {"LOCKGATE_MODELS_DIR": folder} if folder and (tree / _MODEL).is_dir() else {}


def unpacked(folder: Path, commit: str = "") -> str:
    """Where its packages are, unpacked, built and compiled when first asked for."""
    commit = commit or COMMIT
    tree = folder / commit
    if not tree.exists():
        tree.mkdir()
        asked = ["git", "archive", commit, "services", "shared", "deploy"]
        archive = subprocess.run(asked, cwd=_PROJECT, capture_output=True, check=True).stdout
        subprocess.run(["tar", "-x"], cwd=tree, input=archive, check=True)
        subprocess.run([sys.executable, "deploy/assets/build.py"], cwd=tree, check=True)
        for package in ("services", "shared"):
            compileall.compile_dir(tree / package, quiet=1)
    return str(tree)
