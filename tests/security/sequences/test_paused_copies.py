"""A copy that Lockgate knows may be unsafe is paused, and comes back without a new approval.

The texts are model-written.
"""

import json
from dataclasses import replace
from hashlib import sha256

import pytest

from services.redaction.domain.marks.decisions import proposal_id, span_of
from services.redaction.domain.records import Edition, EditionState, Proposal
from services.redaction.domain.spans import Category
from services.redaction.handlers.documents.reviews import edition_context
from shared.contracts.marks import Mark
from shared.domain.errors import Conflict, Refused, Unavailable
from shared.domain.ids import new_id
from shared.domain.purposes import PUBLIC_READ
from shared.ports.vault import COPY_WAITS, Actor, ObjectContext
from tests.builders.redaction.older_cases import CONVERT, mark_as_older
from tests.plain_words import said
from tests.security.sequences.case import AUDIENCES
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

HIS = "Owen Doyle attended the clinic and was given advice about sleep."
UNNOTICED = "The flat was warm, and the talk was of zabrowny and the weather."
NAMED = "A neighbour telephoned the surgery. She is called Zabrowny."
ADVICE = "Counsel thinks that the threshold for removal was met by the spring at the latest."
SENDER = Actor("notification", "deliver-pack")


def share(case, name, text, *recipients):
    """Have a text approved for these recipients."""
    case.upload(name, text)
    case.submit(name)
    for whom in recipients:
        case.approve(name, whom)


def get_edition(case, name, whom):
    """Return somebody's proved copy."""
    where = {"document": case.make_id(name), "audience": AUDIENCES[whom]}
    with case.exchange.units() as uow:
        [edition] = uow.find(Edition, state=EditionState.PROVED, **where)
    return edition


def open_copy(case, edition, actor=SENDER):
    """Open a copy in the vault, as whoever sends it does."""
    return case.exchange.vault.read(edition.object, edition_context(edition), actor)


def get_release(case, whom):
    """Return somebody's release, as storage lists it for them."""
    [release] = case.ask_storage(whom, "GET", "/releases").json
    return release


def read_pausing_words(case, name):
    """Return what Today shows under a waiting pack."""
    path = f"/documents/{case.make_id(name)}/pausing-words"
    return case.exchange.visit("redaction", case.make_id("approver"), path).text


def answer(case, name, whom):
    """The second reader says why the words may stay, and approves nothing."""
    risks = case.list_questions(name, whom)
    answers = [{"risk": risk["id"], "reason": "needed-for-learning"} for risk in risks]
    sent = {"audiences": [AUDIENCES[whom]], "answers": answers}
    case.ask_about(name, "approver", "POST", "/risks", json=sent)
    case.settle()


def test_a_relative_reads_nothing_from_the_save_of_a_register_until_the_search(case):
    """No event is delivered meanwhile, as when the broker is down. The reviewer reads on."""
    share(case, "plain", HIS, "father", "reviewer")
    share(case, "telling", UNNOTICED, "father")
    release = get_release(case, "father")
    proved = len(case.exchange.proved)

    case.register(label="Child Z", role="sibling", names=["Zabrowny"])

    paused = get_release(case, "father")
    assert (paused["items"], paused["paused_documents"]) == ([], 2)
    bundle = f"/bundles/{release['id']}"
    page = case.exchange.visit("storage", case.make_id("father"), bundle)
    assert "2 documents are paused while we make some checks" in said(page.text)
    for item in release["items"]:
        refused = case.ask_storage("father", "GET", f"/releases/{release['id']}/files/{item['id']}")
        assert (refused.status_code, refused.json["detail"]) == (409, COPY_WAITS)
        page = case.exchange.visit("storage", case.make_id("father"), f"{bundle}/read/{item['id']}")
        assert COPY_WAITS in said(page.text)
    found = case.exchange.visit("storage", case.make_id("father"), f"{bundle}/search?words=sleep")
    assert "advice about" not in found.text
    assert "sleep" in case.read("plain", "reviewer")

    case.settle()
    assert "sleep" in case.read("plain")
    assert case.read("telling") == ""
    assert get_release(case, "father")["paused_documents"] == 0
    assert len(case.exchange.proved) == proved


def test_a_name_pauses_a_professionals_copy_once_a_person_has_redacted_it(case):
    """The guess alone does not. The same copies come back, each with one answer."""
    share(case, "note", f"{HIS} {UNNOTICED}", "reviewer", "panel")
    annex = get_edition(case, "note", "panel")
    case.upload("letter", NAMED)
    assert case.list_questions("note", "reviewer")
    assert "zabrowny" in case.read("note", "reviewer")
    assert open_copy(case, annex)
    assert read_pausing_words(case, "note") == ""

    assert not case.decide("letter", "Zabrowny", "accepted", scope="here")["error"]

    assert case.read("note", "reviewer") == ""
    with pytest.raises(Conflict, match="copy-unsearched"):
        open_copy(case, annex)
    path = f"/documents/{case.make_id('note')}"
    page = case.exchange.visit("redaction", case.make_id("officer"), path)
    assert "Paused for" in said(page.text)
    assert read_pausing_words(case, "note") == "\u201czabrowny\u201d"

    answer(case, "note", "panel")
    assert read_pausing_words(case, "note") == ""
    assert open_copy(case, annex)
    assert case.read("note", "reviewer") == ""
    answer(case, "note", "reviewer")
    assert "zabrowny" in case.read("note", "reviewer")


def test_a_pause_ends_when_the_officer_takes_her_redaction_back(case):
    """Nobody need answer anything then."""
    share(case, "note", f"{HIS} {UNNOTICED}", "reviewer")
    case.upload("letter", NAMED)
    redacted = case.decide("letter", "Zabrowny", "accepted", scope="here")
    assert case.read("note", "reviewer") == ""

    assert not case.try_change("letter", "undo", change=redacted["key"])["error"]

    assert "zabrowny" in case.read("note", "reviewer")


def test_words_that_a_second_reader_allowed_pause_nothing(case):
    """She was asked while the name was only a guess."""
    share(case, "note", f"{HIS} {UNNOTICED}", "reviewer")
    case.upload("letter", NAMED)
    answer(case, "note", "reviewer")

    case.decide("letter", "Zabrowny", "accepted", scope="here")

    assert "zabrowny" in case.read("note", "reviewer")


def test_a_quotation_of_withheld_advice_pauses_the_copy_of_whoever_it_is_withheld_from(case):
    """The partners' copy stays open."""
    share(case, "note", f"{HIS} {ADVICE}", "reviewer", "partners")
    case.upload("advice", f"This advice is privileged.\n\n{ADVICE}\n\nIt must not be passed on.")

    how = {"audiences": [AUDIENCES["reviewer"]], "reason": "harm", "whole": True}
    item = case.locate("advice", "privileged")["item"]
    assert not case.try_change("advice", "withhold", item=item, **how)["error"]

    assert case.read("note", "reviewer") == ""
    assert get_release(case, "reviewer")["paused_documents"] == 1
    assert open_copy(case, get_edition(case, "note", "partners"))


def test_a_published_report_is_not_paused(case):
    """Its question is announced, for the manager's Today."""
    share(case, "paper-report", f"{HIS} {UNNOTICED}", "public")
    case.upload("letter", NAMED)
    case.decide("letter", "Zabrowny", "accepted", scope="here")

    report = get_edition(case, "paper-report", "public")
    assert open_copy(case, report, Actor("public", PUBLIC_READ))
    assert case.exchange.said["edition.questioned"].body["edition"] == report.id


def withhold_without_broker(case):
    """Withhold a sentence from the reviewer. Return the answer, and deliver no event."""
    case.ask_about("note", "approver", "DELETE", "/submission")
    case.settle()
    change = {"key": new_id("key"), "op": "withhold", **case.locate("note", ADVICE)}
    change |= {"audiences": [AUDIENCES["reviewer"]], "reason": "harm"}
    path = f"/documents/{case.make_id('note')}/changes"
    sent = {"changes": [change], "workbench": False}
    return case.exchange.ask("redaction", case.make_id("officer"), "POST", path, json=sent)


def test_a_copy_is_closed_when_the_officer_is_answered(case):
    """Storage has heard no event."""
    share(case, "note", f"{HIS} {ADVICE}", "reviewer")
    edition = get_edition(case, "note", "reviewer")

    assert withhold_without_broker(case).status_code == 200

    assert case.read("note", "reviewer") == ""
    with pytest.raises(Refused, match="copy-withdrawn"):
        open_copy(case, edition)
    case.settle()


def test_the_officer_is_told_if_storage_did_not_confirm_the_closing(case, monkeypatch):
    """Her change stands, and its event closes the copy."""

    def be_away(_stops):
        raise Unavailable("vault-unreachable", "The vault does not answer.")

    share(case, "note", f"{HIS} {ADVICE}", "reviewer")
    monkeypatch.setattr(case.exchange.vault, "stop_copies", be_away)

    told = withhold_without_broker(case)

    assert (told.status_code, told.json["code"]) == (503, "closing-unconfirmed")
    case.settle()
    assert case.read("note", "reviewer") == ""


def test_an_upgrade_pauses_a_relatives_copy_until_it_is_searched(case):
    """It needs no new approval, and the reviewer's copy is never away."""
    share(case, "note", HIS, "father", "reviewer")
    with case.exchange.units() as uow:
        mark_as_older(case.id, uow)
        uow.commit()
    case.exchange.lost = "case.upgraded"
    case.exchange.tick(CONVERT)
    case.exchange.lost = ""
    assert case.read("note") == ""
    assert "sleep" in case.read("note", "reviewer")

    case.exchange.deliver_again(case.exchange.said["case.upgraded"])
    case.settle()
    assert "sleep" in case.read("note")


def test_an_upgrade_only_adds_marks(case):
    """Today's guess at whose name it is must not close the copies that people approved."""
    case.upload("note", HIS)
    with case.exchange.units() as uow:
        [name] = uow.find(Proposal, document=case.make_id("note"), entry="Father")
        uow.remove(Proposal, name.id)
        older = replace(name, label="Family member", entry="")
        uow.add(replace(older, id=proposal_id(name.item, span_of(older))))
        uow.commit()
    case.submit("note")
    for whom in ("father", "reviewer"):
        case.approve("note", whom)
    with case.exchange.units() as uow:
        mark_as_older(case.id, uow)
        uow.commit()

    case.exchange.tick(CONVERT)
    case.settle()
    assert "[Family member] attended" in case.read("note", "reviewer")
    assert "sleep" in case.read("note")


def test_an_upgrade_closes_a_relatives_copy_that_shows_what_is_found_today(case):
    """The earlier release missed the number."""
    case.upload("note", f"{HIS} The neighbour is on 07700 900456.")
    with case.exchange.units() as uow:
        [number] = uow.find(Proposal, document=case.make_id("note"), category=Category.PHONE)
        uow.remove(Proposal, number.id)
        uow.commit()
    case.submit("note")
    case.approve("note", "father")
    assert "900456" in case.read("note")
    with case.exchange.units() as uow:
        mark_as_older(case.id, uow)
        uow.commit()

    case.exchange.tick(CONVERT)
    case.settle()
    assert (case.read("note"), get_release(case, "father")["paused_documents"]) == ("", 0)


def test_a_long_run_of_withheld_words_pauses_a_professionals_copy(case):
    """Both sentences begin and end differently. Her chronology says that something is paused."""
    words = "the key is kept under the blue plant pot by the back gate"
    share(case, "note", f"Staff heard that {words} so that he can let himself in.", "reviewer")
    secret = f"A caller said {words}, and asked not to be named."
    case.upload("call", secret)
    case.withhold("call", secret, "reviewer")

    assert get_release(case, "reviewer")["paused_documents"] == 1
    page = case.exchange.visit(
        "redaction", case.make_id("reviewer"), f"/cases/{case.id}/chronology"
    )
    assert "1 document is paused" in said(page.text)
    assert case.ask("reviewer", "GET", f"/cases/{case.id}/chronology")["paused_documents"] == 1
    download = case.exchange.ask(
        "redaction",
        case.make_id("reviewer"),
        "GET",
        f"/cases/{case.id}/chronology/download?type=csv",
    )
    assert "Paused while we make some checks" in download.text


class SignedText:
    """A decision's text that redaction checks for intake."""

    def __init__(self, case, words):
        self.case, key = case, case.make_id("decision")
        content = json.dumps({"rationale": words}).encode()
        place = ObjectContext(case.id, key, 1, "decision")
        case.exchange.vault.seal(key, place, [content], Actor("intake", "prepare"))
        self.about = {"decision": key, "version": 1, "object": key}
        self.about["content_hash"] = sha256(content).hexdigest()
        case.announce("decision.prepared", **self.about)
        case.settle()

    def list_marks(self):
        """Return what blocks it now."""
        answers = [
            self.case.exchange.said.get(f"decision.{kind}") for kind in ("marked", "cleared")
        ]
        own = [event for event in answers if event and event.case == self.case.id]
        last = max(own, key=lambda event: event.sequence)
        return [Mark.parse(mark) for mark in last.body.get("marks", ())]

    def pass_words(self):
        """A second reader passes whatever she can."""
        marks = [str(mark) for mark in self.list_marks()]
        self.case.announce("decision.passed", **self.about, person="approver", marks=marks)
        self.case.settle()


def test_words_that_were_allowed_in_a_decision_stay_allowed(case):
    """An officer redacts the same name in a record after the partners have signed."""
    text = SignedText(case, "The audit follows the method of Priya Raman.")
    text.pass_words()
    assert text.list_marks() == []

    case.upload("letter", "Mrs Priya Raman, a neighbour, telephoned the surgery.")
    case.decide("letter", "Priya Raman", "accepted", scope="here")

    assert text.list_marks() == []


def test_one_answer_frees_a_decision_whose_words_were_withheld_after_it_was_cleared(case):
    """A new text with the same words cannot be passed."""
    text = SignedText(case, ADVICE)
    assert text.list_marks() == []
    case.upload("advice", f"{HIS}\n\n{ADVICE}")
    assert not case.withhold("advice", ADVICE, "panel")["error"]
    assert text.list_marks()

    text.pass_words()
    assert text.list_marks() == []


def test_a_signed_text_waits_for_a_name_that_an_officer_has_redacted_since(case):
    """She decided it in one place only. One answer frees the text."""
    text = SignedText(case, "Nobody asked why the smell of zabrowny polish was not followed up.")
    assert text.list_marks() == []

    case.upload("letter", NAMED)
    case.decide("letter", "Zabrowny", "accepted", scope="here")
    assert text.list_marks()

    text.pass_words()
    assert text.list_marks() == []


def test_an_everyday_word_pauses_a_copy_if_it_was_redacted_in_that_very_spelling(case):
    """Then nobody has guessed that it is the name."""
    share(case, "note", "She had been left with pickle for the whole weekend.", "reviewer")
    case.upload("letter", "The lodger, known to all as pickle, had a key.")

    selected = case.locate("letter", "pickle")
    assert not case.try_change("letter", "select", **selected, category="person")["error"]

    assert get_release(case, "reviewer")["paused_documents"] == 1


def test_a_relative_who_reads_on_the_site_is_told_that_it_is_confidential(case):
    """He reads the words alone, without the PDF's margins."""
    share(case, "paper-report", HIS, "father")
    release = get_release(case, "father")
    path = f"/bundles/{release['id']}/read/{release['items'][0]['id']}"

    assert "Confidential" in said(case.exchange.visit("storage", case.make_id("father"), path).text)


def reopen(case, name):
    """The officer opens a document for decisions again, and decides nothing."""
    case.ask_about(name, "officer", "DELETE", "/submission")
    case.settle()


@pytest.mark.parametrize("is_reopened_first", [False, True])
@pytest.mark.parametrize("how", ["redacted", "withheld"])
def test_opening_a_document_for_decisions_again_ends_no_pause(case, how, is_reopened_first):
    """The question has then become a suggestion, which nobody has decided."""
    share(case, "note", f"{UNNOTICED}\n\n{ADVICE}", "panel")
    annex = get_edition(case, "note", "panel")
    case.upload("letter", NAMED if how == "redacted" else f"{HIS}\n\n{ADVICE}")
    if is_reopened_first:
        reopen(case, "note")
    assert open_copy(case, annex)

    if how == "redacted":
        case.decide("letter", "Zabrowny", "accepted", scope="here")
    else:
        whole = {"item": case.locate("letter", "Counsel")["item"], "whole": True}
        case.try_change("letter", "withhold", audiences=["PANEL"], reason="harm", **whole)
    if not is_reopened_first:
        reopen(case, "note")

    with pytest.raises(Conflict, match="copy-unsearched"):
        open_copy(case, annex)
    assert read_pausing_words(case, "note")


def test_words_that_a_second_reader_allowed_pause_nothing_when_their_document_is_reopened(case):
    """Her answer still holds."""
    share(case, "note", UNNOTICED, "panel")
    case.upload("letter", NAMED)
    case.decide("letter", "Zabrowny", "accepted", scope="here")
    answer(case, "note", "panel")

    reopen(case, "note")

    assert open_copy(case, get_edition(case, "note", "panel"))


def test_a_signed_text_waits_for_an_everyday_word_that_was_added_as_a_name(case):
    """As an annex with that word does."""
    text = SignedText(case, "Nobody asked why the child was left with dumpling so often.")
    case.upload("letter", "The lodger, known to all as dumpling, had a key.")

    added = {"words": "dumpling", "category": "person", "label": "Person"}
    case.ask_about("letter", "officer", "POST", "/words", json=added)
    case.settle()

    assert text.list_marks()
