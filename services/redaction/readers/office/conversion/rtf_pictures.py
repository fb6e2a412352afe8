"""Pictures in RTF, cropped before LibreOffice sees the file: it would show the whole of each."""

import re

from services.redaction.readers.base.pictures_inside import Placement, crop_picture

_HEAD = re.compile(
    rb"\\pict\b((?>\s|\\(?!bin)[a-zA-Z]+-?\d*|\{(?>[^{}]|\{(?>[^{}]|\{[^{}]*\})*+\})*+\})*+)"
    rb"(?:\\bin(\d{1,9}) ?|([0-9a-fA-F\s]*))"
)
_NUMBER = re.compile(rb"\\pic([a-z]+)(-?\d{1,9})")
_BITMAP = re.compile(rb"\\(?:pngblip|jpegblip|[dw]i?bitmap)")


def crop_rtf_pictures(rtf: bytes) -> bytes:
    """The file with only what it shows of each picture; one that cannot be cropped is a note."""
    written, done, at = [], 0, 0
    while found := _HEAD.search(rtf, at):
        at = found.end() + int(found[2] or 0)
        said = {name.decode(): int(value) for name, value in _NUMBER.findall(found[1])}
        if any(said.get(f"crop{side}", 0) > 0 for side in "ltrb") and _BITMAP.search(found[1]):
            data = rtf[found.end() : at] or bytes.fromhex(
                "".join((found[3] or b"").decode().split())
            )
            written += [rtf[done : found.start()], _write_cropped(data, said).encode()]
            done = at
    return b"".join([*written, rtf[done:]])


def _write_cropped(data: bytes, said: dict[str, int]) -> str:
    wide, high = (max(said.get(name, 1), 1) for name in ("wgoal", "hgoal"))
    left, top, right, bottom = (max(said.get(f"crop{side}", 0), 0) for side in "ltrb")
    crop = (left / wide, top / high, right / wide, bottom / high)
    kind, cropped = crop_picture(data, Placement(crop=crop))
    if not kind:
        return " [picture left out]"
    return (
        rf"\pict\picscalex{said.get('scalex', 100)}\picscaley{said.get('scaley', 100)}"
        rf"\picwgoal{wide - left - right}\pichgoal{high - top - bottom}\{kind}blip {cropped.hex()}"
    )
