"""One measurement in a process of its own, held to one core: ``child NAME {options}``.

Prints what the measurement gave as one JSON object. The option ``tree`` is the folder of other
source of Lockgate, which is measured in place of this.
"""

import importlib
import json
import os
import sys

MEASURES = {
    "lockgate": "detection", "whole": "detection", "presidio": "detection",
    "quality": "detection", "judgments": "detection",
    "born_digital": "documents", "scanned": "documents", "command": "documents",
    "extraction": "limits", "rendering": "limits", "bare": "limits",
    "letters": "casework", "recipients": "casework", "workbook": "casework",
    "run_once": "commands", "compare_jobs": "commands", "made": "files",
}  # fmt: skip


def main() -> int:
    """Pins, measures, prints."""
    name, options = sys.argv[1], json.loads(sys.argv[2])
    os.sched_setaffinity(0, {max(os.sched_getaffinity(0))})
    if tree := options.pop("tree", None):
        sys.path.insert(0, tree)
        os.chdir(tree)
    module = importlib.import_module(f"benchmarks.speed.{MEASURES[name]}")
    print(json.dumps(getattr(module, name)(**options)))
    return 0


if __name__ == "__main__":
    sys.exit(main())
