"""Names in small letters that only a relation or a post before them shows.

"my mum ronke wont mind", "told sw precious", "pc grant on scene": the word may be in no list of names,
or be a word besides. It is a name where somebody like that is named and what follows is no noun.
"""
# ruff: noqa: E501 - running lists

import re
from collections.abc import Iterator

from services.redaction.detectors.entities.runs import LINKING, NAME
from services.redaction.detectors.scoring.chat_style import unkempt
from services.redaction.detectors.scoring.context import judge
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.text.keyword_index import standing, watch
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import FORENAMES, WORD_NAMES
from services.redaction.detectors.word_lists.word_uses import DEEDS, DONE
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span

_KIN = cues.KIN | cues.CHAT_KIN | words("mate neighbour")
_STAFF = words("sw ssw hv fsw pc dc sgt dr cpn midwife teacher keyworker paramedic nurse")
_RANKS = frozenset(("pc", "dc", "sgt", "dr"))
watch("smallkin", {f"{word} ": word for word in _KIN | _STAFF})
watch("smallsaid", {f" {verb}": verb for verb in sorted(cues.SPEAKS | {"reckons"})})
_SAYER = re.compile(r"(?<![\w@'-])([a-z]{3,})$")
_SAID = 0.42
_WORD_NAMES = (FORENAMES | WORD_NAMES) - LINKING
_OWN = re.compile(r"(?<![a-z])(?:my|his|her|their|our|ur|your|the|me|ya) $")
_NAMED = re.compile(r"([a-z]{3,})(?:'s)?(?![\w@'-])")
_THEN = re.compile(r" ([a-z']+)")
_ENDS = re.compile(r" ?(?:[.,;:!?)\n&+]|$)")
_ACTS = cues.SPEAKS | words(
    """was is has had did does came comes went goes rings lives lived called arrived wants wanted
    got gets woke wont won't doesnt didnt isnt wasnt hasnt cant can't will would can might
    should could hates likes loves reckons thinks knows knew keeps kept took takes picked
    dropped hit attended attending attd desp on off and"""
)
_PLACED = words("in from at with who whos and n round over down up")
_NO_NAMES = words(
    "will can may must might wont cant does have only just also even then that this what when with"
)
_SHORTENED = ("nt", "ts", "dn", "in", "ed", "ing", "ly")


def small_kin(text: str) -> Iterator[Span]:
    """People named in small letters after what they are to somebody."""
    low = lowered(text)
    for start, end, cue in standing("smallkin", low):
        if not text[end : end + 1].islower() or low[start - 1 : start].isalnum():
            continue
        named = _NAMED.match(text, end)
        if named and _is_name(text, start, named, cue):
            category = Category.STAFF if cue in _STAFF else Category.PERSON
            reason = Reason.STAFF if cue in _STAFF else Reason.THIRD_PARTY
            first = start if cue in _RANKS else named.start(1)
            yield Span(first, named.end(1), category, "Person", reason, NAME, 0.42)


def small_said(text: str) -> Iterator[Span]:
    """Names that are words, in messages without capitals, where somebody says something."""
    for start, end, _ in standing("smallsaid", lowered(text)):
        said = _SAYER.search(text, max(0, start - 14), start)
        word = said.group(1) if said else ""
        if not said or text[end : end + 1].isalpha() or word not in _WORD_NAMES:
            continue
        if judge(text, *said.span(1), word, _SAID, wordy=True) and unkempt(text, said.start(1)):
            yield Span(*said.span(1), Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, _SAID)


def _is_name(text: str, start: int, named: re.Match[str], cue: str) -> bool:
    word = named.group(1)
    if word in _NO_NAMES or word in _KIN or word in _STAFF:
        return False
    then = _THEN.match(text, named.end())
    acts = then is not None and (then.group(1) in _ACTS or then.group(1)[3:].endswith("ed"))
    ends = _ENDS.match(text, named.end()) is not None
    if ordinary(word):
        known = word in GIVEN_NAMES or (cue in _STAFF and word in WORD_NAMES and len(word) > 3)  # noqa: PLR2004
        deed = word in DEEDS or word in DONE
        return known and (acts or (ends and (not deed or cue in _STAFF)))
    owned = _OWN.search(text, max(0, start - 6), start) is not None
    placed = then is not None and then.group(1) in _PLACED
    return (acts or placed) and owned and len(word) > 3 and not word.endswith(_SHORTENED)  # noqa: PLR2004
