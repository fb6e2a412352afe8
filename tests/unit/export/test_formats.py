"""What an export declares of the tables, and how it writes text."""

import csv
import json
import random
import subprocess

import pytest
from sqlalchemy import LargeBinary

from services.commands.export import tables
from services.commands.export.formats import encode_csv, encode_json
from services.commands.export.rows import TABLES, name_columns
from shared.crypto.age import encrypt_stream, parse_recipient
from shared.domain.errors import Invalid
from tests.builders.exports import RECIPIENT, make_key


def test_every_column_of_bytes_is_declared():
    """A new sealed column needs its purpose in services/commands/export/tables.py."""
    omitted = tables.OMITTED_TABLES | tables.PRIVATE_NOTES
    assert omitted <= {table.name for _, table in TABLES}
    assert {
        f"{table.name}.{column}"
        for _, table in TABLES
        for column in name_columns(table)
        if table.name not in omitted and isinstance(table.codecs[column].sql_type, LargeBinary)
    } == {*tables.SEALED, *tables.CLEAR_JSON}


@pytest.mark.parametrize("text", ["=1+1", " @SUM(A1)", "\t+cmd", '-2+3,"é"\n=4'])
def test_a_formula_is_text_in_csv_and_unchanged_in_json(text):
    """Only the CSV gets the apostrophe."""
    rows = [{"typed": text, "number": -3, "empty": None}]
    lines = b"".join(encode_csv(rows)).decode("utf-8-sig").splitlines(keepends=True)
    assert list(csv.reader(lines)) == [["typed", "number", "empty"], [f"'{text}", "-3", ""]]
    assert json.loads(b"".join(encode_json(rows))) == rows


def test_a_mistyped_key_is_refused():
    """Any one wrong character, and the all-zero key."""
    parse_recipient(RECIPIENT)
    wrong = {f"{RECIPIENT[:at]}q{RECIPIENT[at + 1 :]}" for at in range(63)} - {RECIPIENT}
    for text in (*wrong, f"age1{'q' * 52}5cu47z", ""):
        with pytest.raises(Invalid):
            parse_recipient(text)


@pytest.mark.outside
@pytest.mark.parametrize("size", [0, 1, 65535, 65536, 65537, 131072, 300_000])
def test_age_opens_what_is_encrypted(size, tmp_path):
    """On each side of a chunk's end."""
    key, data = tmp_path / "key", random.Random(size).randbytes(size)
    made = b"".join(encrypt_stream(parse_recipient(make_key(key)), [data[:7], b"", data[7:]]))
    assert subprocess.check_output(["age", "-d", "-i", key], input=made) == data
