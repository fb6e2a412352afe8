"""What else tells of a wrong child's file, with intake and the real verifier."""

import pytest

from tests.builders import files
from tests.builders.letters import LETTER, SCANNED_AGAIN
from tests.builders.twins import Twins
from tests.security.canary.site import open_site

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]


@pytest.fixture
def twins(tmp_path):
    """A site with one case."""
    with open_site(tmp_path / "site") as site:
        yield Twins(site)


def test_an_email_is_shared_again_without_its_attachments_name(twins):
    """The verifier passes a copy whose message has other words of that name."""
    wrong = b"Another pupil had chickenpox."
    alone = twins.send("school", "note.txt", wrong)
    attachments = {"timetable after exclusion.txt": wrong}
    email = twins.send("school", "mail.eml", files.eml("A timetable.", attachments=attachments))
    twins.share(email)

    twins.withdraw("school", alone)
    approvals = f"/redaction/api/v1/documents/{email}/approvals"
    twins.case.approver.post(approvals, audiences=["REVIEWER"])

    read = twins.read_all("exclusion", email)
    assert "timetable" in read["reviewer copy"]
    assert "exclusion" not in read["reviewer copy"] + read["reviewer search"]


@pytest.mark.parametrize(
    ("decision", "said"), [("released", "Received"), ("closed", "Withdrawn: nobody can open it")]
)
def test_the_manager_decides_about_another_scan(twins, decision, said):
    """As about an identical file."""
    wrong = twins.send("school", "letter.txt", LETTER.encode())
    scan = twins.send("hospital", "scan.txt", SCANNED_AGAIN.encode())
    twins.withdraw("school", wrong)
    assert "held while the partnership checks it" in twins.read_request("hospital")

    twins.decide(decision)

    assert said in twins.read_request("hospital")
    page = twins.read_page("officer", f"/redaction/documents/{scan}")
    assert ("chickenpox" in page) == (decision == "released")


def test_an_officer_holds_a_file_until_the_manager_decides(twins):
    """Also a second time, after the manager has released it."""
    document = twins.send("school", "note.txt", b"Another pupil had chickenpox.")
    twins.share(document)
    officer, page = twins.case.officer, f"/redaction/documents/{document}"
    assert "reviewer copy" in twins.find_ways("chickenpox", document)
    assert f"{page}/hold" in officer.get(page).text
    assert "close at once" in twins.read_page("officer", f"{page}/hold")

    officer.call("POST", f"{page}/hold", form={})
    assert not twins.find_ways("chickenpox", document)
    approvals = f"/redaction/api/v1/documents/{document}/approvals"
    assert (
        twins.case.approver.open("POST", approvals, json={"audiences": ["REVIEWER"]}).status_code
        == 409
    )

    twins.decide("released")
    assert "chickenpox" in twins.read_page("officer", page)
    officer.call("POST", f"/redaction/api/v1/documents/{document}/hold")
    twins.decide("closed")
    assert "Withdrawn: nobody can open it" in twins.read_request("school")
