"""Reads the docstrings of attributes from the source, because Python does not keep them."""

import ast
import inspect
from itertools import pairwise


def read_attribute_docstrings(owner: type) -> dict[str, str]:
    """Return the text under each attribute of a class. Raises LookupError if one has none."""
    (definition,) = ast.parse(inspect.getsource(owner)).body
    assert isinstance(definition, ast.ClassDef)
    docstrings = {}
    for statement, following in pairwise([*definition.body, None]):
        match statement:
            case ast.AnnAssign(target=ast.Name(id=name)) | ast.Assign(targets=[ast.Name(id=name)]):
                match following:
                    case ast.Expr(value=ast.Constant(value=str(text))):
                        docstrings[name] = inspect.cleandoc(text)
                    case _:
                        raise LookupError(f"Write a docstring under {owner.__name__}.{name}.")
    return docstrings
