"""Every name that a release promised is still there, and takes what it took."""

import importlib
import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from shared import moved, moved_names
from shared.adapters.sandbox.process import ProcessSandbox
from shared.ports.sandbox import Limits
from shared.ports.source import BytesSource
from tests.builders.project import PROJECT
from tests.upgrade.public_names import describe_declared, list_broken, read_declared, still_takes

RELEASED = {
    record.stem: json.loads(record.read_text())
    for record in sorted((Path(__file__).parent / "names").glob("*.json"))
}
CHECK_RECORD = """
import json, sys
from tests.upgrade.public_names import list_broken
sys.exit("\\n".join(list_broken(json.load(sys.stdin))) or 0)
"""
FIND_EACH_ALONE = """
import importlib.util, os, sys
import services, shared
for module in sys.argv[1:]:
    if os.fork() == 0:  # so that no search leaves anything loaded for the next
        if importlib.util.find_spec(module):
            print(module, flush=True)
        os._exit(0)
    os.wait()
"""


@pytest.mark.slow
@pytest.mark.parametrize("version", RELEASED)
def test_every_released_module_and_name_imports_and_takes_what_it_took(version):
    """Programs written against the release keep working."""
    broken = list_broken(RELEASED[version])
    assert not broken, "\n".join(broken)


def test_every_declared_name_is_there():
    """The manual's list holds before a release has recorded it, too."""
    described = describe_declared()
    assert "Span.confidence" in described["services.redaction.domain.spans"]
    assert described["shared.crypto.receipts"] == {"verify_receipt": "public receipt"}


def test_a_declared_name_that_disappears_is_noticed(monkeypatch):
    """The control of the test above."""
    monkeypatch.delattr("services.redaction.detectors.plugged.Brought")
    with pytest.raises(AttributeError, match="Brought"):
        describe_declared()


def test_an_undeclared_name_of_an_earlier_release_that_disappears_is_noticed(monkeypatch):
    """Release 0.6.0 promised all its names, also those of modules that begin with an underscore."""
    module = "services.redaction.domain._copy_comparison"
    assert module not in read_declared()
    promised = {module: RELEASED["0.6.0"][module]}
    monkeypatch.delattr(importlib.import_module(module), "find_reason_to_close")
    assert list_broken(promised) == [f"{module}:find_reason_to_close is gone"]


def test_the_next_release_promises_no_internal_module(tmp_path):
    """In a copy of the source, a release is recorded. Then modules are deleted."""
    for package in ("services", "shared"):
        shutil.copytree(PROJECT / package, tmp_path / package)
    for file in ("docs/python.md", "tests/upgrade/public_names.py"):
        (tmp_path / file).parent.mkdir(parents=True)
        shutil.copy(PROJECT / file, tmp_path / file)

    def run_python(*words, given=""):
        return subprocess.run(
            [sys.executable, *words],
            cwd=tmp_path, input=given, capture_output=True, text=True, check=False,
        )  # fmt: skip

    internal = tmp_path / "services/redaction/new_helper.py"
    internal.write_text("def help_out(): ...\n")
    record = run_python("tests/upgrade/public_names.py").stdout
    assert json.loads(record) == describe_declared()

    internal.unlink()
    checked = run_python("-c", CHECK_RECORD, given=record)
    assert checked.returncode == 0, checked.stderr

    (tmp_path / "shared/crypto/receipts.py").write_text("")
    checked = run_python("-c", CHECK_RECORD, given=record)
    assert checked.returncode == 1
    assert "shared.crypto.receipts:verify_receipt is gone" in checked.stderr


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
    assert all(moved.present_name(one) == one for one in moved_names.NAMES)


def test_every_row_of_the_table_of_names_leads_somewhere():
    """Some rows are for names that no release's record lists."""
    for module, names in moved_names.NAMES.items():
        loaded = importlib.import_module(module)
        assert [name for name in names if not hasattr(loaded, name)] == [], module


@pytest.mark.parametrize(
    "program",
    [
        "from services import apart; apart.serve",
        "import services; services.composition.Ground",
        "import services.backup.restoring; services.backup.restoring.check_ready",
        "from services.redaction.proof.shapes import *; grown, above",
        "import services.redaction.detectors as d; d.roster.REGISTERED",
        "import shared.web.again",
        "from services.redaction.domain.register import *; Register, load_register",
        "from services.redaction.domain import passages; passages.Passage",
        "import services.redaction.detectors.tables.cues",
        "from shared._moved import MODULES, NAMES",
        "from services.redaction._released import *; strip_notes, SharedFile",
        "from services.redaction.proof.morphology import re, ImageChops; re.sub, ImageChops.add",
    ],
)
def test_an_old_name_is_the_first_thing_that_a_program_imports(program):
    """The table holds without another import before it."""
    subprocess.run([sys.executable, "-c", program], check=True)


@pytest.mark.slow
def test_a_module_that_moved_with_its_package_is_found_before_anything_else_is_loaded():
    """If it has moved again, it may lie in a package that nothing has imported yet."""
    released = {module for modules in RELEASED.values() for module in modules}
    without_a_row = sorted(released - set(moved.MODULES))
    old_names = [module for module in without_a_row if moved.present_name(module) != module]
    found = subprocess.run(
        [sys.executable, "-c", FIND_EACH_ALONE, *old_names],
        capture_output=True, text=True, check=True,
    )  # fmt: skip
    assert found.stdout.split() == old_names


def test_a_module_that_never_was_is_not_found_under_its_own_name():
    """A mistake inside a moved package is an ordinary import error."""
    with pytest.raises(ModuleNotFoundError, match=r"services\.backup\.nothing"):
        importlib.import_module("services.backup.nothing")


def test_old_names_hold_in_the_sandbox():
    """A program that was written against the release's readers and verifier runs there."""
    here = Path(__file__).parent
    sandbox = ProcessSandbox((str(here), str(here.parent)))
    frames = sandbox.run("tests.upgrade.old_program", {}, BytesSource(b""), Limits())
    assert list(frames) == [
        {"names": ["services.redaction.readers.recognition.scans.skew", "dilate"]}
    ]
