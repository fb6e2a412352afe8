"""A private Ceph with its S3 gateway, held in memory: versioning, object lock, bucket policies."""

import secrets
import signal
import subprocess
import uuid
from pathlib import Path

from services.commands.demo.free_port import free_port
from tests.server_processes.process import Process, listens, need

_PROGRAMS = (
    "ceph-authtool", "monmaptool", "ceph-mon", "ceph-osd", "ceph", "radosgw", "radosgw-admin",
)  # fmt: skip

_CONFIG = """
[global]
fsid = {cluster}
mon_host = [v2:127.0.0.1:{monitor}]
public_addr = 127.0.0.1
cluster_addr = 127.0.0.1
keyring = {folder}/keyring
run_dir = {folder}
crash_dir = {folder}
admin_socket =
log_file =
mon_cluster_log_file = {folder}/cluster.log
mon_data = {folder}/mon
mon_data_avail_crit = 0
mon_tick_interval = 1
paxos_propose_interval = 0.02
paxos_min_wait = 0.01
osd_data = {folder}/osd
osd_objectstore = memstore
memstore_device_bytes = 1073741824
osd_pool_default_size = 1
osd_pool_default_pg_num = 1
osd_pool_default_pgp_num = 1
osd_pool_default_pg_autoscale_mode = off
osd_crush_chooseleaf_type = 0
rgw_data = {folder}
rgw_frontends = beast endpoint=127.0.0.1:{port} tcp_nodelay=1
rgw_thread_pool_size = 8
"""


class Ceph:
    """One monitor, one storage daemon and the gateway (RGW), which checks signatures."""

    def __init__(self, folder: Path) -> None:
        for program in _PROGRAMS:
            need(program)
        self._folder, self._config = folder, str(folder / "ceph.conf")
        self._processes: list[Process] = []
        self.port = free_port()
        try:
            self._start_cluster()
            self._start("radosgw").await_ready(lambda: listens(self.port), 120)
            self.access_key, self.secret_key = self.user("owner")
        except BaseException:
            self.close()
            raise

    @property
    def endpoint(self) -> str:
        """Host and port of the S3 API."""
        return f"127.0.0.1:{self.port}"

    def user(self, name: str) -> tuple[str, str]:
        """Make a user, who has no right to another's bucket; its access key and secret key."""
        access, secret = secrets.token_hex(8), secrets.token_hex(16)
        named = f"--uid={name}", f"--display-name={name}"
        keys = f"--access-key={access}", f"--secret-key={secret}"
        self._run("radosgw-admin", "user", "create", *named, *keys)
        return access, secret

    def _start_cluster(self) -> None:
        cluster, disk, monitor = str(uuid.uuid4()), str(uuid.uuid4()), free_port()
        for name in ("mon", "osd"):
            (self._folder / name).mkdir(parents=True)
        Path(self._config).write_text(
            _CONFIG.format(cluster=cluster, monitor=monitor, port=self.port, folder=self._folder)
        )
        keyring = self._keyring()
        monmap, address = str(self._folder / "monmap"), f"[v2:127.0.0.1:{monitor}]"
        self._run("monmaptool", "--create", "--addv", "a", address, "--fsid", cluster, monmap)
        self._run("ceph-mon", "--mkfs", "-i", "a", "--monmap", monmap, "--keyring", keyring)
        self._start("ceph-mon", "-i", "a").await_ready(lambda: listens(monitor), 120)
        self._run("ceph", "osd", "new", disk)
        self._run("ceph-osd", "-i", "0", "--mkfs", "--osd-uuid", disk)
        self._start("ceph-osd", "-i", "0")

    def _keyring(self) -> str:
        """One file with the keys of all who belong to the cluster."""
        path = str(self._folder / "keyring")
        rights = "--cap", "mon", "allow *", "--cap", "osd", "allow *"
        self._run("ceph-authtool", "--create-keyring", path)
        for name in ("mon.", "client.admin", "osd.0"):
            self._run("ceph-authtool", path, "--name", name, "--gen-key", *rights)
        return path

    def _run(self, program: str, *arguments: str) -> None:
        command = [need(program), "-c", self._config, *arguments]
        done = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
        if done.returncode:
            raise RuntimeError(f"{program} failed: {done.stderr[-2000:]}")

    def _start(self, program: str, *arguments: str) -> Process:
        command = [need(program), "-c", self._config, "-d", *arguments]
        self._processes.append(Process(command, self._folder / f"{program}.log"))
        return self._processes[-1]

    def close(self) -> None:
        """End all three; they keep nothing that is worth an orderly end."""
        for process in reversed(self._processes):
            process.end(signal.SIGKILL)
