"""Makes the start of a forked Lockgate cheap: a wide run starts it more than a thousand times.

Only work in memory is shared or left out. Whatever a start reads, writes or recovers stays as it is,
and ``test_kill_story`` starts the plain command.
"""

import functools
import gc
import importlib
from collections.abc import Callable
from typing import Any

from flask_smorest import Blueprint
from werkzeug.routing import Rule

from services.intake.review.kinds import declared
from tests.faults import points

_MODULES = (
    "services.cli",
    "services.commands.demo.trial.pages",
    "services.hosting.embedded",
    "services.hosting.standalone",
)


def prepare_forks() -> None:
    """Do once what every process that is forked from here would do alike."""
    for name in _MODULES:
        importlib.import_module(name)
    declared()
    for port in points.ports().values():
        list(points.adapters(port))
    Blueprint.register_views_in_doc = lambda *_words, **_given: None  # the OpenAPI description
    _defer_url_builders()
    gc.freeze()
    gc.set_threshold(50_000)  # until the server stands and sets its own


def _defer_url_builders() -> None:
    """Werkzeug compiles two functions for each of hundreds of routes; let it wait for their use."""
    plain = Rule._compile_builder

    def defer(rule: Rule, *how: bool) -> Callable[..., Any]:
        compiled = functools.cache(lambda: plain(rule, *how))
        return lambda *words, **given: compiled()(*words, **given)  # noqa: PLW0108 - not yet

    Rule._compile_builder = defer  # type: ignore[method-assign]
