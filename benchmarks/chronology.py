"""Merging chronologies, and opening the result.

python -m benchmarks.chronology [--quick]
"""

import argparse
import csv
import io
import os
import random
import resource
import statistics
import sys
import tempfile
import time
from concurrent.futures import ProcessPoolExecutor
from datetime import date, timedelta
from http import HTTPStatus
from itertools import cycle
from multiprocessing import get_context
from pathlib import Path

from benchmarks.page import describe_run
from benchmarks.speed.report import Row, table
from services.commands.demo.stories import cast, client
from services.commands.demo.stories.client import Player, wait_for
from services.commands.demo.stories.story import Story
from services.redaction.chronology import tables
from services.redaction.chronology.copies import copy_of
from services.redaction.chronology.dating import Dating
from services.redaction.chronology.export import export
from services.redaction.chronology.lines import lines_of
from services.redaction.chronology.merged import Source, merged
from services.redaction.chronology.rows import rows_of
from services.redaction.detectors.cells.rows import with_cells
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.register.entries import load_register
from services.redaction.engine.copies import pipeline
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.readers.host.client import read_document
from shared.adapters.sandbox.process import ProcessSandbox
from shared.domain.copies.audience import Audience
from shared.ports.source import BytesSource
from tests.installations import Lockgate, fresh_settings

FILES, _RUNS = 20, 5
_WRITTEN = ("%d/%m/%Y", "%d.%m.%y", "%d %B %Y", "? %d-%b-%y")
_WHO = ("Tilly Doyle", "Kofi", "Rebecca Ashworth", "The family", "The father")
_DID = ("was seen", "did not attend", "was spoken to", "asked for help", "was discussed")
_WHERE = ("at home", "at the clinic", "at school", "by telephone", "at a meeting")
_THEN = ("no concerns noted", "a referral was made", "the house was cold", "advice was given")
_TEXT = """\
## Chronology

{run} Load average {load:.1f} at the end.

The files are CSV, each with {rows:,} rows from a seed: five
columns, dates in four forms, and a register name in three rows of five.

{table}

Merging runs from files that are already read to the reviewer's CSV file, in CPU seconds; its memory
includes the detectors and every reading. Pages (medians of {runs}) and downloads with their proof
are timed by the clock, over HTTP of `lockgate run`, with logging and no cache.
"""


def a_file(seed: int, rows: int) -> bytes:
    """One agency's chronology."""
    chance, out = random.Random(seed), io.StringIO()
    writer = csv.writer(out)
    writer.writerow(("Date", "Time", "Source of Information", "Event", "Comments"))
    for offset in sorted(chance.randrange(2000) for _ in range(rows)):
        day = (date(2021, 4, 1) + timedelta(days=offset)).strftime(chance.choice(_WRITTEN))
        time_ = chance.choice(("", f"{chance.randrange(24):02}:{chance.randrange(60):02}"))
        who, did, where, then = map(chance.choice, (_WHO, _DID, _WHERE, _THEN))
        writer.writerow((day, time_, "Case notes", f"{who} {did} {where}, and {then}.", "None"))
    return out.getvalue().encode()


def _merging(files: int, rows: int) -> tuple[float, float]:
    """CPU seconds and peak megabytes, in a process of its own."""
    register, audience = load_register(cast.register_json()), Audience.parse("REVIEWER")
    sandbox, labeller, read = ProcessSandbox(), Labeller(), []
    for seed in range(files):
        source = BytesSource(a_file(seed, rows))
        reading = read_document(sandbox, source, ocr=False, hint="csv").reading
        read.append((reading, DETECT(with_cells(reading), register)))
    began, sources = time.process_time(), []
    for number, (reading, spans) in enumerate(read):
        lines = lines_of(reading)
        copy = copy_of(reading, lines, pipeline.Wanted(audience, register, spans, ""), labeller)
        name = f"Agency {number}"
        sources.append(Source(name, name, name, rows_of(tables.tables_in(lines), lines), copy))
    dating = Dating(audience, register)
    made = export(merged(sources, dating), dating, "csv", {})
    taken = time.process_time() - began
    if made.content.count(b"\r\n") != files * rows + 1:
        raise RuntimeError("rows were lost or doubled")
    return taken, resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * 1024 / 1e6


def _merge_rows(rows: int) -> list[Row]:
    found = {}
    for files in (FILES // 4, FILES):
        with ProcessPoolExecutor(1, get_context("spawn")) as other:
            found[files] = other.submit(_merging, files, rows).result()
    few, many = (f"{seconds:.2f} s, {megabytes:.0f} MB" for seconds, megabytes in found.values())
    ratio = (found[FILES][0] / FILES) / (found[FILES // 4][0] / (FILES // 4))
    return [
        Row(
            f"merging {FILES} files",
            many,
            f"{FILES // 4} files: {few}",
            f"{ratio:.2f} per file",
        )
    ]


def _timed(reviewer: Player, path: str, runs: int, **query: str) -> float:
    taken = []
    for _ in range(runs):
        session, began = reviewer.browser(), time.perf_counter()
        answer = session.get(reviewer.base + path, params=query, allow_redirects=False, timeout=900)
        taken.append(time.perf_counter() - began)
        if answer.status_code != HTTPStatus.OK:
            raise RuntimeError(f"{path} answered {answer.status_code}")
    return statistics.median(taken)


def _view_rows(folder: Path, rows: int) -> list[Row]:
    lockgate = Lockgate(fresh_settings(folder / "data"))
    try:
        story = Story(lockgate.players(), lambda _: None, audiences=("REVIEWER",))
        for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
            step()
        for seed, agency in zip(range(FILES), cycle(("police", "hospital", "school"))):
            story.documents.append(story._send(agency, "events.csv", a_file(seed, rows)))  # noqa: SLF001
        for step in (story.decide_redactions, story.confirm_columns, story.approve):
            step()
        reviewer, here = story.players["reviewer"], f"/redaction/cases/{story.case}/chronology"
        listed = f"/redaction/api/v1/cases/{story.case}/chronology"
        wait_for("every row", lambda: reviewer.api("GET", listed)["total"] == FILES * rows)
        season = {"from": "January 2024", "to": "March 2024"}
        asked = (
            (f"the view of {FILES * rows:,} rows", "", _RUNS, {}),
            ("filtered by a person and a period", "", _RUNS, season | {"person": "Child A"}),
            ("the timeline", "/timeline", _RUNS, {}),
            ("likely duplicates", "/duplicates", _RUNS, {}),
            ("gaps", "/gaps", _RUNS, {}),
            ("downloading all as CSV", "/download", 1, {"type": "csv"}),
            ("downloading all as XLSX", "/download", 1, {"type": "xlsx"}),
            ("downloading three months as PDF", "/download", 1, season | {"type": "pdf"}),
        )
        return [
            Row(what, f"{_timed(reviewer, here + path, runs, **query):.2f} s")
            for what, path, runs, query in asked
        ]
    finally:
        lockgate.stop()


def main() -> int:
    """Measure, and print the figures with their method."""
    parser = argparse.ArgumentParser(description="The chronology's speed and memory.")
    parser.add_argument("--quick", action="store_true", help="200 rows a file in place of 2,000")
    options = parser.parse_args()
    rows = 200 if options.quick else 2000
    client.PATIENCE = 1800.0
    with tempfile.TemporaryDirectory() as folder:
        lines = table([*_merge_rows(rows), *_view_rows(Path(folder), rows)])
    text = _TEXT.format(
        run=describe_run("chronology", quick=options.quick),
        load=os.getloadavg()[0], table=lines, runs=_RUNS, rows=rows,
    )  # fmt: skip
    print(text)
    return 0


if __name__ == "__main__":
    sys.exit(main())
