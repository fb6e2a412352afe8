"""A restore loses the cases opened after its backup. `fsck` names their keys, and no others."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.builders.backups import Installation
from tests.builders.project import PROJECT, resolve_command, typed

pytestmark = pytest.mark.slow


def list_key_findings(site: Installation, *options: str) -> list[tuple[str, str]]:
    """Return the class and the case of each finding about keys."""
    findings = json.loads(site.run("fsck", "--json", *options).stdout)["findings"]
    return [(found["found"], found["id"]) for found in findings if found["what"] == "keys"]


def follow_runbook(site: Installation, case: str) -> None:
    """Type the runbook's commands, and do what the next start does with the keyring."""
    script = resolve_command(typed("runbooks/alerts.md", "Keys that have no case", "sh"))
    script = script.replace("case-example", case)
    environment = {"PATH": "/usr/bin:/bin", **site.environment}
    subprocess.run(["bash", "-c", script], cwd=PROJECT, env=environment, check=True)
    with site.vault() as vault:
        vault.tend()


@pytest.fixture
def site(tmp_path: Path) -> Installation:
    """A site with two cases."""
    made = Installation(tmp_path / "site")
    made.fill()
    return made


def test_the_keys_of_a_lost_case_are_named_and_can_be_erased(site, tmp_path):
    """Not those of a later case that was destroyed, and the runbook spares a case that is known."""
    assert site.run("backup", tmp_path / "backups").exit_code == 0
    with site.vault() as vault:
        for case in ("case-lost", "case-destroyed"):
            vault.create_case(case)
            site.seal(vault, case, 0)
        vault.destroy_case("case-destroyed", "per-1", "per-2")
    assert list_key_findings(site) == []

    restored = Installation(tmp_path / "restored")
    for kept in ("keys", "keyring"):
        shutil.copytree(site.folder / kept, restored.folder / kept)
    assert restored.run("restore", tmp_path / "backups").exit_code == 0
    assert list_key_findings(restored) == [("unexpected", "case-lost")]

    follow_runbook(restored, "case-1")
    assert restored.reads("case-1", 0)
    follow_runbook(restored, "case-lost")
    assert list_key_findings(restored) == []
    assert not list(restored.keyring.glob("cases/case-lost*/keys/*"))


def test_a_case_that_is_being_opened_is_only_waited_for(site):
    """Its key is made before its row, and so is the key of a known case's sources."""
    with site.vault() as vault:
        vault.create_case("case-known")
        vault.ring.make("case-known-sources")
        vault.ring.make("case-new")
        assert list_key_findings(site, "--running") == [("waiting", "case-new")]
        vault.create_case("case-new")
    assert list_key_findings(site) == []


def test_documents_are_accounted_for_without_the_keyring(site):
    """`fsck` says what it left out."""
    unreadable = {"LOCKGATE_KEYRING_URL": f"file://{site.folder}/blobs/keyring"}
    result = Installation(site.folder, unreadable).run("fsck", "--running")
    assert (result.exit_code, "keys were not checked" in result.stderr) == (0, True)
