"""Compares what the second reader is shown with what is computed without any cache."""

from typing import Any
from unittest.mock import patch

from services.redaction.cache import Cache
from services.redaction.handlers.approving.questions.clearance import Clearance, look


def look_both_ways(*arguments: Any, **named: Any) -> Clearance:
    """``clearance.look``; raises AssertionError if a cache changed its result."""
    cached = look(*arguments, **named)
    with patch.object(Cache, "get", lambda _cache, _key, make: make()):
        assert cached == look(*arguments, **named), "a cached result is stale"
    return cached
