"""Near-duplicates of a case, found without keeping a word of them, and compared before release.

A *sketch* holds keyed hashes of a text's runs of four words: two files that share text share
hashes, and without the case's salt nothing can be told from them. It holds every hash up to some
value, its *bound*, and two sketches are compared below the lower bound. So a letter is recognised
inside a bundle as well as beside another copy.

A sketch holds all hashes, or the lowest 16,384 of a longer text. One that a release up to 0.5.0
stored holds only those in the lowest quarter of all values.

``visible_elsewhere`` then compares two files word by word: what was taken out of one and stands
open in the other. What identifies by itself counts wherever it stands; a date, an age or a trait
only in the same surroundings, since "last week" means nothing elsewhere, and so does what a person
kept: "in the hope that" is no Hope. What stands open in both copies is no difference. No I/O here.
"""

import hashlib
import re
import struct
from array import array
from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.spans import Category
from shared.text.words import split_words

_RUN = 4
_SPACE = 1 << 64
_QUARTER = _SPACE // 4
_MOST = 16_384
_SHORT = 512  # hashes; of more, a quarter tells enough, and is quicker to compare
_FEWEST = 6
_SHORTEST_NOTE = 3  # words; fewer are equal by chance
NEAR = 0.4
"""The share of the smaller file's sample that the other holds, from which two files are near."""

_EARLIER_WORD = re.compile(r"\w+")
_SPACES = re.compile(r"\s+")  # any white space is one space
_UNTIL_SPARE_SPACE = re.compile(r"(?s)(.*?(?:\s(?=\s)|\Z))\s*")
_AROUND = 2
_SOFT = frozenset(
    {Category.DATE, Category.AGE, Category.TRAIT, Category.RELATIONSHIP, Category.EVENT}
)
_SHORTEST = 2


def sketch(salt: bytes, text: str) -> bytes:
    """Return the hashes of a text's runs of words, sorted, in eight bytes each."""
    key = hashlib.sha256(b"shingle\0" + salt).digest()
    runs = _list_runs(split_words(text))
    # Sketches of releases up to 0.5.0 have "Paweł" unfolded, and must still be matched.
    runs |= _list_runs([word.casefold() for word in _EARLIER_WORD.findall(text)])
    hashes = sorted(_hash(key, run) for run in runs)[:_MOST]
    return struct.pack(f">{len(hashes)}Q", *hashes)


def _list_runs(words: Sequence[str]) -> set[str]:
    if _SHORTEST_NOTE <= len(words) < _RUN:
        return {" ".join(words)}
    return {" ".join(words[start : start + _RUN]) for start in range(len(words) - _RUN + 1)}


def _hash(key: bytes, run: str) -> int:
    return int.from_bytes(hashlib.blake2b(run.encode(), key=key, digest_size=8).digest())


class Sample:
    """A sketch, unpacked once to be compared with many.

    A short text is compared by all its hashes, and two long ones by their lowest quarter.
    """

    def __init__(self, packed: bytes) -> None:
        self.hashes = array("Q", _unpack(packed))
        self.bound = _find_bound(self.hashes)
        self.is_short = len(self.hashes) <= _SHORT
        self.compared_bound = self.bound if self.is_short else min(self.bound, _QUARTER)
        self.compared = frozenset(self.hashes[: self.count_up_to(self.compared_bound)])

    def compare(self, other: Sample) -> float:
        """Return how much of the smaller text is in the other, from 0 to 1."""
        if self.is_short == other.is_short:
            bound = min(self.compared_bound, other.compared_bound)
            shared = len(self.compared & other.compared)
        else:
            short, long = (self, other) if self.is_short else (other, self)
            bound = min(short.bound, long.bound)
            shared = sum(map(long.holds, short.hashes))
        fewest = min(self.count_up_to(bound), other.count_up_to(bound))
        if fewest < _FEWEST:
            # A share of so few says nothing, so a short note counts only if all of it is there.
            return 1.0 if 0 < fewest == shared else 0.0
        return shared / fewest

    def estimate_runs(self) -> int:
        """Return about how many different runs of words the text has."""
        return len(self.hashes) * _SPACE // self.bound

    def count_up_to(self, bound: int) -> int:
        """Return how many of the hashes are no greater than a value."""
        return bisect_right(self.hashes, bound)

    def holds(self, value: int) -> bool:
        """Return whether the sketch has this hash."""
        count = self.count_up_to(value)
        return count > 0 and self.hashes[count - 1] == value


def _unpack(packed: bytes) -> tuple[int, ...]:
    return struct.unpack(f">{len(packed) // 8}Q", packed)


def _find_bound(hashes: Sequence[int]) -> int:
    """Return the value up to which a sketch has every hash of its text."""
    if len(hashes) == _MOST:
        return hashes[-1]
    # Only a whole sketch has a hash beyond the quarter. One that has none by chance is still
    # complete up to there.
    return _SPACE if hashes and hashes[-1] >= _QUARTER else _QUARTER


class PageSamples:
    """The sample of each page of a file, to ask how much of a page another file holds."""

    def __init__(self, salt: bytes, pages: Iterable[str]) -> None:
        self._samples = [Sample(sketch(salt, text)) for text in pages]
        self._pages: dict[int, list[int]] = defaultdict(list)
        for page, sample in enumerate(self._samples, start=1):
            for value in sample.compared:
                self._pages[value].append(page)

    def find_shares(self, other: bytes) -> Iterator[tuple[int, float]]:
        """Pages with the share of their sample that is in a sketch, where enough of it is."""
        hashes = _unpack(other)
        shared = Counter(
            page for value in self._pages.keys() & hashes for page in self._pages[value]
        )
        for page, count in shared.items():
            if count >= _FEWEST // 2:
                sample = self._samples[page - 1]
                bound = min(sample.compared_bound, _find_bound(hashes))
                yield page, count / sample.count_up_to(bound)


def page_marks(salt: bytes, reading: Reading) -> tuple[str, ...]:
    """One keyed mark a page over its words, where they stand, and its size.

    A page without words has an empty mark: nothing says that it is unchanged.
    """
    return tuple(
        _page_mark(salt, reading, number) if page.words else ""
        for number, page in enumerate(reading.pages)
    )


def _page_mark(salt: bytes, reading: Reading, number: int) -> str:
    page = reading.pages[number]
    seen = hashlib.blake2b(key=hashlib.sha256(b"page\0" + salt).digest(), digest_size=16)
    seen.update(f"{page.width:.0f} {page.height:.0f}".encode())
    for word in page.words:
        place = f"\0{word.x0:.0f} {word.y0:.0f} {reading.text[word.start : word.end]}"
        seen.update(place.encode())
    return seen.hexdigest()


# --- comparing ----------------------------------------------------------------------------------
class Seen(StrEnum):
    """How a value that was taken out of one file stands in the other."""

    KEPT = "kept"
    UNDECIDED = "undecided"
    UNDETECTED = "undetected"


@dataclass(frozen=True, slots=True)
class Compared:
    """A file to compare: its text and what is proposed and decided in it."""

    text: str
    proposals: Sequence[Proposal]
    left_out: tuple[tuple[int, int], ...] = ()
    """The places that no copy shows, whatever is decided in them."""


@dataclass(frozen=True, slots=True)
class Visible:
    """A place where something stands open; ``proposal`` is what took it out of the other file.

    ``twins`` are all that took it out there in the same surroundings.
    """

    start: int
    end: int
    seen: Seen
    proposal: Proposal
    twins: tuple[Proposal, ...] = ()


def visible_elsewhere(taken: Compared, other: Compared, *, every: bool = False) -> list[Visible]:
    """What was taken out of ``taken`` and can be read in ``other``, in order.

    One place of each value, or ``every`` one.
    """
    mine, theirs = _Searched(taken), _Searched(other)
    found: dict[tuple[int, int], Visible] = {}
    for proposals in _values(taken).values():
        value = taken.text[proposals[0].start : proposals[0].end]
        hidden = [_around(taken.text, one.start, one.end) for one in proposals]
        open_here = {_around(taken.text, *place) for place in mine.visible(value)}
        for start, end in theirs.visible(value):
            here, seen = _around(other.text, start, end), _seen(start, end, other.proposals)
            if here in open_here or not _counts(proposals, seen, here, hidden):
                continue
            if seen is Seen.UNDETECTED and value[0].isupper() > other.text[start].isupper():
                continue  # a word that is also a name, in small letters
            twins = (p for p, there in zip(proposals, hidden, strict=True) if _meets(here, there))
            found.setdefault((start, end), Visible(start, end, seen, proposals[0], tuple(twins)))
            if not every:
                break
    return [found[place] for place in sorted(found)]


def _values(taken: Compared) -> dict[str, list[Proposal]]:
    """The proposals taken out, by value; values too short to mean anything are left aside."""
    found: dict[str, list[Proposal]] = {}
    for proposal in taken.proposals:
        if proposal.state is not ProposalState.ACCEPTED:
            continue
        value = taken.text[proposal.start : proposal.end]
        if sum(map(str.isalnum, value)) >= _SHORTEST:
            found.setdefault(proposal.fingerprint, []).append(proposal)
    return found


def _counts(
    mentions: Sequence[Proposal],
    seen: Seen,
    here: tuple[str, str],
    hidden: Sequence[tuple[str, str]],
) -> bool:
    """Whether a place stands for the same thing: a name mostly, else in equal surroundings."""
    hard = any(Category(one.category) not in _SOFT for one in mentions)
    if hard and seen is not Seen.KEPT:
        return True
    return any(_meets(here, there) for there in hidden)


def _meets(here: tuple[str, str], there: tuple[str, str]) -> bool:
    """Whether two places have the same words before them, or after them."""
    return any(a and a == b for a, b in zip(here, there, strict=True))


def _around(text: str, start: int, end: int) -> tuple[str, str]:
    """The two words before and after a place."""
    before = split_words(text[max(0, start - 60) : start])[-_AROUND:]
    after = split_words(text[end : end + 60])[:_AROUND]
    if len(before) < _AROUND and len(after) < _AROUND and (before or after):
        # In a note of a few words, the rest of the note is all the surroundings that there are.
        return " ".join([*before, "|", *after]), ""
    return (
        " ".join(before) if len(before) == _AROUND else "",
        " ".join(after) if len(after) == _AROUND else "",
    )


def _seen(start: int, end: int, proposals: Sequence[Proposal]) -> Seen:
    states = {p.state for p in proposals if p.start < end and start < p.end}
    if ProposalState.OPEN in states:
        return Seen.UNDECIDED
    return Seen.KEPT if ProposalState.REJECTED in states else Seen.UNDETECTED


class _Searched:
    """A file made ready to be searched for many values, whatever their case and white space."""

    def __init__(self, file: Compared) -> None:
        text = file.text
        taken_out = [(p.start, p.end) for p in file.proposals if p.state is ProposalState.ACCEPTED]
        self._hidden = Covered([*taken_out, *file.left_out])
        self._offsets: list[int] = []
        for found in _UNTIL_SPARE_SPACE.finditer(text):
            self._offsets += range(*found.span(1))
        folded = {ord(one): low for one in set(text) if len(low := one.lower()) == 1}
        self._text = _SPACES.sub(" ", text).translate(folded)

    def visible(self, value: str) -> Iterator[tuple[int, int]]:
        """Where a value stands as whole words and is not taken out, in offsets of the text."""
        return (place for place in self._places(value) if not self._hidden.touches(*place))

    def _places(self, value: str) -> Iterator[tuple[int, int]]:
        wanted = " ".join("".join(c if len(c.lower()) > 1 else c.lower() for c in value).split())
        at = self._text.find(wanted) if wanted else -1
        while at >= 0:
            end = at + len(wanted)
            if not (self._joined(at) or self._joined(end)):
                yield self._offsets[at], self._offsets[end - 1] + 1
            at = self._text.find(wanted, at + 1)

    def _joined(self, at: int) -> bool:
        """Whether a word goes on across this place."""
        if not 0 < at < len(self._text):
            return False
        return self._text[at - 1].isalnum() and self._text[at].isalnum()
