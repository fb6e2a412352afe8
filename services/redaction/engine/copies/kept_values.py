"""Registered values that stay readable because somebody decided to keep them.

The verifier lets by all words that were kept, whoever proposed them. So a kept place counts when it
matches the register, and also when the verifier's own search finds a value in it: an email address
that spells a name, or a name that was registered after the words were kept.
"""

from collections.abc import Collection, Sequence
from functools import lru_cache

from services.redaction.domain.marks.decisions import accepted_spans, matches_register
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.ranges import Covered
from services.redaction.domain.recipients.policy import may_stay, replacements
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register, dump_register
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category, Replacement
from services.redaction.domain.withholding.withheld import with_withheld
from services.redaction.editions.kept import Range, find_kept_ranges
from services.redaction.engine.copies.pipeline import proof_register
from services.redaction.proof.registered.matcher import Matcher
from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import read_values
from services.redaction.proof.registered.search import View, search
from shared.domain.copies.audience import Audience, AudienceKind

_APART = "\n[X]\n"  # keeps two texts from spelling a value together


def list_kept(proposals: Sequence[Proposal]) -> list[Proposal]:
    """The marks that were kept. To show what a sender hid keeps no mark inside it."""
    return [p for p in proposals if p.state is ProposalState.REJECTED and p.detector != BY_SENDER]


def find_kept_values(
    text: str,
    proposals: Sequence[Proposal],
    audience: Audience,
    register: Register,
    withheld: Sequence[Replacement],
) -> list[Range]:
    """Where this audience's copy shows a kept registered value that they may not read, in order."""
    kept = list_kept(proposals)
    if not kept or audience.kind is AudienceKind.OWN:
        return []
    labels = replacements(text, accepted_spans(proposals), audience, register, Labeller())
    shown = find_kept_ranges(
        text, [(one.start, one.end) for one in kept], with_withheld(text, labels, withheld)
    )
    matched = Covered(
        (one.start, one.end)
        for one in kept
        if matches_register(one) and not _may_read(text, one, audience, register)
    )
    matcher = _make_matcher(register, audience)
    spelt = {words for words in {text[a:b] for a, b in shown} if _holds_value(matcher, words)}
    return [
        (start, end)
        for start, end in shown
        if text[start:end] in spelt
        or (matched.touches(start, end) and any(map(str.isalnum, text[start:end])))
    ]


def select_registered(text: str, marks: Sequence[Proposal], register: Register) -> set[str]:
    """The ids of those marks of a text that hold a registered value, whoever may read it."""
    others = [one for one in marks if not matches_register(one) and one.detector != BY_SENDER]
    spelt = select_hidden({text[one.start : one.end] for one in others}, register, None)
    return {one.id for one in marks if matches_register(one)} | {
        one.id for one in others if text[one.start : one.end] in spelt
    }


def select_hidden(
    texts: set[str], register: Register, audience: Audience | None
) -> Collection[str]:
    """The texts that the verifier would stop for an audience; without one, for anybody."""
    return _select_holding(_make_matcher(register, audience), sorted(texts)) if texts else ()


def _may_read(text: str, mark: Proposal, audience: Audience, register: Register) -> bool:
    """Whether the register gives the audience this match. A label given by hand proves nothing."""
    owners = (register.entry(label) for label in (mark.entry, *mark.candidates))
    return mark.detector != BY_HAND and any(
        may_stay(entry, Category(mark.category), audience, text[mark.start : mark.end])
        for entry in owners
        if entry
    )


def _select_holding(matcher: Matcher, texts: Sequence[str]) -> Collection[str]:
    """The texts that hold a value. Few of thousands do, so they are searched by halves."""
    if not _holds_value(matcher, _APART.join(texts)):
        return set()
    if len(texts) == 1:
        return set(texts)
    half = len(texts) // 2
    return {*_select_holding(matcher, texts[:half]), *_select_holding(matcher, texts[half:])}


def _holds_value(matcher: Matcher, text: str) -> bool:
    return any(True for _ in search(matcher, View("kept", text, glued=True, cells=True)))


@lru_cache(maxsize=16)  # one case is looked at for each of its recipients, many times
def _make_matcher(register: Register, audience: Audience | None) -> Matcher:
    """The verifier's search for what an audience may not read; without one, for every value."""
    if audience is None:
        return Matcher(derive(read_values(dump_register(register), None)))
    return Matcher(derive(read_values(proof_register(register, audience), str(audience))))
