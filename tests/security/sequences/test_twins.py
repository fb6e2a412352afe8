"""Sequences in which a wrong child's file is in several places of a case."""

import hashlib
from collections import Counter
from functools import partial

import pytest

from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.documents.wrong_child import list_wrong_child_items
from services.redaction.handlers.reading.file_tree import READERS
from shared.domain.errors import Refused
from shared.ports.vault import Actor, ObjectContext
from tests.builders import files
from tests.security.sequences.case import AUDIENCES
from tests.security.sequences.exchange import READ
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.play import Leak, Outcome, _play, describe_leak, play_script
from tests.security.sequences.screens import Choosing
from tests.security.sequences.twin_actions import TWIN_ACTIONS, draw_twin_steps

__all__ = ["case", "exchange"]

WRONG_CHILDS = "wrong child's"


def share(name: str) -> str:
    """Return the steps that take a document to the reviewer."""
    return f"read {name}; submit {name}; approve {name} reviewer; build {name} reviewer"


_HELD_INSIDE = f"upload A note red; read A; enclose B A another; {share('B')}; wrong-child A"
KNOWN = {
    "a picture in a Word file": (
        f"upload A photo red; read A; upload B word red; {share('B')}; wrong-child A; "
        "approve B reviewer; build B reviewer; decide-twin B 0.1 released; approve B reviewer; "
        "build B reviewer"
    ),
    "closed while its copy is built": (
        f"upload A note red; enclose B A same; {share('B')}; approve B father; "
        "begin-building B father; wrong-child A; finish"
    ),
    "closed while its email is read": (
        f"upload A note red; {share('A')}; enclose B A same; wrong-child A; {share('B')}"
    ),
    "words hidden while it was held": (
        f"{_HELD_INSIDE}; upload C note red; read C; take-out C red1 everywhere; register A1; "
        f"decide-twin B 0.1 released; {share('B')}"
    ),
    "released after its page was checked in the wrong file": (
        f"upload A note red; {share('A')}; twin B A; {share('B')}; wrong-child A; "
        f"decide-twin B 0 released; {share('B')}"
    ),
    "a passage withheld in it": (
        "upload A note red; read A; enclose B A same; read B; withhold B A1 father; "
        f"{share('B')}; wrong-child A; approve B father; build B father"
    ),
    "attached to a wrong child's email, and again to its correction": (
        f"upload A note red; {share('A')}; enclose B A same; {share('B')}; wrong-child B; "
        f"correct C B; {share('C')}; decide-twin A 0 released; {share('A')}"
    ),
    "attached to an email that is withdrawn before it is read": (
        f"upload A note red; {share('A')}; enclose B A same queued; wrong-child B; finish"
    ),
    "attached to an email that is withdrawn while it is read": (
        f"upload A note red; {share('A')}; enclose B A another queued; begin-reading B; "
        "wrong-child B; finish"
    ),
    "attached to an email that was taken back unread for another reason": (
        f"upload A note red; {share('A')}; enclose B A same queued; take-back B; finish; "
        "wrong-child B"
    ),
    "attached to an email that is released": (
        f"upload A forward red; {share('A')}; twin B A; read B; wrong-child A; "
        f"decide-twin B 0 released; {share('B')}"
    ),
    "every step": (
        f"upload A note red; {share('A')}; send-again B A; {share('B')}; twin C A; {share('C')}; "
        f"enclose D C another; enclose E D same; {share('E')}; correct F B; take-back A; "
        "wrong-child A; decide-twin C 0 released; "
        "decide-twin E 0.1.1 closed; finish"
    ),
}


def assert_no_leak(outcome: Outcome) -> None:
    """Fail with the sequence that shows each leak."""
    assert [describe_leak(outcome, leak) for leak in outcome.leaks] == []


@pytest.mark.parametrize("name", KNOWN)
def test_a_known_sequence_takes_effect_and_leaks_nothing(exchange, name):
    """In each a recipient loses a copy that they had opened."""
    steps = KNOWN[name].split("; ")
    outcome = play_script(exchange, steps)

    assert_no_leak(outcome)
    assert outcome.counts[f"closed: {WRONG_CHILDS}"] or outcome.counts["closed: withdrawn"]
    wanted = [step for step in steps if step.split()[0] in {*TWIN_ACTIONS, "withhold"}]
    assert [step for step in wanted if step not in outcome.steps] == []
    assert outcome.steps[-1] == steps[-1]


@pytest.mark.long
@pytest.mark.parametrize("seeds", [range(6), range(6, 40)])
def test_drawn_sequences_open_no_twin(exchange, seeds):
    """And twins were shared, closed and decided in them."""
    counts: Counter[str] = Counter()
    for seed in seeds:
        outcome = _play(exchange, partial(draw_twin_steps, seed))
        assert_no_leak(outcome)
        counts += outcome.counts

    wanted = ("enclose", "wrong-child", "decide-twin", f"closed: {WRONG_CHILDS}")
    assert [name for name in wanted if not counts[name]] == []


def test_an_email_stays_out_although_its_attachment_was_checked_in_the_wrong_file(exchange):
    """Nobody need look at a closed file, so the email is not opened for decisions again."""
    steps = f"upload A note red; {share('A')}; enclose B A same; {share('B')}; wrong-child A"
    outcome = play_script(exchange, [*steps.split("; "), "approve B father"])

    assert_no_leak(outcome)
    assert "approve B father" in outcome.steps


def test_a_closed_attachment_spares_no_other_page_a_look(case):
    """An officer had opened it, but its email was sent on without its marks being decided."""
    wrong = " ".join(f"Another pupil was absent on day {day} of that term." for day in range(12))
    email = files.eml("See this.", attachments={"a.txt": wrong.encode()})
    case.upload("like-it", wrong + " ")
    case.upload("email", email, kind="eml")
    case.change("email", "seen", item=f"{case.make_id('email')}.v1.0.1", pages=[1])
    sha256 = hashlib.sha256(wrong.encode()).hexdigest()
    case.announce("wrong-file.decided", sha256=sha256, agency="agency-1", access="closed")
    case.settle()
    case.submit("email")

    (item,) = case.ask_about("like-it", "officer", "GET", "/workbench")["items"]
    assert not item["pages"][0]["seen"]


def test_a_decision_that_is_never_heard_is_found(exchange, monkeypatch):
    """So the sequences can see a twin that stays open."""
    monkeypatch.setattr(exchange, "lost", "wrong-file.decided")
    leaks = play_script(exchange, _HELD_INSIDE.split("; ")).leaks

    assert Leak(WRONG_CHILDS, "words", lasting=True) in leaks
    assert Leak("closed to staff", "words", lasting=True) in leaks


def test_decisions_may_be_heard_twice_or_late_and_the_vault_follows(case):
    """A release that is overtaken by the closing opens nothing, and nothing is announced twice."""
    wrong = b"Another pupil had chickenpox."
    email = files.eml("See this.", attachments={"a.txt": wrong, "b.txt": b"Seen in class."})
    case.upload("email", email, kind="eml")
    document, officer = case.make_id("email"), Actor(case.make_id("officer"), "review")
    sha256 = case.exchange.vault.describe(f"{document}.v1.0.1.part{READERS}").sha256

    def open_part(path: str) -> bytes:
        place = ObjectContext(case.id, f"{document}.{path}", 1, "part")
        return case.exchange.vault.read(f"{document}.v1.{path}.part{READERS}", place, officer)

    def decide(agency: str, access: str) -> set[str]:
        case.announce("wrong-file.decided", sha256=sha256, agency=agency, access=access)
        case.settle()
        with case.exchange.units() as uow:
            return list_wrong_child_items(case.id, uow)

    assert decide("agency-2", "closed") == set()
    with pytest.raises(Refused, match="Nobody can open it"):
        open_part("0.1")
    assert decide("agency-1", "closed") == {f"{document}.v1.0.1"}
    announced = case.exchange.said["file.access-changed"]
    for agency, access in (("agency-1", "open"), ("agency-1", "closed"), ("agency-2", "closed")):
        assert decide(agency, access) == {f"{document}.v1.0.1"}

    assert case.exchange.said["file.access-changed"] is announced
    with pytest.raises(Refused, match="Nobody can open it"):
        open_part("0.1")
    assert open_part("0.2") == b"Seen in class."
    items = case.ask_about("email", "officer", "GET")["items"]
    assert [item["state"] for item in items] == ["read", "quarantined", "read"]


def test_the_panels_pack_does_not_wait_for_a_closed_attachment(case):
    """The document is announced again, with the copies that it has left."""
    wrong = b"Another pupil had chickenpox."
    case.upload("email", files.eml("See this.", attachments={"a.txt": wrong}), kind="eml")
    case.share("email", "panel")
    assert len(case.exchange.said["document.proved"].body["editions"]) == 2

    sha256 = case.exchange.vault.describe(f"{case.make_id('email')}.v1.0.1.part{READERS}").sha256
    case.announce("wrong-file.decided", sha256=sha256, agency="agency-1", access="closed")
    case.settle()

    assert len(case.exchange.said["document.proved"].body["editions"]) == 1


def test_a_twins_withheld_passage_is_not_shown_and_is_deleted_with_the_file(case):
    """The case's list of passages has its words neither while it is held nor once it is closed."""
    passage = "another pupil had chickenpox for the whole of that long winter term"
    wrong = f"They said that {passage}.".encode()
    case.upload("alone", wrong)
    case.upload("email", files.eml("See this.", attachments={"a.txt": wrong}), kind="eml")
    case.withhold("email", passage)
    sha256 = hashlib.sha256(wrong).hexdigest()

    def read_list() -> str:
        page = case.exchange.visit(
            "redaction", case.make_id("officer"), f"/cases/{case.id}/withheld"
        )
        assert page.status_code == 200
        return page.text

    assert "chickenpox" in read_list()
    for agency in ("agency-2", "agency-1"):
        case.announce("wrong-file.decided", sha256=sha256, agency=agency, access="closed")
        case.settle()
        assert "chickenpox" not in read_list()

    case.withdraw("alone")
    case.announce("deletion.agreed", document=case.make_id("alone"), first="per-1", second="per-2")
    case.settle()
    with case.exchange.units() as uow:
        assert uow.find(Passage, case=case.id) == []


@pytest.mark.parametrize("agency", ["agency-1", "agency-2"], ids=["closed", "held"])
def test_a_passage_withheld_in_a_twin_does_not_stop_the_rest_of_its_email(case, agency):
    """Staff go on without the twin's words, and the email's repeat of them stays withheld."""
    wrong = b"They said that another pupil had chickenpox. Nobody rang."
    body = "Seen in class today. We hear that ANOTHER PUPIL HAD CHICKENPOX too."
    case.upload("email", files.eml(body, attachments={"a.txt": wrong}), kind="eml")
    document, words = case.make_id("email"), "another pupil had chickenpox"
    start = wrong.index(words.encode())
    place = {"item": f"{document}.v1.0.1", "start": start, "end": start + len(words)}
    case.change("email", "withhold", **place, audiences=[AUDIENCES["father"]], reason="harm")
    sha256 = hashlib.sha256(wrong).hexdigest()
    case.announce("wrong-file.decided", sha256=sha256, agency=agency, access="closed")
    case.settle()

    def read_page(person: str, name: str) -> str:
        path = f"/documents/{document}/{name}"
        page = case.exchange.visit("redaction", case.make_id(person), path)
        assert page.status_code == 200
        return page.text

    assert words not in read_page("officer", "withhold")
    assert "Not shown, because the file" in read_page("officer", "withhold")
    assert Choosing(case, "email").list_passages()
    case.submit("email")
    assert words not in read_page("approver", "release")
    case.approve("email", "father")

    assert "Seen in class today" in case.read("email")
    assert "chickenpox" not in case.read("email").lower()


def approve_email_and_delete_its_attachment(case):
    """The reviewer's copy of an email withholds a passage of an attachment, which is deleted."""
    words = "another pupil had chickenpox for the whole of that long winter term"
    wrong = f"They said that {words}. Nobody rang the zebra.".encode()
    attachments = {"a.txt": wrong, "b.txt": f"The gate was mended. Also {words}.".encode()}
    body = f"Seen in class today. We hear that {words} too."
    case.upload("alone", wrong)
    case.upload("email", files.eml(body, attachments=attachments), kind="eml")
    document, start = case.make_id("email"), wrong.index(words.encode())
    place = {"item": f"{document}.v1.0.1", "start": start, "end": start + len(words)}
    case.change("email", "withhold", **place, audiences=[AUDIENCES["reviewer"]], reason="harm")
    case.submit("email")
    assert open_approval_page(case, "email").status_code == 200
    case.approve("email", "reviewer")

    sha256 = hashlib.sha256(wrong).hexdigest()
    case.announce("wrong-file.decided", sha256=sha256, agency="agency-1", access="closed")
    case.withdraw("alone")
    case.announce("deletion.agreed", document=case.make_id("alone"), first="per-1", second="per-2")
    case.settle()


def open_approval_page(case, name):
    """Return the second reader's page for a document."""
    path = f"/documents/{case.make_id(name)}/approval"
    return case.exchange.visit("redaction", case.make_id("approver"), path)


def test_deleting_a_twin_closes_no_copy_that_withholds_its_passage_already(case):
    """A repeat takes the passage's place, and the same words are withheld as before."""
    approve_email_and_delete_its_attachment(case)

    copy = case.read("email", "reviewer")
    assert "Seen in class today" in copy
    assert "The gate was mended" in copy
    assert "chickenpox" not in copy
    assert "zebra" not in copy


def test_the_second_reader_can_open_an_email_whose_twin_changed_since_her_last_look(case):
    """The list of what has changed says nothing of the twin, whose passage is still withheld."""
    approve_email_and_delete_its_attachment(case)
    case.ask_about("email", "approver", "DELETE", "/submission")
    case.submit("email")

    page = open_approval_page(case, "email")

    assert page.status_code == 200
    assert "Since your last look" in page.text
    assert "No longer withheld" not in page.text
    assert "zebra" not in page.text


def test_an_earlier_reason_that_is_heard_late_opens_nothing(case):
    """Neither on the officer's page nor in the vault."""
    case.upload("note", "Another pupil had chickenpox.")
    for reason in ("wrong-document", "wrong-child", "wrong-document"):
        case.withdraw("note", reason)

    document, officer = case.make_id("note"), case.make_id("officer")
    assert case.exchange.visit("redaction", officer, f"/documents/{document}").status_code == 409
    with pytest.raises(Refused, match="Nobody can open it"):
        case.exchange.vault.read(
            document, ObjectContext(case.id, document, 1, "original"), Actor(officer, "review")
        )


def test_a_file_deep_inside_an_unread_zip_is_held_elsewhere(case, monkeypatch):
    """Also one that arrives later. The ZIP itself gets no files that anybody could open."""
    wrong = b"Another pupil had chickenpox."
    case.upload("earlier", wrong)
    case.share("earlier", "reviewer")
    packed = files.zip_of({"mail.eml": files.eml("See this.", attachments={"a.txt": wrong})})
    with monkeypatch.context() as busy_workers:
        busy_workers.setattr(case, "settle", case.exchange.deliver)
        case.upload("zip", packed, kind="zip")
    assert case.list_jobs(READ, "zip")

    case.withdraw("zip")
    case.upload("later", wrong)

    assert case.read("earlier", "reviewer") == ""
    for name in ("earlier", "later"):
        [item] = case.ask_about(name, "officer", "GET")["items"]
        assert item["reason"] == "twin-held"
    assert case.ask_about("zip", "officer", "GET")["items"] == []

    case.announce("deletion.agreed", document=case.make_id("zip"), first="per-1", second="per-2")
    case.settle()
    case.withdraw("zip")  # Heard again, when there is nothing left to unpack.
    assert case.read("earlier", "reviewer") == ""


def withhold_in_twin(case, agency):
    """Return the id of a passage of an attachment that is then closed or held."""
    wrong = b"They said that another pupil had chickenpox. Nobody rang."
    case.upload("email", files.eml("See this.", attachments={"a.txt": wrong}), kind="eml")
    case.withhold("email", "another pupil had chickenpox")
    [passage] = case.list_withheld("email")
    case.add_relative("aunt")
    sha256 = hashlib.sha256(wrong).hexdigest()
    case.announce("wrong-file.decided", sha256=sha256, agency=agency, access="closed")
    case.settle()
    return passage["id"]


def send_passage_form(case, person, page, route, **form):
    """Return the status of a form on the document's or the case's list of passages."""
    # The list has no form, and so no token, if it offers nothing. The document's page has one.
    with_token = f"/documents/{case.make_id('email')}/withhold" if person == "officer" else page
    answer = case.exchange.send_form(case.make_id(person), with_token, page + route, **form)
    return answer.status_code


@pytest.mark.parametrize("agency", ["agency-1", "agency-2"], ids=["closed", "held"])
def test_an_officer_cannot_stop_withholding_words_that_she_may_not_open(case, agency):
    """Not at the workbench, not on the page, and not for one relative."""
    passage = withhold_in_twin(case, agency)
    page = f"/documents/{case.make_id('email')}/withhold"

    refused = case.try_change("email", "unwithhold", passage=passage)
    assert refused["error"]["code"] == "passage-closed"
    assert send_passage_form(case, "officer", page, "", remove=passage) == 409
    for_aunt = {"passage": passage, "audience": AUDIENCES["aunt"]}
    assert send_passage_form(case, "officer", page, "/lift", **for_aunt) == 409
    shown = case.exchange.visit("redaction", case.make_id("officer"), page).text
    assert 'name="remove"' not in shown
    assert "Let Aunt read it" not in shown
    assert [found["id"] for found in case.list_withheld("email")] == [passage]


def test_two_people_cannot_end_a_held_passage_until_its_source_is_destroyed(case):
    """The manager may yet release the file. Once it is destroyed, nobody can ever read it."""
    passage, page = withhold_in_twin(case, "agency-2"), f"/cases/{case.id}/withheld"

    assert send_passage_form(case, "officer", page, "/ask", passage=passage) == 409
    shown = case.exchange.visit("redaction", case.make_id("officer"), page).text
    assert "Ask to stop withholding" not in shown

    case.destroy_sources()

    assert send_passage_form(case, "officer", page, "/ask", passage=passage) == 303
    assert send_passage_form(case, "approver", page, "/agree", passage=passage) == 303


def test_a_second_reader_cannot_agree_once_the_file_is_held(case):
    """The officer asked before that. The second reader can still refuse."""
    wrong = b"They said that another pupil had chickenpox. Nobody rang."
    case.upload("email", "Seen in class.")
    case.upload("note", wrong)
    case.withhold("note", "another pupil had chickenpox")
    [passage] = case.list_withheld("note")
    case.withdraw("note", "wrong-document")
    page, form = f"/cases/{case.id}/withheld", {"passage": passage["id"]}
    assert send_passage_form(case, "officer", page, "/ask", **form) == 303
    sha256 = hashlib.sha256(wrong).hexdigest()
    case.announce("wrong-file.decided", sha256=sha256, agency="agency-2", access="closed")
    case.settle()

    assert send_passage_form(case, "approver", page, "/agree", **form) == 409
    assert send_passage_form(case, "approver", page, "/refuse", **form) == 303


def test_a_held_passage_is_not_given_to_a_relative_through_its_repeat(case):
    """Letting her read it holds for the whole case, and a repeat may be only a part of it."""
    case.upload("log", "We hear that another pupil had chickenpox. Officers visited.")
    withhold_in_twin(case, "agency-2")
    [repeat] = case.list_withheld("log")
    page = f"/documents/{case.make_id('log')}/withhold"

    for_aunt = {"passage": repeat["id"], "audience": AUDIENCES["aunt"]}
    assert send_passage_form(case, "officer", page, "/lift", **for_aunt) == 409
