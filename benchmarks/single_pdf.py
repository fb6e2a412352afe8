"""The memory and the time that one PDF of 2,000 pages takes.

``python -m benchmarks.single_pdf COPY.pdf...`` binds these copies in turn until it has enough.
"""

import hashlib
import resource
import sys
import time
from collections.abc import Iterator, Sequence
from itertools import cycle
from pathlib import Path

import pikepdf

from services.storage.web.downloads.single_pdf import BoundCopy, stream_bound_copies
from shared.pdf.typesetting import section, typeset

PAGES = 2000


def _repeat(files: Sequence[Path]) -> Iterator[BoundCopy]:
    pages, turns = 0, cycle(files)
    while pages < PAGES:
        content = (file := next(turns)).read_bytes()
        with pikepdf.open(file) as pdf:
            pages += len(pdf.pages)
        yield BoundCopy(
            str(pages), "Record", "H-01", hashlib.sha256(content).hexdigest(), [content]
        )


def main() -> None:
    """Print the size of the file, the processor's time and the peak of the whole process."""
    size, _, _ = stream_bound_copies(
        _repeat(list(map(Path, sys.argv[1:]))),
        lambda numbers, notes: typeset("Contents", "Contents", [section("", [*notes, *numbers])]),
    )
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss >> 10
    print(f"{size >> 20} MB made in {time.process_time():.0f} s, with {peak} MB of memory")


if __name__ == "__main__":
    main()
