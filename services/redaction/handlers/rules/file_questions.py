"""The second reader's questions about the words of one file, as pure functions of its state.

The questions are needed to show them, to answer them and to approve. Everything that decides them
is an argument here, so ``compute_once`` finds an earlier result only if nothing has changed.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import cast

from services.redaction.domain.comparison import under_boxes
from services.redaction.domain.decisions import Covered, accepted_spans
from services.redaction.domain.labels import Labeller
from services.redaction.domain.reading import Reading
from services.redaction.domain.records import Proposal, Region
from services.redaction.domain.register import Register
from services.redaction.domain.residual import (
    BY_PARAGRAPH,
    Risk,
    RiskKind,
    Wordings,
    find_unhidden_risks,
    make_kept_risks,
    make_risk,
    residual_risks,
)
from services.redaction.domain.spans import BY_SENDER, Replacement
from services.redaction.engine import pipeline
from services.redaction.engine.kept_values import find_kept_values
from services.redaction.engine.paragraphs import gather_sentences, has_readable, judge_paragraphs
from services.redaction.engine.passage_keys import FilePassages
from services.redaction.engine.reported_speech import Range, reported
from services.redaction.handlers.rules.found_names import is_readable
from shared.domain.audience import Audience, AudienceKind

_WITHIN_PARAGRAPH = frozenset({RiskKind.REPORTED, RiskKind.RELATIONSHIP})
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

    @property
    def reader(self) -> str:
        """Who reads the copy, as the keys of passages say it."""
        return f"{self.audience} as a requester" if self.is_requester else str(self.audience)


def list_questions(
    reading: Reading, file: FileState, recipients: tuple[Recipient, ...]
) -> tuple[tuple[Risk, ...], ...]:
    """The questions about a file for each recipient."""
    is_for_family = any(
        one.audience.label and (one.is_requester or not file.is_record) for one in recipients
    )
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
    text, by_paragraph = reading.text, file.is_record and audience.kind is AudienceKind.FAMILY
    # One question for a sentence: the one that says what is at stake.
    covered = {one.places for one in recipient.about_secrets if not by_paragraph}
    withheld = [(one.start, one.end) for one in recipient.withheld]
    kept = find_kept_values(text, proposals, audience, file.register, recipient.withheld)
    agreed = {(one.start, one.end) for one in proposals if one.id in file.agreed}
    others = residual_risks(
        item, text, proposals, audience, file.register,
        reported={place: who for place, who in said.items() if (place,) not in covered},
        withheld=withheld, registered=kept, own=recipient.own,
        agreed=() if recipient.is_requester else agreed, wordings=wordings,
    )  # fmt: skip
    if by_paragraph:
        speech = [one for one in others if one.kind is RiskKind.REPORTED]
        others = [one for one in others if one.kind not in _WITHIN_PARAGRAPH]
        others += _ask_by_paragraph(reading, file, recipient, speech)
        others += [one for one in recipient.sentences if one.kind not in BY_PARAGRAPH]
    else:
        covered |= {one.places for one in others if one.kind is RiskKind.REPORTED}
        others += [one for one in recipient.sentences if one.places not in covered]
    others += make_kept_risks(item, text, kept)
    others += find_unhidden_risks(item, proposals, audience, withheld)
    others += [one for one in file.late if is_readable(one, withheld)]
    return (*recipient.about_secrets, *others)


def _ask_by_paragraph(
    reading: Reading,
    file: FileState,
    recipient: Recipient,
    speech: Sequence[Risk],
) -> Iterator[Risk]:
    """A question for each paragraph that needs one, unless all of it is withheld."""
    if recipient.is_requester:
        named = f"{file.item} {recipient.audience}"
        judged = gather_sentences(reading, [*recipient.sentences, *speech], recipient.withheld)
    else:
        named = file.item
        judged = judge_paragraphs(reading, file.proposals, recipient.audience, file.register)
    spoken = Covered(at for one in speech if recipient.is_requester for at in one.places)
    out = accepted_spans(file.proposals)
    hidden = [one[:2] for one in out if one.detector == BY_SENDER]
    gone = Covered([*hidden, *((one.start, one.end) for one in recipient.withheld)])
    for place, kind in judged:
        if has_readable(reading.text, place, gone):
            if spoken.touches(*place):  # never answered together with others
                risk = replace(make_risk(named, RiskKind.REPORTED, [place]), about=(kind,))
            else:
                risk = make_risk(named, kind, [place])
            yield replace(risk, item=file.item)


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
