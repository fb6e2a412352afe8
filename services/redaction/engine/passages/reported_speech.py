"""Sentences that report what a child, a neighbour or another relative said.

A verb of speech counts when somebody who is no professional, and not the recipient, stands before
it in its sentence or after it with "by"; "he" and "she" are whoever was last named in the
paragraph. So does an attribution without a verb: "according to", "call from", "his drawing".
In agencies' records people choose each passage; this serves own papers and subject access.
This helps a person to look: other wording is not found.
"""

import re
from bisect import bisect_left
from collections.abc import Sequence

from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.common_words import COMMON_WORDS
from services.redaction.detectors.word_lists.kin_words import KIN_WORDS
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Proposal
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.file_sentences import split_paragraph
from services.redaction.domain.spans import Category

Range = tuple[int, int]

SPEECH = re.compile(rf"(?i)\b{cues.any_of(cues.SPEECH)}\b(?P<by>(?:\s+\S+){{0,3}}?\s+by\b)?")
_SPEAKS = re.compile(rf"(?:\s+\w+)?\s+{cues.any_of(cues.SPEECH)}\b")
_ACCOUNT = rf"{cues.any_of(cues.ACCOUNTS)}s?"
ATTRIBUTED = re.compile(
    rf"(?i)\b(?P<after>according\s+to|{_ACCOUNT}\s+(?:\w+ed\s+)?(?:from|by))\b"
    rf"|(?:\b(?P<pronoun>his|her|their)|['\u2019]s)\s+(?:own\s+)?{cues.any_of(cues.OWN_ACCOUNTS)}s?\b"
)
# A verb with a thing as its object, or one that gives a name: "answered the door", "a dog called".
_NO_SPEECH = re.compile(r"(?i)(?:answered|added)\s+(?:the|an?)\s+\w+\s*(?:[.,;]|and\b|to\b|$)")
_NAMING = re.compile(r"(?i)\b(?:is|was|an?(?:\s+[\w-]+){1,3})\s+called\Z")
SOMEBODY = re.compile(rf"(?i)\b({cues.any_of(cues.RELATIONS | KIN_WORDS)})s?\b")
_PRONOUN = re.compile(r"(?i)\b(?:he|she|they)\b")
_AGENT = 30  # characters after "by" in which whoever spoke stands
_PROFESSIONAL = "professional"


def reported(
    reading: Reading, proposals: Sequence[Proposal], register: Register
) -> dict[Range, frozenset[str]]:
    """Each such sentence with who may have spoken: register labels, "" for anybody else."""
    text, people = reading.text, _people(reading.text, proposals, register)
    starts = [start for start, _ in people]

    def between(first: int, last: int) -> list[str | None]:
        return [who for _, who in people[bisect_left(starts, first) : bisect_left(starts, last)]]

    found = {}
    signs = (SPEECH, ATTRIBUTED)
    for block in (b for b in reading.blocks if any(c.search(text, b.start, b.end) for c in signs)):
        for start, end in split_paragraph(reading, block.start, block.end):
            speakers: list[str | None] = []
            for verb in SPEECH.finditer(text, start, end):
                naming = _NAMING.search(text, start, verb.end())
                if _NO_SPEECH.match(text, verb.start(), end) or (
                    naming and not between(*naming.span())
                ):
                    continue
                before = between(start, verb.start())
                if not before and _PRONOUN.search(text, start, verb.start()):
                    before = between(block.start, start)[-2:]
                elif not before:  # "...", said Mother; it was reported that a neighbour ...
                    before = between(verb.end(), end)[:1]
                agent = between(verb.end(), min(end, verb.end() + _AGENT)) if verb["by"] else []
                speakers += before + agent
            for cue in ATTRIBUTED.finditer(text, start, end):
                since = block.start if cue["pronoun"] else max(start, cue.start() - _AGENT)
                after = between(cue.end(), min(end, cue.end() + _AGENT))[:1]
                speakers += after if cue["after"] else between(since, cue.start())[-2:]
            if lay := frozenset(who for who in speakers if who is not None):
                found[start, end] = lay
    return found


def _people(
    text: str, proposals: Sequence[Proposal], register: Register
) -> list[tuple[int, str | None]]:
    """Where people are mentioned, in order, each with their label; None for a professional."""
    entries = {entry.label: entry for entry in register.entries}
    found: dict[int, str | None] = {}
    for word in SOMEBODY.finditer(text):
        found[word.start()] = word[0] if word[0] in entries else ""  # "her mother" is not Mother
    for one in proposals:
        entry = entries.get(one.entry)
        if one.category == Category.STAFF:
            found[one.start] = None
        elif one.category == Category.PERSON and not _is_stray_word(text, one):
            found[one.start] = None if entry and entry.role == _PROFESSIONAL else one.entry
    return sorted(found.items())


def _is_stray_word(text: str, mark: Proposal) -> bool:
    """Whether a supposed name is an ordinary lower-case word with no verb of speech close after."""
    guessed = not mark.entry and mark.detector != "register"
    ordinary = guessed and COMMON_WORDS.issuperset(text[mark.start : mark.end].split())
    return ordinary and not _SPEAKS.match(text, mark.end)
