"""The one check of typed text, which leaves word for word: it is marked, never changed."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Protocol

from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Detect
from services.redaction.domain.typed_text.signed_texts import (
    Finding,
    findings,
    make_finding,
    without,
)
from services.redaction.editions.kept import KeptMention
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.documents.recipients.record_dates import (
    apply_to_pack,
    apply_to_records,
)
from services.redaction.handlers.documents.register.stored_register import (
    linked_part,
    open_register,
)
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.proof.report import Report
from services.redaction.proof.withholding.withheld import Withheld
from shared.contracts.marks import (
    HIDDEN_SINCE,
    LIKE_WITHHELD,
    MAX_MARKS,
    REGISTERED,
    WITHHELD,
    Mark,
)
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Unavailable
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, Vault

Texts = Sequence[tuple[str, str]]
"""Each is the name of a field and its text."""
_OF_SECRETS = frozenset({WITHHELD, LIKE_WITHHELD, HIDDEN_SINCE})
_UNPLACED = Mark("text", 0, 0, REGISTERED)


class Prove(Protocol):
    """Examines an edition; ``kept`` are mentions that people decided to leave in it.

    ``witness`` saw the pages of its source. ``withheld`` is given only where something is.
    """

    def __call__(
        self,
        name: str,
        edition: bytes,
        register: Register,
        audience: Audience,
        kept: Sequence[KeptMention] = (),
        witness: pipeline.Evidence | None = None,
        withheld: Withheld | None = None,
        /,
    ) -> Report:
        """What is found in it."""


@dataclass(frozen=True, slots=True)
class TextChecker:
    """Checks texts for one audience against the register and secrets, linked cases' included."""

    record: CaseRegister
    registers: Sequence[Register]
    audience: Audience
    units: UnitOfWorkFactory
    vault: Vault
    detect: Detect
    prove: Prove

    def find_words(self, texts: Texts) -> list[Finding]:
        """What the audience's copy of a document would lose, and what resembles a secret."""
        found = []
        rules = self._open_rules()
        for field, text in texts:
            detected = [self.detect(text, one) for one in self.registers]
            hidden = rules.find_marks(field, text, self.audience, detected[0] if detected else ())
            found += [make_finding(one, text) for one in hidden]
            for index, register in enumerate(self.registers):
                own = findings(field, text, detected[index], register, self.audience)
                found += [one for one in own if not (index and one.mark.passable)]
        return list({one.mark: one for one in found}.values())

    def list_non_secrets(self, texts: Texts) -> set[tuple[str, int, int]]:
        """Return the places of words that an officer redacted somewhere, and that are no secret."""
        rules = self._open_rules()
        by_one_officer: set[tuple[str, int, int]] = set()
        secret: set[tuple[str, int, int]] = set()
        for field, text in texts:
            for taken, span, _certain in rules.find_words(text, self.audience):
                (secret if taken.binds_since else by_one_officer).add((field, span.start, span.end))
            for _secret, place in rules.find_passages(text, self.audience):
                secret.add((field, place.start, place.end))
        return by_one_officer - secret

    def _open_rules(self) -> CaseRules:
        return CaseRules(self.record.id, self.units, self.vault, next(iter(self.registers), None))

    def list_marks(
        self, texts: Texts, found: Sequence[Finding], passed: Collection[bytes] | None = None
    ) -> list[Mark]:
        """What holds the texts back, with a mark for each value that only the verifier sees.

        ``passed`` are the settings that a second reader passed. Where there is no second reader
        (None), the verifier also reads the words that the writer could pass.
        """
        marks = [one.mark for one in found if one.setting not in (passed or ())]
        named = [one for one in found if one.mark.category not in _OF_SECRETS]
        if passed is None:
            more = min(
                1, self._count_values(texts, [one for one in named if not one.mark.passable])
            )
        else:
            more = self._count_values(texts, [one for one in named if one.setting in passed])
            if more and marks:  # it does not say where, so it is asked again without what is marked
                more = self._count_values(texts, named)
        if passed is None and len(marks) >= MAX_MARKS:  # those that an event cannot hold
            return [*marks[: MAX_MARKS - 1], _UNPLACED]
        return [*marks, *[_UNPLACED] * more]

    def _count_values(self, texts: Texts, but: Sequence[Finding]) -> int:
        rest = without(texts, [one.mark for one in but]).encode()
        reports = (self.prove("text.txt", rest, one, self.audience) for one in self.registers)
        # The verifier reads a file in several ways, and reports a value once for each.
        counts = (
            len({one if one.entry < 0 else (one.entry, one.kind) for one in report.findings})
            for report in reports
        )
        return max(counts, default=0)


def open_checker(
    case: str,
    audience: Audience,
    actor: Actor,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    detect: Detect,
    prove: Prove,
    quotes_record: bool = False,
    is_in_pack: bool = False,
) -> TextChecker:
    """The check as the case stands now. Raises Unavailable while the case is not heard of.

    An agency (``OWN``) may read the register's values, and no secret that is kept from anybody.
    With ``quotes_record`` the texts are quoted from a record, and may have the dates of its copy.
    A text that ``is_in_pack`` may have the dates that the rest of the pack has.
    """
    with units() as uow:
        known = uow.find(CaseRegister, id=case)
    if not known:
        raise Unavailable(
            "register-missing", "This case is still being opened. Try again in a minute."
        )
    register = open_register(known[0], vault, actor).register
    if quotes_record:
        register = apply_to_records(register, known[0])
    elif is_in_pack:
        register = apply_to_pack(register, known[0])
    linked = linked_part(known[0], register, audience)
    registers = [register, linked] if linked else [register]
    if audience.kind is AudienceKind.OWN:
        registers = []
    return TextChecker(known[0], registers, audience, units, vault, detect, prove)
