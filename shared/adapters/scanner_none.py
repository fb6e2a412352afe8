"""No antivirus engine: says so instead of saying clean."""

from shared.ports.scanner import ScanReport, ScanResult
from shared.ports.source import Source


class NoScanner:
    """The Scanner port where no engine is configured."""

    max_bytes = None

    def scan(self, source: Source) -> ScanReport:  # noqa: ARG002 - the port's shape
        """Always NOT_CONFIGURED, which is recorded with the upload."""
        return ScanReport(ScanResult.NOT_CONFIGURED)
