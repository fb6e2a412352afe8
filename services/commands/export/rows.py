"""Reads the rows of one case from every service's tables, and opens what is sealed in them."""

import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from sqlalchemy import ColumnElement, Connection, LargeBinary, func, select, true

from services.commands.export import tables
from services.hosting.composition import RECORDS
from services.intake.domain.cases import Case
from services.intake.domain.documents.accepted import Document, DocumentState
from services.storage.sealing.case_keys import DIRECTORY
from services.storage.sealing.streams import unreadable_is_corrupt
from shared.adapters.columns import freeze
from shared.adapters.tables import RecordTable, service_tables
from shared.domain.errors import Corrupt, Refused
from shared.domain.ids import new_id
from shared.ports.vault import Vault

Row = dict[str, Any]
DAMAGED, DESTROYED, WITHDRAWN = "damaged", "destroyed", "withdrawn"
TABLES = [
    (service, table)
    for service, records in RECORDS.items()
    for table in service_tables(records).records.values()
]
_BY_KIND = {table.record.kind: (service, table) for service, table in TABLES}
_CASE_ID_LENGTH = len(new_id("case"))


@dataclass
class UnreadableError(Exception):
    """Something can never be opened: ``reason`` is DAMAGED or DESTROYED."""

    what: str
    reason: str


@contextmanager
def detect_unreadable(what: str) -> Iterator[None]:
    """Raise UnreadableError for the vault's lasting refusals; an outage stays what it is."""
    try:
        with unreadable_is_corrupt():
            yield
    except Corrupt as error:
        raise UnreadableError(what, DAMAGED) from error
    except Refused as error:
        if error.code != "case-key-destroyed":
            raise
        raise UnreadableError(what, DESTROYED) from error


def name_columns(table: RecordTable) -> dict[str, str]:
    """The columns that are exported, and the name that each has there."""
    names = {}
    for column in table.codecs:
        if f"{table.name}.{column}" in tables.SEALED:
            plain = "content" if column == "sealed" else column.removeprefix("sealed_")
            names[column] = f"{plain}_text" if plain in table.codecs else plain
        elif not tables.is_omitted(table.name, column):
            names[column] = column
    return names


class CaseRows:
    """The rows of ``case`` in one snapshot; with an empty ``case``, those of no case.

    ``omissions`` collects what could not be exported, and why.
    """

    def __init__(self, case: str, snapshot: Mapping[str, Connection], vault: Vault) -> None:
        self.case, self._snapshot, self._vault = case, snapshot, vault
        self.omissions: set[tuple[str, str]] = set()
        self._cases = [] if case else [one.id for one in self.find_anywhere(Case)]
        self.withdrawn = {
            one.id for one in self.find(Document) if one.state is DocumentState.WITHDRAWN
        }

    def find[T](self, kind: type[T]) -> Iterator[T]:
        """The case's records of a kind, by key."""
        return self.read_table(*_BY_KIND[kind])

    def find_anywhere[T](self, kind: type[T], key: str = "") -> Iterator[T]:
        """The records of a kind whatever their case: all, or that with ``key``."""
        service, table = _BY_KIND[kind]
        return self._select_records(service, table, table.key == key if key else true())

    def read_table(self, service: str, table: RecordTable) -> Iterator[Any]:
        """The case's records in a table, a few at a time."""
        return self._select_records(service, table, self._match_case(table))

    def count_rows(self, service: str, table: RecordTable) -> int:
        """How many rows the case has in a table."""
        query = select(func.count()).select_from(table.table).where(self._match_case(table))
        return self._snapshot[service].execute(query).scalar_one()

    def open_record(self, record: Any) -> Row:
        """A record as JSON values; one that cannot be opened is ``{"not_exported": reason}``."""
        table, row = _BY_KIND[type(record)][1], Row()
        for column, name in name_columns(table).items():
            value = getattr(record, column)
            if not isinstance(table.codecs[column].sql_type, LargeBinary):
                row[name] = freeze(value)
                continue
            try:
                row[name] = self._open_value(f"{table.name}.{column}", value, record)
            except UnreadableError as error:
                row[name] = {"not_exported": error.reason}
                self.omissions.add((f"Text in the table {table.name}: {name}", error.reason))
        return row

    def _open_value(self, place: str, value: bytes | None, record: Any) -> Any:
        if not value:
            return None
        if place in tables.CLEAR_JSON:
            try:
                return json.loads(value)
            except ValueError as error:
                raise UnreadableError(place, DAMAGED) from error
        if place not in tables.SEALED:
            raise UnreadableError(place, "in an unknown format")
        purpose, document = tables.SEALED[place], getattr(record, "document", record.id)
        if purpose in tables.FILE_NAMES and document in self.withdrawn:
            raise UnreadableError(place, WITHDRAWN)
        case = getattr(record, "sealed_under", "") or getattr(record, "case", self.case)
        with detect_unreadable(place):
            opened = self._vault.open_value(case or DIRECTORY, purpose, value)
        return json.loads(opened) if place in tables.SEALED_JSON else opened.decode()

    def _select_records(
        self, service: str, table: RecordTable, condition: ColumnElement[bool]
    ) -> Iterator[Any]:
        query = select(table.table).where(condition).order_by(table.key)
        found = self._snapshot[service].execute(query, execution_options={"yield_per": 100})
        return map(table.load, found)

    def _match_case(self, table: RecordTable) -> ColumnElement[bool]:
        columns, name = table.table.c, tables.CASE_COLUMNS.get(table.name, "case")
        owner = columns[name] if name in columns else func.substr(table.key, 1, _CASE_ID_LENGTH)
        cases = [self.case] if self.case else self._cases
        owned: ColumnElement[bool] = owner.in_(cases)
        if table.name in tables.PARENTS:
            column, parent_name, key = tables.PARENTS[table.name]
            parent = table.table.metadata.tables[parent_name].c
            owned |= columns[column].in_(select(parent[key]).where(parent["case"].in_(cases)))
        return owned if self.case else ~owned
