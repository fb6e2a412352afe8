"""Passages that are withheld from chosen recipients, and what their editions write instead.

A passage is a range of one file's text, or the whole document. The same words elsewhere in the
document go with it, since a reply quotes a message and an attachment repeats it. Relatives and the
public read that something was withheld and never why: "an informant" would say who spoke. This
module does no I/O.
"""

import re
from bisect import bisect_left
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import cache, partial
from itertools import accumulate

from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.secret_records import Secret
from shared.domain.copies.audience import ALSO_READ_BY, Audience, AudienceKind

LEFT_OUT = "not-theirs"
"""The reason for what is no secret: a report may still tell it, if its second reader says why."""
REASONS = {
    "third-party": "Third-party information",
    "disclosure": "A child's disclosure",
    "informant": "An informant",
    "privilege": "Legal privilege",
    "proceedings": "Proceedings",
    "harm": "Serious harm",
    "whereabouts": "Somebody's whereabouts",
    "police": "A police matter",
    LEFT_OUT: "Not about them",
}
EVERY_RELATIVE = str(AudienceKind.FAMILY)
"""Among a passage's audiences: all relatives, those who are added later too."""
TO_THE_END = 2**31 - 1
"""The end of a passage that takes the rest of its file, however long that is."""
WITHHELD = "[Withheld]"
_NOT_TOLD_WHY = frozenset((AudienceKind.FAMILY, AudienceKind.PUBLIC))
_REPEATED_FROM = 4  # words: fewer stand elsewhere by chance
_OPENS = re.compile(r"(?:\A|[\n\t]|[.!?][\"'\u201d\u2019]? ) *\Z")
_CLOSES = re.compile(r"[.!?]+[\"'\u201d\u2019]?(?!\S)")
_WORD = re.compile(r"[^\W_]+")


@dataclass(frozen=True, slots=True)
class Passage:
    """What is withheld from ``audiences``: a range of ``item``, or all files if ``whole``.

    ``at_approval``: the second reader withheld it. ``lost``: its words are not in this version as
    they were in the one before, so the whole document is withheld until a person has looked.
    ``secret`` is the id of the passage that a person first chose, if this is another: one carried
    to a new version, or a ``repeat`` that Lockgate found. An ``implied`` repeat is word for word
    in the same document, and cannot be given back alone.

    What is withheld from one relative is withheld from all but those ``shown_to``, who were on the
    case then and were not chosen, and those for whom it was since ``lifted``, each with the
    officer who did. ``shown_to`` is None for a passage of an earlier release, until it is checked.

    A passage holds for the whole case, whichever version it is in, until it has ``ended``. One
    that has ended says only what the copies of its own version leave out.

    ``for_request`` says that one of its audiences had made a subject access request by then.
    """

    id: str
    item: str
    document: str
    case: str
    version: int
    start: int
    end: int
    whole: bool
    audiences: tuple[str, ...]
    reason: str
    withheld_by: str
    withheld_at: datetime
    at_approval: bool = False
    lost: bool = False
    secret: str = ""
    repeat: bool = False
    implied: bool = False
    shown_to: tuple[str, ...] | None = None
    lifted: Mapping[str, str] | None = field(default=None, hash=False)
    ended: bool | None = None
    for_request: bool | None = None

    @property
    def secret_id(self) -> str:
        """The id that it shares with the same passage in other versions, and with its repeats."""
        return self.secret or self.id

    @property
    def takes_file(self) -> bool:
        """Whether it takes all of its file, or of its document."""
        return self.whole or self.end - self.start == TO_THE_END


@dataclass(frozen=True, slots=True)
class LiftedPassage(Passage):
    """One that an officer stopped withholding after it was approved.

    It stays a secret of the case until a second reader lets a copy show it.
    """


def concerns(
    passage: Passage | Secret, audience: Audience, register: Register | None = None
) -> bool:
    """Whether a passage is left out of this audience's copy, or a secret is kept from them.

    A secret still concerns those for whom its passages were lifted: the second reader is asked.
    """
    if isinstance(passage, Passage) and str(audience) in (passage.lifted or ()):
        return False
    added_later = (
        audience.kind is AudienceKind.FAMILY
        and passage.shown_to is not None
        and str(audience) not in passage.shown_to
        and names_relative(passage.audiences)
    )
    return added_later or is_kept_from(passage.audiences, audience, register)


def is_asked_afresh(passage: Passage | Secret) -> bool:
    """Return whether it was merely left out for a relative, which binds no subject access request.

    A requester has a right to her own data, so people decide such a passage anew for her.
    """
    return passage.reason == LEFT_OUT and not passage.for_request


def names_relative(audiences: Iterable[str]) -> bool:
    """Whether any of the audiences is a relative, or every relative."""
    return any(one.partition(":")[0] == EVERY_RELATIVE for one in audiences)


def list_unnamed(audiences: Collection[str], relatives: Iterable[str]) -> tuple[str, ...]:
    """The ``shown_to`` of a passage that is withheld while these relatives are on the case."""
    if EVERY_RELATIVE in audiences or not names_relative(audiences):
        return ()
    return tuple(sorted(set(relatives).difference(audiences)))


def is_kept_from(
    audiences: Iterable[str], reader: Audience, register: Register | None = None
) -> bool:
    """Whether something withheld from ``audiences`` must be left out of the copy for ``reader``.

    It must if one of them can come to read that copy. A relative whom the ``register`` does not
    have stands for every relative: they may be there under another label.
    """
    for kind, _, label in (one.partition(":") for one in audiences):
        anybody = not label or (register is not None and register.entry(label) is None)
        if kind == reader.kind and (anybody or label == reader.label):
            return True
        if kind in ALSO_READ_BY.get(reader.kind, ()):
            return True
    return False


def is_repeated_exactly(words: str, copy: str) -> bool:
    """Whether ``withheld_in`` by itself takes all of ``copy`` for a passage with these words."""
    return len(_WORD.findall(words)) >= _REPEATED_FROM and repeats(words, copy) == [(0, len(copy))]


def withheld_in(
    item: str, passages: Iterable[Passage], audience: Audience, texts: Mapping[str, str]
) -> list[Replacement]:
    """What the passages take from one file: sorted, not overlapping, each with its mark.

    ``texts`` has the text of that file and of every file that a passage was chosen in.
    """
    text, found = texts[item], []
    prepare = cache(partial(_prepare_search, text))
    for passage in passages:
        mark = _mark(passage, audience)
        if passage.whole or (passage.item == item and passage.takes_file):
            return [Replacement(0, TO_THE_END, mark)]
        if passage.item == item:
            found.append(Replacement(passage.start, min(passage.end, len(text)), mark))
        words = texts[passage.item][passage.start : passage.end]
        if not passage.repeat and len(_WORD.findall(words)) >= _REPEATED_FROM:
            found += [Replacement(start, end, mark) for start, end in prepare()(words)]
    return _joined(text, [one for one in found if one.start < one.end])


def add_unchosen(
    text: str, withheld: Sequence[Replacement], unchosen: Sequence[tuple[int, int]]
) -> list[Replacement]:
    """Return what is withheld together with what nobody chose. No mark tells the two apart."""
    if is_everything(withheld) or not unchosen:
        return list(withheld)
    if any(end == TO_THE_END for _, end in unchosen):
        return [Replacement(0, TO_THE_END, WITHHELD)]
    words = [Replacement(start, end, WITHHELD) for start, end in unchosen if end <= len(text)]
    return _joined(text, [*withheld, *words])


def is_everything(withheld: Sequence[Replacement]) -> bool:
    """Whether nothing at all of the file is shown."""
    return bool(withheld) and withheld[0].end == TO_THE_END


def repeats(words: str, text: str) -> list[tuple[int, int]]:
    """Where the words stand in a text, whatever the case and the signs between them."""
    return list(_prepare_search(text)(words))


def _prepare_search(text: str) -> Callable[[str], Iterator[tuple[int, int]]]:
    found = list(_WORD.finditer(text))
    folded = [word[0].casefold() for word in found]
    starts, within = [0, *accumulate(len(word) + 1 for word in folded)], f" {' '.join(folded)} "

    def search(words: str) -> Iterator[tuple[int, int]]:
        wanted = [word.casefold() for word in _WORD.findall(words)]
        sought = f" {' '.join(wanted)} "
        at = within.find(sought) if wanted else -1
        while at >= 0:
            first = bisect_left(starts, at)
            yield found[first].start(), found[first + len(wanted) - 1].end()
            at = within.find(sought, at + len(sought) - 1)

    return search


def with_withheld(
    text: str, labels: Sequence[Replacement], withheld: Sequence[Replacement]
) -> list[Replacement]:
    """Labels and withheld passages together; a label that a passage touches goes with it."""
    made: list[Replacement] = []
    ranges = [Replacement(one.start, min(one.end, len(text)), one.text) for one in withheld]
    marks = set(ranges)
    for one in sorted([*labels, *(one for one in ranges if one.start < one.end)]):
        if made and one.start < made[-1].end:
            last = made.pop()
            written = one.text if one in marks else last.text
            made.append(Replacement(last.start, max(last.end, one.end), written))
        else:
            made.append(one)
    return made


def _mark(passage: Passage, audience: Audience) -> str:
    if audience.kind in _NOT_TOLD_WHY:
        return WITHHELD
    return f"[Withheld: {REASONS[passage.reason].lower()}]"


def _joined(text: str, found: Iterable[Replacement]) -> list[Replacement]:
    """Whole words, and neighbours as one: the number of marks must not count the sentences."""
    made: list[Replacement] = []
    for one in sorted(found):
        start, end = one.start, one.end
        while start and text[start - 1 : start + 1].isalnum():
            start -= 1
        while end < len(text) and text[end - 1 : end + 1].isalnum():
            end += 1
        if _OPENS.search(text[max(0, start - 4) : start]) and (stop := _CLOSES.match(text, end)):
            end = stop.end()
        if made and not text[made[-1].end : start].strip():
            last = made.pop()
            mark = last.text if last.text == one.text else WITHHELD
            made.append(Replacement(last.start, max(last.end, end), mark))
        else:
            made.append(Replacement(start, end, one.text))
    return made
