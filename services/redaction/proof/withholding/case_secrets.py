"""The case's secrets, from any of its documents, as runs of words that an edition must not hold."""

import hashlib
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache

from services.redaction.proof.fold import plain, spaced
from services.redaction.proof.registered.search import View

_PASSAGE_RUN, _FILE_RUN, _LEAST_RUN = 10, 24, 4
_LEAST_LETTERS = 16
_LABEL = re.compile(r"\[[^\[\]]{1,80}\]")
_BY_CHANCE = re.compile(r".{0,2}|\d{1,4}")  # page numbers, and specks that OCR reads as letters
_BETWEEN_BLOCKS = 6  # words: room for a name or a label

Run = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Secrets:
    """``words`` were taken out everywhere; ``passages`` and whole ``files`` were withheld.

    ``names`` occur in the passages, where a copy has labels. ``allowed`` are texts that this
    edition may hold: what a second reader passed, its labels and its notices. ``labels`` are those
    that it may write without brackets.

    ``hashed`` stands for passages whose source was destroyed. Each entry is a key in hexadecimal
    and then, for some blocks of words that follow each other, "<number of words>:<BLAKE2b hash>".
    """

    words: Sequence[str] = ()
    passages: Sequence[str] = ()
    files: Sequence[str] = ()
    names: Sequence[str] = ()
    allowed: Sequence[str] = ()
    labels: Sequence[str] = ()
    hashed: Sequence[str] = ()


class SecretRuns:
    """The runs that give a secret away, prepared for many views."""

    def __init__(self, secrets: Secrets) -> None:
        self._names = frozenset(_split(" ".join(secrets.names)))
        labels = sorted(filter(None, secrets.labels), key=len, reverse=True)
        spelt = "|".join(r"\s+".join(map(re.escape, one.split())) for one in labels)
        self._bare = re.compile(rf"\b(?:{spelt})\b") if labels else None
        self._words = {
            w for w in map(_split, secrets.words) if not _BY_CHANCE.fullmatch("".join(w))
        }
        self._runs: set[Run] = set()
        for texts, length in ((secrets.passages, _PASSAGE_RUN), (secrets.files, _FILE_RUN)):
            for words in map(self._split_without_names, texts):
                if len(words) >= _LEAST_RUN and len("".join(words)) >= _LEAST_LETTERS:
                    self._runs.update(_list_runs(words, [min(length, len(words))]))
        self._word_lengths, self._lengths = set(map(len, self._words)), set(map(len, self._runs))
        for text in secrets.allowed:
            self._words.difference_update(_list_runs(_split(text), self._word_lengths))
            self._runs.difference_update(_list_runs(self._split_without_names(text), self._lengths))
        self._hashed = set(secrets.hashed)
        for text in secrets.allowed:
            self._hashed.difference_update(_find_hashed(self._hashed, text))

    def occur_in(self, view: View) -> bool:
        """Whether the view holds one; a file format's own bytes and keywords are not read."""
        if view.syntax or view.raw:
            return False
        if _find_hashed(self._hashed, view.text):
            return True
        texts = {view.text, self._bare.sub(" ", view.text) if self._bare else view.text}
        return not (
            self._words.isdisjoint(_list_runs(_split(view.text), self._word_lengths))
            and all(
                self._runs.isdisjoint(_list_runs(self._split_without_names(one), self._lengths))
                for one in texts
            )
        )

    def _split_without_names(self, text: str) -> Run:
        return tuple(one for one in _split(_LABEL.sub(" ", text)) if one not in self._names)


def _find_hashed(entries: Collection[str], text: str) -> list[str]:
    """Return the entries whose blocks all occur in a text, in their order and close together."""
    if not entries:
        return []
    words = _split(text)

    @cache
    def index_runs(key: str, length: int) -> dict[str, list[int]]:
        starts = defaultdict(list)
        for start, run in enumerate(_list_runs(words, [length])):
            digest = hashlib.blake2b(" ".join(run).encode(), key=bytes.fromhex(key), digest_size=8)
            starts[digest.hexdigest()].append(start)
        return starts

    found = []
    for entry in entries:
        key, *blocks = entry.split()
        ends: list[int] | None = None
        for block in blocks:
            length, digest = block.split(":")
            starts = index_runs(key, int(length)).get(digest, [])
            if ends is not None:
                starts = [start for start in starts if _follows_any(start, ends)]
            ends = [start + int(length) for start in starts]
        if ends:
            found.append(entry)
    return found


def _follows_any(start: int, ends: Iterable[int]) -> bool:
    return any(0 <= start - end <= _BETWEEN_BLOCKS for end in ends)


def _split(text: str) -> Run:
    return tuple(spaced(plain(text)).split())


def _list_runs(words: Run, lengths: Iterable[int]) -> Iterator[Run]:
    for length in lengths:
        yield from zip(*(words[at:] for at in range(length)), strict=False)
