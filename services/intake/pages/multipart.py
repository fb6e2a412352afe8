"""Reading a form with files as it streams in, so that no byte is put on disk in clear.

The framework's form reader spools files to temporary files, and its streaming decoder (Werkzeug
3.1.9) adds a carriage return to a file when a network read ends inside the closing delimiter. So
python-multipart's push parser finds the parts, and the limits are set here. One read is held in
memory, and anything unexpected refuses the whole form.
"""

import logging
import math
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from typing import IO

from python_multipart import MultipartParser
from python_multipart.exceptions import FormParserError
from werkzeug.http import parse_options_header

from shared.domain.errors import Invalid

PIECE = 1 << 18
MAX_HEADERS = 1 << 14
MAX_FIELD = 1 << 16
MAX_PARTS = 50
MAX_BOUNDARY = 200
_Event = tuple[str, bytes]
_UNHEARD = logging.Logger(__name__)  # noqa: LOG001 - outside the tree, where no handler reaches it
_UNHEARD.disabled = True


@dataclass(frozen=True, slots=True)
class FilePart:
    """One file of the form: the field's name, the file's own name, and its bytes in order."""

    name: str
    file_name: str
    chunks: Iterator[bytes]


def file_parts(
    untrusted: IO[bytes], boundary: str, on_field: Callable[[str, str], None] | None = None
) -> Iterator[FilePart]:
    """The files of a multipart body in order; other fields go to ``on_field``, or are read over.

    A file's chunks must be read before the next part is asked for. Raises Invalid
    ``form-malformed`` for a body that is not a whole form of at most 50 parts, or whose connection
    ended early: what was handed on before is then not to be kept.
    """
    if not 0 < len(boundary) <= MAX_BOUNDARY or not boundary.isascii():
        raise _malformed()
    events = _events(untrusted, boundary)
    for _ in range(MAX_PARTS):
        if _next(events)[0] == "end":
            return
        name, file_name = _disposition(events)
        limit = MAX_FIELD if file_name is None else math.inf
        chunks = (piece for _, piece in _until("part_end", events, limit))
        if file_name is not None:
            yield FilePart(name, file_name, chunks)
        elif on_field:
            on_field(name, b"".join(chunks).decode(errors="replace"))
        for _ in chunks:  # whatever the caller did not read
            pass
    if _next(events)[0] != "end":
        raise _malformed()


def _events(untrusted: IO[bytes], boundary: str) -> Iterator[_Event]:
    """The parser's callbacks in order, each with its bytes.

    Stops where the body breaks off or the parser refuses it. The parser's log lines and errors
    quote bytes of the body, so neither gets out.
    """
    found: list[_Event] = []

    room = MAX_FIELD + len(f"--{boundary}\r\n")  # what may be read without any event
    with suppress(FormParserError):
        parser = MultipartParser(
            boundary,
            {
                "on_part_begin": lambda: found.append(("part_begin", b"")),
                "on_header_field": lambda piece, at, end: found.append(("name", piece[at:end])),
                "on_header_value": lambda piece, at, end: found.append(("value", piece[at:end])),
                "on_header_end": lambda: found.append(("header_end", b"")),
                "on_headers_finished": lambda: found.append(("headers_finished", b"")),
                "on_part_data": lambda piece, at, end: found.append(("data", piece[at:end])),
                "on_part_end": lambda: found.append(("part_end", b"")),
                "on_end": lambda: found.append(("end", b"")),
            },
            max_header_count=MAX_HEADERS,
            max_header_size=MAX_HEADERS,
        )
        parser.logger = _UNHEARD
        while room > 0 and (piece := untrusted.read(min(room, PIECE))):
            parser.write(piece)
            room = PIECE if found else room - len(piece)
            yield from found
            found.clear()


def _until(last: str, events: Iterator[_Event], limit: float = math.inf) -> Iterator[_Event]:
    """The events before the next of this kind, with at most ``limit`` bytes between them."""
    while (event := _next(events))[0] != last:
        limit -= len(event[1])
        if limit < 0:
            raise _malformed()
        yield event


def _next(events: Iterator[_Event]) -> _Event:
    event = next(events, None)
    if event is None:
        raise _malformed()
    return event


def _disposition(events: Iterator[_Event]) -> tuple[str, str | None]:
    """The field's name and the file's, from the headers of a part."""
    headers: list[tuple[bytes, bytes]] = []
    line = {"name": b"", "value": b""}
    for kind, piece in _until("headers_finished", events, MAX_HEADERS):
        if kind == "header_end":
            headers.append((line["name"].lower(), line["value"]))
            line = {"name": b"", "value": b""}
        else:
            line[kind] += piece
    with suppress(UnicodeDecodeError):
        for name, value in headers:
            if name == b"content-disposition":
                _, options = parse_options_header(value.decode())
                if "name" in options:
                    return options["name"], options.get("filename")
    raise _malformed()


def _malformed() -> Invalid:
    return Invalid("form-malformed", "Part of the form did not arrive. Send it again.")
