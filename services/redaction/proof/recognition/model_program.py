"""The verifier's own use of the PP-OCR models, as a confined process that gets pixels only.

It gives up the network and all files but the libraries before it loads anything. RapidOCR's code,
which can download, is never imported: only the model files of its wheel are opened.

Each request is a line ``width height layout`` and then the grey pixels; each answer a line of JSON:
the picture's lines, each a list of words as text, confidence of 100, box and way.
"""

import importlib
import json
import sys
from pathlib import Path

from shared.adapters.sandbox.isolation import Allowance, restrict

_ALLOWED = Allowance(
    cpu_seconds=24 * 3600,
    memory_bytes=3 << 30,
    file_bytes=0,
    code=tuple(str(Path(__file__).resolve().parents[4] / name) for name in ("services", "shared")),
)


def serve(detection: str, recognition: str) -> None:
    """Answer requests until the input ends."""
    restrict(_ALLOWED)  # first: the walls hold for threads that are started afterwards only
    engine = importlib.import_module("services.redaction.proof.recognition.model_engine")
    models = engine.Models(detection, recognition)
    while header := sys.stdin.buffer.readline():
        wide, high, layout = header.decode().split()
        pixels = sys.stdin.buffer.read(int(wide) * int(high))
        lines = models.read(pixels, int(wide), one_line=layout == "line")
        sys.stdout.write(json.dumps(lines) + "\n")
        sys.stdout.flush()


if __name__ == "__main__":
    serve(*sys.argv[1:])
