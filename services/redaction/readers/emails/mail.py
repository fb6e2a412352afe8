"""E-mail (EML): headers people read, the text, and every attached file handed out.

The plain part is the text; what only the HTML version says follows under its own part name, so
that neither version can hold something the other hides. Where the HTML blacks out, highlights,
colours or shows pictures, it is the text. A signed message is read as what was signed. A part that
cannot be read here is handed out, so that it holds back only itself.
"""

import re
from base64 import b64decode
from binascii import a2b_qp
from collections.abc import Iterator, Mapping
from email import policy
from email.errors import (
    CloseBoundaryNotFoundDefect,
    InvalidBase64LengthDefect,
    StartBoundaryNotFoundDefect,
)
from email.message import Message
from email.parser import BytesParser
from io import BytesIO
from itertools import groupby
from typing import IO, Any, cast
from urllib.parse import unquote

from PIL import Image

from services.redaction.domain.reading.model import BlockKind
from services.redaction.domain.reading.reader_headings import MAIL_HEADINGS
from services.redaction.readers.base.assemble import Assembly, clean, pieces_of
from services.redaction.readers.base.pictures_inside import is_ornament, is_placed
from services.redaction.readers.base.uk_time import convert_date_header
from services.redaction.readers.emails.smime import is_encrypted, signed_content
from services.redaction.readers.text.plain import add_paragraphs, decode_bytes, decode_declared
from services.redaction.readers.text.web_page import add_html, decode_html, html_text
from shared.office.colours import BLACK, name_colour, parse_colour
from shared.office.crossed_out import is_marked
from shared.office.formatting import add_sign
from shared.office.text_styles import BLACKED
from shared.ports.program import ProgramRefusal, ProgramSource

SHOWN = MAIL_HEADINGS
_MAX_BYTES = 200 << 20
_MAX_PARTS = 2_000
_MAX_DEPTH = 30
_MAX_CONTENT_HEADER = 16_384
_MAX_BOUNDARY = 1_000
_ENCRYPTED = frozenset(("multipart/encrypted", "application/pgp-encrypted"))
_SMIME = frozenset(("application/pkcs7-mime", "application/x-pkcs7-mime"))
_SIGNATURES = frozenset(
    ("application/pkcs7-signature", "application/x-pkcs7-signature", "application/pgp-signature")
)
_ENTITY = re.compile(rb"\r?\n|(?:[!-9;-~]+:.*\n(?:[ \t].*\n)*){0,200}?(?i:content-[a-z-]+:)")
_SEALED = b"MIME-Version: 1.0\r\nContent-Type: multipart/encrypted\r\n\r\n"
"""Stands for an encrypted part, and is refused as one: none of its bytes can be read."""
_ICON = 160  # dots on the longer side of a picture that says nothing, even if it is attached
_NAMED_BY_PROGRAM = re.compile(r"(?:image|~WRD)\d{3,4}\.|Outlook-", re.IGNORECASE)
_DRESSING = ("text/css", "text/javascript", "application/javascript", "font/", "application/font")
_MAILBOX = re.compile(
    rb"^From \S.*\b\d\d:\d\d(?::\d\d)?\b.*\n(?=>?[!-9;-~]{1,80}[: ])", re.MULTILINE
)
_MOST_MESSAGES = 150  # that are files of their own; a larger mailbox reads as one text
_WORDS = re.compile(r"\w+")
_QUOTE_MARKS = re.compile(r"\A(?:>[ \t]?)+")
_ENCODED_WORD = re.compile(r"=\?([^?*\s]{1,40})(?:\*[^?\s]{0,20})?\?([bBqQ])\?([\s\S]{0,1000}?)\?=")
_ENCODED = re.compile(rf"{_ENCODED_WORD.pattern}(?:\s*{_ENCODED_WORD.pattern})*")
_CONTENT_ID = re.compile(r"""\bcid:([^\s"'<>)]+)""", re.IGNORECASE)
_UNSEEN = frozenset(("blacked-out", "hidden-text"))
_ONLY_IN_HTML = _UNSEEN | {"formatting-in-words", "pictures-apart", "picture-covered"}
_STAND_IN = re.compile(r"\[(?:cid|image):[^\[\]]*\]|<(?:https?|mailto|tel):[^<>]*>")
"""What plain text writes for a picture or a link."""
_NOT_BASE64 = re.compile(r"[^A-Za-z0-9+/]")


File = tuple[str, bytes]
"""An attached file and the name it claims."""


class _Bounded(Message):
    """A message or part while it is parsed; the parser prepares a search for every boundary."""

    def get_boundary(self, failobj: Any = None) -> Any:
        """The boundary of a multipart. Raises ProgramRefusal for one no mail program writes."""
        boundary = super().get_boundary(failobj)
        if isinstance(boundary, str) and len(boundary) > _MAX_BOUNDARY:
            raise ProgramRefusal("file-damaged")
        return boundary


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:  # noqa: ARG001
    """Read the message; a mailbox is a container of several, and has no text of its own."""
    if source.size > _MAX_BYTES:
        raise ProgramRefusal("file-too-large")
    if source.read_at(0, 5) == b"From ":
        before, *messages = _MAILBOX.split(source.read_at(0, source.size))
        if not before and 1 < len(messages) <= _MOST_MESSAGES:
            for message in messages:
                assembly.attachment("message.eml", len(message), pieces_of(message))
            return
    message = _parser().parse(cast("IO[bytes]", source.file()))
    _check_headers(message)
    if _is_sealed(message):
        raise ProgramRefusal("file-encrypted")
    add_headers(assembly, list(_headers(message)))
    add_files(assembly, _add_content(assembly, message))


def add_signed(assembly: Assembly, data: bytes) -> list[File]:
    """Append the text of an S/MIME message as Outlook keeps it; answers its files."""
    clear = _ENTITY.match(data)
    return _add_content(assembly, _parser().parsebytes(data) if clear else _envelope(data))


def add_files(assembly: Assembly, files: list[File]) -> None:
    """List the names of attached files, and hand the files out in that order."""
    assembly.part("Attachment names")
    for name, _ in files:
        assembly.add(BlockKind.NOTE, name)
    assembly.part("Other text")
    for name, data in files:
        assembly.attachment(name, len(data), pieces_of(data))


def is_logo(name: str, data: bytes, *, in_text: bool) -> bool:
    """Whether a file is a small picture, such as a logo under a signature.

    Forwarding makes attachments of them; they are then known by their name, or by being tiny.
    """
    if not is_ornament(len(data), data):
        return False
    try:
        sides = Image.open(BytesIO(data), formats=("PNG", "JPEG", "GIF", "BMP")).size
    except OSError, ValueError, SyntaxError, Image.DecompressionBombError:
        return False
    return in_text or bool(_NAMED_BY_PROGRAM.match(name)) or max(sides) <= _ICON


def _parser() -> BytesParser[Message]:
    return BytesParser(_Bounded, policy=policy.compat32)


def _envelope(data: bytes) -> Message:
    part = _Bounded()
    part["Content-Type"] = 'application/pkcs7-mime; name="smime.p7m"'
    part.set_payload(data)
    return part


def _add_content(assembly: Assembly, message: Message) -> list[File]:
    """Append what the message says; answers its files."""
    parts = list(_leaves(assembly, message, 0))
    texts: dict[str, list[str]] = {"text/plain": [], "text/html": []}
    others = []
    for part in parts:
        if (text := _part_text(part) if _is_text(part) else None) is not None:
            texts[part.get_content_type()].append(text)
        else:
            others.append(part)
            if _is_text(part):
                assembly.warn("body-not-read")
    html = "\n".join(texts["text/html"])
    pictures = {
        prefix + unquote(str(part[header]).strip("<> ")): _payload(part)
        for part in others
        for header, prefix in (("Content-ID", "cid:"), ("Content-Location", ""))
        if header in part
    }
    add_body(assembly, "\n\n".join(texts["text/plain"]), html, pictures)
    _warn_of_defects(assembly, [message, *parts])
    return list(_files(assembly, others, shown_in(html)))


def add_headers(assembly: Assembly, headers: list[tuple[str, str]]) -> None:
    """Append header names and values as a table of two columns."""
    table = assembly.new_table()
    for name, value in headers:
        if value.strip():
            assembly.row([name, convert_date_header(value) if name == "Date" else value], table)


def add_body(
    assembly: Assembly, plain: str, html: str, pictures: Mapping[str, bytes] | None = None
) -> None:
    """Append one version of the text, and the other where it says something more.

    ``pictures`` are the files that the HTML may show, by their address.
    """
    trial = Assembly(lambda _: None, "html")
    trial.holds_words = assembly.holds_words
    if html and plain.strip():
        add_html(trial, html, pictures)
    if not plain.strip() or trial.warnings & _ONLY_IN_HTML or _has_marks(trial):
        add_html(assembly, html, pictures)
        if plain.strip():
            _add_other_lines(assembly, plain, html, secret=bool(_UNSEEN & trial.warnings))
        return
    for depth, lines in groupby(clean(plain).split("\n"), _quoted):
        text = "\n".join([_QUOTE_MARKS.sub("", line) for line in lines])
        add_paragraphs(assembly, text, depth)
    if html and _says_more(html, plain):
        assembly.warn("html-version-differs")
        assembly.part("HTML version")
        add_html(assembly, html, pictures)
    elif "images-left-out" in trial.warnings:
        assembly.warn("images-left-out")
        assembly.pictures = trial.pictures | assembly.pictures


def _has_marks(html: Assembly) -> bool:
    """Whether it has a table, or words that are no links highlighted, coloured or underlined."""
    formatting = html.formatting.finish()
    for style in {style for _, _, style in formatting.styles}:
        ink = name_colour(parse_colour(style.ink) or BLACK)
        if style.highlight or (ink != "blue" if style.underlined else ink != "grey"):
            return True
    rows = [row for _, row in formatting.rows if len(row) > 1]
    return len(rows) > 1 or any(cell.fill for row in rows for cell in row)


def _add_other_lines(assembly: Assembly, plain: str, html: str, *, secret: bool) -> None:
    """Append the paragraphs of plain text that have words which the HTML lacks.

    Plain text cannot hide anything, so where the HTML does they start as taken out.
    """
    known = set(_WORDS.findall(html_text(html).casefold()))
    lines = (_QUOTE_MARKS.sub("", line).strip() for line in clean(plain).split("\n"))
    assembly.part("Other text")
    for paragraph in "\n".join(lines).split("\n\n"):
        if not known.issuperset(_WORDS.findall(_STAND_IN.sub(" ", paragraph).casefold())):
            assembly.add(BlockKind.PARAGRAPH, add_sign(paragraph, BLACKED) if secret else paragraph)


def _quoted(line: str) -> int:
    """How deep a line is quoted; its marks would stand amid names and numbers that go on."""
    marks = _QUOTE_MARKS.match(line)
    return marks[0].count(">") if marks else 0


def _says_more(html: str, plain: str) -> bool:
    """Whether the web version has other words, or crosses some out, which plain text cannot."""
    known, text = set(_WORDS.findall(plain.casefold())), html_text(html)
    return is_marked(text) or any(word not in known for word in _WORDS.findall(text.casefold()))


def _headers(message: Message) -> Iterator[tuple[str, str]]:
    for name in SHOWN:
        for value in _header_values(message, name):
            yield name, " ".join(clean(value).split())


def _header_values(message: Message, name: str) -> list[str]:
    """All values of a header, decoded."""
    wanted = name.casefold()
    return [_decoded(str(v)) for key, v in message.raw_items() if key.casefold() == wanted]


def _check_headers(part: Message) -> None:
    """Refuse headers about the content that no mail program writes. Raises ProgramRefusal."""
    for name, value in part.raw_items():
        if name.casefold().startswith("content-") and len(str(value)) > _MAX_CONTENT_HEADER:
            raise ProgramRefusal("file-damaged")


def _decoded(value: str) -> str:
    """A raw header value as text, its encoded words decoded however damaged they are."""
    return _ENCODED.sub(_plain_words, _said(value.encode("utf-8", "surrogateescape"), "utf-8"))


def _plain_words(run: re.Match[str]) -> str:
    """Encoded words that follow each other; a letter may be cut between two of one encoding."""
    alike = groupby(_ENCODED_WORD.finditer(run[0]), lambda word: word[1].casefold())
    return "".join(_said(b"".join(map(_bytes_of, words)), name) for name, words in alike)


def _said(data: bytes, declared: str) -> str:
    try:
        return decode_declared(data, declared)
    except ProgramRefusal:  # a header alone holds back no message
        return data.decode(errors="replace")


def _bytes_of(word: re.Match[str]) -> bytes:
    if word[2] in "qQ":
        return a2b_qp(word[3].encode(), header=True)
    letters = _NOT_BASE64.sub("", word[3])
    whole = letters[: -1 if len(letters) % 4 == 1 else None]  # one alone says nothing
    return b64decode(whole + "=" * (-len(whole) % 4))


def _is_sealed(part: Message) -> bool:
    """Whether it is encrypted; what an envelope holds counts for more than its header."""
    if not _is_envelope(part):
        return part.get_content_type() in _ENCRYPTED
    data = _payload(part)
    said = "enveloped" in str(part.get_param("smime-type", "")).casefold()
    return is_encrypted(data) or (said and signed_content(data) is None)


def _is_envelope(part: Message) -> bool:
    return part.get_content_type() in _SMIME or _file_name(part).casefold().endswith(".p7m")


def _leaves(assembly: Assembly, part: Message, depth: int) -> Iterator[Message]:
    """Parts that hold something, in order; a message inside counts as one file."""
    if depth > _MAX_DEPTH:
        raise ProgramRefusal("file-too-deep")
    _check_headers(part)
    if _is_sealed(part):
        yield _file("encrypted.eml", _SEALED)
    elif part.get_content_maintype() == "multipart" and part.is_multipart():
        children = cast("list[Message]", part.get_payload())
        if len(children) > _MAX_PARTS:
            raise ProgramRefusal("file-bomb")
        for child in children:
            yield from _leaves(assembly, child, depth + 1)
    elif part.get_content_type() in _SIGNATURES or _file_name(part).casefold() == "smime.p7s":
        assembly.warn("signature-left-out")
    elif _is_envelope(part):
        yield from _opened(assembly, part, depth)
    else:
        yield part


def _opened(assembly: Assembly, envelope: Message, depth: int) -> Iterator[Message]:
    """What a signed envelope holds: parts of the message, or one file."""
    content = signed_content(_payload(envelope))
    if content is None:
        assembly.warn("body-not-read")
        yield envelope
        return
    assembly.warn("signature-left-out")
    name = _file_name(envelope)
    if _ENTITY.match(content):
        yield from _leaves(assembly, _parser().parsebytes(content), depth + 1)
    else:
        yield _file(name.rpartition(".")[0], content)


def _file(name: str, data: bytes) -> Message:
    part = _Bounded()
    part.add_header("Content-Disposition", "attachment", filename=name)
    part.set_payload(data)
    return part


def _is_text(part: Message) -> bool:
    return (
        part.get_content_type() in {"text/plain", "text/html"}
        and part.get_content_disposition() != "attachment"
        and not _file_name(part)
    )


def shown_in(html: str) -> frozenset[str]:
    """The content ids of the pictures that a message shows in its text."""
    return frozenset(_CONTENT_ID.findall(html))


def _part_text(part: Message) -> str | None:
    """None for a part that says to be text and is none."""
    data = _payload(part)
    try:
        if charset := str(part.get_content_charset() or ""):
            return decode_declared(data, charset)
        return decode_html(data) if part.get_content_type() == "text/html" else decode_bytes(data)
    except ProgramRefusal:
        return None


def _payload(part: Message) -> bytes:
    if part.get_content_maintype() == "message" and part.is_multipart():
        inner = cast("list[Message]", part.get_payload())
        return b"\r\n".join(one.as_bytes(policy=policy.compat32) for one in inner)
    data: Any = part.get_payload(decode=True)
    if not isinstance(data, bytes):
        return b""
    if any(isinstance(defect, InvalidBase64LengthDefect) for defect in part.defects):
        # It was cut off one character into a byte, and so is handed back undecoded. That would
        # pass for a text without names, which its recipient could decode.
        letters = re.sub(rb"[^A-Za-z0-9+/]", b"", data)
        return b64decode(letters[: len(letters) // 4 * 4])
    return data


def _file_name(part: Message) -> str:
    try:
        return _decoded(part.get_filename() or "")
    except ValueError, LookupError, TypeError:
        return "attachment"


def _files(assembly: Assembly, parts: list[Message], shown: frozenset[str]) -> Iterator[File]:
    for part in parts:
        name, data = _file_name(part), _payload(part)
        if not (data or name) or _is_dressing(part):
            continue
        if _is_in_text(part, shown) and is_placed(assembly, data):
            continue
        small = _is_decoration(part, data, shown) or is_logo(name, data, in_text=False)
        if small and not assembly.holds_words(data):
            assembly.warn("images-left-out")
            continue
        inner = part.get_content_maintype() == "message"
        yield name or ("message.eml" if inner else "attachment"), data


def _is_decoration(part: Message, data: bytes, shown: frozenset[str]) -> bool:
    """A small picture shown inside the message, such as a logo under a signature."""
    picture = part.get_content_maintype() == "image"
    return picture and _is_in_text(part, shown) and is_ornament(len(data), data)


def _is_in_text(part: Message, shown: frozenset[str]) -> bool:
    """Whether the text shows it; some mail programs call it an attachment all the same."""
    named = "Content-ID" in part or "Content-Location" in part
    inline = named and part.get_content_disposition() != "attachment"
    return inline or str(part.get("Content-ID", "")).strip("<> ") in shown


def _is_dressing(part: Message) -> bool:
    """What only says how a web page looks that a browser saved as a message."""
    return "Content-Location" in part and part.get_content_type().startswith(_DRESSING)


def _warn_of_defects(assembly: Assembly, parts: list[Message]) -> None:
    for part in parts:
        for defect in part.defects:
            cut = isinstance(defect, (CloseBoundaryNotFoundDefect, StartBoundaryNotFoundDefect))
            assembly.warn("mail-incomplete" if cut else "mail-malformed")
