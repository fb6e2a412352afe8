"""Redacts PDFs with Presidio and PyMuPDF, as a program that is measured beside Lockgate."""

import argparse
import importlib
import json
from pathlib import Path

from presidio_analyzer import PatternRecognizer

from benchmarks.speed.detection import _engine


def main() -> None:
    """Black out every place of what Presidio finds on a page."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--register", type=Path, required=True)
    parser.add_argument("--out", type=Path, required=True)
    parser.add_argument("files", type=Path, nargs="+")
    given, engine = parser.parse_args(), _engine("uk")
    entries = json.loads(given.register.read_text())["entries"]
    names = [name for one in entries if one["kind"] == "person" for name in one["names"]]
    parts = sorted({part for name in names for part in name.split()})
    engine.registry.add_recognizer(PatternRecognizer("PERSON", deny_list=parts))
    pymupdf = importlib.import_module("pymupdf")  # only `make bench` installs it
    for number, file in enumerate(given.files):
        with pymupdf.open(file) as document:
            for page in document:
                text = page.get_text()
                for value in {text[one.start : one.end] for one in engine.analyze(text, "en")}:
                    for box in page.search_for(value):
                        page.add_redact_annot(box, fill=(0, 0, 0))
                page.apply_redactions()
            document.save(given.out / f"{number}.pdf", garbage=4, deflate=True)


if __name__ == "__main__":
    main()
