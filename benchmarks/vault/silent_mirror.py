"""Times the start of a site with 100 cases, with a mirror that answers and one that never does.

    python -m benchmarks.vault.silent_mirror [--cases 100]

The mirror that answers is a folder. The other is a bucket whose server accepts connections and says
nothing. A start lasts until the site answers its health check. Exit 1 if the second start takes
more than twice as long as the first, plus one time-out.
"""

import argparse
import os
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Mapping
from pathlib import Path

import requests

from services.commands.key_operations import open_vault
from shared.adapters.keyring.outages import PATIENCE
from shared.settings import load_settings

_LOCKGATE = [sys.executable, "-m", "services.cli"]


def time_start(variables: Mapping[str, str]) -> float:
    """Start the site and stop it again; returns the seconds until it answered."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    began = time.monotonic()
    with subprocess.Popen(
        [*_LOCKGATE, "run", "--no-demo-people"],
        env={**os.environ, **variables, "LOCKGATE_PORT": str(port)},
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    ) as site:
        try:
            while site.poll() is None:
                try:
                    requests.get(f"http://127.0.0.1:{port}/api/v1/health", timeout=600)
                except requests.ConnectionError:
                    time.sleep(0.05)
                else:
                    return time.monotonic() - began
        finally:
            site.terminate()
    raise SystemExit(f"The site ended with {site.returncode} before it answered.")


def make_site(folder: Path, cases: int) -> None:
    """Make a site with a mirror in a folder, and name it in this process's environment."""
    os.environ["LOCKGATE_DATA_DIR"] = str(folder / "data")
    os.environ["LOCKGATE_KEYRING_MIRRORS"] = f"file://{folder}/mirror"
    subprocess.run([*_LOCKGATE, "make-buckets"], check=True, stdout=subprocess.DEVNULL)
    time_start({})
    with open_vault(load_settings()) as (vault, _jobs):
        for number in range(cases):
            vault.create_case(f"case-{number}")


def main() -> int:
    """Print both times, and whether the second is within its limit."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cases", type=int, default=100)
    cases = parser.parse_args().cases
    with tempfile.TemporaryDirectory() as name, socket.create_server(("127.0.0.1", 0)) as silent:
        folder = Path(name)
        make_site(folder, cases)
        (folder / "secret").write_text("secret")
        bucket = {
            "LOCKGATE_KEYRING_MIRRORS": f"s3+http://127.0.0.1:{silent.getsockname()[1]}/keys",
            "LOCKGATE_KEYRING_ACCESS_KEY": "keys",
            "LOCKGATE_KEYRING_SECRET_KEY_FILE": str(folder / "secret"),
        }
        answering, never = time_start({}), time_start(bucket)
    limit = 2 * answering + PATIENCE
    print(f"{cases} cases. The mirror answers: {answering:.1f} s. It never does: {never:.1f} s.")
    print(f"That is {never / limit:.2f} of the limit, which is {limit:.1f} s.")
    return int(never > limit)


if __name__ == "__main__":
    sys.exit(main())
