"""A newcomer can find her way by the folders and their docstrings."""

import ast
import re

from tests.builders import subjects_picture
from tests.builders.project import CODE, PROJECT


def test_no_module_begins_with_an_underscore() -> None:
    """Modules are internal unless they are declared, so an underscore would say nothing."""
    assert [path for path in CODE if re.match(r"_[^_]", path.name)] == []


def test_each_package_names_a_file_to_open_and_the_file_is_there() -> None:
    """A file that moves or is renamed must not leave its package's docstring pointing nowhere."""
    packages = [path for path in CODE if path.name == "__init__.py"]
    assert packages
    faults = []
    for package in packages:
        folder = package.parent
        if folder.name == "migrations":
            continue
        docstring = ast.get_docstring(ast.parse(package.read_text())) or ""
        named = re.findall(r"``([\w/]+\.py)``", docstring)
        if not named:
            faults.append(f"{folder.relative_to(PROJECT)} names no file")
        faults += [
            f"{folder.relative_to(PROJECT)} has no {name}"
            for name in named
            if not (folder / name).exists() and not (PROJECT / name).exists()
        ]
    assert not faults, "\n".join(faults)


def test_the_picture_of_the_subjects_shows_the_folders_as_they_are() -> None:
    """The docstring of tests/builders/subjects_picture.py has the command that draws it again."""
    assert (PROJECT / "docs/pictures/subjects.svg").read_text() == subjects_picture.draw()
