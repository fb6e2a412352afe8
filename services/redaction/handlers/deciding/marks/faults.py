"""Why a document came back to its officer, as places that she can visit.

What this gives quotes the source. It is for an officer's eyes and is never stored.
"""

import hashlib
import re
from bisect import bisect_left
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import EditionKind
from services.redaction.domain.records import (
    Edition,
    EditionState,
    Proposal,
    ProposalState,
    Region,
    Review,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.records import NamedPlace, Reopening, Why
from services.redaction.engine.copies.kept_values import select_hidden
from services.redaction.engine.copies.stops import Stop
from services.redaction.handlers.documents.copies.sealed_stops import open_stops
from services.redaction.handlers.documents.second_reading.reopenings import list_reasons
from services.redaction.handlers.reading.open_files import OpenFile
from shared.domain.copies.audience import Audience
from shared.domain.file_types.refusals import refusal_message
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

Range = tuple[int, int]
_MOST_WORDS = 50  # places of one stopped copy
_LONGEST = 200  # characters that are quoted
_WORD = re.compile(r"\w+(?:[-'\u2019.@/:]\w+)*")
_VERIFIER = "verifier-found"
STOPPED_BECAUSE = {
    _VERIFIER: "the final check found something that identifies somebody",
    "changes-not-chosen": "dates or ages in it would change although nobody chose that",
    "lines-not-checked": "a scanned page has writing that was not read, covered or confirmed",
    "decisions-changed": "the decisions were changed after approval",
    "register-changed": "the register was changed after approval",
}
REOPENED_BECAUSE = {
    Why.SECOND_READER: "The second reader sent it back.",
    Why.NAMESAKE: "A name in this document also belongs to another person in the case.",
    Why.REGISTER: "The register changed after this document went to the second reader.",
    Why.REPEATED_PAGE: "It repeats a page of another document, and that page has changed.",
    Why.NEAR_COPY: "It was changed to match a decision about the same text in another document.",
    Why.CASE: "A decision for the whole case changed it after it went to the second reader.",
    Why.UNDO: "Somebody undid a decision in it after it went to the second reader.",
    Why.UNDO_WAITS: (
        "A decision for the whole case was undone after this document went to the second reader."
    ),
    Why.RELEASED: "A file in it was held, and the manager has released it.",
}
_ADVICE = {
    Why.SECOND_READER: "Change what they ask for.",
    Why.NAMESAKE: "Say who is meant in each highlighted place.",
    Why.REGISTER: "Decide the new suggestions.",
    Why.REPEATED_PAGE: "Read this page, and hide what is hidden there.",
    Why.NEAR_COPY: "Check that this is right here too.",
    Why.CASE: "Check that this is right here too.",
    Why.UNDO: "Check this place, and decide it if it is undecided.",
    Why.UNDO_WAITS: "Check this place, and decide it if it is undecided.",
    Why.RELEASED: "Decide the suggestions in that file.",
}
_WORDS_FOUND = (
    "The final check could read these words in a recipient's copy, and they match the register.",
    "Redact them, or withhold the passage.",
)
_SOMETHING_FOUND = "The final check could read something from the register in a recipient's copy."
_LOOK_ON_PAGE = (
    "Look for a name or a number in a picture, in handwriting or spelt oddly, and cover it."
)
_SEND_AGAIN = (
    "Send it to the second reader again. If it is stopped again, you will be shown the words."
)
_COVER_MORE = "Cover the place with a larger box."
_REPORT_IT = "Report it."
_OWN_WORDS = (
    "These words do not appear together in the original. Redact some of them, or change the "
    "title or label that has them."
)
_DRAWN_WRONGLY = (
    "A recipient's copy was not drawn as it should be. That is a fault in Lockgate.",
    "Report it. A box over the place may let the copy through.",
)
_NOT_CHECKED = (
    "The final check could not read part of a recipient's copy. That is a fault in Lockgate.",
    "Send it to the second reader again. If it is stopped again, report it.",
)
_WITHHELD_FOUND = (
    "The final check could read words of a withheld passage in a recipient's copy.",
    "Withhold or cover the place that repeats it.",
)
_SECRET_FOUND = (
    "The final check could read words that are withheld or redacted in another document.",
    "Redact them, withhold them or cover them.",
)
_WORDS_LOST = (
    "A recipient's copy lacks words of the original. That is a fault in Lockgate.",
    _REPORT_IT,
)
_WORDS_DIFFER = (
    "A recipient's copy does not say what the original does. That is a fault in Lockgate.",
    _REPORT_IT,
)
_BY_REASON = {
    "value": _WORDS_FOUND,
    "fragment": (
        "The final check could read part of a name or number from the register beside a cover.",
        _COVER_MORE,
    ),
    "withheld": _WITHHELD_FOUND,
    "secret": _SECRET_FOUND,
    "words-missing": _WORDS_LOST,
    "words-differ": _WORDS_DIFFER,
    "ocr-failed": _NOT_CHECKED,
}
"""By the reason of a finding. Any other reason is a rule of how a copy is made that it breaks."""
_FOUND = {
    "withheld passage": _WITHHELD_FOUND,
    "words withheld or taken out elsewhere": _SECRET_FOUND,
    "fewer words than the original": _WORDS_LOST,
    "words that differ from the author's": _WORDS_DIFFER,
    **dict.fromkeys(
        (
            "a cover that can be seen through",
            "ink of the original that is missing",
            "ink that the original does not have",
            "a label that shows covered ink",
            "a picture that was not proved",
            "file/structure",
        ),
        _DRAWN_WRONGLY,
    ),
}
"""By how an edition's ``places`` name it. Any other name is where a registered value was read."""
_TO_MEND = {
    "changes-not-chosen": "Check the document again, and decide each date and age.",
    "lines-not-checked": "Cover it, or confirm the page.",
    "page-not-read": "Check the pages that could not be read, and confirm them.",
    **dict.fromkeys(("text-without-place", "region-invalid", "ink-lost"), _COVER_MORE),
    **dict.fromkeys(
        ("register-changed", "decisions-changed"), "Send it to the second reader again."
    ),
}


@dataclass(frozen=True, slots=True)
class Fault:
    """Words of a file, or without them a page, or with page 0 the file as a whole."""

    id: str
    item: str
    page: int
    start: int
    end: int
    words: str
    why: str
    advice: str


def list_stopped(review: Review, uow: UnitOfWork) -> list[Edition]:
    """The editions of the version under review that were stopped and not made since."""
    every = uow.find(Edition, document=review.id, version=review.version, order_by="approved_at")
    newest = {(one.item, one.audience): one for one in every}
    return [one for one in newest.values() if one.state is EditionState.BLOCKED]


def explain_stop(reason: str) -> str:
    """Why a copy was stopped, as a sentence without its full stop."""
    said = refusal_message(reason) or STOPPED_BECAUSE.get(reason)
    return (said or f"the copy could not be made: {reason.replace('-', ' ')}").rstrip(".")


def list_named_faults(reopening: Reopening | None, files: Mapping[str, OpenFile]) -> list[Fault]:
    """The places that were noted when it was opened again. One that is gone is its first file."""
    faults = []
    for why, named in list_reasons(reopening) if files else ():
        place = named if named.item in files else NamedPlace(next(iter(files)))
        faults.append(_make_fault(files[place.item], place, (REOPENED_BECAUSE[why], _ADVICE[why])))
    return list({one.id: one for one in faults}.values())


def find_stopped_faults(
    stopped: Sequence[Edition],
    files: Mapping[str, OpenFile],
    register: Register,
    units: UnitOfWorkFactory,
    vault: Vault | None = None,
) -> list[Fault]:
    """The places at which copies were stopped, each once however many copies it stopped.

    The words that the verifier found are sealed, and are opened only with a ``vault``.
    """
    faults: list[Fault] = []
    for edition in stopped:
        file = files.get(edition.item)
        if file is None:
            continue
        if edition.reason != _VERIFIER:
            why = explain_stop(edition.reason)
            said = f"{why[0].upper()}{why[1:]}.", _TO_MEND.get(edition.reason, "")
            faults.append(_make_fault(file, NamedPlace(file.item.id), said))
            continue
        with units() as uow:
            # The pages of a copy that is typeset afresh are not those of its original.
            has_boxes = uow.count(Region, item=file.item.id) > 0
        paged = has_boxes or file.reading.edition is not EditionKind.TEXT
        stops = open_stops(edition, vault) if vault else []
        # A finding of an unknown kind is a fault in Lockgate only if it is about the file itself.
        # Any other may be a leak, so the officer is told to look.
        is_of_the_file = any(place.startswith("file") for place in edition.places)
        if any(stop.reason in _BY_REASON or is_of_the_file for stop in stops):
            faults += [_describe_stop(stop, file, paged=paged) for stop in stops]
        else:
            faults += _search_places(edition, file, register, units, paged=paged)
    return list({fault.id: fault for fault in faults}.values())


def _describe_stop(stop: Stop, file: OpenFile, *, paged: bool) -> Fault:
    """Return the fault for a place in the source's text, or else one that quotes the copy."""
    why, advice = _BY_REASON.get(stop.reason, _DRAWN_WRONGLY)
    if stop.end:
        return _make_fault(file, NamedPlace(file.item.id, stop.start, stop.end), (why, advice))
    page = stop.copy_page if paged else 0
    if stop.reason == "value":
        why = _SOMETHING_FOUND
        advice = "Find them on the page, and cover them." if page else _OWN_WORDS
        if not stop.words:
            advice = _LOOK_ON_PAGE if page else _REPORT_IT
    if stop.words:
        why = f"{why} {_quote_copy(stop)}"
    return _make_fault(file, NamedPlace(file.item.id, page=page), (why, advice))


def _quote_copy(stop: Stop) -> str:
    """Return a sentence with words that the source's text does not have, and their place."""
    quote = f"“{stop.words[:_LONGEST]}”"
    if stop.reason == "words-differ":
        return f"It first differs at {quote}."
    if _BY_REASON.get(stop.reason) == _WORDS_LOST:
        return f"It lacks {quote}."
    if stop.copy_page:
        return f"It read {quote} on page {stop.copy_page} of the copy."
    return f"It read {quote} in the copy's properties or data, and on no page."


def _search_places(
    edition: Edition, file: OpenFile, register: Register, units: UnitOfWorkFactory, *, paged: bool
) -> Iterator[Fault]:
    """Yield the faults of an edition of which only the kinds of places and the pages are known.

    So it is where a release up to 0.5.0 stopped it. The verifier's search is run on the reading.
    """
    item = file.item.id
    with units() as uow:
        marks = uow.find(Proposal, item=item)
    value_pages = set()
    for place in edition.places:
        what, _, number = place.partition(" page ")
        page = int(number) if paged and number.isdecimal() else 0
        if what in _FOUND:
            yield _make_fault(file, NamedPlace(item, page=page), _FOUND[what])
        else:
            value_pages.add(page)
    if not value_pages:
        return
    readable = _find_readable_values(edition, file, marks, register)
    kept = Covered((one.start, one.end) for one in marks if one.state is ProposalState.REJECTED)
    for page in sorted(value_pages - {0}) or [0]:
        here = [one for one in readable if page in {0, file.pagination.number_at(one[0])}]
        # The verifier lets kept words by, unless it reads them otherwise than the reader did.
        for words in ([one for one in here if not kept.touches(*one)] or here)[:_MOST_WORDS]:
            yield _make_fault(file, NamedPlace(item, *words), _WORDS_FOUND)
        if not here:
            advice = _LOOK_ON_PAGE if page else _SEND_AGAIN
            yield _make_fault(file, NamedPlace(item, page=page), (_SOMETHING_FOUND, advice))


def _find_readable_values(
    edition: Edition, file: OpenFile, marks: Sequence[Proposal], register: Register
) -> list[Range]:
    """Where the text, as it was approved, shows a value that the recipient may not read."""
    letters, audience = list(file.reading.text), Audience.parse(edition.audience)
    for one in marks:
        since = one.decided_at or edition.approved_at
        if one.state is ProposalState.ACCEPTED and since <= edition.approved_at:
            letters[one.start : one.end] = "\n" * (one.end - one.start)
    text = "".join(letters)
    lines = list(re.finditer(r"[^\n]+", text))
    holding = select_hidden({line.group() for line in lines}, register, audience)

    def holds(start: int, end: int) -> bool:
        return bool(select_hidden({text[start:end]}, register, audience))

    found: list[Range] = []
    for line in islice((one for one in lines if one.group() in holding), 10 * _MOST_WORDS):
        words = [word.span() for word in _WORD.finditer(text, *line.span())]
        for start, end in list(_narrow(words, holds)) or [line.span()]:
            if found and not text[found[-1][1] : start].strip(" "):
                start = found.pop()[0]  # noqa: PLW2901 - a first name and a surname are one place
            found.append((start, end))
    return found


def _narrow(words: Sequence[Range], holds: Callable[[int, int], bool]) -> Iterator[Range]:
    """The shortest runs of these words that hold a value, in order."""

    def find_first(rest: Sequence[Range]) -> tuple[int, int]:
        last = bisect_left(rest, 1, key=lambda word: holds(rest[0][0], word[1]))
        after = bisect_left(rest, 1, hi=last + 1, key=lambda w: not holds(w[0], rest[last][1]))
        return max(0, after - 1), last

    while words and holds(words[0][0], words[-1][1]):
        first, last = find_first(words)
        yield words[first][0], words[last][1]
        words = words[last + 1 :]


def _make_fault(file: OpenFile, place: NamedPlace, said: tuple[str, str]) -> Fault:
    words = file.reading.text[place.start : place.end]
    start, end = (place.start, place.start + len(words)) if words else (0, 0)
    page = file.pagination.number_at(start) if words else place.page
    page = page if page <= len(file.pagination.pages) else 0
    key = hashlib.sha256(repr((file.item.id, page, start, end, said[0])).encode()).hexdigest()
    return Fault(f"fault-{key[:16]}", file.item.id, page, start, end, words[:_LONGEST], *said)
