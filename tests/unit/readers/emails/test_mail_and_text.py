"""Reading e-mail, Outlook, HTML, CSV, text, pictures and archives."""

import io
import re
import struct
from dataclasses import replace
from email.message import EmailMessage

import pytest

from services.redaction.domain.reading.model import BlockKind, EditionKind, PageSource
from services.redaction.readers.host import client
from services.redaction.readers.host.client import read_document, render_pages
from services.redaction.readers.text.plain import decode_declared
from shared.domain.errors import Invalid
from shared.ports.source import BytesSource
from tests.builders import files
from tests.builders.readings import part_of, rows, texts

pytestmark = pytest.mark.slow


def test_eml_headers_text_and_attachments(read):
    """Headers are rows, the text follows, and every attached file comes out whole."""
    data = files.eml("He was absent.\n\nAgain today.", attachments={"report.pdf": b"%PDF-1.4 x"})
    result = read(data)
    assert rows(result.reading)[0] == ["From", "Ann Headteacher <head@school.example>"]
    assert ["Subject", "Referral"] in rows(result.reading)
    assert texts(result.reading, BlockKind.PARAGRAPH) == ["He was absent.", "Again today."]
    assert part_of(result.reading, "report.pdf") == "Attachment names"
    assert result.attachments == (("report.pdf", b"%PDF-1.4 x"),)


def test_eml_html_that_says_more_is_read_as_well(read):
    """What only the HTML version says cannot hide behind the plain one."""
    result = read(files.eml("Plain words.", html="<p>Plain words.</p><p>Secret Zebulon</p>"))
    assert part_of(result.reading, "Zebulon") == "HTML version"
    assert "html-version-differs" in result.reading.warnings


def test_eml_html_that_says_the_same_is_not_repeated(read):
    """An HTML version that adds no word is left out."""
    result = read(files.eml("Plain words.", html="<p>Plain <b>words</b>.</p>"))
    assert result.reading.text.count("Plain") == 1


def test_eml_quoted_lines_are_quotations_without_their_marks(read):
    """A name or number goes on in the next line of a reply, whatever mark stands between."""
    text = "Hi\n\n> Amelia\n> Okafor, 943 476\n> 5919\n>\n> > And before?\nBye"
    reading = read(files.eml(text)).reading
    told = [(reading.text[b.start : b.end], b.level) for b in reading.blocks if not b.cells]
    quoted = "Amelia\nOkafor, 943 476\n5919"
    assert told == [("Hi", 0), (quoted, 1), ("And before?", 2), ("Bye", 0)]


def test_eml_attached_message_is_an_attachment(read):
    """A forwarded message is handed out as a file that reads as e-mail itself."""
    result = read(files.eml("See below.", inner=b"Inner Zebulon text"))
    ((name, data),) = result.attachments
    assert name == "message.eml"
    assert "Inner Zebulon text" in read(data).reading.text


def test_eml_encoded_subject_is_decoded(read):
    """A subject outside ASCII reads as written, not as transported."""
    result = read(files.eml("x", subject="Zoë Müller – urgent"))
    assert ["Subject", "Zoë Müller – urgent"] in rows(result.reading)


@pytest.mark.parametrize(
    "subject",
    [
        b"=?utf-8?B?QW1lbGlhIFNpw6Ju?=",
        b"=?utf-8?B?QW1lbGlhIFNpww==?= =?utf-8?B?om4=?=",  # cut within a letter
        b"=?us-ascii?Q?Amelia_Si=E2n?=",
        b"=?utf-8?Q?Amelia_Si=E2n?=",
        b"=?nobody-knows?Q?Amelia_Si=C3=A2n?=",
        b"Amelia =?utf-8?B?U2nDom4=?=",
        "Amelia Siân".encode(),
        "Amelia Siân".encode("cp1252"),
    ],
)
def test_eml_subject_reads_as_meant_however_it_is_encoded(read, subject):
    """Wrong names of encodings and damaged words hide no name in a code."""
    data = b"From: a@b.example\r\nTo: c@d.example\r\nSubject: " + subject + b"\r\n\r\nText\r\n"
    assert ["Subject", "Amelia Siân"] in rows(read(data).reading)


@pytest.mark.parametrize("declared", ["us-ascii", "iso-8859-1", "utf-8", "x-odd"])
@pytest.mark.parametrize("truly", ["utf-8", "cp1252"])
def test_text_is_read_in_the_encoding_it_is_in(read, declared, truly):
    """Quotes, dashes and accents survive under a name that programs give by default, or none knows."""
    text = "Siân O’Neill – born 12/03/2015–seen"
    head = f"From: a@b.example\nTo: c@d.example\nContent-Type: text/plain; charset={declared}\n\n"
    assert text in read(head.encode() + text.encode(truly)).reading.text
    page = f"<!doctype html><meta charset={declared}><p>"
    assert text in read(page.encode() + text.encode(truly)).reading.text


@pytest.mark.parametrize("name", ["ZOË’S", "RENÉ’S", "Weiß’s", "ZOË\u00a0AND"])
def test_a_letter_and_the_mark_after_it_are_not_taken_for_one(read, name):
    """In Windows-1252 the two together look like a rare letter of UTF-8."""
    head = b"From: a@b.example\nTo: c@d.example\nContent-Type: text/plain; charset=windows-1252\n\n"
    assert name in read(head + name.encode("cp1252")).reading.text
    assert name in read(f"Siân and {name}".encode("cp1252")).reading.text


def test_a_damaged_header_holds_back_no_message(read):
    """What cannot be made sense of is shown as it is."""
    data = b"From: a@b.example\nTo: c@d.example\nSubject: =?x-odd?Q?a=01b?=\n\nAmelia was seen\n"
    assert "Amelia was seen" in read(data).reading.text


@pytest.mark.parametrize(
    ("declared", "text"),
    [("windows-1252", "Siân O’Neill"), ("iso-8859-2", "Łukasz Wałęsa"), ("cp1256", "محمد")],
)
def test_a_declared_encoding_is_believed(read, declared, text):
    """It need not be one of the three that a plain text can have."""
    head = f"From: a@b.example\nTo: c@d.example\nContent-Type: text/plain; charset={declared}\n\n"
    assert text in read(head.encode() + text.encode(declared)).reading.text
    page = f"<!doctype html><meta charset={declared}><p>"
    assert text in read(page.encode() + text.encode(declared)).reading.text


def test_a_short_note_of_windows_is_read(read):
    """Its last byte could also be the beginning of a letter of UTF-8."""
    assert read("Seen with Zoë".encode("cp1252")).reading.text == "Seen with Zoë"


SMIME = b"From: a@b\r\nTo: c@d\r\nContent-Type: application/pkcs7-mime; smime-type=%s; name=x.p7m\r\n\r\nx"


def test_eml_sealed_envelopes(read):
    """An encrypted message is refused; a damaged envelope is handed out and said to be unread."""
    with pytest.raises(Invalid) as caught:
        read(SMIME % b"enveloped-data")
    assert caught.value.code == "file-encrypted"
    result = read(SMIME % b"signed-data")
    assert result.attachments[0][0] == "x.p7m"
    assert "body-not-read" in result.reading.warnings


def test_eml_page_saved_by_a_browser_is_its_text(read):
    """Style sheets and small pictures of the page are no files of their own."""
    lines = [
        "From: <Saved by Blink>", "Subject: Record", "MIME-Version: 1.0",
        "Content-Type: multipart/related; boundary=q", "",
        "--q", "Content-Type: text/html", "Content-Location: https://r.example/1", "",
        "<p>Amelia was absent.</p>",
        "--q", "Content-Type: text/css", "Content-Location: cid:css-1@mhtml.blink", "", "p { }",
        "--q", "Content-Type: image/svg+xml", "Content-Location: https://r.example/2", "", "<svg/>",
        "--q--", "",
    ]  # fmt: skip
    result = read("\r\n".join(lines).encode())
    assert texts(result.reading, BlockKind.PARAGRAPH) == ["Amelia was absent."]
    assert result.attachments == ()


def test_eml_mailbox_hands_out_its_messages(read):
    """A file of several messages loses none: each is a file of its own."""
    text = "From the start.\r\nFrom Amelia: nothing."
    box = b"".join(b"From - Tue Mar 05 10:00:00 2024\n" + files.eml(text) for _ in range(3))
    result = read(box)
    assert result.reading.text == ""
    assert [texts(read(data).reading)[-1] for _, data in result.attachments] == [
        "From the start.\nFrom Amelia: nothing."
    ] * 3


@pytest.mark.parametrize(
    ("first", "count"),
    [
        ("From a@b.example Tue Mar 05 10:00:00 2024 GMT", 2),
        ("From - 2024", 2),
        ("From - 10:00", 200),
    ],
)
def test_eml_mailbox_of_another_kind_keeps_every_message(read, first, count):
    """Whatever parts its messages, and however many there are, nothing is dropped."""
    said = [f"{first}\nTo: a@b.example\n\nNumber {at} said.\n\n" for at in range(count)]
    result = read("".join(said).encode())
    texts_ = [result.reading.text, *(read(data).reading.text for _, data in result.attachments)]
    assert all(f"Number {at} said." in " ".join(texts_) for at in range(count))


def test_eml_line_that_begins_like_a_mailbox_stays(read):
    """People write "From Amy" too."""
    body = "Hello\n\nFrom Amy Jones 12 March 2024\nTo: Bob Smith"
    result = read(f"From - Tue Mar 05 10:00:00 2024\nTo: a@b.example\n\n{body}\n".encode())
    assert "From Amy Jones 12 March 2024" in result.reading.text


def test_eml_signature_logo_is_left_out_and_other_pictures_are_not(read):
    """A small picture shown inside the message is decoration; a pasted page of few bytes is not."""
    page = files.picture_file(["Mum, he hit me again"])
    assert len(page) < 40_000
    logo = io.BytesIO()
    files.picture(["logo"], width=900, height=250).save(logo, "PNG")
    message = EmailMessage()
    message["From"], message["To"] = "a@b.example", "c@d.example"
    message.set_content("<p>Hello</p>", subtype="html")
    for at, picture in enumerate((logo.getvalue(), page)):
        message.add_related(picture, "image", "png", cid=f"<{at}>", disposition="inline")
    message.add_attachment(logo.getvalue(), "image", "png", filename="photo.png")
    result = read(message.as_bytes())
    assert [data for _, data in result.attachments] == [page, logo.getvalue()]
    assert "images-left-out" in result.reading.warnings


def small_logo() -> bytes:
    """A picture as it stands under a signature."""
    out = io.BytesIO()
    files.picture(["logo"], width=300, height=150).save(out, "PNG")
    return out.getvalue()


def test_eml_logo_that_the_text_shows_is_left_out_though_called_an_attachment(read):
    """A logo without words is a page nobody has read, and would hold back the whole message."""
    message = EmailMessage()
    message["From"], message["To"] = "a@b.example", "c@d.example"
    message.set_content('<p>Hello</p><img src="cid:ii_1">', subtype="html")
    for name in ("ii_1", "f_2"):
        message.add_attachment(small_logo(), "image", "png", cid=f"<{name}>", filename=name)
    assert [name for name, _ in read(message.as_bytes()).attachments] == ["f_2"]


def test_msg_signature_logo_is_left_out_and_other_files_are_not(read):
    """Nearly every message from an agency has one."""
    page = files.picture_file(["Mum, he hit me again"])
    held = {"logo.png": small_logo(), "page.png": page, "a.txt": b"x", "photo.png": small_logo()}
    result = read(files.msg("Visit", "Hello", held, inline=["logo.png", "page.png", "a.txt"]))
    assert [name for name, _ in result.attachments] == ["page.png", "a.txt", "photo.png"]
    assert "images-left-out" in result.reading.warnings


def test_msg_headers_text_and_attachment(read):
    """An Outlook message reads like the e-mail it is."""
    result = read(files.msg("Case conference", "Amelia was seen.\n\nBye", {"a.txt": b"inside"}))
    assert result.reading.file_type == "msg"
    assert ["Subject", "Case conference"] in rows(result.reading)
    assert texts(result.reading, BlockKind.PARAGRAPH) == ["Amelia was seen.", "Bye"]
    assert result.attachments == (("a.txt", b"inside"),)


def _stream_entries(data: bytes) -> list[int]:
    """Where a compound file's directory says how long each of its streams is."""
    (first,) = struct.unpack_from("<L", data, 48)
    starts = range((first + 1) * 512, len(data) - 127, 128)
    return [at + 120 for at in starts if data[at + 66 : at + 67] == b"\x02"]


def test_msg_that_says_to_hold_more_than_it_does_is_refused(sandbox):
    """Two gigabytes promised by sixteen kilobytes are refused before there is room for them."""
    data = bytearray(files.msg("Subject", "Body " * 3000))
    struct.pack_into("<L", data, _stream_entries(bytes(data))[-1], 0x7FFFFFFF)
    for place, code in ((None, "file-bomb"), (44, "file-damaged"), (72, "file-damaged")):
        hostile = bytearray(data)
        if place is not None:
            struct.pack_into("<L", hostile, place, 1 << 20)
        with pytest.raises(Invalid) as caught:
            read_document(sandbox, BytesSource(bytes(hostile)), ocr=False)
        assert caught.value.code == code


def test_html_shows_what_a_browser_shows(read):
    """Scripts say nothing, tables are rows, hidden parts stand apart."""
    page = (
        "<!doctype html><html><head><title>Report</title><script>var x='Scripted'</script></head>"
        "<body><h2>Visit</h2><p>Seen&nbsp;at <b>home</b>.<br>Twice.</p>"
        "<div style='display:none'>Unseen words</div>"
        "<table><tr><th>Who</th><th>What</th></tr><tr><td>Amelia</td><td>well</td></tr></table>"
        "<ul><li>First</li><li>Second</ul></body></html>"
    )
    reading = read(page.encode()).reading
    assert "Scripted" not in reading.text
    assert texts(reading, BlockKind.HEADING) == ["Report", "Visit"]
    assert texts(reading, BlockKind.PARAGRAPH) == ["Seen\u00a0at home.\nTwice."]
    assert rows(reading) == [["Who", "What"], ["Amelia", "well"]]
    assert texts(reading, BlockKind.LIST_ITEM) == ["First", "Second"]
    assert part_of(reading, "Unseen words") == "Hidden text"


def test_html_without_end_tags_loses_nothing(read):
    """Pages may leave out the ends of cells, rows, items and paragraphs."""
    page = (
        "<!doctype html><p>First<p>Second<ul><li>One<li>Two</ul>"
        "<table><tr><th>Who<th>What<tr><td>Amelia<td>well</table>" + "<p>x" * 3000
    )
    reading = read(page.encode()).reading
    assert texts(reading, BlockKind.PARAGRAPH)[:3] == ["First", "Second", "x"]
    assert texts(reading, BlockKind.LIST_ITEM) == ["One", "Two"]
    assert rows(reading) == [["Who", "What"], ["Amelia", "well"]]


def test_html_table_for_the_layout_is_read_through(read):
    """Mail keeps its text in tables inside tables: nothing is lost, and the inner ones are rows."""
    page = (
        "<!doctype html><table><tr><td>Dear colleague<table><tr><th>Who</th><th>What</th></tr>"
        "<tr><td>Amelia</td><td>absent</td></tr></table>Regards</td><td>Logo</td></tr>"
        "<tr><td>Page</td><td>1</td></tr></table><p>End</p>"
    )
    reading = read(page.encode()).reading
    assert rows(reading) == [["Who", "What"], ["Amelia", "absent"], ["Page", "1"]]
    assert texts(reading, BlockKind.PARAGRAPH) == ["Dear colleague", "Regards", "Logo", "End"]


def test_html_cells_stay_under_their_headings(read):
    """A cell that fills several rows leaves its column free in those below."""
    page = (
        "<!doctype html><table><tr><th>Date<th>Event<th>By<tr><td rowspan=2>1 May<td>Fell"
        "<td rowspan='3'>Dr A<tr><td>Cried<tr><td>2 May<td>Slept<tr><td>3 May<td>Ate<td>Dr B</table>"
    )
    assert rows(read(page.encode()).reading)[1:] == [
        ["1 May", "Fell", "Dr A"], ["", "Cried", ""], ["2 May", "Slept", ""],
        ["3 May", "Ate", "Dr B"],
    ]  # fmt: skip


def test_html_answers_of_a_form_are_read(read):
    """What was ticked and chosen differs from what was not."""
    page = (
        "<!doctype html><p><input type=radio value=y checked>Yes<input type=radio value=n>No</p>"
        "<select><option>Low<option selected>High</select><input value='Amelia'>"
    )
    said = read(page.encode()).reading.text
    assert said.split() == [
        "\u2612",
        "Yes",
        "\u2610",
        "No",
        "\u2610",
        "Low",
        "\u2612",
        "High",
        "Amelia",
    ]


def test_html_number_of_a_note_is_no_figure_of_the_date(read):
    """A raised figure stands apart; raised letters belong to their number."""
    page = "<!doctype html><p>The 12<sup>th</sup> of March 2015<sup><a href='#n4'>4</a></sup>."
    assert read(page.encode()).reading.text == "The 12th of March 2015 4."


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
@pytest.mark.parametrize("delimiter", [",", ";", "\t"])
def test_csv_whatever_its_delimiter_and_encoding(read, encoding, delimiter):
    """Rows and cells survive, quoted line breaks and accents included."""
    table = [["Name", "Note", "N"], ["Zoë", '"two\nlines"', "1"], ["Bob", "x", "2"]]
    text = "\r\n".join(delimiter.join(row) for row in table)
    reading = read(text.encode(encoding)).reading
    assert reading.file_type == "csv"
    assert rows(reading) == [["Name", "Note", "N"], ["Zoë", "two\nlines", "1"], ["Bob", "x", "2"]]


def test_csv_line_that_tells_excel_the_delimiter_is_no_record(read):
    """Exports may begin with it, whatever their records look like."""
    reading = read(b'sep=;\r\n"Name";"Note"\r\n"Zoe";"a, b; c"\r\n').reading
    assert rows(reading) == [["Name", "Note"], ["Zoe", "a, b; c"]]


def test_csv_hint_settles_what_content_cannot(read):
    """One column tells nobody it is CSV; the caller's hint does."""
    data = b"name\nAmelia\n"
    assert read(data).reading.file_type == "txt"
    assert read(data, hint="csv").reading.file_type == "csv"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16", "cp1252"])
def test_text_paragraphs_whatever_the_encoding(read, encoding):
    """Empty lines part paragraphs; single line breaks stay inside them."""
    reading = read("Zoë said no.\nTwice.\n\n\nThen she left.\n".encode(encoding)).reading
    assert texts(reading) == ["Zoë said no.\nTwice.", "Then she left."]


@pytest.mark.parametrize(
    "text",
    [
        "BEGIN:VCALENDAR\r\nDESCRIPTION:Seen by\\nSiobhán O'\r\n Hara\\, twice\r\nEND:VCALENDAR",
        "BEGIN:VCARD\nPHOTO;ENCODING=b:/\n SkZJ\nFN;ENCODING=QUOTED-PRINTABLE:Siobh=C3=A1n=\n=20O'Hara, twice",
        '{"messages": [{"content": "Hi\\nSiobh\\u00c3\\u00a1n O\'Hara, twice\\ud83d\\ude00"}]}',
        '[{"content": "\\u201cSiobh\\u00e1n O\'Hara, twice\\u201d"}]',
        '<?xml version="1.0"?><sms body="Hi&#10;Siobh&#225;n O&apos;Hara, twice" />',
    ],
)
def test_text_for_programs_reads_as_meant(read, text):
    """Signs of calendars, contacts, JSON and XML do not stand amid a name."""
    said = read(text.encode()).reading.text
    assert re.search(r"\bSiobhán O'Hara, twice", said)
    assert "SkZJ" not in said


def test_text_for_programs_tells_who_somebody_is_and_when(read):
    """Kin and answers stand beside the name, times are UK times, and signs of two halves are whole."""
    lines = [
        "BEGIN:VCARD", "X-MS-CHILD:Tom", "RELATED;TYPE=child:Ann Jones", "TEL;HOME:07700 900123",
        "X-MS-OL-DESIGN:x", "ATTENDEE;PARTSTAT=DECLINED;CN=Amy Jones:mailto:a@b.example",
        "DTSTART:20260630T233000Z", "DTEND;TZID=Europe/Paris:20260701T100000", "END:VCARD",
    ]  # fmt: skip
    said = "\n".join(texts(read("\r\n".join(lines).encode()).reading))
    assert said.split("\n") == [
        "Child: Tom", "Related (child): Ann Jones", "Telephone (home): 07700 900123",
        "Invited (declined): Amy Jones, a@b.example", "Start: 01/07/2026 00:30",
        "End: 01/07/2026 09:00",
    ]  # fmt: skip
    knife = b'<?xml version="1.0"?><sms body="&#55357;&#56618; &#55357;" />'
    assert "\U0001f52a \ufffd" in read(knife).reading.text


def test_text_for_programs_takes_no_longer_for_being_hostile(read, monkeypatch):
    """A line that names its encoding for ever is looked through once: within a small CPU limit."""
    monkeypatch.setattr(client, "READ_LIMITS", replace(client.READ_LIMITS, cpu_seconds=5))
    result = read(b"BEGIN:VCARD\n" + b";ENCODING=QUOTED-PRINTABLE" * 20_000)
    assert result.reading.text.count("ENCODING=QUOTED-PRINTABLE") == 20_000


def test_text_calendar_reads_as_a_person_would_say_it(read):
    """Names of fields are plain words, days are dates, and nothing for programs stays."""
    lines = [
        "BEGIN:VCALENDAR", "VERSION:2.0", "BEGIN:VEVENT", "DTSTART;TZID=Europe/London:20230301T100000",
        'ATTENDEE;RSVP=TRUE;CN="Amy Bell":mailto:a@b.example', "LOCATION:Leeds", "END:VEVENT",
        "END:VCALENDAR",
    ]  # fmt: skip
    assert texts(read("\r\n".join(lines).encode()).reading) == [
        "Start: 01/03/2023 10:00\nInvited: Amy Bell, a@b.example\nLocation: Leeds"
    ]


@pytest.mark.parametrize(("kind", "pages"), [("PNG", 1), ("JPEG", 1), ("TIFF", 3)])
def test_pictures_are_pages_nobody_has_read(read, sandbox, kind, pages):
    """Without recognition a picture has pages and no words, and can be drawn."""
    data = files.picture_file(["Amelia Okafor"], kind, pages)
    reading = read(data).reading
    assert reading.edition is EditionKind.PAGE
    assert [page.source for page in reading.pages] == [PageSource.NONE] * pages
    assert "pages-not-read" in reading.warnings
    drawn = list(render_pages(sandbox, BytesSource(data), 72))
    assert len(drawn) == pages
    assert abs(drawn[0].width_px - 1240 * 72 / 150) <= 1


def test_fax_with_fewer_dots_down_than_across_keeps_its_shape(read, sandbox):
    """The page is as high as the paper was, so that its letters can be read."""
    out = io.BytesIO()
    files.picture(["Amelia Okafor"], width=1728, height=1078).save(out, "TIFF", dpi=(204, 98))
    page = read(out.getvalue()).reading.pages[0]
    assert (round(page.width), round(page.height)) == (610, 792)
    (drawn,) = render_pages(sandbox, BytesSource(out.getvalue()), 72)
    assert abs(drawn.height_px - page.height) <= 1


def test_fax_stored_sideways_keeps_its_shape(read):
    """Its resolution is that of the picture as it was stored."""
    out = io.BytesIO()
    stored = files.picture(["Amelia Okafor"], width=1728, height=1078).rotate(90, expand=True)
    stored.save(out, "TIFF", dpi=(98, 204), tiffinfo={0x0112: 6})
    page = read(out.getvalue()).reading.pages[0]
    assert (round(page.width), round(page.height)) == (610, 792)


def test_picture_words_come_from_its_pixels(read):
    """With recognition a picture's words stand where they are drawn."""
    reading = read(files.picture_file(["Amelia Okafor was seen"]), ocr=True).reading
    assert reading.pages[0].source is PageSource.OCR
    assert "Amelia Okafor" in reading.text


def test_zip_hands_out_its_files_and_has_no_text(read):
    """An archive is a container: files come out whole, clutter of the system does not."""
    data = files.zip_of({"a/letter.txt": "one", "b.csv": "two", "__MACOSX/._a": "x"})
    result = read(data)
    assert result.reading.text == ""
    assert result.attachments == (("letter.txt", b"one"), ("b.csv", b"two"))


def test_attachments_can_be_streamed(sandbox):
    """A caller can take attached files piece by piece instead of into memory."""
    taken: list[tuple[str, int]] = []

    def take(attachment, pieces):
        taken.append((attachment.untrusted_name, sum(map(len, pieces))))

    data = files.zip_of({"big.bin": bytes(range(256)) * 20_000, "small.txt": "x"})
    result = read_document(sandbox, BytesSource(data), ocr=False, on_attachment=take)
    assert taken == [("big.bin", 5_120_000), ("small.txt", 1)]
    assert result.attachments == ()


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (b"   \n", "file-empty"),
        (b"MZ" + bytes(58) + b"\x40\0\0\0PE\0\0", "file-executable"),
        (b"\x7fELF" + bytes(100), "file-executable"),
        (bytes(range(256)) * 200, "file-type-unsupported"),
        (files.zip_bomb(200 << 20), "file-bomb"),
        (files.zip_overlapping(), "file-bomb"),
        (files.zip_encrypted(), "file-encrypted"),
        (files.zip_of({"a.txt": "x" * 5000})[:-40], "file-truncated"),
        (files.png_flood(), "file-bomb"),
        (files.picture_file(["x"], "JPEG")[:9000], "file-truncated"),
    ],
)
def test_unreadable_files_are_refused_by_code(read, data, code):
    """Empty, executable, unknown, bomb-like, locked and cut files each have their own code."""
    with pytest.raises(Invalid) as caught:
        read(data)
    assert caught.value.code == code


def test_utf8_that_calls_itself_windows_text_is_read_as_utf8():
    """Mail programs declare their machine's encoding, whatever they write."""
    assert decode_declared("Siân owes £4".encode(), "windows-1252") == "Siân owes £4"
    assert decode_declared("Siân owes £4".encode("cp1252"), "windows-1252") == "Siân owes £4"
