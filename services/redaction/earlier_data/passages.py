"""Brings the withheld passages that earlier releases stored into today's form."""

from dataclasses import replace
from functools import partial

from services.redaction.domain.marks.workbench_records import CaseDecision
from services.redaction.domain.withholding.secret_records import (
    SecretsVersion,
)
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.rules.older_decisions import has_older_decisions
from services.redaction.handlers.rules.withholding.case_secrets import store_wordings
from services.redaction.handlers.rules.withholding.secret_origins import announce_secrets
from shared.domain.errors import LockgateError
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key


def hash_older_passages(units: UnitOfWorkFactory, vault: Vault) -> None:
    """Store the passages of releases up to 0.5.0 in today's form, once for each case.

    A case that fails is tried again at the next call, and its error raised after all the others.
    """
    with units() as uow:
        states = uow.tally(SecretsVersion, ("id", "hashed"))
    failures = []
    for case in sorted(case for case, hashed in states if not hashed):
        uow = units()
        try:
            commit_with_retry(partial(_hash_case, case, uow, vault), uow)
        except LockgateError as error:
            failures.append(error)
    if failures:
        raise failures[0]


def _hash_case(case: str, uow: UnitOfWork, vault: Vault) -> None:
    with ignore_destroyed_key():
        if has_older_decisions(case, uow):
            return  # Their words lie among the older wordings, until they have been adopted.
        store_wordings(case, uow, vault)
    uow.save(replace(uow.get(SecretsVersion, case), hashed=True))


def announce_older_secrets(units: UnitOfWorkFactory) -> None:
    """Apply to each whole case, once, what release 0.2.0 kept for single documents."""
    with units() as uow:
        with_secrets = {*uow.tally(Passage, ("case",)), *uow.tally(CaseDecision, ("case",))}
        announced = uow.tally(SecretsVersion, ("id",))
        for (case,) in sorted(with_secrets.difference(announced)):
            announce_secrets(case, uow)
        uow.commit()
