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
