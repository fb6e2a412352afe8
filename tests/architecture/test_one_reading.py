"""Text is folded and cut into sentences in ``shared/text``, and nowhere else without a reason."""

import ast
import re
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
OWN_READERS = ("shared/text/", "services/redaction/proof/")

FOLDS = {
    "commands/export/formats.py": "the paths of an export are a published format",
    "redaction/detectors/registered/as_written.py": "it writes a name's other encodings",
    "redaction/detectors/scoring/names.py": "it writes a name's other transliterations",
    "redaction/domain/earlier_text.py": "it finds what earlier releases stored",
    "redaction/ner/wordpiece.py": "the name model was trained with it",
}
"""The files that may take letters apart, each with its reason."""

_ONE_PLACE = "it looks at the signs beside one place"
_ENDS_LINE = "it judges a line or cell by its last sign"
STOPS = {
    "redaction/chronology/rows.py": _ENDS_LINE,
    "redaction/detectors/entities/names/cued.py": _ONE_PLACE,
    "redaction/detectors/entities/names/initials.py": _ONE_PLACE,
    "redaction/detectors/entities/names/lettered.py": _ONE_PLACE,
    "redaction/detectors/entities/names/linked.py": _ONE_PLACE,
    "redaction/detectors/entities/names/lists.py": "it ends a list of names, at a semicolon too",
    "redaction/detectors/entities/names/speakers.py": _ONE_PLACE,
    "redaction/detectors/model/detector.py": _ONE_PLACE,
    "redaction/detectors/ner/attendees.py": _ENDS_LINE,
    "redaction/detectors/people/mentions.py": _ENDS_LINE,
    "redaction/detectors/scoring/chat_style.py": "it counts the capitals after a writer's stops",
    "redaction/detectors/scoring/context.py": _ONE_PLACE,
    "redaction/detectors/scoring/function_names.py": _ONE_PLACE,
    "redaction/detectors/scoring/language.py": "it trims a sentence that the splitter gave",
    "redaction/detectors/scoring/lowercase.py": _ONE_PLACE,
    "redaction/detectors/scoring/uncased.py": _ENDS_LINE,
    "redaction/detectors/structured/identifiers/contact_details.py": "it trims a web address",
    "redaction/detectors/structured/identifiers/labelled_values.py": _ONE_PLACE,
    "redaction/detectors/structured/identifiers/links.py": "it trims a web address",
    "redaction/detectors/text/layout.py": _ENDS_LINE,
    "redaction/domain/earlier_text.py": "it finds what earlier releases stored",
    "redaction/domain/withholding/withheld.py": "it takes a withheld passage's stop, as approved copies have",
    "redaction/editions/typeset/fixed_width/lines.py": _ONE_PLACE,
    "redaction/engine/withholding/secret_matching.py": _ENDS_LINE,
    "redaction/ner/scoring.py": "it cuts the model's passages, by which its answers are stored",
    "redaction/readers/layout/cell_paragraphs.py": _ENDS_LINE,
    "redaction/readers/layout/prose_columns.py": _ENDS_LINE,
    "redaction/readers/recognition/ppocr/words.py": _ONE_PLACE,
    "shared/office/formatting.py": _ONE_PLACE,
}
"""The files that may name the three stops together, each with its reason."""


def _walk_code(source: str) -> Iterator[ast.AST]:
    """Yield every node but the docstrings."""
    nodes = list(ast.walk(ast.parse(source)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    return (node for node in nodes if not (isinstance(node, ast.Constant) and node in docstrings))


def has_fold(source: str) -> bool:
    """Return whether code decomposes letters, asks for their marks, or has a table of its own."""
    for node in _walk_code(source):
        if isinstance(node, ast.Constant) and node.value in {"NFD", "NFKD", "ł", "ø", "ß"}:
            return True
        if isinstance(node, ast.Attribute) and node.attr in {"combining", "decomposition"}:
            return True
    return False


def has_stops(source: str) -> bool:
    """Return whether code has a class of characters, a string or a tuple with ".", "!" and "?"."""
    for node in _walk_code(source):
        groups: list[str] = []
        if isinstance(node, ast.Constant) and isinstance(node.value, str):
            groups = re.findall(r"\[(?:\\.|[^\]\\])*\]", node.value)
            groups += [] if re.search(r"\w", node.value) else [node.value]
        elif isinstance(node, ast.Tuple | ast.Set | ast.List):
            signs = [item.value for item in node.elts if isinstance(item, ast.Constant)]
            groups = ["".join(sign for sign in signs if sign in {".", "!", "?", ","})]
        # With a comma it is punctuation in general, and no sentence's end.
        if any(set(".!?") <= set(group) and "," not in group for group in groups):
            return True
    return False


def find_files(has_it: Callable[[str], bool], sign: str) -> set[str]:
    """Return the product's files for which this holds. Only those with ``sign`` are parsed."""
    found = set()
    for path in (*ROOT.glob("services/**/*.py"), *ROOT.glob("shared/**/*.py")):
        name, source = path.relative_to(ROOT).as_posix(), path.read_text()
        if not name.startswith(OWN_READERS) and re.search(sign, source) and has_it(source):
            found.add(name.removeprefix("services/"))
    return found


def test_there_is_no_other_fold() -> None:
    """Use ``shared.text.folding``. A file that has stopped folding leaves the list."""
    assert find_files(has_fold, "unicodedata|[łøß]") == FOLDS.keys()


def test_there_is_no_other_sentence_splitter() -> None:
    """Use ``shared.text.sentences``. A file that has stopped splitting leaves the list."""
    assert find_files(has_stops, r"!.{0,8}\?|\?.{0,8}!") == STOPS.keys()


@pytest.mark.parametrize(
    ("has_it", "source"),
    [
        (has_fold, 'unicodedata.normalize("NFKD", name)'),
        (has_fold, "filterfalse(unicodedata.combining, name)"),
        (has_fold, 'name.replace("ł", "l")'),
        (has_stops, 're.split(r"(?<=[.?!]) ", text)'),
        (has_stops, 'word.endswith((".", "!", "?"))'),
        (has_stops, 'word[-1] in ".!?"'),
    ],
)
def test_a_new_one_is_noticed(has_it, source) -> None:
    """These are the usual ways of writing one."""
    assert has_it(source)
    assert not has_it(repr(source))
