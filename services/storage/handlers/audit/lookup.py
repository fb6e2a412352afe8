"""From the name and the reference that somebody typed to the ids that the log has.

What cannot be looked up is an error of its field and never an empty answer, which would read as
"nobody".
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from services.storage.domain.records import LogLeaf
from services.storage.handlers.audit.logbook import Line, Question
from services.storage.handlers.audit.seen import PERSON, root_of
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.projection import PersonAccess
from shared.web.titles import DocumentTitle


@dataclass(frozen=True, slots=True)
class Found:
    """The question in ids, the ``names`` of those whom it asks about, and ``errors`` by field."""

    question: Question
    names: tuple[str, ...]
    errors: dict[str, str]


def documents_meant(question: Question, *, uow: UnitOfWork) -> tuple[str, ...]:
    """Every id under which the typed reference or id is logged: each version, with its parts."""
    typed = question.document.strip()
    if not typed:
        return ()
    in_case: dict[str, Any] = {"case": question.case} if question.case else {}
    reference = typed.split()[0].upper()
    titled = uow.find(DocumentTitle, reference=reference, **in_case)
    by_id = uow.find(LogLeaf, document=typed, limit=1, **in_case)
    cases = {one.case for one in titled} | {one.case for one in by_id}
    roots = {typed, *(one.id for one in titled)}
    logged = uow.tally(LogLeaf, ("document",), case=tuple(cases)) if cases else {}
    meant = {one for (one,) in logged if one == typed or root_of(one) in roots}
    return tuple(sorted(meant.union(one.id for one in titled)))


def everybody(uow: UnitOfWork) -> list[str]:
    """The id of every person heard of, and of whoever else did anything on the log."""
    actors = {actor for (actor,) in uow.tally(LogLeaf, ("actor",)) if actor}
    return sorted(actors.union(one.person for one in uow.find(PersonAccess)))


def found(
    question: Question,
    documents: tuple[str, ...],
    known: Sequence[str],
    called: Callable[[str], str],
) -> Found:
    """Whoever of ``known`` has the typed id, or all typed words in their name."""
    errors: dict[str, str] = {}
    if question.document.strip() and not documents:
        where = "in this case" if question.case else "on the log"
        errors["document"] = f"No document {where} has this reference. Enter one such as H-03."
    typed = question.actor.strip()
    asked = [typed] if typed in known else known
    names = {one: called(one) if one.startswith(PERSON) else one for one in asked}
    words = typed.casefold().split()
    people = tuple(
        one
        for one, name in names.items()
        if one == typed or (words and all(word in name.casefold() for word in words))
    )
    if typed and not people:
        errors["actor"] = (
            "We could not look up this name. Check the spelling or enter a part of it. If it is"
            " right, try again in a minute."
        )
    meant = replace(question, document="", actor="", documents=documents, people=people)
    return Found(meant, tuple(sorted(names[one] for one in people)), errors)


def titles_in(lines: Sequence[Line], *, uow: UnitOfWork) -> dict[str, str]:
    """What the documents of these entries are called; what is no document is left out."""
    roots = tuple({root_of(line.document) for line in lines if line.document})
    known = {one.id: one.called for one in uow.find(DocumentTitle, id=roots)} if roots else {}
    return {
        line.document: known[root_of(line.document)]
        for line in lines
        if root_of(line.document) in known
    }
