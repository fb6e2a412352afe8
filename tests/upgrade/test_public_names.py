"""Every module and public name of a release is still there, and takes what it took."""

import importlib
import json
import subprocess
import sys
from functools import reduce
from pathlib import Path

import pytest

from shared import _moved, moved
from shared.adapters.sandbox_process import ProcessSandbox
from shared.ports.sandbox import Limits
from shared.ports.source import BytesSource
from tests.upgrade.public_names import parameters

RELEASED = {
    version: json.loads((Path(__file__).parent / "names" / f"{version}.json").read_text())
    for version in ("0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0")
}


def still_takes(then, now):
    """Whether every call that fitted ``then`` fits ``now``."""
    then, now = then.split(), now.split()

    def bare(word):
        return word.strip(":=")

    def by_position(words):
        return [bare(one) for one in words if not one.startswith((":", "**"))]

    needed = {bare(one) for one in then if not one.endswith("=")}
    return (
        by_position(now)[: len(by_position(then))] == by_position(then)
        and {*map(bare, then)} <= {*map(bare, now)}
        and all(one.endswith("=") or one.startswith("*") or bare(one) in needed for one in now)
    )


@pytest.mark.slow
@pytest.mark.parametrize("version", RELEASED)
def test_every_released_module_and_name_imports_and_takes_what_it_took(version):
    """Programs written against the release keep working."""
    broken = []
    for module, names in RELEASED[version].items():
        loaded = importlib.import_module(module)
        for name, then in names.items():
            try:
                now = parameters(reduce(getattr, name.split("."), loaded))
            except AttributeError:
                broken.append(f"{module}:{name} is gone")
            else:
                if then is not None and now is not None and not still_takes(then, now):
                    broken.append(f"{module}:{name} took ({then}), takes ({now})")
    assert not broken, "\n".join(broken)


@pytest.mark.parametrize(
    ("then", "now", "fits"),
    [
        ("a :b", "a c= :b :d=", True),
        ("a :b", "a b", True),
        ("a b", "b a", False),
        ("a b", "a :b", False),
        ("a b=", "a b", False),
        ("a", "a :b", False),
        ("a :b=", "a", False),
    ],
)
def test_a_changed_signature_is_told_from_an_extended_one(then, now, fits):
    """The control of the test above."""
    assert still_takes(then, now) is fits


def test_an_old_module_is_the_new_one_and_not_a_copy():
    """State and patches are shared, and the table names nothing that never was."""
    released = {module for modules in RELEASED.values() for module in modules}
    for old in sorted(released):
        assert importlib.import_module(old) is importlib.import_module(moved.present_name(old))
    assert set(moved.MODULES) <= released
    assert all(moved.present_name(one) == one for one in _moved.NAMES)


@pytest.mark.parametrize(
    "program",
    [
        "from services import apart; apart.serve",
        "import services; services.composition.Ground",
        "import services.backup.restoring; services.backup.restoring.check_ready",
        "from services.redaction.proof.shapes import *; grown, above",
        "import services.redaction.detectors as d; d.roster.REGISTERED",
        "import shared.web.again",
    ],
)
def test_an_old_name_is_the_first_thing_that_a_program_imports(program):
    """The table holds without another import before it."""
    subprocess.run([sys.executable, "-c", program], check=True)


def test_a_module_that_never_was_is_not_found_under_its_own_name():
    """A mistake inside a moved package is an ordinary import error."""
    with pytest.raises(ModuleNotFoundError, match=r"services\.backup\.nothing"):
        importlib.import_module("services.backup.nothing")


def test_old_names_hold_in_the_sandbox():
    """A program that was written against the release's readers and verifier runs there."""
    here = Path(__file__).parent
    sandbox = ProcessSandbox((str(here), str(here.parent)))
    frames = sandbox.run("tests.upgrade.old_program", {}, BytesSource(b""), Limits())
    assert list(frames) == [{"names": ["services.redaction.readers.recognition.skew", "dilate"]}]
