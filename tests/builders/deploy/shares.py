"""The machine's tables of mounts, as they read with a network share mounted and unmounted.

A real share is mounted only in `tests/runbooks/test_site_life.py`.
"""

import os
from pathlib import Path

import pytest

from shared.files import mounts


class MountTables:
    """Tables in a test's folder, which Lockgate reads in place of the machine's."""

    def __init__(self, folder: Path, patch: pytest.MonkeyPatch) -> None:
        for name in ("EXPECTED", "DEVICES"):
            (folder / name).touch()
            patch.setattr(mounts, name, folder / name)

    def expect(self, point: Path, kind: str = "nfs") -> None:
        """Put a share in fstab, whose last line need not end."""
        mounts.EXPECTED.write_text(f"files.wharfe.internal:/keys {point} {kind} nofail 0 0")

    def mount(self, point: Path, kind: str = "nfs4", source: str = "files.wharfe.internal:/keys"):
        """Have the kernel give the folder's device this type and source."""
        device = point.stat().st_dev
        number = f"{os.major(device)}:{os.minor(device)}"
        mounts.DEVICES.write_text(f"90 25 {number} / {point} rw shared:7 - {kind} {source} rw\n")
