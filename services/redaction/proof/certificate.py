"""The certificate: one signed statement that an edition was proven, and of what it was made.

Nothing is certified that was not proven: a report with a finding, or for another audience, is
refused. Holds digests, versions and ids only. Layout: docs/formats/certificate.md.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime

from services.redaction.proof.report import Report
from shared.domain.errors import Invalid, Refused

FORMAT = "lockgate-certificate/3"

Field = str | int | bool | None | list[str]
Signer = Callable[[dict[str, Field]], bytes]


@dataclass(frozen=True, slots=True)
class Lines:
    """What became of the lines that text recognition found on the source's pages.

    ``engine`` is the reader's; ``handwriting`` is ``none``, ``checked`` or ``unchecked``.
    """

    engine: str = ""
    read: int = 0
    covered: int = 0
    passed: int = 0
    unchecked: int = 0
    handwriting: str = "none"


@dataclass(frozen=True, slots=True)
class Provenance:
    """What the caller knows about an edition: where it comes from and who answers for it."""

    source_sha256: str
    register_version: int
    policy_version: str
    decisions_sha256: str
    approver_id: str
    created_at: datetime
    lines: Lines = Lines()


def certificate_fields(
    provenance: Provenance, report: Report, *, file: int = 0
) -> dict[str, Field]:
    """What the certificate of one verified file says.

    Raises:
        Refused: ``not-proven`` when the report has a finding or its control was not found.
        Invalid: ``certificate-fields`` when a time has no zone or the file is not in the report.
    """
    if not report.clean or report.control != "found":
        raise Refused(
            "not-proven",
            "The verifier found something: this file cannot be certified.",
            findings=len(report.findings),
        )
    if provenance.created_at.tzinfo is None or not 0 <= file < len(report.files):
        raise Invalid("certificate-fields", "A certificate needs a zoned time and a known file.")
    seen, lines = report.files[file], provenance.lines
    return {
        "certificate": FORMAT,
        "source_sha256": provenance.source_sha256,
        "register_version": provenance.register_version,
        "register_sha256": report.register_sha256,
        "policy_version": provenance.policy_version,
        "decisions_sha256": provenance.decisions_sha256,
        "approver_id": provenance.approver_id,
        "audience": report.audience,
        "output_sha256": seen.sha256,
        "output_size": seen.size,
        "verifier": report.verifier,
        "checks": list(report.checks),
        "ocr": seen.ocr or report.ocr,
        "pages_read": seen.pages_read,
        "pages_same": seen.pages_same,
        "lines_sampled": seen.lines_sampled,
        "engines": sorted({lines.engine, *seen.engines} - {""}),
        "lines_read": lines.read,
        "lines_covered": lines.covered,
        "lines_passed": lines.passed,
        "lines_unchecked": lines.unchecked,
        "handwriting": lines.handwriting,
        "control": report.control,
        "created_at": _instant(provenance.created_at),
    }


def issue_certificate(
    provenance: Provenance, report: Report, sign: Signer, *, file: int = 0
) -> bytes:
    """The signed certificate of one verified file; refuses like ``certificate_fields``."""
    return sign(certificate_fields(provenance, report, file=file))


def _instant(moment: datetime) -> str:
    return moment.astimezone(UTC).replace(microsecond=0).isoformat().replace("+00:00", "Z")
