"""A wrong child's file is closed wherever its bytes are in the case, and nowhere else."""

from collections.abc import Iterator

import pytest

from tests.builders import files
from tests.builders.protected_files import make_aes_zip
from tests.builders.twins import Twins, find_in_export, write_chronology
from tests.security.canary.site import open_site

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]

WORD, COVERING, OTHER = "chickenpox", "timetable", "swimming"
WRONG = write_chronology(WORD)
RIGHT = f"The right pupil went {OTHER} that week.".encode()
EMAIL = files.eml(
    f"Here is the {COVERING} that you asked for.",
    attachments={
        "records.zip": files.zip_of({"events.csv": WRONG, "note.txt": RIGHT}),
    },
)
WRONG_PART = "0.1.1"
EVERY_WAY_OUT = {"reviewer copy", "reviewer search", "reviewer chronology"}


@pytest.fixture
def twins(tmp_path) -> Iterator[Twins]:
    """A site with one case."""
    with open_site(tmp_path / "site") as site:
        yield Twins(site)


def list_live_copies(twins: Twins, document: str) -> set[str]:
    """Return the ids of a document's proved editions."""
    editions = twins.describe(document)["editions"]
    return {edition["id"] for edition in editions if edition["state"] == "proved"}


def approve_again(twins: Twins, document: str) -> None:
    """The second reader approves without answering anything."""
    address = f"/redaction/api/v1/documents/{document}/approvals"
    twins.case.approver.post(address, audiences=["REVIEWER"])


def test_a_file_that_was_sent_twice_closes_twice(twins, tmp_path):
    """The reviewer loses the twin too, and it is one breach."""
    first, second = (twins.send("school", "events.csv", WRONG) for _ in range(2))
    twins.share(second)
    assert twins.find_ways(WORD, second) > EVERY_WAY_OUT

    twins.withdraw("school", first)

    assert twins.find_ways(WORD, first, second) == set()
    assert find_in_export(WORD, twins.export(tmp_path)) == []
    assert twins.read_request("school").count("Withdrawn: nobody can open it") == 2
    assert len(twins.case.manager.call("GET", f"{twins.case.api}/data-breach")) == 1


@pytest.mark.long
def test_a_version_that_was_replaced_can_be_closed(twins, tmp_path):
    """The right file that replaced it stays open."""
    wrong = twins.send("school", "events.csv", WRONG)
    right = twins.send("school", "note.txt", RIGHT, replaces=wrong)
    twins.share(right)
    assert twins.find_ways(WORD, wrong)

    twins.withdraw("school", wrong)

    assert twins.find_ways(WORD, wrong, right) == set()
    assert "reviewer copy" in twins.find_ways(OTHER, right)
    assert find_in_export(WORD, twins.export(tmp_path)) == []


@pytest.mark.long
def test_a_file_that_was_withdrawn_for_another_reason_can_be_closed(twins):
    """The agency's page offers it, and the breach's clock starts then."""
    document = twins.send("school", "events.csv", WRONG)
    twins.withdraw("school", document, "wrong-document")
    assert twins.find_ways(WORD, document)
    assert "It is about the wrong child" in twins.read_request("school")

    page = f"/documents/{document}/withdraw"
    twins.people["school"].call("POST", page, form={"reason": "wrong-child"})

    assert twins.find_ways(WORD, document) == set()
    assert len(twins.case.manager.call("GET", f"{twins.case.api}/data-breach")) == 1


@pytest.mark.long
def test_only_that_file_closes_inside_an_email(twins, tmp_path):
    """The email and the ZIP's other file keep their copies. No export has the email's bytes."""
    alone = twins.send("school", "events.csv", WRONG)
    email = twins.send("school", "mail.eml", EMAIL)
    twins.share(email)
    copies_before = list_live_copies(twins, email)
    before = twins.read_all(WORD, email)
    assert {way for way in before if WORD in before[way]} > EVERY_WAY_OUT

    twins.withdraw("school", alone)

    after = twins.read_all(WORD, email)
    assert [way for way in after if WORD in after[way]] == []
    for word in (COVERING, OTHER):
        assert [way for way in before if word in before[way] and word not in after[way]] == []
    assert len(copies_before - list_live_copies(twins, email)) == 1
    assert len(list_live_copies(twins, email)) == 2
    assert "File 1.1 inside it is closed" in twins.read_request("school")
    assert "about the wrong child" in twins.read_page("officer", f"/redaction/documents/{email}")

    exported = twins.export(tmp_path)
    assert find_in_export(WORD, exported) == []
    assert EMAIL not in exported.values()
    assert RIGHT in exported.values()
    assert find_in_export(COVERING, exported)


@pytest.mark.long
def test_a_passage_that_was_withheld_in_a_locked_zips_twin_is_not_shown(twins, tmp_path):
    """The ZIP's other file can still be approved, and no unlocked copy of the ZIP is exported."""
    alone = twins.send("school", "events.csv", WRONG)
    locked = twins.send("school", "locked.zip", make_aes_zip({"a.csv": WRONG, "b.txt": RIGHT}))
    address = f"/redaction/api/v1/documents/{locked}"
    words = f"Another pupil had {WORD} in class"
    (hit,) = twins.case.officer.post(f"{address}/search", words=words)["hits"]
    place = {key: hit[key] for key in ("item", "start", "end")}
    change = {"key": "one", "op": "withhold", "audiences": ["FAMILY"], "reason": "harm", **place}
    twins.case.officer.post(f"{address}/changes", changes=[change], workbench=False)

    twins.withdraw("school", alone)

    assert twins.find_ways(WORD, locked) == set()
    assert twins.case.officer.get(f"/redaction/documents/{locked}/withhold").status_code == 200
    twins.story.approve(twins.case, locked, "REVIEWER", "FAMILY:Father B")
    assert twins.find_ways(WORD, locked) == set()
    assert find_in_export(WORD, twins.export(tmp_path)) == []


@pytest.mark.long
def test_the_same_bytes_are_closed_when_they_arrive_later(twins):
    """By themselves they are refused. Inside an email they never open, and the rest is shared."""
    twins.withdraw("school", twins.send("school", "events.csv", WRONG))

    again = twins.upload("school", "other-name.csv", WRONG)
    email = twins.send("school", "mail.eml", EMAIL)
    twins.share(email)

    assert (again["state"], again["reason"]) == ("refused", "wrong-child")
    assert twins.find_ways(WORD, email) == set()
    assert "reviewer copy" in twins.find_ways(OTHER, email)


@pytest.mark.long
@pytest.mark.parametrize(("name", "content"), [("a.csv", WRONG), ("a.eml", EMAIL)], ids=["", "in"])
def test_another_agencys_twin_is_held_and_released_with_its_work(twins, tmp_path, name, content):
    """It needs one approval again, and nothing else."""
    theirs = twins.send("hospital", name, content)
    twins.share(theirs)
    before = twins.describe(theirs)
    ways_before = twins.find_ways(WORD, theirs)
    own = twins.send("school", "events.csv", WRONG)

    twins.withdraw("school", own)

    assert twins.find_ways(WORD, theirs) == set()
    assert find_in_export(WORD, twins.export(tmp_path)) == []
    assert (
        twins.people["hospital"].call("GET", f"/api/v1/documents/{theirs}")["state"] == "accepted"
    )
    assert "or release 1 held file" in twins.read_page("manager", f"/cases/{twins.case.id}")
    twins.site.run_timers()
    mail = b"".join(path.read_bytes() for path in twins.site.folder.glob("mail/*.eml"))
    assert mail.count(b"Subject: A file is held") == 1

    twins.decide("released")
    approve_again(twins, theirs)

    assert twins.describe(theirs)["proposals"] == before["proposals"]
    assert twins.find_ways(WORD, theirs) == ways_before
    assert WORD not in twins.read_page("officer", f"/redaction/documents/{own}")
    assert "partnership checks it" not in twins.read_request("hospital")


@pytest.mark.long
@pytest.mark.parametrize(("name", "content"), [("a.csv", WRONG), ("a.eml", EMAIL)], ids=["", "in"])
def test_the_manager_closes_a_twin_that_arrived_later(twins, name, content):
    """Its agency is told, and can no longer send the file."""
    twins.withdraw("school", twins.send("school", "events.csv", WRONG))
    theirs = twins.send("hospital", name, content)
    assert twins.find_ways(WORD, theirs) == set()

    twins.decide("closed")

    assert twins.find_ways(WORD, theirs) == set()
    said = "Withdrawn: nobody can open it" if content is WRONG else "closed"
    assert said in twins.read_request("hospital")
    assert "held file" not in twins.read_page("manager", f"/cases/{twins.case.id}")
    assert twins.upload("hospital", "b.csv", WRONG)["state"] == "refused"
    twins.site.run_timers()
    mails = [path.read_bytes() for path in twins.site.folder.glob("mail/*.eml")]
    told = [mail for mail in mails if b"about the wrong child" in mail]
    assert [b"hospital@example.org" in mail for mail in told].count(True) == 1


@pytest.mark.long
def test_a_twin_that_is_released_unread_by_anybody_goes_to_the_officer(twins):
    """The email was sent on without it, and a name was registered while it was held."""
    twins.withdraw("school", twins.send("school", "events.csv", WRONG))
    email = twins.send("hospital", "mail.eml", EMAIL)
    twins.share(email)
    register = f"/redaction{twins.case.api}/register"
    known = twins.case.officer.call("GET", register)
    pupil = {"label": "Child B", "kind": "person", "role": "child", "names": [WORD.title()]}
    known["register"]["entries"].append(pupil)
    changed = {"base_version": known["version"], "register": known["register"]}
    twins.case.officer.call("PUT", register, json=changed)

    twins.decide("released")

    document = twins.describe(email)
    assert document["review"]["state"] == "proposed"
    assert "Child B" in {proposal["label"] for proposal in document["proposals"]}


def test_no_agency_learns_of_anothers_file(twins):
    """Not that it was sent, nor why its own is held."""
    own = twins.send("school", "events.csv", WRONG)
    theirs = twins.send("hospital", "events.csv", WRONG)
    twins.withdraw("school", own)

    page = twins.read_request("hospital")
    chronology = twins.read_page("hospital", f"/redaction/documents/{theirs}/chronology")
    shown = twins.people["hospital"].call("GET", f"/api/v1/documents/{theirs}")

    assert "held while the partnership checks it" in page
    for words in ("sent before", "wrong child", "School", "another agency"):
        assert words not in page + chronology
    assert own not in str(shown)
    assert "partnership checks it" not in twins.read_request("school")


def test_the_right_childs_case_is_not_touched(twins):
    """There the same agency's same bytes stay open, and can be sent again."""
    twins.story.open_second_case()
    second = twins.story.second
    wrong = twins.send("school", "events.csv", WRONG)
    twins.story._issue_requests(second, "school")
    right = twins.send("school", "events.csv", WRONG)
    twins.share(right, second, "PARTNER")

    twins.withdraw("school", wrong)

    for document in (right, twins.send("school", "events.csv", WRONG)):
        assert WORD in twins.read_page("officer-2", f"/redaction/documents/{document}")
    editions = second.officer.call("GET", f"/redaction/api/v1/documents/{right}")["editions"]
    assert [edition["state"] for edition in editions] == ["proved"]


def test_taking_back_an_email_holds_the_files_in_it_wherever_else_they_are(twins):
    """Nobody has said which of them is the wrong child's, so the manager decides about each."""
    email = twins.send("school", "mail.eml", EMAIL)
    alone = twins.send("school", "events.csv", WRONG)
    twins.share(alone)

    twins.withdraw("school", email)

    assert twins.find_ways(WORD, alone) == set()
    twins.decide("closed")
    assert twins.read_request("school").count("Withdrawn: nobody can open it") == 2

    sent_again = twins.send("school", "note.txt", RIGHT)
    assert twins.find_ways(OTHER, sent_again) == set()
    twins.decide("released")
    twins.share(sent_again)
    assert "reviewer copy" in twins.find_ways(OTHER, sent_again)
