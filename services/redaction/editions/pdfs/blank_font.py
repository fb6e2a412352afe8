"""The font of a copy's invisible text: a TrueType program without ink, and its map of codes.

It takes no input, so it is the same in every copy and tells nothing of any text.
"""

import zlib
from functools import cache
from struct import pack, unpack

ADVANCE = 500
"""The width of every character but the space, in thousandths of the font size."""
SPACE_ADVANCE = 280
"""A space follows a word outside its box, and is about as wide as the gap to the next."""
ASCENT, DESCENT = 800, -200

_UNITS_PER_EM = 1000
_VERSION_1 = 0x00010000
_HEAD_MAGIC = 0x5F0F3CF5
_WHOLE_FILE_CHECKSUM = 0xB1B0AFBA
_LETTER_GLYPH, _SPACE_GLYPH = 1, 2  # glyph 0 stands for a missing character in every font
_CODES = 0x10000


@cache
def make_program() -> bytes:
    """Return the font, with only the tables that ISO 32000-1, 9.9 asks of an embedded one."""
    box = (0, DESCENT, ADVANCE, ASCENT)
    # PDF readers skip text whose bounding box is empty. So a letter is two lone points, in
    # opposite corners of its box. Each is a contour that encloses nothing.
    letter = pack(">5h", 2, *box)
    letter += pack(">3H", 0, 1, 0)  # the last point of each contour, and no instructions
    letter += pack(">2B", 1, 1)  # both points are on their curve
    letter += pack(">4h2x", 0, ADVANCE, DESCENT, ASCENT - DESCENT)  # steps across, then steps up
    advances = (ADVANCE, ADVANCE, SPACE_ADVANCE)

    head = pack(">4I2H16x", _VERSION_1, 0, 0, _HEAD_MAGIC, 0, _UNITS_PER_EM)
    head += pack(">9h", *box, 0, 8, 2, 1, 0)  # the fourth after the box: offsets are 32 bits long
    hhea = pack(">I8h14xH", _VERSION_1, ASCENT, DESCENT, 0, ADVANCE, 0, 0, ADVANCE, 1, 3)
    return _join_tables(
        {
            b"glyf": letter,
            b"head": head,
            b"hhea": hhea,
            b"hmtx": b"".join(pack(">Hh", advance, 0) for advance in advances),
            b"loca": pack(">4I", 0, 0, len(letter), len(letter)),  # the other glyphs are empty
            b"maxp": pack(">I6H16x", _VERSION_1, len(advances), 2, 2, 0, 0, 1),
        }
    )


@cache
def pack_glyph_numbers() -> bytes:
    """Return the deflated map that gives every code but the space's the one letter."""
    glyphs = [_LETTER_GLYPH] * _CODES
    glyphs[ord(" ")] = _SPACE_GLYPH
    return zlib.compress(pack(f">{_CODES}H", *glyphs), 9)


def _join_tables(tables: dict[bytes, bytes]) -> bytes:
    """Return a font file of four to seven tables, which are given in the order of their tags."""
    directory = pack(">I4H", _VERSION_1, len(tables), 64, 2, 16 * len(tables) - 64)
    first_offset = len(directory) + 16 * len(tables)
    body, offsets = b"", {}
    for tag, table in tables.items():
        padded = table + bytes(-len(table) % 4)
        offsets[tag] = first_offset + len(body)
        directory += pack(">4s3I", tag, _checksum(padded), offsets[tag], len(table))
        body += padded

    font = directory + body
    adjustment = pack(">I", (_WHOLE_FILE_CHECKSUM - _checksum(font)) & 0xFFFFFFFF)
    adjustment_at = offsets[b"head"] + 8
    return font[:adjustment_at] + adjustment + font[adjustment_at + 4 :]


def _checksum(data: bytes) -> int:
    total: int = sum(unpack(f">{len(data) // 4}I", data))
    return total & 0xFFFFFFFF
