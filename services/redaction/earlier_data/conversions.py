"""Lists redaction's conversions. Each is safe to repeat, and does nothing once it is through.

A request may reach a case before they do. So the steps that must come before any change to a case
are among today's handlers: ``rules/older_decisions.py`` and ``rules/copies/records.py``.
"""

from functools import partial

from services.redaction.earlier_data import outdated_copies, passages, registers, unasked_copies
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.service import Tick

SECONDS = 60.0


def list_timers(units: UnitOfWorkFactory, vault: Vault) -> tuple[Tick, ...]:
    """Return a timer for each conversion."""
    conversions = {
        "redaction.list-people": partial(registers.list_the_rest, units, vault),
        "redaction.linked-incidents": partial(registers.copy_older_incidents, units, vault),
        "redaction.older-secrets": partial(passages.announce_older_secrets, units),
        "redaction.check-copies": partial(outdated_copies.check_older_cases, units, vault),
        "redaction.unasked-copies": partial(unasked_copies.announce_older_cases, units),
        "redaction.hash-passages": partial(passages.hash_older_passages, units, vault),
    }
    return tuple(Tick(name, SECONDS, convert) for name, convert in conversions.items())
