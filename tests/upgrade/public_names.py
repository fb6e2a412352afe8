"""What a release offers to programs: its modules, their public names, and what those are called with.

Run in a checkout of the release, it prints what belongs in ``names/VERSION.json``.
"""

import ast
import importlib
import inspect
import json
import sys
from enum import EnumMeta
from pathlib import Path

PREFIX = {inspect.Parameter.VAR_POSITIONAL: "*", inspect.Parameter.VAR_KEYWORD: "**"}


def parameters(thing):
    """Words like ``a b= :c :d=``: a colon marks keyword-only, ``=`` a default. None if unknown."""
    if isinstance(thing, EnumMeta) or not getattr(thing, "__module__", "").startswith(
        ("services", "shared")
    ):
        return None
    try:
        found = inspect.signature(thing).parameters.values()
    except (TypeError, ValueError):
        return None
    return " ".join(
        PREFIX.get(one.kind, ":" * (one.kind is one.KEYWORD_ONLY))
        + one.name
        + "=" * (one.default is not one.empty)
        for one in found
    )


def defined(body):
    """The public names that these statements define."""
    for node in body:
        if isinstance(node, ast.FunctionDef | ast.ClassDef):
            names = [node.name]
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            names = [one.id for t in targets for one in ast.walk(t) if isinstance(one, ast.Name)]
        else:
            continue
        yield from ((name, node) for name in names if not name.startswith("_"))


def offered(path):
    """A module's public names, and those of its classes' members, with their parameters."""
    module = importlib.import_module(".".join(path.with_suffix("").parts).removesuffix(".__init__"))
    nodes = dict.fromkeys(getattr(module, "__all__", ()))
    nodes |= dict(defined(ast.parse(path.read_text()).body))
    found = {}
    for name, node in nodes.items():
        if not hasattr(module, name):
            continue
        thing = getattr(module, name)
        found[name] = (
            parameters(thing) if inspect.isroutine(thing) or inspect.isclass(thing) else None
        )
        for member, _ in defined(node.body if isinstance(node, ast.ClassDef) else ()):
            if hasattr(thing, member):
                part = getattr(thing, member)
                found[f"{name}.{member}"] = parameters(part) if inspect.isroutine(part) else None
    return module.__name__, found


if __name__ == "__main__":
    sys.path.insert(0, "")
    files = sorted(path for top in ("services", "shared") for path in Path(top).rglob("*.py"))
    rows = [offered(p) for p in files if "migrations" not in p.parts and p.stem != "__main__"]
    lines = (f"{json.dumps(module)}: {json.dumps(names)}" for module, names in rows)
    sys.stdout.write("{\n" + ",\n".join(lines) + "\n}\n")
