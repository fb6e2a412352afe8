"""The package: what a wheel holds, and that an installed Lockgate needs no checkout."""

import re
import shutil
import subprocess
import sys
import sysconfig
import tarfile
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from email import message_from_bytes
from importlib.metadata import version
from pathlib import Path

import pytest
import requests
from packaging.requirements import Requirement

from services.commands.demo import extra
from services.commands.demo.free_port import free_port
from services.commands.demo.stories import cast, files
from shared.contracts.events import SERVICES
from shared.version import __version__
from shared.web.pages import assets
from tests.environment import clear_settings
from tests.installations import PROJECT
from tests.servers import absent, program

PACKAGES = ("services", "shared")
OUTSIDE = {k: v for k, v in clear_settings().items() if k != "PYTHONPATH"}


def run(*words: str | Path, cwd: Path, **variables: str) -> str:
    """What a command prints; it must end well."""
    done = subprocess.run(
        words, cwd=cwd, env=OUTSIDE | variables, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
    return done.stdout


@pytest.fixture(scope="module")
def dist(tmp_path_factory) -> Path:
    """What `make release` builds."""
    folder = tmp_path_factory.mktemp("dist")
    run(program("make"), "--old-file=dev", "release", f"DIST={folder}", cwd=PROJECT)
    return folder


def test_the_source_archive_holds_the_repository_and_the_assets(dist: Path) -> None:
    """Nothing that git ignores is in it but the assets, and both files have their checksums."""
    assert run("sha256sum", "--check", "SHA256SUMS", cwd=dist).count(": OK") == 2
    with tarfile.open(dist / f"lockgate-{__version__}.tar.gz") as archive:
        modes = {one.name.partition("/")[2]: one.mode for one in archive}
    assert modes[".ci/run"] == modes["deploy/systemd/shell.sh"] == 0o755
    built = ("shared/web/static/govuk/", "shared/font_files/", "shared/word_files/")
    assert {f"{one}STAMP" for one in built} <= modes.keys()
    if not (PROJECT / ".git").exists():
        absent("the repository")
    tracked, new = (
        set(run(program("git"), "ls-files", which, "--exclude-standard", cwd=PROJECT).splitlines())
        for which in ("--cached", "--others")
    )
    assert {one for one in modes if not one.startswith(built)} - new == tracked | {"PKG-INFO"}


def test_the_command_starts_from_a_folder_with_a_space(tmp_path: Path) -> None:
    """As `make venv` writes it."""
    home = tmp_path / "Pat's own folder"
    run(sys.executable, "-m", "venv", "--without-pip", home, cwd=tmp_path)
    run(home / "bin" / "python", PROJECT / "deploy" / "launcher.py", cwd=tmp_path)
    libraries = sysconfig.get_path("purelib")
    assert __version__ in run(home / "bin/lockgate", "--version", cwd=home, PYTHONPATH=libraries)


def test_the_wheel_holds_every_file_the_command_and_the_version(dist: Path) -> None:
    """Templates, weights and assets too, and nothing else; what it needs has a lowest version."""
    about = f"lockgate-{__version__}.dist-info/"
    with zipfile.ZipFile(dist / f"lockgate-{__version__}-py3-none-any.whl") as wheel:
        held = {name for name in wheel.namelist() if not name.startswith(about)}
        scripts = wheel.read(f"{about}entry_points.txt").decode()
        needs = message_from_bytes(wheel.read(f"{about}METADATA")).get_all("Requires-Dist")
    assert held == {
        str(path.relative_to(PROJECT))
        for package in PACKAGES
        for path in (PROJECT / package).rglob("*")
        if path.is_file() and "__pycache__" not in path.parts
    }
    assert {f"shared/web/static/{name}" for name in assets.NEEDED} <= held
    assert "lockgate = services.cli:main" in scripts
    asked = (PROJECT / "requirements" / "base.in").read_text().splitlines()
    optional = {Requirement(one).name for one in needs if "extra == 'demo'" in one}
    assert optional == set(extra.LIBRARIES)
    always = [one for one in needs if "extra ==" not in one]
    assert len(always) == sum(not line.startswith("#") for line in asked)
    assert {Requirement(one).name for one in needs if "extra == 'ner'" in one} == {
        "torch",
        "transformers",
    }
    assert all(">=" in str(Requirement(one).specifier) for one in needs)
    too_new = [one for one in map(Requirement, always) if version(one.name) not in one.specifier]
    assert too_new == []


@pytest.fixture
def source(tmp_path: Path) -> Path:
    """A repository of the project's files as they are now, in which nothing was built."""
    git, copy = program("git"), tmp_path / "source"
    for name in run(git, "ls-files", "-co", "--exclude-standard", cwd=PROJECT).splitlines():
        if (PROJECT / name).is_file():
            (copy / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(PROJECT / name, copy / name)
    assert not (copy / "shared" / "web" / "static" / "govuk").exists()
    run(git, "init", "-q", cwd=copy)
    run(git, "add", ".", cwd=copy)
    run(
        git, "-c", "user.name=T", "-c", "user.email=t@example.org", "commit", "-qm", "all", cwd=copy
    )
    return copy


@contextmanager
def serving(*words: str | Path, cwd: Path, **variables: str) -> Iterator[str]:
    """Where a command says that it answers, while it does."""
    with subprocess.Popen(
        words, cwd=cwd, env=OUTSIDE | variables, stdout=subprocess.PIPE, text=True
    ) as process:
        try:
            said = next((line for line in process.stdout if " answers on " in line), "")
            assert said, f"{words} ended with {process.wait()}"
            yield "http://" + said.split()[-1].removeprefix("http://")
        finally:
            process.terminate()
            process.communicate()


def assert_styled(site: str) -> None:
    """The sign-in page is served, and so is each style sheet and script that it names."""
    page = requests.get(f"{site}/sign-in", timeout=60)
    named = re.findall(r'"(/assets/[^"]+)"', page.text)
    assert any(one.endswith("govuk-frontend.min.css") for one in named), page.text
    assert all(requests.get(site + one, timeout=60).ok for one in named)


@pytest.mark.long
@pytest.mark.parametrize("way", ["wheel", "git"])
def test_an_installed_lockgate_needs_no_checkout(way: str, source: Path, tmp_path: Path) -> None:
    """In a new environment and an empty folder: redact, run, each service apart, then the demo."""
    home, elsewhere = tmp_path / "environment", tmp_path / "elsewhere"
    elsewhere.mkdir()
    run(sys.executable, "-m", "venv", home, cwd=tmp_path)
    pip, lockgate = home / "bin" / "pip", home / "bin" / "lockgate"
    if way == "wheel":
        run(pip, "wheel", "--no-deps", "--wheel-dir", tmp_path, source, cwd=tmp_path)
        run(pip, "install", *tmp_path.glob("lockgate-*.whl"), cwd=tmp_path)
    else:
        run(pip, "install", f"lockgate[demo] @ git+file://localhost{source}", cwd=tmp_path)
    shutil.rmtree(source)

    assert run(lockgate, "--version", cwd=elsewhere).split()[-1] == __version__

    (elsewhere / "register.json").write_text(cast.register_json())
    (elsewhere / "report.pdf").write_bytes(files.police_report())
    asked = ("--register", "register.json", "--audience", "REVIEWER", "--out", "redacted")
    run(lockgate, "redact", *asked, "report.pdf", cwd=elsewhere)
    assert list((elsewhere / "redacted").glob("*.pdf"))

    with serving(lockgate, "run", cwd=elsewhere, LOCKGATE_PORT="0") as site:
        assert_styled(site)

    run(lockgate, "issue", "issued", cwd=elsewhere)
    for service in SERVICES:
        shutil.copytree(elsewhere / "issued" / service, elsewhere / service / "keys")
        apart = {
            "LOCKGATE_DATA_DIR": service,
            "LOCKGATE_PORT": "0",
            "LOCKGATE_VAULT_URL": f"http://127.0.0.1:{free_port()}/library",
            "LOCKGATE_FRONT_DESK_URL": f"http://127.0.0.1:{free_port()}",
            "LOCKGATE_PANEL_KEY_FILE": "lockgate-data/panel-gateway/public-keys.json",
            "LOCKGATE_MANAGE_PORT": str(manage := free_port()),
        }
        with serving(lockgate, "serve", service, cwd=elsewhere, **apart) as site:
            assert requests.get(f"http://127.0.0.1:{manage}/live", timeout=60).ok
            if service == "intake":
                assert_styled(site)

    if way == "wheel":  # all of the above ran without the extra
        refused = subprocess.run([lockgate, "demo"], env=OUTSIDE, capture_output=True, check=False)
        assert (refused.returncode, extra.INSTALL in refused.stderr.decode()) == (2, True)
        run(pip, "install", f"{next(tmp_path.glob('lockgate-*.whl'))}[demo]", cwd=tmp_path)
    run(lockgate, "demo", cwd=elsewhere)
    assert list((elsewhere / "demo-output" / "reviewer").rglob("*.pdf"))
