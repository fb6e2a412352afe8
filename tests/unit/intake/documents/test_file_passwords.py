"""A protected upload waits for its password, and its unlocked copy is checked like any file."""

from hashlib import sha256

import pytest

from services.intake.domain.documents.accepted import Document
from services.intake.domain.documents.uploads import Channel, Upload, UploadPart, UploadState
from services.intake.handlers.desk import service_actor
from services.intake.handlers.documents.uploads import sweep_parts
from shared.domain.access.policy import Role
from shared.domain.errors import Unavailable
from shared.ports.program import MemorySource
from shared.unlocking.search import find_protected
from tests.builders import files, mail_files
from tests.builders import protected_files as made
from tests.builders.intake.file_passwords import enter, real_checks, send
from tests.builders.intake.room import MANAGER
from tests.builders.protected_files import MARKER, PASSWORD

__all__ = ["real_checks"]


def sweep(site) -> None:
    """Discard the parts that are no longer needed."""
    with site.unit() as uow:
        sweep_parts(**site.ports(uow))


def test_the_file_waits_until_the_right_password_is_entered(site):
    """It is not sent again, its sender is told, and the record has the hash of what was sent."""
    data = made.make_docx()
    upload = send(site, "letter.docx", data)
    sweep(site)
    assert site.events("case.notice")[-1].body["notice"] == "upload-locked"
    assert (
        f"/uploads/{upload.id}/password" in site.officer().get(f"/requests/{upload.request}").text
    )
    assert site.officer(1).get(f"/uploads/{upload.id}/password").status_code in {403, 404}
    assert "Enter the file&#39;s password</a>" in enter(site, upload, "").text
    assert enter(site, upload, leave_locked="yes").status_code == 409
    wrong = enter(site, upload, MARKER)
    assert "does not open the file" in wrong.text
    assert MARKER not in wrong.text
    assert enter(site, upload).status_code == 303
    [document] = site.find(Document)
    assert (document.file_type, document.sha256) == ("docx", sha256(data).hexdigest())
    assert document.findings == ()
    vault, actor = site.vault, service_actor("check")
    opened = [vault.read(key, one.context, actor) for key, one in list(vault.objects.items())]
    kept = repr((opened, vars(vault), site.events(), site.find(Upload), site.find(UploadPart)))
    assert "word/document.xml" in kept  # the search sees inside the vault
    assert MARKER not in kept
    sweep(site)
    assert site.find(UploadPart) == []


def test_passwords_are_asked_for_one_after_the_other(site):
    """Here of the manager, who got the archive by email."""
    upload = send(site, "a.zip", made.make_aes_zip({"a.pdf": made.make_pdf("b")}), Channel.EMAIL)
    manager, page = site.browser(MANAGER, Role.MANAGER), f"/uploads/{upload.id}/password-for-agency"
    assert "a different one" in manager.send(page, {"file_password": PASSWORD}).text
    assert manager.send(page, {"file_password": "b"}).status_code == 303
    site.work()
    assert site.get(Document, upload.document).findings == ()


@pytest.mark.parametrize("channel", [Channel.PAGE, None])
def test_the_rest_can_go_on_without_a_protected_attachment(site, channel):
    """A person chooses that, a program is not asked, and the page says what is not read."""
    upload = send(site, "a.eml", files.eml("See", attachments={"a.pdf": made.make_pdf()}), channel)
    if channel:
        assert upload.state is UploadState.LOCKED
        enter(site, upload, "", leave_locked="yes")
    assert site.get(Upload, upload.id).state is UploadState.ACCEPTED
    assert "inside it is not read" in site.officer().get(f"/requests/{upload.request}").text


BAD = {
    "file-infected": ("a.docx", lambda: made.protect_office(files.zip_of({"Harmful": "x"}))),
    "file-executable": ("a.zip", lambda: made.make_aes_zip({"a.txt": b"\x7fELF" + bytes(99)})),
    "file-bomb": ("a.zip", lambda: made.make_aes_zip({"a.zip": files.zip_overlapping()})),
    "file-mislabelled": ("a.xlsx", made.make_docx),
    "active-content": ("a.docx", lambda: made.protect_office(files.docx_with_macro())),
}


@pytest.mark.parametrize("reason", BAD)
def test_a_password_gets_nothing_past_the_checks(site, reason):
    """What the encryption hid is refused once it is unlocked."""
    name, make = BAD[reason]
    upload = send(site, name, make())
    assert upload.state is UploadState.LOCKED
    enter(site, upload)
    assert site.get(Upload, upload.id).reason == reason
    assert not {"original", "part"} & {one.context.kind for one in site.vault.objects.values()}


def test_files_after_a_protected_archive_are_inspected(site):
    """Its password must not lift the refusal of a program beside it."""
    data = files.zip_of({"a.zip": made.make_zipcrypto(), "b.txt": b"\x7fELF" + bytes(99)})
    upload = send(site, "a.zip", data)
    assert (upload.state, upload.reason) == (UploadState.REFUSED, "file-executable")


def test_a_read_only_workbook_needs_no_password(site):
    """Excel's built-in key is tried without asking."""
    upload = send(site, "a.xlsx", made.protect_office(files.xlsx_chronology(), "VelvetSweatshop"))
    assert site.get(Document, upload.document).file_type == "xlsx"


def test_an_interrupted_unlocking_can_be_repeated(site, monkeypatch):
    """The copy was sealed but not yet recorded as such."""
    upload, seal = send(site, "a.pdf", made.make_pdf()), site.vault.seal

    def seal_and_fail(*given):
        seal(*given)
        raise Unavailable("vault-unavailable", "Try again.")

    with monkeypatch.context() as patch:
        patch.setattr(site.vault, "seal", seal_and_fail)
        assert enter(site, upload).status_code == 503
    enter(site, upload)
    assert site.get(Upload, upload.id).state is UploadState.ACCEPTED


def test_a_program_gives_the_password_in_place_of_completing(site):
    """A wrong one leaves the upload open."""
    data = files.zip_of({"a.pdf": made.make_pdf()})
    upload = site.start(site.ask(site.open_case())[0], len(data), name="a.zip")
    site.append(upload.id, 0, data)
    api, path = site.officer().api, f"/uploads/{upload.id}/unlock"
    assert api("POST", path, json={"passwords": ["no"]}).json["code"] == "file-password-wrong"
    assert api("POST", path, json={"passwords": [PASSWORD]}).json["state"] == "received"
    site.work()
    assert site.get(Document, upload.document).findings == ()


def test_a_protected_file_is_found_in_every_kind_of_mail():
    """With exactly its bytes, by which redaction looks for the unlocked copy."""
    attached = {"a.pdf": made.make_pdf(), "open.pdf": made.make_pdf("")}
    for mail in (
        files.eml("See", attachments=attached).replace(b"\n", b"\r\n"),
        files.msg("Notes", "See", attached),
        mail_files.winmail("See", attached),
    ):
        found = find_protected(MemorySource(files.zip_of({"mail": mail})))
        assert [one.read_at(0, one.size) for one in found] == [made.make_pdf()]
