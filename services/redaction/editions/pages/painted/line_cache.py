"""What was measured of a typed line for one recipient serves the next, who differs in few lines.

A key holds all that its measurement looks at, so no copy depends on which was built before it.
"""

import hashlib
import zlib
from collections.abc import Collection, Sequence

import numpy as np

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.domain.reading.model import Page, Word
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.ink import (
    grow_box,
    join_boxes,
    measure_size,
    to_pixels,
)
from services.redaction.editions.pages.lines.segments import Segment
from services.redaction.editions.pages.lines.values import Neighbours
from services.redaction.editions.pages.painted.strip_room import Room, find_room
from services.redaction.editions.pages.painted.styles import LineStyle, PageStyles

_LINES = 8_000  # of about 4 kB: some 300 pages

_rooms = Cache[tuple[Room, bytes] | None](None, 2 * MINUTE, _LINES)
_styles = Cache[LineStyle](None, 2 * MINUTE, _LINES)


class LineCache:
    """Measures the lines of one page; make it and ask before anything is painted."""

    def __init__(
        self, page: Page, text: str, canvas: Canvas, neighbours: Neighbours, *, watermarked: bool
    ) -> None:
        self._canvas, self._neighbours, self._watermarked = canvas, neighbours, watermarked
        said = [text[word.start : word.end] for word in page.words]
        digest = hashlib.sha256(canvas.source.tobytes())
        digest.update(ascii((said, neighbours.watermarks)).encode())
        self._page = digest.digest(), canvas.source.size, canvas.scale, watermarked

    def fit_style(self, styles: PageStyles, segment: Segment) -> LineStyle:
        """What ``styles.fit`` gives."""
        items = tuple((item.word, item.note) for item in segment.items or ())
        key = self._page, styles._body, segment.words, items  # noqa: SLF001
        return _styles.get(key, lambda: styles.fit(segment, watermarked=self._watermarked))

    def find_room(
        self,
        segment: Segment,
        blank: PixelBox,
        rules: Sequence[PixelBox],
        set_anew: Collection[Word],
    ) -> Room | None:
        """What ``strip_room.find_room`` gives."""

        def find_packed() -> tuple[Room, bytes] | None:
            room = find_room(self._canvas, segment, blank, rules, self._neighbours, set_anew)
            if room is None:
                return None
            empty = np.broadcast_to(np.False_, room.own.shape)  # keeps the shape without memory
            return room._replace(own=empty), zlib.compress(np.packbits(room.own).data, 1)

        boxes = [to_pixels(word, self._canvas.scale) for word in segment.words]
        size = measure_size(boxes, self._canvas.scale)
        _, top, _, bottom = grow_box(join_boxes(boxes), 0, size)
        near = tuple(self._neighbours.find((0, top, self._canvas.source.width, bottom)))
        around = near, bytes(word in set_anew for word in near), tuple(rules)
        key = self._page, segment.words, segment.names_a_ring, blank, around
        if (found := _rooms.get(key, find_packed)) is None:
            return None
        room, packed = found
        bits = np.unpackbits(np.frombuffer(zlib.decompress(packed), np.uint8), count=room.own.size)
        return room._replace(own=bits.view(np.bool_).reshape(room.own.shape))
