"""PDFs whose fonts draw other letters than they store."""

import io
from functools import cache

import pikepdf

from shared.pdf.typesetting import typeset_pdf


@cache
def page(text: str) -> bytes:
    """A page with a text in the typesetter's own face."""
    template = b'#set document(title: "T", date: none)\n#sys.inputs.content'
    return typeset_pdf(template, text, ["1.7"])


def program(data: bytes) -> bytes:
    """The embedded font of a page."""
    with pikepdf.open(io.BytesIO(data)) as pdf:
        [made] = [
            bytes(thing.FontFile3.read_bytes())
            for thing in pdf.objects
            if isinstance(thing, pikepdf.Dictionary) and "/FontFile3" in thing
        ]
    return made


def changed(data: bytes, old: bytes, new: bytes, *, key: str) -> bytes:
    """The page with something else in its streams of one kind."""
    out = io.BytesIO()
    with pikepdf.open(io.BytesIO(data)) as pdf:
        for thing in pdf.objects:
            if isinstance(thing, pikepdf.Dictionary) and key in thing:
                thing[key].write(thing[key].read_bytes().replace(old, new))
        pdf.save(out, object_stream_mode=pikepdf.ObjectStreamMode.disable, static_id=True)
    return out.getvalue()
