"""Modules and names that moved can still be imported as a release called them.

An old module name gives the very module that has the new one. An old name in a module is looked
up when it is first asked for, so it costs nothing to those who use the new one. A package that has
taken a module's name gives that module's names in the same way.

The tables are ``moved_modules`` and ``moved_names``. Code that is kept only for such programs is in
the packages called ``earlier_programs``.
"""

import importlib
import importlib.util
import sys
from collections.abc import Mapping, Sequence
from importlib.machinery import ModuleSpec, PathFinder
from types import ModuleType
from typing import Any

from shared import moved_modules
from shared.moved_names import NAMES

MODULES = {
    f"{old}.{one.partition('>')[0]}": f"{new}.{one.rpartition('>')[2]}"
    for (old, new), modules in moved_modules.MODULES.items()
    for one in modules.split()
}
"""The next name of each module that moved."""
_FORWARDING = frozenset(
    (*(old for old, _ in moved_modules.MODULES), *NAMES, *moved_modules.PACKAGES)
)
"""The modules and packages of today that answer to old names."""


def present_name(module: str) -> str:
    """What a module is called today."""
    head = module
    while head and head not in MODULES:
        head = head.rpartition(".")[0]
    return present_name(MODULES[head] + module[len(head) :]) if head else module


def _forward(module: ModuleType, names: Mapping[str, str]) -> None:
    """Give a module its old names, and a package the modules that left it."""
    own = vars(module).get("__getattr__")

    def old_name(name: str) -> Any:
        if name in names:
            home, _, now = names[name].rpartition(":")
            holder = importlib.import_module(home) if home else module
            return getattr(holder, now) if now else holder
        if f"{module.__name__}.{name}" in MODULES:
            return importlib.import_module(f"{module.__name__}.{name}")
        if former := _find_former_module(module, name):
            if name == "__all__" and not hasattr(former, name):
                return [public for public in vars(former) if not public.startswith("_")]
            return getattr(former, name)
        if name == "__all__" and names:  # for `import *`
            return [*(one for one in vars(module) if not one.startswith("_")), *names]
        if own:
            return own(name)
        raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")

    vars(module)["__getattr__"] = old_name


def _find_former_module(package: ModuleType, name: str) -> ModuleType | None:
    """Return the module that had this package's name, unless ``name`` is the package's own."""
    former = moved_modules.PACKAGES.get(package.__name__)
    if former is None or (name.startswith("__") and name != "__all__"):
        return None
    # Python asks for the attribute before it imports a module of the package. Loading the former
    # module for that could start a circle of imports.
    if PathFinder.find_spec(f"{package.__name__}.{name}", package.__path__):
        return None
    return importlib.import_module(former, package.__name__)


class _Alias:
    """Loads an old name by putting the module of the new one in its place."""

    def create_module(self, _spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = importlib.import_module(present_name(module.__name__))


class _Forwarding:
    """A module's own loader, which adds the old names once the module has run."""

    def __init__(self, loader: Any) -> None:
        self._loader = loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        self._loader.exec_module(module)
        _forward(module, NAMES.get(module.__name__, {}))


class _Finder:
    """Stands before the usual finders, which would load a moved package's files a second time."""

    def find_spec(
        self, name: str, path: Sequence[str] | None, _target: ModuleType | None = None, /
    ) -> ModuleSpec | None:
        if (now := present_name(name)) != name:
            # The module may have moved again, into a package that is not loaded. This loads it.
            if name in MODULES or importlib.util.find_spec(now):
                return ModuleSpec(name, _Alias())  # type: ignore[arg-type]
        elif name in _FORWARDING and (spec := PathFinder.find_spec(name, path)):
            spec.loader = _Forwarding(spec.loader)  # type: ignore[assignment]
            return spec
        return None


def keep_importable(package: str) -> None:
    """Let old names resolve from now on. Both top-level packages call it as they load."""
    if not any(isinstance(one, _Finder) for one in sys.meta_path):
        sys.meta_path.insert(0, _Finder())
    _forward(sys.modules[package], {})
