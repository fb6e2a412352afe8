"""Pages, emails, messages and guides use one word for one thing. Names in code may differ."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.plain_words import RETIRED

ROOT = Path(__file__).parents[2]
READ_BY_PEOPLE = (
    "services/**/*.html",
    "services/intake/**/*.py",
    "services/notification/**/*.py",
    "services/redaction/handlers/**/*.py",
    "services/redaction/web/**/*.py",
    "services/storage/handlers/**/*.py",
    "services/storage/web/**/*.py",
    "shared/web/**/*.html",
    "shared/web/**/*.js",
    "shared/web/**/*.py",
    "docs/guides/*.md",
    "README.md",
)
_CODE_IN_TEMPLATE = re.compile(r"\{[{%].*?[%}]\}|<[^>]*>", re.DOTALL)


def list_wording(source: str, suffix: str) -> Iterator[str]:
    """What a file can show to a person: its prose, and its strings that are more than a name."""
    if suffix == ".md":
        yield re.sub(r"(?s)```.*?```|`[^`]*`|\]\([^)]*\)", " ", source)
        return
    if suffix == ".py":
        nodes = list(ast.walk(ast.parse(source)))
        docstrings = {one.value for one in nodes if isinstance(one, ast.Expr)}
        strings = [
            str(n.value) for n in nodes if isinstance(n, ast.Constant) and n not in docstrings
        ]
    elif suffix == ".js":
        strings = re.findall(r'["`]([^"`\n]*)["`]', re.sub(r"(?m)(^|\s)//.*", "", source))
    else:
        source = re.sub(r"(?s)\{#.*?#\}", " ", source)
        yield _CODE_IN_TEMPLATE.sub(" ", source)
        quoted = re.findall(r'"([^"]*)"', " ".join(_CODE_IN_TEMPLATE.findall(source)))
        strings = [one for one in quoted if "{" not in one]
    yield from (one for one in strings if " " in one or one.istitle())


def find_retired(source: str, suffix: str) -> list[str]:
    """The retired words that a file can show."""
    if not RETIRED.search(source):
        return []
    return [word for text in list_wording(source, suffix) for word in RETIRED.findall(text)]


def test_nothing_that_people_read_has_a_retired_word():
    """Also in states that no other test shows."""
    files = [path for pattern in READ_BY_PEOPLE for path in ROOT.glob(pattern)]
    found = {str(one): find_retired(one.read_text(), one.suffix) for one in files}
    assert len(found) > 400
    assert {name: words for name, words in found.items() if words} == {}


@pytest.mark.parametrize(
    ("suffix", "source"),
    [
        (".md", "Open the bundle. `bundle` is its [name](bundle.md)."),
        (".py", '"""A bundle."""\nbundle = flash("The bundle is open.", "bundle")'),
        (".js", "// a bundle\nsay(`${bundle.name} is in the bundle.`);"),
        (".html", '{# a bundle #}{{ bundle }}<nav aria-label="This bundle">'),
        (".html", '{% if bundle %}<a href="/bundles">Your bundle</a>{% endif %}'),
    ],
)
def test_a_retired_word_is_found_in_wording_and_not_in_a_name(suffix, source):
    """Each sample shows it once."""
    assert find_retired(source, suffix) == ["bundle"]
