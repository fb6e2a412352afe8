"""What finds the words that say whom and what a paragraph is about."""

import re

from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.wordlist import WordFile

_TOPICS = WordFile("topics")


def _compile_topic(name: str) -> re.Pattern[str]:
    """What finds the words of one section of ``topics.txt``."""
    words = cues.any_of(_TOPICS.phrases(name)).replace(r"\*", r"\w*").replace(r"\ ", r"\s+")
    return re.compile(rf"(?i)\b{words}\b")


ADULTS, CHILDREN = map(_compile_topic, ("adults", "children"))
GUARDED, CARE = map(_compile_topic, ("guarded", "care"))
