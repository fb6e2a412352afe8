"""Refuses a label or a role that holds what the case hides."""

from collections.abc import Sequence

from services.redaction.handlers.rules.case_rules import CaseRules
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault


def refuse_secret_labels(
    case: str, labels: Sequence[str], code: str, units: UnitOfWorkFactory, vault: Vault
) -> None:
    """Raise Invalid ``code`` if one does: anybody may come to read a label."""
    if any(map(CaseRules(case, units, vault).is_telling, labels)):
        raise Invalid(
            code, "A label includes words that are redacted or withheld. Use different words."
        )
