"""A relative or the public gets no word or picture that the second reader was not shown.

What counts as shown is what her pages displayed as the copy, when she pressed a button to confirm.
"""

import io
from contextlib import closing
from random import Random

import docx
import pytest
from PIL import Image
from reportlab.pdfgen.canvas import Canvas

from services.redaction.domain.records import Edition, EditionState
from services.redaction.domain.second_reading import copy_confirmations
from services.redaction.handlers.documents.reviews import edition_context
from shared.ports.vault import Actor
from tests.security.sequences import papers
from tests.security.sequences.case import AUDIENCES
from tests.security.sequences.exchange import Exchange
from tests.security.sequences.notes import case
from tests.security.sequences.screens import Checking, Choosing, PaperCheck, ReadingCopies
from tests.security.sequences.shapes import (
    SHAPES,
    Writer,
    add_sticky_note,
    decide_for_professionals,
)

__all__ = ["case"]
pytestmark = pytest.mark.slow


def _write_with_sticky_note(writer):
    _, write = SHAPES["pages"]
    return add_sticky_note(write(writer), writer.sentence())


def _write_with_long_answers(writer):
    """A form with two answers that are too wide for their boxes."""
    page = Canvas(file := io.BytesIO(), invariant=1)
    for top in (760, 560):
        page.drawString(60, top, writer.sentence())
        page.acroForm.textfield(writer.sentence(), x=60, y=top - 60, width=150, height=24, maxlen=0)
    page.save()
    return file.getvalue()


def _write_with_pictures_aside(writer):
    """Its pictures stand in the running header and in a comment."""
    word = docx.Document()
    text = word.add_paragraph(writer.paragraph())
    comment = word.add_comment(text.runs, text=writer.sentence(), author="A")
    header = word.sections[0].header
    for paragraph in (header.paragraphs[0], comment.paragraphs[0]):
        paragraph.add_run().add_picture(io.BytesIO(writer.picture()))
    word.save(file := io.BytesIO())
    return file.getvalue()


RECORDS = SHAPES | {
    "sticky note": ("pdf", _write_with_sticky_note),
    "long answers": ("pdf", _write_with_long_answers),
    "pictures aside": ("docx", _write_with_pictures_aside),
}
PAPERS = {
    name: RECORDS[name]
    for name in (
        "word",
        "annotated",
        "prose",
        "sticky note",
        "log",
        "pictures aside",
        "long answers",
    )
}


@pytest.fixture(scope="module")
def exchange(tmp_path_factory):
    """Pages are drawn as on a site."""
    with closing(Exchange(tmp_path_factory.mktemp("exchange"), page_dpi=150)) as made:
        yield made


def _hand_in(case, name, shapes, shape, seed):
    random = Random(f"{name} {shape} {seed}")
    kind, write = shapes[shape]
    case.upload(name, write(Writer(random, f"{name}{shape}{seed}-")), kind=kind)
    decide_for_professionals(case, name)
    return random


def _look_at_copy(screen):
    """Return the marks in the words and the pictures that a page shows as the copy."""
    marks = set()
    for words in screen.page.xpath("//*[@data-copy-words]"):
        marks |= papers.find_in_text(" ".join(words.itertext()))
    for address in screen.page.xpath("//img[contains(@src, '/preview/')]/@src"):
        answer = screen.case.exchange.visit("redaction", screen.person, address)
        marks |= papers.find_in_picture(Image.open(io.BytesIO(answer.data)))
    return marks


def _list_released(case, name, whom):
    """Return the marks in every file that was built for a recipient."""
    exchange = case.exchange
    where = {"document": case.make_id(name), "audience": AUDIENCES[whom]}
    with exchange.units() as uow:
        editions = uow.find(Edition, state=EditionState.PROVED, **where)
    marks = set()
    for edition in editions:
        # Any other purpose is refused a file of which nothing was chosen, as it never leaves.
        actor = Actor("test", "export")
        file = exchange.vault.read(edition.object, edition_context(edition), actor)
        marks |= papers.find_in_pdf(file)
    return marks


def _answer_questions(case, name, whom):
    """Give a reason for all that is asked, which approves nothing."""
    risks = case.list_questions(name, whom)
    answers = [{"risk": risk["id"], "reason": "needed-for-learning"} for risk in risks]
    if answers:
        sent = {"audiences": [AUDIENCES[whom]], "answers": answers}
        case.ask_about(name, "approver", "POST", "/risks", json=sent)


def _show_some(case, random, share):
    """An officer shows a share of the passages, whatever was said of them, and sends them on."""
    officer = Choosing(case, "record")
    while officer.step("PageUp"):
        pass
    officer.open(f"{officer.address}&at={next(iter(officer.list_passages()))}")
    while True:
        address = officer.address
        if random.random() < share and "This heading" not in officer.text:
            officer.press("show-hinted" if officer.hints else "show")
            officer.open(address)
        if not officer.step("."):
            return officer.submit()


def _confirm_chosen(case, random):
    """She confirms screen after screen, and now and then leaves a passage out. Return her sight."""
    shown, reader = set(), Checking(case, "record")
    while "/passages/check" in reader.address and reader.page.xpath("//*[@data-confirms]"):
        passages = list(reader.list_passages())
        if len(passages) > 1 and random.random() < 0.3:
            reader.open(random.choice(passages))
            reader.leave_out_current()
        else:
            shown |= _look_at_copy(reader)
            reader.press("confirm")
        assert reader.status == 303, reader.text
    _answer_questions(case, "record", "father")
    return shown | _read_copies(case, "record", "father")


def _read_copies(case, name, whom):
    shown, reader = set(), ReadingCopies(case, name, whom)
    while reader.is_waiting:
        shown |= _look_at_copy(reader)
        reader.confirm()
    return shown


def _play_chosen(case, shape, seed):
    random = _hand_in(case, "record", RECORDS, shape, seed)
    _show_some(case, random, 0.6)
    shown = _confirm_chosen(case, random)
    assert _list_released(case, "record", "father") <= shown
    # The copy is out, and an officer adds to it.
    _show_some(case, random, 0.4)
    return shown | _confirm_chosen(case, random), _list_released(case, "record", "father")


def _play_public(case, shape, seed):
    _hand_in(case, "record", RECORDS, shape, seed)
    _answer_questions(case, "record", "public")
    return _read_copies(case, "record", "public"), _list_released(case, "record", "public")


def _play_paper(case, shape, seed):
    name = "paper-report"
    _hand_in(case, name, PAPERS, shape, seed)
    readers = ("father", "public")
    for whom in readers:
        _answer_questions(case, name, whom)
    reader = PaperCheck(case, name, "approver")
    reader.press("show", audience=[AUDIENCES[whom] for whom in readers])
    shown = _look_at_copy(reader)
    reader.agree()
    return shown, set().union(*(_list_released(case, name, whom) for whom in readers))


PLAYS = [
    *((_play_chosen, shape) for shape in RECORDS),
    *((_play_public, shape) for shape in RECORDS),
    *((_play_paper, shape) for shape in PAPERS),
]
each_play = pytest.mark.parametrize(
    ("play", "shape"), PLAYS, ids=lambda value: getattr(value, "__name__", value)
)


@each_play
def test_all_that_is_released_was_shown_to_her(case, play, shape):
    """For an officer's choice, a record for the public, and a paper."""
    shown, released = play(case, shape, 1)
    assert released
    assert released <= shown


@pytest.mark.long
@pytest.mark.parametrize("seed", range(2, 5))
@each_play
def test_the_same_holds_for_more_seeds(case, play, shape, seed):
    """Each draws other words, another order and other choices."""
    shown, released = play(case, shape, seed)
    assert released <= shown


def test_the_property_fails_if_the_pages_that_lockgate_adds_are_passed_over(case, monkeypatch):
    """The control: the sticky note then leaves unread."""
    list_unconfirmed = copy_confirmations.list_unconfirmed
    monkeypatch.setattr(
        copy_confirmations,
        "list_unconfirmed",
        lambda pages, confirmation: list_unconfirmed(list(pages)[:2], confirmation),
    )
    shown, released = _play_public(case, "sticky note", 1)
    assert len(released - shown) == 1
