"""PDFs whose font draws joined letters, and says that they are something else."""

import io
from collections.abc import Mapping

import pikepdf
import typst

from shared.pdf.fonts import FONT_FILES

PRINTED = {"ti": "\u019f", "tt": "\u01a9", "tti": "\u01ab", "ft": "\u014c"}
"""What a Windows printer driver stores for Calibri's."""


def make_ligature_pdf(markup: str, stored: Mapping[str, str]) -> bytes:
    """Typst markup in Calibri's twin, with one character ``stored`` for some of its ligatures."""
    source = f'#set text(font: "Carlito", features: ("dlig",))\n{markup}'.encode()
    data = typst.compile(source, font_paths=[str(FONT_FILES / "faces")], ignore_system_fonts=True)
    document = pikepdf.open(io.BytesIO(data))
    for font in document.pages[0].Resources.Font.values():
        table = font.ToUnicode.read_bytes()
        for letters, sign in stored.items():
            table = table.replace(_write_meaning(letters), _write_meaning(sign))
        font.ToUnicode.write(table)
    document.save(out := io.BytesIO())
    return out.getvalue()


def _write_meaning(text: str) -> bytes:
    return f"> <{text.encode('utf-16-be').hex().upper()}>".encode()
