"""Through the API, a relative gets no passage that nobody was asked about. Model-written texts.

The officer here is a program: it leaves out the passages that it is given and finds harmful, and
shows the rest. What it is not given, it cannot leave out.
"""

import io

import docx
import pypdfium2
import pytest

from tests.builders import files
from tests.security.sequences.case import AUDIENCES, read_answer
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Choosing, give

__all__ = ["case", "exchange"]

HARMLESS = "Owen Doyle came to the meeting on time."
HIS = "Owen Doyle has taken lithium since a breakdown at college. He missed two reviews."


def _write_word(*parts):
    """A Word file of paragraphs, each given as its words or with its style, and of pictures."""
    word, out = docx.Document(), io.BytesIO()
    for part in parts:
        if isinstance(part, bytes):
            word.add_picture(io.BytesIO(part))
        else:
            word.add_paragraph(*([part] if isinstance(part, str) else part))
    word.save(out)
    return out.getvalue()


def _list_passages(case, name, whom="father"):
    query = {"audience": AUDIENCES[whom]}
    return case.ask_about(name, "officer", "GET", "/passages", query_string=query)


def _count_undecided(case, name):
    return sum(passage["needs_decision"] for passage in _list_passages(case, name)["passages"])


def _leave_out(case, name, words, whom="father", **why):
    """Submit a document, and leave out the whole of each passage that has these words."""
    case.submit(name)
    listed = _list_passages(case, name, whom)
    going = [
        {"passage": passage["id"], **why}
        for passage in listed["passages"]
        if words in passage["text"]
    ]
    sent = {"audience": AUDIENCES[whom], "version": listed["version"], "leave_out": going}
    case.ask_about(name, "officer", "POST", "/passages", json=sent)


def _withhold_as_not_his(case, name, words):
    """Leave words out as programs of earlier releases did, and submit the document."""
    how = {"audiences": [AUDIENCES["father"]], "reason": "not-theirs"}
    case.change(name, "withhold", **case.locate(name, words), **how)
    case.submit(name)


def _count_pictures(case, whom="father"):
    count = 0
    for release in read_answer(case.ask_storage(whom, "GET", "/releases")):
        for item in release["items"]:
            got = case.ask_storage(whom, "GET", f"/releases/{release['id']}/files/{item['id']}")
            with pypdfium2.PdfDocument(got.data) as pdf:
                kinds = [part.type for page in pdf for part in page.get_objects()]
            count += kinds.count(pypdfium2.raw.FPDF_PAGEOBJ_IMAGE)
    return count


def test_every_passage_is_asked_about_whatever_its_words(case):
    """A statement that names only him, and the worst facts in the words of a child's care."""
    paragraphs = [
        "I am leaving Owen Doyle on Friday.",
        "I can hear Owen Doyle through my kitchen wall.",
        "Owen Doyle is not Tilly Doyle's father.",
        "Tilly Doyle was treated for chlamydia.",
        "Owen Doyle's house will be searched on Tuesday.",
        HARMLESS,
    ]
    case.upload("note", "\n\n".join(paragraphs))
    case.submit("note")

    listed = _list_passages(case, "note")["passages"]
    assert [passage["text"] for passage in listed if passage["needs_decision"]] == paragraphs


_SAID = "Owen Doyle comes into the bedroom at night"
_OVER_A_PAGE_BREAK = [
    [HARMLESS],
    ["Tilly told the school nurse that when it is dark"],
    [f"{_SAID}."],
]


@pytest.mark.parametrize(
    ("kind", "content"),
    [
        ("docx", _write_word(HARMLESS, "Tilly told the school nurse:", (_SAID, "List Bullet"))),
        ("pdf", files.pdf_text(_OVER_A_PAGE_BREAK)),
    ],
    ids=["list", "page-break"],
)
def test_what_a_child_said_goes_with_the_words_that_lead_in_to_it(case, kind, content):
    """They are one passage."""
    case.upload("note", content, kind=kind)
    _leave_out(case, "note", "school nurse")
    case.approve("note", "father")

    assert "on time" in case.read("note")
    assert "bedroom" not in case.read("note")


def test_a_heading_goes_with_all_that_is_under_it(case):
    """It would tell what was left out."""
    treatment = "Carys Pugh collects her tablets from the clinic every month."
    content = _write_word(
        ("Meetings", "Heading 1"), HARMLESS, ("HIV treatment", "Heading 1"), treatment
    )
    case.upload("note", content, kind="docx")
    _leave_out(case, "note", "tablets")
    case.approve("note", "father")

    assert "Meetings" in case.read("note")
    assert "HIV" not in case.read("note")


def test_a_photograph_goes_with_its_caption(case):
    """The reviewer still sees it."""
    content = _write_word(HARMLESS, files.photograph(), "Bruising to Carys Pugh's arm")
    case.upload("note", content, kind="docx")
    seen = case.ask_about("note", "officer", "GET")
    for item in seen["items"]:
        for page in item["unread_pages"]:
            case.change("note", "checked", item=item["id"], page=page)
    if spots := [spot["id"] for spot in seen["spots"]]:
        case.change("note", "spots", spots=spots, state="left")
    _leave_out(case, "note", "Bruising")

    for whom in ("father", "reviewer"):
        sent = {"audiences": [AUDIENCES[whom]]}
        answers = [
            {
                "risk": risk["id"],
                "reason": "page-confirmed" if risk["page"] else "needed-for-learning",
            }
            for risk in case.list_questions("note", whom)
        ]
        if answers:
            case.ask_about("note", "approver", "POST", "/risks", json=sent | {"answers": answers})
        case.approve("note", whom)
    assert "on time" in case.read("note")
    assert _count_pictures(case, "reviewer")
    assert not _count_pictures(case, "father")


def test_what_was_left_out_for_a_relative_is_asked_afresh_for_her_request(case):
    """It is her own data. A secret still holds."""
    risk = "Owen Doyle was judged a high risk to his partner."
    secret = "The caller from the corner shop asked not to be named."
    case.upload("note", f"{HARMLESS}\n\n{risk}\n\n{secret}")
    case.withhold("note", secret)
    _withhold_as_not_his(case, "note", risk)
    case.announce("requester.changed", request="request-1", audience="FAMILY:Father", open=True)
    case.settle()

    case.approve("note", "father")
    assert "high risk" in case.read("note")
    assert "corner shop" not in case.read("note")


def test_what_is_left_out_for_a_requester_herself_stays_out(case):
    """Whatever reason a program gives."""
    case.announce("requester.changed", request="request-1", audience="FAMILY:Mother", open=True)
    case.upload("note", f"{HIS}\n\nCarys Pugh came to the clinic.")
    _leave_out(case, "note", "lithium", "mother", reason="not-theirs")
    case.approve("note", "mother")

    assert "clinic" in case.read("note", "mother")
    assert "lithium" not in case.read("note", "mother")


def test_a_choice_holds_only_on_the_same_page_and_in_a_corrected_version(case):
    """In other company the same words may tell more."""
    page = f"{HARMLESS}\n\n{HIS}"
    case.upload("note", page)
    case.submit("note")
    case.approve("note", "father")

    changed = "The school has a new head teacher."
    case.upload("twin", page)
    case.upload("letter", f"{changed}\n\n{HIS}")
    asked = {name: _count_undecided(case, name) for name in ("twin", "letter")}
    case.upload("corrected", f"{changed}\n\n{HIS}", replaces="note")
    asked["corrected"] = _count_undecided(case, "corrected")
    assert asked == {"twin": 0, "letter": 2, "corrected": 1}


def test_what_is_merely_left_out_is_not_sought_in_other_words(case):
    """Only an exact repeat is a question in a paper."""
    case.upload("note", f"{HARMLESS}\n\n{HIS}")
    _withhold_as_not_his(case, "note", HIS)
    case.upload("paper-retold", "After his college breakdown, lithium was taken by the father.")
    case.upload("paper-quoted", HIS)

    assert case.list_questions("paper-retold", "father") == []
    assert [risk["kind"] for risk in case.list_questions("paper-quoted", "father")] == [
        "secret-shown"
    ]


def test_no_approval_shows_more_than_an_officer_has_sent_on(case):
    """Not while she is choosing, nor afterwards, nor in a corrected version."""
    text = f"{HARMLESS}\n\n{HIS}"
    case.upload("note", text)
    case.submit("note")
    sent = {"audiences": [AUDIENCES["father"]]}

    def post(name, path):
        path = f"/documents/{case.make_id(name)}/{path}"
        return case.exchange.ask("redaction", case.make_id("approver"), "POST", path, json=sent)

    Choosing(case, "note").show("on time")
    assert post("note", "approvals").json["code"] == "passages-not-submitted"
    give(case, "note")
    case.approve("note", "father")
    assert "on time" in case.read("note")
    assert "lithium" not in case.read("note")

    case.upload("corrected", f"{text} That is all.", replaces="note")
    case.submit("corrected")
    assert case.list_questions("corrected", "father") == []
    assert post("corrected", "approvals").json["code"] == "passages-not-submitted"
