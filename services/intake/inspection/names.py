"""What a file's name claims, against what its content is. Pure; names are untrusted."""

_BY_EXTENSION = {
    "pdf": "pdf",
    "docx": "docx",
    "docm": "docx",
    "xlsx": "xlsx",
    "xlsm": "xlsx",
    "pptx": "pptx",
    "pptm": "pptx",
    "csv": "text",
    "tsv": "text",
    "txt": "text",
    "text": "text",
    "log": "text",
    "md": "text",
    "eml": "text",
    "htm": "text",
    "html": "text",
    "msg": "msg",
    "png": "png",
    "jpg": "jpeg",
    "jpeg": "jpeg",
    "jpe": "jpeg",
    "tif": "tiff",
    "tiff": "tiff",
    "zip": "zip",
}
_LOOSE = {
    **{kind: kind for kind in ("doc", "rtf", "odt", "xls", "xlsb", "ods", "ppt", "odp")},
    **{kind: kind for kind in ("gif", "webp", "heic")},
    "dat": "winmail",
    "tnef": "winmail",
    "heif": "heic",
    "pps": "ppt",
    "ppsx": "pptx",
}
"""Endings that say little: case systems export RTF as .doc, and HTML or CSV as .xls."""
WITH_MACROS = frozenset(("docm", "xlsm", "pptm"))
"""Endings that admit to macros. The text is read; nothing here can run a macro."""
_TEXT_TYPES = frozenset(("csv", "txt", "html", "eml"))

DANGEROUS = frozenset(
    ("app", "bat", "chm", "cmd", "com", "cpl", "dll", "dotm", "exe", "gadget", "hta", "inf",
     "jar", "js", "jse", "lnk", "msc", "msi", "msp", "pif", "potm", "ppsm", "ps1", "psm1",
     "py", "reg", "scf", "scr", "sct", "sh", "url", "vb", "vbe", "vbs", "wsc", "wsf", "wsh", "xlam",
     "xltm")
)  # fmt: skip
"""Endings a computer runs, or opens with macros."""


def extension(untrusted_name: str) -> str:
    """The lower-case ending of a name, or empty; trailing dots and spaces do not hide it."""
    base = untrusted_name.replace("\\", "/").rsplit("/", 1)[-1].rstrip(". \u00a0\u202e")
    stem, dot, ending = base.rpartition(".")
    return ending.casefold() if dot and stem else ""


def known_ending(untrusted_name: str) -> str:
    """The ending of a name if it is one of those listed here, else empty: never a person's name."""
    ending = extension(untrusted_name)
    return ending if ending in {*_BY_EXTENSION, *_LOOSE, *DANGEROUS} else ""


def name_finding(ending: str, file_type: str) -> str:
    """A finding about a known ending, or empty when it and the content agree."""
    if ending in DANGEROUS:
        return "file-executable"
    claimed = _BY_EXTENSION.get(ending)
    if claimed is None:
        return "" if _LOOSE.get(ending) == file_type else "extension-unknown"
    found = "text" if file_type in _TEXT_TYPES else file_type
    return "" if claimed == found else "file-mislabelled"


def is_unsafe_path(untrusted_name: str) -> bool:
    """Whether an archive member's name leaves its folder or cannot be a name at all."""
    path = untrusted_name.replace("\\", "/")
    parts = path.split("/")
    drive = len(parts[0]) == 2 and parts[0][1] == ":"  # noqa: PLR2004 - "C:"
    long = any(len(part.encode("utf-8", "replace")) > 255 for part in parts)  # noqa: PLR2004
    control = any(ord(char) < 32 or char in "\u202e\u202d\u2066\u2067" for char in path)  # noqa: PLR2004
    return path.startswith("/") or ".." in parts or drive or long or control or not path
