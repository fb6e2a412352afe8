"""Turns an approval into a proved edition: build, sign, verify, seal, certify, announce.

The slow work is done outside any transaction and ends in an ``_Outcome``. One short transaction
then stores that, after checking again that the approval still holds.

An edition that the verifier stops is not kept, and nobody outside redaction hears of it. Its
document is opened for decisions again, with the places and, sealed, the words that were found.

A typeset edition is made together with those of its pictures, and all are stored at once.
"""

import hashlib
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, replace
from functools import partial

from services.redaction.domain.chronology_records import ChronologyFile
from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.marks.decisions import matches_register
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.papers.publications import UNNAMED, Publisher
from services.redaction.domain.reading.model import EditionKind, Reading
from services.redaction.domain.recipients.policy import POLICY_VERSION, replacements
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    EditionState,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
    Spot,
    SpotState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.records import EditionSummary
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.drawing.pixels import cover_spot
from services.redaction.engine.copies import pipeline
from services.redaction.engine.copies.line_states import count_lines
from services.redaction.engine.copies.proved_pictures import ProvedPictures
from services.redaction.engine.copies.resolution import choose_dpi
from services.redaction.engine.copies.signing import SignPdf
from services.redaction.engine.copies.stops import locate_stops
from services.redaction.engine.proving.grounds import Grounds, list_typed_pages
from services.redaction.handlers.approving.approvals import retire_earlier
from services.redaction.handlers.approving.copies.edition_plans import wanted_for
from services.redaction.handlers.approving.copies.picture_editions import (
    announce_left_pictures,
    find_picture_editions,
    is_left_to_holder,
)
from services.redaction.handlers.approving.typed_text.text_checker import Prove
from services.redaction.handlers.building.build_caches import SealedBuildCache
from services.redaction.handlers.building.contents_entries import make_entry
from services.redaction.handlers.building.edition_summaries import summarise_edition
from services.redaction.handlers.building.papers import add_paper, is_picture_of_paper
from services.redaction.handlers.building.searchable_guesses import keep_searchable_guesses
from services.redaction.handlers.deciding.copies.file_titles import CheckTitle
from services.redaction.handlers.documents.copies.proved_documents import announce_if_proved
from services.redaction.handlers.documents.copies.sealed_stops import seal_stops
from services.redaction.handlers.documents.copies.withdrawals import LIVE, announce_end
from services.redaction.handlers.documents.labels import reserving
from services.redaction.handlers.documents.papers.own_papers import list_unchosen, reopen_unchosen
from services.redaction.handlers.documents.register.stored_register import linked_part
from services.redaction.handlers.documents.reviews import (
    edition_context,
    open_reading,
    source_context,
)
from services.redaction.handlers.documents.second_reading.decision_hashes import item_decisions
from services.redaction.handlers.reading.detection.verifier_readings import (
    VerifierReadings,
    add_missed,
    list_kept_as_read,
)
from services.redaction.handlers.reading.unlocked_copies import UNLOCKED
from services.redaction.handlers.rules.copies.live import announce_questioned
from services.redaction.handlers.rules.reconciling import compare_copies
from services.redaction.handlers.rules.withholding.case_secrets import get_version
from services.redaction.handlers.rules.withholding.secret_origins import announce_secrets
from services.redaction.metrics import measured
from services.redaction.proof.certificate import Lines, Provenance, Signer, issue_certificate
from services.redaction.proof.report import Report
from services.redaction.readers.host.client import RenderedPage, render_pages
from shared.contracts.envelope import Event, canonical
from shared.domain.copies.audience import Audience
from shared.domain.errors import Corrupt, Invalid
from shared.ports.clock import Clock
from shared.ports.retry import commit_with_retry
from shared.ports.sandbox import Sandbox
from shared.ports.source import BytesSource
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, ObjectContext, SealedObject, Vault
from shared.sealed.edition_pictures import PICTURE_SUFFIX
from shared.sealed.edition_titles import seal_title

_BUILDER = Actor("redaction", "build-edition")
_MOST_PLACES = 50
_FOUND_AS = {
    "withheld": "withheld passage",
    "secret": "words withheld or taken out elsewhere",
    "words-missing": "fewer words than the original",
    "words-differ": "words that differ from the author's",
    "cover-not-opaque": "a cover that can be seen through",
    "ink-lost": "ink of the original that is missing",
    "ink-added": "ink that the original does not have",
    "word-moved": "a word that has left its column",
    "hidden-ink-as-label": "a label that shows covered ink",
    "picture-not-proved": "a picture that was not proved",
}
_CLOSED = frozenset({str(ReviewState.WITHDRAWN), str(ReviewState.SUPERSEDED)})


@dataclass(frozen=True, slots=True)
class Workshop:
    """The dependencies of building.

    ``sign`` makes the certificate, and ``sign_pdf`` the signature inside a PDF. ``dpi`` is the
    resolution of rebuilt pages. Without ``check_title`` no typed title goes out. Without
    ``verifier`` scanned pages are drawn and read for each edition.
    """

    units: UnitOfWorkFactory
    vault: Vault
    sandbox: Sandbox
    clock: Clock
    sign: Signer
    sign_pdf: SignPdf
    prove: Prove = pipeline.prove
    dpi: int = pipeline.DPI
    check_title: CheckTitle = lambda _case, _audience, _title: False
    verifier: VerifierReadings | None = None
    publisher: Publisher = UNNAMED
    check_heading: CheckTitle | None = None
    """Checks a record's own title in place of ``check_title``, where it may have a day."""


@dataclass(frozen=True, slots=True)
class _Job:
    """One edition to build, with all that decides its content."""

    edition: Edition
    review: Review
    item: Item
    wanted: pipeline.Wanted
    reading: Reading
    linked: Register | None = None
    """The entries from linked cases, if they need a proof of their own."""
    summary: EditionSummary | None = None
    pictures: Sequence[Edition] = ()
    """The editions of the pictures that it shows, once it is built."""

    @property
    def file_type(self) -> str:
        return pipeline.edition_type(self.reading, self.wanted)


@dataclass(frozen=True, slots=True)
class _Outcome:
    """What became of an edition. Nothing is in the database until ``store`` is called."""

    edition: Edition
    store: Callable[[UnitOfWork], None]

    @property
    def is_proved(self) -> bool:
        return bool(self.edition.object)


def on_edition_approved(event: Event, uow: UnitOfWork, *, workshop: Workshop) -> None:
    """Build and prove one approved edition, and announce whether it was proved or blocked.

    A picture's edition is left to the event of its file's, if that is still to be built.
    """
    with workshop.units() as early:
        known = early.find(Edition, id=event.body["edition"])
        if not known or is_left_to_holder(known[0], early):
            return
    edition = known[0]
    outcomes = []
    if edition.state is EditionState.APPROVED:
        outcomes = _make_with_pictures(edition, workshop)

    store = partial(_store_outcomes, edition, outcomes, uow)
    if any(outcome.is_proved for outcome in outcomes):
        commit_with_retry(store, uow)  # A lost race is not worth building it all again.
    else:
        store()


def _store_outcomes(edition: Edition, outcomes: Sequence[_Outcome], uow: UnitOfWork) -> None:
    for outcome in outcomes:
        outcome.store(uow)
    announce_left_pictures(edition, uow)


def _make_with_pictures(edition: Edition, workshop: Workshop) -> list[_Outcome]:
    """Return the outcome of an edition, then those of its pictures that were still to be built."""
    with workshop.units() as uow:
        stale_reason = _stale_reason(edition, uow)
        secrets_version = get_version(edition.case, uow)
        unchosen = list_unchosen(uow.get(Review, edition.document), uow)
    if stale_reason:
        return [_refuse(edition, stale_reason, workshop)]
    if unchosen:
        # Older releases changed a paper's dates and ages by rule. A person must choose them first.
        return [_refuse(edition, "changes-not-chosen", workshop)]

    job = _plan_job(edition, workshop)
    labeller = reserved_labels(
        edition.case, job.reading, job.wanted, workshop.units, workshop.vault
    )
    parts = pipeline.list_picture_parts(job.reading, job.wanted)
    picture_editions, picture_outcomes = _make_pictures(job, parts, workshop)

    has_logo = job.wanted.paper and job.wanted.paper.publisher.logo
    with ExitStack() as stack:
        pictures = None
        if parts or has_logo:
            pictures = stack.enter_context(ProvedPictures())
            for part, picture in picture_editions.items():
                content = workshop.vault.read(picture.object, edition_context(picture), _BUILDER)
                pictures.add(part, content)
        outcome = _make_file(job, labeller, pictures, picture_editions, secrets_version, workshop)
    return [outcome, *picture_outcomes]


def _make_pictures(
    job: _Job, parts: Sequence[int], workshop: Workshop
) -> tuple[dict[int, Edition], list[_Outcome]]:
    """Build those of a file's pictures that are approved for its recipient and not yet built.

    Return all its proved pictures by part, and the outcomes of those that were built just now.
    """
    if not parts:
        return {}, []
    with workshop.units() as uow:
        live = find_picture_editions(job.item, job.edition.audience, parts, uow)
        current = {
            part: picture for part, picture in live.items() if not _stale_reason(picture, uow)
        }
    outcomes: list[_Outcome] = []
    for part, picture in current.items():
        if picture.state is not EditionState.APPROVED:
            continue
        try:
            outcomes += _make_with_pictures(picture, workshop)
        except Corrupt:
            continue  # It is announced again, and then raises the alarm by itself.
        current[part] = outcomes[-1].edition
    proved = {part: picture for part, picture in current.items() if picture.object}
    return proved, outcomes


def _make_file(
    job: _Job,
    labeller: Labeller,
    pictures: ProvedPictures | None,
    picture_editions: Mapping[int, Edition],
    secrets_version: int,
    workshop: Workshop,
) -> _Outcome:
    """Build, sign, prove, seal and certify one file. Nothing is written to the database."""
    edition = job.edition
    lines = count_lines(job.reading, job.wanted, labeller)
    if lines.unchecked:
        return _refuse(edition, "lines-not-checked", workshop)

    with (
        pipeline.Witness() as witness,
        SealedBuildCache(job.item, workshop.dpi, workshop.vault, _BUILDER) as cache,
        measured("build") as record_pages_built,
    ):
        witness.memo = cache.proofs
        try:
            built = _build(job, labeller, witness, pictures, cache, workshop)
        except Invalid as refusal:
            return _refuse(edition, refusal.code, workshop)
        if job.file_type == "pdf":
            built = workshop.sign_pdf(built, workshop.clock.now())

        evidence = pictures or witness
        report = _verify(built, labeller, job, workshop, evidence)
        if report.clean:
            sealed, sealed_content = _seal_edition(job, built, workshop.vault)
            if sealed_content is not built:
                # An earlier attempt sealed other bytes. Those will go out, so they need the proof.
                report = _verify(sealed_content, labeller, job, workshop, evidence)
            record_pages_built(job.reading)
        if not report.clean:
            return _refuse_for_findings(job, report, labeller, witness, workshop)
        cache.keep()

    title, sealed_typed_title, contents_entry = make_entry(
        edition,
        job.review,
        job.reading,
        job.wanted,
        labeller,
        check=workshop.check_title,
        check_heading=workshop.check_heading,
        units=workshop.units,
        vault=workshop.vault,
    )
    if not seal_title(edition.case, sealed.object, title, workshop.vault, _BUILDER, contents_entry):
        # An earlier attempt sealed a different title, which cannot be replaced.
        return _refuse(edition, "decisions-changed", workshop)
    keep_searchable_guesses(
        sealed.object,
        job.item,
        job.reading,
        job.wanted,
        workshop.prove,
        workshop.units,
        workshop.vault,
    )
    certificate = _certify(job, report, lines, workshop)

    if pictures:
        job = replace(job, pictures=[picture_editions[part] for part in pictures.shown])
    return _Outcome(
        replace(edition, object=sealed.object, sha256=sealed.sha256),
        partial(_store, job, sealed, certificate, sealed_typed_title, secrets_version, workshop),
    )


def _refuse(edition: Edition, reason: str, workshop: Workshop) -> _Outcome:
    return _Outcome(edition, partial(_block, edition, reason, (), workshop=workshop))


def _refuse_for_findings(
    job: _Job, report: Report, labeller: Labeller, witness: pipeline.Witness, workshop: Workshop
) -> _Outcome:
    """Return the outcome of an edition in which the verifier found something."""
    page_readings = witness.list_readings()
    written = pipeline.written(job.reading, job.wanted, labeller)
    stops = locate_stops(report.findings, job.reading, job.wanted, written)
    sealed_stops = seal_stops(job.edition, stops, workshop.vault)
    return _Outcome(job.edition, partial(_stop, job, report, sealed_stops, page_readings, workshop))


def _build(
    job: _Job,
    labeller: Labeller,
    witness: pipeline.Witness,
    pictures: ProvedPictures | None,
    cache: SealedBuildCache,
    workshop: Workshop,
) -> bytes:
    """Return the edition. Its scanned pages are made from the pixels that the verifier has read."""
    wanted, grounds = job.wanted, None
    dpi = choose_dpi(job.reading, workshop.dpi)
    if pipeline.is_paged(job.reading, wanted):
        # The verifier is not told of a word that one person alone kept. If it reads a registered
        # value there, that is a finding.
        kept_alone = _find_kept_by_one_person(job, workshop)
        wanted = replace(wanted, kept=[place for place in wanted.kept if place not in kept_alone])
        if verifier := workshop.verifier:
            grounds = verifier.open_grounds(job.item, job.reading, _BUILDER)
            witness.open_pages = partial(verifier.open_all_pages, job.item, job.reading, _BUILDER)
        else:
            grounds = _draw_grounds(
                job.item, job.reading, workshop.vault, workshop.sandbox, _BUILDER, dpi
            )
            if grounds:
                grounds.read(job.reading)
    render = _make_renderer(job.item, workshop.vault, workshop.sandbox, _BUILDER, dpi)
    return pipeline.build(job.reading, wanted, labeller, render, witness, pictures, cache, grounds)


def _find_kept_by_one_person(job: _Job, workshop: Workshop) -> set[tuple[int, int]]:
    """Return the places of the kept marks that nobody took for a registered value."""
    with workshop.units() as uow:
        kept_marks = uow.find(Proposal, item=job.item.id, state=ProposalState.REJECTED)
    kept_as_read = list_kept_as_read(job.reading.text, kept_marks, job.wanted.register)
    places = {(mark.start, mark.end) for mark in kept_as_read}
    registered = {(mark.start, mark.end) for mark in kept_marks if matches_register(mark)}
    return places - registered


def _stop(
    job: _Job,
    report: Report,
    sealed_stops: bytes,
    page_readings: Mapping[int, str],
    workshop: Workshop,
    uow: UnitOfWork,
) -> None:
    """Block an edition for what the verifier found, and propose that if it never was."""
    _block(job.edition, "verifier-found", _places(report), uow, workshop, sealed_stops)
    review = uow.get(Review, job.review.id)
    is_open_again = review.state is ReviewState.PROPOSED and review.version == job.item.version
    if page_readings and is_open_again:
        add_missed(job.item, job.reading, page_readings, uow, workshop.vault, _BUILDER)


def _store(
    job: _Job,
    sealed: SealedObject,
    certificate: SealedObject,
    sealed_title: bytes | None,
    secrets_version: int,
    workshop: Workshop,
    uow: UnitOfWork,
) -> None:
    """Store a proved edition. ``secrets_version`` is that of the case when building began."""
    _record_proved(job, sealed, certificate, sealed_title, uow, workshop)
    if sealed_title and get_version(job.edition.case, uow) != secrets_version:
        # Typed titles were checked against the new secrets before this one was stored.
        announce_secrets(job.edition.case, uow)


def _stale_reason(edition: Edition, uow: UnitOfWork) -> str:
    """Return why an approved edition must not be built any more, or nothing if it may be."""
    review = uow.get(Review, edition.document)
    if review.state in {ReviewState.WITHDRAWN, ReviewState.SUPERSEDED}:
        return str(review.state)
    if review.version != edition.version:
        return str(ReviewState.SUPERSEDED)
    if uow.get(CaseRegister, edition.case).version != edition.register_version:
        return "register-changed"
    item = uow.get(Item, edition.item)
    if item_decisions(item, review, POLICY_VERSION, uow, edition.audience) != edition.decisions:
        return "decisions-changed"
    return ""


def _plan_job(edition: Edition, workshop: Workshop) -> _Job:
    """Open the edition's file, and work out what its recipient may read of it."""
    units, vault = workshop.units, workshop.vault
    with units() as uow:
        review = uow.get(Review, edition.document)
        item = uow.get(Item, edition.item)
        register_record = uow.get(CaseRegister, edition.case)
        is_figure = is_picture_of_paper(item, uow)
    reading = open_reading(item, vault, _BUILDER)
    audience = Audience.parse(edition.audience)
    wanted = wanted_for(item, reading, audience, units, vault, _BUILDER)
    linked = linked_part(register_record, wanted.register, audience)

    is_clean = partial(_is_clean_name, (wanted.register, linked), audience, workshop.prove)
    wanted = add_paper(
        wanted, item, reading, workshop.publisher, units=units, vault=vault, is_clean=is_clean
    )
    summary = summarise_edition(edition, item, reading, wanted, units)
    wanted = replace(wanted, is_figure=is_figure)
    return _Job(edition, review, item, wanted, reading, linked, summary)


def _is_clean_name(
    registers: Sequence[Register | None], audience: Audience, prove: Prove, name: str
) -> bool:
    """Return whether the verifier finds nothing in a name that a paper would print."""
    for register in registers:
        if register and not prove("name.txt", name.encode(), register, audience).clean:
            return False
    return True


def written_for(
    item: Item,
    reading: Reading,
    audience: Audience,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    actor: Actor,
) -> list[Replacement]:
    """Return what an edition would write in place of what, if every open mark were taken out."""
    wanted = wanted_for(item, reading, audience, units, vault, actor, open_too=True)
    labeller = reserved_labels(item.case, reading, wanted, units, vault)
    return pipeline.written(reading, wanted, labeller)


def plan_draft(
    item: Item,
    reading: Reading,
    audience: Audience,
    publisher: Publisher,
    units: UnitOfWorkFactory,
    vault: Vault,
    actor: Actor,
) -> pipeline.Wanted:
    """Return the plan of an edition that is not approved yet. What is undecided is hidden."""
    wanted = wanted_for(item, reading, audience, units, vault, actor, open_too=True)
    wanted = add_paper(wanted, item, reading, publisher, units=units, vault=vault)
    undecided_spots = []
    with units() as uow:
        is_figure = is_picture_of_paper(item, uow)
        if pipeline.is_paged(reading, wanted):
            undecided_spots = uow.find(Spot, item=item.id, state=SpotState.OPEN)
    regions = [*wanted.regions, *map(cover_spot, undecided_spots)]
    return replace(wanted, regions=regions, is_figure=is_figure)


def build_draft(
    item: Item,
    reading: Reading,
    wanted: pipeline.Wanted,
    labeller: Labeller,
    *,
    vault: Vault,
    sandbox: Sandbox,
    actor: Actor,
    pages: Sequence[int] = (),
    pictures: ProvedPictures | None = None,
    keep_grounds: Callable[[Callable[[], bytes]], bytes] = lambda draw: draw(),
) -> bytes:
    """Build the edition of ``plan_draft``: only these ``pages``, if it keeps the source's.

    Their grounds are the same for every recipient, so ``keep_grounds`` may spare drawing them.
    """
    is_paged = pipeline.is_paged(reading, wanted)
    dpi = choose_dpi(reading, pipeline.DPI)
    if pages and is_paged:
        chosen = tuple(page for page in reading.pages if page.number in pages)
        if not chosen:
            raise Invalid("page-missing", "There is no such page.")
        reading = replace(reading, pages=chosen, edition=EditionKind.PAGE)
        wanted = replace(wanted, regions=[box for box in wanted.regions if box.page in pages])
        pages = [page.number for page in chosen]

    render = _make_renderer(item, vault, sandbox, actor, dpi, pages)

    def dump_grounds() -> bytes:
        drawn = _draw_grounds(item, reading, vault, sandbox, actor, dpi)
        return b"".join(drawn.dump()) if drawn else b""

    dumped = keep_grounds(dump_grounds) if is_paged else b""
    grounds = Grounds.load(BytesSource(dumped)) if dumped else None
    return pipeline.build(reading, wanted, labeller, render, pictures=pictures, grounds=grounds)


def reserved_labels(
    case: str, reading: Reading, wanted: pipeline.Wanted, units: UnitOfWorkFactory, vault: Vault
) -> Labeller:
    """Return the case's labels, having stored all that this edition needs before it is built.

    So two editions that are built side by side never give one label to two people, and an attempt
    that is made again finds its labels as they were.
    """

    def use(labeller: Labeller) -> Labeller:
        replacements(reading.text, wanted.spans, wanted.audience, wanted.register, labeller)
        return labeller

    return reserving(case, use, units=units, vault=vault)


def _make_renderer(
    item: Item, vault: Vault, sandbox: Sandbox, actor: Actor, dpi: int, pages: Sequence[int] = ()
) -> pipeline.Render:
    def render() -> Iterator[RenderedPage]:
        source = vault.open(item.object, source_context(item), actor)
        return render_pages(sandbox, source, dpi, tuple(pages) or None)

    return render


def _draw_grounds(
    item: Item, reading: Reading, vault: Vault, sandbox: Sandbox, actor: Actor, dpi: int
) -> Grounds | None:
    if not list_typed_pages(reading):
        return None
    return Grounds.draw(sandbox, vault.open(item.object, source_context(item), actor), reading, dpi)


def certificate_context(edition: Edition) -> ObjectContext:
    """Return what the sealed certificate of an edition is bound to."""
    return replace(edition_context(edition), kind="certificate")


def _verify(
    content: bytes,
    labeller: Labeller,
    job: _Job,
    workshop: Workshop,
    evidence: pipeline.Evidence,
) -> Report:
    """Have the verifier search an edition. Return its first report with findings, or its last."""
    name, wanted = f"edition.{job.file_type}", job.wanted
    kept = pipeline.kept(job.reading, wanted, labeller)
    if job.linked:
        report = workshop.prove(name, content, job.linked, wanted.audience, kept, evidence)
        if not report.clean:
            return report
    withheld = pipeline.withheld_words(job.reading, wanted, labeller)
    if withheld is None:
        return workshop.prove(name, content, wanted.register, wanted.audience, kept, evidence)
    return workshop.prove(name, content, wanted.register, wanted.audience, kept, evidence, withheld)


def _seal_edition(job: _Job, built: bytes, vault: Vault) -> tuple[SealedObject, bytes]:
    """Seal what was built and proved. Return the object, and the bytes that it really holds.

    If an earlier attempt died after sealing, the object holds the bytes of that attempt.
    """
    edition = job.edition
    object_id = f"{edition.id}.{edition.revision}"
    if job.wanted.is_figure:
        object_id += PICTURE_SUFFIX
    context = edition_context(edition)
    sealed = vault.seal(object_id, context, [built], _BUILDER)
    if sealed.sha256 == hashlib.sha256(built).hexdigest():
        return sealed, built
    return sealed, vault.read(sealed.object, context, _BUILDER)


def _certify(job: _Job, report: Report, lines: Lines, workshop: Workshop) -> SealedObject:
    """Sign and seal the certificate, which names the source as it was sent and not as unlocked."""
    edition = job.edition
    source = workshop.vault.describe(job.item.object.removesuffix(UNLOCKED))
    provenance = Provenance(
        source_sha256=source.sha256,
        register_version=edition.register_version,
        policy_version=POLICY_VERSION,
        decisions_sha256=edition.decisions,
        approver_id=edition.approver,
        created_at=workshop.clock.now(),
        lines=lines,
    )
    certificate = issue_certificate(provenance, report, workshop.sign)
    return workshop.vault.seal(
        f"{edition.id}.{edition.revision}.certificate",
        certificate_context(edition),
        [certificate],
        _BUILDER,
    )


def _places(report: Report) -> tuple[str, ...]:
    """Return where the verifier found something, without any words of the document."""
    places = set()
    for finding in report.findings:
        place = _FOUND_AS.get(finding.reason, finding.place)
        if finding.page:
            place = f"{place} page {finding.page}"
        places.add(place)
    return tuple(sorted(places))[:_MOST_PLACES]


def _find_approved(edition: Edition, uow: UnitOfWork) -> Edition | None:
    """Return the edition as it is now, if it is still to be built.

    Its row may be gone, because approving a withdrawn edition again removes it.
    """
    found = uow.find(Edition, id=edition.id, state=EditionState.APPROVED)
    return found[0] if found else None


def _block(
    edition: Edition,
    reason: str,
    places: tuple[str, ...],
    uow: UnitOfWork,
    workshop: Workshop,
    sealed_stops: bytes | None = None,
) -> None:
    """Stop an edition and open its document for decisions again.

    An edition of a document that is closed is withdrawn in silence: nobody was told of it.
    """
    current = _find_approved(edition, uow)
    if current is None:
        return
    closed = reason in _CLOSED
    state = EditionState.WITHDRAWN if closed else EditionState.BLOCKED
    uow.save(replace(current, state=state, reason=reason, places=places, sealed_stops=sealed_stops))
    uow.remove(ApprovedCopy, edition.id)
    _log(edition, f"edition-{state}", {"reason": reason, "places": len(places)}, workshop)
    if closed:
        return
    review = uow.get(Review, edition.document)
    if review.state is ReviewState.SUBMITTED:
        uow.save(replace(review, state=ReviewState.PROPOSED, submitted_by="", submitted_at=None))
    reopen_unchosen(review, uow)
    announce_end("edition.blocked", edition, reason, uow)


def _record_proved(
    job: _Job,
    sealed: SealedObject,
    certificate: SealedObject,
    sealed_title: bytes | None,
    uow: UnitOfWork,
    workshop: Workshop,
) -> None:
    """Mark an edition as proved and announce it, or block it if its approval has lapsed."""
    edition = job.edition
    current = _find_approved(edition, uow)
    if current is None:
        return  # It was withdrawn while it was being built.
    stale_reason = _stale_reason(current, uow)
    if not stale_reason and not all(_hold_picture(picture, uow) for picture in job.pictures):
        stale_reason = "decisions-changed"
    if stale_reason:
        _block(edition, stale_reason, (), uow, workshop)
        return
    # A change that was made at the same moment as the approval has not seen this edition.
    compare_copies(edition.case, [edition.document], uow, workshop.vault)
    if _find_approved(edition, uow) is None:
        return

    proved = replace(
        current,
        state=EditionState.PROVED,
        reason="",
        places=(),
        sealed_stops=None,
        object=sealed.object,
        certificate=certificate.object,
        sha256=sealed.sha256,
        file_type=job.file_type,
        sealed_title=sealed_title,
        pictures=tuple(picture.id for picture in job.pictures) or None,
    )
    uow.save(proved)
    if job.summary:
        uow.add(job.summary)
    retire_earlier(proved, uow)
    _announce_edition(proved, edition.approver, uow)
    for record in uow.find(ApprovedCopy, id=proved.id):
        if record.open_questions:
            announce_questioned(proved, uow, is_open=True)
    announce_if_proved(uow.get(Review, proved.document), proved.audience, uow)
    _request_chronology(proved, uow)
    _log(edition, "edition-proved", {"sha256": sealed.sha256}, workshop)


def _announce_edition(proved: Edition, approver: str, uow: UnitOfWork) -> None:
    uow.emit(
        "edition.proved",
        case=proved.case,
        aggregate=proved.document,
        body={
            "edition": proved.id,
            "document": proved.document,
            "version": proved.version,
            "audience": proved.audience,
            "object": proved.object,
            "certificate": proved.certificate,
            "sha256": proved.sha256,
            "approver": approver,
            "file_type": proved.file_type,
        },
    )


def _request_chronology(proved: Edition, uow: UnitOfWork) -> None:
    """Have this recipient's rows made, if the file is one of the chronology's."""
    if uow.count(ChronologyFile, id=proved.item):
        body = {"document": proved.document, "request": ""}
        uow.emit("chronology.requested", case=proved.case, aggregate=f"{proved.id}.rows", body=body)


def _hold_picture(shown: Edition, uow: UnitOfWork) -> bool:
    """Return whether a picture's edition is proved with these bytes, or will be in this commit."""
    live = uow.find(Edition, id=shown.id, state=LIVE)
    if not live:
        return False
    current = live[0]
    # Writing its row makes a withdrawal at the same moment run again, and see what shows it.
    uow.save(current)
    if current.state is EditionState.PROVED and current.sha256 != shown.sha256:
        return False
    return not _stale_reason(current, uow)


def _log(edition: Edition, kind: str, facts: dict[str, str | int], workshop: Workshop) -> None:
    about: dict[str, str | int] = {
        "edition": edition.id,
        "document": edition.document,
        "audience": edition.audience,
        "approver": edition.approver,
    }
    about |= facts
    digest = hashlib.sha256(canonical(about)).hexdigest()[:16]
    # The id follows the facts: an attempt made again may have another outcome than one that died.
    entry = f"{edition.id}.{edition.revision}.{kind}.{digest}"
    workshop.vault.log(LogEntry(entry, kind, edition.case, about))
