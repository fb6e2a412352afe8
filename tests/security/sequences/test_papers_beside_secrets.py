"""Both readers check a paper beside the case's secrets, and the officer rewords any words there.

The texts are model-written.
"""

import pytest

from services.redaction.engine.copies import pipeline
from tests.security.sequences import exchange as services
from tests.security.sequences.case import AUDIENCES
from tests.security.sequences.notes import Notes, case, exchange
from tests.security.sequences.screens import PaperCheck

__all__ = ["case", "exchange"]

NAME = "paper-report"
SECRET = "The caller is the paternal aunt, who telephoned the police about shouting next door"
RECORD = f"The door was locked at noon.\n\n{SECRET}.\n\nThe kitchen was clean and warm."
RETOLD = "Father's sister telephoned the police that evening."
REPORT = f"The family was known to several services.\n\n{RETOLD}\n\nNobody visited the police."
FATHER = AUDIENCES["father"]


@pytest.fixture
def told(case):
    """A case that withholds its informant from the father, and a report that retells it."""
    _withhold(case, "log", RECORD, SECRET)
    case.upload(NAME, REPORT)
    return case


def _withhold(case, name, text, words, reason="informant"):
    case.upload(name, text)
    place = case.locate(name, words)
    result = case.try_change(name, "withhold", **place, audiences=[FATHER], reason=reason)
    assert result["error"] is None


def _list_secrets(screen):
    return [
        " ".join(card.text_content().split()) for card in screen.page.xpath("//*[@data-secret]")
    ]


def _select(screen, words, wording="", place=""):
    fields = {"selected-words": words, "wording-selected": wording, "selected-place": place}
    return screen.press("reword" if wording else "remove", **fields)


def _approve(case, *whom, name=NAME):
    officer = PaperCheck(case, name)
    assert officer.press("submit").status == 303, officer.text
    PaperCheck(case, name, "approver").approve(*whom)


def _is_asked(screen):
    return bool(screen.page.xpath("//input[@name='secrets-read']"))


# --- the list -------------------------------------------------------------------------------------
def test_both_readers_see_each_secret_once_with_its_reason(told):
    """A whole file has its title. What was only left out is no secret."""
    told.upload("copy", f"Copied from the log.\n\n{SECRET}.")
    told.upload("advice", "Counsel thinks that the application will fail.")
    told.try_change("advice", "withhold", whole=True, audiences=[FATHER], reason="privilege")
    left_out = "The lodger works nights at the bakery"
    _withhold(told, "visit", f"{left_out}.", left_out, reason="not-theirs")

    officer = PaperCheck(told, NAME)
    informant, advice = _list_secrets(officer)
    assert informant.startswith(f"An informant {SECRET}")
    assert advice.startswith("Legal privilege All of H-04")
    assert "Counsel" not in officer.text

    officer.press("submit")
    second = PaperCheck(told, NAME, "approver").press("show", audience=[FATHER])
    assert SECRET in _list_secrets(second)[0]
    assert _list_secrets(second.press("show", audience=["REVIEWER"])) == []


def test_words_that_were_withheld_twice_are_listed_once(case):
    """Each reason is given."""
    _withhold(case, "log", RECORD, SECRET)
    place = case.locate("log", SECRET)
    case.try_change("log", "withhold", **place, audiences=[AUDIENCES["mother"]], reason="harm")
    case.upload(NAME, REPORT)

    [listed] = _list_secrets(PaperCheck(case, NAME))
    assert listed.startswith("An informant, Serious harm")


@pytest.mark.parametrize("close", [lambda case: case.withdraw("log"), Notes.destroy_sources])
def test_a_secret_that_she_may_not_open_is_only_counted(told, close):
    """Its file is the wrong child's, or is destroyed."""
    close(told)

    officer = PaperCheck(told, NAME)
    assert "1 passage that you cannot open" in officer.text
    assert "paternal aunt" not in officer.text


def test_a_linked_cases_secret_is_shown_only_to_its_own_readers(case):
    """The others still see the guesses at it."""
    _withhold(case, "log", RECORD, SECRET)
    national = Notes(case.exchange)
    national.announce("case.linked", cases=[case.id])
    national.settle()
    national.upload(NAME, REPORT)

    officer = PaperCheck(national, NAME)
    assert "paternal aunt" not in officer.text
    assert RETOLD in officer.page.get_element_by_id("other-secrets").text_content()

    member = {"person": national.make_id("officer"), "agency": "", "audience": ""}
    case.announce("membership.granted", membership="both", role="redaction-officer", **member)
    case.settle()
    assert SECRET in PaperCheck(national, NAME).text


def test_an_officer_who_wrote_the_paper_sees_no_list(case):
    """Her colleague does."""
    _withhold(case, "log", RECORD, SECRET)
    author = case.make_id("officer")
    case.announce("document.written", document=case.make_id(NAME), people=[author], audience="")
    case.settle()
    case.upload(NAME, REPORT)

    assert not PaperCheck(case, NAME).page.xpath("//*[@id='secrets']")
    assert SECRET in PaperCheck(case, NAME, "colleague").text


def test_a_guess_stands_under_its_secret_and_in_no_ranked_list(told):
    """A record keeps its list."""
    hiding = "She keeps a suitcase packed at the allotment shed"
    _withhold(told, "notes", f"{hiding}.", hiding, reason="whereabouts")
    told.upload("school", RETOLD)

    informant, whereabouts = _list_secrets(PaperCheck(told, NAME))
    assert RETOLD in informant
    assert RETOLD not in whereabouts
    assert told.ask_about(NAME, "officer", "POST", "/places", json={})["places"] == []
    assert told.ask_about("school", "officer", "POST", "/places", json={})["places"]


# --- the second reader's word ---------------------------------------------------------------------
def test_she_says_once_for_each_draft_that_she_read_it_for_them(told):
    """Another recipient needs no second word, and a new draft does."""
    PaperCheck(told, NAME).press("submit")
    second = PaperCheck(told, NAME, "approver").press("show", audience=[FATHER])
    assert second.press("approve").status == 422
    assert "Confirm that you have read the document for" in second.text
    assert told.read(NAME) == ""

    second.approve("father")
    assert "several services" in told.read(NAME)
    assert not _is_asked(PaperCheck(told, NAME, "approver").press("show", audience=["PUBLIC"]))

    told.upload("paper-second", f"{REPORT}\n\nThe school knew.", replaces=NAME)
    PaperCheck(told, "paper-second").press("submit")
    assert _is_asked(PaperCheck(told, "paper-second", "approver").press("show", audience=[FATHER]))


def test_her_word_does_not_cover_a_secret_that_she_was_not_shown(told):
    """It was withheld while her page was open."""
    PaperCheck(told, NAME).press("submit")
    second = PaperCheck(told, NAME, "approver").press("show", audience=[FATHER])
    second.page.get_element_by_id("secrets-read").checked = True
    hiding = "She keeps a suitcase packed at the allotment shed"
    _withhold(told, "notes", f"{hiding}.", hiding, reason="whereabouts")

    assert second.press("approve").status == 422
    assert hiding in second.text
    assert not second.page.get_element_by_id("secrets-read").checked


def test_no_other_page_approves_an_unread_paper_but_a_program_can(told):
    """A program is shown no page, so it is not asked."""
    told.submit(NAME)
    page = f"/documents/{told.make_id(NAME)}"
    approver = told.make_id("approver")
    answer = told.exchange.send_form(approver, f"{page}/check", f"{page}/approve", audience=FATHER)
    assert answer.status_code == 303
    assert f"{page}/check?" in answer.location
    assert told.ask_about(NAME, "officer", "GET")["editions"] == []

    told.approve(NAME, "father")
    assert "several services" in told.read(NAME)


# --- selecting ------------------------------------------------------------------------------------
def test_selected_words_are_reworded_or_removed_in_every_copy(told, monkeypatch):
    """The verifier agrees, the second reader and the manager see both, and no record changes."""
    monkeypatch.setattr(services, "FakeProof", lambda: pipeline.prove)
    told.upload("school", "Letters went to several services in May. Father's sister came.")
    marks = told.ask_about("school", "officer", "GET")["proposals"]
    officer = PaperCheck(told, NAME)
    assert _select(officer, "Father's sister", "Somebody").status == 303, officer.text
    assert _select(officer, "several services").status == 303, officer.text
    assert told.ask_about("school", "officer", "GET")["proposals"] == marks

    officer.press("submit")
    second = PaperCheck(told, NAME, "approver")
    assert list(second.lines) == ["several services", "Father's sister"]
    second.approve("father", "reviewer")
    for whom in ("father", "reviewer"):
        copy = told.read(NAME, whom)
        assert "known to [Withheld]. Somebody telephoned the police that evening." in copy

    told.announce("reading.chosen", names=True, number=1)
    told.settle()
    address = f"/documents/{told.make_id(NAME)}/wording"
    changes = told.exchange.visit("redaction", told.make_id("manager"), address).text
    assert "Somebody</mark>" in changes
    assert "[Withheld]</mark>" in changes


@pytest.mark.parametrize(
    ("words", "wording", "read"),
    [
        ("Tilly Doyle", "", "saw [Withheld] on"),
        ("Doyle on 12", "her later", "saw her later at home."),
        ("12 June 2024", "a summer day", "on a summer day at home."),
        ("A nurse saw Tilly Doyle on 12 June 2024", "", "[Withheld] at home."),
    ],
)
def test_a_selection_takes_the_place_of_the_warnings_in_it(case, words, wording, read):
    """It takes the rest of a name or date that it cuts, and no earlier wording shows through."""
    case.upload(NAME, "A nurse saw Tilly Doyle on 12 June 2024 at home.")
    officer = PaperCheck(case, NAME).answer({"Tilly Doyle": "the girl", "12 June 2024": "offer"})
    if words == "Tilly Doyle":
        officer.answer({"12 June 2024": "pass"})
    assert _select(officer, words, wording).status == 303, officer.text
    _approve(case, "father")

    assert read in case.read(NAME)


@pytest.mark.parametrize(
    ("words", "wording", "error"),
    [
        ("Father's sister", "Tilly Doyle", "Use other words"),
        ("Father's sister", SECRET, "words of a withheld passage"),
        ("Father's sister", "[Aunt]", "no square brackets"),
        ("the police", "them", "in 2 places"),
        ("an uncle", "", "were not found"),
        ("", "Somebody", "Select or type"),
    ],
)
def test_a_selection_that_fails_the_check_changes_nothing(told, words, wording, error):
    """The page says why."""
    officer = _select(PaperCheck(told, NAME), words, wording)

    assert officer.status == 422
    assert error in officer.text
    assert PaperCheck(told, NAME).lines == {}


def test_a_selection_holds_in_its_own_place_and_can_be_taken_back(told):
    """The page's script says which place is meant."""
    place = told.locate(NAME, "visited the police")
    start = place["start"] + len("visited ")
    officer = _select(PaperCheck(told, NAME), "the police", "them", f"{place['item']}:{start}")
    _select(officer, "Father's sister").answer({"Father's sister": "pass"})
    _approve(told, "father")

    assert f"{RETOLD} Nobody visited them." in told.read(NAME)


def test_a_new_draft_keeps_the_selection_of_an_unchanged_sentence(told):
    """The same words are asked about in a new sentence, but not in one where she left them."""
    officer = _select(PaperCheck(told, NAME), "Father's sister", "Somebody")
    place = told.locate(NAME, "visited the police")
    _select(officer, "the police", "them", f"{place['item']}:{place['start'] + len('visited ')}")
    told.upload("paper-second", f"Father's sister knew.\n\n{REPORT}", replaces=NAME)
    assert "3 warnings, and 1 still needs an answer" in PaperCheck(told, "paper-second").text
    PaperCheck(told, "paper-second").press("offers")
    _approve(told, "father", name="paper-second")

    copy = told.read("paper-second")
    assert "[Withheld] knew." in copy
    assert "Somebody telephoned the police that evening. Nobody visited them." in copy


# --- parts of hidden names ------------------------------------------------------------------------
@pytest.mark.parametrize("is_registered", [False, True])
def test_a_part_of_a_hidden_name_cannot_be_kept_or_typed(case, is_registered):
    """A school that only shares the words of every school's name is still unknown."""
    school = "St Aldhelm's Primary School"
    if is_registered:
        case.register(label="School A", kind="place", names=[school])
    else:
        case.upload("note", f"She attends {school} every day.")
        case.send_row("officer", "take-out", "Aldhelm")
    case.upload(NAME, "A teacher at St Aldhelm's saw it. Brindlewick Primary School was told.")

    officer = PaperCheck(case, NAME)
    assert officer.lines == {
        "St Aldhelm's": "Must change",
        "Brindlewick Primary School": "Other names",
    }
    assert officer.answer({"St Aldhelm's": "pass"}).status == 422
    assert _select(PaperCheck(case, NAME), "saw it", "at St Aldhelm's saw it").status == 422


# --- the officer's own words ----------------------------------------------------------------------
ALMOST = "A paternal relative telephoned the police about the shouting"


def test_new_words_that_may_retell_a_secret_stand_beside_it(case):
    """They share too little with it to be a question."""
    _withhold(case, "log", RECORD, SECRET)
    case.upload(NAME, "The family was known to several services.\n\nA concern was raised.")
    retold = "An aunt on the paternal side reported the shouting"

    _select(PaperCheck(case, NAME), "A concern was raised", retold)

    [listed] = _list_secrets(PaperCheck(case, NAME))
    assert retold in listed


def _list_sources(case, whom="father"):
    return [question["source"] for question in case.list_questions(NAME, whom)]


def test_new_words_that_retell_a_secret_are_asked_about(case):
    """The author's words were harmless. The reviewer may read the secret anyway."""
    _withhold(case, "log", RECORD, SECRET)
    case.upload(NAME, "The family was known to several services.\n\nA concern was raised.")
    officer = PaperCheck(case, NAME)

    _select(officer, "A concern was raised", ALMOST)

    assert "The officer's new words are like it" in PaperCheck(case, NAME).text
    assert sum("new words" in source for source in _list_sources(case)) == 1
    assert _list_sources(case, "reviewer") == []


def test_a_later_secret_closes_his_copy_with_new_words_that_retell_it(case):
    """They stand for a whole sentence of the author's."""
    case.upload(NAME, "The family was known to several services.\n\nA concern was raised.")
    _select(PaperCheck(case, NAME), "A concern was raised.", f"{ALMOST}.")
    case.share(NAME)
    assert "paternal" in case.read(NAME)

    _withhold(case, "log", RECORD, SECRET)

    assert case.read(NAME) == ""
