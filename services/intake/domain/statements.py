"""What the privacy, accessibility and cookie pages say that differs between installations."""

from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True)
class OwnStatement:
    """The partnership's own words: at an https address, as plain text, or neither."""

    address: str = ""
    text: str = ""


@dataclass(frozen=True, slots=True)
class Statements:
    """The partnership's three statements, its retention periods and the outside services in use."""

    privacy: OwnStatement = field(default_factory=OwnStatement)
    accessibility: OwnStatement = field(default_factory=OwnStatement)
    cookies: OwnStatement = field(default_factory=OwnStatement)
    sources_from_months: int = 6
    sources_due_months: int = 12
    record_years: int = 35
    sends_texts: bool = False
    has_work_accounts: bool = False
