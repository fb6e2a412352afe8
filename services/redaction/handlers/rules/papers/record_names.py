"""Says whether some words name a person whom the agencies' records of a case name."""

from collections.abc import Collection
from functools import partial

from services.redaction.detectors.word_lists.cues import TITLES
from services.redaction.domain.detection.found_names import derive_key
from services.redaction.domain.records import UNDER_REVIEW, Review
from services.redaction.domain.register.generic_words import GENERIC
from services.redaction.domain.register.linked import LinkedRegister
from services.redaction.handlers.documents.by_document import derive_from_some
from services.redaction.handlers.documents.papers.own_papers import is_paper
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.rules.found_names import _load_file_names
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD


def select_named_in_records(
    names: Collection[str], case: str, uow: UnitOfWork, vault: Vault
) -> set[str]:
    """Return those of the names that a record has, in the case or in one that it links."""
    named = _select_named_in(names, case, list_records(case, uow), uow, vault)
    for link in uow.find(LinkedRegister, review=case):
        with ignore_destroyed_key():
            named |= _select_named_in(names, link.case, list_records(link.case, uow), uow, vault)
    return named


def list_naming_words(text: str) -> list[str]:
    """Return the words that could name somebody. "Mr B" and "Mother" have none."""
    words = []
    for word in LETTER_WORD.findall(text):
        folded = fold_word(word)
        if len(folded) > 1 and folded not in GENERIC and folded not in TITLES:
            words.append(word)
    return words


def list_records(case: str, uow: UnitOfWork) -> list[str]:
    """Return the ids of a case's documents, without the papers that use the report names."""
    reviews = uow.find(Review, case=case, state=UNDER_REVIEW)
    return [review.id for review in reviews if not is_paper(review, uow)]


def _select_named_in(
    names: Collection[str], case: str, records: list[str], uow: UnitOfWork, vault: Vault
) -> set[str]:
    """Return those of the names that share a word with a person who was found in these records."""
    found_keys: set[int] = set()
    load = partial(_load_file_names, uow)
    for files in derive_from_some(case, records, uow, "names", load).values():
        for file in files:
            found_keys |= file.keys
    salt = open_salt(case, uow, vault)
    selected = set()
    for name in names:
        keys = {derive_key(salt, fold_word(word)) for word in list_naming_words(name)}
        if keys & found_keys:
            selected.add(name)
    return selected
