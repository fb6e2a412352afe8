"""Keeps a withheld passage withheld in its document's next version."""

import hashlib
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from services.redaction.domain.records import Item
from services.redaction.domain.withholding.withheld import TO_THE_END, Passage, repeats
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.sealed.sealed_text import ignore_destroyed_key


def carried_passages(
    earlier: Sequence[Item],
    now: Sequence[tuple[Item, str]],
    *,
    units: UnitOfWorkFactory,
    text_of: Callable[[Item], str],
) -> list[Passage]:
    """The passages of the ``earlier`` files, placed in those of a new version, given with texts.

    Where the words cannot be found again, the whole document is withheld from the same recipients
    until an officer has looked. Either way the passage keeps holding for the case.
    """
    with units() as uow:
        known = [(item, uow.find(Passage, item=item.id, repeat=False)) for item in earlier]
    carried: dict[str, Passage] = {}
    for item, stored in known:
        passages = [passage for passage in stored if not passage.ended]
        text = ""
        wanted = [passage for passage in passages if passage.whole]
        if wanted != passages:
            # If the file cannot be opened, a search finds the repeats of its passages instead.
            with ignore_destroyed_key():
                text, wanted = text_of(item), passages
        for passage in wanted:
            carried |= {placed.id: placed for placed in _place_passage(passage, text, now)}
    return list(carried.values())


def _place_passage(
    passage: Passage, before: str, now: Sequence[tuple[Item, str]]
) -> Iterator[Passage]:
    words = before[passage.start : passage.end]
    places = [(item, *place) for item, text in now for place in repeats(words, text)]
    if passage.end == TO_THE_END:
        places = [(item, 0, TO_THE_END) for item, _, _ in places]
    lost = passage.lost or not (places or passage.whole)
    main_file, _ = now[0]
    for item, start, end in places or [(main_file, 0, 0)]:
        # Lost passages with the same recipients and reason share one id, so that the officer has
        # one thing to stop. A document that is withheld whole must not share it.
        named = f"{item.id}|{start}|{end}|{passage.audiences}|{passage.reason}|{lost}"
        yield replace(
            passage,
            id=f"passage-{hashlib.sha256(named.encode()).hexdigest()[:32]}",
            item=item.id,
            document=item.document,
            version=item.version,
            start=start,
            end=end,
            whole=not places,
            lost=lost,
            secret=passage.secret_id,
        )
