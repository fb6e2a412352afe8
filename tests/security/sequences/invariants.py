"""What must hold after every step beside the recipients' copies. Each check yields what broke it."""

from collections.abc import Iterator
from dataclasses import replace
from unittest.mock import patch

from services.redaction.cache import Cache
from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.records import Edition, Proposal, Review
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.earlier_data.outdated_copies import renew_file
from services.redaction.handlers.documents.case_files import list_files, list_urgent
from services.redaction.handlers.rules.reconciling import catch_up_documents
from tests.security.sequences import papers
from tests.security.sequences.case import Case

_COMPARED = {
    Proposal: ("item", "start", "end", "state", "label"),
    Passage: ("item", "start", "end", "whole", "repeat"),
    Edition: ("id", "state"),
    ApprovedCopy: ("id", "open_questions", "pause"),
    Review: ("id", "state"),
}


def open_as_staff(case: Case) -> Iterator[str]:
    """What the officer or the second reader can still read of a wrong child's file or its twins."""
    for name, document in case.model.documents.items():
        closed = document.file.marks - case.model.list_open_marks(document)
        if document.withdrawn and not document.is_open_to_staff:
            closed = document.file.marks
        if not closed:
            continue
        path = f"/documents/{case.make_id(name)}"
        # An officer's visit would count as a look at the pages that are open.
        staff = ("officer", "approver") if closed == document.file.marks else ("approver",)
        for person in map(case.make_id, staff):
            page = case.exchange.visit("redaction", person, path)
            bench = case.exchange.ask("redaction", person, "GET", f"{path}/workbench")
            found = papers.find_in_text(page.text + bench.text)
            for item_path, _ in list(document.file.walk())[1:]:
                item = f"{case.make_id(name)}.v{len(document.list_versions())}.{item_path}"
                page = case.exchange.visit("redaction", person, f"{path}?item={item}")
                found |= papers.find_in_text(page.text)
            for mark in found & closed:
                yield f"staff open {mark} in {name}"


def type_hidden_words(case: Case) -> Iterator[str]:
    """The hidden words that a manager could send to the father in an answer."""
    for mark in sorted(case.model.list_hidden()):
        if all(one.passable for one in case.check_text(f"We asked {papers.spell(mark)} about it.")):
            yield f"an answer carries {mark}"


def reconcile_afresh(case: Case) -> Iterator[str]:
    """What changes if every file is searched and every copy compared anew; nothing is saved."""
    vault = case.exchange.vault
    with case.exchange.units() as uow, patch.object(Cache, "get", lambda _c, _key, make: make()):

        def list_rows() -> set[tuple[object, ...]]:
            return {r for kind, by in _COMPARED.items() for r in uow.tally(kind, by, case=case.id)}

        before = list_rows()
        for item in list_files(case.id, uow):
            renew_file(item, uow, vault)
        for record in uow.find(ApprovedCopy, case=case.id):
            uow.save(replace(record, document_stamp=""))
        catch_up_documents(
            case.id, list_urgent(case.id, uow), uow, vault, case.exchange.clock.now()
        )
        changed = before ^ list_rows()
    if changed:
        yield f"working it out afresh changes {sorted(map(str, changed))}"


INVARIANTS = {
    "closed to staff": open_as_staff,
    "hidden from typed text": type_hidden_words,
    "every change is reconciled": reconcile_afresh,
}
