"""``lockgate chronology``: agencies' files merged, redacted and proved, as one file or none."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from services.redaction.chronology import tables
from services.redaction.chronology.accounting import account_for
from services.redaction.chronology.columns import Column
from services.redaction.chronology.copies import HIDDEN, copy_of
from services.redaction.chronology.dating import Dating
from services.redaction.chronology.export import TYPES, export
from services.redaction.chronology.lines import read_lines
from services.redaction.chronology.listing import list_unused
from services.redaction.chronology.merged import Source, merged
from services.redaction.chronology.rows import FLAGS, GUESSES
from services.redaction.chronology.strays import find_stray_pages
from services.redaction.commands import redact
from services.redaction.commands.redact import Run
from services.redaction.commands.spool import Spool
from services.redaction.domain.reading.model import PageSource
from services.redaction.domain.recipients.policy import replacements
from services.redaction.engine.copies import pipeline
from shared.domain.errors import Invalid
from shared.files.durable import write_whole

_MOST_LISTED = 10
_NONE_FOUND = (
    "no chronology was found in it. It needs a table with a column of dates and a column of "
    "events, best under the headings Date and Event, or paragraphs that begin with a date."
)

Told = Callable[[str], None]


def agency_and_file(given: str) -> tuple[str, Path]:
    """``AGENCY=FILE`` taken apart; a file that is there under the whole name has no agency."""
    agency, sign, rest = given.partition("=")
    return (agency.strip(), Path(rest)) if sign and not Path(given).is_file() else ("", Path(given))


def merge(
    run: Run, files: Sequence[tuple[str, Path]], told: Told, remark: Told = lambda _line: None
) -> int:
    """Write the chronology to ``run.out`` and say how many rows it has.

    A name found in one file is found in all. ``remark`` hears what holds for the whole run.
    Raises Invalid for a file that cannot be used, naming it, and ``verifier-found``.
    """
    file_type = run.out.suffix.lower().removeprefix(".")
    if file_type not in TYPES:
        raise Invalid("out-type", "The name after --out must end in .csv, .xlsx or .pdf.")
    if run.out.resolve() in {path.resolve() for _, path in files}:
        raise Invalid(
            "out-is-input", "The file after --out is one of those to merge. Name another."
        )
    sources: list[Source] = []
    names, waiting = redact.RunNames(), []
    with Spool() as spool:
        for _, path in files:
            with _name_file(path):
                waiting.append(redact.read_file(run, path, names, spool if files[1:] else None))
        if names.rules_alone:
            remark(redact.RULES_ALONE)
        for number, ((agency, path), fetch) in enumerate(zip(files, waiting, strict=True), start=1):
            with _name_file(path):
                file = fetch()
                file.source.close()
                file = replace(
                    file, parts=[names.identify_in(names.spread_to(one), run) for one in file.parts]
                )
                sources += _sources(run, number, agency, path, file, told)
    dating = Dating(run.audience, run.register)
    events = merged(sources, dating)
    made = export(events, dating, file_type, {}, list_unused(sources, dating))
    name = f"chronology.{file_type}"
    report = pipeline.prove(name, made.content, run.register, run.audience, made.kept)
    if not report.clean:
        raise Invalid("verifier-found", redact.where_found(report.findings, [""], run.register))
    try:
        run.out.parent.mkdir(parents=True, exist_ok=True)
        write_whole(run.out, [made.content])
    except OSError as error:
        raise Invalid(
            "out-unwritable", f"{run.out} cannot be written: {error.strerror}."
        ) from error
    return len(events)


@contextmanager
def _name_file(path: Path) -> Iterator[None]:
    """Have a refusal say which file it is about."""
    try:
        yield
    except Invalid as refusal:
        said, cause = refusal.message, refusal.__cause__
        if refusal.code == "file-unreadable" and isinstance(cause, OSError):
            said = f"it cannot be opened: {cause.strerror}."
        raise Invalid(refusal.code, f"{path}: {said}") from refusal


def _sources(
    run: Run, number: int, agency: str, path: Path, file: redact.ReadFile, told: Told
) -> list[Source]:
    parts, held = file.parts, file.held
    if any(page.source is PageSource.NONE for part in parts for page in part.reading.pages):
        raise Invalid("page-not-read", "no machine has read a page of it. Ask for a better scan.")
    found, dating = [], Dating(run.audience, run.register)
    for part in parts:
        lines = read_lines(part.reading)
        every = tables.tables_in(lines)
        taken = [one for one, yes in zip(every, tables.chosen(every), strict=True) if yes]
        rows = account_for(lines, taken, every, paged=bool(part.reading.pages))
        if rows.rows or rows.listed:
            unseen = redact.not_seen(part.reading)
            wanted = pipeline.Wanted(run.audience, run.register, part.spans, "", unseen)
            cited = f"Document {number}" + (f", part {part.path[1:]}" if part.path else "")
            copy = copy_of(part.reading, lines, wanted, run.labeller)
            found.append(
                Source(cited, _redacted(agency, run), cited, rows, copy, f"Agency {number}")
            )
            loose = find_stray_pages(rows, lines) if part.reading.pages else []
            told(f"{path}: {' '.join(_said(found[-1], dating, taken, loose))}")
    for one in held:
        told(f"{path}: {one}")
    if not any(one.rows.rows for one in found):
        raise Invalid("chronology-missing", _NONE_FOUND)
    return found


def _redacted(agency: str, run: Run) -> str:
    """An agency's name can tell where a child lives, so it is treated like any other text."""
    spans = run.find(agency, run.register) if agency else []
    for one in reversed(replacements(agency, spans, run.audience, run.register, run.labeller)):
        agency = agency[: one.start] + one.text + agency[one.end :]
    return agency


def _said(
    source: Source,
    dating: Dating,
    taken: Sequence[tables.Table],
    loose: Sequence[int],
) -> Iterator[str]:
    """What was understood of a file, without a word of it."""
    rows = source.rows.rows
    yield f"{len(rows)} row{'s' * (len(rows) != 1)}."
    for flag, said in ({flag: said for flag, (said, _) in FLAGS.items()} | GUESSES).items():
        if numbers := [at for at, row in enumerate(rows, start=1) if row.flags & flag]:
            yield f"{said}: row {_listed(numbers)}."
    if loose:
        yield (
            f"Passages that may be events but are in no row: {len(loose)}, on page "
            f"{_listed(sorted(set(loose)))}. Ask for the Word or Excel file."
        )
    if any(Column.SOURCE not in one.columns for one in taken):
        yield "It has no column for the source."
    if hidden := len(source.copy.find_guarded(HIDDEN)):
        yield f"Lines that are hidden, filtered out or covered, wholly or in part: {hidden}."
    if listed := list_unused([source], dating):
        places = "; ".join(f"{one.place} ({one.reason.lower()})" for one in listed[:_MOST_LISTED])
        more = f"; and {len(listed) - _MOST_LISTED} more" * (len(listed) > _MOST_LISTED)
        yield f"Not taken as events, and listed in the output: {places}{more}."


def _listed(numbers: Sequence[int]) -> str:
    more = " and others" * (len(numbers) > _MOST_LISTED)
    return ", ".join(map(str, numbers[:_MOST_LISTED])) + more
