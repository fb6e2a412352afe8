"""The list of words that a paper's author is asked to change. Redaction seals it; intake shows it.

It holds sentences of the paper and nothing else. It never says why words are listed, since its
reader may not know which names are real or what is withheld.
"""

import json
from collections.abc import Collection, Sequence
from typing import NamedTuple

from shared.domain.access.policy import Action, Subject, Target, allows
from shared.ports.vault import ObjectContext


class Words(NamedTuple):
    """A part of a sentence, and whether it is to be changed."""

    text: str
    is_marked: bool


Sentence = Sequence[Words]


def may_read_list(subject: Subject, case: str, authors: Collection[str]) -> bool:
    """Return whether somebody may read the list about a paper that these people wrote."""
    target = Target(case=case)
    if subject.person not in authors or not allows(subject, Action.REVIEW_SEE, target):
        return False
    # A reviewer reads only redacted copies, so she gets no sentence that another may have written.
    return len(authors) == 1 or allows(subject, Action.RETURN_READ, target)


def make_list_context(case: str, document: str) -> ObjectContext:
    """Return what a list is bound to. As a rendition, it is closed or destroyed with its paper."""
    return ObjectContext(case, document, 1, "rendition")


def dump_sentences(sentences: Sequence[Sentence]) -> bytes:
    """Return the list as it is sealed."""
    return json.dumps(sentences).encode()


def load_sentences(data: bytes) -> list[Sentence]:
    """Return the list that was sealed."""
    return [[Words(*words) for words in sentence] for sentence in json.loads(data)]
