"""A machine on which root's commands can be tried, and a site that is set up on it."""

import shlex
import shutil
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from services.commands.setup.configuration import CLAMD
from tests.builders.deploy.layers import OWN_LAYERS, SETUP, make_certificate, run
from tests.builders.project import PROJECT, typed


@pytest.fixture
def root(tmp_path: Path) -> Callable[[str], str]:
    """Run a script as root in `/opt/lockgate`; the users, files and folders it makes vanish."""
    given = {"LAYERS": str(tmp_path), "PROJECT": str(PROJECT)}

    def act(script: str) -> str:
        return run('exec unshare --mount bash -euc "$SCRIPT"', tmp_path, SCRIPT=script, **given)

    try:
        act(OWN_LAYERS)
    except AssertionError:
        pytest.skip("needs root, and a kernel that lays folders over one another")
    return lambda script: act(OWN_LAYERS + script)


@pytest.fixture
def made(root: Callable[[str], str]) -> str:
    """A script that sets a site up with the runbook's answers; its last line is the command."""
    if not (CLAMD.exists() and shutil.which("nginx")):
        pytest.skip("needs nginx and clamd")
    if root(f"runuser -u nobody -- {sys.executable} -c 'import click' || echo no"):
        pytest.skip("needs a Python that other users can run")
    answers = typed("runbooks/install.md", "2.", "toml").partition("Not asked")[0]
    return f"""{make_certificate("/etc/ssl/site")}
        echo {shlex.quote(answers)} > /etc/answers.toml
        {SETUP} > /etc/said"""
