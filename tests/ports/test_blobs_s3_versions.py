"""Versioning, object lock and lifecycle rules on Ceph: what goes, what stays, what doctor says."""

import json
import re
import secrets
from dataclasses import replace

import pytest
from minio import Minio
from minio.helpers import md5sum_hash
from minio.objectlockconfig import DAYS, ObjectLockConfig
from minio.versioningconfig import VersioningConfig

from services.commands.doctor import store as checks
from services.commands.doctor.check import ATTENTION, BROKEN, OK, tried
from services.commands.doctor.snapshots import check_snapshots
from services.storage.domain.records import JobKind
from services.storage.maintenance.key_jobs import KeyJobs
from shared.adapters.blobs import s3 as blobs_s3
from shared.runtime import compose
from shared.settings import load_settings
from tests.builders.project import section
from tests.builders.storage.room import ACTOR, READER, Room, context, sqlite_url
from tests.server_processes.ceph import Ceph
from tests.servers import started

pytestmark = pytest.mark.server

PART = context(kind="upload-part")
OLD = (
    "<NoncurrentVersionExpiration><NoncurrentDays>90</NoncurrentDays></NoncurrentVersionExpiration>"
)
UNFINISHED = (
    "<AbortIncompleteMultipartUpload><DaysAfterInitiation>2</DaysAfterInitiation>"
    "</AbortIncompleteMultipartUpload>"
)
MARKERS = "<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>"
CURRENT = "<Expiration><Days>365</Days></Expiration>"


@pytest.fixture(scope="module")
def ceph():
    """The server."""
    with started(Ceph) as server:
        yield server


@pytest.fixture(scope="module")
def guest(ceph):
    """The keys of a user who has only the rights that a bucket's policy gives."""
    return ceph.user("guest")


class Bucket:
    """A fresh bucket as its owner sees it, and settings that lead there."""

    def __init__(self, ceph, folder, kind):
        self.name, self.folder = f"bucket-{secrets.token_hex(4)}", folder
        self.owner = Minio(
            ceph.endpoint, ceph.access_key, ceph.secret_key, secure=False, region="us-east-1"
        )
        self.owner.make_bucket(self.name, object_lock=kind not in ("plain", "versioned"))
        if kind == "versioned":
            self.owner.set_bucket_versioning(self.name, VersioningConfig("Enabled"))
        if kind in ("COMPLIANCE", "GOVERNANCE"):
            self.owner.set_object_lock_config(self.name, ObjectLockConfig(kind, 1, DAYS))
        self.url = f"s3+http://{ceph.endpoint}/{self.name}"
        self.use(ceph.access_key, ceph.secret_key)

    def use(self, access_key, secret_key):
        """Let Lockgate come with these keys."""
        (self.folder / "secret").write_text(secret_key)
        self.settings = replace(
            load_settings(),
            data_dir=self.folder / "data",
            blobs_url=self.url,
            blobs_access_key=access_key,
            blobs_secret_key_file=self.folder / "secret",
        )

    def allow(self, keys, *actions):
        """Let Lockgate come as the guest, with the rights to read and write and ``actions``."""
        basic = "ListBucket", "GetObject", "PutObject", "DeleteObject"
        statement = {
            "Effect": "Allow",
            "Principal": {"AWS": ["arn:aws:iam:::user/guest"]},
            "Action": [f"s3:{one}" for one in {*basic, *actions}],
            "Resource": [f"arn:aws:s3:::{self.name}", f"arn:aws:s3:::{self.name}/*"],
        }
        policy = {"Version": "2012-10-17", "Statement": [statement]}
        self.owner.set_bucket_policy(self.name, json.dumps(policy))
        self.use(*keys)

    def rule(self, actions, prefix="", status="Enabled"):
        """Set one lifecycle rule, with an id as every console gives it."""
        body = (
            f"<LifecycleConfiguration><Rule><ID>one</ID><Filter><Prefix>{prefix}</Prefix></Filter>"
            f"<Status>{status}</Status>{actions}</Rule></LifecycleConfiguration>"
        ).encode()
        headers = {"Content-MD5": md5sum_hash(body)}
        self.owner._execute("PUT", self.name, None, body, headers, {"lifecycle": ""})

    def held(self):
        """All that the store holds, seen or not: ``version`` or ``marker`` for each."""
        found = self.owner.list_objects(self.name, recursive=True, include_version=True)
        return sorted("marker" if one.is_delete_marker else "version" for one in found)


@pytest.fixture
def bucket(ceph, tmp_path):
    """Make a bucket: plain, versioned, lockable, or with a default retention of that mode."""
    return lambda kind: Bucket(ceph, tmp_path, kind)


@pytest.fixture
def storage(tmp_path):
    """Make storage with one case, its objects in a bucket."""
    room = Room(sqlite_url(tmp_path / "database"))

    def make(bucket):
        room.blobs = compose.open_blobs(bucket.settings)
        room.vault = room.fresh_vault()
        room.vault.create_case("case-1")
        return room

    yield make
    room.close()


def verdict(look, settings):
    """What doctor prints for one check."""
    return tried("it", lambda: look(settings), "mend it")


# --- what goes and what stays -------------------------------------------------------------------


def test_a_multipart_upload_is_stored_and_locked(bucket):
    """Although this store's answer to its completion may have no ETag."""
    made, large = bucket("COMPLIANCE"), b"x" * (blobs_s3.PART + 1)
    blobs = compose.open_blobs(made.settings)

    assert blobs.put("large", [large]) == len(large)
    assert blobs.read("large") == large

    assert not blobs.purge("large")
    assert made.held() == ["marker", "version"]


@pytest.mark.parametrize("kind", ["plain", "versioned", "lockable"])
def test_nothing_is_left_of_a_discarded_part(bucket, storage, kind):
    """No version and no delete marker; the document beside it is untouched."""
    made = bucket(kind)
    vault = storage(made).vault
    vault.seal("part", PART, [b"part"], ACTOR)
    vault.seal("document", context(), [b"document"], ACTOR)

    vault.discard(["part"], ACTOR)
    vault.discard(["part"], ACTOR)

    assert made.held() == ["version"]
    assert vault.read("document", context(), READER) == b"document"


def test_purging_takes_every_version_of_one_key_only(bucket):
    """A write that was repeated made two; a key that only begins the same stays."""
    made = bucket("versioned")
    blobs = compose.open_blobs(made.settings)
    for key in ("a", "a", "ab"):
        blobs.put(key, [b"x"])

    assert blobs.purge("a")

    assert (made.held(), blobs.read("ab")) == (["version"], b"x")


@pytest.mark.parametrize("mode", ["COMPLIANCE", "GOVERNANCE"])
def test_a_locked_part_is_hidden_and_kept(bucket, storage, mode):
    """Discarding succeeds, also again, and passes no lock, not even one that it could."""
    made = bucket(mode)
    room = storage(made)
    room.vault.seal("part", PART, [b"part"], ACTOR)

    room.vault.discard(["part"], ACTOR)
    room.vault.discard(["part"], ACTOR)

    assert made.held().count("version") == 1
    assert list(room.blobs.keys()) == []


@pytest.mark.parametrize("rights", [(), ("ListBucketVersions",)])
def test_discarding_needs_no_right_to_versions(bucket, storage, guest, rights):
    """Without it the part is hidden, and left to the lifecycle rule."""
    made = bucket("versioned")
    made.allow(guest, *rights)
    room = storage(made)
    room.vault.seal("part", PART, [b"part"], ACTOR)

    room.vault.discard(["part"], ACTOR)

    assert made.held() == ["marker", "version"]


def test_a_deleted_blob_of_a_document_keeps_its_version(bucket, storage):
    """What resealing replaced can be had back, as a database from a backup would need."""
    made = bucket("versioned")
    room = storage(made)
    room.vault.seal("document", context(), [b"document"], ACTOR)
    jobs = KeyJobs(room.vault)
    jobs.resealing.advance(jobs.start(JobKind.RESEAL, "case-1", "per-admin"))
    room.clock.move(hours=8)

    jobs.resealing.remove_retired()

    assert made.held() == ["marker", "version", "version"]


# --- doctor -------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("kind", "said", "words"),
    [
        ("plain", ATTENTION, "refused"),
        ("versioned", ATTENTION, "refused"),
        ("lockable", ATTENTION, "no default retention"),
        ("COMPLIANCE", OK, "compliance mode for 1 day"),
        ("GOVERNANCE", OK, "governance mode for 1 day"),
    ],
)
def test_object_lock_is_ok_only_where_documents_get_one(bucket, capsys, kind, said, words):
    """Also the second time; no probe stays in sight, where fsck and restore would meet it."""
    made = bucket(kind)

    for _ in range(2):
        found = verdict(checks.lock, made.settings)
        assert (found.verdict, words in found.finding) == (said, True), found
    assert verdict(checks.objects, made.settings).verdict == OK
    assert list(compose.open_blobs(made.settings).keys()) == []
    assert capsys.readouterr().out == ""  # where doctor's JSON goes


def test_the_probes_leave_no_version(bucket):
    """Where nothing locks them."""
    made = bucket("versioned")

    checks.objects(made.settings)
    checks.lock(made.settings)

    assert made.held() == []


def test_a_right_that_a_check_lacks_is_no_fault(bucket, guest):
    """Lockgate works without it; doctor says that it cannot tell."""
    made = bucket("COMPLIANCE")
    made.allow(guest)

    assert verdict(checks.objects, made.settings).verdict == OK
    for look in (checks.lock, checks.lifecycle):
        found = verdict(look, made.settings)
        assert (found.verdict, "right" in found.finding) == (ATTENTION, True), found


def test_a_probe_that_may_not_touch_versions_is_no_fault(bucket, guest):
    """An operator may withhold those rights from the bucket of the objects."""
    made = bucket("lockable")
    made.allow(guest, "GetBucketObjectLockConfiguration")

    found = verdict(checks.lock, made.settings)

    assert (found.verdict, "right" in found.finding) == (ATTENTION, True), found


@pytest.mark.parametrize(("kind", "said"), [("lockable", ATTENTION), ("COMPLIANCE", OK)])
def test_the_rights_in_the_guide_are_enough(bucket, guest, kind, said):
    """For every check, and to erase a key with its versions."""
    granted = section("runbooks/deployments.md", "Rights").partition("Never")[0]
    rights = re.findall(r"`s3:(\w+)`", granted)
    made, keys = bucket(kind), bucket("versioned")
    made.rule(UNFINISHED + OLD + MARKERS)
    for one in (made, keys):
        one.allow(guest, *rights)
    settings = replace(made.settings, keyring_mirrors=(keys.url,))

    found = [look(settings) for look in (checks.lock, checks.lifecycle, checks.keyring)]
    assert [one.verdict for one in found] == [said, OK, OK]
    assert not [one for one in found if "right" in one.finding]
    keyring = compose.open_keyring(settings)
    keyring.keep("case-1", "key-1", b"wrapped")
    assert (keyring.erase("case-1"), keys.held()) == ((), ["version"])  # the tombstone


@pytest.mark.parametrize(
    ("kind", "rule", "said"),
    [("lockable", OLD, OK), ("COMPLIANCE", OLD, BROKEN), ("plain", CURRENT, BROKEN)],
    ids=["fit", "locks", "expires"],
)
def test_a_keyring_that_locks_or_expires_its_keys_is_broken(bucket, kind, rule, said):
    """No case could be destroyed, or every case would be."""
    made = bucket(kind)
    made.rule(rule)
    settings = replace(made.settings, blobs_url="", keyring_mirrors=(made.url,))

    assert verdict(checks.keyring, settings).verdict == said


@pytest.mark.parametrize(
    ("kind", "rule", "said", "words"),
    [
        ("plain", None, ATTENTION, "unfinished"),
        ("plain", (UNFINISHED,), OK, ""),
        ("versioned", (UNFINISHED,), ATTENTION, "old versions"),
        ("versioned", (UNFINISHED + OLD + MARKERS,), OK, ""),
        ("versioned", (UNFINISHED + OLD, "objects/"), OK, ""),
        ("versioned", (UNFINISHED + OLD, "objects/a"), ATTENTION, "old versions"),
        ("versioned", (UNFINISHED + OLD, "", "Disabled"), ATTENTION, "old versions"),
        ("plain", (UNFINISHED + CURRENT,), BROKEN, "documents"),
        ("plain", (CURRENT, "objects/a"), BROKEN, "documents"),
        ("plain", (CURRENT, "logs/"), ATTENTION, "unfinished"),
    ],
    ids=range(10),
)
def test_lifecycle_rules_must_remove_leftovers_and_no_document(bucket, kind, rule, said, words):
    """A rule counts where it is on and covers the objects."""
    made = bucket(kind)
    if rule:
        made.rule(*rule)

    found = verdict(checks.lifecycle, made.settings)

    assert (found.verdict, words in found.finding) == (said, True), found


def mirror_in(made, days):
    """Return settings with a folder for the keyring, and this bucket as its mirror."""
    return replace(
        made.settings, blobs_url="", keyring_mirrors=(made.url,), keyring_snapshot_days=days
    )


@pytest.mark.parametrize("kind", ["versioned", "COMPLIANCE"])
def test_a_mirror_whose_versions_stay_needs_the_setting(bucket, guest, kind):
    """With it, keys are kept, replaced and erased. Without it, the erasure stays outstanding."""
    made = bucket(kind)
    if kind == "versioned":
        made.allow(guest, "ListBucketVersions")
    keyring = compose.open_keyring(mirror_in(made, 30))
    for case in ("case-1", "case-2"):
        keyring.keep(case, "key-1", b"first")
    keyring.replace("case-1", "key-1", b"second")
    assert keyring.erase("case-1") == keyring.reconcile().outstanding == ()
    assert keyring.find_incomplete() == ()
    keyring.remove_tombstone("case-1")
    assert (keyring.graves(), keyring.cases()) == (frozenset(), ("case-2",))
    assert compose.open_keyring(mirror_in(made, 0)).erase("case-2") == ("mirror-1",)


@pytest.mark.parametrize(
    ("kind", "rights", "days", "said"),
    [
        ("versioned", (), 90, OK),
        ("versioned", (), 30, BROKEN),
        ("versioned", (), 0, ATTENTION),
        ("COMPLIANCE", ("DeleteObjectVersion",), 90, ATTENTION),
        ("plain", (), 90, ATTENTION),
    ],
    ids=["fit", "expires late", "not set", "only locked", "no versions"],
)
def test_doctor_checks_a_buckets_snapshots(bucket, guest, kind, rights, days, said):
    """They must be out of the site's reach, and expire by the day that certificates name."""
    made = bucket(kind)
    made.rule(OLD)
    reading = "GetBucketObjectLockConfiguration", "GetLifecycleConfiguration", "GetBucketVersioning"
    made.allow(guest, "ListBucketVersions", *reading, *rights)
    assert check_snapshots(mirror_in(made, days)).verdict == said
