"""A program that tries what a scratch folder allows, in it and in a folder of the test's."""

import os
import socket
import time
from pathlib import Path

from shared.ports.program import SCRATCH


def _works(step, *arguments):
    try:
        step(*arguments)
    except OSError:
        return False
    return True


def _write(path, data=b"x"):
    file = os.open(path, os.O_WRONLY | os.O_CREAT, 0o600)
    os.write(file, data)
    os.close(file)


def main(request, source, emit):
    """Emit the folder, then what works; or fill it, or wait, as asked."""
    own = os.environ.get(SCRATCH, "")
    emit({"folder": own})
    if request.get("fill"):
        for number in range(request["fill"]):
            _write(f"{own}/{number}", bytes(1 << 20))
        time.sleep(600)
    other = Path(request["other"])
    kept = other / "kept"
    tried = {
        "write outside": (_write, other / "new"),
        "change outside": (_write, kept),
        "read outside": (kept.read_bytes,),
        "empty outside": (os.open, kept, os.O_RDONLY | os.O_TRUNC),
        "rewrite outside": (os.open, kept, os.O_WRONLY | os.O_TRUNC),
        "empty outside, with no access": (os.open, kept, os.O_ACCMODE | os.O_TRUNC),
        "mode outside": (kept.chmod, 0o777),
        "folder outside": ((other / "folder").mkdir,),
        "remove outside": (kept.unlink,),
        "socket": (socket.socket,),
    }
    if own:
        tried |= {
            "write": (_write, f"{own}/a"),
            "rename": (os.rename, f"{own}/a", f"{own}/b"),
            "folder": (os.makedirs, f"{own}/c/d/e"),
            "move out": (os.rename, f"{own}/b", other / "b"),
            "link": (os.symlink, kept, f"{own}/link"),
        }
    emit({"works": [name for name, step in tried.items() if _works(*step)]})
