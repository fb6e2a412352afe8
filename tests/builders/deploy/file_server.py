"""A file server outside every test machine, whose folder they mount as a network share.

The share is SSHFS, because a test machine's kernel may have neither NFS nor SMB. Machines have no
network, so each reaches the server through a socket. Like most servers of NFS, this one lets no
client change a file's owner.
"""

import re
import shutil
import socketserver
import subprocess
import tempfile
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.builders.deploy.debian import Machine
from tests.servers import absent

_PROGRAM = Path("/usr/lib/openssh/sftp-server")
_SOCKET = "var/files.sock"
_CLIENT = "usr/local/bin/reach-files"


class _Session(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        subprocess.run(
            [_PROGRAM], stdin=self.request, stdout=self.request, user="nobody", check=False
        )


@contextmanager
def make_share() -> Iterator[Path]:
    """Give an empty folder of the file server's."""
    if not _PROGRAM.exists():
        absent("openssh-sftp-server")
    with tempfile.TemporaryDirectory() as folder:
        shutil.chown(folder, "nobody")
        yield Path(folder)


@contextmanager
def serving(machine: Machine) -> Iterator[None]:
    """Let a machine reach the file server."""
    client = machine.root / _CLIENT
    client.write_text(f"#!/bin/sh\nexec socat - UNIX-CONNECT:/{_SOCKET}\n")
    client.chmod(0o755)
    with socketserver.ThreadingUnixStreamServer(str(machine.root / _SOCKET), _Session) as server:
        server.daemon_threads = True  # a session ends when its machine does
        threading.Thread(target=server.serve_forever).start()
        try:
            yield
        finally:
            server.shutdown()


def with_share(script: str, share: Path) -> str:
    """Return a runbook's commands, with this share in place of its example of NFS."""
    options = (
        f"_netdev,allow_other,default_permissions,dir_cache=no,ssh_command=/{_CLIENT},"
        "uid=$(id -u lockgate),gid=$(id -g lockgate)"
    )
    line = f'"files.wharfe.internal:{share} /srv/lockgate-mirror fuse.sshfs {options} 0 0"'
    changed, count = re.subn(r"'\S+ /srv/lockgate-mirror nfs .*'", line, script)
    assert count == 1, script
    return changed
