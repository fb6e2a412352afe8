"""The package's optional extra ``demo``: libraries that only the demo and the example cases use."""

from importlib.util import find_spec

from shared.domain.errors import Invalid

LIBRARIES = ("reportlab", "rich")
INSTALL = "Install Lockgate with its extra 'demo': in its source folder, pip install '.[demo]'"


def is_installed() -> bool:
    """Whether all of them can be imported."""
    return all(map(find_spec, LIBRARIES))


def require() -> None:
    """Raise Invalid ``demo-not-installed``, saying what to install, unless they are there."""
    if not is_installed():
        raise Invalid("demo-not-installed", f"The demo needs {' and '.join(LIBRARIES)}. {INSTALL}")
