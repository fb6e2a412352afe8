"""A withheld passage lasts until two people lift it. The texts are model-written."""

import json

import lxml.html
import pytest

from services.redaction.domain.withholding.secret_records import (
    SealedPassage,
    SealedSecret,
)
from services.redaction.domain.withholding.withheld import Passage
from shared.domain.errors import Refused
from tests.builders.redaction.older_cases import CONVERT, mark_as_older
from tests.security.sequences.notes import Notes, case, exchange
from tests.security.sequences.screens import give

__all__ = ["case", "exchange"]

CALL = "The woman who rang lives next door and hears shouting through her kitchen wall."
VISIT = "The health visitor called on a weekday."
NOTE = f"{VISIT} {CALL}"
REPORT = f"The review looked at one winter. {CALL} Practice has improved."


def withhold_call(case):
    """Both readers withhold the informant's sentence from the father."""
    case.upload("note", NOTE)
    case.withhold("note", CALL)
    case.share("note")


def is_published(case, name="paper-report"):
    """Whether a report that repeats the sentence gives it to the father, if all is passed."""
    case.upload(name, REPORT)
    case.share(name)
    assert "one winter" in case.read(name)
    return "kitchen wall" in case.read(name)


def test_a_correction_that_omits_a_passage_does_not_end_it(case):
    """The officer follows the page, and stops withholding the whole of the correction."""
    withhold_call(case)
    case.upload("corrected", VISIT, replaces="note")
    case.stop_withholding("corrected")
    case.share("corrected")

    assert VISIT in case.read("corrected")
    assert not is_published(case)


def test_a_correction_that_rewords_a_passage_loses_the_new_words(case):
    """Although the officer does not withhold them again."""
    withhold_call(case)
    case.upload("corrected", NOTE.replace("shouting", "screaming"), replaces="note")
    case.stop_withholding("corrected")
    case.share("corrected")

    assert VISIT in case.read("corrected")
    assert "kitchen wall" not in case.read("corrected")


def test_a_whole_document_stays_withheld_in_the_words_of_each_version(case):
    """Its correction has other words."""
    case.upload("note", CALL)
    how = {"whole": True, "audiences": ["FAMILY:Father"], "reason": "harm"}
    case.try_change("note", "withhold", **how)
    case.upload("corrected", VISIT, replaces="note")

    assert not is_published(case)


def test_stopping_undoing_and_stopping_again_is_not_two_people(case):
    """The Undo brings back the passage that was approved, and not a new one."""
    withhold_call(case)
    case.ask_about("note", "approver", "DELETE", "/submission")
    [passage] = case.list_withheld("note")
    stopped = case.change("note", "unwithhold", passage=passage["id"])
    case.settle()
    case.change("note", "undo", change=stopped)
    case.settle()
    case.stop_withholding("note")

    assert not is_published(case)


def mark_secret(case):
    """On the father's screen, the officer marks the call as a secret."""
    case.upload("note", f"{CALL}\n\n{VISIT}")
    case.submit("note")
    case.mark_secret("note")


@pytest.mark.parametrize("relative", ["father", "mother", "aunt"])
def test_a_secret_on_one_relatives_page_holds_for_every_relative(case, relative):
    """The aunt joins afterwards. The reviewer still reads it."""
    mark_secret(case)
    case.add_relative("aunt")
    case.upload("paper-report", REPORT)
    case.share("paper-report", relative)
    case.approve("paper-report", "reviewer")

    assert "one winter" in case.read("paper-report", relative)
    assert "kitchen wall" not in case.read("paper-report", relative)
    assert "kitchen wall" in case.read("paper-report", "reviewer")


def test_the_second_reader_cannot_take_back_alone_a_secret_that_she_approved(case):
    """Otherwise she would answer her own question, and nobody else would have looked."""
    mark_secret(case)
    give(case, "note", VISIT)
    passage = next(row for row in case.list_withheld("note") if row["reason"] == "informant")
    page = f"/documents/{case.make_id('note')}/withhold"
    sent = case.exchange.send_form(
        case.make_id("approver"), page, f"{page}/at-approval", remove=passage["id"]
    )

    assert sent.status_code == 409
    assert not is_published(case)


ENDS = {
    "corrected": lambda case: case.upload("corrected", VISIT, replaces="note"),
    "withdrawn": lambda case: case.withdraw("note", "wrong-document"),
    "the wrong child's": lambda case: case.withdraw("note"),
    "destroyed": lambda case: case.destroy_sources(),
}


def open_list(case, person="officer"):
    """The case's list of withheld passages."""
    answer = case.exchange.visit("redaction", case.make_id(person), f"/cases/{case.id}/withheld")
    assert answer.status_code == 200
    return lxml.html.fromstring(answer.text)


def send_lifting(case, person, step):
    """Send a form of the list about the case's one passage, and return the status."""
    with case.exchange.units() as uow:
        [passage] = uow.find(Passage, document=case.make_id("note"), repeat=False)
    page = f"/cases/{case.id}/withheld"
    sent = case.exchange.send_form(case.make_id(person), page, f"{page}/{step}", passage=passage.id)
    case.settle()
    return sent.status_code


@pytest.fixture
def withheld(case):
    """A case with the call withheld, in which both readers have sent a form, and so have a token."""
    case.upload("note", NOTE)
    case.withhold("note", CALL)
    page = f"/documents/{case.make_id('note')}/withhold"
    case.exchange.send_form(case.make_id("officer"), page, page)
    case.share("note")
    case.exchange.send_form(case.make_id("approver"), page, f"{page}/at-approval")
    return case


@pytest.mark.parametrize("end", ENDS)
def test_two_people_find_and_lift_a_passage_whose_document_is_gone(withheld, end):
    """The list has its words, unless nobody may read them any more."""
    case = withheld
    ENDS[end](case)
    listed = open_list(case).text_content()
    assert "Ask to stop withholding" in listed
    assert ("kitchen wall" in listed) is (end in {"corrected", "withdrawn"})

    assert send_lifting(case, "approver", "agree") == 409
    assert send_lifting(case, "officer", "ask") == 303
    assert send_lifting(case, "officer", "agree") == 404
    assert not is_published(case)

    assert "Agree to stop withholding" in open_list(case, "approver").text_content()
    assert send_lifting(case, "approver", "agree") == 303
    assert is_published(case, "paper-second")
    assert "Nothing is withheld" in open_list(case).text_content()
    with case.exchange.units() as uow:
        assert uow.find(SealedPassage, case=case.id) == []


def test_a_refused_request_cannot_be_agreed_to(withheld):
    """And nothing can be asked on the list while the document has the passage."""
    case = withheld
    assert send_lifting(case, "officer", "ask") == 409
    case.withdraw("note", "wrong-document")
    steps = [("officer", "ask"), ("approver", "refuse"), ("approver", "agree")]

    assert [send_lifting(case, *step) for step in steps] == [303, 303, 409]
    assert not is_published(case)


def test_somebody_with_both_roles_cannot_lift_it_alone(withheld):
    """She is told that somebody else must agree."""
    case = withheld
    case.withdraw("note", "wrong-document")
    case.announce(
        "membership.granted",
        membership=f"mem-both-{case.id}",
        person=case.make_id("officer"),
        role="redaction-approver",
        agency="",
        audience="",
    )
    assert send_lifting(case, "officer", "ask") == 303

    assert "someone else must agree" in open_list(case).text_content()
    assert send_lifting(case, "officer", "agree") == 403
    assert not is_published(case)


def test_a_passage_that_was_lifted_in_a_correction_does_not_come_back(case):
    """The version before still has its row."""
    withhold_call(case)
    case.upload("corrected", f"It rained. {NOTE}", replaces="note")
    case.stop_withholding("corrected")
    assert not is_published(case)
    case.share("corrected")

    assert "kitchen wall" in case.read("corrected")
    assert is_published(case, "paper-second")


def test_after_destruction_only_hashes_remain_and_a_repeat_is_stopped(case):
    """A backup's copy of the wording cannot be opened either."""
    withhold_call(case)
    with case.exchange.units() as uow:
        [before] = uow.find(SealedPassage, case=case.id)
    vault = case.exchange.vault
    backed_up = (f"{case.id}-sources", "redaction-passage-wording", before.wording)
    assert b"kitchen" in vault.open_value(*backed_up)
    case.destroy_sources()

    with pytest.raises(Refused):
        vault.open_value(*backed_up)
    with case.exchange.units() as uow:
        [after] = uow.find(SealedPassage, case=case.id)
        assert uow.find(SealedSecret, case=case.id) == []
    assert after.wording == b""
    assert b"kitchen" not in vault.open_value(case.id, "redaction-passage-hashes", after.hashes)
    assert VISIT in case.read("note")
    assert not all(mark.passable for mark in case.check_text(f"You asked. {CALL}"))
    assert not is_published(case)


@pytest.mark.parametrize("right_file", [VISIT, NOTE])
def test_a_wrong_childs_passage_is_deleted_with_the_file(case, right_file):
    """It stays withheld only if the right file has the same words."""
    withhold_call(case)
    case.withdraw("note")
    case.upload("right", right_file, replaces="note")
    note = case.make_id("note")
    case.announce("deletion.agreed", document=note, first="per-1", second="per-2")
    case.settle()

    with case.exchange.units() as uow:
        assert uow.find(Passage, document=note) == []
        assert uow.count(SealedPassage, case=case.id) == (CALL in right_file)
    assert is_published(case) is (CALL not in right_file)


def test_a_whole_file_is_neither_copied_nor_hashed(case):
    """It would outlast its destruction."""
    case.upload("note", NOTE)
    case.try_change("note", "withhold", whole=True, audiences=["FAMILY"], reason="harm")

    assert len(case.list_withheld("note")) == 1
    with case.exchange.units() as uow:
        assert uow.find(SealedPassage, case=case.id) == []


@pytest.mark.parametrize("end", ENDS)
def test_a_passage_holds_in_a_national_review_whatever_became_of_its_document(case, end):
    """The review is linked only afterwards."""
    withhold_call(case)
    ENDS[end](case)
    if end == "corrected":
        case.stop_withholding("corrected")
    review = Notes(case.exchange)
    assert is_published(review, "paper-before")
    review.announce("case.linked", cases=[case.id])
    review.settle()

    assert "kitchen wall" not in review.read("paper-before")
    assert not is_published(review)


def store_as_earlier_release(case):
    """Leave the call's wording under the case's own key, as releases 0.3.0 to 0.5.0 did."""
    wording = json.dumps([CALL, [], [], []]).encode()
    sealed = case.exchange.vault.seal_value(case.id, "redaction-secret", wording)
    with case.exchange.units() as uow:
        [row] = uow.find(SealedPassage, case=case.id)
        uow.remove(SealedPassage, row.id)
        uow.add(SealedSecret(row.id, case.id, sealed))
        mark_as_older(case.id, uow)
        uow.commit()


@pytest.mark.parametrize("is_destroyed", [False, True])
def test_an_earlier_releases_wording_becomes_hashes_and_raises_no_question(case, is_destroyed):
    """Also where the sources were destroyed before the upgrade."""
    withhold_call(case)
    assert not is_published(case)
    copy = case.read("paper-report")
    if is_destroyed:
        case.destroy_sources()
    store_as_earlier_release(case)
    case.exchange.tick(CONVERT)
    case.settle()

    with case.exchange.units() as uow:
        assert uow.find(SealedSecret, case=case.id) == []
        [row] = uow.find(SealedPassage, case=case.id)
    assert bool(row.wording) is not is_destroyed
    assert case.list_questions("paper-report", "father") == []
    assert case.read("paper-report") == copy
    assert not is_published(case, "paper-second")
