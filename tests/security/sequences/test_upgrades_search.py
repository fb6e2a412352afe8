"""What an upgrade finds in the copies that an earlier release left open. Model-written texts."""

from dataclasses import replace

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.passages.selection_records import LeftOutSentences
from services.redaction.domain.records import CaseRegister, Review
from services.redaction.handlers.rules import reconciling
from services.redaction.handlers.rules.copies import live
from tests.builders.redaction.older_cases import CONVERT, mark_as_older
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Choosing, give

__all__ = ["case", "exchange"]

HERS = "Carys Pugh had a termination in the spring and told nobody."


def upgrade(case):
    """Run the first start of today's release."""
    with case.exchange.units() as uow:
        mark_as_older(case.id, uow)
        uow.commit()
    case.exchange.tick(CONVERT)
    case.settle()


def test_it_closes_a_repeat_of_a_passage_that_was_taken_back(case, monkeypatch):
    """Release 0.6.0 took the passage out of one copy only."""
    for name, first in (("note", "Owen Doyle came on time."), ("letter", "The school is new.")):
        case.upload(name, f"{first}\n\n{HERS}")
        case.submit(name)
        give(case, name, first, HERS)
    with monkeypatch.context() as old:
        old.setattr(reconciling, "find_reason_to_close", lambda _copy: None)
        old.setattr(live, "list_pausing_questions", lambda _copy: [])
        Choosing(case, "note").go_to("termination").press("leave-out")
    with case.exchange.units() as uow:
        for stored in uow.find(LeftOutSentences, case=case.id):
            uow.save(replace(stored, taken_back=None, taken_back_passages=None, labels_stamp=None))
        for record in uow.find(ApprovedCopy, case=case.id):
            uow.save(replace(record, open_questions=()))
        uow.commit()
    assert "termination" in case.read("letter")

    upgrade(case)
    assert case.read("letter") == ""


def test_it_closes_a_copy_with_words_that_have_left_the_entry_that_its_reader_may_read(case):
    """Release 0.6.0 left such words readable, as if they were still that entry's."""
    lodger = {"label": "Lodger", "names": ["Piet Vandermolen", "Zabrowny"]}
    case.register(**lodger, keep_for=["REVIEWER"])
    case.settle()
    case.upload("note", "The door was opened by Zabrowny that day.")
    case.submit("note")
    case.approve("note", "reviewer")
    entries = case.ask("officer", "GET", f"/cases/{case.id}/register")["register"]["entries"]
    entries[-1]["names"] = ["Piet Vandermolen"]
    case.exchange.lost = "register.changed"
    case.change_register(entries=entries)
    case.exchange.lost = ""
    with case.exchange.units() as uow:
        review = uow.get(Review, case.make_id("note"))
        uow.save(replace(review, register_version=uow.get(CaseRegister, case.id).version))
        uow.commit()
    assert "Zabrowny" in case.read("note", "reviewer")

    upgrade(case)
    assert case.read("note", "reviewer") == ""
