"""Keeps pictures out of memory while PDFs are joined: the library holds every stream it copies.

Each picture is joined as a short note of where it is, and follows in an incremental update.
"""

import io
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import groupby
from typing import Any

from pikepdf import Dictionary, Name, Pdf, Stream

from services.storage.web.downloads.encrypted_file import EncryptedFile

_NOTE = b"picture"
_CODING = ("/Filter", "/DecodeParms")


def _list_pictures(pdf: Pdf) -> dict[int, Any]:
    found = (one for page in pdf.pages for _, one in page.resources.get("/XObject", {}).items())
    return {
        one.objgen[0]: one for one in found if isinstance(one, Stream) and one.Subtype == Name.Image
    }


def defer_pictures(pdf: Pdf, source: int) -> None:
    """Put a note in place of each picture's bytes, in memory only."""
    for one in _list_pictures(pdf).values():
        # The note stays in the file, before the update. It must not keep the picture's filter, or
        # the verifier would find a stream that it cannot decode.
        number, generation = one.objgen
        one.write(b"%b %d %d %d" % (_NOTE, source, number, generation))


def append_pictures(made: EncryptedFile, sources: Sequence[EncryptedFile]) -> None:
    """Add the pictures that ``made`` has notes of, one at a time."""
    made.seek(-40, io.SEEK_END)
    earlier, table = int(made.readall().split()[-2]), []
    with open_pdf(made) as whole:
        notes = [(one.read_raw_bytes().split(), one) for one in _list_pictures(whole).values()]
        for (mark, source), some in groupby(notes, lambda one: one[0][:2]):
            if mark != _NOTE:
                continue
            with open_pdf(sources[int(source)]) as pdf:
                for (*_, number, generation), one in some:
                    picture = pdf.get_object(int(number), int(generation))
                    data = picture.read_raw_bytes()
                    coding = {key: picture[key] for key in _CODING if key in picture}
                    entries = {**dict(one.items()), **coding, "/Length": len(data)}
                    head = Dictionary(entries).unparse()
                    table.append(b"%d 1\n%010d 00000 n \n" % (one.objgen[0], made.size))
                    made.write(
                        b"%d 0 obj\n%b\nstream\n%b\nendstream\nendobj\n"
                        % (one.objgen[0], head, data)
                    )
        trailer = Dictionary({**dict(whole.trailer.items()), "/Prev": earlier}).unparse()
    if table:
        made.write(
            b"xref\n0 1\n0000000000 65535 f \n%btrailer\n%b\nstartxref\n%d\n%%%%EOF\n"
            % (b"".join(table), trailer, made.size)
        )


@contextmanager
def open_pdf(file: EncryptedFile) -> Iterator[Pdf]:
    """The PDF in a file, which stays open afterwards. A damaged one is not repaired."""
    file.seek(0)
    reader = io.BufferedReader(file)
    try:
        with Pdf.open(reader, attempt_recovery=False) as pdf:
            yield pdf
    finally:
        reader.detach()
