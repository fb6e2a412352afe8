"""A wrong PIN is tried once: modules lock their user after a few attempts.

Each attempt is a process of its own, because a process logs in once for all its sessions. SoftHSM
shows by a flag of the token whether a login has failed since the last that succeeded.
"""

import importlib.util
import os
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from types import SimpleNamespace

import pytest

from shared.adapters.keys.pkcs11 import ModuleKeys, ModulePlace
from shared.domain.errors import Unavailable
from tests.servers import absent

PROJECT = Path(__file__).resolve().parents[2]
SOFTHSM = Path("/usr/lib/softhsm/libsofthsm2.so")
URL = f"pkcs11:token=pins;object=root?module-path={SOFTHSM}"
RIGHT, WRONG = "right-pin", "rihgt-pin"
EX_CONFIG = 78

_FAILED = f"""
import pkcs11
token = pkcs11.lib("{SOFTHSM}").get_token(token_label="pins")
print(bool(token.flags & pkcs11.TokenFlag.USER_PIN_COUNT_LOW))
token.open(user_pin="{RIGHT}").close()
"""
_OPEN = """
from services.cli import cli, main
from shared.runtime.compose import open_keys
from shared.settings import load_settings
cli.command("open-keys")(lambda: open_keys(load_settings()))
main()
"""
_CALLS = f"""
import pkcs11
from shared.adapters.keys.pkcs11 import ModuleKeys, ModulePlace
from shared.domain.errors import Unavailable
pin = "{WRONG}"
keys = ModuleKeys(ModulePlace.parse("{URL}"), lambda: pin)
for _ in range(3):
    try:
        keys.create()
    except Unavailable:
        exec({_FAILED!r})
pin = "{RIGHT}"
print(keys.create()[:4])
"""


@dataclass
class Module:
    """A token of SoftHSM, and an installation that has its root key there."""

    folder: Path

    def run(self, *command: str) -> subprocess.CompletedProcess[str]:
        """A program that sees this token alone."""
        own = {name: one for name, one in os.environ.items() if not name.startswith("LOCKGATE_")}
        own |= {
            "SOFTHSM2_CONF": str(self.folder / "softhsm2.conf"),
            "LOCKGATE_DATA_DIR": str(self.folder / "data"),
            "LOCKGATE_KEYS_URL": URL,
            "LOCKGATE_KEYS_SECRET_FILE": str(self.folder / "secrets" / "pin"),
        }
        return subprocess.run(
            command, env=own, cwd=PROJECT, capture_output=True, text=True, check=False, timeout=120
        )

    def start(self, pin: str) -> subprocess.CompletedProcess[str]:
        """A command of Lockgate's that opens the root key, as every start does, and no more."""
        (self.folder / "secrets" / "pin").write_text(pin)
        return self.run(sys.executable, "-c", _OPEN, "open-keys")

    def failed_login(self) -> bool:
        """Whether a login has failed since this was asked last."""
        return {"True\n": True, "False\n": False}[self.run(sys.executable, "-c", _FAILED).stdout]


@pytest.fixture
def pkcs11():
    """The library."""
    if importlib.util.find_spec("pkcs11") is None:
        absent("python-pkcs11")
    return importlib.import_module("pkcs11")


@pytest.fixture
def module(tmp_path, pkcs11) -> Module:
    """A fresh token."""
    if not SOFTHSM.exists() or shutil.which("softhsm2-util") is None:
        absent("softhsm2")
    for name in ("tokens", "secrets", "data"):
        (tmp_path / name).mkdir()
    (tmp_path / "softhsm2.conf").write_text(f"directories.tokendir = {tmp_path}/tokens\n")
    made = Module(tmp_path)
    made.run(
        "softhsm2-util", "--init-token", "--free", "--label=pins", f"--pin={RIGHT}", "--so-pin=5678"
    ).check_returncode()
    return made


@pytest.mark.server
def test_a_running_process_tries_a_wrong_pin_once_and_a_changed_one_at_once(module):
    """Of three calls only the first reaches the module."""
    said = module.run(sys.executable, "-c", _CALLS)
    assert said.stdout.split() == ["True", "False", "False", "p11-"], said.stderr


@pytest.mark.server
def test_a_restart_does_not_try_the_wrong_pin_again(module):
    """Even where the data folder begins empty, as a container's does; the status says why."""
    first = module.start(WRONG)
    assert module.failed_login()
    notes = list(module.folder.glob("*/refused-pins"))
    assert all(WRONG not in note.read_text() for note in notes)
    shutil.rmtree(module.folder / "data")
    again = module.start(WRONG)
    assert not module.failed_login()
    for said in (first, again):
        assert said.returncode == EX_CONFIG
        assert "refused the PIN" in said.stderr
        assert WRONG not in said.stderr
    assert module.start(RIGHT).returncode == 0
    assert len(notes) == 2
    assert not any(note.exists() for note in notes)


@pytest.mark.parametrize("flag", ["USER_PIN_FINAL_TRY", "USER_PIN_LOCKED"])
def test_the_last_attempt_is_left_to_a_person(pkcs11, monkeypatch, flag):
    """Processes on several machines each have one attempt; SoftHSM never counts that far."""
    tried = []
    token = SimpleNamespace(flags=pkcs11.TokenFlag[flag], open=lambda **how: tried.append(how))
    monkeypatch.setattr(pkcs11, "lib", lambda _: SimpleNamespace(get_token=lambda **_: token))
    with pytest.raises(Unavailable, match="own tool") as refused:
        ModuleKeys(ModulePlace.parse(URL), lambda: RIGHT).create()
    assert refused.value.facts["reason"] == "pin-refused"
    assert tried == []


def test_systemd_does_not_restart_after_a_wrong_pin():
    """Every unit that restarts leaves that status alone."""
    units = [unit.read_text() for unit in (PROJECT / "deploy" / "systemd" / "units").iterdir()]
    restarted = [unit for unit in units if "\nRestart=" in unit]
    assert restarted
    assert all(f"\nRestartPreventExitStatus={EX_CONFIG}\n" in unit for unit in restarted)
