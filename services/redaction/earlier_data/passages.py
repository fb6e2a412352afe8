"""Brings the withheld passages that earlier releases stored into today's form."""

from collections.abc import Sequence

from services.redaction.domain.marks.workbench_records import CaseDecision
from services.redaction.domain.reading.reader_notes import blank_pictures
from services.redaction.domain.withholding.secret_records import (
    SealedPassage,
    SealedSecret,
    SecretsVersion,
    Wording,
)
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.rules.withholding import sealed_passages
from services.redaction.handlers.rules.withholding.case_secrets import (
    list_passages_to_seal,
    store_wordings,
)
from services.redaction.handlers.rules.withholding.secret_origins import announce_secrets
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key

_PURPOSE = "redaction-secret"


def open_older_wordings(
    case: str, secret_ids: Sequence[str], uow: UnitOfWork, vault: Vault
) -> dict[str, Wording]:
    """Return those of these wordings that releases 0.3.0 to 0.5.0 sealed under the case's key."""
    rows = uow.find(SealedSecret, id=secret_ids)
    if not rows:
        return {}
    values = vault.open_values(case, _PURPOSE, [row.sealed for row in rows])
    wordings = {}
    for row, value in zip(rows, values, strict=True):
        wording = sealed_passages.parse_wording(value)
        # Lockgate's own note about a picture is no part of a secret.
        wordings[row.id] = wording._replace(text=blank_pictures(wording.text))
    return wordings


def seal_older_passages(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Give each withheld passage its wording and hashes as they are stored today.

    An older wording comes before the passage's source, which may have been destroyed.
    """
    sealed = uow.tally(SealedPassage, ("id",), case=case)
    passages = list_passages_to_seal(case, uow)
    unsealed = [secret.id for secret in passages if (secret.id,) not in sealed]
    if not unsealed:
        return
    with ignore_destroyed_key():
        salt = open_salt(case, uow, vault)
        for secret_id, wording in open_older_wordings(case, unsealed, uow, vault).items():
            if wording.text:
                uow.add(sealed_passages.seal_passage(secret_id, case, wording, salt, vault))
        store_wordings(case, uow, vault)


def remove_older_wordings(case: str, uow: UnitOfWork) -> None:
    """Remove the wordings under the case's key, which would outlast the source documents."""
    for (secret_id,) in uow.tally(SealedSecret, ("id",), case=case):
        uow.remove(SealedSecret, secret_id)


def announce_older_secrets(case: str, uow: UnitOfWork) -> None:
    """Have applied to the whole case what release 0.2.0 kept for single documents."""
    has_secrets = uow.count(Passage, case=case) or uow.count(CaseDecision, case=case)
    if has_secrets and not uow.count(SecretsVersion, id=case):
        announce_secrets(case, uow)
