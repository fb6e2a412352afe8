"""Says which copies a change has closed, and replaces typed labels that give something away."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.marks.decisions import fingerprint
from services.redaction.domain.names import person_labels
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.names.person_labels import in_use
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    EditionState,
    Proposal,
    Region,
)
from services.redaction.domain.spans import BY_HAND
from services.redaction.handlers.documents.by_document import derive_from_documents
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.labels import REMOVED, open_labels, with_labels
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.reviews import name_documents
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.copies.stamps import stamp_case, stamp_documents
from shared.domain.copies.audience import name_audiences
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def replace_telling_labels(rules: CaseRules, uow: UnitOfWork, vault: Vault) -> None:
    """Give a neutral label to whoever has a typed one that holds what is hidden by now."""
    record = uow.get(CaseRegister, rules.case)
    labeller = open_labels(record, vault)
    identifying = [
        label
        for label in sorted(_list_typed_labels(rules.case, labeller, uow))
        if rules.is_telling(label) and not rules.register.entry(label)
    ]
    if not identifying:
        return
    labeller.avoid(entry.label for entry in rules.register.entries)
    for label in identifying:
        person_labels.join(labeller, label, labeller.unused("Name"))
    uow.save(with_labels(record, labeller, vault))


def note_telling_labels(rules: CaseRules, uow: UnitOfWork, vault: Vault) -> None:
    """Have every copy compared if a label of the register has come to hold hidden words, or ceased.

    Comparing them after every decision for the case would open all its documents each time.
    """

    def load(documents: Sequence[str]) -> dict[str, set[str]]:
        entries = defaultdict(set)
        for document, entry in uow.tally(Proposal, ("document", "entry"), document=documents):
            entries[document].add(entry)
        return entries

    def join(by_document: Mapping[str, set[str]]) -> list[str]:
        return sorted(set().union(*by_document.values()) - {""})

    # The marks have the labels, so the register need not be opened.
    labels = derive_from_documents(rules.case, uow, "entries", load, join)
    telling = "\n".join(rules.select_with_hidden_words(labels))
    digest = fingerprint(open_salt(rules.case, uow, vault), telling) if telling else None
    record = uow.get(CaseRegister, rules.case)
    if digest != record.telling_labels:
        version = (record.labels_version or 0) + 1
        uow.save(replace(record, telling_labels=digest, labels_version=version))


def _list_typed_labels(case: str, labeller: Labeller, uow: UnitOfWork) -> set[str]:
    """Return the labels that a person typed for a mark, for a box, or in place of another."""
    typed = {label for key, label in labeller.assigned.items() if key.startswith(">|")}
    on_marks = uow.tally(Proposal, ("label",), case=case, detector=BY_HAND)
    on_boxes = uow.tally(Region, ("label",), case=case)
    for (label,) in [*on_marks, *on_boxes]:
        typed.add(in_use(labeller, label))
    return typed - {REMOVED, "Withheld"}


class WouldWithdraw(Conflict):
    """A change was not made, because its officer wanted to hear first of these ``copies``.

    To agree to them, she sends the change again with ``shown_copies``.
    """

    def __init__(
        self,
        copies: Mapping[str, Sequence[str]],
        shown_copies: str = "",
        code: str = "change-withdraws",
    ) -> None:
        said = "This withdraws these copies until the second reader approves them again"
        super().__init__(code, f"{said}: {name_copies(copies)}.", shown_copies=shown_copies)
        self.copies = copies
        self.shown_copies = shown_copies


def refuse_unshown(
    case: str,
    editions: Sequence[str],
    shown_copies: str,
    uow: UnitOfWork,
    code: str = "change-withdraws",
) -> None:
    """Raise WouldWithdraw with all these editions, unless an earlier refusal showed each of them.

    A person is shown a document and a recipient. So her yes also holds for such a copy that has
    been approved again since, and she is never asked twice about one list.
    """
    copies = uow.tally(Edition, ("document", "audience"), id=editions)
    keys = {derive_id(document, audience) for document, audience in copies}
    if not keys.issubset(shown_copies.split(".")):
        raise WouldWithdraw(list_copies(case, editions, uow), ".".join(sorted(keys)), code)


def stamp_live_copies(case: str, uow: UnitOfWork) -> str:
    """Return a stamp of a case's live copies and all that they are compared with. It opens none."""
    live = sorted(uow.tally(Edition, ("document", "id", "state"), case=case, state=LIVE))
    stamps = stamp_documents(case, {document for document, _id, _state in live}, uow)
    return derive_id(stamp_case(uow.get(CaseRegister, case)), live, sorted(stamps.items()))


class Closings:
    """Finds out which copies of a case a transaction withdraws from now on."""

    def __init__(self, case: str, uow: UnitOfWork) -> None:
        self._case, self._uow = case, uow
        self._before = self._list_withdrawn()

    def _list_withdrawn(self) -> set[str]:
        found = self._uow.tally(Edition, ("id",), case=self._case, state=EditionState.WITHDRAWN)
        return {key for (key,) in found}

    def list_ids(self) -> tuple[str, ...]:
        """Return the ids of the editions that it has withdrawn so far."""
        return tuple(sorted(self._list_withdrawn() - self._before))

    def refuse_any(self, shown_copies: str = "", code: str = "change-withdraws") -> None:
        """Raise WouldWithdraw if there are any that were not shown, so the change is undone."""
        refuse_unshown(self._case, self.list_ids(), shown_copies, self._uow, code)


def list_copies(case: str, editions: Sequence[str], uow: UnitOfWork) -> dict[str, list[str]]:
    """Return the audiences of these editions, by what their document is called."""
    names = name_documents(case, uow)
    readers = defaultdict(list)
    for document, audience in sorted(uow.tally(Edition, ("document", "audience"), id=editions)):
        readers[names[document]].append(audience)
    return readers


def name_copies(copies: Mapping[str, Sequence[str]]) -> str:
    """Return such a list in words: "H-01 Health return (Father A)"."""
    return "; ".join(
        f"{document} ({name_audiences(audiences)})"
        for document, audiences in sorted(copies.items())
    )


def announce_closed(case: str, count: int, uow: UnitOfWork) -> None:
    """Have the manager told of copies that were withdrawn without anybody seeing it beforehand."""
    uow.emit("copies.closed", case=case, aggregate=f"{case}.copies", body={"copies": count})
