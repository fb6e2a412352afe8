"""What cannot be opened, or only says where the records are, is named with what to ask for."""

import pytest

from services.intake.inspection.client import inspect
from services.redaction.readers.base.warnings import WARNINGS
from shared.domain.errors import Invalid
from shared.domain.file_types.refusals import REFUSALS
from shared.ports.source import BytesSource
from tests.builders import files

PROTECTED = bytes.fromhex("76e80460c411e386") + bytes(range(256))
NOTICES = (
    "Duty Desk has sent you a protected message.\n\nRead the message<https://mail.example/a>",
    "You have received a secure message from the\ncouncil. Click here to sign in.",
    "You've received an encrypted email. To view it, open the attachment.",
    "Ann has shared a folder with you.\nOpen https://files.example/a",
    "Ann sent you 3 files. Download them before Friday: https://files.example/a",
    "A new secure message is waiting for you. Log in to the portal to read it.",
)
RECORDS = (
    "She was seen at home. If you have received this secure email in error, click here.",
    "If you have received a secure message in error, sign in and tell us.",
    "The father sent you a message and you replied that the visit would go ahead.",
    f"{'She was seen at home, and was well. ' * 90}\n> {NOTICES[0]}",
)


@pytest.mark.parametrize(
    ("data", "named", "asked"),
    [
        (PROTECTED, "protected Outlook", "open it"),
        (b"7z\xbc\xaf\x27\x1c" + bytes(range(256)), "7-Zip", "as a ZIP"),
        (b"Rar!\x1a\x07" + bytes(range(256)), "RAR", "as a ZIP"),
    ],
    ids=["rpmsg", "7z", "rar"],
)
def test_a_closed_file_is_named_at_upload_and_as_an_attachment(read, sandbox, data, named, asked):
    """By its bytes, whatever it is called."""
    [code] = inspect(sandbox, BytesSource(data), "").findings
    [(_, attached)] = read(files.eml("Attached.", attachments={"a.bin": data})).attachments
    with pytest.raises(Invalid) as refused:
        read(attached)
    assert refused.value.message == REFUSALS[code]
    assert named in REFUSALS[code]
    assert asked in REFUSALS[code]


@pytest.mark.parametrize("text", [*NOTICES, *RECORDS], ids=lambda text: text[:20])
def test_a_notice_that_points_to_a_portal_says_so(read, text):
    """A disclaimer is none, nor is a long reply that quotes one."""
    assert ("portal-notice" in read(files.eml(text)).reading.warnings) == (text in NOTICES)


def test_a_notice_is_known_in_outlooks_format_and_printed(read):
    """The officer is told to ask for the records."""
    for data in (files.msg("Notes", NOTICES[1]), files.pdf_text([NOTICES[1].split("\n")])):
        assert "portal-notice" in read(data).reading.warnings
    assert "Ask the agency" in WARNINGS["portal-notice"]
