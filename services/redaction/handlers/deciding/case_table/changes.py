"""What officers and second readers do in the table of a case: once, whole, and it can be undone.

A change names the version of the row that was shown. If a colleague has decided it otherwise since,
their decision stands and the change is refused with ``row-changed``.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import cast

from services.redaction.domain.case_table.rows import KEEP_REASONS, Row, RowState
from services.redaction.domain.case_table.terms import Owner, Term, derive_id
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import (
    BY_RULES,
    follows_rules,
    relabelled,
    require_other_person,
)
from services.redaction.domain.marks.term_records import TermConfirmation, name_for_public
from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.domain.names import person_labels
from services.redaction.domain.names.labels import Labeller, without_number
from services.redaction.domain.names.uncertain_labels import is_uncertain
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import CaseRegister, Proposal, ProposalState
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.engine.names.misfits import select_against
from services.redaction.handlers.deciding.case_table import word_list
from services.redaction.handlers.deciding.changes import Change, Officer
from services.redaction.handlers.deciding.marks.proposals import set_state
from services.redaction.handlers.deciding.marks.term_decisions import Deciding, is_news
from services.redaction.handlers.deciding.names import renaming
from services.redaction.handlers.deciding.names.label_changes import LabelsAhead, run_reading_ahead
from services.redaction.handlers.deciding.names.typed_labels import refuse_secret_labels
from services.redaction.handlers.deciding.undo.undoing import Undoing
from services.redaction.handlers.deciding.undo_log import Image, UndoLog
from services.redaction.handlers.documents import labels
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.reading.detection.ambiguous_names import identify_marks
from services.redaction.handlers.reading.detection.longer_names import (
    list_reached,
    load_misfits,
    select_answered,
)
from services.redaction.handlers.rules.case_table.case_terms import (
    CaseTerms,
    load_terms,
    recall_case_terms,
)
from services.redaction.handlers.rules.case_table.confirmations import confirm_row
from services.redaction.handlers.rules.case_table.following import find_marks, list_open_papers
from services.redaction.handlers.rules.catching_up import catch_up
from services.redaction.handlers.rules.copies.closing import Closings
from services.redaction.handlers.rules.names.answers import is_one_question
from services.redaction.handlers.rules.reconciling import reconcile_change
from services.redaction.handlers.rules.role_changes import ROLE, get_entry_role
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry

SENTENCES = 3
"""How many of a row's sentences are shown with it."""
OFFICERS = (
    "take-out",
    "hide",
    "keep",
    "label",
    "merge",
    "split",
    "identify",
    "take-out-word",
    "pass-words",
    "undo",
)
SECOND_READERS = ("agree", "agree-take-outs", "disagree", "undo")
"""The operations of each. Nobody can undo another's change."""
_ONLY_READ_TERMS = frozenset({"take-out", "hide", "keep", "agree", "agree-take-outs", "disagree"})
"""These add no term and change no label, so they can work on the terms that the page showed."""
_CHANGED = (
    "A colleague has just made a different decision about this. Their decision stands. Look at "
    "it again."
)


@dataclass(slots=True)
class _Work:
    """One change on its way."""

    by: Officer
    register: Register
    case: CaseTerms
    deciding: Deciding
    start_undoing: Callable[[AppliedChange], Undoing]
    ahead: LabelsAhead
    renamed: list[Image] = field(default_factory=list)
    unlogged: list[renaming.Renamed] = field(default_factory=list)
    undoing: Undoing | None = None

    def find_row(self, key: str) -> Row:
        for row in self.case.rows:
            if row.id == key:
                return row
        raise Conflict(
            "row-changed",
            "This row has been merged or given another label since you opened the page.",
        )

    def open_row(self, change: Change, wanted: RowState) -> Row:
        row = self.find_row(change["row"])
        theirs = any(one.decided_by != self.by.person for one in row.made)
        if theirs and row.version != change["version"] and row.state is not wanted:
            raise Conflict("row-changed", _CHANGED)
        return row

    def take_out(self, row: Row, role: bytes | None = None, *, from_all: bool = False) -> None:
        if row.state is RowState.KEPT or any(not one.take_out for one in row.made):
            self.deciding.reverse(self.case, row.terms, take_out=True)
        self.deciding.record(self.case, row.own_terms, take_out=True, role=role, from_all=from_all)

    def keep(self, row: Row, terms: Sequence[Term]) -> None:
        if row.state is RowState.TAKEN_OUT:
            self.deciding.reverse(self.case, terms, take_out=False)
        self.deciding.record(self.case, terms, take_out=False, role=b"")

    def start_renaming(self) -> renaming.Renaming:
        by = self.by
        return renaming.Renaming(
            self.case.record,
            self.register,
            by.person,
            by.open,
            self.deciding.uow,
            by.vault,
            self.ahead,
            self.unlogged,
        )

    def change_labels(self, alter: Callable[[Labeller], object]) -> None:
        before = self.case.terms.labeller
        self.renamed += self.start_renaming().alter(before, alter)


def apply(case: str, change: Change, by: Officer, units: UnitOfWorkFactory) -> AppliedChange:
    """Make a change in a transaction of its own; a repeat answers as the first time.

    ``changed`` counts the marks that followed it. Raises Invalid, Conflict or Refused ``own-work``
    when it cannot be made; nothing of it stands then.
    """
    with units() as uow:
        register = by.register(uow.get(CaseRegister, case))
    if typed := [one for one in (change.get("label"), change.get("role")) if one]:
        labels.check_label("\n".join(typed), register)
        refuse_secret_labels(case, typed, "label-identifies", units, by.vault)
    if change["op"] in {"keep", "agree"}:
        catch_up(case, _list_showing(case, change, register, units, by), units, by.vault)
    return run_reading_ahead(partial(_commit, case, change, by, register, units), units, by.vault)


def _list_showing(
    case: str, change: Change, register: Register, units: UnitOfWorkFactory, by: Officer
) -> set[str]:
    """Return the documents in which a Keep, or the agreement to one, would show a person's name.

    They must catch up first. A short name in one of them may by now be somebody else's, and
    nobody asks who is meant by a name that is kept.
    """
    with units() as uow:
        entries = [entry.label for entry in register.entries]
        loaded = recall_case_terms(case, entries, uow, by.vault)
    documents: set[str] = set()
    for row in loaded.rows:
        if row.id != change["row"] or row.category not in PEOPLE:
            continue
        if change["op"] == "keep" or row.state is RowState.KEPT:
            items = {marks.key.item for term in row.terms for marks in term.marks}
            documents.update(loaded.files[item][0].id for item in items)
    return documents


def _commit(
    case: str,
    change: Change,
    by: Officer,
    register: Register,
    units: UnitOfWorkFactory,
    ahead: LabelsAhead,
) -> AppliedChange:
    key, op = f"{case}.{change['key']}", change["op"]
    with units() as uow:
        for known in uow.find(AppliedChange, id=key):
            return known
        entries = [entry.label for entry in register.entries]
        if op in _ONLY_READ_TERMS:
            loaded = recall_case_terms(case, entries, uow, by.vault)
        else:
            loaded = load_terms(case, uow, by.vault, entries=entries)
        log, now, closings = UndoLog(uow), by.clock.now(), Closings(case, uow)
        deciding = Deciding(key, by.person, now, cast(UnitOfWork, log))
        start_undoing = partial(Undoing, log=log, uow=uow, vault=by.vault)
        work = _Work(by, register, loaded, deciding, start_undoing, ahead)
        _OPERATIONS[op](work, change)
        _take_out_dates(loaded, work.deciding, uow)
        written = log.list_documents()
        followed = reconcile_change(case, written, log.watch_rules(case), by.vault, now)
        changed = len({mark.id for mark in followed})
        renaming.ask_then_log(change, closings, work.unlogged, by.vault)
        closed = closings.list_ids()
        notes = work.undoing.finish(closed) if work.undoing else []
        rows = (*log.entries(), *work.renamed, *notes)
        uow.add(applied := AppliedChange(key, "", case, by.person, now, changed, (), rows, closed))
        kind = "row-decided" if op in OFFICERS else "row-confirmed"
        for row_id in _list_row_ids(change) if op != "undo" else [""]:
            facts: dict[str, str | int] = {"by": by.person, "op": op, "row": row_id}
            by.vault.log(LogEntry(f"row.{derive_id(key, facts)}", kind, case, facts))
        uow.commit()
    return applied


def _parse_rows(change: Change) -> dict[str, str]:
    """Return, by id, the version of each row that is confirmed along with others."""
    parts = (named.partition(":") for named in change["rows"])
    return {row_id: version for row_id, _, version in parts}


def _list_row_ids(change: Change) -> list[str]:
    if change["op"] == "agree-take-outs":
        return list(_parse_rows(change))
    return [change.get("row", "")]


def _take_out_dates(case: CaseTerms, deciding: Deciding, uow: UnitOfWork) -> None:
    """Those that an earlier release left to be decided."""
    state = ProposalState.OPEN
    for one in uow.find(Proposal, case=case.record.id, state=state, category=tuple(BY_RULES)):
        is_record = one.item in case.files and case.files[one.item][0].agency != PARTNERSHIP
        if is_record and follows_rules(one):
            uow.save(replace(one, state=ProposalState.ACCEPTED, decided_at=deciding.at))


def _take_out(work: _Work, change: Change) -> None:
    row = work.open_row(change, RowState.TAKEN_OUT)
    made = (work.case.decisions.made.get(one.id) for one in row.own_terms)
    is_new = any(is_news(one, take_out=True) for one in made if one or row.key.owner is Owner.KIND)
    if row.waits_for_officer or is_new or not row.takes_new:
        work.take_out(row)
    # Words in a paper are reworded only on its own page, where she sees the sentence.
    papers = list_open_papers(work.case, work.deciding.uow)
    unanswered = find_marks(row.list_unanswered(), work.deciding.uow)
    doubts = [mark for _, mark in unanswered if mark.item not in papers]
    set_state(doubts, ProposalState.ACCEPTED, work.by.person, work.deciding.uow, work.by.clock)


def _identify(work: _Work, change: Change) -> None:
    """Say whose some forms of a name are, in all the places that they have now."""
    row, label = work.open_row(change, RowState.TAKEN_OUT), change["person"]
    uow, by, labeller = work.deciding.uow, work.by, work.case.terms.labeller
    known = {one.label for one in work.case.rows if one.category in PEOPLE}
    known |= {one.label for one in work.register.entries if one.kind is EntryKind.PERSON}
    known.update(list_candidates(row, work.register, labeller, uow))
    if not label or label not in known:
        raise Invalid("candidate-unknown", "Choose who this is")
    names = [one for one in row.terms if one.category in PEOPLE]
    if not (terms := [one for one in names if one.id in change["names"] or not names[1:]]):
        raise Invalid("person-forms", "Choose the spellings that belong to this person")
    out = [one for term in terms for one in term.marks if one.state is not ProposalState.REJECTED]
    marks = [labels.rename_candidates(p, work.register, labeller) for _, p in find_marks(out, uow)]
    marks = _list_answered(work, row, marks, label)
    identify_marks(
        [one for one in marks if label in one.candidates], {one.id: one.state for one in marks},
        label, work.register, person=by.person, uow=uow, clock=by.clock,
        strangers=person_labels.list_labelled(labeller),
    )  # fmt: skip
    for one in (one for one in marks if label not in one.candidates):
        uow.save(relabelled(one, label, by.person, by.clock.now()))


def list_candidates(row: Row, register: Register, labeller: Labeller, uow: UnitOfWork) -> list[str]:
    """Return the labels of whom a row's unanswered names may mean. A namesake has no row yet."""
    marks = (mark for _group, mark in find_marks(row.list_unanswered(), uow))
    renamed = (labels.rename_candidates(mark, register, labeller) for mark in marks)
    return sorted({label for mark in renamed for label in mark.candidates})


def _list_answered(work: _Work, row: Row, marks: Sequence[Proposal], label: str) -> list[Proposal]:
    """Return the marks that an answer on a row reaches, of its own ``marks`` and of other rows."""
    others = _list_also_answered(work, row, marks, label)
    read = partial(open_text, vault=work.by.vault, actor=Actor(work.by.person, "review"))
    misfits = load_misfits([*marks, *others], work.register, work.deciding.uow, read)
    written = next(iter(row.terms[0].written))
    answered = select_answered(marks, written, label, misfits, work.register)
    if marks and not answered:
        raise Invalid(
            "kinship-differs",
            "A word of kinship beside this name does not fit that person. Answer for each place.",
        )
    return answered + [mark for mark in others if not select_against(misfits, mark, label)]


def _list_also_answered(
    work: _Work, row: Row, marks: Sequence[Proposal], label: str
) -> list[Proposal]:
    """Return the marks of other rows that ask the same, such as the name with its surname first."""
    names = [written for term in row.terms for written in term.written]
    if not marks or not is_one_question(names[0], marks[0].candidates, work.register):
        return []
    other_terms = [term for other in work.case.rows if other is not row for term in other.terms]
    words_by_group = {}
    for term in other_terms:
        for group in term.marks:
            if group.state is ProposalState.OPEN and is_uncertain(group.key.label):
                words_by_group[group] = next(iter(term.written))
    labeller = work.case.terms.labeller
    doubts = [
        (labels.rename_candidates(mark, work.register, labeller), words_by_group[group])
        for group, mark in find_marks(words_by_group, work.deciding.uow)
    ]
    return list_reached(marks[0], label, doubts, work.register)


def _hide(work: _Work, change: Change) -> None:
    """Take a row out also for those whom the policy lets read its kind."""
    row = work.open_row(change, RowState.TAKEN_OUT)
    if row.registered:
        raise Invalid("row-registered", "The register says who reads this. Change it there.")
    work.take_out(row, from_all=True)


def _keep(work: _Work, change: Change) -> None:
    row = work.open_row(change, RowState.KEPT)
    if row.registered:
        raise Invalid(
            "row-registered",
            "This matches the register, so it cannot be kept in the whole case. "
            "Keep individual mentions in each document, or change the register.",
        )
    terms = [one for one in row.terms if one.id in change["forms"] and one.written]
    if not terms and (change["forms"] or row.key.owner is Owner.KIND):
        raise Invalid("row-forms", "Choose which of them to keep")
    if terms or row.waits_for_officer or row.state is not RowState.KEPT or not row.made:
        work.keep(row, terms or row.terms)


def _label(work: _Work, change: Change) -> None:
    """Take a row out under a label and a role. An entry's label is the register's to change."""
    row, label, role = work.open_row(change, RowState.TAKEN_OUT), change["label"], change["role"]
    if not row.label:
        raise Invalid(
            "row-unlabelled", "Only a person, a place or an organisation has a label and a role."
        )
    if row.version != change["version"] and any(
        one.sealed_role and one.decided_by != work.by.person for one in row.made
    ):
        raise Conflict("row-changed", _CHANGED)
    _refuse_names(work, f"{label * (label != row.label)}\n{role}")
    if label not in {"", row.label}:
        if row.key.owner is Owner.ENTRY:
            raise Invalid("label-fixed", "This label comes from the register. Change it there.")
        used = {*work.case.terms.labeller.assigned.values(), *(r.label for r in work.case.rows)}
        used |= {one.label for one in work.register.entries} | {labels.REMOVED}
        if label.casefold() in {one.casefold() for one in used}:
            raise Invalid("label-given-up", "This label is taken. Choose another, or merge them.")
        work.change_labels(lambda known: person_labels.join(known, row.label, label))
    sealed = work.by.vault.seal_value(work.case.record.id, ROLE, role.encode()) if role else b""
    work.take_out(row, sealed)


def _refuse_names(work: _Work, typed: str) -> None:
    """A label or a role may hold no name that the case takes out."""
    said = set(person_labels.split_words(typed))
    for row in work.case.rows:
        if row.category in PEOPLE and not row.key.doubt and row.state is not RowState.KEPT:
            for term in row.terms:
                if said & person_labels.list_name_words(term.form):
                    raise Invalid(
                        "label-identifies",
                        f"This includes the name of {row.label}, and recipients would read it. "
                        "Say what they do, for example the family's social worker.",
                    )


def _merge(work: _Work, change: Change) -> None:
    row, into = work.open_row(change, RowState.TAKEN_OUT), work.find_row(change["into"])
    alike = (row.category in PEOPLE) == (into.category in PEOPLE)
    if not alike or {row.key.owner, into.key.owner} != {Owner.LABEL} or row.label == into.label:
        raise Invalid("labels-into", "Choose who or what this is the same as")
    if into.state is RowState.KEPT:
        raise Invalid("labels-into", f"{into.label} is kept. Keep this too, or redact both.")
    work.change_labels(lambda known: person_labels.join(known, row.label, into.label))
    work.take_out(row, b"")


def _split(work: _Work, change: Change) -> None:
    row = work.open_row(change, work.find_row(change["row"]).state)
    going = {one.form for one in row.terms if one.id in change["forms"]} - {""}
    if row.key.owner is not Owner.LABEL or not going or going >= {one.form for one in row.terms}:
        raise Invalid("labels-names", "Choose the names that are somebody else's, but not all")

    def part(known: Labeller) -> None:
        if row.category in PEOPLE:
            person_labels.part(known, row.label, going, "Person")
            return
        new = known.unused(without_number(row.label))
        for key, label in list(known.assigned.items()):
            if label == row.label and key.partition("|")[2] in going:
                known.keep(key, new)

    work.change_labels(part)
    if row.takes_new:  # the role was the other's
        gone = [one for one in row.terms if one.form in going]
        work.deciding.record(work.case, gone, take_out=True, role=b"")
        work.deciding.record(work.case, set(row.terms) - set(gone), take_out=True)


def _find_words(work: _Work, change: Change) -> list[word_list.ListedWord]:
    """Those of the words named that are still on the list."""
    if not change["words"]:
        raise Invalid("words-length", "Choose a word from the list.")
    listed = word_list.list_words(work.case.record.id, work.deciding.uow)
    return [one for one in listed if one.id in change["words"]]


def _take_out_word(work: _Work, change: Change) -> None:
    if change["words"][1:]:
        raise Invalid("words-length", "Redact one word at a time.")
    if not (found := _find_words(work, change)):
        raise Conflict(
            "row-changed", "This word has been redacted or suggested since you opened the page."
        )
    [word] = found
    written = work.by.open(word.item).reading.text[word.start : word.end]
    word_list.take_out_word(word, written, work.case, work.deciding, work.by.vault)


def _pass_words(work: _Work, change: Change) -> None:
    """Record that words are no names, and keep each possible name that has no other word.

    Relatives read "[Name]" for a possible name, in its text and so in its title. That ends as any
    other redaction does: by a Keep to which the second reader agrees.
    """
    words = _find_words(work, change)
    for row in word_list.list_rows_answered(words, work.case, work.deciding.uow):
        if _may_keep_unseen(row, work.by.person):
            work.keep(row, row.terms)
    word_list.pass_words(words, work.deciding)


def _may_keep_unseen(row: Row, person: str) -> bool:
    """Return whether a row may be kept by somebody who was not shown how it is decided."""
    if row.registered or row.state is RowState.KEPT:
        return False
    is_hidden_from_all = any(decision.from_all for decision in row.made)
    return not is_hidden_from_all and row.authors <= {person}


def _confirm(work: _Work, change: Change) -> None:
    row, agreed = work.find_row(change["row"]), change["op"] == "agree"
    if row.state is RowState.OPEN or row.version != change["version"]:
        raise Conflict("row-changed", "An officer has just changed this row. Look at it again.")
    require_other_person(row.authors, work.by.person)
    reason = change["reason"] if agreed and row.state is RowState.KEPT else ""
    if agreed and row.state is RowState.KEPT and reason not in KEEP_REASONS:
        raise Invalid("risk-answer", "Choose why these words may be kept")
    case, deciding = work.case, work.deciding
    if not agreed and row.state is RowState.KEPT:
        deciding.reverse(case, row.terms, take_out=True)
    shown = change.get("sentences")
    sentences = _select_read(row, case, shown)
    if shown and change.get("for_public"):
        sentences += tuple(map(name_for_public, sentences))
    _store_answer(work, row, agreed=agreed, reason=reason, sentences=sentences)


def _confirm_take_outs(work: _Work, change: Change) -> None:
    """Confirm several plain take-outs, or none if one of them is not as it was shown."""
    versions = _parse_rows(change)
    if not versions:
        raise Invalid("rows-length", "Name the rows to confirm.")
    for row_id, version in versions.items():
        row = work.find_row(row_id)
        if row.version != version or not row.is_plain_take_out:
            raise Conflict("row-changed", "An officer has just changed one of these. Look again.")
        require_other_person(row.authors, work.by.person)
        _store_answer(work, row, agreed=True)


def _store_answer(
    work: _Work, row: Row, *, agreed: bool, reason: str = "", sentences: tuple[str, ...] = ()
) -> None:
    said = TermConfirmation(
        id="",
        case=work.case.record.id,
        saw="",
        agreed=agreed,
        reason=reason,
        said_by=work.by.person,
        said_at=work.deciding.at,
        entry_role=get_entry_role(row, work.register),
        sentences=sentences,
    )
    confirm_row(row, said, work.deciding.uow)


def _select_read(row: Row, case: CaseTerms, shown: Collection[str] | None) -> tuple[str, ...]:
    """The keys of the sentences that an agreement covers: those that were ``shown``.

    A program that names none is taken to have read the first, where they are older than the Keep.
    """
    unread = case.list_unread_sentences(row)
    if shown is not None:
        return tuple(unread.keys() & shown)
    return tuple(
        key
        for key, (item, *_) in list(unread.items())[:SENTENCES]
        if row.made and case.files[item.id][0].received_at <= row.made[0].decided_at
    )


def _undo(work: _Work, change: Change) -> None:
    uow, key = work.deciding.uow, f"{work.case.record.id}.{change['change']}"
    found = uow.find(AppliedChange, id=key, person=work.by.person)
    if not found:
        raise Invalid("change-missing", "You made no such change to this table.")
    work.undoing = work.start_undoing(found[0])
    for entry in work.undoing.entries:
        if entry["kind"] == renaming.UNDO_KIND:
            work.renamed += work.start_renaming().undo(entry)
    work.undoing.put_back()


_OPERATIONS: Mapping[str, Callable[[_Work, Change], None]] = {
    "take-out": _take_out,
    "hide": _hide,
    "keep": _keep,
    "label": _label,
    "merge": _merge,
    "split": _split,
    "identify": _identify,
    "take-out-word": _take_out_word,
    "pass-words": _pass_words,
    "agree": _confirm,
    "agree-take-outs": _confirm_take_outs,
    "disagree": _confirm,
    "undo": _undo,
}
