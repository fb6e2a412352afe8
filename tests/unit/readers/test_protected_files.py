"""Protected files in `lockgate redact`."""

import json
from datetime import UTC, datetime
from hashlib import sha256
from pathlib import Path

import pytest
from click.testing import CliRunner

from services.cli import cli
from services.intake.inspection.client import inspect
from services.redaction.commands.redact import Run, parts_of
from services.redaction.domain.register.entries import load_register
from shared.domain.copies.audience import Audience
from shared.domain.errors import Invalid
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.builders import files
from tests.builders import protected_files as made
from tests.builders.protected_files import MARKER, PASSWORD, WORDS
from tests.servers import program

REGISTER = '{"entries": [{"label": "Child A", "kind": "person", "names": ["Tamsin Holdcroft"]}]}'
PROTECTED = {
    "pdf": made.make_pdf,
    "pdf with RC4": lambda: made.make_pdf(revision=3),
    "docx": made.make_docx,
    "ZipCrypto": made.make_zipcrypto,
    "nested": lambda: files.eml(
        "Attached.", attachments={"a.zip": made.make_aes_zip({"a.docx": made.make_docx("other")})}
    ),
}


def read_text(data: bytes, *passwords: str) -> str:
    """The text of a file and of everything inside it."""
    register, audience, now = load_register(REGISTER), Audience.parse("PANEL"), datetime.now(UTC)
    run = Run(
        SANDBOX,
        register,
        audience,
        Path(),
        ocr=False,
        now=now,
        find=lambda *_: [],
        passwords=passwords,
    )
    return "\n".join(part.reading.text for part in parts_of(run, BytesSource(data)))


@pytest.mark.parametrize("kind", PROTECTED)
def test_each_password_is_tried_on_each_file(kind):
    """Also one with a pound sign, and a space that came with it."""
    assert WORDS in read_text(PROTECTED[kind](), "other", f"{PASSWORD} ")


@pytest.mark.parametrize(("given", "advice"), [((), "--password-file"), (("no",), "No line")])
def test_a_missing_and_a_wrong_password_are_told_apart(given, advice):
    """Each says what to do."""
    with pytest.raises(Invalid) as refused:
        read_text(made.make_zipcrypto(), *given)
    assert refused.value.code == "file-encrypted"
    assert advice in refused.value.message


def test_a_file_that_opens_without_a_password_is_read():
    """Excel's built-in key, and a PDF that has only an owner password."""
    sheet = files.xlsx_chronology()
    assert read_text(made.protect_office(sheet, "VelvetSweatshop")) == read_text(sheet)
    assert WORDS in read_text(made.make_pdf(""))


@pytest.mark.long
def test_the_old_office_formats_are_unlocked(tmp_path):
    """A doc and an xls, as another program protects them."""
    program("soffice")
    for path in made.make_old_office(tmp_path):
        assert inspect(SANDBOX, BytesSource(path.read_bytes()), path.suffix[1:]).protected
        assert WORDS in read_text(path.read_bytes(), "a wrong and rather long password", MARKER)


@pytest.mark.slow
def test_the_command_takes_a_password_file(tmp_path, monkeypatch):
    """It may come from Notepad; the certificate is for the file as sent, and no output has it."""
    monkeypatch.chdir(tmp_path)
    Path("register.json").write_text(REGISTER)
    Path("keys.txt").write_bytes(f"other\r\n\r\n{PASSWORD}\r\n".encode("utf-16"))
    Path("a.pdf").write_bytes(made.make_pdf())
    line = "redact --register register.json --audience PANEL --out out --no-ocr a.pdf"
    done = CliRunner().invoke(cli, [*line.split(), "--password-file", "keys.txt"])
    assert done.exit_code == 0, done.output
    [row] = json.loads(Path("out/report.json").read_text())
    assert sha256(made.make_pdf()).hexdigest() in Path("out", *row["certificate"]).read_text()
    assert WORDS in read_text(Path("out", *row["output"]).read_bytes())
    written = b"".join(path.read_bytes() for path in Path("out").iterdir())
    assert MARKER.encode() not in written + done.output.encode()
