"""Words that lie upside down or on their side on an upright page: a slip, a stamp, a picture."""

from __future__ import annotations

from services.redaction.readers.base.lines import RawWord

Run = list[RawWord]
