"""What is backed up is what is restored, whatever database and object store it came from."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from sqlalchemy import create_engine, make_url

from services.commands.backup import command
from services.commands.prepare import database
from services.storage.domain.records import CaseKey, KeyState
from shared.adapters.blobs.s3 import S3Place
from shared.contracts.events import SERVICES
from shared.domain.errors import Conflict, Invalid, Refused, Unavailable
from shared.files import mounts
from tests.builders.backups import CASES, Installation
from tests.installations import keep_password

pytestmark = pytest.mark.slow


def same(one: Installation, other: Installation) -> None:
    """Every row but those of access is the same, every object opens, the account is whole and the log verifies."""
    for service in SERVICES:
        before, after = one.lasting_rows(service), other.lasting_rows(service)
        before.pop("routine", None)  # when the last backup was made is not restored
        for table, rows in before.items():
            assert after[table] == rows, f"{service}.{table}"
    assert all(other.reads(case, number) for case in CASES for number in range(3))
    for words in (("fsck", "--deep", "--running"), ("log", "verify")):
        found = other.run(*words)
        assert found.exit_code == 0, found.output


def restored(full: Installation, target: Installation, place: Path) -> Installation:
    """The target, once the newest backup is in it."""
    assert full.run("backup", place).exit_code == 0
    found = target.run("restore", place)
    assert found.exit_code == 0, found.output
    return target


def test_a_backup_is_restored_as_it_was(full: Installation, tmp_path: Path):
    """SQLite and a folder onto SQLite and a folder."""
    same(full, restored(full, full.beside(tmp_path / "second"), tmp_path / "backups"))


def test_onto_postgresql_and_s3_and_back(
    full: Installation, tmp_path: Path, postgres_url: str, s3_place: S3Place
):
    """An embedded backup onto PostgreSQL and S3; a backup of that onto an embedded one again."""
    secret = tmp_path / "s3.secret"
    secret.write_text(s3_place.secret_key)
    secret.chmod(0o600)
    big = full.beside(
        tmp_path / "second",
        {
            "LOCKGATE_DATABASE_URL": keep_password(postgres_url, tmp_path / "password"),
            "LOCKGATE_BLOBS_URL": f"s3+http://{s3_place.endpoint}/{s3_place.bucket}",
            "LOCKGATE_BLOBS_ACCESS_KEY": s3_place.access_key,
            "LOCKGATE_BLOBS_SECRET_KEY_FILE": str(secret),
        },
    )
    if (tmp_path / "password").read_text():
        big.extra["LOCKGATE_DATABASE_PASSWORD_FILE"] = str(tmp_path / "password")
    same(full, restored(full, big, tmp_path / "backups"))
    back = big.beside(tmp_path / "third")
    restored(big, back, tmp_path / "other-backups")
    same(big, back)


@pytest.fixture
def apart_url(postgres_url: str) -> Iterator[str]:
    """A database with the roles of services apart; each has its own name for a password."""
    url, roles = make_url(postgres_url), (*SERVICES, database.OPERATOR)
    admin = create_engine(url, isolation_level="AUTOCOMMIT")
    with admin.connect() as connection:
        connection.exec_driver_sql(
            database.roles(dict(zip(roles, roles, strict=True)), url.database)
        )
    yield postgres_url
    with admin.connect() as connection:
        for role in reversed(roles):
            connection.exec_driver_sql(f"DROP OWNED BY {role} CASCADE")
            connection.exec_driver_sql(f"DROP ROLE {role}")
    admin.dispose()


def entering(url: str, role: str, folder: Path) -> dict[str, str]:
    """The settings by which a role enters the database."""
    password = folder / f"{role}.password"
    own = make_url(url).set(username=role, password=role).render_as_string(hide_password=False)
    plain = keep_password(own, password)
    return {"LOCKGATE_DATABASE_URL": plain, "LOCKGATE_DATABASE_PASSWORD_FILE": str(password)}


def test_the_operator_restores_what_services_apart_can_use(
    full: Installation, tmp_path: Path, apart_url: str
):
    """With the keys carried there before, and left alone; each service has rights to its tables."""
    operator = full.beside(tmp_path / "second", entering(apart_url, "operator", tmp_path))
    for key in (full.folder / "keys").glob("*.pem"):
        shutil.copy2(key, operator.folder / "keys")
    carried = {key: key.stat().st_ino for key in (operator.folder / "keys").glob("*.pem")}
    same(full, restored(full, operator, tmp_path / "backups"))
    assert {key: key.stat().st_ino for key in carried} == carried
    for service in SERVICES:
        own = Installation(tmp_path / service, entering(apart_url, service, tmp_path))
        assert own.rows(service) == operator.rows(service)


def test_another_key_in_its_place_is_kept(full: Installation, tmp_path: Path):
    """A key that is not the backup's belongs to another installation."""
    place = tmp_path / "backups"
    command.make(full.settings, place)
    other = full.beside(tmp_path / "second")
    (other.folder / "keys" / "log.pem").write_text("another")
    with pytest.raises(Conflict) as refused:
        command.restore(other.settings, place)
    assert refused.value.code == "installation-not-empty"
    assert (other.folder / "keys" / "log.pem").read_text() == "another"


def test_a_destroyed_case_stays_unreadable(full: Installation, tmp_path: Path):
    """A backup from before the destruction gives nothing of the case, and its rows say so."""
    place = tmp_path / "backups"
    assert full.run("backup", place).exit_code == 0
    with full.vault() as vault:
        vault.destroy_case("case-1", "per-a", "per-b")
    target = full.beside(tmp_path / "second")
    assert target.run("restore", place, typed="destroyed\nPat\nSam\n").exit_code == 0
    with pytest.raises(Refused):
        target.reads("case-1", 0)
    assert target.reads("case-2", 0)
    with target.vault() as vault:
        row = vault.turns.read(lambda uow: uow.get(CaseKey, "case-1"))
    assert row.state is KeyState.DESTROYED
    assert target.run("log", "verify").exit_code == 0


def test_neither_keyring_nor_root_key_is_in_it(full: Installation, tmp_path: Path):
    """No wrapped case key and no byte of the root key file is in any opened part."""
    place = tmp_path / "backups"
    manifest, _ = command.make(full.settings, place)
    store = command._store(full.settings, place)
    opened = b"".join(b"".join(store.read(part)) for part in manifest.parts())
    root = (full.folder / "keys" / "root.key").read_bytes()
    keyring = [file.read_bytes() for file in full.keyring.rglob("*=")]
    assert keyring
    import base64

    for kept in (root, *keyring):
        assert kept not in opened
        assert base64.b64encode(kept)[:60] not in opened
    assert b"keys/intake.pem" in opened


def test_only_new_objects_are_stored_again(full: Installation, tmp_path: Path):
    """The second backup stores one new object; pruning to it leaves it whole."""
    place = tmp_path / "backups"
    first, new = command.make(full.settings, place)
    objects = new
    with full.vault() as vault:
        full.seal(vault, "case-1", 7)
    second, new = command.make(full.settings, place)
    assert new == 1
    assert [one.id for one in command.listed(full.settings, place)] == [second.id, first.id]
    backups, parts = command.prune(full.settings, place, keep=1)
    assert (backups, parts) == (1, 6)
    assert command.verify(full.settings, place)[1] == objects + 1 + 6
    assert full.run("backup", "verify", "--backup", first.id, place).exit_code == 2


def test_an_installation_is_never_overwritten(full: Installation, tmp_path: Path):
    """Rows, objects or keys that are there refuse the restore, and stay."""
    place = tmp_path / "backups"
    command.make(full.settings, place)
    before = full.rows("storage")
    with pytest.raises(Conflict, match="already") as refused:
        command.restore(full.settings, place)
    assert refused.value.code == "installation-not-empty"
    assert full.rows("storage") == before


def test_without_a_root_key_or_a_keyring_nothing_begins(full: Installation, tmp_path: Path):
    """Restoring says what is missing, and makes no root key of its own."""
    place = tmp_path / "backups"
    command.make(full.settings, place)
    bare = Installation(tmp_path / "second")
    with pytest.raises(Invalid) as refused:
        command.restore(bare.settings, place)
    assert refused.value.code == "root-key-missing"
    assert not (bare.folder / "keys" / "root.key").exists()
    keyless = full.beside(tmp_path / "third", {"LOCKGATE_KEYRING_URL": f"file://{tmp_path}/none"})
    with pytest.raises(Invalid) as refused:
        command.restore(keyless.settings, place)
    assert refused.value.code == "keyring-missing"


def test_a_backup_lies_outside_the_data_folder(full: Installation):
    """A backup on what it is to replace is refused."""
    with pytest.raises(Invalid) as refused:
        command.make(full.settings, full.folder / "backups")
    assert refused.value.code == "backup-place"


def test_no_backup_is_written_below_a_disk_that_is_not_mounted(
    full: Installation, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    """Nothing is made there; once the disk is back the same command works."""
    point = tmp_path / "backup disk"
    point.mkdir()
    line = f"/dev/sdb1 {point} ext4 nofail 0 2\n".replace("backup disk", r"backup\040disk")
    for name, rows in (("EXPECTED", f"# disks\n\n/swap none swap sw 0 0\n{line}"), ("MOUNTED", "")):
        (tmp_path / name).write_text(rows)
        monkeypatch.setattr(mounts, name, tmp_path / name)
    with pytest.raises(Unavailable, match="not mounted"):
        command.make(full.settings, point / "lockgate")
    assert not any(point.iterdir())
    mounts.MOUNTED.write_text(line)
    made, _ = command.make(full.settings, point / "lockgate")
    assert command.listed(full.settings, point / "lockgate") == [made]


def test_after_a_rotation_everything_is_stored_anew(full: Installation, tmp_path: Path):
    """Under another root key nothing is taken over; what does not open is not pruned."""
    place = tmp_path / "backups"
    _, before = command.make(full.settings, place)
    assert full.run("keys", "rotate-root").exit_code == 0
    second, new = command.make(full.settings, place)
    assert new == before
    command.verify(full.settings, place, second.id)
    parts = command._store(full.settings, place).sizes()
    assert command.prune(full.settings, place, 1) == (0, 0)
    assert command._store(full.settings, place).sizes() == parts
