"""Restoring into an S3 store that says 200 and has not stored the object."""

from pathlib import Path

import pytest

from services.commands.backup import command
from services.hosting.restore_marker import check_ready
from shared.adapters.blobs.s3 import PART
from shared.domain.errors import Conflict, Unavailable
from tests.builders.backups import ACTOR, READER, Installation, context
from tests.simulators.s3 import completing, s3_store


def test_a_restore_that_lost_an_object_does_not_end(full: Installation, tmp_path: Path):
    """Lockgate does not start on it, and restoring again brings the object."""
    large, where, secret = b"x" * PART, context("case-1", 9), tmp_path / "secret"
    with full.vault() as vault:
        vault.seal("large", where, [large], ACTOR)
    command.make(full.settings, tmp_path / "backups")
    with s3_store() as store:
        secret.write_text(store.place.secret_key)
        bucket = {
            "LOCKGATE_BLOBS_URL": f"s3+http://{store.place.endpoint}/{store.place.bucket}",
            "LOCKGATE_BLOBS_ACCESS_KEY": store.place.access_key,
            "LOCKGATE_BLOBS_SECRET_KEY_FILE": str(secret),
        }
        target = full.beside(tmp_path / "second", bucket)

        store.answer = completing()
        with pytest.raises(Unavailable):
            command.restore(target.settings, tmp_path / "backups")
        with pytest.raises(Conflict, match="restore-unfinished"):
            check_ready(target.folder)

        store.answer = None
        command.restore(target.settings, tmp_path / "backups")
        with target.vault() as vault:
            assert vault.read("large", where, READER) == large
