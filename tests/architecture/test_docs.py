"""The documents are true: what the code knows stands in them, and what they name is there."""

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import click
import pytest

from services.cli import cli
from services.redaction.domain.register.entries import _ENTRY_KEYS, EntryKind
from services.storage.fsck.books import Class
from tests.manual.commands import find_commands
from tests.manual.markdown import make_anchor
from tests.manual.writing import GENERATORS, write_page

PROJECT = Path(__file__).resolve().parents[2]
PAGES = tuple(
    sorted(
        [
            *(PROJECT / "docs").rglob("*.md"),
            *(PROJECT / name for name in ("README.md", "CONTRIBUTING.md", "SECURITY.md")),
            PROJECT / "CHANGELOG.md",
            PROJECT / "benchmarks" / "uk_cases" / "README.md",
        ]
    )
)
_FENCE = re.compile(r"^```.*?^```", re.MULTILINE | re.DOTALL)
_LINK = re.compile(r"!?\[[^\]]*\]\(([^)\s]+)\)")
_HEADING = re.compile(r"^#{1,6} +(.+?) *$", re.MULTILINE)
FOREIGN = re.compile(
    r"(?:^|[\s`\"'(])/(?:home|root|work|tmp|Users|mnt)/\S|\b[A-Z]:\\(?:Users|Program)"
    r"|\bpypi\.|pythonhosted|registry\.npm|index-url|artifactory",
    re.IGNORECASE | re.MULTILINE,
)
UNWANTED = re.compile(r"\b(?:TBC|TBD|lorem)\b|(?<!PKCS )#\d|coming soon")
_INTO_MANUAL = re.compile(r"\b(docs/[\w/.-]+\.md)(?:#([\w-]+))?")
_CODE = re.compile(r"`([^`\n]+)`")
PROMISES_RELEASED = 11
"""How many guarantees the last release gave. A later one may only add to them."""


def text_of(page: str | Path) -> str:
    """A page of the documents."""
    return (PROJECT / "docs" / page).read_text(encoding="utf-8")


@cache
def prose(page: Path) -> str:
    """A page without its blocks of code."""
    return _FENCE.sub("", page.read_text(encoding="utf-8"))


def rows(page: str) -> dict[str, str]:
    """The rows of a page's tables by the code in their first cell."""
    found = re.findall(r"^\| `([^`]+)` (\|.*)$", text_of(page), re.MULTILINE)
    return dict(found)


def anchors(page: Path) -> set[str]:
    """The anchors that headings of a page make."""
    return {make_anchor(heading) for heading in _HEADING.findall(prose(page))}


def links(page: Path) -> Iterator[str]:
    """Every link of a page that leads to another place of this project."""
    for target in _LINK.findall(prose(page)):
        if not target.startswith(("https://", "http://")):
            yield target


def targets() -> set[str]:
    """Every target of the Makefile."""
    return set(re.findall(r"^([a-z-]+):", (PROJECT / "Makefile").read_text(), re.MULTILINE))


# --- what the code knows stands in the documents ------------------------------------------------
@pytest.mark.parametrize("name", GENERATORS)
def test_a_generated_page_is_what_the_code_gives(name: str) -> None:
    """A change to the code or to a template is followed by `make docs`."""
    assert text_of(name) == write_page(name), "Run `make docs`."


def test_what_a_template_leaves_out_is_noticed(tmp_path: Path, monkeypatch) -> None:
    """A new setting cannot be missing from its page because nobody named it in a group."""
    (tmp_path / "settings.md").write_text('# Settings\n\n{{ table("port") }}\n')
    monkeypatch.setattr("tests.manual.writing.TEMPLATES", tmp_path)
    with pytest.raises(LookupError, match="data_dir"):
        write_page("settings.md")


def test_every_register_key_is_described() -> None:
    """The register's page explains every key and kind."""
    page = text_of("formats/register.md")
    named = set(_CODE.findall(page))
    assert {*_ENTRY_KEYS, "case", "entries", *EntryKind} <= named


def test_every_class_of_the_account_is_in_the_runbook() -> None:
    """The runbook explains every class that a finding can be in."""
    known = {name.value for name in Class if name is not Class.OK}
    assert known <= rows("runbooks/alerts.md").keys()


def test_every_dependency_has_its_reason() -> None:
    """Decision 0002 has a row for each runtime requirement and for nothing else."""
    listed = (PROJECT / "requirements" / "base.in").read_text().splitlines()
    wanted = {re.split(r"[\[<>=!~ #]", line, maxsplit=1)[0] for line in listed} - {""}
    table = text_of("decisions/0002-dependencies.md").partition("| package |")[2]
    assert set(re.findall(r"^\| ([a-z0-9.-]+) \| \S", table, re.MULTILINE)) == wanted


# --- what the documents name is there -----------------------------------------------------------
def find_broken_links(page: Path) -> Iterator[str]:
    """A link inside the project leads to a file that is there, and to a heading in it."""
    for target in links(page):
        name, _, anchor = target.partition("#")
        place = (page.parent / name).resolve() if name else page
        if not place.exists():
            yield f"{target} leads nowhere"
        elif not place.is_relative_to(PROJECT):
            yield f"{target} leads out of the project"
        elif anchor and anchor not in anchors(place):
            yield f"{target} names no heading"


def test_every_page_can_be_reached() -> None:
    """From the README every page of the documents can be reached by links."""
    reached: set[Path] = set()
    waiting = [PROJECT / "README.md"]
    while waiting:
        page = waiting.pop()
        if page in reached or page.suffix != ".md":
            continue
        reached.add(page)
        waiting += [(page.parent / target.partition("#")[0]).resolve() for target in links(page)]
    assert set(PAGES) <= reached


def list_product_files() -> Iterator[Path]:
    """Yield the files from which errors, alerts and pages take their words."""
    yield from (PROJECT / "Makefile", PROJECT / "docker-compose.yml")
    for folder in ("services", "shared", "deploy"):
        for path in (PROJECT / folder).rglob("*"):
            is_built = not {"__pycache__", "node_modules"}.isdisjoint(path.parts)
            if path.is_file() and not is_built:
                yield path


def find_dead_addresses(text: str) -> Iterator[str]:
    """Yield each address in the manual that a text gives, and that has no page or no heading."""
    for address in _INTO_MANUAL.finditer(text):
        page, anchor = PROJECT / address[1], address[2]
        if not page.is_file() or (anchor and anchor not in anchors(page)):
            yield address[0]


def test_every_link_that_the_product_gives_leads_somewhere() -> None:
    """Errors, alerts and pages name only pages and headings that the manual has."""
    planted = "See docs/tea.md, docs/python.md#tea and docs/python.md#text-without-capitals."
    assert list(find_dead_addresses(planted)) == ["docs/tea.md", "docs/python.md#tea"]
    dead = [
        f"{path.relative_to(PROJECT)}: {address}"
        for path in list_product_files()
        for address in find_dead_addresses(path.read_text(encoding="utf-8", errors="replace"))
    ]
    assert not dead, "\n".join(dead)


def find_machines_and_indexes(page: Path) -> Iterator[str]:
    """No page holds a path of somebody's machine or the host of a package index."""
    yield from FOREIGN.findall(page.read_text(encoding="utf-8"))


def find_placeholders(page: Path) -> Iterator[str]:
    """No page holds a placeholder or an issue number, or promises what is not there."""
    yield from UNWANTED.findall(prose(page))


@pytest.mark.parametrize(
    ("rule", "text"),
    [
        (FOREIGN, "see `/home/somebody/notes`"),
        (FOREIGN, "C:\\Users\\somebody"),
        (FOREIGN, "from pypi.example"),
        (UNWANTED, "as said in #12"),
        (UNWANTED, "coming soon"),
        (_LINK, "[here](nowhere.md)"),
    ],
)
def test_the_rules_can_find(rule: re.Pattern[str], text: str) -> None:
    """Each rule finds what it is for, so that silence means something."""
    assert rule.search(text)


def find_unknown_targets(page: Path) -> Iterator[str]:
    """Whoever follows a page finds every make target it names."""
    named = set(
        re.findall(r"(?:^|`)make ([a-z-]+)", page.read_text(encoding="utf-8"), re.MULTILINE)
    )
    yield from sorted(named - targets())


def find_unknown_commands(page: Path) -> Iterator[str]:
    """Whoever follows a page finds every command and option that it names."""
    known = dict(find_commands(cli))
    content = page.read_text(encoding="utf-8")
    for line in re.findall(r"(?:`|bin/)lockgate ([^`\n#]+)", content):
        words = line.split()
        command = next((name for name in (" ".join(words[:2]), words[0]) if name in known), None)
        options = {word for word in words if word.startswith("--")}
        if not command and words[0] != "log":
            yield f"lockgate {line} is not there"
        elif options - options_of(command or "log verify"):
            yield f"lockgate {line} has an unknown option"


def options_of(command: str) -> set[str]:
    """The options that a command takes."""
    found: click.Command = cli
    for name in command.split():
        assert isinstance(found, click.Group)
        found = found.commands[name]
    return {opt for parameter in found.params for opt in parameter.opts} | {"--help"}


def find_missing_files(page: Path) -> Iterator[str]:
    """A file or folder of the project that a page names is there."""
    for name in _CODE.findall(prose(page)):
        ours = re.fullmatch(r"(?:services|shared|tests|deploy|docs|requirements)/[\w./-]+", name)
        if ours and not (PROJECT / name).exists():
            yield f"{name} is not there"


@pytest.mark.parametrize(
    ("find", "fault"),
    [
        (find_broken_links, "[here](nowhere.md)"),
        (find_machines_and_indexes, "from pypi.example"),
        (find_placeholders, "coming soon"),
        (find_unknown_targets, "`make tea`"),
        (find_unknown_commands, "`lockgate fsck --tea`"),
        (find_missing_files, "`shared/tea.py`"),
    ],
)
def test_no_page_has_the_fault(find, fault: str, tmp_path: Path) -> None:
    """Each check finds a planted fault, and none in the documents; a failure lists them all."""
    (tmp_path / "planted.md").write_text(fault)
    assert list(find(tmp_path / "planted.md"))
    found = [f"{page.relative_to(PROJECT)}: {one}" for page in PAGES for one in find(page)]
    assert not found, "\n".join(found)


def test_the_security_page_names_a_test_for_each_promise() -> None:
    """Every row of the guarantees names a test file that is there, and no promise has gone."""
    rows = list_guarantees((PROJECT / "SECURITY.md").read_text())
    assert len(rows) >= PROMISES_RELEASED
    assert list(find_untested_promises(rows)) == []


def list_guarantees(page: str) -> list[str]:
    """Return the rows of the table of guarantees, whatever they are called."""
    section = page.partition("## Guarantees")[2].partition("\n#")[0]
    _heading, _rule, *rows = re.findall(r"^\|.*", section, re.MULTILINE)
    return rows


def find_untested_promises(rows: list[str]) -> Iterator[str]:
    """The promises are numbered from P1, and each cites tests that are there."""
    for number, row in enumerate(rows, 1):
        if not row.startswith(f"| P{number} |"):
            yield f"P{number} is missing"
        named = re.findall(r"`(tests/[\w/]+\.py)(?:::\w+)?`", row)
        if not named:
            yield f"P{number} names no test"
        yield from (f"{name} is not there" for name in named if not (PROJECT / name).is_file())


@pytest.mark.parametrize(
    ("row", "fault"),
    [
        ("| P1 | It is so. | |", "P1 names no test"),
        ("| P1 | It is so. | `tests/tea.py::test_tea` |", "tests/tea.py is not there"),
        ("| P2 | It is so. | `tests/conftest.py` |", "P1 is missing"),
    ],
)
def test_a_promise_without_a_test_is_noticed(row: str, fault: str) -> None:
    """The control of the test above."""
    rows = list_guarantees(f"## Guarantees\n\n| | Guarantee | Tests |\n|---|---|---|\n{row}\n")
    assert list(find_untested_promises(rows)) == [fault]


def test_decisions_have_their_parts() -> None:
    """Each decision says what it was about, what was weighed, and when to think again."""
    for page in (PROJECT / "docs" / "decisions").glob("0*.md"):
        found = _HEADING.findall(prose(page))
        assert found[0].startswith(page.name[:4])
        assert found[1:] == ["Context", "Drivers", "Options", "Outcome", "Re-open when"]


def test_pictures_are_small_and_described() -> None:
    """A picture stays under 200 kB, and a drawing says in words what it shows."""
    for picture in (PROJECT / "docs" / "pictures").iterdir():
        assert picture.stat().st_size < 200_000
        if picture.suffix == ".svg":
            assert "<title" in picture.read_text()
            assert "<desc" in picture.read_text()
