"""For a relative or the public, a program takes the same steps as a browser. Model-written texts."""

from email.message import EmailMessage

import pytest

from tests.security.sequences.case import AUDIENCES
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

FATHER = AUDIENCES["father"]
HARMLESS = "Owen Doyle came to the meeting on time."
CALL = "The caller from the corner shop heard shouting through the wall."
REPORT = "paper-report"


def send(case, person, method, path, name="note", **how):
    """Return the API's answer about a document, whatever it is."""
    path = f"/documents/{case.make_id(name)}{path}"
    answer = case.exchange.ask("redaction", case.make_id(person), method, path, **how)
    case.settle()
    return answer


def try_to_approve(case, name="note", whom="father"):
    """Answer every question and ask for the approval. Return why it is refused, if it is."""
    sent = {"audiences": [AUDIENCES[whom]]}
    if risks := case.list_questions(name, whom):
        answers = [{"risk": risk["id"], "reason": "needed-for-learning"} for risk in risks]
        case.ask_about(name, "approver", "POST", "/risks", json=sent | {"answers": answers})
    return send(case, "approver", "POST", "/approvals", name, json=sent).json.get("code")


@pytest.fixture
def note(case):
    """A case with a record that was sent on, and in which nobody has chosen."""
    case.upload("note", f"{HARMLESS}\n\n{CALL}")
    case.submit("note")
    return case


def test_one_person_cannot_give_a_relative_a_record(note):
    """Whatever she answers. Professionals get it as before."""
    assert try_to_approve(note) == "passages-not-submitted"
    assert note.read("note") == ""
    assert try_to_approve(note, whom="reviewer") is None


def test_nor_a_record_that_is_inside_a_paper(case):
    """Nobody can choose its passages, so it must be withheld from him."""
    email = EmailMessage()
    email["Subject"] = "The review"
    email.set_content("The review has ended.")
    email.add_attachment(CALL, filename="log.txt")
    case.upload(REPORT, email.as_bytes(), kind="eml")
    case.submit(REPORT)
    assert try_to_approve(case, REPORT) == "passages-not-submitted"

    page = f"/documents/{case.make_id(REPORT)}/withhold"
    form = {"what": case.locate(REPORT, CALL)["item"], "audience": FATHER, "reason": "not-theirs"}
    case.exchange.send_form(case.make_id("approver"), page, f"{page}/at-approval", **form)
    case.approve(REPORT, "father")
    assert "has ended" in case.read(REPORT)
    assert "corner shop" not in case.read(REPORT)


@pytest.mark.parametrize(
    ("name", "whom"), [("note", "public"), (REPORT, "public"), (REPORT, "father")]
)
def test_a_copy_that_was_not_fetched_is_not_approved(case, name, whom):
    """The Panel's copy of the same document needs no fetching."""
    case.upload(name, "The review has ended.")
    case.submit(name)
    assert try_to_approve(case, name, whom) == "copy-unread"
    assert try_to_approve(case, name, "panel") is None


# --- the officer ----------------------------------------------------------------------------------
def list_passages(case, name="note"):
    """Return the father's passages, as a program gets them."""
    return send(case, "officer", "GET", "/passages", name, query_string={"audience": FATHER}).json


def choose(case, name="note", person="officer", path="/passages", **choices):
    """Send choices about the passages as they are now, and return the answer."""
    sent = {"audience": FATHER, "version": list_passages(case, name)["version"], **choices}
    return send(case, person, "POST", path, name, json=sent)


def fetch(case, name="note", whom="father", person="approver"):
    """Return what the second reader has yet to confirm."""
    return send(case, person, "GET", "/copies", name, query_string={"audience": AUDIENCES[whom]})


def confirm(case, fetched, name="note", whom="father"):
    """Quote the receipt of what was fetched, and return how much is still unconfirmed."""
    sent = {"audiences": [AUDIENCES[whom]], "receipt": fetched["receipt"]}
    return send(case, "approver", "POST", "/copies", name, json=sent).json["unconfirmed"]


def test_he_gets_what_an_officer_chose_and_a_second_reader_fetched(note):
    """Each step is refused until the one before it is done."""
    harmless, call = list_passages(note)["passages"]
    assert (harmless["text"], call["state"]) == (HARMLESS, "undecided")
    choose(note, show=[{"passage": harmless["id"]}])
    assert try_to_approve(note) == fetch(note).json["code"] == "passages-not-submitted"
    choose(note, submit=True)
    assert try_to_approve(note) == "passages-unconfirmed"

    fetched = fetch(note).json
    assert [passage["text"] for passage in fetched["passages"]] == [HARMLESS]
    [page] = fetched["pages"]
    assert ("on time" in page["text"], "corner shop" in page["text"]) == (True, False)
    picture = page["picture"].partition(note.make_id("note"))[2]
    assert send(note, "approver", "GET", picture).data.startswith(b"\x89PNG")
    assert confirm(note, {"receipt": "made up"}) == 2
    assert confirm(note, fetched) == 0
    assert fetch(note).json["receipt"] == ""

    assert try_to_approve(note) is None
    assert "on time" in note.read("note")
    assert "corner shop" not in note.read("note")


def test_no_stop_is_passed_unless_it_is_named(note):
    """Then nothing of the request is saved, also if only a part is to be shown."""
    choose(note, show=[{"passage": "0-0"}], submit=True)
    note.upload("later", f"The gate was mended.\n\nIt rained. {CALL}")
    stopped = list_passages(note, "later")["passages"][1]
    [stop] = stopped["stops"]
    assert stop["repeats"][0][0] in CALL

    refusals = [([], "fields-invalid"), ([stopped["parts"][0]["start"]], "passage-hinted")]
    for parts, code in refusals:
        show = [{"passage": "0-0"}, {"passage": stopped["id"], "parts": parts}]
        assert choose(note, "later", show=show).json["code"] == code
    whole = [{"passage": "0-0"}, {"passage": stopped["id"]}]
    assert choose(note, "later", show=whole).json["code"] == "passage-hinted"
    assert list_passages(note, "later")["passages"][0]["state"] == "undecided"
    show[1]["stops"] = [stop["id"]]
    choose(note, "later", show=show)
    parts = list_passages(note, "later")["passages"][1]["parts"]
    assert [part["text"] for part in parts if part["is_shown"]] == ["It rained."]


@pytest.mark.parametrize(
    ("choices", "code"),
    [
        ({"version": "another", "show": [{"passage": "0-0"}]}, "passages-changed"),
        ({"show": [{"passage": "0-9"}]}, "not-found"),
        ({"show": [{"passage": "0-0"}], "leave_out": [{"passage": "0-0"}]}, "passage-twice"),
        ({"show": [{"passage": "0-0", "parts": [3]}]}, "parts-unknown"),
        ({"audience": "REVIEWER", "submit": True}, "audience-unknown"),
    ],
)
def test_a_wrong_choice_changes_nothing(note, choices, code):
    """It is refused whole."""
    before = list_passages(note)
    assert choose(note, **choices).json["code"] == code
    assert list_passages(note) == before


def test_a_requester_has_a_decision_and_a_reason_for_each_passage(note):
    """The second reader is given what is left out too."""
    note.announce("requester.changed", request="request-1", audience=FATHER, open=True)
    note.settle()
    show = [{"passage": "0-0"}]
    assert choose(note, show=show, submit=True).json["code"] == "passages-undecided"
    assert choose(note, leave_out=[{"passage": "0-1"}]).json["code"] == "reason-needed"
    choose(note, show=show, leave_out=[{"passage": "0-1", "reason": "third-party"}], submit=True)

    reasons = [passage["reason"] for passage in fetch(note).json["passages"]]
    assert reasons == ["", "Third-party information"]


# --- the second reader ----------------------------------------------------------------------------
def leave_out(case, *going):
    """The second reader leaves out these passages or parts."""
    return choose(case, person="approver", path="/passages/check", leave_out=list(going))


def test_neither_reader_can_take_the_others_step(note):
    """Nor can the second reader leave anything out before it is sent on."""
    assert choose(note, person="approver", submit=True).status_code == 404
    assert leave_out(note, {"passage": "0-0"}).json["code"] == "passages-not-submitted"
    choose(note, show=[{"passage": "0-0"}], submit=True)
    assert fetch(note, person="officer").status_code == 404
    assert choose(note, path="/passages/check").status_code == 404


def test_what_she_leaves_out_is_pointed_out_if_it_is_shown_again(note):
    """An earlier receipt does not confirm the passage that has come back."""
    both = [{"passage": "0-0"}, {"passage": "0-1"}]
    choose(note, show=both, submit=True)
    assert leave_out(note, {"passage": "0-1"}).status_code == 200
    fetched = fetch(note).json
    choose(note, show=both, submit=True)
    assert confirm(note, fetched) > 0
    assert try_to_approve(note) == "passages-unconfirmed"

    [said] = fetch(note).json["passages"][1]["notes"]
    assert said == "You left this passage out, and an officer has shown it again"


def test_if_she_leaves_out_everything_he_is_not_to_get_the_record(note):
    """So it waits for nobody."""
    choose(note, show=[{"passage": "0-0"}], submit=True)
    leave_out(note, {"passage": "0-0"})
    [row] = note.ask("officer", "GET", f"/cases/{note.id}/board")["documents"]
    assert FATHER not in row["waiting"]


def test_a_long_copy_is_fetched_a_few_pages_at_a_time(case):
    """It is approved only after the last."""
    case.upload("note", "\n\n".join(f"The gate was mended {n} times." for n in range(500)))
    case.submit("note")
    first = fetch(case, whom="public").json
    assert len(first["pages"]) == 10
    assert confirm(case, first, whom="public") > 0
    assert try_to_approve(case, whom="public") == "copy-unread"
    case.confirm_copies("note", "public")
    assert try_to_approve(case, whom="public") is None


def test_a_paper_is_fetched_again_for_a_newer_secret(case):
    """The whole of it comes with the secret's words."""
    case.upload("note", CALL)
    case.upload(REPORT, "The review has ended.")
    case.submit(REPORT)
    case.confirm_copies(REPORT, "father")
    case.withhold("note", CALL)
    assert try_to_approve(case, REPORT) == "secrets-unread"

    fetched = fetch(case, REPORT).json
    assert fetched["secrets"] == [{"audiences": [FATHER], "words": CALL}]
    assert "has ended" in " ".join(page["text"] for page in fetched["pages"])
    assert confirm(case, fetched, REPORT) == 0
    assert try_to_approve(case, REPORT) is None


def test_a_file_of_which_nothing_was_chosen_does_not_stop_the_search_of_surviving_copies(case):
    """Storage refuses to open it. The rest of his copy is searched, and stays."""
    email = EmailMessage()
    email.set_content(HARMLESS)
    email.add_attachment(CALL, filename="log.txt")
    case.upload("note", email.as_bytes(), kind="eml")
    case.submit("note")
    [his] = (passage for passage in list_passages(case)["passages"] if "on time" in passage["text"])
    choose(case, show=[{"passage": his["id"]}], submit=True)
    case.approve("note", "father")

    case.destroy_sources()
    case.register(label="Cousin", role="relative", names=["Bryn Tudor"])
    case.settle()
    assert "on time" in case.read("note")


@pytest.mark.parametrize("parts", [[], [1]])
def test_parts_that_name_no_part_show_nothing(note, parts):
    """A program's filter may match no sentence."""
    listed = list_passages(note)
    show = [{"passage": listed["passages"][0]["id"], "parts": parts}]
    sent = {"audience": AUDIENCES["father"], "version": listed["version"], "show": show}

    answer = send(note, "officer", "POST", "/passages", json=sent)

    assert answer.status_code == 422
    assert list_passages(note) == listed
