"""Every decision of an officer: it takes effect once, whole or not at all, and can be undone.

A change names the state in which the officer saw each mark. Where somebody else has decided it
otherwise since, their decision stands and the change reports a conflict. Whatever its operation,
what it decides then spreads as ``term_decisions`` says, and it ends in ``reconcile_change``.
"""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, cast

from services.redaction.domain.case_table.terms import IN_PLACE, MarkKey
from services.redaction.domain.copies.boxes import is_handwritten
from services.redaction.domain.dates.birth_dates import QUESTIONS, is_confirmed
from services.redaction.domain.marks.decisions import (
    BY_RULES,
    by_hand,
    confirm_birth,
    is_colleagues,
    is_given,
    is_overtaken,
    reaches,
    relabelled,
)
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.marks.pictures import make_mark
from services.redaction.domain.marks.term_records import FOR_CASE, TermDecision
from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.domain.names.person_labels import list_labelled
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import (
    UNDER_REVIEW,
    CaseRegister,
    Item,
    PageCheck,
    Proposal,
    ProposalState,
    Region,
    Review,
    Spot,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category
from services.redaction.domain.withholding.withheld import TO_THE_END, Passage
from services.redaction.engine.papers.lines import DATES
from services.redaction.handlers.deciding.marks import columns, page_views, proposals
from services.redaction.handlers.deciding.marks.term_decisions import Deciding, find_deciders
from services.redaction.handlers.deciding.names import renaming
from services.redaction.handlers.deciding.names.label_changes import LabelsAhead, run_reading_ahead
from services.redaction.handlers.deciding.names.typed_labels import refuse_secret_labels
from services.redaction.handlers.deciding.undo.undoing import Undoing, note_still_decided
from services.redaction.handlers.deciding.undo_log import Image, UndoLog
from services.redaction.handlers.deciding.withholding import passages as withholding
from services.redaction.handlers.documents import labels
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from services.redaction.handlers.documents.register.stored_register import SALT
from services.redaction.handlers.documents.reviews import current_items, current_proposals
from services.redaction.handlers.documents.spots import check_id
from services.redaction.handlers.reading.detection import ambiguous_names
from services.redaction.handlers.reading.open_files import OpenFile
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms, load_terms
from services.redaction.handlers.rules.case_table.taken_words import add_chosen_words
from services.redaction.handlers.rules.catching_up import catch_up_passages, catch_up_secret_words
from services.redaction.handlers.rules.copies.closing import Closings
from services.redaction.handlers.rules.papers.marks import find_deadlines
from services.redaction.handlers.rules.reconciling import reconcile_change
from services.redaction.handlers.rules.withholding.case_secrets import name_words
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.domain.errors import Conflict, Invalid
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

Change = Mapping[str, Any]
"""``key``, ``op`` and the arguments of that operation, checked by the caller."""


@dataclass(frozen=True, slots=True)
class Officer:
    """Who makes changes, and with what."""

    person: str
    vault: Vault
    clock: Clock
    open: Callable[[Item], OpenFile]
    register: Callable[[CaseRegister], Register]


@dataclass(slots=True)
class _Work:
    """One change on its way."""

    by: Officer
    review: Review
    uow: UnitOfWork
    start_undoing: Callable[[AppliedChange], Undoing]
    ahead: LabelsAhead
    undoing: Undoing | None = None
    conflicts: list[str] = field(default_factory=list)
    renamed: list[Image] = field(default_factory=list)
    unlogged: list[renaming.Renamed] = field(default_factory=list)
    for_case: list[Proposal] = field(default_factory=list)
    """The marks whose terms are to be decided for the case, each in the state that is wanted."""

    def open_register(self) -> Register:
        return self.by.register(self.uow.get(CaseRegister, self.review.case))

    def start_renaming(self) -> renaming.Renaming:
        by, record = self.by, self.uow.get(CaseRegister, self.review.case)
        return renaming.Renaming(
            record,
            by.register(record),
            by.person,
            by.open,
            self.uow,
            by.vault,
            self.ahead,
            self.unlogged,
        )

    def items(self) -> list[Item]:
        return [one for one in current_items(self.review, self.uow) if one.state == "read"]

    def file(self, item: str) -> OpenFile:
        for found in self.items():
            if found.id == item:
                return self.by.open(found)
        raise Invalid("item-missing", "There is no such file in this document.")

    def marks(self, ids: Sequence[str]) -> list[Proposal]:
        usable = {one.id for one in self.items()}
        found = [one for one in self.uow.find(Proposal, id=tuple(ids)) if one.item in usable]
        if not found:
            raise Invalid(
                "proposal-missing",
                "These suggestions or redactions are no longer in this document.",
            )
        self.conflicts += sorted(set(ids) - {one.id for one in found})
        return found

    def theirs(self, mark: Proposal) -> bool:
        return is_colleagues(mark, self.by.person)


def apply(document: str, change: Change, by: Officer, units: UnitOfWorkFactory) -> AppliedChange:
    """Make a change in a transaction of its own; a repeat answers as the first time.

    Raises Invalid or Conflict when it cannot be made, and with ``ask_first`` when it would withdraw
    a copy that is not among its ``shown_copies``; nothing of it stands then.
    """
    if change.get("label"):
        _check_label(change["label"], document, by, units)
    return run_reading_ahead(partial(_commit, document, change, by, units), units, by.vault)


def _commit(
    document: str, change: Change, by: Officer, units: UnitOfWorkFactory, ahead: LabelsAhead
) -> AppliedChange:
    key, op = f"{document}.{change['key']}", change["op"]
    with units() as uow:
        for known in uow.find(AppliedChange, id=key):
            return known
        review = _find_review(document, op, uow)
        log, closings = UndoLog(uow), Closings(review.case, uow)
        start_undoing = partial(Undoing, log=log, uow=uow, vault=by.vault)
        work = _Work(by, review, cast(UnitOfWork, log), start_undoing, ahead)
        changed = _OPERATIONS[op](work, change)
        _spread(work, change, log, uow)
        followed = _reconcile(work, log) if op != "seen" else 0
        _refuse_kept_key_days(work, change, uow)
        renaming.ask_then_log(change, closings, work.unlogged, by.vault)
        closed = closings.list_ids()
        notes = _finish_undo(work, change, log, closed, uow)
        applied = AppliedChange(
            key, document, review.case, by.person, by.clock.now(),
            changed + followed * _is_for_case(change), tuple(work.conflicts),
            (*log.entries(), *work.renamed, *notes), closed,
        )  # fmt: skip
        uow.add(applied)
        uow.commit()
    # The officer waits to see the places of a new secret.
    if log.list_written(Passage):
        catch_up_passages(review.case, units, by.vault)
    if any(after and after.from_all for _before, after in log.list_written(TermDecision)):
        catch_up_secret_words(review.case, units, by.vault, by.clock.now())
    return applied


def _reconcile(work: _Work, log: UndoLog) -> int:
    """Bring the case into line with a change, and return how many marks followed it."""
    review, by = work.review, work.by
    uow, documents = log.watch_rules(review.case), log.list_documents()
    followed = reconcile_change(
        review.case, documents, uow, by.vault, by.clock.now(), at_hand=review.id
    )
    return len({mark.id for mark in followed})


def _refuse_kept_key_days(work: _Work, change: Change, uow: UnitOfWork) -> None:
    """Raise Invalid ``must-change`` for a Keep that a paper's rules have taken back at once."""
    is_keep = change["op"] == "decide" and change["state"] == ProposalState.REJECTED
    if not is_keep or work.review.agency != PARTNERSHIP:
        return
    named = [mark for mark in change["marks"] if mark not in work.conflicts]
    if uow.count(Proposal, id=named, state=ProposalState.OPEN):
        raise Invalid(
            "must-change",
            "The date of a birth, a death or the incident cannot be kept in the partnership's "
            "own document. Reword it.",
        )


def _find_review(document: str, op: str, uow: UnitOfWork) -> Review:
    """Return the document, if it takes this operation. Raises Conflict ``review-not-open``."""
    if op not in {"seen", "undo"}:
        return proposals.open_review(document, uow)
    review = uow.get(Review, document)
    if op == "undo" and review.state not in UNDER_REVIEW:
        raise Conflict(
            "review-not-open",
            "Nothing was undone, because this document was corrected, withdrawn or is being read "
            "again. Change it in the newest version, or in People, places and numbers.",
        )
    return review


def _finish_undo(
    work: _Work, change: Change, log: UndoLog, closed: Sequence[str], uow: UnitOfWork
) -> list[Image]:
    """Return the notes of a change that is either kind of Undo, and none for any other."""
    if work.undoing:
        return work.undoing.finish(closed)
    if change["op"] not in {"decide", "decide-label", "spots"} or change["state"] != "open":
        return []
    case = work.review.case
    elsewhere = uow.find(Proposal, case=case, fingerprint={m.fingerprint for m in work.for_case})
    if change["op"] == "decide-label":
        elsewhere += uow.find(Proposal, case=case, label=change["under"])
    return note_still_decided(case, log, elsewhere, uow)


def _is_for_case(change: Change) -> bool:
    """Whether it is the case-wide button, by whichever name a route has for it."""
    everywhere = change["op"] in {"decide", "select"} and change["everywhere"]
    return bool(everywhere) or change.get("scope") == "case" or change["op"] == "decide-label"


def _spread(work: _Work, change: Change, log: UndoLog, uow: UnitOfWork) -> None:
    """Record what a change decided for the whole case."""
    by, review = work.by, work.review

    def read_text(item: Item) -> str:
        return by.open(item).reading.text

    def load(document: str) -> CaseTerms:
        read = read_text if document == review.id else None  # others may have been destroyed
        some = {document, *(one.document for one in work.for_case)} if document else ""
        return load_terms(review.case, uow, by.vault, document=some, read_text=read)

    if for_case := _is_for_case(change):
        marks = {one: one.state for one in work.for_case}
    elif change["op"] == "spots":
        marks = {make_mark(now): make_mark(was).state for was, now in log.list_changed(Spot)}
    else:
        marks = {
            now: was.state for was, now in log.list_changed(Proposal) if now.state is not was.state
        }
    if (
        not marks
        or change["op"] in {"undo", "identify", "confirm-birth", "column"}
        or (change.get("scope") == "here" and not for_case)
    ):
        return
    deciding = Deciding(f"{review.id}.{change['key']}", by.person, by.clock.now(), work.uow)
    from_all = for_case and bool(change.get("everywhere"))
    deciding.record_from_page(review, marks, load, for_case=for_case, from_all=from_all)
    for mark in filter(_has_no_row, marks if from_all else ()):
        file = work.file(mark.item)
        label = mark.label if mark.detector == BY_HAND else labels.REMOVED
        key = MarkKey(mark.item, mark.fingerprint, Category.OTHER, label, label, BY_HAND, 1.0, -1)
        words = file.reading.text[mark.start : mark.end]
        term = add_chosen_words(file.item, key, words, uow, by.vault)
        deciding.record(load(review.id), [term], take_out=True, from_all=True)


def _has_no_row(mark: Proposal) -> bool:
    """Whether it is out, and its words are to be hidden although the table does not list it."""
    selected_date = mark.category in BY_RULES and mark.detector == BY_HAND
    return mark.state is ProposalState.ACCEPTED and (selected_date or mark.detector in IN_PLACE)


def _check_label(label: str, document: str, by: Officer, units: UnitOfWorkFactory) -> None:
    with units() as uow:
        record = uow.get(CaseRegister, uow.get(Review, document).case)
    labels.check_label(label, by.register(record))
    if not by.register(record).entry(label):
        refuse_secret_labels(record.id, [label], "label-identifies", units, by.vault)


def find_new_secrets(made: AppliedChange, uow: UnitOfWork) -> list[str]:
    """The ids of the secrets that a change gave its case: passages, and words hidden from all."""
    ids = defaultdict(list)
    for row in made.rows:
        if not row.get("followed"):
            ids[row["kind"]].append(row["id"])
    if passages := ids[Passage.__name__]:
        return [one.id for one in list_withheld(made.case, uow) if one.origin in passages]
    if not uow.find(TermDecision, id=ids[TermDecision.__name__], change=made.id, from_all=True):
        return []
    values = uow.tally(Proposal, ("fingerprint",), id=ids[Proposal.__name__])
    return sorted(name_words(made.case, value) for (value,) in values)


def _list_new_doubts(marks: Sequence[Proposal], change: Change) -> set[str]:
    """Return the names that may mean several people, although the screen did not ask who.

    ``asked`` are the marks for which it did. A program that does not say decides them all.
    """
    if "asked" not in change:
        return set()
    doubts = {mark.id for mark in marks if mark.candidates and mark.state is ProposalState.OPEN}
    return doubts.difference(change["asked"])


def _decide(work: _Work, change: Change) -> int:
    seen, state, by = change["marks"], change["state"], work.by
    named = work.marks(list(seen))
    spreads = change["everywhere"] or change.get("scope") == "case"
    unseen = [one for one in named if spreads and one.state not in {state, seen[one.id]}]
    wanted, deciders = [], find_deciders(unseen, work.uow, by.vault)
    unasked = _list_new_doubts(named, change)
    for mark in named:
        standing = replace(mark, decided_by=deciders.get(mark.id, mark.decided_by))
        if is_overtaken(standing, seen[mark.id], state, by.person) or mark.id in unasked:
            work.conflicts.append(mark.id)
        elif change.get("scope") == "here" and _follows_taking_out(mark, state):
            work.uow.save(replace(mark, decided_by=by.person, decided_at=by.clock.now()))
        else:
            wanted.append(mark)
    lost = {one.fingerprint for one in named if one.id in work.conflicts}
    work.for_case = [
        replace(one, state=state) for one in named if spreads and one.fingerprint not in lost
    ]
    if change["everywhere"] and state is not ProposalState.REJECTED:  # a Keep waits to be agreed
        wanted += _elsewhere(work, {one.fingerprint for one in work.for_case}, seen, state)
    return proposals.set_state(wanted, state, by.person, work.uow, by.clock)


def _follows_taking_out(mark: Proposal, wanted: ProposalState) -> bool:
    """Whether it is out as wanted, but would be kept with the rest of its row."""
    return mark.decided_by == FOR_CASE and mark.state == wanted == ProposalState.ACCEPTED


def _elsewhere(
    work: _Work, values: set[str], named: Mapping[str, Any], state: ProposalState
) -> list[Proposal]:
    """The other mentions of these values in open documents, but for those that others decided."""
    case, uow = work.review.case, work.uow
    same = uow.find(Proposal, case=case, fingerprint=tuple(values))
    reached = [
        one
        for one in proposals.in_open_reviews(same, case, uow)
        if one.id not in named and one.state is not state and reaches(state, one)
    ]
    work.conflicts += [one.id for one in reached if work.theirs(one)]
    return [one for one in reached if not work.theirs(one)]


def _label(work: _Work, change: Change) -> int:
    """Relabel marks. An unregistered person or place is renamed in the whole case.

    Unless ``everywhere`` says otherwise, naming only some mentions of a value parts them from it.
    """
    label, by, register = change["label"], work.by, work.open_register()
    marks, everywhere = work.marks(change["marks"]), change.get("everywhere")
    if any(one.detector == BY_SENDER for one in marks):
        raise Invalid(
            "label-fixed",
            "You cannot change the label of words that the sender hid. Redact them or keep them.",
        )
    if label == labels.REMOVED:
        everywhere = False
    elif everywhere is None:
        values, items = {one.fingerprint for one in marks}, tuple(one.id for one in work.items())
        everywhere = work.uow.count(Proposal, item=items, fingerprint=tuple(values)) == len(marks)
    changed, in_case = 0, []
    for mark in marks:
        if work.theirs(mark) and mark.state is ProposalState.REJECTED:
            work.conflicts.append(mark.id)
        elif everywhere and labels.has_case_label(mark, register) and not register.entry(label):
            in_case.append(mark)
            # Also if it was out already: whoever gives a label may not approve the document.
            decided = replace(mark, decided_by=by.person, decided_at=by.clock.now())
            work.uow.save(replace(decided, state=ProposalState.ACCEPTED))
        else:
            work.uow.save(relabelled(mark, label, by.person, by.clock.now()))
            changed += 1
    if in_case:
        work.renamed += work.start_renaming().rename(in_case, label, change.get("was", ""))
    return changed + len(in_case)


def _describe(work: _Work, change: Change) -> int:
    """Label words that were taken out without a kind: as typed, or else by the kind given now.

    Words that were taken out everywhere get the label in open and later documents too, unless it
    is the register's, which would show them to that person.
    """
    uow, marks = work.uow, work.marks(change["marks"])
    first, record = marks[0], uow.get(CaseRegister, work.review.case)
    kind = replace(first, category=change["category"], entry="")
    label = change["label"] or _new_label(work, kind, work.file(first.item).reading.text, record)
    changed = 0
    for mark in proposals.in_open_reviews({p.id: p for p in marks}.values(), record.id, uow):
        if not is_given(mark.detector, mark.entry) or mark.category != Category.OTHER:
            raise Invalid(
                "kind-known",
                "Lockgate already knows what kind of detail this is. Change its label instead.",
            )
        if work.theirs(mark) and mark.state is ProposalState.REJECTED:
            work.conflicts.append(mark.id)
        else:
            uow.save(relabelled(mark, label, work.by.person, work.by.clock.now()))
            changed += 1
    return changed


def _identify(work: _Work, change: Change) -> int:
    marks, entry = work.marks(list(change["marks"])), change["entry"]
    known = labels.open_labels(work.uow.get(CaseRegister, work.review.case), work.by.vault)
    register = work.open_register()
    changed, conflicts = ambiguous_names.identify_marks(
        [labels.rename_candidates(one, register, known) for one in marks], change["marks"], entry,
        register, person=work.by.person, uow=work.uow, clock=work.by.clock,
        strangers=list_labelled(known),
    )  # fmt: skip
    work.conflicts += conflicts
    return changed


def _confirm_birth(work: _Work, change: Change) -> int:
    """Answer that unclear dates are births, so that copies say so and may give their month."""
    seen, by = change["marks"], work.by
    marks = work.marks(list(seen))
    if any(mark.label not in QUESTIONS for mark in marks):
        raise Invalid("birth-not-asked", "Lockgate did not ask whether this is a date of birth.")
    changed = 0
    for mark in (mark for mark in marks if not is_confirmed(mark.label)):
        if is_overtaken(mark, seen[mark.id], ProposalState.ACCEPTED, by.person):
            work.conflicts.append(mark.id)
        else:
            work.uow.save(confirm_birth(mark, by.person, by.clock.now()))
            changed += 1
    return changed


def _select(work: _Work, change: Change) -> int:
    file, by, uow = work.file(change["item"]), work.by, work.uow
    text = file.reading.text
    start, end = _selection(text, change)
    words, category = text[start:end], change["category"]
    if change["everywhere"] and len(words) > proposals.MAX_WORDS:
        raise Invalid(
            "words-length",
            f"Select at most {proposals.MAX_WORDS} characters to redact everywhere.",
        )
    record = uow.get(CaseRegister, work.review.case)
    salt = by.vault.open_value(record.id, SALT, record.sealed_salt)
    [first] = by_hand(file.item, text, [(start, end)], category, "", salt)
    label = change["label"] or _new_label(work, first, text, record)
    first = relabelled(first, label, by.person, by.clock.now())
    made = [first]
    if change["everywhere"]:
        same = uow.find(Proposal, case=record.id, fingerprint=first.fingerprint)
        for one in proposals.in_open_reviews((p for p in same if p.id != first.id), record.id, uow):
            if work.theirs(one) and one.state is ProposalState.REJECTED:
                work.conflicts.append(one.id)
            elif label == labels.REMOVED and one.category in NAMED:
                made.append(one)  # a person or place keeps its own label
            else:
                made.append(relabelled(one, label, by.person, by.clock.now()))
    changed = sum(proposals.add_accepted(one, by.person, uow, by.clock) for one in made)
    work.for_case = uow.find(Proposal, id=first.id) if change["everywhere"] else []
    return changed


def _take_out_column(work: _Work, change: Change) -> int:
    by, uow = work.by, work.uow
    record = uow.get(CaseRegister, work.review.case)
    salt = by.vault.open_value(record.id, SALT, record.sealed_salt)
    return columns.take_out_column(
        work.file(change["item"]), change["start"], salt, person=by.person, uow=uow, clock=by.clock
    )


def _new_label(work: _Work, mark: Proposal, text: str, record: CaseRegister) -> str:
    """For words that were given no label: their kind, or for a name its label in the case."""
    kind = mark.category.replace("-", " ")
    if mark.category not in NAMED:
        return labels.REMOVED if mark.category == Category.OTHER else kind
    found = replace(mark, detector="", label=kind.title())
    labeller = labels.open_labels(record, work.by.vault)
    label = labels.proposal_labels(text, [found], work.by.register(record), labeller)[found.id]
    work.uow.save(labels.with_labels(record, labeller, work.by.vault))
    return label


def _selection(text: str, change: Change) -> tuple[int, int]:
    """The selected range without the white space at its ends."""
    start, end = change["start"], change["end"]
    words = text[start:end]
    if end > len(text) or not words.strip():
        raise Invalid("selection-empty", "Select some words of the document first.")
    return end - len(words.lstrip()), start + len(words.rstrip())


def _region(work: _Work, change: Change) -> Region:
    """The box that a change names, cut to its page; the whole page if it names none."""
    file, number = work.file(change["item"]), change["page"]
    if number > len(file.reading.pages):
        raise Invalid("region-page", "This page is text. Select the words that you want to redact.")
    page = file.reading.pages[number - 1]
    return Region(
        id=change.get("id", change["key"]),
        item=file.item.id,
        document=work.review.id,
        case=work.review.case,
        page=number,
        x0=max(0.0, change.get("x0", 0.0)),
        y0=max(0.0, change.get("y0", 0.0)),
        x1=min(page.width, change.get("x1", page.width)),
        y1=min(page.height, change.get("y1", page.height)),
        label=change.get("label", "Withheld"),
        drawn_by=work.by.person,
        drawn_at=work.by.clock.now(),
    )


def _box(work: _Work, change: Change) -> int:
    box = _name_box(work, _region(work, change))
    if change.get("mark"):
        box = _replace_mark(work, box, change["mark"])
    proposals.draw_region(box, uow=work.uow)
    return 1


def _name_box(work: _Work, box: Region) -> Region:
    """The box as that of the register's entry whose label it has, if any."""
    entry = work.open_register().entry(box.label) if box.label else None
    return replace(box, entry=entry.label if entry else None)


def _replace_mark(work: _Work, box: Region, key: str) -> Region:
    """The box as the cover of a mark on handwriting, which is thereby taken out."""
    [mark], file = work.marks([key]), work.file(box.item)
    here = (mark.item, file.pagination.number_at(mark.start)) == (box.item, box.page)
    if not here or not is_handwritten(mark, file.reading):
        raise Invalid(
            "mark-not-handwritten",
            "A box can replace only a suggestion or redaction on handwriting on the same page.",
        )
    if work.theirs(mark) and mark.state is ProposalState.REJECTED:
        raise Conflict("box-changed", "A colleague has kept these words. Look at them again.")
    proposals.set_state([mark], ProposalState.ACCEPTED, work.by.person, work.uow, work.by.clock)
    work.uow.remove(PageCheck, check_id(box.item, box.page))
    return replace(box, mark=mark.id, label="", entry=None)


def _find_box(work: _Work, change: Change) -> Region:
    for box in work.uow.find(Region, id=change["box"], document=work.review.id):
        return box
    raise Conflict(
        "box-changed",
        "This box has been moved or removed since you opened the page. Look at it again.",
    )


def _label_box(work: _Work, change: Change) -> int:
    """Give a box a label; one that took the place of a mark has the mark's."""
    box, by = _find_box(work, change), work.by
    if box.mark and work.uow.count(Proposal, id=box.mark, item=box.item):
        return _label(work, {"marks": [box.mark], "label": change["label"], "everywhere": False})
    labelled = replace(box, label=change["label"], drawn_by=by.person, drawn_at=by.clock.now())
    work.uow.save(_name_box(work, labelled))
    return 1


def _move_box(work: _Work, change: Change) -> int:
    """Put a box with other edges, whose id is the change's key, in the place of one."""
    old = _find_box(work, change)
    new = _region(work, {**change, "item": old.item, "page": old.page, "label": old.label})
    _unbox(work, change)
    proposals.draw_region(replace(new, entry=old.entry, mark=old.mark), uow=work.uow)
    return 1


def _cover(work: _Work, change: Change) -> int:
    _box(work, change)
    if change["page"] in work.file(change["item"]).item.pages_to_check:
        _checked(work, change)
    return 1


def _withhold_page(work: _Work, change: Change) -> int:
    proposals.withhold_page(_region(work, change), uow=work.uow, clock=work.by.clock)
    return 1


def _unbox(work: _Work, change: Change) -> int:
    if not work.uow.count(Region, id=change["box"], document=work.review.id):
        return 0
    proposals.remove_region(work.review.id, change["box"], uow=work.uow)
    return 1


def _spots(work: _Work, change: Change) -> int:
    state, seen = change["state"], change.get("seen")
    found = work.uow.find(Spot, id=tuple(change["spots"]), document=work.review.id)
    lost = {one.id for one in found if is_overtaken(one, seen, state, work.by.person)}
    work.conflicts += sorted(lost)
    return proposals.decide_spots(
        work.review.id, [key for key in change["spots"] if key not in lost], state,
        person=work.by.person, uow=work.uow, clock=work.by.clock,
    )  # fmt: skip


def _decide_label(work: _Work, change: Change) -> int:
    """A Keep holds in this document, and waits for the second reader in the others."""
    state, seen, by = change["state"], change.get("seen"), work.by
    marks = proposals.find_labelled(work.review.case, change["under"], work.uow)
    work.conflicts = sorted(one.id for one in marks if is_overtaken(one, seen, state, by.person))
    lost = {one.fingerprint for one in marks if one.id in work.conflicts}
    work.for_case = [replace(one, state=state) for one in marks if one.fingerprint not in lost]
    reached = proposals.select_reached(marks, state, work.review.id)
    return proposals.decide_marks(reached, seen, state, by.person, work.uow, by.clock)[0]


def _accept_rest(work: _Work, _change: Change) -> int:
    by, uow = work.by, work.uow
    review = proposals.open_review(work.review.id, uow)
    rest = [mark for mark in current_proposals(review, uow) if mark.state is ProposalState.OPEN]
    deadlines = _find_deadlines(work, rest)
    rest = [mark for mark in rest if mark.id not in deadlines]
    return proposals.set_state(rest, ProposalState.ACCEPTED, by.person, uow, by.clock)


def _find_deadlines(work: _Work, marks: Sequence[Proposal]) -> set[str]:
    """Return the ids of those marks of a paper that may be deadlines."""
    review, uow = work.review, work.uow
    with_dates = {mark.item for mark in marks if mark.category in DATES}
    deadlines = set()
    for item in work.items() if with_dates else ():
        if item.id not in with_dates or not is_paper_file(item, uow):
            continue
        text = work.by.open(item).reading.text
        deadlines |= find_deadlines(review, item, text, work.open_register(), uow, work.by.vault)
    return deadlines


def _add_words(work: _Work, change: Change) -> int:
    by, record = work.by, work.uow.get(CaseRegister, work.review.case)
    return proposals.add_words(
        work.review.id, change["words"],
        category=change["category"], label=change["label"], reason=change["reason"],
        readings=change["readings"], salt=by.vault.open_value(record.id, SALT, record.sealed_salt),
        person=by.person, uow=work.uow, clock=by.clock,
    )  # fmt: skip


def _checked(work: _Work, change: Change) -> int:
    proposals.check_page(
        work.review.id, work.file(change["item"]).item.id, change["page"],
        person=work.by.person, uow=work.uow, clock=work.by.clock,
    )  # fmt: skip
    return 1


def _seen(work: _Work, change: Change) -> int:
    file = work.file(change["item"])
    return page_views.mark_seen(file.item, file.reading, change["pages"], uow=work.uow)


def _withhold(work: _Work, change: Change) -> int:
    start = end = 0
    if not change["whole"]:
        text = work.file(change["item"]).reading.text
        to_the_end = change["end"] == TO_THE_END
        start, end = (change["start"], change["end"]) if to_the_end else _selection(text, change)
    return withholding.withhold(
        change["key"], work.review.id, item=change["item"], start=start, end=end,
        whole=change["whole"], audiences=change["audiences"], reason=change["reason"],
        person=work.by.person, uow=work.uow, clock=work.by.clock, shown_to=change.get("shown_to"),
    )  # fmt: skip


def _unwithhold(work: _Work, change: Change) -> int:
    withholding.unwithhold(work.review.id, change["passage"], person=work.by.person, uow=work.uow)
    return 1


def _undo(work: _Work, change: Change) -> int:
    key = f"{work.review.id}.{change['change']}"
    found = work.uow.find(AppliedChange, id=key, person=work.by.person)
    if not found:
        raise Invalid("change-missing", "You made no such change to this document.")
    undoing = work.undoing = work.start_undoing(found[0])
    for entry in undoing.entries:
        if entry["kind"] == Passage.__name__ and (entry["before"] or {}).get("repeat"):
            continue  # It is put back as it was. Withholding it anew would make a second passage.
        # A passage has rules of its own for who may end it, so it goes through the usual steps.
        if entry["kind"] == Passage.__name__ and entry["before"]:
            passage = {**entry["before"], "key": entry["id"]}
            return undoing.reverse_passage(partial(_withhold, work, passage))
        if entry["kind"] == Passage.__name__ and work.uow.count(Passage, id=entry["id"]):
            return undoing.reverse_passage(partial(_unwithhold, work, {"passage": entry["id"]}))
        if entry["kind"] == renaming.UNDO_KIND:
            work.renamed += work.start_renaming().undo(entry)
    changed = undoing.put_back()
    work.conflicts += undoing.left
    return changed


_OPERATIONS: Mapping[str, Callable[[_Work, Change], int]] = {
    "decide": _decide,
    "label": _label,
    "describe": _describe,
    "identify": _identify,
    "confirm-birth": _confirm_birth,
    "select": _select,
    "column": _take_out_column,
    "box": _box,
    "move-box": _move_box,
    "label-box": _label_box,
    "cover": _cover,
    "unbox": _unbox,
    "spots": _spots,
    "decide-label": _decide_label,
    "accept-rest": _accept_rest,
    "add-words": _add_words,
    "withhold-page": _withhold_page,
    "checked": _checked,
    "seen": _seen,
    "withhold": _withhold,
    "unwithhold": _unwithhold,
    "undo": _undo,
}
