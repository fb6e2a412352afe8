"""The receipt that a page of another service would give, for tests that run without it."""

from types import SimpleNamespace
from unittest import mock

from shared.ports.vault import Vault
from shared.web import receipts


def give_receipt(shown: str, person: str, case: str, edition: str, vault: Vault) -> str:
    """Return the receipt for showing a person the ``preview`` or the ``changes`` of a copy."""
    with mock.patch.object(receipts, "identity", return_value=SimpleNamespace(actor=person)):
        return receipts.make_receipt(receipts.Shown(shown), case, edition, vault)
