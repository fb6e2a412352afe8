"""Only ``reconciling.py`` withdraws a copy because the rules have changed."""

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

REDACTION = Path(__file__).parents[2] / "services" / "redaction"
WITHDRAWERS = {
    "withdraw_edition",
    "withdraw_editions",
    "withdraw_for_approval",
    "withdraw_outdated",
    "withdraw_unasked",
}
FOR_A_CHANGE_OF_RULES = "handlers/rules/reconciling.py:_close_outdated_copies"
EXPLICIT_ACTS = {
    "handlers/approving/passages/unasked_copies.py:close_unasked_copies": "the manager closes older copies",
    "handlers/approving/board/allocation.py:choose_recipients": "a recipient is taken off a document",
    "handlers/approving/approvals.py:retire_earlier": "a new approval replaces the copy",
    "handlers/approving/approvals.py:send_back": "an approval is taken back before it is built",
    "handlers/approving/copies/picture_editions.py:withdraw_for_new_pictures": "a new approval does too",
    "handlers/building/editions.py:_block": "its document ended before it was built",
    "handlers/documents/copies/withdrawals.py:withdraw_edition": "it is the act itself",
    "handlers/documents/copies/withdrawals.py:withdraw_editions": "it is the act, for a whole document",
    "handlers/reading/twins.py:_close_item": "the same file is withdrawn as the wrong child's",
    "handlers/reading/twins.py:_close_copies_with_name": "that file's name goes with it",
    "handlers/reading/versions/ended_versions.py:on_document_withdrawn": "the document is withdrawn",
    "handlers/reading/versions/ended_versions.py:supersede": "the document is replaced",
    "handlers/reading/readings.py:_replace_earlier": "a new version of the document has arrived",
}
"""The functions that may withdraw a copy for something that a person did to it, and for what."""


def _withdraws(node: ast.AST) -> bool:
    """Return whether a node names a function that withdraws, or sets an edition's state to that."""
    if isinstance(node, ast.Name):
        return node.id in WITHDRAWERS
    if isinstance(node, ast.Attribute):
        return node.attr in WITHDRAWERS
    if isinstance(node, ast.alias):
        return node.name in WITHDRAWERS and node.asname is not None
    if isinstance(node, ast.Assign):
        return "EditionState.WITHDRAWN" in _list_chosen(node.value)
    if isinstance(node, ast.Call) and ast.unparse(node.func) in {"replace", "Edition"}:
        return any("EditionState.WITHDRAWN" in _list_chosen(given.value) for given in node.keywords)
    return False


def _list_chosen(value: ast.expr) -> list[str]:
    """Return what an expression may give: both sides, if it is a conditional one."""
    if isinstance(value, ast.IfExp):
        return [*_list_chosen(value.body), *_list_chosen(value.orelse)]
    return [ast.unparse(value)]


def _list_withdrawing(source: str) -> Iterator[str]:
    """Yield the name of each of a module's definitions that withdraws a copy."""
    for definition in ast.parse(source).body:
        if any(_withdraws(node) for node in ast.walk(definition)):
            yield getattr(definition, "name", "module")


def test_a_copy_is_withdrawn_by_reconciling_or_by_an_explicit_act():
    """A new rule goes into ``find_reason_to_close``."""
    found = {
        f"{path.relative_to(REDACTION).as_posix()}:{name}"
        for path in REDACTION.rglob("*.py")
        for name in _list_withdrawing(path.read_text())
    }

    assert found == {FOR_A_CHANGE_OF_RULES, *EXPLICIT_ACTS}


@pytest.mark.parametrize(
    "source",
    [
        "def close(copy, uow):\n    withdraw_edition(copy, 'register-changed', uow)",
        "def close(copy, uow):\n    withdrawals.withdraw_for_approval([copy], uow)",
        "def close(copy, uow):\n    uow.save(replace(copy, state=EditionState.WITHDRAWN))",
        "def close(copy):\n    state = EditionState.WITHDRAWN if copy else EditionState.PROVED",
        "from withdrawals import withdraw_edition as close",
    ],
)
def test_each_way_to_withdraw_is_noticed(source):
    """Else the test above could not fail."""
    assert list(_list_withdrawing(source))
