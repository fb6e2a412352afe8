"""The second reader's questions about the words of one file, as pure functions of its state.

The questions are needed to show them, to answer them and to approve. Everything that decides them
is an argument here, so ``compute_once`` finds an earlier result only if nothing has changed.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import cast

from services.redaction.domain.copies.comparison import under_boxes
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.papers.date_marks import is_unasked_date, select_as_written
from services.redaction.domain.papers.questions import ask_about_paper
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Proposal, Region
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.residual import (
    ABOUT_SENTENCES,
    Risk,
    RiskKind,
    Wordings,
    find_unhidden_risks,
    make_kept_risks,
    make_risk,
    residual_risks,
)
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.closing_pages import list_beyond_pages
from services.redaction.engine.copies import pipeline
from services.redaction.engine.copies.kept_values import find_kept_values
from services.redaction.engine.passages.reported_speech import Range, reported
from services.redaction.engine.second_reading.passage_keys import FilePassages
from services.redaction.handlers.rules.found_names import is_readable
from services.redaction.handlers.rules.papers.marks import find_printed
from shared.domain.copies.audience import Audience, AudienceKind

_WITHIN_PASSAGE = ABOUT_SENTENCES | {RiskKind.RELATIONSHIP}
"""What choosing a passage of a record settles."""
Labels = tuple[tuple[str, str], ...]
"""The items of ``Labeller.assigned``."""
Keys = tuple[tuple[str, ...], ...]
"""For each of some questions, the key of the passage at each of its places."""


@dataclass(frozen=True, slots=True)
class FileState:
    """A file's marks, the ids of those whose Keep was ``agreed``, and the names found ``late``."""

    item: str
    proposals: tuple[Proposal, ...]
    register: Register
    agreed: frozenset[str]
    late: tuple[Risk, ...]
    is_record: bool = False
    """Whether it is no paper of the partnership's own."""
    agreed_for_public: frozenset[str] = frozenset()


@dataclass(frozen=True, slots=True)
class Recipient:
    """What is withheld from an audience in a file, and what they are asked about its secrets.

    A subject access requester reads her ``own`` places as written, and has further ``sentences``.
    """

    audience: Audience
    withheld: tuple[Replacement, ...]
    about_secrets: tuple[Risk, ...]
    is_requester: bool = False
    own: frozenset[Range] = frozenset()
    sentences: tuple[Risk, ...] = ()
    is_chosen: bool = False
    """Whether an officer has chosen this relative's passages, which a second reader then checks."""

    @property
    def reader(self) -> str:
        """Who reads the copy, as the keys of passages say it."""
        return f"{self.audience} as a requester" if self.is_requester else str(self.audience)


def list_questions(
    reading: Reading, file: FileState, recipients: tuple[Recipient, ...]
) -> tuple[tuple[Risk, ...], ...]:
    """The questions about a file for each recipient."""
    is_for_family = not file.is_record and any(one.audience.label for one in recipients)
    said = reported(reading, file.proposals, file.register) if is_for_family else {}
    wordings = Wordings()
    return tuple(_ask(reading, file, one, said, wordings) for one in recipients)


def _ask(
    reading: Reading,
    file: FileState,
    recipient: Recipient,
    said: dict[Range, frozenset[str]],
    wordings: Wordings,
) -> tuple[Risk, ...]:
    item, proposals, audience = file.item, file.proposals, recipient.audience
    text = reading.text
    withheld = [(one.start, one.end) for one in recipient.withheld]
    kept = find_kept_values(text, proposals, audience, file.register, recipient.withheld)
    hidden_elsewhere = [
        *make_kept_risks(item, text, kept),
        *find_unhidden_risks(item, proposals, audience, withheld),
        *(late for late in file.late if is_readable(late, withheld)),
    ]
    if recipient.is_chosen:
        # Two people read every passage as she will. They are asked only about what is hidden
        # elsewhere, which they cannot tell by reading.
        about_secrets = [
            risk for risk in recipient.about_secrets if risk.kind is not RiskKind.WITHHELD_ELSEWHERE
        ]
        return (*about_secrets, *hidden_elsewhere)

    if not file.is_record and not recipient.is_requester:
        # No answer about these could change a paper's copy.
        withheld = sorted([*withheld, *list_beyond_pages(reading)])
    # One question for a sentence: the one that says what is at stake.
    covered = {one.places for one in recipient.about_secrets}
    agreed = {(one.start, one.end) for one in proposals if one.id in file.agreed}
    # What the public reads of a paper is agreed on the paper's own page.
    for_public = {
        (mark.start, mark.end)
        for mark in proposals
        if file.is_record and mark.id in file.agreed_for_public
    }
    others = residual_risks(
        item, text, proposals, audience, file.register,
        reported={place: who for place, who in said.items() if (place,) not in covered},
        withheld=withheld, registered=kept, own=recipient.own,
        agreed=() if recipient.is_requester else agreed, agreed_for_public=for_public,
        wordings=wordings,
    )  # fmt: skip
    covered |= {one.places for one in others if one.kind is RiskKind.REPORTED}
    if file.is_record and audience.kind is AudienceKind.FAMILY:
        # No officer has chosen. A copy that an earlier release approved is held to these.
        others = [r for r in (*others, *recipient.sentences) if r.kind not in _WITHIN_PASSAGE]
    else:
        others += [one for one in recipient.sentences if one.places not in covered]
    if not file.is_record:
        gone = Covered([*withheld, *recipient.own])
        others = ask_about_paper(item, text, proposals, others, audience, file.register, gone)
        others += _ask_about_unasked_dates(reading, file, audience, gone)
    return (*recipient.about_secrets, *others, *hidden_elsewhere)


def _ask_about_unasked_dates(
    reading: Reading, file: FileState, audience: Audience, gone: Covered
) -> list[Risk]:
    """Return a question if a paper's copy would reword dates that no officer was asked about."""
    if not file.register.exact_dates_for:
        return []
    as_written = select_as_written(reading.text, file.proposals, [audience], file.register)
    places = [
        (mark.start, mark.end)
        for mark in file.proposals
        if is_unasked_date(mark) and mark.id not in as_written
    ]
    if places:
        printed = find_printed(reading)
        places = [place for place in places if printed.touches(*place) and not gone.touches(*place)]
    return [make_risk(file.item, RiskKind.DATES_UNASKED, places)] if places else []


def write_copies(
    reading: Reading, plans: tuple[pipeline.Wanted, ...], labels: Labels
) -> tuple[tuple[tuple[Replacement, ...], ...], Labels]:
    """What each copy has in place of what, also under boxes; and the labels with any new ones."""
    copies = []
    for wanted in plans:
        labeller = Labeller(dict(labels))
        made = pipeline.written(reading, wanted, labeller)
        # A planned box has the page, edges and label of a drawn one.
        copies.append(tuple(under_boxes(reading, made, cast("Sequence[Region]", wanted.regions))))
        labels = tuple(sorted(labeller.assigned.items()))
    return tuple(copies), labels


def list_passage_keys(
    reading: Reading,
    proposals: tuple[Proposal, ...],
    salt: bytes,
    asked: tuple[tuple[str, tuple[Risk, ...], tuple[Replacement, ...]], ...],
) -> tuple[Keys, ...]:
    """The keys of the questions of each reader, who is given with them and with their copy."""
    passages = FilePassages(reading, proposals, salt)
    return tuple(
        tuple(passages.list_keys(risk, reader, made) for risk in risks)
        for reader, risks, made in asked
    )
