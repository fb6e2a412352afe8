"""The manager and the second reader give the reviewer names, on their page, and she reads them."""

import html
import re
from collections.abc import Iterator
from random import Random

from werkzeug.test import TestResponse

from shared.ports.page_facts import Returns
from tests.security.sequences import papers, table_actions
from tests.security.sequences.actions import Action
from tests.security.sequences.case import Case, Refusal, read_answer, require
from tests.security.sequences.model import CHILD, NEIGHBOURS, GivenName

_PEOPLE = (CHILD, *NEIGHBOURS)
_INPUT = re.compile(r'<input [^>]*name="([^"]+)"[^>]*value="([^"]*)"([^>]*)>')
_SELECTED = re.compile(
    r'<select [^>]*name="([^"]+)"(?:(?!</select>).)*?value="(\w+)" selected', re.DOTALL
)
_LABEL = re.compile(r"<strong>([^<]+)</strong>")
_KEY_LABEL = re.compile(r'<th scope="row"[^>]*>([^<]+)')
Form = dict[str, list[str]]


def appoint_reviewers(case: str) -> Returns:
    """Answer as intake that a case's reviewer, and whoever replaces her, are appointed."""
    reviewers = {f"reviewer-{case}": "Ruth Okafor", f"successor-{case}": "Sam Whitlock"}
    return Returns(
        is_destroyed=False,
        asked=0,
        answered=0,
        arriving=0,
        requests=(),
        documents=(),
        reviewers=reviewers,
    )


def make_address(case: Case, reviewer: str = "reviewer") -> str:
    """Return the address of a reviewer's list."""
    return f"/cases/{case.id}/reviewers/{case.make_id(reviewer)}/names"


def open_list(case: Case, person: str, reviewer: str = "reviewer") -> TestResponse:
    """Return the page of a reviewer's list, as somebody gets it."""
    return case.exchange.visit("redaction", case.make_id(person), make_address(case, reviewer))


def read_form(page: str) -> Form:
    """Return what a browser would send of the page's form, if nothing were touched."""
    form: Form = {"person": [], "choice": []}
    for field, value, rest in _INPUT.findall(page):
        if field != "csrf_token" and (field not in {"person", "choice"} or "checked" in rest):
            form.setdefault(field, []).append(value)
    return form | {field: [value] for field, value in _SELECTED.findall(page)}


def list_people(page: str) -> dict[str, tuple[str, str]]:
    """Return the value and the HTML of each person's box, by label."""
    people = {}
    for box in page.split('<div class="govuk-checkboxes__item">')[1:]:
        people[html.unescape(_LABEL.findall(box)[0])] = _INPUT.findall(box)[0][1], box
    return people


def send_list(case: Case, person: str, form: Form, path: str = "") -> TestResponse:
    """Send a form to the list's address, or to a ``path`` below it."""
    page, address = make_address(case), make_address(case) + path
    return case.exchange.send_form(case.make_id(person), page, address, **form)


def allow_names(case: Case) -> None:
    """The case lets its manager read with names."""
    case.announce("reading.chosen", names=True, number=_count_choices(case))
    case.model.may_give_names = True


def restrict(case: Case) -> None:
    """The case is restricted to redacted copies."""
    case.announce("reading.chosen", names=False, number=_count_choices(case))
    case.model.given_names.clear()


def _count_choices(case: Case) -> int:
    last = case.exchange.said.get("reading.chosen")
    return last.body["number"] + 1 if last else 1


def _open_form(case: Case, person: str) -> str:
    page = open_list(case, person)
    require(page.status_code != 409)
    assert page.status_code == 200, page.text
    return page.text


def tick(case: Case, mark: str) -> None:
    """The manager ticks a person, and leaves the others as they are."""
    page = _open_form(case, "manager")
    form = read_form(page)
    for label, (value, box) in list_people(page).items():
        # A merged row has two people's names. The page starts with the longest.
        names = re.findall(r"<bdi>(.*?)</bdi>", box) or re.findall(r" selected>([^<]*)", box)
        if mark in papers.find_in_text(" ".join(names)) and value not in form["person"]:
            form["person"].append(value)
            read_answer(send_list(case, "manager", form))
            case.model.given_names[mark] = GivenName(label)
            return
    raise Refusal


def untick(case: Case, mark: str) -> None:
    """The manager unticks a person."""
    require(mark in case.model.given_names)
    page = _open_form(case, "manager")
    form = read_form(page)
    value, _box = list_people(page).get(case.model.given_names[mark].label, ("", ""))
    form["person"] = [ticked for ticked in form["person"] if ticked != value]
    require("version" in form)
    read_answer(send_list(case, "manager", form))
    case.model.drop_names([mark])


def agree_names(case: Case) -> None:
    """The second reader agrees to the list as she is shown it."""
    page = _open_form(case, "approver")
    form = read_form(page)
    require("version" in form)
    read_answer(send_list(case, "approver", form, "/agreement"))
    for given in case.model.given_names.values():
        given.agreed = given.label in list_people(page)


def remove_reviewer(case: Case) -> None:
    """The reviewer's role ends, and she is appointed again."""
    person = case.make_id("reviewer")
    granted = case.exchange.said["membership.granted"].body
    membership = granted["membership"] if granted["person"] == person else f"mem-{person}"
    case.announce("membership.revoked", membership=membership, person=person)
    case.announce(
        "membership.granted", membership=f"mem-{case.exchange.clock.now():%H%M%S}-{case.id}",
        person=person, role="reviewer", agency="", audience="REVIEWER",
    )  # fmt: skip
    case.model.given_names.clear()


def read_names(case: Case) -> Iterator[tuple[str, str]]:
    """Yield each label of the reviewer's key with the mark of the name that stands beside it.

    A recalled release is no longer listed for her, so she tries every address that she ever had.
    """
    listed = case.ask_storage("reviewer", "GET", "/releases")
    case.releases.update(
        release["id"] for release in (listed.json if listed.status_code == 200 else ())
    )
    for release in sorted(case.releases):
        page = case.exchange.visit(
            "storage", case.make_id("reviewer"), f"/bundles/{release}/labels"
        )
        for row in page.text.split("<tr"):
            for mark in papers.find_in_text(row):
                yield html.unescape(_KEY_LABEL.findall(row)[0]), mark


def _offer_people(_case: Case) -> list[tuple[str, ...]]:
    return [(mark,) for mark in _PEOPLE]


def _offer_once(_case: Case) -> list[tuple[str, ...]]:
    return [()]


NAME_ACTIONS = {
    "allow-names": Action(allow_names, 0.5, _offer_once),
    "restrict": Action(restrict, 0.2, _offer_once),
    "tick": Action(tick, 3, _offer_people),
    "untick": Action(untick, 1, _offer_people),
    "agree-names": Action(agree_names, 4, _offer_once),
    "remove-reviewer": Action(remove_reviewer, 0.2, _offer_once),
    "hide-row": Action(table_actions.hide_row, 0.5, lambda _: [(mark,) for mark in NEIGHBOURS]),
}
GIVING = (
    "allow-names", "upload A letter red", "read A", "take-out-row edith", "agree edith",
    "take-out-row harold", "agree harold", "submit A", "approve A reviewer", "build A reviewer",
    "tick child", "tick edith", "tick harold", "agree-names",
)  # fmt: skip
"""The steps after which the reviewer reads three names."""
_OTHER_STEPS = (
    "merge edith", "merge harold", "relabel edith", "agree edith", "agree harold", "disagree edith",
    "recall reviewer", "reopen reviewer", "withhold B B1 reviewer", "withhold B whole reviewer",
    "withhold B B1 father", "take-out B B1 everywhere", "stop-withholding B", "withdraw B",
    "register B1",
)  # fmt: skip
_TURNS = 10


def draw_name_steps(seed: int, case: Case) -> Iterator[str]:
    """Give names, and then mix the list's actions with those that may take a name away.

    Many close her copy, and her key with it, so it is shared again after each.
    """
    random = Random(seed)
    yield from (*GIVING, "upload B letter red", "read B")
    weights = [action.weight for action in NAME_ACTIONS.values()]
    for _turn in range(_TURNS):
        if random.random() < 0.5:
            yield random.choice(_OTHER_STEPS)
            yield from ("submit A", "approve A reviewer", "build A reviewer")
        else:
            [name] = random.choices(list(NAME_ACTIONS), weights)
            yield " ".join((name, *random.choice(NAME_ACTIONS[name].offer(case))))
