"""A private SeaweedFS: the object store that `make up` starts, here as one program on loopback."""

import json
import secrets
import shutil
from pathlib import Path

from services.commands.demo.free_port import free_port
from shared.adapters.blobs.s3 import S3Blobs, S3Place
from shared.domain.errors import Unavailable
from tests.server_processes.process import Process, need

_PARTS = ("master", "volume", "filer", "s3")


class SeaweedFS:
    """Master, volume server, filer and S3 gateway on one folder; ``place`` is an empty bucket."""

    def __init__(self, folder: Path) -> None:
        weed = need("weed")
        self._folder = folder
        folder.mkdir(parents=True)
        ports = {part: free_port() for part in _PARTS}
        self.place = S3Place(
            f"127.0.0.1:{ports['s3']}", "lockgate", "tests", secrets.token_hex(16), secure=False
        )
        keys = {"accessKey": self.place.access_key, "secretKey": self.place.secret_key}
        user = {"name": "tests", "credentials": [keys], "actions": ["Admin"]}
        (folder / "s3.json").write_text(json.dumps({"identities": [user]}))
        self._process = Process(
            [weed, "server", f"-dir={folder}", "-ip=127.0.0.1", "-master.telemetry=false",
             "-master.volumeSizeLimitMB=1024", "-volume.max=0", "-filer", "-s3",
             f"-s3.config={folder / 's3.json'}", "-s3.port.iceberg=0",
             *(f"-{part}.port={port}" for part, port in ports.items()),
             *(f"-{part}.port.grpc={free_port()}" for part in _PARTS)],
            folder / "weed.log",
        )  # fmt: skip
        self._process.await_ready(self._has_bucket)

    @property
    def pid(self) -> int:
        """The process id."""
        return self._process.pid

    def _has_bucket(self) -> bool:
        try:
            S3Blobs(self.place, retries=0).make_bucket()
        except Unavailable:
            return False
        return True

    def close(self) -> None:
        """End it and forget its files."""
        self._process.end()
        shutil.rmtree(self._folder, ignore_errors=True)
