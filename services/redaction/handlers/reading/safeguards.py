"""Makes reading wait for a safeguard that the site requires, and has people told why."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

from services.redaction.domain.outages import SafeguardOutage
from services.redaction.domain.reading.model import EditionKind
from services.redaction.readers.host.client import Attachment, ReadResult
from shared.domain.errors import Invalid
from shared.domain.safeguards import Safeguard, report_missing
from shared.ports.clock import Clock
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory

_EMAIL_EVERY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class Safeguards:
    """``required`` has, for each safeguard that the site requires, whether it is there now."""

    required: Mapping[Safeguard, Callable[[], bool]] = field(default_factory=dict)

    def lacks(self, safeguard: Safeguard) -> bool:
        """Return whether a safeguard is required and is not there."""
        return safeguard in self.required and not self.required[safeguard]()

    def list_missing(self) -> list[Safeguard]:
        """Return those that are required and are not there."""
        return [safeguard for safeguard in self.required if self.lacks(safeguard)]

    def require(self, safeguard: Safeguard) -> None:
        """Raise SafeguardMissing if the site lacks it."""
        if self.lacks(safeguard):
            raise report_missing(safeguard)


NONE_REQUIRED = Safeguards()


def read_unless_pages_wait(
    safeguards: Safeguards, read: Callable[..., ReadResult], source: Source, **options: Any
) -> ReadResult:
    """Read a file, or raise SafeguardMissing if tesseract must read its pages and is missing.

    The verifier would say so too, but only after every scan had been recognised, at each attempt.
    """
    if safeguards.lacks(Safeguard.TESSERACT) and _is_copied_as_pages(read, source):
        raise report_missing(Safeguard.TESSERACT)
    return read(source, **options)


def _is_copied_as_pages(read: Callable[..., ReadResult], source: Source) -> bool:
    try:
        reading = read(source, ocr=False, on_attachment=_skip_attachment).reading
    except Invalid:
        return False  # The real reading follows, and says why it refuses the file.
    return reading.edition is EditionKind.PAGE


def _skip_attachment(_attachment: Attachment, pieces: Iterator[bytes]) -> None:
    for _ in pieces:
        pass


def record_outages(safeguards: Safeguards, units: UnitOfWorkFactory, clock: Clock) -> None:
    """Record what is missing. Administrators are emailed at once, and then daily."""
    for safeguard in safeguards.list_missing():
        with units() as uow:
            _record_outage(safeguard, clock.now(), uow)
            uow.commit()


def _record_outage(safeguard: Safeguard, now: datetime, uow: UnitOfWork) -> None:
    known = next(iter(uow.find(SafeguardOutage, id=safeguard.value)), None)
    if known and known.lasts(now) and now - known.emailed_at < _EMAIL_EVERY:
        uow.save(replace(known, seen_at=now))
        return
    if known:
        uow.save(replace(known, seen_at=now, emailed_at=now))
    else:
        uow.add(SafeguardOutage(safeguard.value, seen_at=now, emailed_at=now))
    uow.emit(f"{safeguard}.missing", case="", aggregate=safeguard.value, body={})


def list_outages(safeguards: Safeguards, units: UnitOfWorkFactory, clock: Clock) -> list[Safeguard]:
    """Return what the workers lack, which may be on other machines than the pages."""
    if not safeguards.required:
        return []
    with units() as uow:
        outages = uow.find(SafeguardOutage, order_by="id")
    return [Safeguard(outage.id) for outage in outages if outage.is_shown(clock.now())]
