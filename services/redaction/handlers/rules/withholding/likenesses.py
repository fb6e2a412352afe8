"""Lists the sentences that may retell a withheld passage, and pictures like a withheld one.

They are for an officer to judge. Nothing is withheld for a likeness.
"""

import json
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache, partial
from typing import NamedTuple

from PIL import Image

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import SpotKind
from services.redaction.domain.reading.senders_words import blank_notes
from services.redaction.domain.records import Item, Spot
from services.redaction.domain.withholding.secret_records import (
    Likeness,
    Secret,
    SecretHit,
    SecretKind,
)
from services.redaction.domain.withholding.withheld import LEFT_OUT
from services.redaction.engine.withholding.retellings import (
    Ranking,
    Sentence,
    Stemmed,
    stem_sentences,
)
from services.redaction.handlers.documents.case_files import (
    SEARCHER,
    list_files,
    open_noted_text,
    pass_over,
)
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from services.redaction.handlers.documents.reviews import open_reading, source_context
from services.redaction.handlers.rules.withholding.case_secrets import open_wordings
from services.redaction.handlers.rules.withholding.secret_files import WHOLE_FILE
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from services.redaction.handlers.rules.withholding.secret_search import list_unsearched
from services.redaction.imaging.keypoints import Keypoints, find_keypoints, look_alike
from services.redaction.readers.host.client import render_pages
from shared.domain.errors import Invalid
from shared.domain.file_types.filetypes import PICTURES
from shared.ports.retry import COMMIT_RACES, is_lost_race, retry_transaction
from shared.ports.sandbox import Sandbox
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

SHOWN = 10
"""How many sentences are listed for one passage."""
_DPI = 100
_PICTURE_SPOTS = frozenset({SpotKind.PICTURE, SpotKind.FACE})


class Alike(NamedTuple):
    """A sentence of a file, or with a ``page`` a picture on it."""

    item: str
    start: int = 0
    end: int = 0
    page: int = 0


class _Picture(NamedTuple):
    page: int
    keypoints: Keypoints


_PICTURES_BY_FILE: Cache[list[_Picture]] = Cache(
    None, 15 * MINUTE, 1000, lambda pictures: len(pictures) + 1
)


def list_likenesses(
    case: str, uow: UnitOfWork, secrets: Collection[str] | None = None
) -> list[Alike]:
    """Return what resembles these passages, or any passage, in the files under review.

    Each passage's pictures come first, and then its likeliest sentences.
    """
    if secrets is None:
        rows = uow.find(Likeness, case=case)
    else:
        rows = uow.find(Likeness, case=case, secret=secrets)
    if not rows:
        return []
    under_review = {item.id for item in list_files(case, uow)}

    found = []
    for row in rows:
        for picture in row.pictures:
            item_id, _, page = picture.rpartition(":")
            if item_id in under_review:
                found.append(Alike(item_id, page=int(page)))
        sentences = [sentence for sentence in _read_sentences(row) if sentence.item in under_review]
        likeliest = sentences[:SHOWN]
        found += [Alike(sentence.item, sentence.start, sentence.end) for sentence in likeliest]
    return list(dict.fromkeys(found))


def drop_own_paper(found: Sequence[Alike], document: str, uow: UnitOfWork) -> list[Alike]:
    """Return the likenesses that a document's workbench lists.

    Those in a paper itself are not among them: its checking page has them under their secrets.
    """
    if not found:
        return []
    own = {item.id for item in uow.find(Item, document=document) if is_paper_file(item, uow)}
    return [alike for alike in found if alike.item not in own]


def _read_sentences(row: Likeness) -> list[Sentence]:
    return [Sentence(*json.loads(sentence)) for sentence in row.sentences]


def compare_files(case: str, units: UnitOfWorkFactory, vault: Vault, sandbox: Sandbox) -> None:
    """Compare each withheld passage with the files that it was not compared with yet."""
    retry_transaction(
        partial(_compare, case, units, vault, sandbox), races=COMMIT_RACES, is_race=is_lost_race
    )


def _compare(case: str, units: UnitOfWorkFactory, vault: Vault, sandbox: Sandbox) -> None:
    with units() as uow:
        secrets = [secret for secret in list_withheld(case, uow) if secret.reason != LEFT_OUT]
        stored = {row.secret: row for row in uow.find(Likeness, case=case)}
        if not secrets and not stored:
            return
        files = list_files(case, uow)
        unsearched = list_unsearched(case, files, uow)
        hits = uow.find(SecretHit, case=case)
        whole_file_hits = [hit for hit in hits if WHOLE_FILE in hit.places]
        pictures = _PictureComparer(case, whole_file_hits, uow, vault, sandbox)

    # A passage's own copies are no likenesses, so a file waits until it was searched for them.
    searched = [item for item in files if item not in unsearched]
    rows = {
        secret.id: _start_row(case, secret, stored.get(secret.id), whole_file_hits)
        for secret in secrets
    }
    due_files = {
        secret_id: {item.id for item in searched}.difference(row.files)
        for secret_id, row in rows.items()
    }
    due_secrets = [secret for secret in secrets if due_files[secret.id]]
    rankings = _resume_rankings(due_secrets, rows, units, vault)
    copies = {(hit.secret, hit.item): _list_copies(hit) for hit in hits}

    for item in searched:
        get_sentences = cache(partial(_stem_file, item, vault))
        for secret in due_secrets:
            if item.id not in due_files[secret.id]:
                continue
            if secret.id in rankings:
                own_copies = Covered(copies.get((secret.id, item.id), ()))
                rankings[secret.id].add_file(item.id, get_sentences(), own_copies)
            row = rows[secret.id]
            alike = pictures.list_alike(item, row.withheld)
            rows[secret.id] = replace(
                row, files=(*row.files, item.id), pictures=(*row.pictures, *alike)
            )

    for secret_id, ranking in rankings.items():
        sentences = tuple(json.dumps(sentence) for sentence in ranking.best)
        rows[secret_id] = replace(
            rows[secret_id], counts=tuple(ranking.counts), sentences=sentences
        )
    _store(rows, stored, units)


def _list_copies(hit: SecretHit) -> list[tuple[int, int]]:
    return [(place.start, place.end) for place in hit.places if place.certain]


def _start_row(
    case: str, secret: Secret, stored: Likeness | None, whole_file_hits: Sequence[SecretHit]
) -> Likeness:
    """Return the stored row, or an empty one if the files that the passage takes have changed."""
    withheld = tuple(sorted(hit.item for hit in whole_file_hits if hit.secret == secret.id))
    empty = Likeness(derive_id(case, secret.id), case, secret.id, withheld)
    if stored is None:
        return empty
    if stored.withheld == withheld:
        return stored
    return replace(empty, revision=stored.revision)


def _resume_rankings(
    secrets: Sequence[Secret], rows: Mapping[str, Likeness], units: UnitOfWorkFactory, vault: Vault
) -> dict[str, Ranking]:
    """Return each passage's ranking of sentences as it was stored. A whole file has none."""
    passages = [secret for secret in secrets if secret.kind is SecretKind.PASSAGE]
    rankings = {}
    for secret_id, wording in open_wordings(passages, units, vault).items():
        row = rows[secret_id]
        rankings[secret_id] = Ranking(wording, row.counts, _read_sentences(row))
    return rankings


def _store(
    rows: Mapping[str, Likeness], stored: Mapping[str, Likeness], units: UnitOfWorkFactory
) -> None:
    with units() as uow:
        for secret_id in stored.keys() - rows.keys():
            uow.remove(Likeness, stored[secret_id].id)
        for secret_id, row in rows.items():
            if secret_id not in stored:
                uow.add(row)
            elif row != stored[secret_id]:
                uow.save(row)
        uow.commit()


def _stem_file(item: Item, vault: Vault) -> Stemmed:
    """Return the stems of each sentence that the sender wrote, or none if the file is damaged."""
    with pass_over(item):
        return stem_sentences(blank_notes(*open_noted_text(item, vault, SEARCHER)))
    return ()


class _PictureComparer:
    """Compares a file's pictures with those of the files that are withheld whole."""

    def __init__(
        self,
        case: str,
        whole_file_hits: Sequence[SecretHit],
        uow: UnitOfWork,
        vault: Vault,
        sandbox: Sandbox,
    ) -> None:
        self._vault = vault
        self._sandbox = sandbox
        withheld_files = uow.find(Item, id=[hit.item for hit in whole_file_hits])
        self._withheld_files = {item.id: item for item in withheld_files}
        self._files_with_spots: set[str] = set()
        if whole_file_hits:
            spots = uow.tally(Spot, ("item", "kind"), case=case)
            self._files_with_spots = {item_id for item_id, kind in spots if kind in _PICTURE_SPOTS}
        self._get_pictures = cache(self._find_pictures)

    def list_alike(self, item: Item, withheld: Sequence[str]) -> list[str]:
        """Return, as ``item:page``, the pages with a picture like one in the ``withheld`` files."""
        hidden: list[_Picture] = []
        for item_id in withheld:
            hidden += self._get_pictures(self._withheld_files[item_id])
        if not hidden or item.id in withheld:
            return []
        pages = set()
        for picture in self._get_pictures(item):
            if any(look_alike(other.keypoints, picture.keypoints) for other in hidden):
                pages.add(f"{item.id}:{picture.page}")
        return sorted(pages)

    def _find_pictures(self, item: Item) -> list[_Picture]:
        if item.file_type in PICTURES or item.id in self._files_with_spots:
            draw = partial(_draw_pictures, item, self._vault, self._sandbox)
            with pass_over(item), suppress(Invalid):  # A file that cannot be drawn is in no copy.
                return _PICTURES_BY_FILE.get((item.case, item.id), draw)
        return []


def _draw_pictures(item: Item, vault: Vault, sandbox: Sandbox) -> list[_Picture]:
    """Return each picture that was pointed out on a page, and the file itself if it is one."""
    reading = open_reading(item, vault, SEARCHER)
    boxes_by_page: dict[int, list[tuple[float, float, float, float]]] = defaultdict(list)
    for spot in reading.spots:
        if spot.kind in _PICTURE_SPOTS:
            boxes_by_page[spot.page].append((spot.x0, spot.y0, spot.x1, spot.y1))
    if item.file_type in PICTURES and reading.pages:
        first_page = reading.pages[0]
        boxes_by_page[first_page.number].append((0, 0, first_page.width, first_page.height))

    pictures = []
    source = vault.open(item.object, source_context(item), SEARCHER)
    for rendered in render_pages(sandbox, source, _DPI, tuple(sorted(boxes_by_page))):
        page = reading.pages[rendered.number - 1]
        upright = rendered.upright(page)
        image = Image.frombytes(upright.mode, (upright.width_px, upright.height_px), upright.pixels)
        for box in boxes_by_page[page.number]:
            left, top, right, bottom = (int(edge * image.width / page.width) for edge in box)
            cropped = image.crop((left, top, right + 1, bottom + 1))
            pictures.append(_Picture(page.number, find_keypoints(cropped)))
    return pictures
