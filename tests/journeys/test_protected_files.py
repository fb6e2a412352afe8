"""Protected files from upload to proved editions, and the password nowhere afterwards."""

import pytest

from services.commands.demo.checks import scan
from tests.builders import files
from tests.builders import protected_files as made
from tests.builders.protected_files import MARKER, PASSWORD
from tests.journeys.sending import begun, send, settled

pytestmark = pytest.mark.long


def test_the_password_opens_the_files_and_is_kept_nowhere(capfd, installation, tmp_path):
    """Every process is killed once the password is given, so nothing can rely on remembering it."""
    story = begun(installation.players())
    officer, request = story.players["hospital-officer"], story.requests["hospital"]
    mail = files.eml("Attached.", attachments={"letter.docx": made.make_docx()})
    sent = {"a.pdf": made.make_pdf(), "b.zip": made.make_aes_zip({"mail.eml": mail})}
    uploads = [send(officer, request, name, data, f"key-{name}") for name, data in sent.items()]
    for upload in uploads:
        assert (upload["reason"], upload["needs_password"]) == ("file-encrypted", True)
        path = f"/api/v1/uploads/{upload['id']}/unlock"
        assert officer.attempt("POST", path, json={"passwords": [MARKER]}).status_code == 422
        officer.api("POST", path, json={"passwords": [PASSWORD]})
    installation.kill()
    installation.restart()
    for upload in uploads:
        assert settled(officer, upload["id"])["state"] == "accepted"
        story.documents.append(upload["document"])
    story.audiences = ("REVIEWER",)
    story.decide_redactions()
    story.approve()
    reviews = [
        story.players["approver"].api("GET", f"/redaction/api/v1/documents/{document}")
        for document in story.documents
    ]
    read = [item["file_type"] for one in reviews for item in one["items"]]
    assert read == ["pdf", "zip", "eml", "docx"]

    installation.gather()
    (tmp_path / "process.log").write_text("".join(capfd.readouterr()))
    control = tmp_path / "control"
    control.write_text(PASSWORD)
    at_rest = [path for path in tmp_path.rglob("*") if path.is_file()]
    needles = [MARKER.lower().encode(), b"thevisittookplace"]
    assert [path for path, _ in scan(at_rest, needles)] == [control]
