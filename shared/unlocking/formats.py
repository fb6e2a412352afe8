"""Recognises and decrypts one password-protected file; runs inside the sandbox only."""
# ruff: noqa: PLC0415 - the libraries are slow to load, and few files need them

import io
import zipfile
import zlib
from collections.abc import Iterator, Sequence
from contextlib import suppress
from types import SimpleNamespace
from typing import Any

from shared.domain.file_types.filetypes import identify
from shared.domain.file_types.office_files import fault_of, has_password_record
from shared.domain.file_types.ziptable import bomb_reason, read_table
from shared.ports.program import MemorySource, ProgramRefusal, ProgramSource
from shared.unlocking.client import MAX_BYTES

_BUILT_IN_KEYS = ("VelvetSweatshop", "/01Hannes Ruescher/01")
"""Excel and PowerPoint encrypt read-only files with these, and open them without asking."""
_ZIP_ENCODINGS = ("utf-8", "cp850", "cp1252")
"""A ZIP file does not say how the pound sign in its password was encoded."""


def is_protected(source: ProgramSource, file_type: str) -> bool:
    """Whether the file must be decrypted to be read. Raises what a parser raises on damage."""
    if file_type == "zip":
        return any(entry.encrypted for entry in read_table(source.size, source.read_at))
    if file_type == "pdf":
        data = source.read_at(0, source.size)
        return b"/Encrypt" in data and _open_pdf(data, [""]) is None
    if file_type == "xls":  # LibreOffice knows Excel's built-in key
        return has_password_record(source.file()) and not _open_office(source, _BUILT_IN_KEYS)
    if file_type in {"doc", "ppt"}:
        return fault_of(file_type, source.size, source.read_at, source.file()) == "file-encrypted"
    return file_type == "encrypted-office"


def decrypt_file(source: ProgramSource, passwords: Sequence[str]) -> bytes | None:
    """The protected file without its protection, or None if no password fits.

    Raises ProgramRefusal: ``file-encrypted`` for an encryption that is damaged or not supported.
    """
    file_type = identify(source.size, source.read_at)
    decrypt = {"pdf": _decrypt_pdf, "zip": _decrypt_zip}.get(file_type, _decrypt_office)
    # A password that was copied from an email often brings a space along.
    tried = dict.fromkeys(form for one in passwords for form in (one, one.strip()) if form)
    try:
        return decrypt(source, list(tried))
    except ProgramRefusal, MemoryError:
        raise
    except Exception as error:  # parsers raise anything on damaged input
        raise ProgramRefusal("file-encrypted") from error


def apply_built_in_key(source: ProgramSource, file_type: str) -> ProgramSource:
    """The decrypted file if Office would open it without asking, else ``source`` itself."""
    office = file_type in {"encrypted-office", "ppt"} and source.size <= MAX_BYTES
    data = decrypt_file(source, ()) if office and is_protected(source, file_type) else None
    return MemorySource(data) if data else source


def _open_pdf(data: bytes, passwords: Sequence[str]) -> Any:
    import pikepdf

    for password in passwords:
        for encoded in _encode_password(password, ("utf-8", "pdfdoc")):
            with suppress(pikepdf.PasswordError):
                return pikepdf.open(io.BytesIO(data), password=encoded)
    return None


def _decrypt_pdf(source: ProgramSource, passwords: Sequence[str]) -> bytes | None:
    document = _open_pdf(source.read_at(0, source.size), passwords)
    if document is None:
        return None
    out = io.BytesIO()
    document.save(out, compress_streams=False, fix_metadata_version=False)
    return out.getvalue()


def _open_office(source: ProgramSource, passwords: Sequence[str]) -> Any:
    from msoffcrypto import OfficeFile
    from msoffcrypto.exceptions import InvalidKeyError

    document = OfficeFile(source.file())
    options = {"verify_password": True} if document.format == "ooxml" else {}
    for password in passwords:
        with suppress(InvalidKeyError):
            document.load_key(password=password, **options)
            return document
    return None


def _decrypt_office(source: ProgramSource, passwords: Sequence[str]) -> bytes | None:
    from msoffcrypto.format import doc97, ppt97, xls97

    for module in (doc97, ppt97, xls97):  # the sandbox has no disk for their temporary files
        module.tempfile = SimpleNamespace(TemporaryFile=io.BytesIO)
    document = _open_office(source, [*passwords, *_BUILT_IN_KEYS])
    if document is None:
        return None
    out = io.BytesIO()
    document.decrypt(out)
    return out.getvalue()


def _decrypt_zip(source: ProgramSource, passwords: Sequence[str]) -> bytes | None:
    import pyzipper

    entries = read_table(source.size, source.read_at)
    if bomb_reason(entries):
        raise ProgramRefusal("file-bomb")
    if sum(entry.unpacked for entry in entries) > MAX_BYTES:
        raise ProgramRefusal("file-too-large")
    keys = [key for one in passwords for key in _encode_password(one, _ZIP_ENCODINGS)]
    out = io.BytesIO()
    with pyzipper.AESZipFile(source.file()) as archive, zipfile.ZipFile(out, "w") as copy:
        for member in archive.infolist():
            data = _decrypt_member(archive, member, keys)
            if data is None:
                return None
            method = zipfile.ZIP_DEFLATED if member.compress_type else zipfile.ZIP_STORED
            copy.writestr(zipfile.ZipInfo(member.filename), data, method, compresslevel=1)
    return out.getvalue()


def _decrypt_member(archive: Any, member: Any, keys: Sequence[bytes]) -> bytes | None:
    from pyzipper import BadZipFile

    for key in keys:
        try:
            return bytes(archive.read(member, key))
        except NotImplementedError:  # a RuntimeError, but not a wrong password
            raise
        except RuntimeError, BadZipFile, zlib.error:
            continue  # one wrong password in 256 passes ZipCrypto's check, and then looks damaged
    return None


def _encode_password(password: str, encodings: Sequence[str]) -> Iterator[bytes]:
    for encoding in encodings[: 1 if password.isascii() else None]:
        with suppress(UnicodeEncodeError):
            yield password.encode(encoding)
