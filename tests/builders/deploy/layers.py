"""Root's commands, run with layers of their own over this machine's folders."""

import os
import subprocess
import sys
from pathlib import Path

from tests.builders.project import PROJECT

OWN_LAYERS = """
mount -t tmpfs layers "$LAYERS"
mount -t tmpfs run /run
for folder in etc srv opt var/lib; do
  mkdir -p "$LAYERS/$folder/upper" "$LAYERS/$folder/work"
  mount -t overlay layers "/$folder" \\
    -o "lowerdir=/$folder,upperdir=$LAYERS/$folder/upper,workdir=$LAYERS/$folder/work"
done
mkdir -p /opt/lockgate && mount --bind "$PROJECT" /opt/lockgate && cd /opt/lockgate
"""
_WORDS = "setup --yes --no-start --answers /etc/answers.toml"
SETUP = f"{sys.executable} -m tests.builders.deploy.local_mirror {_WORDS}"
REAL_SETUP = f"{sys.executable} -m services.cli {_WORDS}"


def make_certificate(name: str, host: str = "reviews.wharfe.example") -> str:
    """Return the command that writes NAME.pem and NAME.key."""
    return (
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 30 "
        f"-subj /CN={host} -addext subjectAltName=DNS:{host} "
        f"-out {name}.pem -keyout {name}.key 2>/dev/null"
    )


def run(script: str, folder: Path, **given: str) -> str:
    """What a script says in a folder; every command must end well."""
    done = subprocess.run(
        ["bash", "-euc", script], cwd=folder, capture_output=True, text=True, check=False,
        env={"PATH": os.environ["PATH"], "PYTHONPATH": str(PROJECT), **given}, timeout=600,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout
