"""A case's tables, register and chronology as files, and what its index page shows of them."""

from collections.abc import Iterator
from typing import Any

from services.commands.export.chronology import Chronology, merge_chronology
from services.commands.export.folder import File
from services.commands.export.formats import encode_csv, encode_json
from services.commands.export.rows import TABLES, CaseRows, Row, UnreadableError, detect_unreadable
from services.commands.export.tables import OMITTED_TABLES, PRIVATE_NOTES
from services.intake.domain.case_records import CaseRecord, Field
from services.intake.people.records import Agency, Person
from services.intake.review.kinds import declared
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.entries import Register, dump_register
from services.redaction.handlers.documents.register.stored_register import open_register, own_part
from services.storage.domain.records import LogLeaf
from services.storage.sealing.case_keys import DIRECTORY
from shared.ports.vault import Actor, Vault

_ENCODERS = {"json": encode_json, "csv": encode_csv}


class Records:
    """Once its files are read, ``counts`` has each table's rows and ``names`` whom they mention."""

    def __init__(self, rows: CaseRows, folder: str) -> None:
        self._rows, self._folder = rows, folder
        self._people = {
            one.id
            for one in rows.find_anywhere(Person)
            if one.sealed_under in {DIRECTORY, rows.case}
        }
        self._agencies = {one.id: one.name for one in rows.find_anywhere(Agency)}
        self.counts: dict[str, int] = {}
        self.names: dict[str, Any] = {}
        self.chronology = Chronology()

    def list_files(self, vault: Vault, actor: Actor) -> Iterator[File]:
        """Each table that has rows as JSON and CSV, then the names, register and chronology."""
        for service, table in TABLES:
            if table.name in OMITTED_TABLES or not (count := self._rows.count_rows(service, table)):
                continue
            if table.name in PRIVATE_NOTES:
                self._rows.omissions.add(("Readers' own notes", "private to their writers"))
                continue
            stem = "log" if table.record.kind is LogLeaf else f"records/{service}/{table.name}"
            self.counts[stem] = count
            for ending, encode in _ENCODERS.items():
                opened = map(self._open_record, self._rows.read_table(service, table))
                yield File(f"{self._folder}/{stem}.{ending}", encode(opened))
        self.counts["names"] = len(self.names)
        for ending, encode in _ENCODERS.items():
            named = ({"id": key, "name": name} for key, name in sorted(self.names.items()))
            yield File(f"{self._folder}/names.{ending}", encode(named))
        register = Register()
        for record in [one for one in self._rows.find(CaseRegister) if one.version]:
            try:
                with detect_unreadable("The register in force"):
                    register = own_part(record, open_register(record, vault, actor).register)
            except UnreadableError as error:
                self._rows.omissions.add((error.what, error.reason))
            else:
                yield File(f"{self._folder}/register.json", [dump_register(register).encode()])
        yield from self._list_chronology(register, vault, actor)

    def _list_chronology(self, register: Register, vault: Vault, actor: Actor) -> Iterator[File]:
        self.chronology = merge_chronology(self._rows, register, vault, actor)
        for stem, rows in self.chronology.tables.items():
            self.counts[stem] = len(rows)
            for ending, encode in _ENCODERS.items():
                yield File(f"{self._folder}/{stem}.{ending}", encode(rows))

    def list_forms(self) -> Iterator[Row]:
        """The forms of the review process, oldest first, with questions and answers in words."""
        kinds = {kind.name: kind for kind in declared()}
        for record in sorted(self._rows.find(CaseRecord), key=lambda one: one.recorded_at):
            kind, row = kinds.get(record.record_kind), self._rows.open_record(record)
            values = row.pop("content") or {}
            fields = {one.name: one for one in (kind.fields if kind else ())}
            fields |= {name: Field(name, name) for name in values if name not in fields}
            answers = [
                (field.label, self._word_answer(field, values[name]))
                for name, field in fields.items()
                if values.get(name) not in (None, "", [])
            ]
            yield row | {"title": kind.title if kind else record.record_kind, "answers": answers}

    def _word_answer(self, field: Field, value: Any) -> str:
        chosen = map(str, value if isinstance(value, list) else [value])
        return "\n".join(str(self.names.get(one) or field.words(one)) for one in chosen)

    def _open_record(self, record: Any) -> Row:
        row = self._rows.open_record(record)
        self._note_names(row)
        return row

    def _note_names(self, value: Any) -> None:
        if isinstance(value, dict | list):
            for one in value.values() if isinstance(value, dict) else value:
                self._note_names(one)
        elif value in self._agencies:
            self.names[value] = self._agencies[value]
        elif value in self._people and value not in self.names:
            (person,) = self._rows.find_anywhere(Person, value)
            name = self._rows.open_record(person)["name"]
            self.names[value] = name if isinstance(name, str) else ""
