"""What the redaction service's pages and API work with, put together once by the bootstrap."""

import threading
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import asdict, dataclass, field
from functools import cache, partial
from typing import Any

from services.redaction.cache import Cache
from services.redaction.domain.marks.decisions import require_other_person
from services.redaction.domain.marks.workbench_records import AppliedChange, PageCopy
from services.redaction.domain.names.strangers import Stranger
from services.redaction.domain.papers.publications import UNNAMED, Publisher
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.recipients.policy import POLICY_VERSION
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Item,
    PageCheck,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
    RiskAnswer,
    Spot,
    SpotState,
)
from services.redaction.domain.register.entries import Register, load_register
from services.redaction.domain.second_reading.copy_confirmations import is_read_as_copy
from services.redaction.domain.spans import Category, Reason, Replacement
from services.redaction.handlers.approving import approvals, second_reading
from services.redaction.handlers.approving.approved_selections import require_submitted
from services.redaction.handlers.approving.copies.outcomes import make_outcome_cache
from services.redaction.handlers.approving.passages.checking import Checking, require_confirmed
from services.redaction.handlers.approving.passages.relatives_record import RelativesRecord
from services.redaction.handlers.approving.questions import clearance, second_views
from services.redaction.handlers.building import copy_reading, editions
from services.redaction.handlers.building.draft_copies import DraftCopy, Drafter, make_cache
from services.redaction.handlers.deciding import changes, forecast
from services.redaction.handlers.deciding.marks import page_views, proposals
from services.redaction.handlers.deciding.names import strangers
from services.redaction.handlers.deciding.names.typed_labels import refuse_secret_labels
from services.redaction.handlers.documents.papers.authorship import addressee_of, writers_of
from services.redaction.handlers.documents.recipients import relatives, requesters
from services.redaction.handlers.documents.register import stored_register
from services.redaction.handlers.documents.reviews import (
    current_items,
    current_proposals,
    current_spots,
    document_authors,
    open_reading,
    source_context,
)
from services.redaction.handlers.reading import reading_requests
from services.redaction.handlers.reading.open_files import OpenFiles
from services.redaction.handlers.reading.register import registers
from services.redaction.handlers.reading.repeats import carrying_over
from services.redaction.handlers.reading.twins import hold_document
from services.redaction.handlers.rules.catching_up import catch_up, catch_up_to_send, list_behind
from services.redaction.handlers.rules.reconciling import catch_up_documents
from services.redaction.handlers.rules.withholding.case_secrets import get_version
from services.redaction.readers.host.client import RenderedPage, read_document, render_pages
from services.redaction.web.paper_secrets import require_read_for_secrets
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.sandbox import Sandbox
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.system.cores import count_cores
from shared.web.access.guard import identity, may

_CHANGED = "The decisions changed while you were reading. Look at what changed, then approve."

_DRAWINGS = threading.Semaphore(count_cores() + 1)  # each can take 170 MB


@dataclass(frozen=True, slots=True)
class Sight:
    """A document as a person works on it."""

    review: Review
    items: tuple[Item, ...]
    proposals: tuple[Proposal, ...]
    regions: tuple[Region, ...]
    checks: tuple[PageCheck, ...]
    editions: tuple[Edition, ...]
    spots: tuple[Spot, ...] = ()

    @property
    def can_read_again(self) -> bool:
        """Whether today's reader may make more of its pages."""
        return reading_requests.can_read_again(self.review, self.items)


@dataclass(frozen=True, slots=True)
class Desk:
    """The service's ports and what people do with them. Every change commits or has no effect."""

    units: UnitOfWorkFactory
    vault: Vault
    sandbox: Sandbox
    clock: Clock
    publisher: Publisher = UNNAMED
    _drafts: Cache[Any] = field(default_factory=make_cache, init=False, repr=False, compare=False)
    outcomes: Cache[Any] = field(
        default_factory=make_outcome_cache, init=False, repr=False, compare=False
    )

    # --- whose is it --------------------------------------------------------------------------
    def document_target(self, document: str) -> Target:
        """Which case a document belongs to; raises Invalid ``review-missing``."""
        with self.units() as uow:
            return Target(case=uow.get(Review, document).case)

    def find_target(self, args: Mapping[str, str]) -> Target:
        """The target of a route that has ``<document>`` in its address."""
        return self.document_target(args["document"])

    def find_item_target(self, args: Mapping[str, str]) -> Target:
        """The target of a route that has ``<document>`` and ``<item>`` in its address."""
        return self.item_target(args["item"], args["document"])

    def item_target(self, item: str, document: str = "") -> Target:
        """Which case an item belongs to.

        Raises Invalid ``item-missing``, also when it is not of this document.
        """
        with self.units() as uow:
            found = uow.get(Item, item)
        if document and found.document != document:
            raise Invalid("item-missing", "There is no such file in this document.")
        return Target(case=found.case)

    def region_target(self, region: str, document: str) -> Target:
        """Which case a drawn box belongs to.

        Raises Invalid ``region-missing``, also when it is not in this document.
        """
        with self.units() as uow:
            found = uow.get(Region, region)
        if found.document != document:
            raise Invalid("region-missing", "There is no such box in this document.")
        return Target(case=found.case)

    # --- looking ------------------------------------------------------------------------------
    def queue(self) -> list[tuple[CaseRegister, list[Review]]]:
        """The cases the present person works on, each with its documents."""
        with self.units() as uow:
            cases = uow.find(CaseRegister, order_by="id")
            mine = [case for case in cases if self._sees(case.id)]
            return [(case, uow.find(Review, case=case.id, order_by="number")) for case in mine]

    @staticmethod
    def _sees(case: str) -> bool:
        target = Target(case=case)
        return may(Action.REDACTION_SEE, target) or may(Action.REGISTER_SEE, target)

    def reviews(self, case: str) -> list[Review]:
        """Every document of a case, in order."""
        with self.units() as uow:
            return uow.find(Review, case=case, order_by="number")

    def sight(self, document: str) -> Sight:
        """A document with everything that was proposed and decided."""
        with self.units() as uow:
            review = uow.get(Review, document)
            return Sight(
                review,
                tuple(current_items(review, uow)),
                tuple(current_proposals(review, uow)),
                tuple(uow.find(Region, document=document)),
                tuple(uow.find(PageCheck, document=document)),
                tuple(uow.find(Edition, document=document, order_by="approved_at")),
                tuple(current_spots(review, uow)),
            )

    def _review(self, document: str) -> Review:
        with self.units() as uow:
            return uow.get(Review, document)

    def authors(self, document: str) -> set[str]:
        """Whose work a document is: none of them may approve it."""
        with self.units() as uow:
            return document_authors(uow.get(Review, document), uow) | writers_of(document, uow)

    def addressee(self, document: str) -> str:
        """The one audience that a letter was written to; empty for any other document."""
        with self.units() as uow:
            return addressee_of(document, uow)

    def item(self, item: str) -> Item:
        """One file of a document."""
        with self.units() as uow:
            return uow.get(Item, item)

    def file(self, document: str, wanted: str = "") -> Item:
        """A readable file of the present version, the first unless named.

        Raises Invalid ``item-missing``.
        """
        with self.units() as uow:
            items = current_items(uow.get(Review, document), uow)
        for item in items:
            if item.state == "read" and wanted in {"", item.id}:
                return item
        raise Invalid("item-missing", "There is no such file in this document.")

    def reading(self, item: Item) -> Reading:
        """An item's reading; the opening is on the record."""
        return open_reading(item, self.vault, Actor(identity().actor, "review"))

    def page_pixels(self, item: Item, page: int, dpi: int) -> RenderedPage:
        """One page as pixels, drawn in the sandbox. Raises Invalid ``page-missing``."""
        return self._open_page(item, page, dpi)()

    def _open_page(self, item: Item, page: int, dpi: int) -> Callable[[], RenderedPage]:
        """Put the look at a page on the record, and give the function that draws it."""
        if not 1 <= page <= item.pages:
            raise Invalid("page-missing", "There is no such page.")
        actor = Actor(identity().actor, "review", str(page))
        source = self.vault.open(item.object, source_context(item), actor)

        def draw() -> RenderedPage:
            with _DRAWINGS:
                [drawn] = render_pages(self.sandbox, source, dpi, (page,))
            return drawn

        return draw

    def preview(self, item: Item, reading: Reading, audience: Audience) -> list[Replacement]:
        """What an edition for this audience would write, by the decisions so far."""
        actor = Actor(identity().actor, "register")
        return editions.written_for(
            item, reading, audience, units=self.units, vault=self.vault, actor=actor
        )

    def draft_copy(self, item: Item, audience: Audience) -> DraftCopy:
        """A file's copy for this audience, as it would be built now."""
        return DraftCopy(item, audience, self._make_drafter())

    def list_copies(
        self, document: str, audiences: Sequence[Audience]
    ) -> list[copy_reading.CopyToRead]:
        """The copies that a second reader must read before she approves for these audiences."""
        return copy_reading.list_copies(document, audiences, self._make_drafter())

    def _make_drafter(self) -> Drafter:
        actor = Actor(identity().actor, "review")
        return Drafter(self.units, self.vault, self.sandbox, self.publisher, actor, self._drafts)

    # --- the register -------------------------------------------------------------------------
    def register(self, case: str) -> tuple[CaseRegister, Register]:
        """A case's own register in force; raises Invalid ``case_register-missing``."""
        with self.units() as uow:
            record = uow.get(CaseRegister, case)
        return record, stored_register.own_part(record, self._open(record).register)

    def family(self, case: str) -> list[Audience]:
        """The family members whom an edition may be made for: each by register label.

        Grown-up relatives, whoever was given a bundle by name on this case, subject access
        requesters, and whom an entry is kept for; a child only in one of the last three ways.
        """
        _, register = self.register(case)
        with self.units() as uow:
            added = relatives.list_invited(case, uow) | requesters.list_requesters(case, uow)
        found = {one for one in added if register.entry(one.label)}
        return sorted(found.union(map(Audience.parse, register.relatives)))

    def unmatched(self, case: str, register: Register) -> list[str]:
        """The labels by which family members were given a place and that no entry has."""
        with self.units() as uow:
            invited = relatives.list_invited(case, uow)
        return sorted(one.label for one in invited if not register.entry(one.label))

    def open_register(self, record: CaseRegister) -> Register:
        """The register with the entries of linked cases; the opening is on the record."""
        return self._open(record).register

    def _open(self, record: CaseRegister) -> stored_register.CaseSecrets:
        return stored_register.open_register(
            record, self.vault, Actor(identity().actor, "register")
        )

    def forecast_register(
        self, case: str, text: str, base_version: int, *, is_import: bool = False
    ) -> list[Edition]:
        """Return the editions that saving this register would withdraw. Raises as saving does."""
        return forecast.would_withdraw(
            case,
            text,
            base_version,
            units=self.units,
            vault=self.vault,
            actor=Actor(identity().actor, "register-change"),
            read=partial(read_document, self.sandbox, ocr=False),
            is_import=is_import,
        )

    def save_register(self, case: str, text: str, base_version: int) -> int:
        """Put a new version in force and return its number."""
        with self.units() as uow:
            has_secrets = get_version(case, uow)
        if has_secrets:
            _, before = self.register(case)
            new = [e.label for e in load_register(text).entries if not before.entry(e.label)]
            refuse_secret_labels(case, new, "register-label-names", self.units, self.vault)
        person = identity().actor
        ahead = registers.read_ahead(
            case, text, base_version=base_version, person=person, units=self.units, vault=self.vault
        )
        with self._change() as uow:
            return registers.save_register(
                case,
                text,
                base_version=base_version,
                person=person,
                ahead=ahead,
                uow=uow,
                vault=self.vault,
                clock=self.clock,
            )

    def strangers(self, case: str) -> list[Stranger]:
        """The people in the case's documents whom nobody registered."""
        actor = Actor(identity().actor, "register")
        return strangers.case_strangers(case, units=self.units, vault=self.vault, actor=actor)

    def add_stranger(
        self,
        case: str,
        stranger: str,
        *,
        label: str,
        role: str,
        names: Sequence[str],
        base_version: int,
    ) -> int:
        """Put one of them on the register and return its new version."""
        found = strangers.stranger_of(self.strangers(case), stranger)
        _, register = self.register(case)
        chosen = tuple(names) or found.names
        text = strangers.with_stranger(register, found, label=label, role=role, names=chosen)
        return self.save_register(case, text, base_version)

    # --- deciding -----------------------------------------------------------------------------
    def apply_change(self, document: str, op: str, /, **arguments: object) -> AppliedChange:
        """Make one operation of ``changes.apply`` as the present person."""
        change = {**arguments, "key": new_id("change"), "op": op}
        return changes.apply(document, change, self.act_as_officer(), self.units)

    def act_as_officer(self) -> changes.Officer:
        """The present person, as one who makes changes."""
        person = identity().actor
        read = partial(OpenFiles(self.vault, self.clock).open, actor=Actor(person, "review"))
        return changes.Officer(person, self.vault, self.clock, read, self.open_register)

    def decide_marks(
        self,
        document: str,
        chosen: Sequence[str],
        state: ProposalState,
        seen: str | None = None,
        *,
        everywhere: bool = False,
        ask_first: bool = False,
        shown_copies: str = "",
    ) -> AppliedChange:
        """Decide proposals that were ``seen`` in one state. Raises Invalid ``proposal-missing``."""
        with self.units() as uow:
            proposals.find_named(proposals.open_review(document, uow), chosen, uow)
        marks = dict.fromkeys(chosen, seen)
        return self.apply_change(
            document,
            "decide",
            marks=marks,
            state=state,
            everywhere=everywhere,
            ask_first=ask_first,
            shown_copies=shown_copies,
        )

    def accept_rest(self, document: str) -> int:
        """Accept what is still open in a document, and the other places of those words in it."""
        made = self.apply_change(document, "accept-rest")
        catch_up(made.case, [document], self.units, self.vault, self.clock.now())
        with self.units() as uow:
            more = uow.count(Proposal, document=document, state=ProposalState.OPEN)
        return made.changed + (self.apply_change(document, "accept-rest").changed if more else 0)

    def add_words(
        self, document: str, words: str, category: Category, label: str, reason: Reason
    ) -> int:
        """Take out words nobody proposed, everywhere in the document."""
        sight = self.sight(document)
        read = [(item, self.reading(item)) for item in sight.items if item.state == "read"]
        given = {"words": words, "category": category, "label": label, "reason": reason}
        return self.apply_change(document, "add-words", readings=read, **given).changed

    def draw(self, region: Region) -> None:
        """Cover a box on a page."""
        self.apply_change(region.document, "box", **asdict(region))

    def undraw(self, document: str, region: str) -> None:
        """Take a box away. Raises Invalid ``region-missing``."""
        if not self.apply_change(document, "unbox", box=region).changed:
            raise Invalid("region-missing", "This box is not in this document.")

    def withhold(self, region: Region) -> None:
        """Cover a whole page that no machine could read."""
        self.apply_change(region.document, "withhold-page", **asdict(region))

    def check_page(self, document: str, item: str, page: int) -> None:
        """Confirm a page that is handwritten or was not read."""
        self.apply_change(document, "checked", item=item, page=page)

    def decide_spots(self, document: str, spots: Sequence[str], state: SpotState) -> int:
        """Cover or leave regions that were pointed out."""
        return self.apply_change(document, "spots", spots=spots, state=state).changed

    def read_again(self, document: str) -> None:
        """Have a document read by today's reader; its copies are withdrawn."""
        reading_requests.request_reading(
            document, person=identity().actor, units=self.units, vault=self.vault
        )

    def hold(self, document: str) -> None:
        """Hold a document that seems to be about the wrong child, until the manager decides."""
        with self._change() as uow:
            hold_document(
                document, person=identity().actor, now=self.clock.now(), uow=uow, vault=self.vault
            )

    # --- approving ----------------------------------------------------------------------------
    def submit(self, document: str) -> None:
        """Hand a decided document on; in a browser, once every page was shown."""
        case = self._review(document).case
        catch_up_to_send(case, document, self.units, self.vault, self.clock.now())
        words = carrying_over.open_copied_files(document, self.units, self.vault)
        with self._change() as uow:
            self._catch_up_within(case, document, uow)
            approvals.submit(
                document, person=identity().actor, uow=uow, clock=self.clock, vault=self.vault
            )
            if identity().by_cookie:
                page_views.require_seen(document, uow)
            carrying_over.carry_over(uow.find(PageCopy, source_document=document), words, uow)

    def send_back(self, document: str) -> None:
        """Open a submitted document for decisions again."""
        with self._change() as uow:
            approvals.send_back(document, uow=uow)

    def look(self, document: str, audiences: Sequence[Audience]) -> clearance.Clearance:
        """What must be seen before a document is approved for these audiences.

        In a browser that includes every new page. Raises Invalid ``audience-unknown`` for a family
        member who is not on the register.
        """
        if any(one.kind is AudienceKind.FAMILY for one in audiences):
            known = self.family(self._review(document).case)
            if any(one.label and one not in known for one in audiences):
                raise Invalid("audience-unknown", "This family member is not on the register.")
        actor = Actor(identity().actor, "approve")
        return clearance.look(
            document, audiences, units=self.units, vault=self.vault, actor=actor,
            with_pages=identity().by_cookie,
        )  # fmt: skip

    def answer_risks(
        self,
        document: str,
        audiences: Sequence[Audience],
        given: Sequence[clearance.Answered],
    ) -> int:
        """Record the approver's answers to residual risks; return how many changed."""
        looked = self.look(document, audiences)
        with self._change() as uow:
            return clearance.answer_risks(
                looked, given, person=identity().actor, uow=uow, vault=self.vault, clock=self.clock
            )

    def see_pages(self, document: str, seen: str, pages: Iterable[tuple[str, int]]) -> None:
        """Record that a second reader was shown these files' pages, with the decisions ``seen``.

        Raises Refused ``own-work``; Conflict ``review-not-submitted`` or ``decisions-changed``;
        Invalid ``item-missing`` or ``page-missing``.
        """
        person, by_file = identity().actor, defaultdict(list)
        for item, page in pages:
            by_file[item].append(page)
        require_other_person(self.authors(document), person)
        files = {key: self.file(document, key) for key in by_file}
        readings = {key: self.reading(file) for key, file in files.items()}
        with self._change() as uow:
            review = uow.get(Review, document)
            if review.state is not ReviewState.SUBMITTED:
                raise Conflict("review-not-submitted", "This document is not waiting for approval.")
            if seen != second_reading.digest_of(second_reading.decisions_of(review, uow)):
                raise Conflict("decisions-changed", _CHANGED)
            now = self.clock.now()
            for key, file in files.items():
                second_views.mark_seen(file, readings[key], by_file[key], person, now, uow)

    def confirm_pages(
        self, document: str, copies: Sequence[copy_reading.CopyToRead], receipts: Collection[str]
    ) -> int:
        """Record that a second reader confirmed the pages of some copies that have these receipts.

        Return how many pages are still unconfirmed. Raises Refused ``own-work``, and Conflict
        ``review-not-submitted``.
        """
        person = identity().actor
        require_other_person(self.authors(document), person)
        for copy in copies:
            copy.describe_pages()  # This builds it, which must not happen in a transaction.
        with self._change() as uow:
            if uow.get(Review, document).state is not ReviewState.SUBMITTED:
                raise Conflict("review-not-submitted", "This document is not waiting for approval.")
            for copy in copies:
                copy.confirm(receipts, person, uow)
            return sum(len(copy.list_unconfirmed(uow)) for copy in copies)

    def note(self, answer: RiskAnswer) -> str:
        """What the approver wrote beside a reason."""
        return clearance.open_note(answer, self.vault)

    def approve(self, document: str, audiences: Sequence[Audience]) -> list[str]:
        """Approve a document for audiences; their editions are built in the background.

        Raises Conflict ``copy-unread`` unless she has read the copies themselves. A program need
        not have read those of professionals.
        """
        looked = self.look(document, audiences)
        for relative, selection in looked.selections.items():
            require_submitted(relative, selection)
            require_confirmed(self.check_passages(self.open_record(document, relative), looked))
        to_read = [
            audience
            for audience in audiences
            if identity().by_cookie or is_read_as_copy(audience, is_paper=False)
        ]
        require_read_for_secrets(document, to_read, self.units, self.vault)
        copies = self.list_copies(document, to_read) if to_read else []
        for copy in copies:
            copy.describe_pages()  # This builds it, which must not happen in a transaction.
        with self._change() as uow:
            self._catch_up_within(uow.get(Review, document).case, document, uow)
            return approvals.approve(
                document,
                audiences,
                clearance=looked,
                policy_version=POLICY_VERSION,
                person=identity().actor,
                uow=uow,
                vault=self.vault,
                clock=self.clock,
                require_read=partial(copy_reading.require_read, copies),
            )

    def _catch_up_within(self, case: str, document: str, uow: UnitOfWork) -> None:
        """Take in a name that arrived a moment ago. If it changes anything, the step is refused."""
        with ignore_destroyed_key():
            if list_behind(case, [document], uow, self.vault):
                catch_up_documents(case, [document], uow, self.vault, self.clock.now())

    def open_record(self, document: str, relative: Audience) -> RelativesRecord:
        """A record with the passages that are chosen for a relative."""
        with self.units() as uow:
            stored = uow.get(CaseRegister, uow.get(Review, document).case)
        register = self.open_register(stored)
        return RelativesRecord(
            document, relative, register, cache(self.reading), self.units, self.vault
        )

    def check_passages(
        self, record: RelativesRecord, looked: clearance.Clearance | None = None
    ) -> Checking:
        """The same as its second reader sees it. ``looked`` are its questions, if at hand."""
        looked = looked or self.look(record.review.id, [record.audience])
        return Checking(record, looked)

    @contextmanager
    def _change(self) -> Iterator[UnitOfWork]:
        with self.units() as uow:
            yield uow
            uow.commit()
