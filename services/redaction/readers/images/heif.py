"""A telephone's HEIC picture, decoded by the system's libheif; runs inside the sandbox only.

The system's library, because the wheels that bring one are under the GPL or LGPL, and because the
system keeps it patched. Only the main picture's pixels are taken, turned as the file says.
"""

import ctypes
from ctypes import byref, c_int, c_size_t, c_void_p
from typing import Any

from PIL import Image

from shared.ports.program import ProgramRefusal, ProgramSource

LIBRARY = "libheif.so.1"
_RGB, _RGBA_CHROMA, _INTERLEAVED = 1, 11, 10
_MOST_BYTES = 256 << 20
_HEADER = 8


class _Error(ctypes.Structure):
    _fields_ = (("code", c_int), ("subcode", c_int), ("message", c_void_p))


def decode(source: ProgramSource, most_pixels: int) -> Image.Image:
    """The main picture; ``info["pictures"]`` says how many there are. Raises ProgramRefusal."""
    try:
        heif = ctypes.CDLL(LIBRARY)
    except OSError as error:
        raise ProgramRefusal("heic-unavailable") from error
    if source.size > _MOST_BYTES:
        raise ProgramRefusal("file-too-large")
    data = source.read_at(0, source.size)
    _check_whole(data)
    heif.heif_context_alloc.restype = heif.heif_image_get_plane_readonly.restype = c_void_p
    _check(heif.heif_init, None)
    context, handle, image = c_void_p(heif.heif_context_alloc()), c_void_p(), c_void_p()
    heif.heif_context_set_max_decoding_threads(context, 0)
    _check(heif.heif_context_read_from_memory, context, data, c_size_t(len(data)), None)
    _check(heif.heif_context_get_primary_image_handle, context, byref(handle))
    pixels = heif.heif_image_handle_get_width(handle) * heif.heif_image_handle_get_height(handle)
    if pixels > most_pixels:
        raise ProgramRefusal("file-bomb")
    _check(heif.heif_decode_image, handle, byref(image), _RGB, _RGBA_CHROMA, None)
    width = heif.heif_image_get_width(image, _INTERLEAVED)
    height = heif.heif_image_get_height(image, _INTERLEAVED)
    stride = c_int()
    plane = heif.heif_image_get_plane_readonly(image, _INTERLEAVED, byref(stride))
    if not plane or min(width, height) < 1 or stride.value < 4 * width:
        raise ProgramRefusal("file-damaged")
    rows = (ctypes.c_char * (stride.value * height)).from_address(plane)
    picture = Image.frombytes("RGBA", (width, height), rows, "raw", "RGBA", stride.value)
    picture.info["pictures"] = heif.heif_context_get_number_of_top_level_images(context)
    heif.heif_image_release(image)
    return picture if heif.heif_image_handle_has_alpha_channel(handle) else picture.convert("RGB")


def _check_whole(data: bytes) -> None:
    """Raises ProgramRefusal ``file-damaged`` for a file that is cut off or describes no picture."""
    at, missing = 0, {b"meta", b"mdat"}
    while missing and at + _HEADER <= len(data):
        missing.discard(data[at + 4 : at + _HEADER])
        length = int.from_bytes(data[at : at + 4]) or len(data) - at
        if length == 1:  # the length follows, in 64 bits
            length = int.from_bytes(data[at + _HEADER : at + 2 * _HEADER])
        at += max(length, _HEADER)
    if at > len(data) or b"meta" in missing:
        raise ProgramRefusal("file-damaged")


def _check(function: Any, *arguments: Any) -> None:
    function.restype = _Error
    error = function(*arguments)
    if error.code:  # libheif reports a sound picture of a newer kind as "invalid input" too
        raise ProgramRefusal("heic-unavailable")
