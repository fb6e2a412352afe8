"""Text files as office programs save them, which seldom say what encoding they are in."""

import codecs
import re
from collections import Counter

from shared.domain.file_types.filetypes import text_encoding

WINDOWS = "cp1252"
_MAC, _DOS = "mac-roman", "cp850"
_MOST_JUDGED = 2_000
_WIDE_IN_CONTEXT = re.compile(rb"(?=(.[\x80-\xff].))", re.DOTALL)
_UNREAD = re.compile("[\udc80-\udcff]")
_RARE_LETTERS = frozenset("ƒˆˇªºðÐþÞÿŸÕÒÌÙÛÊËÎÏÈÃıﬁﬂπΩ")
_AMID = frozenset("\u2019\u2013\u2014\u2026\u00a0\u00ad\u00b4\u00b7")
_OPENING = frozenset("\u2018\u201c£€«•§¿¡±°µ¥×")  # noqa: RUF001 - the sign for times
_CLOSING = frozenset("\u201d»†‡•™®©°¹²³½¼¾¢§×")  # noqa: RUF001 - the sign for times
_ODD = 3


def decode_text(data: bytes) -> str:
    """UTF-8 or UTF-16, else the one of Windows-1252, Mac Roman and DOS that makes words of it.

    In UTF-8, a byte that is none is read as Windows-1252, so that it spoils no other letter. NULs
    are dropped, or one inside a name would keep that name from being found.
    """
    encoding = text_encoding(data[: 64 << 10]) or ""
    if encoding.startswith("utf-16"):
        text = data.decode(encoding, "replace")
    elif (legacy := legacy_encoding(data)) != WINDOWS:
        text = data.decode(legacy)
    else:
        text = decode_western(data)
    return text.removeprefix("\ufeff").replace("\0", "")


def legacy_encoding(data: bytes) -> str:
    """What the bytes that are not UTF-8 are in: Windows-1252 unless another reads better."""
    text = data.decode("utf-8", "surrogateescape")
    if text.isascii() or not _UNREAD.search(text):
        return WINDOWS
    wide = len(text) - len(text.encode("ascii", "ignore"))
    if wide > 2 * sum(1 for _ in _UNREAD.finditer(text)):
        return WINDOWS
    found = _WIDE_IN_CONTEXT.finditer(b" " + data + b" ")
    seen = Counter(one[1] for one, _ in zip(found, range(_MOST_JUDGED), strict=False))
    return min(
        (WINDOWS, _MAC, _DOS),
        key=lambda name: sum(n * _oddness(*one.decode(name, "replace")) for one, n in seen.items()),
    )


def _oddness(before: str, sign: str, after: str) -> int:
    """How unlikely a character is between these two, from 0."""
    if sign in _AMID or (sign in _OPENING and not before.isalpha()):
        return 0
    if sign in _CLOSING and not after.isalpha():
        return 0
    beside_letter = before.isalpha() or after.isalpha()
    if not sign.isalpha():
        return _ODD if beside_letter or sign == "\ufffd" else 1
    if (before.islower() and sign.isupper()) or (sign.islower() and after.isupper()):
        return _ODD
    small_first = sign.islower() and not before.isalpha()  # few words begin with an accent
    return (sign in _RARE_LETTERS) + (not beside_letter) + small_first


_MISREAD = {
    ord((letter + mark).encode(WINDOWS).decode()): letter + mark
    for letter in "\u00c9\u00ca\u00cb\u00df"
    for mark in "\u2026\u2018\u2019\u201c\u201d\u2022\u2013\u2014\u00a0"
}
"""Rare letters whose UTF-8 is, in Windows-1252, the end of a name and a mark after it."""


def decode_western(data: bytes) -> str:
    """UTF-8, and every byte that is none as Windows-1252, in which every byte means something.

    So a letter cut in two by some export spoils no other, and quotes and dashes are kept in text
    that is said to be ASCII or Latin-1.
    """
    try:
        return data.decode("utf-8")
    except UnicodeDecodeError:
        return as_windows(data.decode("utf-8", _AS_WINDOWS))


def as_windows(text: str) -> str:
    """Text read as UTF-8, with the few pairs that Windows-1252 spells the same way put back."""
    return text.translate(_MISREAD)


def _byte_as_windows(error: UnicodeError) -> tuple[str, int]:
    assert isinstance(error, UnicodeDecodeError)
    return error.object[error.start : error.end].decode(WINDOWS, "replace"), error.end


_AS_WINDOWS = "lockgate-windows-1252"
codecs.register_error(_AS_WINDOWS, _byte_as_windows)
