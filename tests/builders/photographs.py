"""Made photographs of a sheet on a table, and of what may lie beside it."""

import io

import cv2
import numpy as np
from PIL import Image, ImageDraw, ImageFont

from shared.pdf.fonts import FONT_FILES

SIZE = (900, 1200)
SHEET_SIZE = (840, 1100)
CORNERS = ((170, 210), (740, 180), (790, 1000), (120, 1020))
LINES = (
    "The health visitor called twice in March.",
    "The letter was about Martina Pettifer.",
    "The plan was reviewed in April.",
)
FONT = ImageFont.truetype(FONT_FILES / "faces/arimo-regular.ttf", 30)
SKIN = (222, 170, 140)


def write_letter() -> Image.Image:
    """Return a white sheet with three typed lines."""
    sheet = Image.new("RGB", SHEET_SIZE, "white")
    for number, line in enumerate(LINES):
        ImageDraw.Draw(sheet).text((80, 100 + 55 * number), line, "black", FONT)
    return sheet


def make_surface(kind: str) -> Image.Image:
    """Return wood, cloth, skin, or a plain desk of a named colour."""
    random = np.random.default_rng(1)
    if kind == "wood":
        colour, grain = (120, 78, 48), cv2.resize(random.normal(1, 0.13, (240, 9)), SIZE)
    elif kind == "cloth":
        colour, grain = (50, 70, 115), cv2.resize(random.normal(1, 0.15, (400, 300)), SIZE)
    else:
        return Image.new("RGB", SIZE, SKIN if kind == "skin" else kind)
    return Image.fromarray((grain[..., None] * colour).clip(0, 255).astype(np.uint8))


def lay(sheet: Image.Image, surface: Image.Image, corners=CORNERS) -> Image.Image:
    """Return the surface with the sheet on it, seen at an angle."""
    rectangle = np.float32([(0, 0), (sheet.width, 0), sheet.size, (0, sheet.height)])
    matrix = cv2.getPerspectiveTransform(rectangle, np.float32(corners))
    laid = Image.fromarray(cv2.warpPerspective(np.asarray(sheet.convert("RGBA")), matrix, SIZE))
    return Image.composite(laid.convert("RGB"), surface, laid.getchannel("A"))


def take_photograph(scene: Image.Image) -> bytes:
    """Return a JPEG of a scene in warm light that fades to one corner, with a camera's noise."""
    down, across = np.mgrid[0 : 1 : SIZE[1] * 1j, 0 : 1 : SIZE[0] * 1j]
    light = (0.85 - 0.2 * across - 0.15 * down**2)[..., None] * (1, 0.96, 0.86)
    pixels = np.asarray(scene) * light + np.random.default_rng(2).normal(0, 2, light.shape)
    out = io.BytesIO()
    Image.fromarray(pixels.clip(0, 255).astype(np.uint8)).save(out, "JPEG", quality=88)
    return out.getvalue()
