"""The sections of a rapid review: ours, or those of a partnership's own file."""

import re
import tomllib
from dataclasses import dataclass

from shared.domain.errors import Invalid

SAFETY = "safety"
"""Stands first, with the actions."""
EQUALITY = "equality"
"""Is left empty only with a reason."""

_KEY = re.compile(r"[a-z][a-z0-9-]{0,39}")


@dataclass(frozen=True, slots=True)
class Section:
    """One heading. Text is kept by ``key``, so a heading can be put in other words."""

    key: str
    heading: str
    hint: str = ""


SECTIONS = (
    Section(
        SAFETY,
        "Immediate safety",
        "Is every child safe now, including brothers, sisters and other children? Say what was "
        "done at once, and any learning that cannot wait.",
    ),
    Section(
        "child",
        "The child",
        "Age, sex and gender, ethnicity, disability, religion, first language and legal status.",
    ),
    Section(
        "family",
        "The family",
        "Who lives with the child and who else matters to them. Include fathers and other men in "
        "the household. A genogram can be added as another document.",
    ),
    Section("incident", "What happened", "The incident, and how the child is now."),
    Section(
        "agencies",
        "Agencies and their involvement",
        "Who was asked, who answered and who held nothing. How was each involved, and when?",
    ),
    Section(
        "practice",
        "Key practice episodes",
        "The moments at which practice made, or could have made, a difference. Ask why things "
        "happened, not who is to blame.",
    ),
    Section(
        "voice",
        "The child's voice and daily life",
        "What was life like for the child? What did they say or show, and who heard it?",
    ),
    Section(
        EQUALITY,
        "Equality and diversity",
        "How did race, racism, culture, disability, sex, poverty or other inequalities shape the "
        "family's life and the help that they got?",
    ),
    Section("strengths", "What worked well", "Good practice that others can learn from."),
    Section(
        "learning",
        "Learning and actions",
        "What must improve? Give each action an owner and a date.",
    ),
    Section(
        "parallel",
        "Parallel processes",
        "For example a police investigation, an inquest, care proceedings, a child death review "
        "or a patient safety investigation.",
    ),
    Section(
        "family-views",
        "Involving the family",
        "Does the family know of this review? What have they said?",
    ),
    Section("scrutiny", "Independent scrutiny", "What the independent scrutineer says, if asked."),
)


def read_sections(untrusted: bytes) -> tuple[Section, ...]:
    """The sections of a TOML file, safety first; raises Invalid ``setting-invalid``."""
    try:
        tables = tomllib.loads(untrusted.decode("utf-8-sig"))["section"]
        found = [Section(**table) for table in tables]
    except tomllib.TOMLDecodeError as error:
        raise _wrong(f"is not TOML: {error}") from error
    except (ValueError, KeyError, TypeError) as error:
        raise _wrong("must be TOML in UTF-8: [[section]] with key, heading and hint") from error
    for number, one in enumerate(found, start=1):
        words = all(isinstance(value, str) for value in (one.key, one.heading, one.hint))
        if not (words and _KEY.fullmatch(one.key) and one.heading.strip()):
            raise _wrong(f"needs a heading and a key of small letters in section {number}")
    keys = {one.key for one in found}
    if len(keys) < len(found):
        raise _wrong("has a key twice")
    if not keys >= {SAFETY, EQUALITY}:
        raise _wrong(f"must have the keys {SAFETY} and {EQUALITY}")
    return tuple(sorted(found, key=lambda one: one.key != SAFETY))


def _wrong(what: str) -> Invalid:
    return Invalid("setting-invalid", f"The file of the rapid review's sections {what}.")
