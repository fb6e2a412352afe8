"""Measures detection on made-up UK case files (see ``uk_cases``).

    python -m benchmarks.detect_uk [--former | --noisy | --held-out | --written | --more NAME]
        [--count N] [--seed S] [--misses KIND] [--model]

Recall counts a mention as found when every letter and digit of it is covered by proposals that the
policy takes out for the Panel; a phrase is kept when none of it is. Detection is the service's,
with the name model only if ``--model`` is given, since it takes about a second a page.
``--misses`` takes ``all``, or how group and kind begin, such as ``register`` or ``direct/nhs``. Of
the held-out set (``--sealed`` is the same flag) only totals are told. The model-written documents
of ``--written`` are always read as a whole.
"""

import argparse
import json
import sys
from collections import Counter
from collections.abc import Iterable
from functools import partial

from benchmarks.name_model import open_model
from benchmarks.uk_cases.generate import cases
from benchmarks.uk_cases.gold import Case, Document, Group, Mark
from benchmarks.uk_cases.stock import (
    former_stock,
    more_stock,
    more_stocks,
    noisy_stock,
    open_stock,
    sealed_stock,
)
from benchmarks.uk_cases.written import written_cases
from services.redaction.detectors.ner.scores import Model
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Span
from services.redaction.engine.detection.detectors import detection
from shared.domain.copies.audience import Audience, AudienceKind

TARGETS = {Group.REGISTER: 1.0, Group.DIRECT: 0.98, Group.KEEP: 0.97}
NAMES = {
    Group.REGISTER: "register values found",
    Group.DIRECT: "other direct identifiers found",
    Group.QUASI: "quasi-identifiers found",
    Group.KEEP: "must-keep phrases kept",
}
PANEL = Audience(AudienceKind.PANEL)


def taken_out(text: str, spans: Iterable[Span], register: Register, at: float) -> bytearray:
    """One byte for each character: whether the Panel would not see it."""
    mask = bytearray(len(text))
    shown = [span for span in spans if span.confidence >= at]
    for gone in replacements(text, shown, PANEL, register, Labeller()):
        mask[gone.start : gone.end] = b"\x01" * (gone.end - gone.start)
    return mask


def right(document: Document, mark: Mark, mask: bytearray) -> bool:
    """Whether a marked range came out as it should."""
    letters = [at for at in range(mark.start, mark.end) if document.text[at].isalnum()]
    if mark.group is Group.KEEP:
        return not any(mask[at] for at in letters)
    return all(mask[at] for at in letters)


class Score:
    """Counts over cases; misses by kind."""

    def __init__(self) -> None:
        self.wanted: Counter[tuple[Group, str]] = Counter()
        self.right: Counter[tuple[Group, str]] = Counter()
        self.missed: list[tuple[str, str, str]] = []
        self.characters = 0

    def add(self, case: Case, at: float, model: Model | None = None) -> None:
        """Detects in every document of a case and counts."""
        detect = detection(model=model)
        for document in case.documents:
            self.characters += len(document.text)
            spans = detect(document.text, case.register)
            mask = taken_out(document.text, spans, case.register, at)
            for mark in document.marks:
                key = (mark.group, mark.kind)
                self.wanted[key] += 1
                if right(document, mark, mask):
                    self.right[key] += 1
                else:
                    self._miss(document, mark)

    def _miss(self, document: Document, mark: Mark) -> None:
        text = document.text
        before, after = text[max(0, mark.start - 40) : mark.start], text[mark.end : mark.end + 25]
        shown = f"{before}⟦{text[mark.start : mark.end]}⟧{after}"
        self.missed.append((f"{mark.group}/{mark.kind}", document.kind, shown))

    def share(self, group: Group) -> float:
        """The share that came out right."""
        wanted = sum(count for (which, _), count in self.wanted.items() if which is group)
        return sum(n for (which, _), n in self.right.items() if which is group) / max(1, wanted)


HALVES = {"open": open_stock, "former": former_stock, "noisy": noisy_stock, "sealed": sealed_stock}


def cases_of(name: str, count: int, seed: int) -> Iterable[Case]:
    """The cases of the set with this name."""
    if name == "written":
        return written_cases()
    return cases(HALVES.get(name, partial(more_stock, name))(), count, seed)


def measure(
    *,
    sealed: bool = False,
    half: str = "",
    count: int = 30,
    seed: int = 1,
    at: float = 0.3,
    model: Model | None = None,
) -> Score:
    """The score on the set named ``half``: the open one, or with ``sealed`` the held-out one."""
    half = half or ("sealed" if sealed else "open")
    score = Score()
    for case in cases_of(half, count, seed):
        score.add(case, at, model)
    return score


def main() -> int:
    """Prints totals; unless the set is held out also kinds and misses on demand."""
    parser = argparse.ArgumentParser(description="Detection quality on made-up UK case files.")
    which = parser.add_mutually_exclusive_group()
    which.add_argument("--former", dest="half", action="store_const", const="former")
    which.add_argument("--noisy", dest="half", action="store_const", const="noisy")
    which.add_argument("--written", dest="half", action="store_const", const="written")
    which.add_argument("--more", dest="half", choices=more_stocks())
    which.add_argument(
        "--held-out",
        "--sealed",
        dest="half",
        action="store_const",
        const="sealed",
        help="totals alone",
    )
    parser.set_defaults(half="open")
    parser.add_argument("--count", type=int, default=30, help="cases, of seven documents or more")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--at", type=float, default=0.3, help="proposals from this confidence on")
    parser.add_argument("--kinds", action="store_true", help="counts by kind, not held out")
    parser.add_argument("--misses", default="", help="misses of a group or kind, not held out")
    parser.add_argument("--model", action="store_true", help="with the name model")
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    model = open_model(wanted=options.model)
    score = measure(
        half=options.half, count=options.count, seed=options.seed, at=options.at, model=model
    )
    if options.json:
        print(json.dumps({str(group): round(score.share(group), 5) for group in Group}))
        return 0
    name = "held-out" if options.half == "sealed" else options.half
    print(f"{name} set, {score.characters:,} characters")
    for group in Group:
        wanted = sum(n for (which, _), n in score.wanted.items() if which is group)
        target = f"target {TARGETS[group]:.3f}" if group in TARGETS else ""
        print(f"  {NAMES[group]:32} {score.share(group):.4f} of {wanted:6,}  {target}")
    if options.half != "sealed":
        tell(score, options.misses, kinds=options.kinds)
    return 0


def tell(score: Score, misses: str, *, kinds: bool) -> None:
    """Kinds with their misses, and the misses that were asked for."""
    if kinds:
        for (group, kind), wanted in sorted(score.wanted.items()):
            right_ = score.right[group, kind]
            note = f"   {wanted - right_} missed" if right_ < wanted else ""
            print(f"    {group:9} {kind:24} {right_:5} of {wanted:5}{note}")
    for kind, where, shown in sorted(score.missed):
        if misses and (misses == "all" or kind.startswith(misses)):
            print(f"    {kind} ({where}): {shown!r}")


if __name__ == "__main__":
    sys.exit(main())
