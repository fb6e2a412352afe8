"""Rules of the house that no linter knows."""

import ast
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

from shared.domain import errors
from tests.builders.project import CODE, PROJECT
from tests.servers import absent, program

MAY_READ_ENVIRONMENT = {
    "shared/settings.py",
    "shared/adapters/sandbox/process.py",
    "shared/adapters/sandbox/child.py",
    "shared/adapters/tls.py",  # OpenSSL's own variables
    "services/redaction/engine/proving/verifier_process.py",
    "services/redaction/readers/program.py",
    "services/redaction/readers/office/conversion/libreoffice.py",
    "services/redaction/proof/recognition/ocr.py",
    "services/redaction/readers/recognition/ppocr/models.py",
    "services/redaction/readers/recognition/ppocr/program.py",
    "services/redaction/ner/program.py",
    "services/commands/demo/command.py",
    "services/commands/setup/first_start.py",
    "services/commands/setup/machine.py",
    "services/redaction/proof/recognition/libtesseract.py",
    "services/cli.py",
    "shared/system/cores.py",
}
UNFINISHED = re.compile(r"\b(TODO|FIXME|XXX|HACK)\b")


def tracked() -> list[Path]:
    """Every file that git keeps."""
    if not (PROJECT / ".git").exists():
        absent("the repository")
    listed = subprocess.run(
        [program("git"), "ls-files", "-z"], cwd=PROJECT, capture_output=True, check=True
    ).stdout
    return [PROJECT / name for name in listed.decode().split("\0") if name]


def texts() -> list[tuple[str, str]]:
    """Every tracked text file, by its path in the project."""
    found = []
    for path in tracked():
        if path.suffix in {".png", ".lgp", ".woff2", ".xz"} or not path.is_file():
            continue
        found.append(
            (str(path.relative_to(PROJECT)), path.read_text(encoding="utf-8", errors="replace"))
        )
    return found


def test_the_error_tree_in_the_docstring_is_the_tree_of_classes() -> None:
    """The drawing names exactly the families there are."""
    drawn = set(re.findall(r"[├└]── (\w+)", errors.__doc__ or ""))
    assert drawn == {family.__name__ for family in errors.LockgateError.__subclasses__()}


def test_nothing_is_left_unfinished() -> None:
    """No file holds a marker of unfinished work."""
    marked = [name for name, text in texts() if name != _me() and UNFINISHED.search(text)]
    assert marked == []


def test_only_settings_read_the_environment() -> None:
    """The environment is read in one place, besides what must hand it to a child or clear it."""
    readers = {
        str(path.relative_to(PROJECT))
        for path in CODE
        if re.search(r"\bos\.(environ|getenv)\b", path.read_text())
    }
    assert readers <= MAY_READ_ENVIRONMENT


def test_no_lock_file_records_where_packages_came_from() -> None:
    """Lock files hold versions and hashes, never the address of an index."""
    locks = [
        *(PROJECT / "requirements").glob("*.txt"),
        *PROJECT.rglob("deploy/**/package-lock.json"),
    ]
    assert locks
    for lock in locks:
        text = lock.read_text()
        assert "http://" not in text, lock
        assert '"resolved"' not in text, lock
        assert "--" + "index-url" not in text, lock
        assert "--extra-" + "index-url" not in text, lock


def test_every_requirement_is_hashed() -> None:
    """A package that is not the one that was locked can be refused."""
    for lock in (PROJECT / "requirements").glob("*.txt"):
        wanted = [
            line
            for line in lock.read_text().splitlines()
            if re.match(r"^[a-z0-9]", line, re.IGNORECASE)
        ]
        assert wanted
        assert lock.read_text().count("--hash=sha256:") >= len(wanted), lock


def find_swallowed_errors(source: str) -> Iterator[int]:
    """The line of each except clause that is bare, or does nothing and has no comment."""
    if "except" not in source:
        return
    lines = source.splitlines()
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.ExceptHandler):
            empty = len(node.body) == 1 and isinstance(node.body[0], ast.Pass)
            explained = "#" in "".join(lines[node.lineno - 1 : node.body[0].lineno])
            if node.type is None or (empty and not explained):
                yield node.lineno


def test_no_error_is_swallowed_without_a_word() -> None:
    """An except clause that does nothing says why on its line, and none is bare."""
    planted = "try: f()\nexcept A: pass  # why\nexcept B: pass\nexcept: raise"
    assert list(find_swallowed_errors(planted)) == [3, 4]
    found = [f"{path}:{line}" for path in CODE for line in find_swallowed_errors(path.read_text())]
    assert not found, "\n".join(found)


def _me() -> str:
    return str(Path(__file__).resolve().relative_to(PROJECT))


def test_no_test_file_is_imported() -> None:
    """What tests share is in tests/builders. A file may name itself, for a process that it starts."""
    imports = re.compile(r"^ *(?:from|import) tests\S*(?:\.| import )(test_\w+)", re.MULTILINE)
    assert imports.findall("from tests.a import test_b\nfrom tests.test_c import d") == [
        "test_b",
        "test_c",
    ]
    files = (one for top in ("tests", "benchmarks") for one in (PROJECT / top).rglob("*.py"))
    assert [one for one in files if set(imports.findall(one.read_text())) - {one.stem}] == []
