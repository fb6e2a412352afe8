"""A relative's copy that an earlier release made with a passage that nobody was asked about."""

import lxml.html
import pytest

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.passages.selection_records import Selection
from services.redaction.domain.records import Review, RiskAnswer
from services.redaction.domain.second_reading.records import PassageAnswer
from services.redaction.domain.second_reading.residual import name_risk
from services.redaction.earlier_data.forecast import name_unasked_copies
from services.redaction.handlers.approving.questions.passage_answers import name_answer
from shared.domain.copies.closing_reasons import TOLD_TO_READERS
from tests.builders.redaction.older_cases import CONVERT, mark_as_older
from tests.security.sequences.case import Refusal
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing

__all__ = ["case", "exchange"]

ASKED = "The baby was weighed at the clinic."
UNASKED = "The kitchen had been painted since the last visit."
OTHER = "A parcel was left with the caretaker."
FATHER = "FAMILY:Father"


def share(case, name, paragraphs):
    """Give the father a note, with no officer's choice."""
    case.upload(name, "\n\n".join(paragraphs))
    case.share_alone(name)


def store_answer(review, risk, kind, uow):
    """Store that the second reader let the father read what a question was about."""
    answer = RiskAnswer(
        id=name_answer(review, FATHER, risk),
        document=review.id,
        case=review.case,
        version=review.version,
        audience=FATHER,
        risk=risk,
        kind=kind,
        answer="needed-for-learning",
        sealed_note=b"",
        answered_by="approver",
        answered_at=review.submitted_at,
    )
    uow.add(answer)


def store_as_before(case, name, asked=(ASKED,)):
    """Store the father's copy as release 0.5.0 did: with answers only for ``asked``."""
    places = [case.locate(name, paragraph) for paragraph in asked]
    document = case.make_id(name)
    with case.exchange.units() as uow:
        review = uow.get(Review, document)
        for kind in (ApprovedCopy, Selection, RiskAnswer):
            for stored in uow.find(kind, document=document):
                uow.remove(kind, stored.id)
        for stored in uow.find(PassageAnswer, case=case.id):
            uow.remove(PassageAnswer, stored.id)
        for place in places:
            risk = name_risk(place["item"], "subject-unknown", [(place["start"], place["end"])])
            store_answer(review, risk, "subject-unknown", uow)
        uow.commit()


def stop_release(case):
    """Leave the case as release 0.5.0 did."""
    with case.exchange.units() as uow:
        mark_as_older(case.id, uow, passages_checked=None)
        uow.commit()


def upgrade(case):
    """Run the periodic jobs of the first start."""
    case.exchange.said.clear()
    case.exchange.tick(CONVERT)
    case.settle()


def open_list(case):
    """Return the manager's page."""
    answer = case.exchange.visit("redaction", case.make_id("manager"), list_address(case))
    assert answer.status_code == 200
    return lxml.html.fromstring(answer.text)


def list_address(case):
    """Return where the manager's page is."""
    return f"/cases/{case.id}/unasked-copies"


def list_rows(case):
    """Return the reference and the relative of each listed copy."""
    rows = open_list(case).xpath("//tbody/tr")
    return [(row[0].text.split()[0], row[1].text) for row in rows]


def list_states(case, name="note"):
    """Return what an officer finds chosen for the father, by the words of each passage."""
    listed = case.ask_about(name, "officer", "GET", "/passages", query_string={"audience": FATHER})
    return {passage["text"]: passage["state"] for passage in listed["passages"]}


def close_all(case):
    """Press the manager's button."""
    [listed] = open_list(case).xpath("//input[@name='listed']/@value")
    address = list_address(case)
    answer = case.exchange.send_form(case.make_id("manager"), address, address, listed=listed)
    assert answer.status_code == 303
    case.settle()


@pytest.fixture
def older(case):
    """A case after the upgrade. The father and the reviewer have a note with an unasked passage."""
    case.exchange.clock.move(seconds=1)
    share(case, "note", [ASKED, UNASKED])
    case.approve("note", "reviewer")
    store_as_before(case, "note")
    stop_release(case)
    upgrade(case)
    return case


def test_only_a_copy_with_an_unasked_passage_is_listed_and_the_manager_is_told_once(case):
    """The administrator's listing names it beforehand, and changes nothing."""
    share(case, "answered", [OTHER])
    share(case, "note", [ASKED, UNASKED])
    store_as_before(case, "answered", asked=[OTHER])
    store_as_before(case, "note")
    stop_release(case)
    listing = list(name_unasked_copies(case.exchange.units, case.exchange.vault))
    assert listing == [("CSPR-1", "H-02 Health return (Father)")]

    upgrade(case)
    assert case.exchange.said["copies.unasked"].body == {"copies": 1}
    assert list_rows(case) == [("H-02", "Father")]
    assert (case.read("note"), OTHER in case.read("answered")) == ("", True)
    upgrade(case)
    assert "copies.unasked" not in case.exchange.said


def test_only_the_manager_finds_the_list_and_reads_a_copy_whose_source_she_may_read(older):
    """A relative's copy can hold names, which she does not read in a restricted case."""
    visit, manager = older.exchange.visit, older.make_id("manager")
    assert "unasked-copies" in visit("redaction", manager, f"/cases/{older.id}/board").text
    [edition] = (
        edition["id"]
        for edition in older.ask_about("note", "officer", "GET")["editions"]
        if edition["audience"] == FATHER
    )
    address = f"{list_address(older)}/{edition}"
    assert visit("redaction", manager, address).status_code == 404

    older.announce("reading.chosen", names=True, number=1)
    assert open_list(older).xpath(f"//a[@href='{address}']")
    assert UNASKED in visit("redaction", manager, address).text
    for person in ("officer", "approver", "father", "reviewer"):
        for path in (list_address(older), address, f"{address}/pages/1.png"):
            assert visit("redaction", older.make_id(person), path).status_code in {403, 404}


def test_a_closed_copy_waits_for_an_officer_and_only_its_answers_count(older):
    """It is logged, the reviewer keeps hers, and the father gets no email."""
    close_all(older)

    said = older.exchange.said
    assert (older.read("note"), list_rows(older)) == ("", [])
    assert UNASKED in older.read("note", "reviewer")
    assert said["edition.withdrawn"].body["reason"] not in TOLD_TO_READERS
    assert len(older.exchange.list_log_entries(older.id, "unasked-copy-closed")) == 1
    assert "review.waiting" in said
    assert "review.submitted" not in said
    assert (said["document.progress"].body["total"]) == 1
    assert list_states(older) == {ASKED: "shown", UNASKED: "undecided"}

    Choosing(older, "note").submit()
    Checking(older, "note").confirm_all()
    assert ASKED in older.read("note")
    assert UNASKED not in older.read("note")


def test_programs_can_choose_the_unasked_passage_of_a_closed_copy(older):
    """The same copy is then made again, and is not listed."""
    close_all(older)
    older.approve("note", "father")

    assert UNASKED in older.read("note")
    assert list_rows(older) == []


def test_a_copy_is_listed_until_two_people_have_chosen_its_passages(older):
    """The second reader alone cannot approve it again."""
    with pytest.raises(Refusal):
        older.ask_about("note", "approver", "POST", "/approvals", json={"audiences": [FATHER]})
    Choosing(older, "note").submit()
    assert list_rows(older) == [("H-01", "Father")]

    Checking(older, "note").confirm_all()
    assert list_rows(older) == []
    assert UNASKED in older.read("note")


def test_closing_takes_the_unasked_passage_from_an_officer_who_has_begun(older):
    """She started from all that the copy showed."""
    Choosing(older, "note").submit()
    close_all(older)

    assert "1 shown, 0 left out, 1 not chosen" in Choosing(older, "note").text


def test_a_copy_without_its_source_is_listed_with_a_warning_and_then_waits_for_nobody(case):
    """Nobody can tell any more which of its passages were asked about."""
    share(case, "note", [ASKED])
    store_as_before(case, "note")
    stop_release(case)
    # The release before had heard of it, so today's workers are not told.
    case.exchange.lost = "sources.destroyed"
    case.destroy_sources()
    case.exchange.lost = ""
    upgrade(case)
    assert "1 copy in this list cannot be made again" in open_list(case).text_content()

    close_all(case)
    assert case.read("note") == ""
    assert case.exchange.said["document.progress"].body["total"] == 0


def let_him_read(case):
    """Send the form of the manager's other button, and return the answer's status."""
    [listed] = open_list(case).xpath("//input[@name='listed']/@value")
    address = list_address(case)
    answer = case.exchange.send_form(case.make_id("manager"), address, address, reopen=listed)
    case.settle()
    return answer.status_code


def test_the_manager_decides_only_about_a_copy_whose_source_is_destroyed(older):
    """While two people can still choose its passages, one person cannot open it."""
    assert let_him_read(older) != 303
    assert older.read("note") == ""

    older.destroy_sources()
    assert let_him_read(older) == 303
    assert UNASKED in older.read("note")
    assert list_rows(older) == []


# --- answers of releases 0.6.0 and 0.7.0 ----------------------------------------------------------
def answer_passages(case, name, kinds):
    """Store answers as those releases did, for the passages with these words and guessed kinds."""
    places = {words: case.locate(name, words) for words in kinds}
    with case.exchange.units() as uow:
        review = uow.get(Review, case.make_id(name))
        for words, place in places.items():
            ranges = [(place["start"], place["end"])]
            risk = "p" + name_risk(f"passage of {place['item']}", kinds[words], ranges)[1:]
            store_answer(review, risk, kinds[words], uow)
        mark_as_older(case.id, uow)
        uow.commit()


def test_what_a_program_answered_for_is_what_an_officer_starts_from(case):
    """Whatever kind was guessed, and without what was withheld. It still needs the officer."""
    partly = "The porch was cold. The lodger keeps a shotgun under the stairs."
    case.upload("note", f"{ASKED}\n\n{UNASKED}\n\n{partly}")
    case.withhold("note", "The lodger keeps a shotgun under the stairs.")
    case.submit("note")
    answer_passages(case, "note", {ASKED: "about-a-child", partly: "other-person"})
    upgrade(case)

    assert list_states(case) == {ASKED: "shown", UNASKED: "undecided", partly: "shown"}
    with pytest.raises(Refusal):
        case.ask_about("note", "approver", "POST", "/approvals", json={"audiences": [FATHER]})
    case.ask_about("note", "approver", "DELETE", "/submission")
    case.stop_withholding("note")
    assert list_states(case)[partly] == "part"


def test_a_copy_that_a_program_gave_stays_open_and_waits_for_an_officer_once_it_closes(case):
    """She finds all of it chosen."""
    share(case, "note", [ASKED, OTHER])
    answer_passages(case, "note", dict.fromkeys([ASKED, OTHER], "subject-unknown"))
    upgrade(case)
    assert OTHER in case.read("note")
    assert list_rows(case) == []

    case.ask_about("note", "approver", "DELETE", "/submission")
    case.change("note", "select", **case.locate("note", "parcel"))
    case.submit("note")
    [row] = case.ask("officer", "GET", f"/cases/{case.id}/board")["documents"]
    assert (case.read("note"), FATHER in row["waiting"]) == ("", True)
    assert case.exchange.said["document.progress"].body["total"] == 1

    Choosing(case, "note").submit()
    Checking(case, "note").confirm_all()
    assert "was left with the caretaker" in case.read("note")
