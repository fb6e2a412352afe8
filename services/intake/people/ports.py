"""The ports that the front desk's pages and API share."""

from collections.abc import Callable
from dataclasses import dataclass

from services.intake.people.hashing import DirectoryKey, Passwords
from shared.domain.access.access_tokens import Sign
from shared.ports.clock import Clock
from shared.ports.sandbox import Sandbox
from shared.ports.texts import CodeTexter
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault


def _no_labels(_case: str, _uow: UnitOfWork) -> tuple[str, ...]:
    return ()


@dataclass(frozen=True, slots=True)
class Desk:
    """The ports that the front desk's pages use. ``sign`` is intake's Ed25519 key.

    ``labels`` are those of the people on a case's register. Without a ``texter`` codes are only
    read out. Signatures belong to the review process, which lies above this package:
    ``would_lapse`` says whether removing a person from a case would end one, and
    ``on_signatory_removed`` ends it.
    """

    uow_factory: UnitOfWorkFactory
    vault: Vault
    clock: Clock
    sign: Sign
    key: DirectoryKey
    passwords: Passwords
    https: bool = False
    labels: Callable[[str, UnitOfWork], tuple[str, ...]] = _no_labels
    texter: CodeTexter | None = None
    sandbox: Sandbox | None = None
    would_lapse: Callable[[str, str, UnitOfWork], bool] = lambda _case, _person, _uow: False
    on_signatory_removed: Callable[[str, UnitOfWork], None] = lambda _case, _uow: None
