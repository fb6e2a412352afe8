"""What a model says of each word of a text. It is asked once for each distinct passage of a case.

Plain sentences are left out. The model sees only the numbers of tokens, and what is remembered of a
passage holds none of them.
"""

import hashlib
import re
import threading
from array import array
from collections import OrderedDict
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import accumulate
from statistics import fmean

from services.redaction.detectors.ner.scores import LEAST, Likelihood, Score, Scores
from services.redaction.detectors.ner.sentences import is_plain_sentence
from services.redaction.detectors.text.layout import evened, unwrapped
from services.redaction.ner.head import Head
from services.redaction.ner.judge import Judge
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

_SURELY_NO_NAME = -5.0
"""The judge's log-odds under which a word is not remembered, and its score is 0."""

_Word = tuple[int, int, tuple[int, ...]]
"""A word's range and its tokens."""
_ReadWord = tuple[int, int, Sequence[float]]
"""A word's range and the numbers of its row in an answer, if it has one."""


class Scorer:
    """Scores texts with the model whose checksum is ``model``; safe to share between threads."""

    def __init__(
        self,
        vocabulary: Vocabulary,
        ask: Ask,
        model: str = "",
        judge: Judge | None = None,
        head: Head | None = None,
    ) -> None:
        self._vocabulary, self._ask, self._model = vocabulary, ask, model
        self._judge = judge
        if judge:
            # Stored answers hold what the judge said, so they are of no use with other weights.
            self._model = hashlib.sha256(f"{model} {judge.sha256}".encode()).hexdigest()
        self._whole_model = self._model
        if head:
            # The head's answers differ a little from the whole model's, so they are stored apart.
            self._model = hashlib.sha256(f"{self._model} {head.sha256}".encode()).hexdigest()
        self._known: OrderedDict[bytes, Answer] = OrderedDict()
        self._lock = threading.Lock()

    def __call__(self, text: str, case: str) -> Scores:
        """The scorer as the detectors' ``Model``."""
        scores, likelihoods = [], []
        for start, end, row in self._read_words(text, case):
            if sum(row[:4]) >= LEAST:
                scores.append(Score(start, end, *row[:4]))
            if self._judge and text[start].isalpha():
                score = self._judge.score(row[4], text, start, end) if row else 0.0
                likelihoods.append(Likelihood(start, end, score))
        return Scores(scores, self._vocabulary.is_known, likelihoods)

    def score_words(self, text: str, case: str = "") -> list[Score]:
        """The words that may be names, in order; raises what ``ask`` raises."""
        return list(self(text, case).all)

    def _read_words(self, text: str, case: str) -> Iterator[_ReadWord]:
        batch: list[list[_Word]] = []
        for passage in self._list_passages(text):
            batch.append(passage)
            if len(batch) == _AT_ONCE:
                yield from self._read_passages(batch, case)
                batch = []
        yield from self._read_passages(batch, case)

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

    def _list_tokens(self, passage: Sequence[_Word]) -> list[int]:
        inner = (token for _, _, tokens in passage for token in tokens)
        return [self._vocabulary.opening, *inner, self._vocabulary.closing]

    def _read_passages(self, passages: Sequence[list[_Word]], case: str) -> Iterator[_ReadWord]:
        keys = [_derive_key(case, self._list_tokens(passage)) for passage in passages]
        by_key = dict(zip(keys, passages, strict=True))
        answers = self._find_whole_models_answers(keys)
        answers |= self._find_answers({key: by_key[key] for key in keys if key not in answers})
        for passage, key in zip(passages, keys, strict=True):
            rows = {row[0]: row[1:] for row in answers[key]}
            for (start, end, _), first in zip(passage, _list_first_tokens(passage), strict=False):
                yield start, end, rows.get(first, ())

    def _find_whole_models_answers(self, keys: Sequence[bytes]) -> dict[bytes, Answer]:
        """Return what the whole model said of these passages, if it read this file before the head.

        People decided on those answers. With the head's, the next change to the register could
        propose other words in an approved document, and close its copies. They stay this file's
        alone: they are not remembered, and not stored again as the head's.
        """
        if self._whole_model == self._model or not keys:
            return {}
        stored = get_recall().find_own(self._whole_model)
        return {key: stored[key] for key in keys if key in stored}

    def _find_answers(self, passages: Mapping[bytes, list[_Word]]) -> dict[bytes, Answer]:
        """Return each passage's answer: from memory, from the stored ones, or from the model."""
        with self._lock:
            answers = {key: self._known[key] for key in passages if key in self._known}
        recall = get_recall()
        if lacking := passages.keys() - answers.keys():
            stored = recall.find(self._model)
            answers |= {key: stored[key] for key in lacking & stored.keys()}
        new = [key for key in passages if key not in answers]
        asked = self._ask([self._list_tokens(passages[key]) for key in new]) if new else ()
        for key, answer in zip(new, asked, strict=True):
            answers[key] = _average_by_word(passages[key], answer) if self._judge else answer
        recall.model = self._model
        recall.used |= answers
        with self._lock:
            for key, answer in answers.items():
                self._known[key] = answer
                self._known.move_to_end(key)
            while len(self._known) > _REMEMBERED:
                self._known.popitem(last=False)
        return answers


def _derive_key(case: str, tokens: Sequence[int]) -> bytes:
    content = f"{case}\0".encode() + array("i", tokens).tobytes()
    return hashlib.blake2b(content, digest_size=16).digest()


def _list_first_tokens(passage: Sequence[_Word]) -> Iterator[int]:
    """Yield the place of each word's first token, by which the model names the whole word."""
    return accumulate((len(tokens) for _, _, tokens in passage), initial=1)


def _average_by_word(passage: Sequence[_Word], answer: Answer) -> Answer:
    """Return, of a row for every token, one for each word that may be a name.

    It has the chances of the word's first token, and the mean of the judge's log-odds for all.
    """
    rows: list[tuple[int, *tuple[float, ...]]] = []
    for (_, _, tokens), first in zip(passage, _list_first_tokens(passage), strict=False):
        chances = list(answer[first])[1:-1]
        log_odds = fmean(row[-1] for row in answer[first : first + len(tokens)])
        if sum(chances) >= LEAST or log_odds >= _SURELY_NO_NAME:
            figures = (*chances, round(log_odds, 2))
            rows.append((first, *figures))
    return rows


def _is_short(word: _Word) -> bool:
    """Whether a full stop after it may be that of "Mrs." or of an initial."""
    return word[1] - word[0] <= len("Mrs")
