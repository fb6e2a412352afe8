"""Markers: made-up words that each stand in one place, and finding them again in any file."""

import base64
import email
import email.policy
import hashlib
import io
import re
import zipfile
import zlib
from collections.abc import Iterable, Iterator
from contextlib import closing
from urllib.parse import unquote_plus

import pypdfium2
from PIL import Image

from tests.security.canary.pictures import BITS, draw_bars, read_bars

_WORD = re.compile(rb"zq(?=([a-z]{8}))")
_PICTURES = (b"\x89PNG", b"\xff\xd8\xff")


class Markers:
    """Every marker by its name, such as ``meeting.place``."""

    def __init__(self) -> None:
        self.words: dict[str, str] = {}
        self._names: dict[bytes, str] = {}
        self._values: dict[bytes, str] = {}
        self._codes: dict[int, str] = {}

    def make(self, name: str) -> str:
        """The marker of this name: an adjective, so that neither rules nor model take it for a name."""
        digest = hashlib.sha256(name.encode()).digest()
        letters = "".join("abdefghkmnoprstuvwy"[byte % 19] for byte in digest[:8])
        self._names[letters.encode()] = name
        return self.words.setdefault(name, f"unzq{letters}able")

    def adopt(self, name: str, value: str) -> str:
        """Use a value as a marker where a word will not do, as for a telephone number."""
        self._values[value.lower().encode()] = name
        self.words[name] = value
        return value

    def draw(self, name: str) -> Image.Image:
        """The marker of this name as a picture, which holds no word."""
        code = int.from_bytes(hashlib.sha256(self.make(name).encode()).digest()[: BITS // 8])
        assert self._codes.setdefault(code, name) == name
        return draw_bars(code)

    def find(self, data: bytes) -> set[str]:
        """The names of the markers in a file and in all that it holds."""
        found = set()
        for part in unpack_file(data, with_pictures=bool(self._codes)):
            if isinstance(part, Image.Image):
                found |= {self._codes[code] for code in read_bars(part) if code in self._codes}
                continue
            text = part.lower()
            found |= {self._names[word] for word in _WORD.findall(text) if word in self._names}
            found |= {name for value, name in self._values.items() if value in text}
        return found


def unpack_file(data: bytes, *, with_pictures: bool) -> Iterator[bytes | Image.Image]:
    """The bytes, a PDF's text, metadata and pictures, and each member of a zip or Office file."""
    yield data
    if data.startswith(b"PK\x03\x04"):
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            for name in archive.namelist():
                yield from unpack_file(archive.read(name), with_pictures=with_pictures)
    elif data.startswith(b"%PDF"):
        with closing(pypdfium2.PdfDocument(data)) as document:
            yield repr(document.get_metadata_dict()).encode()
            for page in document:
                yield page.get_textpage().get_text_bounded().encode(errors="replace")
                images = page.get_objects([pypdfium2.raw.FPDF_PAGEOBJ_IMAGE])
                if with_pictures and any(True for _ in images):
                    yield page.render(grayscale=True, scale=1.5).to_pil()
    elif with_pictures and data.startswith(_PICTURES):
        yield Image.open(io.BytesIO(data))


def unpack_headers(headers: Iterable[tuple[str, str]]) -> bytes:
    """An answer's headers, with addresses decoded and the messages that a session cookie carries."""
    parts = []
    for name, value in headers:
        parts += [value.encode(), unquote_plus(value).encode()]
        if name == "Set-Cookie" and (cookie := re.match(r"[^=]+=(\.?)(e[\w-]+)\.", value)):
            payload = base64.urlsafe_b64decode(f"{cookie[2]}==")
            parts.append(zlib.decompress(payload) if cookie[1] else payload)
    return b"\n".join(parts)


def unpack_mail(data: bytes) -> tuple[str, list[bytes]]:
    """An email's recipient, and its other headers, its text and its attachments, decoded."""
    message = email.message_from_bytes(data, policy=email.policy.default)
    parts = [part.get_payload(decode=True) or b"" for part in message.walk()]
    headers = [v.encode() for part in message.walk() for k, v in part.items() if k != "To"]
    return str(message["To"]), [*headers, *parts]
