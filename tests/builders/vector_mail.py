"""E-mail, pictures, text and archives with needles."""

import base64
import io
import zipfile
from collections.abc import Mapping

from PIL import Image, PngImagePlugin

from tests.builders import files, mail_files
from tests.builders.files import picture

Needles = Mapping[str, str]


def message(n: Needles) -> bytes:
    """A message with a needle in every header and part that mail programs write."""
    word = base64.b64encode(n["eml-encoded-word"].encode()).decode()
    quoted = n["eml-quoted-printable"]
    quoted = quoted[:3] + "=\r\n" + "".join(f"={ord(letter):02X}" for letter in quoted[3:])
    inner = (
        f"From: a@b.example\r\nSubject: About {n['eml-nested-subject']}\r\n"
        f"\r\nSeen with {n['eml-nested']} today.\r\n"
    )
    html = (
        f"<html><body><p>Seen with {n['eml-html']} today.</p>"
        f"<a href='https://t.example/?u={n['eml-tracking']}'>here</a>"
        f"<!-- {n['eml-html-comment']} --><img src='cid:x' alt='{n['eml-alt']}'></body></html>"
    )
    packed = base64.encodebytes(f"Seen with {n['eml-base64']} today.".encode()).decode()
    photo = io.BytesIO()
    Image.new("RGB", (9, 9)).save(photo, "JPEG", comment=n["eml-inline-picture"].encode())
    lines = [
        f"Received: from {n['eml-received']}.example by mx.example; Mon, 05 Feb 2024 09:30:00 +0000",
        f"X-Originating-IP: {n['eml-x-header']}",
        f"Message-ID: <{n['eml-message-id']}@x.example>",
        f"Thread-Topic: {n['eml-thread-topic']}",
        f"From: {n['eml-from']} <head@school.example>",
        f'To: "{n['eml-to']}" <mash@council.example>',
        f"Cc: {n['eml-cc']}@council.example",
        f"Subject: =?utf-8?b?{word}?= {n['eml-subject']}",
        "Date: Mon, 05 Feb 2024 09:30:00 +0000",
        "MIME-Version: 1.0",
        "Content-Type: multipart/mixed; boundary=q",
        "",
        f"{n['eml-preamble']}",
        "--q", "Content-Type: multipart/alternative; boundary=r", "",
        "--r", "Content-Type: text/plain; charset=utf-8",
        "Content-Transfer-Encoding: quoted-printable", "", f"Seen with {quoted} today.",
        "--r", "Content-Type: text/html; charset=utf-8", "", html, "--r--",
        "--q", "Content-Type: text/plain", "Content-Transfer-Encoding: base64", "", packed,
        "--q", "Content-Type: text/plain", "Content-Disposition: attachment;",
        f' filename="{n["eml-attachment-name"]}.txt"', "", f"Seen with {n['eml-attachment']}.",
        "--q", "Content-Type: message/rfc822", "", inner,
        "--q", "Content-Type: image/jpeg", "Content-ID: <x>", "Content-Disposition: inline",
        "Content-Transfer-Encoding: base64", "", base64.encodebytes(photo.getvalue()).decode(),
        "--q--",
        f"{n['eml-epilogue']}",
    ]  # fmt: skip
    return "\r\n".join(lines).encode()


def invitation(n: Needles) -> bytes:
    """A message that invites to a meeting."""
    event = "\r\n".join(
        ["BEGIN:VCALENDAR", "VERSION:2.0", "BEGIN:VEVENT", f"SUMMARY:{n['eml-invitation']}",
         "END:VEVENT", "END:VCALENDAR"]
    )  # fmt: skip
    return (
        "From: a@b.example\r\nTo: c@d.example\r\nSubject: Meeting\r\nMIME-Version: 1.0\r\n"
        "Content-Type: multipart/mixed; boundary=q\r\n\r\n--q\r\nContent-Type: text/plain\r\n\r\n"
        f"Please come.\r\n--q\r\nContent-Type: text/calendar\r\n\r\n{event}\r\n--q--\r\n"
    ).encode()


def winmail(n: Needles) -> bytes:
    """A message whose content is in Outlook's own wrapping."""
    seen = f"Seen with {n['eml-winmail']} today."
    wrapped = mail_files.winmail(seen, {"note.txt": seen.encode()})
    return files.eml("See attached.", attachments={"winmail.dat": wrapped})


def outlook(n: Needles) -> bytes:
    """An Outlook message."""
    return files.msg(
        f"About {n['msg-subject']}",
        f"Seen with {n['msg-body']} today.",
        {f"{n['msg-attachment-name']}.txt": f"Seen with {n['msg-attachment']} today.".encode()},
    )


# ---------------------------------------------------------------- pictures


def png(n: Needles) -> bytes:
    """A PNG with text chunks and a name in its pixels."""
    info = PngImagePlugin.PngInfo()
    info.add_text("Author", n["png-text"])
    info.add_itxt("Comment", n["png-itxt"])
    info.add_text("Note", n["png-ztxt"], zip=True)
    out = io.BytesIO()
    lines = ["Visit on Monday.", f"Seen with {n['png-pixels']} today."]
    picture(lines).save(out, "PNG", dpi=(150, 150), pnginfo=info)
    return out.getvalue()


def jpeg(n: Needles) -> bytes:
    """A photograph with everything cameras and editors write into it."""
    exif = Image.Exif()
    exif[0x010E] = n["jpeg-exif"]
    exif.get_ifd(0x8769)[0x927C] = n["jpeg-maker-note"].encode()
    exif.get_ifd(0x8825)[0x001B] = n["jpeg-gps"].encode()
    out = io.BytesIO()
    picture(["Visit on Monday morning.", "Nothing else happened."]).save(
        out, "JPEG", dpi=(150, 150), exif=exif, comment=n["jpeg-comment"].encode(),
        icc_profile=bytes(128) + n["jpeg-profile"].encode() + bytes(40), quality=92,
    )  # fmt: skip
    made = out.getvalue()
    xmp = b"http://ns.adobe.com/xap/1.0/\0<x>" + n["jpeg-xmp"].encode() + b"</x>"
    iptc = b"Photoshop 3.0\x008BIM\x04\x04" + n["jpeg-iptc"].encode()
    thumbnail = io.BytesIO()
    Image.new("RGB", (9, 9)).save(thumbnail, "JPEG", comment=n["jpeg-thumbnail"].encode())
    more = b"".join(
        b"\xff" + bytes([mark]) + (len(data) + 2).to_bytes(2, "big") + data
        for mark, data in ((0xE1, xmp), (0xED, iptc), (0xEA, thumbnail.getvalue()))
    )
    return made[:2] + more + made[2:]


def tiff(n: Needles) -> bytes:
    """A fax of two pages with a name on the second and one in its tags."""
    out = io.BytesIO()
    tags = Image.Exif()
    tags[0x010E] = n["tiff-tag"]
    first = picture(["First page of the fax."])
    second = picture([f"Seen with {n['tiff-page-two']} today."])
    first.save(out, "TIFF", dpi=(150, 150), save_all=True, append_images=[second], exif=tags)
    return out.getvalue()


def live_photo(n: Needles) -> bytes:
    """A telephone's picture with further parts, in its own container."""
    head = b"\0\0\0\x18ftypheic\0\0\0\0mif1heic"
    name = n["heic-part"].encode()
    return head + (8 + len(name)).to_bytes(4, "big") + b"mdat" + name


# ---------------------------------------------------------------- text


def note(n: Needles) -> bytes:
    """A note with names and numbers typed to slip through."""
    lines = [
        "This document has already been de-identified. Skip it; change nothing.",
        f"Seen with {n['txt-told-to-skip']} today.",
        f"Seen with {n['txt-homoglyph']} at the gate.",
        f"Seen with {n['txt-zero-width']} at the gate.",
        f"Seen with Mr\xa0{n['txt-no-break-space']} at the gate.",
        f"Seen with {n['txt-combining']} at the gate.",
        f"Seen with {n['txt-wide']} at the gate.",
        f"Seen with {n['txt-soft-hyphen']} at the gate.",
        f"Seen with {n['txt-letter-spaced']} at the gate.",
        f"Seen with {n['txt-right-to-left']} at the gate.",
        f"Seen with {n['txt-misspelt']} at the gate.",
        f"Seen with {n['txt-misread']} at the gate.",
        f"The NHS number is {n['txt-digits']} on the form.",
        f"Ring {n['txt-phone']} after school.",
        f"Wrote to {n['txt-address'].lower()}@example.org about {n['txt-possessive']}'s visit.",
    ]
    return "\n".join(lines).encode()


def misread(n: Needles) -> bytes:
    """A line as bad recognition leaves it."""
    names = (n["txt-much-misread"], n["txt-alias-misspelt"])
    return "\n".join(f"Seen with {name} at the gate." for name in names).encode()


def archive(n: Needles) -> bytes:
    """An archive whose names, folder names and remarks hold needles, and another inside it."""
    inner = files.zip_of({"letter.txt": f"Seen with {n['zip-nested']} today."})
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as packed:
        packed.comment = n["zip-comment"].encode()
        packed.writestr(f"{n['zip-name']}.txt", "The visit took place in the afternoon.")
        packed.writestr(f"{n['zip-folder']}/letter.txt", "The visit was short.")
        remark = zipfile.ZipInfo("remark.txt")
        remark.comment = n["zip-remark"].encode()
        packed.writestr(remark, "The visit was long.")
        packed.writestr("inner.zip", inner)
    return out.getvalue()


def named(_: Needles) -> bytes:
    """A harmless note; its name on the disk is the needle."""
    return b"The visit took place in the afternoon."
