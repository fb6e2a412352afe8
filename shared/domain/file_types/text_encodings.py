"""Text files as office programs save them, which seldom say what encoding they are in."""

import re

from charset_normalizer import from_bytes

from shared.domain.errors import Invalid

# Nearly any bytes fit Windows-1252, so the library takes a damaged or foreign file for that. Its
# names would be garbled ("SiÃ¢n", "Si‰n"), and not be found. No Windows text has these bytes.
_NOT_WINDOWS = re.compile(
    rb"""
    \A(?:\xef\xbb\xbf|\xff\xfe|\xfe\xff)                    # a byte order mark
    | [\xc2-\xc5][\x80-\xbf] | \xe2\x80[\x80-\xbf]          # UTF-8: a Latin letter or sign
    | (?:[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}){2}  # UTF-8: two letters in a row
    | [a-z][\x82-\x84\x86-\x89\x8b\x98\xaf\xb3\xb9\xbf][a-z]   # a rare sign inside a word
    | [a-z][\x8a\x8e] | \x83[a-z]                             # a capital there, or a florin
    """,
    re.VERBOSE,
)


def decode_text(data: bytes) -> str | None:
    """Return the text of UTF-8, UTF-16 with a byte order mark, or Windows-1252; otherwise None.

    NULs are dropped, or one inside a name would keep that name from being found.
    """
    # With no sample to judge, the library takes the first encoding that all the bytes fit. Given
    # a sample, it takes "37°C" in UTF-8 for Windows-1252, and refuses "£4" as too untidy. Given
    # UTF-16 without a mark as a choice, it reads short Windows texts as Chinese.
    match = from_bytes(
        data,
        cp_isolation=["utf_8", "utf_16", "cp1252"],
        steps=1,
        chunk_size=0,
        preemptive_behaviour=False,  # or the words "charset=windows-1252" in a note would decide
    ).best()
    if match is None or (match.encoding == "cp1252" and _NOT_WINDOWS.search(data)):
        return None
    return str(match).replace("\0", "")


def require_text(data: bytes, called: str) -> str:
    """Return the text of the file that is so ``called``. Raises Invalid ``file-encoding``."""
    text = decode_text(data)
    if text is None:
        said = f"The {called} is in an encoding that cannot be read. Save it as UTF-8."
        raise Invalid("file-encoding", said)
    return text
