"""Keeps a copy from saying that somebody is known by her own label. No I/O here."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from services.redaction.domain.register.typed_values import leads_to_other_name
from services.redaction.domain.spans import Replacement
from shared.text.sentences import split_sentences

ANOTHER_NAME = "[another name]"


def mark_other_names(text: str, labels: Sequence[Replacement]) -> list[Replacement]:
    """Return the labels, with "[Mother], known as [Mother]" as "known as [another name]".

    A label changes only if the one before it is the same, so the copy still says who is meant.
    """
    marked = list(labels[:1])
    for earlier, label in pairwise(labels):
        if _is_other_name(text, earlier, label):
            marked.append(replace(label, text=ANOTHER_NAME))
        else:
            marked.append(label)
    return marked


def _is_other_name(text: str, earlier: Replacement, label: Replacement) -> bool:
    if not label.text or label.text != earlier.text:
        return False
    if not leads_to_other_name(text[earlier.end : label.start]):
        return False
    return len(list(split_sentences(text, earlier.start, label.end))) == 1
