"""Reads the partnership's privacy, accessibility and cookie statements from the settings."""

import re
from pathlib import Path
from urllib.parse import unquote

from services.intake.domain.statements import OwnStatement, Statements
from shared.domain.errors import Invalid
from shared.settings import Settings, variable

_ADDRESS = re.compile(r"https://[\w.-]+(:\d+)?([/?#]\S*)?")


def load_statements(settings: Settings) -> Statements:
    """Raises Invalid ``setting-invalid`` for an address or a file that cannot be used."""
    return Statements(
        privacy=_read_statement("privacy_notice", settings.privacy_notice),
        accessibility=_read_statement("accessibility_statement", settings.accessibility_statement),
        cookies=_read_statement("cookie_notice", settings.cookie_notice),
        sources_from_months=settings.sources_from_months,
        sources_due_months=settings.sources_due_months,
        record_years=settings.case_record_years,
        sends_texts=bool(settings.notify_url),
        has_work_accounts=bool(settings.oidc_issuer),
    )


def _read_statement(name: str, value: str) -> OwnStatement:
    text = value.strip()
    if not text or _ADDRESS.fullmatch(text):
        return OwnStatement(address=text)
    unusable = Invalid(
        "setting-invalid",
        f"{variable(name)} must be an https:// address, file:///PATH of a readable UTF-8 text "
        "file, or the text itself.",
    )
    if text.startswith("file:///"):
        try:
            text = Path(unquote(text.removeprefix("file://"))).read_text("utf-8-sig").strip()
        except (OSError, ValueError) as error:
            raise unusable from error
    # One word is a mistyped address or path, or a password's file, and must not be published.
    if " " not in text:
        raise unusable
    return OwnStatement(text=text)
