"""An S3 store that says 200 and has not done it: nothing is acknowledged, nothing is given up."""

import threading

import pytest
from minio.versioningconfig import VersioningConfig
from werkzeug import Response

from services.storage.domain.records import JobKind, RetiredBlob, StoredObject
from services.storage.maintenance.key_jobs import KeyJobs
from shared.adapters.blobs.s3 import S3Blobs
from shared.adapters.keyring.blobs import BlobKeyring
from shared.adapters.keyring.stores import ErasableS3
from shared.domain.errors import Corrupt, Invalid, Unavailable
from tests.builders.storage.room import ACTOR, READER, Room, context, sqlite_url
from tests.simulators.s3 import LATE_ERROR, completing, every, s3_store

PART = 5 << 20
LARGE = b"x" * (PART + 1)


@pytest.fixture
def store():
    """A store that answers what it is told to."""
    with s3_store() as running:
        yield running


@pytest.fixture
def blobs(store):
    """The adapter on that store, with the smallest parts there are."""
    return S3Blobs(store.place, part_size=PART, retries=0)


@pytest.fixture
def room(blobs, tmp_path):
    """Storage with one case, its objects in that store."""
    made = Room(sqlite_url(tmp_path / "database"))
    made.blobs = blobs
    made.vault = made.fresh_vault()
    made.vault.create_case("case-1")
    yield made
    made.close()


@pytest.mark.parametrize(
    "body",
    [
        LATE_ERROR,
        b'<?xml version="1.0" encoding="UTF-8"?>\n   ',
        b"<CompleteMultipartUploadResult/>",
        b"<CompleteMultipartUploadResult><ETag>e</ETag></CompleteMultipartUploadResult>",
    ],
    ids=["error", "cut-short", "no-etag", "untrue"],
)
@pytest.mark.parametrize("key", ["new", "old"])
def test_an_upload_that_was_not_completed_is_unavailable(store, blobs, body, key):
    """Whatever follows the 200, and also where an older blob stands under the key."""
    blobs.put("old", [b"old"])
    store.answer = completing(body)

    with pytest.raises(Unavailable) as refused:
        blobs.put(key, [LARGE])

    assert refused.value.code == "blob-unavailable"


def test_a_late_error_is_named_and_its_parts_are_given_up(store, blobs):
    """As any other error of the store."""
    store.answer = completing()

    with pytest.raises(Unavailable) as refused:
        blobs.put("a", [LARGE])

    assert refused.value.facts == {"answer": "InternalError"}
    assert (store.heard[-1].method, list(store.heard[-1].args)) == ("DELETE", ["uploadId"])


def test_an_older_blob_of_the_same_size_is_not_taken_for_the_new(store, blobs):
    """A write that is answered without an ETag is not acknowledged."""
    blobs.put("a", [b"old"])
    store.answer = every("PUT", b"")

    with pytest.raises(Unavailable):
        blobs.put("a", [b"new"])


@pytest.mark.parametrize(
    ("method", "use"),
    [
        ("PUT", lambda blobs: blobs.put("a", [b"x"])),
        ("DELETE", lambda blobs: blobs.delete("a")),
        ("GET", lambda blobs: list(blobs.keys())),
    ],
    ids=["put", "delete", "keys"],
)
def test_an_error_after_200_is_an_error_in_every_call(store, blobs, method, use):
    """Not only at the end of a multipart upload."""
    store.answer = every(method, ETag='"e"')

    with pytest.raises(Unavailable) as refused:
        use(blobs)

    assert refused.value.facts == {"answer": "InternalError"}


def test_a_listing_that_is_no_xml_is_unavailable(store, blobs):
    """A gateway's words after 200 are not the store's answer."""
    store.answer = every("GET", b"please sign in")

    with pytest.raises(Unavailable):
        list(blobs.keys())


def test_a_blob_that_reads_like_an_error_is_a_blob(blobs):
    """What was stored is never taken for the store's own words."""
    blobs.put("a", [LATE_ERROR])

    assert blobs.read("a") == b"".join(blobs.stream("a")) == LATE_ERROR


def test_a_sealing_that_was_not_stored_is_not_recorded(store, room):
    """So no receipt is given, and sealing again succeeds."""
    store.answer = completing()
    with pytest.raises(Unavailable):
        room.vault.seal("one", context(), [LARGE], ACTOR)
    with pytest.raises(Invalid, match="object-missing"):
        room.vault.describe("one")

    store.answer = None
    room.vault.seal("one", context(), [LARGE], ACTOR)
    assert room.vault.read("one", context(), READER) == LARGE


def test_a_resealing_that_was_not_stored_keeps_the_old_blob(store, room):
    """The object still opens, and its blob is not retired."""
    room.vault.seal("one", context(), [LARGE], ACTOR)
    with room.units() as uow:
        before = uow.find(StoredObject)
    jobs = KeyJobs(room.vault)
    job = jobs.start(JobKind.RESEAL, "case-1", "per-admin")
    store.answer = completing()

    with pytest.raises(Unavailable):
        jobs.resealing.advance(job)

    with room.units() as uow:
        assert (uow.find(StoredObject), uow.count(RetiredBlob)) == (before, 0)
    assert room.vault.read("one", context(), READER) == LARGE


def test_a_case_key_that_was_not_stored_is_not_acknowledged(store):
    """Nothing may be sealed under a key that the keyring's bucket does not hold."""
    store.answer = every("PUT")

    with pytest.raises(Unavailable, match="keyring-unavailable"):
        BlobKeyring(ErasableS3(store.place)).keep("case-1", "key-1", b"wrapped")


def test_a_version_of_a_case_key_that_did_not_go_stays_outstanding(store):
    """No destruction is certified while the bucket still holds a version of the key."""
    bucket = ErasableS3(store.place)
    bucket._client.set_bucket_versioning(store.place.bucket, VersioningConfig("Enabled"))
    keyring = BlobKeyring(bucket)
    keyring.keep("case-1", "key-1", b"wrapped")
    store.answer = lambda request: (
        Response(LATE_ERROR, content_type="application/xml")
        if request.method == "DELETE" and "versionId" in request.args
        else None
    )

    assert keyring.erase("case-1") == ("primary",)


def test_a_source_that_breaks_off_leaves_no_thread(blobs):
    """However many parts were sent before."""

    def broken():
        yield LARGE
        raise Corrupt("object-corrupt", "the source broke")

    before = set(threading.enumerate())
    with pytest.raises(Corrupt):
        blobs.put("a", broken())

    left = set(threading.enumerate()) - before
    assert [one for one in left if type(one).__module__.startswith("minio")] == []
