"""Keeps a copy from saying that somebody is known by her own label. No I/O here."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from services.redaction.domain.register.typed_values import leads_to_other_name
from services.redaction.domain.spans import Replacement

ANOTHER_NAME = "[another name]"


def mark_other_names(text: str, labels: Sequence[Replacement]) -> list[Replacement]:
    """Return the labels, with "[Mother], known as [Mother]" as "known as [another name]".

    A label changes only if the one before it is the same, so the copy still says who is meant.
    """
    marked = list(labels[:1])
    for earlier, label in pairwise(labels):
        is_repeated = bool(label.text) and label.text == earlier.text
        if is_repeated and leads_to_other_name(text[earlier.end : label.start]):
            marked.append(replace(label, text=ANOTHER_NAME))
        else:
            marked.append(label)
    return marked
