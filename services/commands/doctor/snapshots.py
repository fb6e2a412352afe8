"""Whether the keys would outlive ransomware, and whether their snapshots expire as certified."""

from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check, tried
from services.commands.setup.mirror import SNAPSHOTS_GUIDE
from shared.adapters.keyring.record import CASES
from shared.adapters.keyring.snapshot_bucket import SnapshotBucket
from shared.domain.errors import Refused
from shared.files.mounts import find_share_server
from shared.runtime import compose
from shared.settings import Settings

_NAME = "keyring snapshots"
_RISK = "ransomware that overwrites the keyring and its mirror would lose every case"


def check_snapshots(settings: Settings) -> Check:
    """Whether the mirror has snapshots. A bucket is asked, but a share cannot be."""
    if not settings.keyring_snapshot_days:
        found = f"none; {_RISK}, whatever the backups hold"
        return Check(_NAME, ATTENTION, found, f"have them made: {SNAPSHOTS_GUIDE}")
    return tried(_NAME, lambda: _check_mirrors(settings), SNAPSHOTS_GUIDE)


def _check_mirrors(settings: Settings) -> Check:
    days = settings.keyring_snapshot_days
    _primary, *mirrors = compose.keyring_stores(settings)
    buckets = [mirror for mirror in mirrors if isinstance(mirror, SnapshotBucket)]
    try:
        if not all(_expires_in_time(bucket, days) for bucket in buckets):
            found = f"a bucket keeps old versions for over {days} days, so certificates are untrue"
            return Check(_NAME, BROKEN, found, f"change its lifecycle rule: {SNAPSHOTS_GUIDE}")
    except Refused as error:
        return Check(_NAME, ATTENTION, error.message, f"grant that right: {SNAPSHOTS_GUIDE}")
    if any(bucket.protects_versions() for bucket in buckets):
        return Check(_NAME, OK, f"old versions last {days} days, and the site cannot delete them")
    if _has_share(settings):
        return Check(_NAME, OK, f"set to last {days} days; Lockgate cannot see a share's snapshots")
    found = f"no mirror keeps old versions that the site cannot delete; {_RISK}"
    return Check(_NAME, ATTENTION, found, f"have them kept: {SNAPSHOTS_GUIDE}")


def _has_share(settings: Settings) -> bool:
    return any(map(find_share_server, compose.list_keyring_folders(settings)))


def _expires_in_time(bucket: SnapshotBucket, days: int) -> bool:
    if not bucket.settings.keeps_versions():
        return True
    lasts = bucket.settings.lifecycle(CASES).old_version_days
    return lasts is not None and max(lasts, bucket.settings.retention_days()) <= days
