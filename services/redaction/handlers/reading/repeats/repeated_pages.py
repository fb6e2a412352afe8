"""Finds the pages of a new document that stand elsewhere in its case, and says where they do."""

import hashlib
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from heapq import nlargest
from itertools import chain
from operator import itemgetter

from services.redaction.detectors.ner.words import is_everyday
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.reading.model import PageSource, Reading
from services.redaction.domain.records import UNDER_REVIEW, Item, ItemPrint, Proposal, Review
from services.redaction.domain.repeats.likeness import NEAR, PageSamples, Sample
from services.redaction.domain.repeats.repeated_pages import (
    NEAR_SHARE,
    Match,
    PagedWords,
    find_misread_stretches,
    find_stretches,
    is_same_text,
    match_identical,
    match_pages,
    match_within,
)
from services.redaction.handlers.documents.by_document import derive_from_documents
from services.redaction.handlers.documents.case_files import list_files
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.rules.repeats.checked_pages import list_hidden_there
from shared.domain.errors import Corrupt, Invalid, Refused
from shared.observe.log import logger
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.web.titles import titles_of

_COMPARER = Actor("redaction", "compare")
_ABOUT_AS_LONG = 1.1
_MOST_SOURCES = 3  # of one page
_LONGEST = 5_000_000  # characters of a file that is compared

PrintedFile = tuple[Item, ItemPrint]


class OpenWords:
    """The words of a case's files, each opened once and only when it is needed."""

    def __init__(self, vault: Vault) -> None:
        self._vault = vault
        self._opened: dict[str, PagedWords | None] = {}

    def add(self, item: Item, reading: Reading) -> PagedWords | None:
        """Take a reading that is open already."""
        self._opened[item.id] = PagedWords(reading) if len(reading.text) <= _LONGEST else None
        return self._opened[item.id]

    def open(self, item: Item) -> PagedWords | None:
        """None for a file that is too long or cannot be opened: it then spares nobody a look."""
        if item.id not in self._opened:
            self._opened[item.id] = None
            if reading := _open_if_whole(item, self._vault):
                self.add(item, reading)
        return self._opened[item.id]


def _open_if_whole(item: Item, vault: Vault) -> Reading | None:
    try:
        return open_reading(item, vault, _COMPARER)
    except (Corrupt, Invalid, Refused) as error:
        logger().warning("copy-not-compared", document=item.document, reason=error.code)
        return None


def list_printed_files(case: str, uow: UnitOfWork, digest: str = "") -> list[PrintedFile]:
    """The readable files of the documents under review with their prints, oldest first.

    With ``digest``, only those that have it.
    """

    def load(documents: Sequence[str]) -> dict[str, list[ItemPrint]]:
        found = defaultdict(list)
        for one in uow.find(ItemPrint, case=case, document=documents):
            found[one.document].append(one)
        return found

    def join(by_document: Mapping[str, list[ItemPrint]]) -> dict[str, ItemPrint]:
        return {one.id: one for its in by_document.values() for one in its}

    prints = derive_from_documents(case, uow, "printed", load, join)
    files = ((one, prints[one.id]) for one in list_files(case, uow) if one.id in prints)
    return [file for file in files if digest in {"", file[1].digest}]


def list_likest_files(make_print: Callable[[], ItemPrint], units: UnitOfWorkFactory) -> list[Item]:
    """The few files under review that share most of a file's text, or whose text it holds."""
    own = make_print()
    with units() as uow:
        files = list_printed_files(own.case, uow)
    sample = Sample(own.shingles)
    near: list[tuple[float, Item]] = []
    for item, known in files:
        other = Sample(known.shingles)
        share = sample.compare(other)
        if share >= NEAR:
            near.append((share * other.estimate_runs(), item))
    return [item for _, item in nlargest(_MOST_SOURCES, near, key=itemgetter(0))]


def select_same_texts(
    files: Sequence[Item], models: Sequence[Item], uow: UnitOfWork, vault: Vault
) -> list[Item]:
    """Return those of the files that are one of the models in another form, such as a new scan."""
    prints = uow.find(ItemPrint, id=[item.id for item in (*files, *models)])
    samples = {known.id: Sample(known.shingles) for known in prints}
    words = OpenWords(vault)

    def is_same(file: Item, model: Item) -> bool:
        if file.id not in samples or model.id not in samples:
            return False
        if samples[file.id].compare(samples[model.id]) < NEAR:
            return False
        own, theirs = words.open(file), words.open(model)
        if own is None or theirs is None or not is_same_text(own, theirs):
            return False
        # The same standard letter has a registered name in place of one of the model's names.
        has_every_name = list_names(model) <= list_names(file)
        is_longer = len(own.words) > _ABOUT_AS_LONG * len(theirs.words)  # by other pages, perhaps
        return has_every_name or is_longer or list_registered(file) <= list_registered(model)

    def list_names(item: Item) -> set[str]:
        marks = uow.tally(Proposal, ("fingerprint",), item=item.id, category=PEOPLE)
        return {fingerprint for (fingerprint,) in marks}

    def list_registered(item: Item) -> set[str]:
        marks = uow.tally(Proposal, ("entry",), item=item.id, category=PEOPLE, detector="register")
        return {entry for (entry,) in marks if entry}

    return [file for file in files if any(is_same(file, model) for model in models)]


def find_recognised_reading(
    case: str, digest: str, units: UnitOfWorkFactory, vault: Vault
) -> Reading | None:
    """The reading of an identical file of the case, if no engine need see it again."""
    with units() as uow:
        twins = [item for item, _ in list_printed_files(case, uow, digest=digest)]
    if not twins or not twins[0].pages or twins[0].unread_pages:
        return None
    reading = _open_if_whole(twins[0], vault)
    return reading if reading and can_lend(reading) else None


def can_lend(reading: Reading) -> bool:
    """Whether a reading can stand for an identical file's: it has pages, all read, and no parts."""
    unread = any(page.source is PageSource.NONE for page in reading.pages)
    whole = not unread and "images-not-read" not in reading.warnings
    return bool(reading.pages) and whole and not reading.attachments


class Comparison:
    """The files of one new document against themselves, each other and those of its case."""

    def __init__(
        self,
        review: Review,
        files: Sequence[tuple[PrintedFile, Reading]],
        salt: bytes,
        vault: Vault,
    ) -> None:
        self.words = OpenWords(vault)
        self.copies: list[PageCopy] = []
        self._review = review
        self._compared: set[str] = set()
        self._files = [
            (file, PageSamples(salt, (reading.text[one.start : one.end] for one in words.pages)))
            for file, reading in files
            if (words := self.words.add(file[0], reading))
        ]
        for at, (file, samples) in enumerate(self._files):
            own = self.words.open(file[0])
            assert own is not None
            self.copies += [
                _record(file[0], file[0], match, (own, own)) for match in match_within(own)
            ]
            self._compare_file(file, samples, [earlier for earlier, _ in self._files[:at]])

    def add_files(self, others: Iterable[PrintedFile]) -> None:
        """Compare with those of these files that it was not compared with yet."""
        own = {self._review.id, self._review.replaces}
        new = [one for one in others if one[0].document not in own]
        new = [one for one in new if one[0].id not in self._compared]
        self._compared.update(item.id for item, _ in new)
        for file, samples in self._files:
            self._compare_file(file, samples, new)

    def _compare_file(
        self, file: PrintedFile, samples: PageSamples, others: Sequence[PrintedFile]
    ) -> None:
        item, own = file[0], self.words.open(file[0])
        assert own is not None
        twins = [
            other for other, known in others if known.digest and known.digest == file[1].digest
        ]
        for twin in twins[:_MOST_SOURCES]:
            for match in match_identical(own):
                self.copies.append(_record(item, twin, match, (own, own), identical=True))
                self.copies.append(_record(twin, item, match, (own, own), identical=True))
        rest = [one for one in others if one[0] not in twins]
        for other, pages in _choose_sources(samples, rest).items():
            if (theirs := self.words.open(other)) is None:
                continue
            found = list(match_pages(own, pages, theirs))
            back = match_pages(theirs, {page for one in found for page in one.other_pages}, own)
            self.copies += [_record(item, other, one, (own, theirs)) for one in found]
            self.copies += [_record(other, item, one, (theirs, own)) for one in back]


def _choose_sources(samples: PageSamples, others: Sequence[PrintedFile]) -> dict[Item, list[int]]:
    """For each page the files that hold most of it, the oldest among equals."""
    ranked: dict[int, list[tuple[float, int]]] = defaultdict(list)
    for at, (_, known) in enumerate(others):
        for page, share in samples.find_shares(known.shingles):
            if share >= NEAR_SHARE:
                ranked[page].append((-share, at))
    chosen: dict[Item, list[int]] = defaultdict(list)
    for page, found in ranked.items():
        for _, at in sorted(found)[:_MOST_SOURCES]:
            chosen[others[at][0]].append(page)
    return chosen


def _record(
    item: Item,
    source: Item,
    match: Match,
    words: tuple[PagedWords, PagedWords],
    *,
    identical: bool = False,
) -> PageCopy:
    if match.same:
        stretches = find_stretches(*words, match.runs)
    else:
        stretches = find_misread_stretches(*words, match, is_everyday)
    return PageCopy(
        id=hashlib.sha256(f"{item.id} {match.page} {source.id}".encode()).hexdigest()[:32],
        case=item.case,
        document=item.document,
        item=item.id,
        page=match.page,
        source_document=source.document,
        source_version=source.version,
        source_item=source.id,
        source_pages=match.other_pages,
        identical=identical,
        same=match.same,
        runs=tuple(chain.from_iterable(match.runs)),
        differences=tuple(chain.from_iterable(match.differences)),
        stretches=stretches,
    )


@dataclass(frozen=True, slots=True)
class CopiedPage:
    """What an officer is told of a page that stands elsewhere."""

    document: str
    item: str
    page: int
    same: bool
    differences: list[tuple[int, int]]
    heading: str
    advice: str


def describe_copies(review: Review, uow: UnitOfWork) -> dict[tuple[str, int], CopiedPage]:
    """By file and page, the one other place in the case that tells an officer most."""
    found = uow.find(PageCopy, document=review.id, order_by="id")
    if not found:
        return {}
    sources = tuple({one.source_document for one in found})
    live = uow.find(Review, id=sources, state=UNDER_REVIEW)
    reviews, titles = {(one.id, one.version): one for one in live}, titles_of(sources, uow)
    names = {one.id: titles[one.id].reference or f"Document {one.number}" for one in live}
    paths = {one.id: one.path for one in uow.find(Item, document=sources)}
    ranked = []
    found = [one for one in found if (one.source_document, one.source_version) in reviews]
    behind = list_hidden_there(found, uow)
    for one in found:
        number = reviews[one.source_document, one.source_version].number
        rank = (one.id in behind, one.same, sum(one.runs[2::3]), -number)
        ranked.append((rank, one))
    ranked.sort(key=lambda entry: entry[0])
    return {
        (one.item, one.page): _describe_copy(
            one, names[one.source_document], paths[one.source_item], behind=rank[0]
        )
        for rank, one in ranked
    }


def _describe_copy(copy: PageCopy, name: str, path: str, *, behind: bool) -> CopiedPage:
    first, last = copy.source_pages[0], copy.source_pages[-1]
    part = "" if path == "0" else f", part {path[2:]}"
    pages = f"page {first}" if first == last else f"pages {first} to {last}"
    if behind:
        opening, advice = "The same as", "More is hidden there than here. Compare the two."
    elif copy.same:
        opening, advice = "The same as", "Check it here too."
    elif copy.differences:
        opening, advice = "Partly the same as", "What differs is underlined. Check the whole page."
    else:
        opening, advice = "The same words as", "Check the page for pictures and handwriting."
    return CopiedPage(
        copy.source_document, copy.source_item, first, copy.same,
        copy.list_differences(), f"{opening} {name}{part}, {pages}", advice,
    )  # fmt: skip
