"""Which copies close when the rules change, and for what reason. The texts are model-written."""

from dataclasses import replace

import pytest

from services.redaction.cache import Cache
from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.second_reading.residual import RiskKind, make_risk
from services.redaction.handlers.rules.second_reading import file_questions
from tests.builders.redaction.older_cases import CONVERT, mark_as_older
from tests.plain_words import said
from tests.security.sequences.case import AUDIENCES
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

HIS = "Owen Doyle attended the clinic and was given advice about sleep."
BROTHER = "Kit Pugh was admitted to the ward with croup."
HERS = "Carys Pugh has taken lithium since a breakdown at college, and missed two reviews."
UNNOTICED = "The flat was warm, and the talk was of zabrowny and the weather."
NAMED = "Mrs Ottilie Zabrowny, a neighbour, telephoned the surgery."


def _get_stage(case, name):
    board = case.ask("officer", "GET", f"/cases/{case.id}/board")
    [row] = [row for row in board["documents"] if row["id"] == case.make_id(name)]
    return row["stage"]


def _get_reason(case):
    return case.exchange.said["edition.withdrawn"].body["reason"]


def _share(case, name, text, *recipients):
    case.upload(name, text)
    case.submit(name)
    for whom in recipients:
        case.approve(name, whom)


def _leave_out(case, name, words, whom):
    """The second reader leaves a paragraph out of one relative's copy, as not about them."""
    case.ask_about(name, "approver", "DELETE", "/submission")
    case.settle()
    how = {"audiences": [AUDIENCES[whom]], "reason": "not-theirs"}
    assert not case.try_change(name, "withhold", **case.locate(name, words), **how)["error"]


def test_a_corrected_register_that_raises_a_question_closes_the_fathers_copy(case):
    """The boy turns out to be another man's son. The reviewer reads on."""
    case.register(label="Child B", role="sibling", names=["Kit Pugh"])
    _share(case, "note", f"{HIS}\n\n{BROTHER}", "father", "reviewer")
    assert "croup" in case.read("note")

    case.register(label="Father B", role="parent", names=["Gethin Rees"])
    case.settle()

    query = {"audience": AUDIENCES["father"]}
    assert case.ask_about("note", "approver", "GET", "/copies", query_string=query)["passages"]
    assert case.read("note") == ""
    assert _get_reason(case) == "new-question"
    assert "croup" in case.read("note", "reviewer")
    assert _get_stage(case, "note") == "second-reader"


def test_a_paragraph_left_out_for_him_closes_his_draft_report_that_repeats_it(case):
    """A report may still tell it, but only once its second reader has said why."""
    _share(case, "paper-report", f"{HIS}\n\n{HERS}", "father")
    _share(case, "note", f"{HIS}\n\n{HERS}")
    assert "lithium" in case.read("paper-report")

    _leave_out(case, "note", HERS, "father")

    assert case.read("paper-report") == ""
    assert _get_stage(case, "paper-report") == "second-reader"
    case.approve("paper-report", "father")
    assert "lithium" in case.read("paper-report")


def test_a_name_found_later_closes_a_relatives_copy_and_no_professionals(case):
    """The document says why, and is not finished until a second reader has answered."""
    _share(case, "note", f"{HIS} {UNNOTICED}", "father", "reviewer")
    assert "zabrowny" in case.read("note")

    case.upload("letter", NAMED)

    assert case.read("note") == ""
    assert "zabrowny" in case.read("note", "reviewer")
    page = case.exchange.visit(
        "redaction", case.make_id("officer"), f"/documents/{case.make_id('note')}"
    )
    assert "Closed for Father: there is a new question" in said(page.text)


def test_a_doubt_leaves_a_published_report_up_and_is_announced_until_it_is_answered(case):
    """The same copy stays, so nothing is sent again."""
    _share(case, "paper-report", f"{HIS}\n\n{HERS}", "public", "reviewer", "panel", "partners")
    _share(case, "note", f"{HIS}\n\n{HERS}")
    case.exchange.said.pop("edition.withdrawn", None)
    proved = len(case.exchange.proved)

    _leave_out(case, "note", HERS, "father")

    questioned = case.exchange.said["edition.questioned"]
    assert (questioned.case, questioned.body["audience"]) == (case.id, "PUBLIC")
    assert questioned.body["open"]
    assert _get_stage(case, "paper-report") == "question"

    case.approve("paper-report", "public")
    assert not case.exchange.said["edition.questioned"].body["open"]
    assert _get_stage(case, "paper-report") == "finished"
    assert "edition.withdrawn" not in case.exchange.said
    assert len(case.exchange.proved) == proved


def test_keeping_a_doubtful_match_leaves_a_published_report_up(case):
    """Nor is it forecast to come down. Once it is approved again, intake hears that it is ready."""
    _share(case, "paper-report", "The nursery was open every Friday in term.", "public")
    case.exchange.said.pop("edition.withdrawn", None)
    path = f"/cases/{case.id}/register"
    known = case.ask("officer", "GET", path)
    cook = {"label": "Cook", "kind": "person", "role": "other", "names": ["Ann Friday"]}
    known["register"]["entries"].append(cook)
    sent = {"base_version": known["version"], "register": known["register"]}
    forecast = case.ask("officer", "POST", f"{path}/forecast", json=sent)

    case.ask("officer", "PUT", path, json=sent)
    case.settle()
    assert not case.decide("paper-report", "Friday", "rejected", scope="here")["error"]
    case.exchange.said.pop("document.proved")
    case.share("paper-report", "public")

    assert "edition.withdrawn" not in case.exchange.said
    assert forecast["withdraws"] == []
    assert not case.exchange.said["edition.questioned"].body["open"]
    assert case.exchange.said["document.proved"].body["audience"] == "PUBLIC"


def test_a_keep_in_a_reopened_document_closes_no_copy(case):
    """Its question is about the next copy. The one that he has still hides the name."""
    _share(case, "note", f"{HIS} {NAMED}", "father")
    case.ask_about("note", "approver", "DELETE", "/submission")

    assert not case.decide("note", "Ottilie Zabrowny", "rejected", scope="here")["error"]

    assert "sleep" in case.read("note")


def test_an_upgrade_raises_no_question_about_an_approved_copy(case, monkeypatch):
    """The new release would ask one more question. What is hidden afterwards still closes it."""
    case.upload("note", f"{HIS} {UNNOTICED}")
    case.share_alone("note")
    with case.exchange.units() as uow:
        for record in uow.find(ApprovedCopy, case=case.id):
            uow.save(replace(record, release="an earlier one"))
        mark_as_older(case.id, uow)
        uow.commit()
    # A new release starts in a new process, and so remembers no earlier question.
    monkeypatch.setattr(Cache, "get", lambda _cache, _key, make: make())
    monkeypatch.setattr(
        file_questions,
        "residual_risks",
        lambda item, text, *_, **__: [make_risk(item, RiskKind.EVENT, [(0, len(text))])],
    )

    case.exchange.tick(CONVERT)
    case.register(label="Cousin", role="relative", names=["Bryn Tudor"])
    case.settle()
    assert case.list_questions("note", "father")
    assert "sleep" in case.read("note")

    case.upload("letter", NAMED)
    assert case.read("note") == ""


def test_an_officers_own_mark_is_not_blamed_on_a_register_that_is_still_being_applied(
    case, monkeypatch
):
    """In a large case that takes minutes."""
    _share(case, "note", HIS, "reviewer")
    monkeypatch.setattr(case.exchange, "lost", "register.changed")
    case.register(label="Cousin", role="relative", names=["Bryn Tudor"])

    _take_out_words(case)

    assert _get_reason(case) == "more-taken-out"


def _take_out_words(case):
    case.ask_about("note", "approver", "DELETE", "/submission")
    place = case.locate("note", "clinic")
    assert not case.try_change("note", "select", **place, everywhere=False)["error"]


def _withhold_passage(case):
    case.ask_about("note", "approver", "DELETE", "/submission")
    assert not case.withhold("note", HIS, "reviewer")["error"]


def _register_a_word(case):
    case.register(label="Neighbour", role="other", names=["Zabrowny"])
    case.settle()


def _rename_the_neighbour(case):
    case.upload("letter", NAMED)
    assert case.send_row("officer", "label", "Zabrowny", label="Caller 1")["status"] == 200


@pytest.mark.parametrize(
    ("text", "change", "reason"),
    [
        (HIS, _take_out_words, "more-taken-out"),
        (HIS, _withhold_passage, "passage-withheld"),
        (UNNOTICED, _register_a_word, "register-changed"),
        (NAMED, _rename_the_neighbour, "label-changed"),
    ],
)
def test_the_reason_that_is_announced_and_logged_is_the_true_one(case, text, change, reason):
    """The manager reads it in the case's log."""
    _share(case, "note", text, "reviewer")

    change(case)

    assert case.read("note", "reviewer") == ""
    assert _get_reason(case) == reason
    [entry] = case.exchange.list_log_entries(case.id, "edition-withdrawn")
    assert entry["facts"]["reason"] == reason
