"""Lists the sentences that may retell a withheld passage, and pictures like a withheld one.

They are for an officer to judge. Nothing is withheld for a likeness.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache, partial
from itertools import islice
from typing import Any, NamedTuple

from PIL import Image

from services.redaction._cache import MINUTE, Cache
from services.redaction.domain.decisions import Covered
from services.redaction.domain.passages import LEFT_OUT
from services.redaction.domain.reading import SpotKind
from services.redaction.domain.records import Item, Spot
from services.redaction.domain.secret_records import Likeness, Secret, SecretHit, SecretKind
from services.redaction.domain.senders_words import blank_notes
from services.redaction.domain.terms import derive_id
from services.redaction.engine.retellings import Ranking, Sentence, Stemmed, stem_sentences
from services.redaction.handlers.documents.case_files import SEARCHER, list_files, open_noted_text
from services.redaction.handlers.documents.reviews import open_reading, source_context
from services.redaction.handlers.rules.case_secrets import open_wordings
from services.redaction.handlers.rules.name_search import pass_over
from services.redaction.handlers.rules.secret_files import WHOLE_FILE
from services.redaction.handlers.rules.secret_origins import list_withheld
from services.redaction.handlers.rules.secret_search import list_unsearched
from services.redaction.imaging.keypoints import Keypoints, find_keypoints, look_alike
from services.redaction.readers.host.client import render_pages
from shared.domain.errors import Invalid
from shared.domain.filetypes import PICTURES
from shared.ports.retry import COMMIT_RACES, is_lost_race, retry_transaction
from shared.ports.sandbox import Sandbox
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

SHOWN = 10
"""How many sentences are listed for one passage."""
_DPI = 100
_SPOTS = frozenset({SpotKind.PICTURE, SpotKind.FACE})
_KEYPOINTS: Cache[list[tuple[int, Keypoints]]] = Cache(
    None, 15 * MINUTE, 1000, lambda its: len(its) + 1
)


class Alike(NamedTuple):
    """A sentence of a file, or with a ``page`` a picture on it."""

    item: str
    start: int = 0
    end: int = 0
    page: int = 0


def list_likenesses(
    case: str, uow: UnitOfWork, secrets: Collection[str] | None = None
) -> list[Alike]:
    """Those of these passages, or of all, in the files under review: likeliest first."""
    where: dict[str, Any] = {} if secrets is None else {"secret": secrets}
    rows, found = uow.find(Likeness, case=case, **where), list[Alike]()
    live = {one.id for one in list_files(case, uow)} if rows else set()
    for row in rows:
        pages = (one.rpartition(":") for one in row.pictures)
        found += [Alike(item, page=int(page)) for item, _, page in pages if item in live]
        sentences = (Alike(*json.loads(one)[:3]) for one in row.sentences)
        found += islice((one for one in sentences if one.item in live), SHOWN)
    return list(dict.fromkeys(found))


def compare_files(case: str, units: UnitOfWorkFactory, vault: Vault, sandbox: Sandbox) -> None:
    """Compare each withheld passage with the files that it was not compared with yet."""
    retry_transaction(
        partial(_compare, case, units, vault, sandbox), races=COMMIT_RACES, is_race=is_lost_race
    )


def _compare(case: str, units: UnitOfWorkFactory, vault: Vault, sandbox: Sandbox) -> None:
    with units() as uow:
        secrets, known = (
            [one for one in list_withheld(case, uow) if one.reason != LEFT_OUT],
            {one.secret: one for one in uow.find(Likeness, case=case)},
        )
        if not secrets and not known:
            return
        files = list_files(case, uow)
        unsearched, hits = list_unsearched(case, files, uow), uow.find(SecretHit, case=case)
        whole = [one for one in hits if WHOLE_FILE in one.places]
        items = {one.id: one for one in uow.find(Item, id=[hit.item for hit in whole])}
        pictured = uow.tally(Spot, ("item", "kind"), case=case) if whole else {}
    copies = {(one.secret, one.item): [at[:2] for at in one.places if at.certain] for one in hits}

    @cache
    def find_pictures(item: Item) -> list[tuple[int, Keypoints]]:
        if item.file_type in PICTURES or any((item.id, kind) in pictured for kind in _SPOTS):
            with pass_over(item), suppress(Invalid):  # one that cannot be drawn is in no copy
                return _KEYPOINTS.get(
                    (case, item.id), partial(_draw_pictures, item, vault, sandbox)
                )
        return []

    rows = {one.id: _start(case, one, known.get(one.id), whole) for one in secrets}
    due = {
        key: {one.id for one in files if one not in unsearched} - {*row.files}
        for key, row in rows.items()
    }
    worded = [one for one in secrets if due[one.id] and one.kind is SecretKind.PASSAGE]
    rankings = {
        key: Ranking(
            wording, rows[key].counts, (Sentence(*json.loads(one)) for one in rows[key].sentences)
        )
        for key, wording in open_wordings(worded, units, vault).items()
    }
    for item in files:
        read = cache(partial(_stem_file, item, vault))
        for key in (key for key in rows if item.id in due[key]):
            if key in rankings:
                rankings[key].add_file(item.id, read(), Covered(copies.get((key, item.id), ())))
            row = rows[key]
            hidden = [points for one in row.withheld for _, points in find_pictures(items[one])]
            own = find_pictures(item) if hidden and item.id not in row.withheld else []
            alike = {
                f"{item.id}:{page}"
                for page, points in own
                if any(look_alike(one, points) for one in hidden)
            }
            rows[key] = replace(
                row, files=(*row.files, item.id), pictures=(*row.pictures, *sorted(alike))
            )
    for key, one in rankings.items():
        rows[key] = replace(
            rows[key], counts=tuple(one.counts), sentences=tuple(map(json.dumps, one.best))
        )
    _store(rows, known, units)


def _start(
    case: str, secret: Secret, known: Likeness | None, whole: Sequence[SecretHit]
) -> Likeness:
    """What is known, unless the passage has taken further files with it since."""
    withheld = tuple(sorted(one.item for one in whole if one.secret == secret.id))
    if known and known.withheld == withheld:
        return known
    return Likeness(
        derive_id(case, secret.id),
        case,
        secret.id,
        withheld,
        revision=known.revision if known else 0,
    )


def _store(
    rows: Mapping[str, Likeness], known: Mapping[str, Likeness], units: UnitOfWorkFactory
) -> None:
    with units() as uow:
        for key in known.keys() - rows.keys():
            uow.remove(Likeness, known[key].id)
        for key, row in rows.items():
            if row != known.get(key):
                (uow.save if key in known else uow.add)(row)
        uow.commit()


def _stem_file(item: Item, vault: Vault) -> Stemmed:
    with pass_over(item):
        return stem_sentences(blank_notes(*open_noted_text(item, vault, SEARCHER)))
    return ()


def _draw_pictures(item: Item, vault: Vault, sandbox: Sandbox) -> list[tuple[int, Keypoints]]:
    """With its page: a file that is one picture, and each picture pointed out on a page."""
    reading, found = open_reading(item, vault, SEARCHER), []
    boxes = [
        (one.page, one.x0, one.y0, one.x1, one.y1) for one in reading.spots if one.kind in _SPOTS
    ]
    if item.file_type in PICTURES:
        boxes += [(one.number, 0, 0, one.width, one.height) for one in reading.pages[:1]]
    source = vault.open(item.object, source_context(item), SEARCHER)
    for raw in render_pages(sandbox, source, _DPI, tuple(sorted({one[0] for one in boxes}))):
        page = reading.pages[raw.number - 1]
        drawn = raw.upright(page)
        image = Image.frombytes(drawn.mode, (drawn.width_px, drawn.height_px), drawn.pixels)
        for _, *edges in (one for one in boxes if one[0] == page.number):
            left, top, right, bottom = (int(one * image.width / page.width) for one in edges)
            found.append(
                (page.number, find_keypoints(image.crop((left, top, right + 1, bottom + 1))))
            )
    return found
