"""The forms in which a registered name is written, and the sentences around it."""

import re
from collections.abc import Callable

from services.redaction.domain.register.entries import Entry, EntryKind, Register
from tests.builders.detectors.detecting import detect

AROUND = [
    "It was noted that {} came home.", "{} was seen at home.", "Seen: {}", "We met {}, who wept.",
    "({})", "On 3 March {} rang the duty desk.", "spoke to {} today", "\t{}\t", "the file on {} is here",
    "Re: {}\n", "she said {} had left", "'{}' is on the list", "Notes / {} / open", "- {}\n- other",
]  # fmt: skip


def words(name: str) -> tuple[str, str]:
    """The first word and the whole surname, particles with it."""
    first, *rest = name.split()
    cut = len(rest) - 1
    while cut > 0 and rest[cut - 1] in {
        "van",
        "der",
        "von",
        "ap",
        "bint",
        "binti",
        "El",
        "Ní",
        "ferch",
        "Mac",
        "an",
        "de",
        "la",
    }:
        cut -= 1
    return first, " ".join(rest[cut:])


def first_last(shape: str) -> Callable[[str], str]:
    """A form built from the first name and the surname."""
    return lambda name: shape.format(*words(name), words(name)[0][0])


def plain(name: str) -> str:
    """First name and surname in bare small letters, as an address is made of them."""
    folded = "".join(c for c in _unaccented(name.lower()) if c.isalpha() or c in " -'")
    first, last = words(folded)
    return f"{first} {re.sub(r'[^a-z]', '', last)}"


def _unaccented(text: str) -> str:
    from shared.text.folding import fold

    return fold(text).text


def made(shape: str) -> Callable[[str], str]:
    """A handle, address or file name made from a name."""
    return lambda name: shape.format(*plain(name).split(), plain(name)[0])


def inside(mark: str) -> Callable[[str], str]:
    """A mark within the longest word of the name."""

    def form(name: str) -> str:
        longest = max(re.split(r"[ \-']", name), key=len)
        middle = len(longest) // 2
        return name.replace(longest, longest[:middle] + mark + longest[middle:], 1)

    return form


def _misread(name: str) -> str:
    """What a scanner makes of the longest word."""
    longest = max(re.split(r"[ \-']", name), key=len)
    for seen, read in (
        ("m", "rn"),
        ("w", "vv"),
        ("d", "cl"),
        ("l", "1"),
        ("o", "0"),
        ("s", "5"),
        ("i", "l"),
    ):
        if seen in longest and len(longest) > 2:
            return name.replace(longest, longest.replace(seen, read, 1), 1)
    return name


def figured(part: int, *, alone: bool = False) -> Callable[[str], str]:
    """The first name or the surname with a letter read as the figure it looks like."""

    def form(name: str) -> str:
        both = list(words(_unaccented(name)))
        for letter, figure in zip("obslgzeOBSITGZ", "08519230851762", strict=True):
            head, gap, last = both[part].rpartition(" ")
            if letter in last and len(last) > 2:
                both[part] = head + gap + last.replace(letter, figure, 1)
                break
        return f"Mr {both[1]}" if alone else " ".join(both)

    return form


def turned(part: int) -> Callable[[str], str]:
    """The first name or the surname with two letters turned, whatever its length."""

    def form(name: str) -> str:
        both = list(words(_unaccented(name)))
        word = both[part]
        if len(word) > 2 and " " not in word:
            both[part] = word[0] + word[2] + word[1] + word[3:]
        return " ".join(both)

    return form


def _edited(name: str, at: int, how: str) -> str:
    """One slip in the longest word, when that is long enough to be recognised after it."""
    longest = max(re.split(r"[ \-']", name), key=len)
    if len(longest) < 6:
        return name
    place = at % len(longest)
    letter = "x"
    slip = {
        "insert": longest[:place] + letter + longest[place:], "drop": longest[:place] + longest[place + 1 :],
        "swap": longest[:place] + longest[place + 1] + longest[place] + longest[place + 2 :],
        "change": longest[:place] + letter + longest[place + 1 :],
    }[how]  # fmt: skip
    return name.replace(longest, slip, 1)


FORMS: dict[str, Callable[[str], str]] = {
    "whole": str, "capitals": str.upper, "small": str.lower,
    "first and last": first_last("{0} {1}"), "turned": first_last("{1}, {0}"),
    "turned, shouted": lambda n: f"{words(n)[1].upper()}, {words(n)[0]}",
    "surname first": first_last("{1} {0}"), "title": first_last("Mr {1}"),
    "title and initial": first_last("Ms {2} {1}"), "title with stop": first_last("Mrs. {1}"),
    "initial": first_last("{2}. {1}"), "bare initial": first_last("{2} {1}"),
    "surname, initial": first_last("{1}, {2}."), "possessive": first_last("{0} {1}'s"),
    "curly possessive": first_last("{0} {1}’s"), "plural": first_last("the {1}s"),
    "no-break": lambda n: n.replace(" ", "\u00a0"), "two spaces": lambda n: n.replace(" ", "  "),
    "broken between": lambda n: n.replace(" ", "\n", 1), "next cell": lambda n: n.replace(" ", "\t", 1),
    "zero width": inside("\u200b"), "soft hyphen": inside("\u00ad"), "joiner": inside("\u2060"),
    "broken word": inside("-\n"), "broken in two": inside("\n"), "kept hyphen": inside("-"),
    "other hyphen": lambda n: n.replace("-", "\u2011"), "long hyphen": lambda n: n.replace("-", "–"),
    "apostrophe": lambda n: n.replace("'", "ʼ"), "no accents": _unaccented,
    "joined": made("{0}{1}"), "dotted": made("{0}.{1}"), "underscored": made("{0}_{1}"),
    "slug": made("/files/{0}-{1}/view"), "file": made("{1}_{0}_report.pdf"),
    "handle": made("@{2}{1}99"), "address": made("{0}.{1}@example.org"),
    "short address": made("{2}.{1}@example.org"), "turned handle": made("{1}_{2}"),
    "misread": lambda n: _misread(_unaccented(n)), "number put on": made("{0}{1}2019"),
    "initial last": first_last("{0} {1[0]}."), "surname, title": first_last("{1}, Mr {0}"),
    "couple": first_last("Mr and Mrs {1}"), "family": first_last("the {1} family"),
    "in a path": made("C:/cases/{1}/{0}/"), "camel": lambda n: "".join(w.title() for w in plain(n).split()),
    "one over": lambda n: _edited(n, 1, "insert"), "one short": lambda n: _edited(n, 1, "drop"),
    "swapped": lambda n: _edited(n, 1, "swap"), "other letter": lambda n: _edited(n, 1, "change"),
    "late slip": lambda n: _edited(n, -2, "change"), "late drop": lambda n: _edited(n, -2, "drop"),
    "title on the line above": first_last("Dr\n{1}"), "small title": lambda n: f"mrs {words(n)[1].lower()}",
    "first name in figures": figured(0), "surname in figures": figured(1),
    "titled in figures": figured(1, alone=True), "first name turned": turned(0), "surname turned": turned(1),
    "photograph": made("{0}{1}-body-map.pdf"), "broken file name": made("{0}-{1}-\nbody-map.pdf"),
    "initial in a file name": made("{2}.{1}_photo2.jpg"), "initial after, in a file name": made("{1}{2}_scan.pdf"),
    "spread": lambda n: " ".join(words(n)[0]) if len(words(n)[0]) > 3 else n,
}  # fmt: skip


LEFT_OVER = re.compile(
    r"\b(?:mr|mrs|ms|dr|the|and|family|cases|files|view|report|pdf|example|org|body|map|photo2|scan|jpg)\b|\b[a-z]\b|99|2019|'?s\b",
    re.IGNORECASE,
)


def register(name: str) -> Register:
    """A case of one person."""
    return Register("K", (Entry("Child A", EntryKind.PERSON, "child", (name,)),))


def uncovered(around: str, form: str, name: str) -> str:
    """What of the form, placed in its surroundings, stays readable."""
    text, start = around.format(form), around.index("{}")
    hidden = {i for s in detect(text, register(name)) for i in range(s.start, s.end)}
    shown = "".join(
        c if i not in hidden else " " for i, c in enumerate(text[start : start + len(form)], start)
    )
    return LEFT_OVER.sub("", re.sub(r"[^\w]+|_", " ", _unaccented(shown).lower())).strip()
