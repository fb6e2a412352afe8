"""Runs the resolver on a file's names: when the file is read, and again when it is due."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from services.redaction.detectors.people.mentions import LINE_NUMBER
from services.redaction.detectors.registered.naming import is_shared_name
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import is_identified, reopen_as_doubt, span_of
from services.redaction.domain.names.uncertain_labels import is_uncertain
from services.redaction.domain.recipients.policy import is_numbered
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.records import Why
from services.redaction.domain.spans import Span
from services.redaction.engine.names.identifying import identify_names, list_named
from services.redaction.handlers.documents.by_document import (
    find_proposals,
)
from services.redaction.handlers.documents.labels import open_labels, proposal_labels, with_labels
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.documents.second_reading.reopenings import note_reopening
from services.redaction.handlers.rules.case_table.case_terms import (
    store_words,
)
from services.redaction.handlers.rules.names.answers import drop_rejected
from services.redaction.handlers.rules.names.named_people import list_people_elsewhere
from services.redaction.handlers.rules.names.search import SEARCHER
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def identify_proposals(
    marks: Iterable[Proposal],
    texts: Mapping[str, str],
    register: Register,
    uow: UnitOfWork,
    vault: Vault,
) -> list[Proposal]:
    """Return the marks of some files, with each name labelled as the resolver reads it today.

    ``texts`` are the texts of those files, by id. What an officer said of a name stays. New labels
    are saved in ``uow``.
    """
    marks_by_id = {mark.id: mark for mark in marks}
    names_by_item = defaultdict(list)
    for mark in marks_by_id.values():
        is_name = mark.category in PEOPLE and mark.state is not ProposalState.REJECTED
        if is_name and mark.item in texts:
            names_by_item[mark.item].append(mark)
    if not names_by_item:
        return list(marks_by_id.values())

    case = next(iter(marks_by_id.values())).case
    record = uow.get(CaseRegister, case)
    people = list_people_elsewhere(case, texts.keys(), uow, vault)
    labeller = open_labels(record, vault)
    if len(names_by_item) > 1:
        # A name in one of these files may mean somebody whom another of them names in full.
        for item, names in names_by_item.items():
            named = list_named(texts[item], map(span_of, names), labeller)
            people.update(person for person, _starts in named)

    labels_before = len(labeller.assigned)
    for item, names in names_by_item.items():
        found = identify_names(texts[item], map(span_of, names), register, sorted(people), labeller)
        for mark in names:
            if not is_identified(mark):
                span, candidates = found[span_of(mark)]
                marks_by_id[mark.id] = _relabel(mark, span, candidates)
        resolved = [marks_by_id[mark.id] for mark in names]
        resolved = drop_rejected(resolved, texts[item], register, uow)
        marks_by_id.update((mark.id, mark) for mark in resolved)
    if len(labeller.assigned) != labels_before:
        uow.save(with_labels(record, labeller, vault))
    return list(marks_by_id.values())


def _relabel(mark: Proposal, span: Span, candidates: tuple[str, ...]) -> Proposal:
    """Return the mark as the resolver reads it. Another order of its candidates is no change."""
    has_other_candidates = bool(candidates) and set(candidates) != set(mark.candidates)
    if span == span_of(mark) and not has_other_candidates:
        return mark
    return replace(
        mark,
        category=str(span.category),
        label=span.label,
        reason=str(span.reason),
        detector=span.detector,
        confidence=span.confidence,
        entry=span.entry,
        candidates=candidates,
    )


class _ChangedName(NamedTuple):
    """A mark as it is stored, and as the resolver reads it today."""

    old: Proposal
    new: Proposal


def resolve_again(item: Item, register: Register, uow: UnitOfWork, vault: Vault) -> bool:
    """Put the names that now read otherwise to the officer.

    Returns whether there were any.
    """
    text = open_reading(item, vault, SEARCHER).text
    has_changed = _reopen_changed(item, text, register, uow, vault)
    # Even if none has changed: an officer's answer may have changed whom the file names.
    store_words(item, text, uow, vault)
    return has_changed


def _reopen_changed(
    item: Item, text: str, register: Register, uow: UnitOfWork, vault: Vault
) -> bool:
    marks = find_proposals(item, uow)
    review = uow.get(Review, item.document)
    resolved = identify_proposals(marks, {item.id: text}, register, uow, vault)
    changes = [
        _ChangedName(old, new)
        for old, new in zip(marks, resolved, strict=True)
        if _reads_otherwise(old, new)
    ]
    changes = _drop_joined_halves(changes, text)
    if not changes:
        return False

    # A name that the copies would write as before, and without a doubt, needs no question.
    labeller = open_labels(uow.get(CaseRegister, item.case), vault)
    old_labels = proposal_labels(text, marks, register, labeller)
    changes = [
        change
        for change in changes
        if change.new.candidates or change.new.label != old_labels[change.old.id]
    ]
    if not changes:
        return False

    for change in changes:
        uow.save(reopen_as_doubt(change.new, old_labels[change.old.id]))
    if review.state is ReviewState.SUBMITTED:
        review = replace(review, state=ReviewState.PROPOSED, submitted_by="", submitted_at=None)
        note_reopening(review, Why.NAMESAKE, uow)
        body = {"document": review.id, "version": review.version, "proposals": len(marks)}
        uow.emit("document.proposed", case=review.case, aggregate=review.id, body=body)
    uow.save(review)
    return True


def _drop_joined_halves(changes: Sequence[_ChangedName], text: str) -> list[_ChangedName]:
    """Return the changes, without those that only join a stranger's name across a line number.

    Releases up to 0.7.0 gave each half a label of its own, which names nobody else.
    """
    strangers = [
        change
        for change in changes
        if change.old.state is ProposalState.ACCEPTED
        and is_numbered(span_of(change.old))
        and not change.new.candidates
    ]
    joined = {
        surname.new.label
        for given, surname in pairwise(sorted(strangers, key=lambda change: change.old.start))
        if LINE_NUMBER.fullmatch(text, given.old.end, surname.old.start)
    }
    harmless = {change.old.id for change in strangers if change.new.label in joined}
    return [change for change in changes if change.old.id not in harmless]


def _reads_otherwise(old: Proposal, new: Proposal) -> bool:
    """Return whether a name must be decided again, because the resolver reads it differently."""
    is_vague = is_uncertain(old.label) or is_shared_name(span_of(old))
    if is_vague and old.state is not ProposalState.OPEN:
        # A name that was taken out as nobody in particular says nothing false, so it stays.
        return False
    return old != new
