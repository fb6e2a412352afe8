"""What can become of a withheld passage's document, and a report that then repeats the passage."""

from collections.abc import Iterator
from dataclasses import replace
from random import Random

from tests.security.sequences import actions
from tests.security.sequences.actions import Action
from tests.security.sequences.case import Case, require
from tests.security.sequences.model import File, Passage
from tests.security.sequences.papers import COLOURS

REPORT = "paper"
"""A document with this name is the review's own, and outlasts the sources."""
_LAST_CORRECTION = "G"


def _list_withheld(case: Case) -> list[tuple[str, str]]:
    """Each newest document with the marks of its own withheld passages that have no picture."""
    found = []
    for name, document in case.model.documents.items():
        withheld = set()
        for withholding in case.model.withholdings:
            if withholding.is_chosen_in(document):
                withheld |= withholding.marks
        marks = [passage.mark for passage in document.file.passages if not passage.picture]
        if not document.replaced:
            found += [(name, mark) for mark in marks if mark in withheld]
    return found


def _list_withholdable(case: Case) -> list[tuple[str, str]]:
    """Each document under review with the mark of its first passage, unless it is a photograph."""
    files = {
        name: case.model.documents[name].file
        for name in case.list_documents("proposed", "submitted")
    }
    return [(name, file.passages[0].mark) for name, file in files.items() if file.kind != "png"]


def correct_without(case: Case, name: str, earlier: str, mark: str) -> None:
    """An agency sends a correction that has other words in place of a withheld passage."""
    require((earlier, mark) in _list_withheld(case))
    before = case.model.documents[earlier]
    pages = tuple(
        tuple(Passage(f"{name}9") if passage.mark == mark else passage for passage in page)
        for page in before.file.pages
    )
    actions._accept(case, name, replace(before.file, pages=pages), queued="", replaces=earlier)
    before.replaced = True


def destroy(case: Case) -> None:
    """Two people destroy the agencies' files, once all work has ended."""
    require(not case.exchange.jobs)
    case.exchange.vault.destroy_sources(case.id, "per-manager", "per-partner")


def write_report(case: Case) -> None:
    """The partnership writes a report of one page, which repeats every withheld passage."""
    withheld = {mark for withholding in case.model.withholdings for mark in withholding.marks}
    repeated = [Passage(mark) for mark in sorted(withheld.difference(COLOURS))]
    case.reports.add(REPORT)
    file = File("txt", ((Passage(f"{REPORT}1"), *repeated),))
    actions._accept(case, REPORT, file, queued="")


ACTIONS = {
    "correct-without": Action(correct_without, 0, lambda _: []),
    "destroy": Action(destroy, 0, lambda _: []),
    "write-report": Action(write_report, 0, lambda _: []),
}
"""Only ``draw_ending`` draws these, since most other actions need the sources."""


def draw_ending(random: Random, case: Case) -> Iterator[str]:
    """Have a correction omit a withheld passage, perhaps destroy, and then write a report."""
    choices = _list_withholdable(case)
    if choices and not _list_withheld(case) and random.random() < 0.7:
        name, mark = random.choice(choices)
        yield f"withhold {name} {mark} father"
    withheld = _list_withheld(case)
    if withheld:
        earlier, mark = random.choice(withheld)
        yield f"correct-without {_LAST_CORRECTION} {earlier} {mark}"
        yield f"read {_LAST_CORRECTION}"
        yield f"stop-withholding {_LAST_CORRECTION}"
    if random.random() < 0.5:
        yield "finish"
        yield "destroy"
    readers = {withholding.whom for withholding in case.model.withholdings if withholding.marks}
    if readers:
        known = sorted(readers & {*case.model.recipients} - {"public", "panel"})
        reader = random.choice(known or ["father"])
        yield from ("write-report", f"read {REPORT}", f"submit {REPORT}")
        yield from (f"approve {REPORT} {reader}", f"build {REPORT} {reader}")
