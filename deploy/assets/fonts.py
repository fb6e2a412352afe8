"""Collects the fonts of editions from their npm packages, for ``build.py``."""

import json
import shutil
import struct
from pathlib import Path

STYLES = {  # ours: as Google Fonts, DejaVu Sans and DejaVu Serif name it
    "regular": ("400Regular", "", ""),
    "bold": ("700Bold", "-Bold", "-Bold"),
    "italic": ("400Regular_Italic", "-Oblique", "-Italic"),
    "bolditalic": ("700Bold_Italic", "-BoldOblique", "-BoldItalic"),
}
_WESTERN = bytes(range(32, 256)).decode("cp1252", "ignore")
_EUROPEAN = (
    _WESTERN
    + "".join(map(chr, range(0x100, 0x180)))  # Latin Extended-A
    + "\u0218\u0219\u021a\u021b"  # Romanian
    + "\u1e80\u1e81\u1e82\u1e83\u1e84\u1e85\u1ef2\u1ef3"  # Welsh
    + "\u03bc\u2010\u2032\u2033\u2212\u2248\u2260\u2264\u2265"  # signs of measures
)
_ALPHABETS = {"western": _WESTERN, "european": _EUROPEAN}
_DRAWING_TABLES = {"GlyphOrder", "cmap", "glyf", "head", "hhea", "hmtx", "loca", "maxp", "post"}


def collect_fonts(modules: Path, folder: Path) -> None:
    """Put the Latin faces in ``faces``, other scripts in ``scripts``, and the licences beside."""
    faces, scripts = folder / "faces", folder / "scripts"
    faces.mkdir()
    scripts.mkdir()
    for package in (modules / "@expo-google-fonts").iterdir():
        shutil.copy(package / "LICENSE_FONT", folder / f"LICENSE-{package.name}")
        is_script = package.name.startswith("noto")
        for style in ["regular"] if is_script else STYLES:
            [font] = (package / STYLES[style][0]).glob("*.ttf")
            shutil.copy(font, (scripts if is_script else faces) / f"{package.name}-{style}.ttf")
    dejavu = modules / "dejavu-fonts-ttf"
    shutil.copy(dejavu / "LICENSE", folder / "LICENSE-dejavu")
    for style, (_, sans, serif) in STYLES.items():
        shutil.copy(dejavu / f"ttf/DejaVuSans{sans}.ttf", faces / f"dejavu-sans-{style}.ttf")
        shutil.copy(dejavu / f"ttf/DejaVuSerif{serif}.ttf", faces / f"dejavu-serif-{style}.ttf")
    (folder / "layer").mkdir()
    (folder / "layer" / "blank.ttf").write_bytes(make_blank_font(0x600, 0x1FFF))
    _cut_subsets(sorted(faces.iterdir()), folder / "subsets")


def _cut_subsets(faces: list[Path], folder: Path) -> None:
    """Write each face in each alphabet, with its glyph numbers and widths as a PDF needs them.

    The subsets are fixed, so that a copy's fonts say nothing of its letters and the verifier knows
    them by their digests. All faces have the same letters.
    """
    from fontTools.subset import Options, Subsetter  # noqa: PLC0415 - installed for this alone
    from fontTools.ttLib import TTFont  # noqa: PLC0415

    folder.mkdir()
    in_all_faces = set.intersection(*(set(TTFont(face).getBestCmap()) for face in faces))
    for face in faces:
        for alphabet, letters in _ALPHABETS.items():
            codes = sorted(in_all_faces & {ord(sign) for sign in letters if sign.isprintable()})
            font = TTFont(face, recalcTimestamp=False)
            # The tables of names would put their designers into every copy.
            for table in set(font.keys()) - _DRAWING_TABLES:
                del font[table]
            subsetter = Subsetter(Options(hinting=False))
            subsetter.populate(unicodes=codes)
            subsetter.subset(font)

            name = f"{face.stem}-{alphabet}"
            font.save(folder / f"{name}.ttf")
            glyphs = font.getBestCmap()
            numbers = [
                font.getGlyphID(glyphs[code]) if code in codes else 0
                for code in range(codes[-1] + 1)
            ]
            (folder / f"{name}.map").write_bytes(struct.pack(f">{len(numbers)}H", *numbers))
            to_thousandths = 1000 / font["head"].unitsPerEm
            widths = {
                chr(code): round(font["hmtx"][glyphs[code]][0] * to_thousandths) for code in codes
            }
            (folder / f"{name}.json").write_text(json.dumps(widths), encoding="ascii")


def make_blank_font(first: int, last: int) -> bytes:
    """A TrueType font for text layers: each code point has its own glyph, one em wide, of no ink.

    The glyph is two lone points, since PDF readers skip text whose bounding box is empty.
    """
    count, name, pack = last - first + 2, "TxtLyr".encode("utf-16-be"), struct.pack
    box = (0, 0, 1000, 700)
    glyph = pack(">5h3H2B4h2x", 2, *box, 0, 1, 0, 1, 1, 0, 1000, 0, 700)
    records = b"".join(pack(">6H", 3, 1, 0x409, kind, len(name), 0) for kind in (1, 4, 6))
    tables = {
        b"GDEF": pack(">I9H", 1 << 16, 12, 0, 0, 0, 2, 1, 0, count - 1, 1),  # no glyph is an accent
        b"cmap": pack(">4HI2H6I", 0, 1, 3, 10, 12, 12, 0, 28, 0, 1, first, last, 1),
        b"glyf": glyph * count,
        b"head": pack(">4I2H16x9h", 1 << 16, 0, 0, 0x5F0F3CF5, 0, 1000, *box, 0, 8, 2, 1, 0),
        b"hhea": pack(">I8h14xH", 1 << 16, 800, -200, 0, 1000, 0, 0, 1000, 1, 1),
        b"hmtx": pack(">H", 1000) + bytes(2 * count),
        b"loca": pack(f">{count + 1}I", *(len(glyph) * at for at in range(count + 1))),
        b"maxp": pack(">I6H16x", 1 << 16, count, 2, 2, 0, 0, 1),
        b"name": pack(">3H", 0, 3, 6 + len(records)) + records + name,
        b"post": pack(">I28x", 3 << 16),
    }
    directory, body = pack(">I4H", 1 << 16, len(tables), 128, 3, 32), b""
    for tag, table in tables.items():
        directory += pack(">4s3I", tag, 0, 12 + 16 * len(tables) + len(body), len(table))
        body += table + bytes(-len(table) % 4)
    return directory + body
