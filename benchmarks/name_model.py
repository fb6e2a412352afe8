"""What the name model costs: CPU seconds for a page, for the same page again, and memory.

python -m benchmarks.name_model [--quick] [--out FILE] [TEXT_FILE...]
"""

import argparse
import re
import sys
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from benchmarks.page import PAGE, describe_run, write_figures
from benchmarks.speed.cost import cost_of, list_descendants
from benchmarks.speed.report import Row, format_cells, table
from benchmarks.uk_cases.written import written_cases
from services.hosting.name_model import open_name_model
from services.redaction.ner.scoring import Scorer
from shared.settings import load_settings

_PAGE = 500  # words
_AGAIN = "the same words again"


def open_model(*, wanted: bool = True) -> Scorer | None:
    """The installed model if it is wanted, whatever LOCKGATE_NER says; exits if there is none."""
    model = open_name_model(replace(load_settings(), ner=wanted))
    if wanted and model is None:
        raise SystemExit("The name model is not installed. Run: lockgate models fetch")
    return model


def choose_texts(pages: int) -> list[str]:
    """Documents of all the written cases in turn, until there are so many pages."""
    documents = [one for case in written_cases() for one in enumerate(case.documents)]
    texts, left = [], pages * _PAGE
    for _, document in sorted(documents, key=lambda one: one[0]):
        if left <= 0:
            break
        texts.append(document.text)
        left -= len(document.text.split())
    return texts


def measure_model(model: Scorer, texts: Sequence[str]) -> list[Row]:
    """The rows for a model that has not been asked yet."""
    pages = sum(len(one.split()) for one in texts) / _PAGE
    _, start = cost_of(lambda: model.score_words("The first sentence."))
    first, again = (
        cost_of(lambda: [model.score_words(one) for one in texts])[1] / pages for _ in range(2)
    )
    statuses = "".join(Path(f"/proc/{one}/status").read_text() for one, _ in list_descendants())
    peak = max(map(int, re.findall(r"VmHWM:\s+(\d+)", statuses))) * 1024
    return [
        Row(f"{_PAGE} words", f"{first:.2f} s", "", ""),
        Row(_AGAIN, f"{again:.2f} s", "", ""),
        Row("starting a process", f"{start:.2f} s", "", ""),
        Row("peak memory of a process", f"{peak / 1e6:.0f} MB", "", ""),
    ]


def main() -> int:
    """Measures and prints the table; writes the figures unless texts are given."""
    parser = argparse.ArgumentParser(description="The name model's time and memory.")
    parser.add_argument("files", nargs="*", type=Path, help="other texts; writes no page")
    parser.add_argument("--quick", action="store_true", help="5 pages instead of 20")
    parser.add_argument("--out", type=Path, default=PAGE, help="the page that is written")
    options = parser.parse_args()
    texts = [one.read_text(encoding="utf-8") for one in options.files]
    texts = texts or choose_texts(5 if options.quick else 20)
    model = open_model()
    assert model is not None
    rows = measure_model(model, texts)
    print(table(rows))
    if not options.files:
        words = sum(len(text.split()) for text in texts)
        run = f"{describe_run('name_model', quick=options.quick)} It read {words:,} words."
        cells = [(row.what, row.own) for row in rows if row.what != _AGAIN]
        write_figures("name_model", run, format_cells([("what", "cost"), *cells]), page=options.out)
    return 0


if __name__ == "__main__":
    sys.exit(main())
