"""Files behind a password."""

import io
import random
import struct
import subprocess
import zipfile
import zlib
from collections.abc import Mapping
from functools import cache
from pathlib import Path

import pikepdf
import pyzipper
from msoffcrypto.method.ecma376_agile import ECMA376Agile

from tests.builders import files

MARKER = "Quince7Harbour"
PASSWORD = f"{MARKER} £é"
WORDS = "The visit took place."


@cache
def make_pdf(password: str = PASSWORD, revision: int = 6) -> bytes:
    """A page that says WORDS."""
    out, modern = io.BytesIO(), revision > 3
    lock = pikepdf.Encryption(user=password, owner="o", R=revision, aes=modern, metadata=modern)
    pikepdf.open(io.BytesIO(files.pdf_text([[WORDS]]))).save(out, encryption=lock)
    return out.getvalue()


def protect_office(data: bytes, password: str = PASSWORD) -> bytes:
    """A docx, xlsx or pptx as Office encrypts it, with fewer rounds of hashing."""
    package = io.BytesIO(data)
    with zipfile.ZipFile(package, "a") as padded:  # the library miswrites packages under 4 kB
        padded.comment = random.Random(1).randbytes(2500).hex().encode()
    package.seek(0)
    return ECMA376Agile.encrypt(password, package, spin_count=10)


def make_docx(password: str = PASSWORD) -> bytes:
    """A letter that says WORDS."""
    return protect_office(files.docx(files.paragraph(WORDS)), password)


def make_aes_zip(members: Mapping[str, bytes | str], password: str = PASSWORD) -> bytes:
    """An archive as WinZip and 7-Zip encrypt it."""
    out = io.BytesIO()
    with pyzipper.AESZipFile(out, "w", zipfile.ZIP_DEFLATED, encryption=pyzipper.WZ_AES) as archive:
        archive.setpassword(password.encode())
        for name, data in members.items():
            archive.writestr(name, data)
    return out.getvalue()


def make_zipcrypto() -> bytes:
    """WORDS under the old ZIP cipher, with the password in the code page of a British Windows."""
    keys, plain, sealed = [0x12345678, 0x23456789, 0x34567890], WORDS.encode(), bytearray()
    ones, crc = 0xFFFFFFFF, zlib.crc32(plain)

    def update(byte: int) -> None:
        keys[0] = zlib.crc32(bytes([byte]), keys[0] ^ ones) ^ ones
        keys[1] = ((keys[1] + (keys[0] & 255)) * 134775813 + 1) & ones
        keys[2] = zlib.crc32(bytes([keys[1] >> 24]), keys[2] ^ ones) ^ ones

    for byte in PASSWORD.encode("cp850"):
        update(byte)
    for byte in bytes(11) + bytes([crc >> 24]) + plain:
        sealed.append(byte ^ ((keys[2] | 2) * ((keys[2] | 2) ^ 1) >> 8 & 255))
        update(byte)
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        archive.writestr("note.txt", sealed)
    data = bytearray(out.getvalue())
    for flags in (6, data.rindex(b"PK\x01\x02") + 8):
        data[flags] |= 1
        struct.pack_into("<3L", data, flags + 8, crc, len(sealed), len(plain))
    return bytes(data)


def make_old_office(folder: Path) -> tuple[Path, Path]:
    """A doc and an xls that say WORDS, saved by LibreOffice with MARKER as their password."""
    office = ["soffice", "--headless", f"-env:UserInstallation={folder.as_uri()}"]
    subprocess.run([*office, "--terminate_after_init"], check=True, timeout=300)
    doc, xls = folder / "letter.doc", folder / "sheet.xls"
    (folder / "user/basic/Standard/Module1.xba").write_text(f"""<script:module
xmlns:script="http://openoffice.org/2000/script" script:name="Module1" script:language="StarBasic">
Sub Main
Dim how(1) As New com.sun.star.beans.PropertyValue
how(0).Name = "Password" : how(0).Value = "{MARKER}" : how(1).Name = "FilterName"
made = StarDesktop.loadComponentFromURL("private:factory/swriter", "_blank", 0, Array())
made.Text.String = "{WORDS}" : how(1).Value = "MS Word 97"
made.storeToURL("{doc.as_uri()}", how()) : made.close(True)
made = StarDesktop.loadComponentFromURL("private:factory/scalc", "_blank", 0, Array())
made.Sheets(0).getCellByPosition(0, 0).String = "{WORDS}" : how(1).Value = "MS Excel 97"
made.storeToURL("{xls.as_uri()}", how()) : made.close(True)
End Sub
</script:module>""")
    subprocess.run([*office, "macro:///Standard.Module1.Main"], check=True, timeout=120)
    return doc, xls
