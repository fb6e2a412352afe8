"""What most of a case costs: short letters for several recipients, a long workbook.

Uses only names of the last release, so that the same code measures it. Whatever is not released
with a clean proof is an error, but for the workbook, whose fate is part of the result.
"""

import tempfile
import zipfile
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from benchmarks.speed.cost import cost_of, peak_bytes
from services.redaction.commands import redact
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.register.entries import load_register
from services.redaction.engine.copies import pipeline
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.readers.host.client import read_document, render_pages
from shared.adapters.sandbox.process import ProcessSandbox
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.source import BytesSource

_RECIPIENTS = ("PANEL", "REVIEWER", "PARTNER", "PUBLIC")


def letters(file: str, register: str) -> dict[str, float]:
    """``lockgate redact`` on an archive's files: CPU seconds of the first, and of each further."""
    with _run(register) as run, zipfile.ZipFile(file) as archive:
        first, *further = (Path(archive.extract(one, run.out.parent)) for one in archive.infolist())
        return {"first": _released(run, [first]), "each": _released(run, further) / len(further)}


def recipients(file: str, register: str) -> dict[str, float]:
    """As the service does it: a letter is read once, then built and proved for each audience."""
    with _run(register) as run, zipfile.ZipFile(file) as archive:
        source = BytesSource(archive.read(archive.infolist()[0]))
        reading = read_document(run.sandbox, source, ocr=True).reading
        spans, labeller = DETECT(reading.text, run.register), Labeller()

        def edition(audience: Audience) -> None:
            wanted = pipeline.Wanted(audience, run.register, spans, "Document 1")
            with pipeline.Witness() as witness:
                made = pipeline.build(
                    reading,
                    wanted,
                    labeller,
                    lambda: render_pages(run.sandbox, source, pipeline.DPI),
                    witness,
                )
                if not pipeline.prove("out.pdf", made, run.register, audience, (), witness).clean:
                    raise RuntimeError(f"the edition for {audience} was not proved")

        audiences = [Audience(AudienceKind[kind]) for kind in _RECIPIENTS]
        first, *further = (cost_of(partial(edition, one))[1] for one in audiences)
    return {"first": first, "each": sum(further) / len(further)}


def workbook(file: str, register: str, rows: int, audience: str) -> dict[str, float | str]:
    """``lockgate redact`` on a workbook: what became of it, and the peak of the largest process."""
    with _run(register) as run:
        asked = replace(run, audience=Audience(AudienceKind[audience]))
        (row,), seconds = cost_of(lambda: redact.redact(asked, [Path(file)], lambda _line: None))
    return {
        "rows": float(rows), "seconds": seconds, "peak": float(peak_bytes()),
        "state": f"{row['status']} {row['reason']}".strip(),
    }  # fmt: skip


@contextmanager
def _run(register: str) -> Iterator[redact.Run]:
    with tempfile.TemporaryDirectory() as folder, closing(ProcessSandbox()) as sandbox:
        yield redact.Run(
            sandbox=sandbox,
            register=load_register(Path(register).read_bytes()),
            audience=Audience(AudienceKind.PANEL),
            out=Path(folder) / "out",
            ocr=True,
            now=datetime(2026, 3, 2, tzinfo=UTC),
        )


def _released(run: redact.Run, files: Sequence[Path]) -> float:
    rows, seconds = cost_of(lambda: redact.redact(run, files, lambda _line: None))
    if held := [row["reason"] for row in rows if row["status"] != "released"]:
        raise RuntimeError(f"not released: {', '.join(held)}")
    return seconds
