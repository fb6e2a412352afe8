"""Asks the front desk for the names behind the ids on a case's redaction board."""

from collections.abc import Mapping
from typing import Protocol


class QueueNames(Protocol):
    """The question."""

    def __call__(self, case: str, *, with_files: bool) -> Mapping[str, str]:
        """By id: its redactors, the agencies that sent to it and, if asked, its files' names."""
        ...


def find_no_names(case: str, *, with_files: bool) -> Mapping[str, str]:  # noqa: ARG001
    """For a redaction service that runs apart and cannot reach the front desk: the page asks."""
    return {}
