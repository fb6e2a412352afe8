"""Messages whose text is wrapped: in RTF, in a signature, in winmail.dat."""

import base64
import io
import time

import pytest
from PIL import Image

from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.emails.rich_text import html_of
from services.redaction.readers.emails.smime import signed_content
from shared.domain.errors import Invalid
from tests.builders import files
from tests.builders import mail_files as mail
from tests.builders.readings import part_of, rows, texts

pytestmark = pytest.mark.slow

TEXT = mail.entity(b"text/plain; charset=utf-8", "Zoë had a bruise.".encode())
WITH_FILE = mail.mixed(TEXT, mail.entity(b"text/plain; name=notes.txt", b"inside"))
STREAMED = bytes.fromhex("308006092a864886f70d010702a08030800201013100308006092a864886f70d010701")
"""How a signed envelope without lengths begins, up to its content."""
NO_SIGNERS = b"\x31\x00" + bytes(6)
ENVELOPE = b"application/pkcs7-mime; name=smime.p7m"


def test_compressed_rtf_refers_to_the_preloaded_text_and_to_itself():
    """The two examples of MS-OXRTFCP, of which the second refers to what it is writing."""
    first = "2d0000002b0000004c5a4675f1c5c7a703000a007263706731323542320af32068656c090020627705b06c647d0a800fa0"
    second = "1a0000001c0000004c5a4675e2d44b51410004205758595a0d6e7d010eb0"
    assert html_of(bytes.fromhex(first)) == "<p>hello world</p>"
    assert html_of(bytes.fromhex(second)) == f"<p>{'WXYZ' * 5}</p>"


def test_a_body_in_rich_text_keeps_letters_tables_and_what_is_struck_or_hidden(read):
    """Fonts' code pages count, tables of fonts and fields' codes are no text."""
    rtf = (
        rb"{\rtf1\ansi\ansicpg1252{\fonttbl{\f0 Arial;}{\f1\fcharset238 Arial CE;}"
        rb"{\f2\fcharset2{\*\panose 05}Symbol;}}{\*\generator Riched}"
        rb"Zo\'eb and {\f1 \'a3}ukasz Wr\u243\'3fblewski \u-10179?\u-8694? had 50 {\f2 m}g <ok>\par "
        rb"{\field{\*\fldinst HYPERLINK secret}{\fldrslt Seen}} {\strike not} today{\v unseen}\par "
        rb"\trowd\pard\intbl Who\cell\cell Done\cell\row\pard End{\pict 0102}\par}"
    )
    reading = read(mail.rtf_msg(rtf)).reading
    first, second, last = texts(reading, BlockKind.PARAGRAPH)
    assert first == "Zoë and Łukasz Wróblewski \U0001f60a had 50 µg <ok>"
    assert second.startswith("Seen [")
    assert last == "End [picture left out]"
    assert ["Who", "", "Done"] in rows(reading)
    assert part_of(reading, "unseen") == "Hidden text"
    assert set(reading.warnings) == {"crossed-out-text", "hidden-text", "images-left-out"}


def test_html_wrapped_in_rtf_is_read_as_the_html(read):
    """What is there only for RTF readers is not said twice."""
    rtf = (
        rb"{\rtf1\ansi\fromhtml1 {\*\htmltag19 <html>}{\*\htmltag64 <h1>}\htmlrtf {\b\htmlrtf0 Si\'e2n "
        rb"{\*\htmltag84 &amp;}\htmlrtf &\htmlrtf0  Tom\htmlrtf\par}\htmlrtf0{\*\htmltag72 </h1>}}"
    )
    assert texts(read(mail.rtf_msg(rtf)).reading, BlockKind.HEADING) == ["Siân & Tom"]


def test_rtf_beside_plain_text_is_shown_only_where_it_says_more(read):
    """Plain text cannot say that a word is crossed out."""
    for rtf, more in ((rb"{\rtf1 Not seen}", False), (rb"{\rtf1 {\strike Not} seen}", True)):
        data = mail.outlook({0x1000: "Not seen"}, {0x1009: mail.compressed(rtf)})
        assert ("HTML version" in read(data).reading.text) is more


@pytest.mark.parametrize("body", [b"short", bytes(40), mail.compressed(rb"{\rtf1 cut off")])
def test_a_body_that_cannot_be_read_is_said_to_be(read, body):
    """The attachments are still handed out."""
    result = read(mail.outlook({}, {0x1009: body}, mail.attachment("a.txt", b"x")))
    assert "body-not-read" in result.reading.warnings
    assert result.attachments == (("a.txt", b"x"),)


def signed_forms():
    """One signed message with a file, in each form."""
    clear, opaque = (mail.signed(WITH_FILE, opaque=one) for one in (False, True))
    yield mail.HEAD + clear
    yield mail.HEAD + mail.entity(ENVELOPE, opaque)
    yield mail.HEAD + mail.entity(b"application/octet-stream; name=smime.p7m", opaque)
    for kind, data in (("IPM.Note.SMIME.MultipartSigned", clear), ("IPM.Note.SMIME", opaque)):
        yield mail.outlook({0x001A: kind}, {}, mail.attachment("smime.p7m", data))


def test_a_signed_message_is_read_as_what_was_signed(read):
    """The signature is no attachment."""
    for data in signed_forms():
        result = read(data)
        assert texts(result.reading, BlockKind.PARAGRAPH) == ["Zoë had a bruise."]
        assert result.attachments == (("notes.txt", b"inside"),)
        assert result.reading.warnings == ("signature-left-out",)


def test_a_signed_file_is_handed_out_without_its_envelope(read):
    """It keeps the name that it had before."""
    data = files.eml("See.", attachments={"a.pdf.p7m": mail.signed(b"%PDF-1.4 x", opaque=True)})
    assert read(data).attachments == (("a.pdf", b"%PDF-1.4 x"),)


def test_a_long_envelope_in_small_pieces_is_opened_quickly():
    """Joined one by one, the pieces would take minutes."""
    pieces = (b"\x04\x82\x03\xe8" + b"a" * 1000) * 40_000
    started = time.process_time()
    content = signed_content(STREAMED + b"\xa0\x80\x24\x80" + pieces + bytes(6) + NO_SIGNERS)
    assert len(content) == 40_000_000
    assert time.process_time() - started < 15


def test_an_envelope_written_as_a_stream_is_opened():
    """Outlook gives no lengths, and the content in pieces."""
    data = STREAMED + b"\xa0\x80\x24\x80\x04\x03ab\0\x04\x02\0c" + bytes(6) + NO_SIGNERS
    assert signed_content(data) == b"ab\0\0c"
    assert signed_content(data[:-6]) is None


def test_an_encrypted_message_is_refused_as_that(read):
    """Also as an Outlook message, and as the part of another, which is then read without it."""
    sealed = mail.encrypted(TEXT)
    around = read(mail.HEAD + mail.mixed(TEXT, mail.entity(ENVELOPE, sealed)))
    assert "Zoë had a bruise." in around.reading.text
    for data in (
        mail.HEAD + mail.entity(ENVELOPE, sealed),
        mail.outlook({0x001A: "IPM.Note.SMIME"}, {}, mail.attachment("smime.p7m", sealed)),
        around.attachments[0][1],
    ):
        with pytest.raises(Invalid, match="encrypted email") as caught:
            read(data)
        assert caught.value.code == "file-encrypted"


def test_winmail_gives_its_text_its_files_and_the_message_inside(read):
    """Files have their long names."""
    inner = mail.winmail("Forwarded.", {})
    result = read(mail.winmail("Zoë was seen.", {"Visit notes.txt": b"inside"}, inner) + b"\r\n")
    assert ["Subject", "Home visit"] in rows(result.reading)
    assert texts(result.reading, BlockKind.PARAGRAPH) == ["Zoë was seen."]
    assert result.attachments == (("Visit notes.txt", b"inside"), ("attachment", inner))


@pytest.mark.parametrize("cut", [1, 5, 50, 90])
def test_winmail_that_is_cut_off_is_refused(read, cut):
    """Half a file is never handed out."""
    with pytest.raises(Invalid) as caught:
        read(mail.winmail("Seen.", {"a.txt": b"x" * 80})[:-cut])
    assert caught.value.code == "file-winmail"


def test_a_text_part_that_is_no_text_holds_back_only_itself(read):
    """It is handed out, to be refused by itself."""
    junk = bytes(range(32)) * 4
    result = read(mail.HEAD + mail.mixed(TEXT, mail.entity(b"text/plain", junk)))
    assert "Zoë had a bruise." in result.reading.text
    assert result.attachments == (("attachment", junk),)


def test_what_is_pasted_or_only_linked_to_is_not_lost_in_silence(read):
    """A pasted object is no message, and a link is an empty file."""
    pasted = mail.attachment("Chart", None, 6) | {"__substg1.0_3701000D": {"CONTENTS": b"%PDF-1"}}
    result = read(mail.outlook({0x1000: "See."}, {}, pasted, mail.attachment("a.docx", None, 7)))
    assert result.attachments == (("Chart", b"%PDF-1"), ("a.docx", b""))


def test_an_attached_logo_is_left_out_and_a_small_screenshot_is_not(read):
    """A logo is tiny, or has the name that Outlook gave it."""

    def gif(*size):
        out = io.BytesIO()
        Image.new("L", size).save(out, "GIF")
        return out.getvalue()

    held = {"a.gif": gif(120, 40), "image001.gif": gif(400, 90), "chat.gif": gif(400, 90)}
    held["image002.gif"] = gif(900, 1200)
    for data in (files.eml("Hello", attachments=held), files.msg("Visit", "Hello", held)):
        result = read(data)
        assert [name for name, _ in result.attachments] == ["chat.gif", "image002.gif"]
        assert "images-left-out" in result.reading.warnings


@pytest.mark.parametrize("cut", range(4))
def test_a_part_that_is_cut_off_is_never_handed_out_as_its_base64(read, cut):
    """It would pass for text with no name in it, and its recipient could decode it."""
    words = b"Zoe Brannigan had a bruise. " * 4
    encoded = base64.b64encode(words)[: 100 + cut]
    head = b"Content-Type: application/octet-stream\r\nContent-Transfer-Encoding: base64\r\n\r\n"
    [(_name, data)] = read(mail.HEAD + mail.mixed(TEXT, head + encoded + b"\r\n")).attachments
    assert len(data) >= 75
    assert words.startswith(data)
