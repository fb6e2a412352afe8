"""An officer sends a paper's author her own sentences, with the words to change marked."""

from dataclasses import replace

import pytest

from services.redaction.domain.papers.authorship import Authorship
from services.redaction.domain.records import Review
from services.redaction.handlers.approving.papers.author_lists import (
    find_author_list,
    send_to_author,
)
from shared.domain.errors import Invalid
from shared.ports.vault import Actor
from shared.sealed.author_lists import load_sentences, make_list_context
from tests.security.sequences.notes import Notes, case, exchange

__all__ = ["case", "exchange"]

PAPER = "paper-report"
REPORT = "Alfie loved diggers. Dr. Rao saw Tilly on 3 May 2024. Nobody asked. Carys was alone."


def hand_in(case: Notes, *authors: str) -> None:
    """The report arrives, written by these people of the case."""
    case.upload(PAPER, REPORT)
    with case.exchange.units() as uow:
        authorship = uow.get(Authorship, case.make_id(PAPER))
        uow.save(replace(authorship, people=tuple(map(case.make_id, authors))))
        uow.commit()


def send(case: Notes, *words: str, name: str = PAPER) -> int:
    """Send the author these words of the report; how many were told."""
    places = [(REPORT.index(part), REPORT.index(part) + len(part)) for part in words]
    ports = {"vault": case.exchange.vault, "clock": case.exchange.clock}
    with case.exchange.units() as uow:
        review = uow.get(Review, case.make_id(name))
        told = send_to_author(review, places, person=case.make_id("officer"), uow=uow, **ports)
        uow.commit()
    case.exchange.deliver()
    return told


def find_list(case: Notes):
    """The stored list about the report."""
    with case.exchange.units() as uow:
        return find_author_list(uow.get(Review, case.make_id(PAPER)), uow)


def read_list(case: Notes) -> list[str]:
    """The sealed sentences, with brackets around the marked words."""
    context = make_list_context(case.id, case.make_id(PAPER))
    data = case.exchange.vault.read(find_list(case).object, context, Actor("test", "test"))
    return [
        "".join(f"[{words.text}]" if words.is_marked else words.text for words in sentence)
        for sentence in load_sentences(data)
    ]


def test_the_list_has_each_sentence_once_and_holds_nothing_back(case):
    """A second list replaces the first. The log has ids only."""
    hand_in(case, "reviewer")
    assert find_list(case) is None

    assert send(case, "Carys", "3 May 2024", "Tilly", "May") == 1

    assert read_list(case) == ["Dr. Rao saw [Tilly] on [3 May 2024].", "[Carys] was alone."]
    assert find_list(case).sent_at == case.exchange.clock.now()
    assert case.exchange.said["author-list.sent"].body["people"] == [case.make_id("reviewer")]
    [entry] = case.exchange.list_log_entries(case.id, "author-list-sent")
    assert case.make_id(PAPER) in str(entry)
    assert "Tilly" not in str(entry)
    send(case, "Carys")
    assert read_list(case) == ["[Carys] was alone."]
    case.share(PAPER, "reviewer")
    assert "Nobody asked" in case.read(PAPER, "reviewer")


def test_a_reviewer_is_not_sent_sentences_that_another_may_have_written(case):
    """Nor is a relative sent anything."""
    hand_in(case, "reviewer", "manager", "mother")
    assert send(case, "Tilly") == 1
    assert find_list(case).people == (case.make_id("manager"),)


def test_the_officer_is_told_when_the_author_has_left_the_case(case):
    """Nothing is stored."""
    hand_in(case, "reviewer")
    reviewer = case.make_id("reviewer")
    case.announce("person.access-changed", person=reviewer, revision=2, active=False)
    with pytest.raises(Invalid, match="None of this document's authors"):
        send(case, "Tilly")
    assert find_list(case) is None


def test_no_list_is_sent_about_a_record_or_a_replaced_draft(case):
    """The list of the replaced draft is gone."""
    hand_in(case, "reviewer")
    send(case, "Tilly")
    case.upload("note", REPORT)
    case.upload("paper-second", "Alfie loved diggers.", replaces=PAPER)

    assert find_list(case) is None
    for name in (PAPER, "note"):
        with pytest.raises(Invalid, match="not the latest draft"):
            send(case, "Tilly", name=name)
