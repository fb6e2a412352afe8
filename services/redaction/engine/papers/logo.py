"""The partnership's logo: decoded in the sandbox, and kept as pixels only."""

import io
from pathlib import Path

import pikepdf
from PIL import Image

from services.redaction.readers.host.client import render_pages
from shared.domain.errors import Invalid
from shared.ports.sandbox import Sandbox
from shared.ports.source import BytesSource

_MOST_BYTES = 10 << 20
_DPI, _MOST_DOTS = 150, (1200, 600)


def load_logo(path: Path | None, sandbox: Sandbox) -> bytes:
    """A PDF whose one picture is the logo, on white; nothing without a path.

    Raises Invalid ``setting-invalid`` for a file that is missing, too large or no picture.
    """
    if path is None:
        return b""
    try:
        with path.open("rb") as file:
            untrusted = file.read(_MOST_BYTES + 1)
        if len(untrusted) > _MOST_BYTES:
            raise _refuse()
        [drawn] = render_pages(sandbox, BytesSource(untrusted), _DPI, (1,))
    except (OSError, Invalid) as error:
        raise _refuse() from error
    picture = Image.frombytes(drawn.mode, (drawn.width_px, drawn.height_px), drawn.pixels)
    picture.thumbnail(_MOST_DOTS, Image.Resampling.LANCZOS)
    coded, made = io.BytesIO(), io.BytesIO()
    picture.convert("RGB").save(coded, "JPEG", quality=98, subsampling=0)
    name = pikepdf.Name
    with pikepdf.new() as pdf:
        image = pdf.make_stream(
            coded.getvalue(), Type=name.XObject, Subtype=name.Image, Filter=name.DCTDecode,
            Width=picture.width, Height=picture.height, ColorSpace=name.DeviceRGB,
            BitsPerComponent=8,
        )  # fmt: skip
        pdf.add_blank_page().obj.Resources = pikepdf.Dictionary(XObject={"/I": image})
        pdf.save(made, deterministic_id=True)
    return made.getvalue()


def _refuse() -> Invalid:
    return Invalid(
        "setting-invalid",
        "LOCKGATE_PARTNERSHIP_LOGO_FILE must name a PNG or JPEG file of at most 10 MB that "
        "redaction can read.",
    )
