"""A private PgBouncer in session mode, in front of one database."""

from pathlib import Path

from sqlalchemy import make_url

from services.commands.demo.free_port import free_port
from tests.server_processes.postgres import as_owner
from tests.server_processes.process import Process, listens, need

_DEBIAN = Path("/usr/sbin/pgbouncer")
_CONFIG = """\
[databases]
{url.database} = host={url.host} port={port} user={url.username} password={url.password}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {own}
unix_socket_dir =
auth_type = any
pool_mode = session
ignore_startup_parameters = {ignored}
"""


class PgBouncer:
    """Started; ``url`` is that of the same database through it."""

    def __init__(self, folder: Path, database_url: str, ignored: str) -> None:
        program = need(str(_DEBIAN) if _DEBIAN.exists() else "pgbouncer")
        url, own = make_url(database_url), free_port()
        folder.mkdir(mode=0o755)
        config = folder / "pgbouncer.ini"
        config.write_text(_CONFIG.format(url=url, port=url.port or 5432, own=own, ignored=ignored))
        self.url = url.set(host="127.0.0.1", port=own).render_as_string(hide_password=False)
        self._process = Process([*as_owner(), program, str(config)], folder / "pgbouncer.log")
        self._process.await_ready(lambda: listens(own))

    def close(self) -> None:
        """End it at once."""
        self._process.end(9)
