"""How finely a file's pages are drawn for its copies."""

from statistics import median

from services.redaction.domain.reading.model import PageSource, Reading

_SMALL = 5.0  # points of a word's height: about ten pixels at the usual resolution
_FINEST = 300


def choose_dpi(reading: Reading, usual: int) -> int:
    """Twice the usual where a scanned page's writing is tiny, whatever size its file claims."""
    scans = (one for one in reading.pages if one.source is PageSource.OCR and one.words)
    is_small = any(median(word.y1 - word.y0 for word in one.words) < _SMALL for one in scans)
    return max(usual, min(2 * usual, _FINEST)) if is_small else usual
