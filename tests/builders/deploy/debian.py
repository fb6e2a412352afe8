"""A throwaway Debian 13 under systemd, and releases to install on it. See ``machine.sh``."""

from __future__ import annotations

import ctypes
import hashlib
import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.builders.project import PROJECT, typed

SCRIPT = Path(__file__).with_name("machine.sh")
_CLONE_NEWNET = 0x40000000
_PATIENCE = 1800
_FOR_A_SHARE = "sshfs socat"
# The machine has no network. It installs from packages that were fetched while it was made.
_PIP_OFFLINE = "[global]\nno-index = true\nfind-links = /var/cache/wheels\n"


@dataclass(frozen=True)
class Machine:
    """Its files are in ``root``. Commands run as its root user, in ``/root``."""

    folder: Path

    @property
    def root(self) -> Path:
        """Where its ``/`` is."""
        return self.folder / "root"

    def control(self, *words: str) -> str:
        """Give ``machine.sh`` an order, which must end well; returns all that it printed."""
        done = subprocess.run(
            [SCRIPT, self.folder, *words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True, check=False, timeout=_PATIENCE,
        )  # fmt: skip
        assert done.returncode == 0, f"{words}\n{done.stdout[-6000:]}"
        return done.stdout

    def run(self, script: str) -> str:
        """Run a script in which every command must end well."""
        return self.control("run", f"set -eo pipefail\n{script}")

    def refuse(self, script: str) -> str:
        """Run a script that must end badly."""
        return self.run(f"! bash -ec {shlex.quote(script)}")

    def hand_in(self, source: Path, place: str) -> None:
        """Copy a folder into the machine."""
        shutil.copytree(source, self.root / place.lstrip("/"))

    @contextmanager
    def joining_network(self) -> Iterator[None]:
        """Let this thread's new connections go to the machine's loopback."""
        pid = self.control("pid").strip()
        with (
            Path("/proc/thread-self/ns/net").open() as own,
            Path("/proc", pid, "ns/net").open() as its,
        ):
            _join(its.fileno())
            try:
                yield
            finally:
                _join(own.fileno())


def _join(network: int) -> None:
    if ctypes.CDLL(None, use_errno=True).setns(network, _CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def make_image(folder: Path, requirements: list[Path]) -> Machine:
    """Return a stopped machine with the install runbook's Debian packages; made once a folder."""
    image, ready = Machine(folder), folder / "ready"
    lists = [_FOR_A_SHARE.encode(), *(file.read_bytes() for file in requirements)]
    wanted = hashlib.sha256(b"".join(lists)).hexdigest()
    if ready.exists() and ready.read_text() == wanted:
        return image
    if not (folder / "made").exists():
        image.control("make")
    image.control("boot")
    try:
        install = typed("runbooks/install.md", "1.").splitlines()[0]
        image.control("run", "--net", f"DEBIAN_FRONTEND=noninteractive {install} {_FOR_A_SHARE}")
        image.run("python3 -m venv /tmp/fetching")
        download = "/tmp/fetching/bin/pip download --quiet --dest /var/cache/wheels"
        image.control("run", "--net", f"{download} --isolated setuptools wheel")
        for file in requirements:
            shutil.copy(file, image.root / "root/wanted.txt")
            image.control("run", "--net", f"{download} --isolated --requirement wanted.txt")
        (image.root / "etc/pip.conf").write_text(_PIP_OFFLINE)
    finally:
        image.control("stop")
    ready.write_text(wanted)
    return image


@contextmanager
def boot_copy(image: Machine, folder: Path) -> Iterator[Machine]:
    """Run a copy of a machine, and remove it afterwards."""
    subprocess.run(["cp", "--archive", "--reflink=auto", image.folder, folder], check=True)
    machine = Machine(folder)
    machine.control("boot")
    try:
        yield machine
    finally:
        machine.control("stop")
        shutil.rmtree(folder)


def build_release(source: Path, folder: Path) -> Path:
    """Build a checkout's source archive and its SHA256SUMS, as `make release` does."""
    build = [sys.executable, "-m", "hatchling", "build", "--target=sdist", f"--directory={folder}"]
    subprocess.run(build, cwd=source, check=True)
    [archive] = folder.glob("*.tar.gz")
    checksum = hashlib.sha256(archive.read_bytes()).hexdigest()
    (folder / "SHA256SUMS").write_text(f"{checksum}  {archive.name}\n")
    return archive


def check_out(commit: str, folder: Path) -> Path:
    """Write the files of a commit of this project to a new folder."""
    folder.mkdir()
    files = subprocess.check_output(["git", "archive", commit], cwd=PROJECT)
    subprocess.run(["tar", "--extract"], input=files, cwd=folder, check=True)
    return folder
