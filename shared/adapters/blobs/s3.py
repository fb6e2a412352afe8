"""Blobs in any S3 store, through the minio client, in bounded memory.

A blob of unknown length is sent in parts; the store shows it when the last one is in, and an error
on the way aborts it. A blob counts as stored once the store shows it with its size. A store is
never believed about locking or encryption: what arrives here is sealed, and what comes back is
authenticated by whoever opens it.
"""

import io
import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, BinaryIO, cast

from minio import Minio
from minio.credentials.providers import Provider
from minio.datatypes import Object
from minio.error import S3Error

from shared.adapters.blobs.keys import check_key, check_prefix, missing
from shared.adapters.blobs.s3_bucket import BucketSettings
from shared.adapters.blobs.s3_client import http_pool, is_final, store_errors
from shared.adapters.blobs.s3_locks import PROBE, Lock, probe_lock
from shared.domain.errors import Invalid, Refused, Unavailable
from shared.ports.blobs import BlobInfo

PART = 16 << 20
_BEYOND_END = "InvalidRange"
_RANGE = re.compile(r"bytes (\d{1,18})-(\d{1,18})/")
_MISSING = frozenset({"NoSuchKey", "NoSuchObject"})
_NO_VERSIONS = frozenset({"NotImplemented", "MethodNotAllowed"})
_AWS_REGION = re.compile(
    r"\.([a-z]+(?:-[a-z]+)+-\d+)\.(?:vpce\.)?amazonaws\.com(?:\.cn)?(?::\d+)?$"
)


class _BeyondEndError(Exception):
    """A range begins at the blob's end or behind it."""


@dataclass(frozen=True, slots=True)
class S3Place:
    """Where the bucket is and who we are there.

    Without a ``region`` it is the one in a host name of AWS, or else us-east-1. ``credentials`` are
    asked where there is no access key.
    """

    endpoint: str
    bucket: str
    access_key: str
    secret_key: str = field(repr=False)
    secure: bool = True
    region: str = ""
    credentials: Provider | None = field(default=None, repr=False)

    def __post_init__(self) -> None:
        if not self.region:
            named = _AWS_REGION.search(self.endpoint.lower())
            object.__setattr__(self, "region", named[1] if named else "us-east-1")


class S3Blobs:
    """The blobs port in one bucket; a put keeps up to four times ``part_size`` in memory."""

    def __init__(
        self, place: S3Place, *, part_size: int = PART, seconds: float = 30.0, retries: int = 3
    ) -> None:
        self._bucket = place.bucket
        self._part_size = part_size
        scheme = "https" if place.secure else "http"
        self._client = Minio(
            place.endpoint,
            access_key=place.access_key,
            secret_key=place.secret_key,
            secure=place.secure,
            region=place.region,
            http_client=http_pool(f"{scheme}://{place.endpoint}", seconds, retries),
            credentials=place.credentials,
        )
        self.settings = BucketSettings(self._client, self._bucket)

    def make_bucket(self) -> None:
        """Make the bucket when it is not there."""
        with _errors():
            if not self._client.bucket_exists(self._bucket):
                self._client.make_bucket(self._bucket)

    def lock(self, now: datetime) -> Lock:
        """Whether the store keeps what it is told to keep: tried, see ``locks_s3``."""
        try:
            by_default = bool(self.settings.default_retention())
        except Refused:
            by_default = False  # not known: the probe sets a retention of its own
        try:
            return probe_lock(self._client, self._bucket, now, by_default=by_default)
        finally:
            self.purge(PROBE)

    def put(self, key: str, chunks: Iterable[bytes]) -> int:
        """Store durably and return the size; an equal key is replaced atomically."""
        check_key(key)
        source = _Chunks(chunks)
        try:
            self._put(key, source)
        except Unavailable:
            if source.error is not None:  # it was not the store that failed
                raise source.error from None
            raise
        try:
            stored = self._stat(key)
        except Invalid:
            raise _not_stored() from None
        if stored != source.size:
            raise _not_stored()
        return stored

    def _put(self, key: str, source: _Chunks) -> None:
        with store_errors():
            written = self._client.put_object(
                self._bucket,
                key,
                cast(BinaryIO, source),
                length=-1,
                part_size=self._part_size,
                num_parallel_uploads=1,  # the client never ends its threads when the source fails
            )
        # Ceph 16 completes a multipart upload with an empty ETag, but names the key.
        completed = source.size > self._part_size and written.object_name == key
        if not (written.etag or completed):
            raise _not_stored()

    def size(self, key: str) -> int:
        """Size in bytes."""
        check_key(key)
        try:
            return self._stat(key)
        except Invalid:
            with _errors():  # the answer to a HEAD cannot tell a missing bucket from a missing key
                if self._client.bucket_exists(self._bucket):
                    raise
            raise Unavailable(
                "blob-unavailable", "The bucket is not there.", answer="NoSuchBucket"
            ) from None

    def _stat(self, key: str) -> int:
        with _errors():
            return int(self._client.stat_object(self._bucket, key).size or 0)

    def read(self, key: str, offset: int = 0, length: int | None = None) -> bytes:
        """Up to ``length`` bytes from ``offset``; short only at the end of the blob."""
        if length == 0:
            self.size(key)
            return b""
        try:
            with self._response(check_key(key), offset, length) as response, _errors():
                data: bytes = response.read()
                _check_range(response.headers.get("Content-Range", ""), len(data))
                return data
        except _BeyondEndError:
            return b""

    def stream(self, key: str, chunk_size: int = 1 << 20) -> Iterator[bytes]:
        """All bytes in order, in pieces of at most ``chunk_size``."""
        with self._response(check_key(key), 0, None) as response:
            while True:
                with _errors():
                    chunk = response.read(chunk_size)
                if not chunk:
                    return
                yield chunk

    def delete(self, key: str) -> None:
        """Remove; a key that is not there is no error. A bucket with versioning only hides it."""
        check_key(key)
        try:
            with _errors():
                self._client.remove_object(self._bucket, key)
        except Invalid:
            return  # it was not there

    def purge(self, key: str) -> bool:
        """Delete, and remove every version that the store lets go; no lock is ever bypassed.

        A version that is locked, or that we have no right to, stays behind its delete marker for
        the bucket's lifecycle rule. That is no error: the answer is False.
        """
        self.delete(key)
        with store_errors():
            try:
                # Oldest first, as locks end; markers last, so that nothing comes back into sight.
                versions = reversed(self._versions(key))
                self._remove(sorted(versions, key=lambda one: one.is_delete_marker))
            except S3Error as error:
                if not is_final(error):
                    raise
                return False
        return True

    def _versions(self, key: str) -> list[Object]:
        return [one for one in self._listed(key) if one.object_name == key]

    def _listed(self, prefix: str) -> list[Object]:
        """Every version and delete marker below a prefix; raises what the client raises."""
        try:
            listed = self._client.list_objects(
                self._bucket, prefix=prefix, recursive=True, include_version=True
            )
            return [one for one in listed if one.version_id]
        except S3Error as error:
            if error.code in _NO_VERSIONS:
                return []
            raise

    def _remove(self, versions: Iterable[Object]) -> None:
        """One by one: removing several at once reports its failures inside an answer of 200."""
        for one in versions:
            try:
                self._client.remove_object(
                    self._bucket, str(one.object_name), version_id=one.version_id
                )
            except S3Error as error:
                if error.code not in (*_MISSING, "NoSuchVersion"):  # another process was first
                    raise

    def keys(self, prefix: str = "") -> Iterator[BlobInfo]:
        """Every blob whose key starts with ``prefix``, once each."""
        check_prefix(prefix)
        with _errors():
            listed = iter(self._client.list_objects(self._bucket, prefix=prefix, recursive=True))
        while True:
            with _errors():
                found = next(listed, None)
            if found is None:
                return
            yield BlobInfo(str(found.object_name), int(found.size or 0))

    @contextmanager
    def _response(self, key: str, offset: int, length: int | None) -> Iterator[Any]:
        with _errors():
            try:
                response = self._client.get_object(self._bucket, key, offset, length or 0)
            except S3Error as error:
                if error.code == _BEYOND_END:
                    raise _BeyondEndError from error
                raise
        try:
            yield response
        finally:
            response.close()
            response.release_conn()


class _Chunks(io.RawIOBase):
    """An iterable of chunks as the file that the client wants to read from."""

    def __init__(self, chunks: Iterable[bytes]) -> None:
        super().__init__()
        self._chunks = iter(chunks)
        self._rest = b""
        self.size = 0
        self.error: Exception | None = None

    def _next(self) -> bytes | None:
        try:
            return next(self._chunks, None)
        except Exception as error:
            self.error = error
            raise

    def readable(self) -> bool:
        return True

    def read(self, size: int = -1) -> bytes:
        pieces, wanted = [], size if size >= 0 else 1 << 62
        while wanted > 0:
            if not self._rest:
                chunk = self._next()
                if chunk is None:
                    break
                self._rest = bytes(chunk)
                continue
            piece, self._rest = self._rest[:wanted], self._rest[wanted:]
            pieces.append(piece)
            wanted -= len(piece)
        data = b"".join(pieces)
        self.size += len(data)
        return data


def _not_stored() -> Unavailable:
    return Unavailable(
        "blob-unavailable", "The object store did not keep what it was sent. Try again."
    )


def _check_range(named: str, size: int) -> None:
    """Raise ValueError for fewer bytes than the range that the store says it sends.

    The blob may be sound all the same: whoever opens it must not take it for damaged.
    """
    found = _RANGE.match(named)
    if found and int(found[2]) - int(found[1]) + 1 != size:
        raise ValueError(named)


@contextmanager
def _errors() -> Iterator[None]:
    """Turn what the client raises into Invalid ``blob-missing`` or Unavailable."""
    with store_errors():
        try:
            yield
        except S3Error as error:
            if error.code in _MISSING:
                raise missing() from error
            raise
