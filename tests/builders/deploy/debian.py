"""A throwaway Debian 13 under systemd, and releases to install on it. See ``machine.sh``."""

import hashlib
import os
import shlex
import shutil
import subprocess
import sys
import sysconfig
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.builders.project import PROJECT, typed
from tests.servers import absent

SCRIPT = Path(__file__).with_name("machine.sh")
_PATIENCE = 1800
# For a share; for earlier releases, which use Debian's Python; and what a built Python links to.
_BESIDES = "sshfs socat python3-venv libffi8 libsqlite3-0"
PYTHON = f"python{sysconfig.get_python_version()}"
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
            os.setns(its, os.CLONE_NEWNET)
            try:
                yield
            finally:
                os.setns(own, os.CLONE_NEWNET)


def make_image(folder: Path, requirements: dict[str, Path]) -> Machine:
    """Return a stopped machine with what the install runbook asks for; made once a folder.

    ``requirements`` has each release's locked packages, by the Python that installs them.
    """
    image, ready = Machine(folder), folder / "ready"
    lists = [_BESIDES.encode(), *(file.read_bytes() for file in requirements.values())]
    wanted = hashlib.sha256(b"".join(lists)).hexdigest()
    if ready.exists() and ready.read_text() == wanted:
        return image
    if not (folder / "made").exists():
        image.control("make")
    image.control("boot")
    try:
        install = typed("runbooks/install.md", "1.").splitlines()[0]
        image.control("run", "--net", f"DEBIAN_FRONTEND=noninteractive {install} {_BESIDES}")
        _install_this_python(image)
        download = "/tmp/fetching/bin/pip download --quiet --dest /var/cache/wheels"
        for python, file in requirements.items():
            image.run(f"{python} -m venv --clear /tmp/fetching")
            image.control("run", "--net", f"{download} --isolated setuptools wheel")
            shutil.copy(file, image.root / "root/wanted.txt")
            image.control("run", "--net", f"{download} --isolated --requirement wanted.txt")
        (image.root / "etc/pip.conf").write_text(_PIP_OFFLINE)
    finally:
        image.control("stop")
    ready.write_text(wanted)
    return image


def _install_this_python(machine: Machine) -> None:
    """Debian has none so new, so the machine gets a copy of the one that runs the tests."""
    folder = Path(sys.base_prefix).resolve()
    if folder == Path("/usr") or folder.parts[1] not in ("opt", "usr"):
        absent("a Python in /opt or /usr/local")
    if not (machine.root / "usr/local/bin" / PYTHON).is_symlink():
        shutil.copytree(
            folder, machine.root / folder.relative_to("/"), symlinks=True, dirs_exist_ok=True
        )
        machine.run(f"ldconfig; command -v {PYTHON} || ln -s {folder}/bin/{PYTHON} /usr/local/bin")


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
