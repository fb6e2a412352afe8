"""The name model's answers for a file, sealed beside its reading, so that no text is run twice.

They are one object of the reading's kind, under its key, and no row refers to it. A process that
has not seen a passage takes its answer from the file itself or from the likest files under review.
"""

import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import cache

from services.redaction.domain.records import Item
from services.redaction.handlers.documents.reviews import reading_context
from services.redaction.handlers.reading.sealed_caches import ignore_damaged_cache
from services.redaction.ner.recall import Answer, Answers, recall_answers
from shared.domain.errors import Invalid, Refused
from shared.observe.log import logger
from shared.ports.vault import Actor, Vault

_SCORER = Actor("redaction", "find-names")


@contextmanager
def keep_answers(
    item: Item, vault: Vault, list_alike: Callable[[], Sequence[Item]] = tuple
) -> Iterator[None]:
    """Spare the model what it answered for this file or those alike; then seal the file's own."""

    @cache
    def find_own(model: str) -> Answers:
        return _open_answers(item, model, vault)

    @cache
    def find(model: str) -> Answers:
        if own := find_own(model):
            return own
        opened = (_open_answers(one, model, vault) for one in list_alike())
        return {key: answer for its in opened for key, answer in its.items()}

    with recall_answers(find, find_own) as recall:
        yield
    if recall.used:
        data = json.dumps({key.hex(): answer for key, answer in recall.used.items()}).encode()
        vault.seal(_name_object(item, recall.model), reading_context(item), [data], _SCORER)


def _open_answers(item: Item, model: str, vault: Vault) -> dict[bytes, Answer]:
    """None that are missing, destroyed or damaged: the model is then run."""
    data = b"{}"
    try:
        with ignore_damaged_cache(item):
            data = vault.read(_name_object(item, model), reading_context(item), _SCORER)
    except (Invalid, Refused) as error:
        if error.code != "object-missing":
            logger().warning("answers-not-recalled", document=item.document, reason=error.code)
    return {bytes.fromhex(key): list(map(tuple, rows)) for key, rows in json.loads(data).items()}


def _name_object(item: Item, model: str) -> str:
    return f"{item.reading}.names-{model[:12]}"
