"""What the conversion will close or list, for ``lockgate copies-to-close``. Nothing is changed."""

from collections.abc import Iterator

from services.redaction.domain.records import CaseRegister
from services.redaction.earlier_data.copy_records import record_older_copies
from services.redaction.earlier_data.outdated_copies import (
    apply_todays_rules,
    has_older_rules,
    renew_file,
)
from services.redaction.earlier_data.passages import seal_older_passages
from services.redaction.handlers.approving.passages.unasked_copies import list_unasked_copies
from services.redaction.handlers.documents.case_files import list_files
from services.redaction.handlers.rules.copies.closing import list_copies, name_copies
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key


def list_copies_to_close(units: UnitOfWorkFactory, vault: Vault) -> Iterator[tuple[str, str]]:
    """Yield the reference of each older case with the copies that its decisions close."""
    with units() as uow:
        cases = [record for record in uow.find(CaseRegister) if has_older_rules(record.id, uow)]
    for record in cases:
        with ignore_destroyed_key(), units() as uow:  # never committed
            seal_older_passages(record.id, uow, vault)
            record_older_copies(record.id, uow, vault)
            for item in list_files(record.id, uow):
                renew_file(item, uow, vault)
            if closed := apply_todays_rules(record.id, uow, vault):
                yield record.reference, name_copies(list_copies(record.id, closed, uow))


def name_unasked_copies(units: UnitOfWorkFactory, vault: Vault) -> Iterator[tuple[str, str]]:
    """Yield the reference of each older case with the relatives' copies that went unasked."""
    with units() as uow:
        cases = uow.find(CaseRegister, passages_checked=None, order_by="id")
    for record in cases:
        with units() as uow:  # never committed
            seal_older_passages(record.id, uow, vault)
            record_older_copies(record.id, uow, vault)
            copies = list_unasked_copies(record.id, uow)
            editions = [edition.id for copy in copies for edition in copy.editions]
            if editions:
                yield record.reference, name_copies(list_copies(record.id, editions, uow))
