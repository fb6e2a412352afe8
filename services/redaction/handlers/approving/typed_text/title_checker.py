"""Puts typed titles through the check of typed text, and takes back those that come to fail it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.records import Edition, EditionState
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Detect, Span
from services.redaction.handlers.approving.typed_text.text_checker import Prove, open_checker
from services.redaction.handlers.deciding.copies.file_titles import PURPOSE
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.rules.copies.records import note_failed_checks
from services.redaction.handlers.rules.reconciling import compare_copies
from shared.contracts.marks import Mark
from shared.domain.copies.audience import Audience
from shared.domain.copies.closing_reasons import ClosingReason
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed.sealed_text import ignore_destroyed_key

_CHECKER = Actor("redaction", "check-title")
_GUESSED = NAMED | {Category.POSSIBLE_NAME}


@dataclass(frozen=True, slots=True)
class TitleChecker:
    """Any mark holds a title back: it is short enough to be put in other words."""

    units: UnitOfWorkFactory
    vault: Vault
    detect: Detect
    prove: Prove
    quotes_record: bool = False
    """Whether the titles are the headings of agencies' records, which nobody typed."""

    def find_marks(self, case: str, audience: str, titles: Mapping[str, str]) -> dict[str, Mark]:
        """The first mark in each of the titles that the audience may not read, by their keys."""
        if not titles:
            return {}
        checker = open_checker(
            case, Audience.parse(audience), _CHECKER,
            units=self.units, vault=self.vault, detect=self._detect, prove=self.prove,
            quotes_record=self.quotes_record,
        )  # fmt: skip
        marks = {one.mark.field: one.mark for one in checker.find_words([*titles.items()])[::-1]}
        rest = [one for one in titles.items() if one[0] not in marks]
        # The verifier is slow and gives no places: ask about each only if it objects to them all.
        if rest and checker.list_marks(rest, ()):
            marks |= {one[0]: mark for one in rest for mark in checker.list_marks([one], ())}
        return marks

    def _detect(self, title: str, register: Register) -> list[Span]:
        """Return what is found in a title. A record's heading is not searched for new names.

        It is quoted from the copy, where people have decided each guess, and guessing again would
        overrule them. The register, what the case hides and the verifier still apply.
        """
        found = self.detect(title, register)
        if not self.quotes_record:
            return found
        guesses = {span for span in found if span.category in _GUESSED and not span.entry}
        return [span for span in found if span not in guesses or span.detector == "register"]

    def is_readable(self, case: str, audience: str, title: str) -> bool:
        """Whether the audience may read the title as the case is now."""
        return not self.find_marks(case, audience, {"title": title})

    def withdraw_failing(self, case: str) -> None:
        """Withdraw a document from each audience that has a title of it which now fails.

        All its files go, so that they return in order and keep their citations.
        """
        with self.units() as uow:
            proved = uow.find(Edition, case=case, state=EditionState.PROVED)
        titled = [one for one in proved if one.sealed_title]
        for audience in sorted({one.audience for one in titled}):
            sealed = {one.id: one.sealed_title or b"" for one in titled if one.audience == audience}
            with ignore_destroyed_key():
                opened = map(
                    bytes.decode, self.vault.open_values(case, PURPOSE, [*sealed.values()])
                )
                failing = self.find_marks(case, audience, dict(zip(sealed, opened, strict=True)))
                if documents := [one.document for one in titled if one.id in failing]:
                    uow = self.units()
                    commit_with_retry(partial(self._close, case, documents, audience, uow), uow)

    def _close(self, case: str, documents: Sequence[str], audience: str, uow: UnitOfWork) -> None:
        live = uow.find(Edition, document=documents, audience=audience, state=LIVE)
        failed = {edition.id: ClosingReason.TITLE_IDENTIFIES for edition in live}
        note_failed_checks(failed, uow)
        compare_copies(case, documents, uow, self.vault)
