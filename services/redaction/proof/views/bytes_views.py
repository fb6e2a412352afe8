"""What can be read from bytes as they are: plain, UTF-16, hexadecimal, base64 and escaped text."""

import binascii
import html
import quopri
import re
import string
from collections.abc import Iterator
from functools import reduce
from urllib.parse import unquote

from services.redaction.proof.fold import plain
from services.redaction.proof.registered.search import View
from services.redaction.proof.views.syntax import without_syntax

_CHARACTER = rb"[\t\x20-\x7e]|[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}"
# Possessive: a way back from each character takes a hundred times the memory of a long text.
_STRINGS = re.compile(rb"(?>" + _CHARACTER + rb"){6,}+")
_SURE = re.compile(rb"(?>" + _CHARACTER + rb"|[\r\n]){24,}+")
_LATIN = re.compile(rb"[\t\x20-\x7e\xa0-\xff]{6,}")
# In pixels a run counts that has as many letters and digits as the shortest value looked for there.
_LETTERS, _SIGNS = rb"[A-Za-z0-9\xc0-\xd6\xd8-\xf6\xf8-\xfe]", rb"[\t\x20-/:-@[-`{-~\xa0-\xbf]"
_LETTER = _LETTERS + _SIGNS + rb"{0,8}+"
_DENSE_LATIN = re.compile(_LETTER + rb"(?>" + _LETTER + rb"){5,}+")
# Runs of one shade are most of a page and no value. Each is looked for by itself: a beginning that
# is always the same is found many times faster than one of several.
_ONE_SHADE = [re.compile(shade * 4 + shade + b"*") for shade in (b"\xff", b"\0", b"\x55", b"\xaa")]
_UTF16LE = re.compile(rb"(?:[\x20-\xff][\x00-\x02]){5,}")
_UTF16BE = re.compile(rb"(?:[\x00-\x02][\x20-\xff]){5,}")
_HEX = re.compile(rb"(?:[0-9A-Fa-f]{2}\s{0,2}){6,}")
_BASE64 = re.compile(rb"(?:[A-Za-z0-9+/_-]{4,}[\r\n]{0,2}){3,}")
_SAMPLE, _MANY = 8192, 128  # bytes, and so many stretches in them that each one's cost counts
_LARGE = 100_000  # bytes
_NO_ASCII, _FIRST_BYTE, _FURTHER_BYTE = 0x80, 0xC2, 0b10  # of UTF-8; the last are its first bits


class _Stretches:
    """Long stretches of some characters, found many times faster than the slow expressions find.

    These can match nowhere else. ``least`` characters make a stretch.
    """

    def __init__(self, characters: bytes, least: int, *, in_utf8: bool = False) -> None:
        self._least, self._in_utf8 = least, in_utf8
        self._kinds = bytes(code in characters for code in range(256))
        self._run = re.compile(b"\1" * least + b"\1*")  # a literal beginning is found quickest
        self._only = bytes(code * (code in characters) for code in range(256))
        self._whole = re.compile(rb"[^\0]{%d,}+" % least)

    def of(self, data: bytes) -> bytes:
        """All of them, with a character between that none of them has."""
        kinds = data.translate(self._kinds)
        if len(self._run.findall(kinds, 0, _SAMPLE)) > _MANY:  # as in a coded picture
            if len(data) >= _LARGE:
                return self._select(data, kinds)
            return b"\0".join(self._whole.findall(data.translate(self._only)))
        found = self._run.finditer(kinds)
        return b"\0".join([data[hit.start() : hit.end()] for hit in found])

    def _select(self, data: bytes, kinds: bytes) -> bytes:
        import numpy as np  # noqa: PLC0415 - slow to load, and only large pictures need it

        own = np.frombuffer(kinds, np.bool_)
        if self._in_utf8:  # a first byte counts before a further one, and that after either
            codes = np.frombuffer(data, np.uint8)
            first, further = codes >= _FIRST_BYTE, codes >> 6 == _FURTHER_BYTE
            first[:-1] &= further[1:]
            own = own & (first | (codes < _NO_ASCII))
            own[1:] |= further[1:] & first[:-1]
            own[2:] |= further[2:] & first[:-2]
        count = len(own) - self._least + 1
        starts = reduce(np.logical_and, (own[at : at + count] for at in range(self._least)))
        inside = np.zeros_like(own)
        for at in range(self._least):
            inside[at : at + count] |= starts
        taken = inside.copy()
        taken[1:] |= inside[:-1]
        return bytes((np.frombuffer(data, np.uint8) * inside)[taken])


def _ranges(*pairs: tuple[int, int]) -> bytes:
    return bytes(code for first, last in pairs for code in range(first, last + 1))


_DENSE = f"{string.ascii_letters}{string.digits}+/_-\r\n".encode()
_UTF8 = b"\t" + _ranges((0x20, 0x7E), (0x80, 0xBF), (0xC2, 0xEF))
_TEXT, _LINES = _Stretches(_UTF8, 6, in_utf8=True), _Stretches(_UTF8 + b"\r\n", 24)
_LATIN_TEXT = _Stretches(b"\t" + _ranges((0x20, 0x7E), (0xA0, 0xFF)), 6)
_HEX_TEXT = _Stretches(f"{string.hexdigits} \t\n\r\f\v".encode(), 12)
_DENSE_TEXT = _Stretches(_DENSE, 12)
_USUAL_BASE64 = bytes.maketrans(b"-_", b"+/")
_WIDE_CLASS = b"000" + b"." * 29 + b"1" * 224
_SOFT_HYPHEN = b"\xad"
_FOLDED = {bytes([code]): plain(chr(code)).encode("ascii", "replace") for code in range(128, 256)}
_LONGER = {letter: made for letter, made in _FOLDED.items() if len(made) > 1}
_BARE = bytes(range(128)) + b"".join(made if len(made) == 1 else b" " for made in _FOLDED.values())
_ESCAPES = re.compile(r"%[0-9A-Fa-f]{2}|&#?\w+;|=[0-9A-F]{2}|\\u[0-9A-Fa-f]{4}|\\x[0-9A-Fa-f]{2}")
_JSON = re.compile(r"\\(?:u|x)([0-9A-Fa-f]{2,4})")
_RTF = re.compile(r"\\'([0-9a-fA-F]{2})")


def byte_views(
    data: bytes, place: str, *, raw: bool = True, pixels: bool = False
) -> Iterator[View]:
    """Every reading of the bytes that needs no knowledge of their format.

    ``raw`` false where the bytes are known to be text, so that short words count too. ``pixels``
    where they are shades of a picture, most of which are letters of some kind by chance.
    """
    if pixels:
        for run in _ONE_SHADE:
            data = run.sub(b"\x03", data)
    short = b"\n".join(_STRINGS.findall(_TEXT.of(data)))
    yield from _texts(short.decode("utf-8", "replace"), f"{place}:ascii", raw=raw)
    if raw:
        sure = b"\n".join(_SURE.findall(_LINES.of(data)))
        yield from _texts(sure.decode("utf-8", "replace"), f"{place}:ascii", raw=False)
    if not data.isascii():
        latin = b"\n".join((_DENSE_LATIN if pixels else _LATIN).findall(_LATIN_TEXT.of(data)))
        yield View(f"{place}:ascii", without_syntax(_unaccented(latin)), raw=True, syntax=True)
    classes = data.translate(_WIDE_CLASS)
    for pattern, mark, encoding in (
        (_UTF16LE, b"10" * 5, "utf-16-le"), (_UTF16BE, b"01" * 5, "utf-16-be"),
    ):  # fmt: skip
        found = pattern.findall(data) if mark in classes else []
        text = "\n".join(hit.decode(encoding, "replace") for hit in found)
        if text:
            yield View(f"{place}:utf16", text)
    yield from _hex(data, place)
    yield from _base64(data, place)


def unescaped(text: str) -> str:
    """The text with percent, entity, quoted-printable, JSON and RTF escapes resolved."""
    plain = html.unescape(unquote(text))
    plain = _JSON.sub(lambda hit: chr(int(hit.group(1), 16)), plain)
    plain = _RTF.sub(lambda hit: bytes.fromhex(hit.group(1)).decode("cp1252", "replace"), plain)
    if re.search(r"=[0-9A-F]{2}|=\r?\n", plain):
        encoded = plain.encode("utf-8", "surrogatepass")
        plain = quopri.decodestring(encoded).decode("utf-8", "replace")
    return plain


def _unaccented(latin: bytes) -> str:
    """The letters of Latin-1 as those that a search compares; the work is done on bytes."""
    for letter, letters in _LONGER.items():
        latin = latin.replace(letter, letters)
    return latin.translate(_BARE, _SOFT_HYPHEN).decode("ascii")


def _texts(text: str, place: str, *, raw: bool) -> Iterator[View]:
    if not text:
        return
    text = without_syntax(text)
    yield View(place, text, raw=raw, syntax=raw)
    if _ESCAPES.search(text) or "\\'" in text:
        yield View(place.replace(":ascii", ":escaped"), unescaped(text), raw=raw, syntax=raw)


def _hex(data: bytes, place: str) -> Iterator[View]:
    found = []
    for hit in _HEX.findall(_HEX_TEXT.of(data)):
        digits = hit.translate(None, b" \t\n\r\f\v")
        decoded = binascii.unhexlify(digits[: len(digits) // 2 * 2])
        found.append(decoded)
    yield from _decoded(found, f"{place}:hex")


def _base64(data: bytes, place: str) -> Iterator[View]:
    found = []
    for hit in _BASE64.findall(_DENSE_TEXT.of(data)):
        run = hit.translate(_USUAL_BASE64, b"\r\n")
        for shift in range(4):
            cut = run[shift:]
            found.append(binascii.a2b_base64(cut[: len(cut) // 4 * 4]))
    yield from _decoded(found, f"{place}:base64")


def _decoded(found: list[bytes], place: str) -> Iterator[View]:
    if not found:
        return
    text = "\n".join(piece.decode("latin-1") for piece in found)
    yield View(place, text, raw=True, syntax=True)
    wide = [piece for piece in found if b"\x00" in piece]
    if wide:
        for encoding in ("utf-16-be", "utf-16-le"):
            text = "\n".join(piece.decode(encoding, "replace") for piece in wide)
            yield View(place, text, raw=True, syntax=True)
