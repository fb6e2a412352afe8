"""The clock, against those of the servers that tell theirs."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from urllib.parse import urlsplit

from sqlalchemy import text

from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check
from shared.adapters.clock_system import SystemClock
from shared.adapters.database.engines import reading
from shared.adapters.http_client import open_session
from shared.runtime import compose
from shared.settings import Settings

_SECONDS = 5.0
_OFF, _WRONG = timedelta(seconds=2), timedelta(seconds=20)
MEND = "docs/runbooks/alerts.md#a-machines-clock-is-wrong"


def clock(settings: Settings, service: str) -> Check:
    """How far this machine's clock is from the database's and from those of HTTP servers."""
    told = {name: abs(SystemClock().now() - theirs) for name, theirs in _clocks(settings, service)}
    if not told:
        return Check("clock", OK, "nobody else's clock to compare it with")
    name, most = max(told.items(), key=lambda one: one[1])
    found = f"{most.total_seconds():.1f} s from that of the {name}"
    if most > _WRONG:
        return Check("clock", BROKEN, found, MEND)
    return Check("clock", ATTENTION if most > _OFF else OK, found, MEND if most > _OFF else "")


def _clocks(settings: Settings, service: str) -> Iterator[tuple[str, datetime]]:
    engine = compose.open_database(settings, service)
    try:
        if engine.dialect.name == "postgresql":
            with reading(engine) as connection:
                yield "database", connection.scalars(text("SELECT clock_timestamp()")).one()
    finally:
        engine.dispose()
    parts = urlsplit(settings.blobs_url)
    if parts.scheme in ("s3+https", "s3+http"):
        yield from _dated(f"{parts.scheme[3:]}://{parts.netloc}/", "object store", settings)


def _dated(address: str, name: str, settings: Settings) -> Iterator[tuple[str, datetime]]:
    try:
        with open_session(settings.inner_ca) as session:
            answer = session.head(address, timeout=_SECONDS, allow_redirects=False)
    except OSError:
        return  # whether it answers is looked at elsewhere
    if date := answer.headers.get("Date"):
        yield name, parsedate_to_datetime(date).replace(tzinfo=UTC)
