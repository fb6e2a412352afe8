"""The program that inspects one untrusted upload; runs inside the sandbox only.

Reads all of a plain text, and a few places of any other file. Emits one object with the type found
and the finding codes, refusals and notes alike.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from services.intake.inspection.archives import archive_findings, office_findings
from services.intake.inspection.documents import pdf_findings, picture_findings, text_findings
from services.intake.inspection.names import WITH_MACROS, name_finding
from shared.domain.file_types.filetypes import CONVERTED, PICTURES, READABLE, identify
from shared.domain.file_types.office_files import fault_of
from shared.domain.file_types.refusals import REFUSALS, refusal_of
from shared.ports.program import Emit, ProgramRefusal, ProgramSource, is_machine_fault
from shared.unlocking.search import CONTAINERS, find_protected

AHEAD = ("pikepdf", "PIL.Image", "PIL.JpegImagePlugin", "PIL.PngImagePlugin")
"""Loaded before the copies are made once files come often: pikepdf takes longer than the rest."""


def main(request: Mapping[str, Any], source: ProgramSource, emit: Emit) -> None:
    """Emit ``{"inspection": {"file_type", "findings", "protected"}}``."""
    ending = str(request["ending"])
    hint = "csv" if ending in {"csv", "tsv"} else ""
    file_type = identify(source.size, source.read_at, hint)
    findings = dict.fromkeys(_findings(source, file_type, ending))
    protected = _holds_protected(source, file_type, findings.keys() & REFUSALS.keys())
    answer = {"file_type": file_type, "findings": list(findings), "protected": protected}
    emit({"inspection": answer})


def _holds_protected(source: ProgramSource, file_type: str, refusals: set[str]) -> bool:
    """Whether the file is or holds a protected file, and is refused for nothing else."""
    possible = refusals == {"file-encrypted"} if refusals else file_type in {"xls", *CONTAINERS}
    return possible and any(find_protected(source))


def _findings(source: ProgramSource, file_type: str, ending: str) -> Iterator[str]:
    if file_type not in READABLE:
        yield refusal_of(file_type)
        return
    if finding := name_finding(ending, file_type):
        yield finding
    try:
        yield from _type_findings(source, file_type, ending)
    except Exception as error:  # parsers raise anything on damaged input
        if isinstance(error, MemoryError) or is_machine_fault(error):
            raise
        yield error.code if isinstance(error, ProgramRefusal) else "file-damaged"


def _type_findings(source: ProgramSource, file_type: str, ending: str) -> Iterator[str]:
    if file_type == "pdf":
        yield from pdf_findings(source)
    elif file_type in PICTURES:
        yield from picture_findings(source, file_type)
    elif file_type == "zip":
        yield from archive_findings(source)
    elif file_type in {"docx", "xlsx", "pptx"}:
        yield from office_findings(source, file_type, macros=ending in WITH_MACROS)
    elif file_type in CONVERTED:
        if fault := fault_of(file_type, source.size, source.read_at, source.file()):
            yield fault
    elif file_type not in {"msg", "winmail"}:
        yield from text_findings(source, file_type)
