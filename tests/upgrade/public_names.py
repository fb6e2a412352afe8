"""The Python names that a release promises to programs, and what those are called with.

They are the names in the tables of ``docs/python.md``.
"""

import ast
import importlib
import inspect
import re
import textwrap
from enum import EnumMeta
from pathlib import Path

DECLARATION = Path(__file__).resolve().parents[2] / "docs" / "python.md"
PREFIX = {inspect.Parameter.VAR_POSITIONAL: "*", inspect.Parameter.VAR_KEYWORD: "**"}


def parameters(thing):
    """Words like ``a b= :c :d=``: a colon marks keyword-only, ``=`` a default. None if unknown."""
    if isinstance(thing, EnumMeta) or not getattr(thing, "__module__", "").startswith(
        ("services", "shared")
    ):
        return None
    try:
        found = inspect.signature(thing).parameters.values()
    except TypeError, ValueError:
        return None
    return " ".join(
        PREFIX.get(one.kind, ":" * (one.kind is one.KEYWORD_ONLY))
        + one.name
        + "=" * (one.default is not one.empty)
        for one in found
    )


def read_declared():
    """Return the names that the manual declares, by their module."""
    declared = {}
    rows = re.findall(r"^\| `([\w.]+)` \|([^|]+)\|", DECLARATION.read_text(), re.MULTILINE)
    for module, names in rows:
        declared.setdefault(module, []).extend(re.findall(r"`(\w+)`", names))
    return declared


def list_members(kind):
    """Return the public fields and methods that the body of a class defines."""
    [definition] = ast.parse(textwrap.dedent(inspect.getsource(kind))).body
    names = []
    for statement in definition.body:
        if isinstance(statement, ast.FunctionDef):
            names.append(statement.name)
        elif isinstance(statement, ast.AnnAssign):
            names.append(statement.target.id)
        elif isinstance(statement, ast.Assign):
            names += [target.id for target in statement.targets]
    return [name for name in names if not name.startswith("_") and hasattr(kind, name)]


def describe_declared():
    """Return the parameters of each declared name and member, by module.

    Fails if the manual declares a name that the code lacks.
    """
    described = {}
    for module, names in read_declared().items():
        loaded = importlib.import_module(module)
        described[module] = {}
        for name in names:
            thing = getattr(loaded, name)
            described[module][name] = parameters(thing)
            for member in list_members(thing) if inspect.isclass(thing) else ():
                part = getattr(thing, member)
                takes = parameters(part) if inspect.isroutine(part) else None
                described[module][f"{name}.{member}"] = takes
    return described


def still_takes(then, now):
    """Whether every call that fitted ``then`` fits ``now``."""
    then, now = then.split(), now.split()

    def bare(word):
        return word.strip(":=")

    def by_position(words):
        return [bare(one) for one in words if not one.startswith((":", "**"))]

    needed = {bare(one) for one in then if not one.endswith("=")}
    return (
        by_position(now)[: len(by_position(then))] == by_position(then)
        and {*map(bare, then)} <= {*map(bare, now)}
        and all(one.endswith("=") or one.startswith("*") or bare(one) in needed for one in now)
    )
