"""A mirror in a bucket whose old versions are its snapshots."""

import secrets

from minio.error import S3Error

from shared.adapters.blobs.s3_client import is_final, store_errors
from shared.adapters.keyring.stores import ErasableS3

PROBES = "probes/"
"""Each probe leaves a hidden version here. Among the keys, those would slow every listing."""


class SnapshotBucket(ErasableS3):
    """The site may not delete its old versions. They go when the lifecycle rule expires them."""

    def erase(self, key: str) -> None:
        """Delete the object, with those of its versions that the bucket lets go."""
        self.purge(key)

    def erase_replaced(self) -> None:
        """Leave what was replaced to expire."""

    def protects_versions(self) -> bool:
        """Return whether the bucket keeps versions, and refuses to let the site delete them.

        It is tried on a delete marker, which no object lock covers. A lock runs from the day of
        writing, so it would protect the probe, but not the key of an older case.
        """
        place = f"{PROBES}{secrets.token_hex(8)}"
        self.put(place, [b"probe"])
        self.delete(place)
        with store_errors():
            markers = [version for version in self._versions(place) if version.is_delete_marker]
            try:
                self._remove(markers)
            except S3Error as error:
                if not is_final(error):
                    raise
                return True
        self.purge(place)
        return False
