"""What a model says of each word of a text. It is asked once for each distinct passage of a case.

Plain sentences are left out. The model sees only the numbers of tokens, and what is remembered of a
passage holds none of them.
"""

from __future__ import annotations

import hashlib
import re
import threading
from array import array
from collections import OrderedDict
from collections.abc import Callable, Iterator, Sequence
from itertools import accumulate

from services.redaction.detectors.ner.scores import Score, Scores
from services.redaction.detectors.ner.sentences import is_plain_sentence
from services.redaction.detectors.text.layout import evened, unwrapped
from services.redaction.ner.recall import Answer as Answer  # noqa: PLC0414
from services.redaction.ner.recall import get_recall
from services.redaction.ner.wordpiece import WORD, Vocabulary

Ask = Callable[[Sequence[Sequence[int]]], Sequence[Answer]]
"""Runs the model on sequences of tokens."""

_LINE = re.compile(r"[^\n]*[^\W\d_]{2}[^\n]*|[^\n]+()")
_STOPS = frozenset(".!?\t")
_ENOUGH, _MOST = 64, 256  # tokens at which a passage ends with its sentence, and a sentence ends
_AT_ONCE = 32  # passages
_REMEMBERED = 200_000  # passages: those of some 10,000 pages

_Word = tuple[int, int, tuple[int, ...]]


class Scorer:
    """Scores texts with the model whose checksum is ``model``; safe to share between threads."""

    def __init__(self, vocabulary: Vocabulary, ask: Ask, model: str = "") -> None:
        self._vocabulary, self._ask, self._model = vocabulary, ask, model
        self._known: OrderedDict[bytes, Answer] = OrderedDict()
        self._lock = threading.Lock()

    def __call__(self, text: str, case: str) -> Scores:
        """The scorer as the detectors' ``Model``."""
        return Scores(self.score_words(text, case), self._vocabulary.is_known)

    def score_words(self, text: str, case: str = "") -> list[Score]:
        """The words that may be names, in order; raises what ``ask`` raises."""
        scores: list[Score] = []
        batch: list[list[_Word]] = []
        for passage in self._list_passages(text):
            batch.append(passage)
            if len(batch) == _AT_ONCE:
                scores += self._score_passages(batch, case)
                batch = []
        return [*scores, *self._score_passages(batch, case)]

    def _list_passages(self, text: str) -> Iterator[list[_Word]]:
        flowing = unwrapped(evened(text))
        for line in _LINE.finditer(flowing):
            passage: list[_Word] = []
            for sentence in self._list_sentences(flowing, line) if line[1] is None else ():
                written = (flowing[start:end] for start, end, _ in sentence)
                plain = is_plain_sentence([word for word in written if word[0].isalpha()])
                passage += () if plain else sentence
                if passage and (plain or sum(len(one[2]) for one in passage) >= _ENOUGH):
                    yield passage
                    passage = []
            if passage:
                yield passage

    def _list_sentences(self, text: str, line: re.Match[str]) -> Iterator[list[_Word]]:
        words: list[_Word] = []
        size = 0
        for found in WORD.finditer(text, *line.span()):
            words.append((*found.span(), self._vocabulary.split(found)))
            size += len(words[-1][2])
            stops = found[0][0] in _STOPS and len(words) > 1 and not _is_short(words[-2])
            if stops or size >= _MOST:
                yield words
                words, size = [], 0
        if words:
            yield words

    def _score_passages(self, passages: Sequence[list[_Word]], case: str) -> Iterator[Score]:
        ends = self._vocabulary.opening, self._vocabulary.closing
        tokens = [[ends[0], *(at for *_, its in one for at in its), ends[1]] for one in passages]
        keys = [
            hashlib.blake2b(
                f"{case}\0".encode() + array("i", one).tobytes(), digest_size=16
            ).digest()
            for one in tokens
        ]
        with self._lock:
            answers = {key: self._known[key] for key in keys if key in self._known}
        recall = get_recall()
        if lacking := set(keys) - answers.keys():
            stored = recall.find(self._model)
            answers |= {key: stored[key] for key in lacking & stored.keys()}
        new = {key: one for key, one in zip(keys, tokens, strict=True) if key not in answers}
        answers |= zip(new, self._ask(list(new.values())) if new else (), strict=True)
        recall.model = self._model
        recall.used |= answers
        with self._lock:
            for key, answer in answers.items():
                self._known[key] = answer
                self._known.move_to_end(key)
            while len(self._known) > _REMEMBERED:
                self._known.popitem(last=False)
        for words, key in zip(passages, keys, strict=True):
            firsts = accumulate((len(its) for *_, its in words), initial=1)
            by_token = dict(zip(firsts, words, strict=False))  # a word is judged by its first token
            yield from (
                Score(*by_token[at][:2], *said) for at, *said in answers[key] if at in by_token
            )


def _is_short(word: _Word) -> bool:
    """Whether a full stop after it may be that of "Mrs." or of an initial."""
    return word[1] - word[0] <= len("Mrs")
