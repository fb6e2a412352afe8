"""An upgrade downloads through the site's proxy, from a shell that knows of none."""

import os
import tarfile
from pathlib import Path

import pytest

from services.commands.upgrade.building import build_release

SITE = {
    "HTTPS_PROXY": "http://proxy.example:3128",
    "NO_PROXY": "mirror.example",
    "SSL_CERT_FILE": "/etc/ssl/site.pem",
    "LOCKGATE_CONTACT": "Pat",
}


@pytest.fixture(autouse=True)
def _new_shell(monkeypatch):
    """Root has exported nothing."""
    for name in (*SITE, "PIP_CERT"):
        monkeypatch.delenv(name, raising=False)
        monkeypatch.delenv(name.lower(), raising=False)


def read_build_environment(folder: Path) -> dict[str, str]:
    """Build a release whose Makefile only writes its environment down, and return that."""
    (folder / "Makefile").write_text("venv:\n\t@env -0 > environment\n")
    archive, home, program = folder / "new.tar.gz", folder / "home", folder / "releases/new"
    with tarfile.open(archive, "w:gz") as packed:
        packed.add(folder / "Makefile", "lockgate/Makefile")
    home.mkdir()
    with (folder / "lock").open("w") as lock:
        build_release(archive, program, home, lock.fileno(), SITE)
    lines = (program / "environment").read_text().split("\0")[:-1]
    return dict(line.split("=", 1) for line in lines)


def test_the_build_gets_the_proxy_and_the_authorities_of_the_site(tmp_path):
    """It gets none of the site's other settings."""
    environment = read_build_environment(tmp_path)
    assert {name: environment.get(name) for name in SITE} == SITE | {"LOCKGATE_CONTACT": None}
    assert environment["PIP_CERT"] == SITE["SSL_CERT_FILE"]
    assert "HTTPS_PROXY" not in os.environ


@pytest.mark.parametrize("name", ["HTTPS_PROXY", "https_proxy"])
def test_a_proxy_that_root_has_exported_comes_first(name, tmp_path, monkeypatch):
    """In either spelling, as it did before the site's was passed on."""
    monkeypatch.setenv(name, "http://other.example:8080")
    environment = read_build_environment(tmp_path)
    assert environment[name] == "http://other.example:8080"
    assert SITE["HTTPS_PROXY"] not in environment.values()
