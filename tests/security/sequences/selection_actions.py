"""An officer chooses a record's passages for a relative, and later leaves one out."""

from tests.security.sequences import papers
from tests.security.sequences.actions import Action, Choices
from tests.security.sequences.case import Case, require
from tests.security.sequences.model import PROFESSIONALS, PUBLIC
from tests.security.sequences.screens import Choosing
from tests.security.sequences.ways_out import Recipient

_SENT_ON = "submitted"


def _list_passages(case: Case, name: str) -> list[str]:
    """Return the marks of a document's passages that have words."""
    document = case.model.documents[name]
    return sorted(case.model.list_open_marks(document).difference(papers.COLOURS))


def _list_relatives(case: Case) -> list[str]:
    return [whom for whom in case.model.recipients if whom not in {*PROFESSIONALS, PUBLIC}]


def _go_to(case: Case, name: str, whom: str, mark: str) -> Choosing:
    require(name in case.list_documents(_SENT_ON) and name not in case.reports)
    require(whom in _list_relatives(case) and mark in _list_passages(case, name))
    return Choosing(case, name, whom).go_to(papers.spell(mark))


def _read_marks(officer: Choosing) -> set[str]:
    """Return the marks in the passage that the officer has before her.

    A PDF sets its sentences without a space between them, so one passage can have several.
    """
    return set(papers.find_in_text(officer.words))


def _submit(case: Case, officer: Choosing, name: str, whom: str) -> None:
    """Sending the passages on also says on the board that she is to get the document."""
    officer.submit()
    case.model.documents[name].chosen[whom] = True


def choose_passage(case: Case, name: str, whom: str, mark: str) -> None:
    """The officer shows a relative one more passage, and leaves the rest as it is."""
    officer = _go_to(case, name, whom, mark)
    marks = _read_marks(officer)
    assert officer.press("show-hinted" if officer.hints else "show").status == 303, officer.text
    _submit(case, officer, name, whom)
    for chosen in {mark, *marks}:
        case.model.choose_passage(name, whom, chosen)


def leave_out(case: Case, name: str, whom: str, mark: str) -> None:
    """The officer leaves a passage out for a relative, who may have a copy of it already."""
    officer = _go_to(case, name, whom, mark)
    marks = _read_marks(officer)
    opened = Recipient(case, whom).open_all(again=False)
    could_open = {found for _, document, found in opened if document == name}
    assert officer.press("leave-out").status == 303, officer.text
    _submit(case, officer, name, whom)
    for left_out in {mark, *marks}:
        case.model.leave_out(name, whom, left_out)
        if left_out in could_open:
            case.model.take_back(name, whom, left_out)


def _offer_passages(case: Case) -> Choices:
    """Most often for the father, whom most other steps concern."""
    return [
        (name, whom, mark)
        for name in case.list_documents(_SENT_ON)
        for whom in (*_list_relatives(case), *["father"] * 4)
        for mark in _list_passages(case, name)
    ]


def _offer_approved(case: Case) -> Choices:
    """The passages that a relative's approved copy may show."""
    return [
        (name, whom, mark)
        for name, whom, mark in _offer_passages(case)
        if not case.model.find_rule(whom, name, mark)
    ]


ACTIONS = {
    "choose-passage": Action(choose_passage, 1, _offer_passages),
    "leave-out": Action(leave_out, 1, _offer_approved),
}
"""Only a theme that favours these draws them."""
