"""What is shown is shown narrowly: to whom it was meant for, and where two people saw it."""

from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.records import ItemPrint
from services.redaction.domain.second_reading.residual import ABOUT_SENTENCES
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

TOWN, NEIGHBOUR = "Harrogate", "Edith Crabtree"
SECRET = "a caller heard shouting through the wall on most nights of that winter"


def _keep(case, words):
    assert case.send_row("officer", "keep", words)["status"] == 200
    assert case.send_row("approver", "agree", words, reason="identifies-nobody")["status"] == 200


def _is_asked(case, name, words, whom="father"):
    at = case.locate(name, words)
    asked = (one for one in case.list_questions(name, whom) if one["kind"] not in ABOUT_SENTENCES)
    places = (place for one in asked for place in one["places"])
    return any(start < at["end"] and at["start"] < end for start, end in places)


def test_a_kept_town_is_asked_about_in_a_sentence_that_nobody_saw(case):
    """For the father and not the reviewer, until the second reader has seen it in the row."""
    case.upload("scan", f"The scan was sent to a clinic in {TOWN}.")
    _keep(case, TOWN)
    case.upload("refuge", f"The refuge is in {TOWN}.")
    for name in ("scan", "refuge"):
        case.submit(name)

    assert _is_asked(case, "refuge", TOWN)
    assert not _is_asked(case, "scan", TOWN)
    assert not _is_asked(case, "refuge", TOWN, "reviewer")
    row = case.find_row(TOWN)
    assert (row["unread_sentences"], "refuge" in str(row["sentences"][0])) == (1, True)
    seen = [row["sentences"][0]["id"]]
    case.send_row("approver", "agree", TOWN, reason="identifies-nobody", sentences=seen)
    assert not _is_asked(case, "refuge", TOWN)


def test_a_kept_trade_is_asked_about_before_it_is_published(case):
    """The Keep was for another sentence."""
    case.upload("note", "Carys Pugh works as a hairdresser.")
    _keep(case, "hairdresser")
    case.upload("paper-report", "Her mother worked as a hairdresser in the evenings.")
    case.submit("paper-report")

    assert _is_asked(case, "paper-report", "hairdresser", "public")


def test_one_officers_keep_everywhere_waits_for_the_second_reader(case):
    """The API still takes it."""
    case.upload("first", f"A neighbour, {NEIGHBOUR}, left a parcel.")
    case.upload("second", f"The call came from {NEIGHBOUR} at night.")
    assert case.decide("first", NEIGHBOUR, "rejected", everywhere=True)["error"] is None

    assert set(case.find_marks("second", NEIGHBOUR).values()) == {"open"}
    case.send_row("approver", "agree", NEIGHBOUR, reason="identifies-nobody")
    assert set(case.find_marks("second", NEIGHBOUR).values()) == {"rejected"}


def test_disagree_takes_the_words_out(case):
    """Also of the document in which they were kept, and which was sent on."""
    case.upload("note", f"A neighbour, {NEIGHBOUR}, left a parcel.")
    case.decide("note", NEIGHBOUR, "rejected", scope="case")
    case.submit("note")
    case.send_row("approver", "disagree", NEIGHBOUR)
    case.approve("note", "reviewer")

    assert "[Person 1], left a parcel" in case.read("note", "reviewer")


def test_a_row_says_who_still_reads_it_and_can_be_hidden_from_all(case):
    """A trade is taken out only for the public, until then."""
    case.upload("note", "Carys Pugh works as a hairdresser.")
    case.send_row("officer", "take-out", "hairdresser")
    case.share("note")
    assert "hairdresser" in case.read("note")
    assert "relatives" in case.find_row("hairdresser")["read_by"]

    case.send_row("officer", "hide", "hairdresser")
    assert (case.read("note"), case.find_row("hairdresser")["read_by"]) == ("", [])
    case.approve("note", "father")
    assert "works as a [" in case.read("note")


def test_two_relatives_with_accounts_cannot_swap_labels(case):
    """Each would read the other's name and address as their own."""
    path = f"/cases/{case.id}/register"
    known = case.ask("officer", "GET", path)
    father, mother = known["register"]["entries"][1:]
    father["label"], mother["label"] = mother["label"], father["label"]
    sent = {"base_version": known["version"], "register": known["register"]}
    answer = case.exchange.ask("redaction", case.make_id("officer"), "PUT", path, json=sent)

    assert answer.json.get("code") == "register-label-account"


def test_the_officer_sees_beforehand_what_will_close(case):
    """Asking first changes nothing."""
    case.upload("earlier", "By noon the brindlewick one was shut.")
    case.share("earlier")
    case.upload("source", "They moved to Brindlewick.")
    asked = case.send_row("officer", "take-out", "Brindlewick", ask_first=True)

    assert (asked["code"], "H-01" in asked["detail"]) == ("change-withdraws", True)
    assert "brindlewick" in case.read("earlier")
    assert case.find_row("Brindlewick")["state"] != "taken-out"


def test_an_everyday_word_is_hidden_as_a_name_and_asked_about_elsewhere(case):
    """A professional's copy that may only have the word stays open. A relative's awaits an answer."""
    case.upload("earlier", "We hope that the visit goes well.")
    case.share("earlier")
    case.approve("earlier", "reviewer")
    case.upload("source", "They have a lodger called Hope.")
    case.try_change("source", "select", **case.locate("source", "Hope"), everywhere=True)
    case.upload("named", "The door was opened by Hope that day.")
    case.upload("unclear", "By then hope was gone.")

    assert "We hope that" in case.read("earlier", "reviewer")
    assert case.read("earlier") == ""
    case.approve("earlier", "father")
    assert "We hope that" in case.read("earlier")
    assert set(case.find_marks("named", "Hope").values()) == {"accepted"}
    assert set(case.find_marks("unclear", "Hope").values()) == {"open"}


def test_only_a_professionals_name_can_be_passed_in_typed_text(case):
    """A neighbour's cannot, nor a withheld passage."""
    case.upload("note", f"Dr Imogen Farrant met a neighbour, {NEIGHBOUR}. Then {SECRET}.")
    for words in ("Farrant", NEIGHBOUR):
        case.send_row("officer", "take-out", words)
    case.withhold("note", SECRET)

    marks = case.check_text("Yours, Imogen Farrant")
    assert all(one.passable for one in marks)
    assert "professional" in {one.category for one in marks}
    for text in (f"Ask {NEIGHBOUR}.", SECRET):
        assert not all(one.passable for one in case.check_text(text))


def test_two_people_pass_a_professionals_name_in_one_letter(case):
    """It stays hidden in the next."""
    case.upload("note", "Dr Imogen Farrant chaired the meeting.")
    case.send_row("officer", "take-out", "Farrant")
    case.send_row("approver", "agree", "Farrant")
    case.upload("paper-letter", "We will write again. Yours sincerely, Dr Imogen Farrant")
    assert case.decide("paper-letter", "Farrant", "rejected", scope="here")["error"] is None
    case.submit("paper-letter")
    assert _is_asked(case, "paper-letter", "Farrant")
    case.approve("paper-letter", "father")
    case.upload("later", "The bruise was seen by Dr Imogen Farrant.")
    case.share("later")

    assert "Imogen Farrant" in case.read("paper-letter")
    assert "was seen by [" in case.read("later")


def test_an_approved_passage_is_not_lifted_by_the_officer_alone(case):
    """It holds for the case until the document is approved without it."""
    case.upload("note", f"It was noted. Then {SECRET}.")
    undo = case.withhold("note", SECRET)["undo"][0]
    case.share("note")
    case.ask_about("note", "approver", "DELETE", "/submission")
    assert case.try_change("note", **undo)["error"] is None

    assert not all(one.passable for one in case.check_text(SECRET))
    case.share("note")
    assert SECRET in case.read("note")
    assert case.check_text(SECRET) == []


def test_a_label_that_names_what_is_hidden_later_is_replaced(case):
    """And the copy that shows it closes."""
    case.upload("note", f"A neighbour, {NEIGHBOUR}, left a parcel.")
    case.send_row("officer", "label", NEIGHBOUR, label="Cook at brindlewick")
    case.share("note")
    assert "brindlewick" in case.read("note")
    case.upload("source", "They moved to Brindlewick.")
    case.send_row("officer", "take-out", "Brindlewick")

    assert "brindlewick" not in case.read("note") + case.find_row(NEIGHBOUR)["label"]


def test_taking_a_recipient_off_a_document_names_its_twin(case):
    """He would still read every word."""
    for name in ("note", "twin"):
        case.upload(name, f"It was noted. Then {SECRET}.")
        case.share(name)
    page = f"/cases/{case.id}/board"
    form = {"which": "shown", "shown": case.make_id("note"), "audience": "FAMILY:Father"}
    asked = case.exchange.send_form(case.make_id("officer"), page, page, do="remove", **form)

    assert "can still read the same pages in H-02" in asked.text


def test_the_register_reaches_every_copy_after_the_sources_are_destroyed(case):
    """The report can be approved again; the note's copy can only close."""
    texts = {"note": "They called her pipsqueak.", "paper-report": "To all she was pipsqueak."}
    for name, text in (texts | {"other": "The ward was quiet."}).items():
        case.upload(name, text)
        case.share(name)
    case.destroy_sources()
    case.register(label="Child B", names=["Pipsqueak"])
    case.settle()

    assert [case.read(name) for name in texts] == ["", ""]
    assert "was quiet" in case.read("other")
    assert case.exchange.said["copies.closed"].case == case.id
    case.share("paper-report")
    assert "she was Child B" in case.read("paper-report")


def test_word_hashes_go_with_the_sources(case):
    """With the case's key, a word list would otherwise recover the text."""
    case.upload("note", f"A neighbour, {NEIGHBOUR}, said that {SECRET}.")

    def count_hashes():
        with case.exchange.units() as uow:
            found = uow.find(FileFindings, case=case.id)
            return sum(len(x.words + x.names) for x in found), uow.count(ItemPrint, case=case.id)

    assert all(count_hashes())
    case.destroy_sources()
    assert count_hashes() == (0, 0)
