"""Keeps the real names of a case out of its labels, and out of the names that its report uses.

A report name is offered to the public in place of a real one, so it must be nobody's.
"""

from collections.abc import Collection
from dataclasses import replace

from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.detectors.word_lists.cues import TITLES
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from services.redaction.domain.register.kinship import select_kin
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.papers.record_names import (
    list_naming_words,
    list_records,
    select_named_in_records,
)
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.text.folding import fold_word
from shared.text.words import WORD

_PUBLIC = Audience(AudienceKind.PUBLIC)
_FIGURES_OF_A_LABEL = 3
_KIN = select_kin("label")


def check_report_names(register: Register, before: Register, uow: UnitOfWork, vault: Vault) -> None:
    """Raise Invalid ``register-report-name-real`` for a new report name that holds a real name.

    One that was there ``before`` is let be, so that a person of that name can still be registered.
    """
    new_names = _list_report_names(register) - _list_report_names(before)
    real_names = _select_real(new_names, register, uow, vault)
    for number, entry in enumerate(register.entries):
        if entry.report_name in real_names:
            place = f"entries[{number}].report_name"
            said = (
                f"{place} includes a real name from this case, or words that are hidden in it. "
                "Change it."
            )
            raise Invalid("register-report-name-real", said, place=place)


def check_new_labels(register: Register, before: Register) -> None:
    """Raise Invalid ``register-label-names`` for a new label with any match with the register.

    That includes a name that is misspelt or shortened, an address and a number.
    """
    for number, entry in enumerate(register.entries):
        if before.entry(entry.label):
            continue
        matches = REGISTERED.find(entry.label, register)
        if any(_is_telling(entry.label[span.start : span.end]) for span in matches):
            place = f"entries[{number}].label"
            said = f"The label at {place} is like a name or detail on the register. Change it."
            raise Invalid("register-label-names", said, place=place)


def _is_telling(words: str) -> bool:
    """Return whether matched words are more than what labels are made of, such as "Child 2"."""
    return bool(list_naming_words(words)) or sum(map(str.isdigit, words)) > _FIGURES_OF_A_LABEL


def list_real_report_names(register: Register, uow: UnitOfWork, vault: Vault) -> set[str]:
    """Return the report names that have come to hold a real name, and must be changed.

    ``register`` is the one in force, with the entries of linked cases.
    """
    return _select_real(_list_report_names(register), register, uow, vault)


def differs_only_in_report_names(before: Register, after: Register) -> bool:
    """Return whether a report name differs between two registers, and nothing else does."""
    names_before = [entry.report_name for entry in before.entries]
    names_after = [entry.report_name for entry in after.entries]
    return names_before != names_after and _without_names(before) == _without_names(after)


def _without_names(register: Register) -> Register:
    # A form sends an entry's readers in its own order.
    entries = [
        replace(entry, report_name="", keep_for=tuple(sorted(entry.keep_for)))
        for entry in register.entries
    ]
    return replace(register, entries=tuple(entries), linked_incidents=())


def _list_report_names(register: Register) -> set[str]:
    return {entry.report_name for entry in register.entries if entry.report_name}


def _select_real(
    names: Collection[str], register: Register, uow: UnitOfWork, vault: Vault
) -> set[str]:
    """Return those of the names that are registered, hidden in the case, or found in a record."""
    if not names:
        return set()
    case = register.case
    rules = CaseRules(case, join_transaction(uow), vault, register)
    records = list_records(case, uow)

    real = select_named_in_records(names, case, uow, vault)
    for name in names:
        if _is_registered(name, register) or _is_hidden(name, rules, records, uow):
            real.add(name)
    return real


def _is_registered(name: str, register: Register) -> bool:
    """Return whether a name holds any form of a value on the register."""
    if any(REGISTERED.list_bearers(word, register) for word in list_naming_words(name)):
        return True
    # The whole name can match where no word does: a school's name, or the surname in "Mr Church".
    for span in REGISTERED.find(name, register):
        if not _is_role_or_initial(name[span.start : span.end]):
            return True
    return False


def _is_role_or_initial(text: str) -> bool:
    """Return whether words are only a title with an initial, or a word for a relative."""
    words = [fold_word(word) for word in WORD.findall(text)]
    return all(len(word) == 1 or word in TITLES or word in _KIN for word in words)


def _is_hidden(name: str, rules: CaseRules, records: list[str], uow: UnitOfWork) -> bool:
    """Return whether a name holds words that are hidden in the whole case, or in a record."""
    if any(place.certain for _, place in rules.find_passages(name, _PUBLIC)):
        return True
    for taken, span, _certain in rules.find_words(name, _PUBLIC):
        if not list_naming_words(name[span.start : span.end]):
            continue
        if taken.binds_since:
            return True
        is_out_of_a_record = uow.count(
            Proposal, document=records, fingerprint=taken.fingerprint, state=ProposalState.ACCEPTED
        )
        if is_out_of_a_record:
            return True
    return False
