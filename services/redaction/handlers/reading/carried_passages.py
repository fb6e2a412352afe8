"""Keeps a withheld passage withheld in its document's next version."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from services.redaction.domain.passages import TO_THE_END, Passage, repeats
from services.redaction.domain.records import Item
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.sealed_text import ignore_destroyed_key


def carried_passages(
    earlier: Sequence[Item],
    now: Sequence[tuple[Item, str]],
    *,
    units: UnitOfWorkFactory,
    text_of: Callable[[Item], str],
) -> list[Passage]:
    """The passages of the ``earlier`` files, placed in those of a new version, given with texts.

    Where the words cannot be found again, the whole document is withheld from the same recipients.
    """
    with units() as uow:
        known = [(item, uow.find(Passage, item=item.id, repeat=False)) for item in earlier]
    made: dict[str, Passage] = {}
    for item, passages in known:
        text, wanted = "", [one for one in passages if one.whole]
        if wanted != passages:
            with ignore_destroyed_key():  # those of a deleted file hold for the case as they are
                text, wanted = text_of(item), passages
        for passage in wanted:
            made |= {one.id: one for one in _placed(passage, text, now)}
    return list(made.values())


def _placed(passage: Passage, before: str, now: Sequence[tuple[Item, str]]) -> Iterator[Passage]:
    words = before[passage.start : passage.end]
    places = [(item, *place) for item, text in now for place in repeats(words, text)]
    if passage.end == TO_THE_END:
        places = [(item, 0, TO_THE_END) for item, _, _ in places]
    lost = passage.lost or not (places or passage.whole)
    for item, start, end in places or [(now[0][0], 0, 0)]:
        named = f"{item.id}|{start}|{end}|{passage.audiences}|{passage.reason}"
        yield replace(
            passage, id=f"passage-{hashlib.sha256(named.encode()).hexdigest()[:32]}", item=item.id,
            document=item.document, version=item.version, start=start, end=end, whole=not places,
            lost=lost, secret="" if passage.whole and not lost else passage.secret or passage.id,
        )  # fmt: skip
