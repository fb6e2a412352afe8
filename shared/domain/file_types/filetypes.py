"""What a file really is, told from its bytes and never from its name.

Pure: reads a few places through ``read_at`` and answers a type. The types Lockgate reads are in
``READABLE``; the others exist so that a refusal can say what the file is.
"""

import re
import struct
from codecs import BOM_UTF8, BOM_UTF16_BE, BOM_UTF16_LE
from collections.abc import Collection

from shared.domain.file_types.delimited import delimiter_of
from shared.domain.file_types.tab_stops import is_typed_to_stops
from shared.domain.file_types.ziptable import BadZip, ReadAt, read_table

CONVERTED = frozenset(("doc", "rtf", "odt", "xls", "xlsb", "ods", "ppt", "odp"))
"""Read once LibreOffice has made docx, xlsx or pptx of them."""
PICTURES = frozenset(("png", "jpeg", "tiff", "gif", "webp", "heic"))
_DOCUMENTS = ("pdf", "docx", "xlsx", "pptx", "csv", "eml", "msg", "winmail", "txt", "html", "zip")
READABLE = frozenset((*_DOCUMENTS, *PICTURES, *CONVERTED))

_HEAD = 16 << 10
_SAMPLE = 64 << 10

_MAGIC: tuple[tuple[bytes, str], ...] = (
    (b"%PDF-", "pdf"),
    (b"\x89PNG\r\n\x1a\n", "png"),
    (b"\xff\xd8\xff", "jpeg"),
    (b"II*\x00", "tiff"),
    (b"MM\x00*", "tiff"),
    (b"II+\x00", "tiff"),
    (b"MM\x00+", "tiff"),
    (b"GIF87a", "gif"),
    (b"GIF89a", "gif"),
    (b"{\\rtf", "rtf"),
    (b"\x78\x9f\x3e\x22", "winmail"),
    (b"\x76\xe8\x04\x60\xc4\x11\xe3\x86", "rpmsg"),
    (b"7z\xbc\xaf\x27\x1c", "7z"),
    (b"Rar!\x1a\x07", "rar"),
    (b"\x1f\x8b", "gzip"),
    (b"\xfd7zXZ\x00", "xz"),
    (b"!BDN", "pst"),
    (b"%!PS", "postscript"),
    (b"\x7fELF", "executable"),
    (b"\xca\xfe\xba\xbe", "executable"),
    (b"\xfe\xed\xfa", "executable"),
    (b"\xce\xfa\xed\xfe", "executable"),
    (b"\xcf\xfa\xed\xfe", "executable"),
    (b"\x00asm", "executable"),
    (b"#!", "executable"),
    (b"L\x00\x00\x00\x01\x14\x02\x00", "executable"),
)
_LETTERS: tuple[tuple[bytes, str], ...] = (
    (b"BM", "bmp"),
    (b"BZh", "bzip2"),
    (b"MSCF", "cabinet"),
    (b"ITSF", "executable"),
)
"""Marks that a text may begin with as well ("BMI 17"): they count only for what is not text."""
_HEIF_BRANDS = frozenset((b"heic", b"heix", b"heim", b"heis", b"hevc", b"mif1", b"msf1"))
_OTHER_PICTURE_BRANDS = frozenset((b"avif", b"avis", b"crx "))
_AUDIO = re.compile(
    rb"OggS\x00|ID3[\x02-\x04]|fLaC[\x00\x80]|\x02?#!(?:AMR|SILK)|caff\x00|\.snd\x00"
    rb"|(?:RIFF|RF64)....WAVE|FORM....AIF[FC]"
    rb"|[\x02\x03]ds[s2]"  # dictation machines
    rb"|\xff[\xe2\xe3\xf0-\xf5\xf8-\xfd]",  # MPEG and AAC frames, but no byte order mark
    re.DOTALL,
)
_VIDEO = re.compile(
    rb"RIFF....AVI |FLV\x01|\x00\x00\x01[\xb3\xba]|\x00...(?:moov|mdat|wide)"
    rb"|\x1a\x45\xdf\xa3|\x30\x26\xb2\x75"  # Matroska and WebM, Windows Media
    rb"|(?:....)?G\x40[\x00\x11].{185}(?:....)?G",  # transport streams, as camcorders write
    re.DOTALL,
)
_OPENDOCUMENT = re.compile(
    rb"application/vnd\.oasis\.opendocument\.(text|spreadsheet|presentation)"
)
_OPENDOCUMENT_TYPES = {b"text": "odt", b"spreadsheet": "ods", b"presentation": "odp"}
_CFB = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
_DOS_HEADER = 0x40
_ZIP = (b"PK\x03\x04", b"PK\x05\x06", b"PK\x07\x08")

_UTF16_MARKS = (BOM_UTF16_LE, BOM_UTF16_BE)
_MAIL_HEADER = re.compile(
    r"(?:from|to|cc|bcc|subject|date|received|return-path|message-id|mime-version|delivered-to|"
    r"reply-to|sender|content-type|x-[a-z0-9-]+|dkim-signature|arc-[a-z-]+|thread-topic|"
    r"authentication-results|content-transfer-encoding|importance|in-reply-to|references):",
    re.IGNORECASE,
)
_ANY_HEADER = re.compile(r"[!-9;-~]+:(?:[ \t]|$)")
_HTML = re.compile(
    r"\A\s*(?:<!--.*?-->\s*|<\?xml[^>]*>\s*)*<(?:!doctype\s+html|html|head|body)\b",
    re.IGNORECASE | re.DOTALL,
)
_ELEMENT = (
    "a|article|b|blockquote|br|center|div|font|form|h[1-6]|header|i|img|li|link|main|meta|ol|p|pre|"
    "section|span|strong|style|table|td|title|tr|ul"
)
# Part of a page, as systems export a note or a table. "<Li> hello" in a chat log closes nothing.
_HTML_FRAGMENT = re.compile(
    rf"\A\s*+(?><!--.*?-->\s*)*+<(?:{_ELEMENT})[\s/>].*?</(?:{_ELEMENT})\s*>",
    re.IGNORECASE | re.DOTALL,
)
_SVG = re.compile(
    r"\A\s*(?:<\?xml[^>]*>|<!--.*?-->|<!doctype[^>]*>|\s)*<svg\b", re.IGNORECASE | re.DOTALL
)
_OFFICE_XML = re.compile(
    r"\A(?>\s+|<\?.*?\?>|<!--.*?-->)*+<(?:\w+:)?(?:Workbook|wordDocument|package|document)\s[^<>]*"
    r"(?:urn:schemas-microsoft-com:office:spreadsheet|/word/2003/wordml|/2006/xmlPackage"
    r"|:opendocument:xmlns:office:)",
    re.DOTALL,
)
"""A workbook or a document as one XML file. As text it is markup, with all that it hides."""
CARD = re.compile(r"\s*BEGIN:V(?:CALENDAR|CARD)\b", re.IGNORECASE)
"""How a calendar or a file of contacts begins."""
_SCRIPT = re.compile(r"\A\s*(?:@echo\s+off|<\?php|<%@|<script\b|<job\b|<hta:)", re.IGNORECASE)
_CONTROL = frozenset(range(32)) - {7, 8, 9, 10, 12, 13, 27}
_MAX_CONTROL_SHARE = 0.002
_MAX_ODD_SHARE = 0.1
_MAX_PADDING = 4096  # a disk's block: more NULs than fill one stand where something was lost
_LINES_JUDGED = 100


def identify(size: int, read_at: ReadAt, hint: str = "") -> str:
    """The file's type: one of ``READABLE``, another name, ``empty`` or ``unknown``.

    ``hint`` ("csv" or "txt") only decides where nothing inside says what a text is.
    """
    head = read_at(0, min(_HEAD, size))
    if not head.strip(b"\x00 \t\r\n"):
        return "empty" if size <= _HEAD else "unknown"
    if head.startswith(_ZIP):
        return _zip_type(size, read_at)
    if head.startswith(_CFB):
        return _compound_kind(size, read_at)
    if _is_windows_program(head, size, read_at):
        return "executable"
    sample = read_at(0, min(_SAMPLE, size))
    return _by_magic(head) or _text_type(sample, hint) or _by_letters(head) or "unknown"


def _by_magic(head: bytes) -> str:
    if _AUDIO.match(head):  # first, because AMR begins as a script does
        return "audio"
    for magic, name in _MAGIC:
        if head.startswith(magic):
            return name
    if head[4:8] == b"ftyp" and head[8:12] not in _OTHER_PICTURE_BRANDS:
        return "heic" if head[8:12] in _HEIF_BRANDS else "video"
    if _VIDEO.match(head):
        return "video"
    return "webp" if head[:4] == b"RIFF" and head[8:12] == b"WEBP" else ""


def _by_letters(head: bytes) -> str:
    return next((name for mark, name in _LETTERS if head.startswith(mark)), _late_pdf(head))


def _late_pdf(head: bytes) -> str:
    """PDF readers take a header anywhere in the first kilobyte, so this is one as well."""
    return "pdf" if b"%PDF-" in head[:1024] else ""


def _is_windows_program(head: bytes, size: int, read_at: ReadAt) -> bool:
    if not head.startswith(b"MZ") or len(head) < _DOS_HEADER:
        return False
    (place,) = struct.unpack_from("<L", head, _DOS_HEADER - 4)
    return place + 4 <= size and read_at(place, 2) in {b"PE", b"NE", b"LE", b"LX"}


def _zip_type(size: int, read_at: ReadAt) -> str:
    try:
        names = {entry.untrusted_name for entry in read_table(size, read_at)}
    except BadZip:
        return "zip"
    kind = office_type(names)
    if kind != "opendocument":
        return kind
    told = _OPENDOCUMENT.search(read_at(0, 256))  # the first member, by the standard, not packed
    if told:
        return _OPENDOCUMENT_TYPES[told[1]]
    return "odt" if "content.xml" in names else kind  # packed anew; LibreOffice will tell


def office_type(names: Collection[str]) -> str:
    """Which office format a ZIP with these entry names is, or plain ``zip``."""
    lowered = {name.replace("\\", "/").lower() for name in names}
    if "[content_types].xml" in lowered and "_rels/.rels" in lowered:
        if "xl/workbook.bin" in lowered:
            return "xlsb"
        for folder, name in (("word/", "docx"), ("xl/", "xlsx"), ("ppt/", "pptx")):
            if any(entry.startswith(folder) for entry in lowered):
                return name
        return "ooxml"
    if "mimetype" in lowered and "meta-inf/manifest.xml" in lowered:
        return "opendocument"
    if "meta-inf/manifest.mf" in lowered or "androidmanifest.xml" in lowered:
        return "executable"
    return "zip"


def _compound_kind(size: int, read_at: ReadAt) -> str:
    """By the streams at the top: a letter with a message embedded in it is still a letter."""
    entries = _cfb_entries(size, read_at)
    top: dict[int, str] = {}
    waiting = [int.from_bytes(root[76:80], "little") for root in entries[:1]]
    while waiting:
        if (at := waiting.pop()) < len(entries) and at not in top:
            top[at] = _cfb_name(entries[at], 0)
            waiting += struct.unpack_from("<2L", entries[at], 68)
    kind = _compound_type(top.values())
    return _compound_type(cfb_names(size, read_at)) if kind == "compound" else kind


def _compound_type(names: Collection[str]) -> str:
    lowered = {name.lower() for name in names}
    if "encryptedpackage" in lowered:
        return "encrypted-office"
    if "__properties_version1.0" in lowered:
        return "msg"
    for stream, kind in (
        ("worddocument", "doc"),
        ("workbook", "xls"),
        ("book", "xls"),
        ("powerpoint document", "ppt"),
    ):
        if stream in lowered:
            return kind
    return "compound"


def cfb_names(size: int, read_at: ReadAt, most: int = 4096) -> tuple[str, ...]:
    """Names of the first ``most`` directory entries of an OLE compound file; empty if unsound."""
    return tuple(filter(None, (_cfb_name(one, 0) for one in _cfb_entries(size, read_at, most))))


def _cfb_entries(size: int, read_at: ReadAt, most: int = 4096) -> list[bytes]:
    header = read_at(0, 512)
    if len(header) < 512 or not header.startswith(_CFB):  # noqa: PLR2004 - header size
        return []
    shift, first = struct.unpack_from("<H", header, 30)[0], struct.unpack_from("<L", header, 48)[0]
    if shift not in {9, 12}:
        return []
    sector = 1 << shift
    fat = struct.unpack_from("<109L", header, 76)
    more = int.from_bytes(header[68:72], "little")  # the table's further sectors, beyond 7 MB
    while len(fat) * sector // 4 * sector < size and (more + 2) * sector <= size:
        *further, more = struct.unpack(f"<{sector // 4}L", read_at((more + 1) * sector, sector))
        fat += tuple(further)
    entries: list[bytes] = []
    seen: set[int] = set()
    while first < 0xFFFFFFFA and first not in seen and len(entries) < most:  # noqa: PLR2004 - end
        seen.add(first)
        block = read_at((first + 1) * sector, sector)
        entries += [block[at : at + 128] for at in range(0, len(block) - 127, 128)]
        first = _next_sector(first, fat, sector, size, read_at)
    return entries


def _next_sector(
    current: int, fat: tuple[int, ...], sector: int, size: int, read_at: ReadAt
) -> int:
    index, entry = divmod(current, sector // 4)
    if index >= len(fat) or (fat[index] + 1) * sector + sector > size:
        return 0xFFFFFFFE
    raw = read_at((fat[index] + 1) * sector + 4 * entry, 4)
    return int.from_bytes(raw, "little") if len(raw) == 4 else 0xFFFFFFFE  # noqa: PLR2004


def _cfb_name(block: bytes, at: int) -> str:
    length = int.from_bytes(block[at + 64 : at + 66], "little")
    if block[at + 66] == 0 or not 2 <= length <= 64:  # noqa: PLR2004 - UTF-16 with its zero
        return ""
    return block[at : at + length - 2].decode("utf-16-le", "replace")


def is_text(sample: bytes) -> bool:
    """Return whether the bytes are text: they have a byte order mark, or hardly a control byte."""
    if sample.startswith((BOM_UTF8, *_UTF16_MARKS)):
        return True
    unpadded = sample.rstrip(b"\0")
    if unpadded and len(sample) - len(unpadded) <= _MAX_PADDING:
        sample = unpadded
    control = sum(sample.count(bytes([byte])) for byte in _CONTROL)
    return control <= _MAX_CONTROL_SHARE * len(sample) or _has_only_stray_nuls(sample, control)


def _has_only_stray_nuls(sample: bytes, control_count: int) -> bool:
    """Return whether this is text but for NULs, which exports write for empty values and at ends.

    A binary file has other control bytes, runs of NULs, or many bytes that are not UTF-8.
    """
    nul_count = sample.count(0)
    if nul_count < control_count or b"\0\0\0" in sample:
        return False
    odd_count = nul_count + sample.decode("utf-8", "replace").count("\ufffd")
    return odd_count <= _MAX_ODD_SHARE * len(sample)


def read_markup(head: bytes) -> str:
    """Return a text's beginning well enough to find tags, headers and delimiters, but not names.

    Those are ASCII in every encoding. So this never fails, although a head may end inside a letter,
    and an email or a web page may be in any encoding that it declares.
    """
    encoding = "utf-16" if head.startswith(_UTF16_MARKS) else "utf-8"
    return head.decode(encoding, "replace").lstrip("\ufeff").replace("\0", "")


def _text_type(sample: bytes, hint: str) -> str:
    if not is_text(sample):
        return ""
    text = read_markup(sample)
    by_opening = (
        (_SCRIPT, "executable"),
        (_HTML, "html"),
        (_SVG, "svg"),
        (_OFFICE_XML, "office-xml"),
        (CARD, "txt"),  # its semicolons and commas part no cells
    )
    for pattern, kind in by_opening:
        if pattern.match(text):
            return kind
    if _is_mail(text):
        return "eml"
    if hint in {"csv", "txt"}:
        return hint
    if _HTML_FRAGMENT.match(text):
        return "html"
    return _table_or_text(text)


def _table_or_text(text: str) -> str:
    delimiter = csv_delimiter(text, records=2)
    if delimiter == "\t" and is_typed_to_stops(text.splitlines()[:_LINES_JUDGED]):
        return "txt"  # read as records, its words would stand under other headings
    return "csv" if delimiter else "txt"


def _is_mail(text: str) -> bool:
    """Whether the text opens with at least two well-known mail headers and nothing else."""
    known = 0
    for line in text.lstrip("\r\n").splitlines()[:200]:
        if not line.strip():
            break
        if line[0] in " \t" or (known == 0 and line.startswith("From ")):
            continue
        if not _ANY_HEADER.match(line):
            return False
        known += bool(_MAIL_HEADER.match(line))
    return known >= 2  # noqa: PLR2004 - one could be chance ("To: do list")


def csv_delimiter(text: str, records: int = 3) -> str:
    """The delimiter of delimited text of so many records or more, or empty."""
    return delimiter_of(text, records)
