"""Logs every reading of a case's forms.

What is typed on a case rests sealed, so a page or API answer that shows any has asked the vault.
"""

from collections.abc import Sequence
from typing import Any, cast

from flask import Flask, Response, g, has_request_context, request

from services.intake.handlers.documents.uploads import FILE_NAME
from services.intake.people.handlers.signing_in.sign_in import DIRECTORY
from shared.domain.document_names import SOURCE_KEYS
from shared.domain.errors import LockgateError
from shared.domain.ids import new_id
from shared.ports.vault import LogEntry, Vault
from shared.web.access.guard import identity
from shared.web.access.identity import ANONYMOUS


class _WatchedVault:
    """A vault that notes, in the request at hand, the cases whose sealed values were opened."""

    def __init__(self, vault: Vault) -> None:
        self._vault = vault

    def __getattr__(self, name: str) -> Any:
        return getattr(self._vault, name)

    def open_value(self, case: str, purpose: str, sealed: bytes) -> bytes:
        opened = self._vault.open_value(case, purpose, sealed)
        _note(case, purpose)  # Only now: what the vault refuses was not read.
        return opened

    def open_values(self, case: str, purpose: str, sealed: Sequence[bytes]) -> list[bytes]:
        opened = self._vault.open_values(case, purpose, sealed)
        if opened:
            _note(case, purpose)
        return opened


def _note(case: str, purpose: str) -> None:
    # An upload's progress is polled, and has only the file's name.
    if has_request_context() and case != DIRECTORY and purpose != FILE_NAME:
        g.setdefault("cases_read", set()).add(case.removesuffix(SOURCE_KEYS))


def watch_readings(vault: Vault) -> Vault:
    """The same vault, whose openings of sealed values ``log_readings`` learns of."""
    return cast(Vault, _WatchedVault(vault))


def log_readings(app: Flask, vault: Vault) -> None:
    """Log one entry for each case that an answer read. If that fails, the answer is not sent."""

    @app.after_request
    def log_reading(response: Response) -> Response:
        cases = sorted(g.pop("cases_read", ()))
        shows = request.method == "GET" or response.mimetype == "text/html"
        if shows and not response.location and identity() is not ANONYMOUS:
            facts = {"actor": identity().actor, "page": request.endpoint or ""}
            try:
                for case in cases:
                    vault.log(LogEntry(new_id("read"), "forms-read", case, facts))
            except LockgateError as error:
                return app.make_response(app.handle_user_exception(error))
        return response
