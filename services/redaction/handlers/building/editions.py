"""From an approval to a proved edition: build, sign, verify, seal, certify, announce.

An edition that the verifier stops is not kept and nobody outside redaction hears of it; the
document is opened again for decisions, with the places and, sealed, the words that were found.

A typeset edition is made together with those of its pictures, and all are stored at once.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, replace
from functools import partial

from services.redaction.domain.chronology_records import ChronologyFile
from services.redaction.domain.decisions import matches_register
from services.redaction.domain.labels import Labeller
from services.redaction.domain.papers import UNNAMED, Publisher
from services.redaction.domain.policy import POLICY_VERSION, replacements
from services.redaction.domain.reading import EditionKind, Reading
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
from services.redaction.domain.register import Register
from services.redaction.domain.second_reading import EditionSummary
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pixels import cover_spot
from services.redaction.engine import pipeline
from services.redaction.engine._stops import locate_stops
from services.redaction.engine.line_states import count_lines
from services.redaction.engine.proved_pictures import ProvedPictures
from services.redaction.engine.resolution import choose_dpi
from services.redaction.engine.signing import SignPdf
from services.redaction.handlers.approving.approvals import retire_earlier
from services.redaction.handlers.approving.edition_plans import wanted_for
from services.redaction.handlers.approving.picture_editions import (
    announce_left_pictures,
    find_picture_editions,
    is_left_to_holder,
)
from services.redaction.handlers.approving.text_checker import Prove
from services.redaction.handlers.building.build_caches import SealedBuildCache
from services.redaction.handlers.building.contents_entries import make_entry
from services.redaction.handlers.building.edition_summaries import summarise_edition
from services.redaction.handlers.building.papers import add_paper, is_picture_of_paper
from services.redaction.handlers.building.searchable_guesses import keep_searchable_guesses
from services.redaction.handlers.deciding.file_titles import CheckTitle
from services.redaction.handlers.documents._sealed_stops import seal_stops
from services.redaction.handlers.documents.decision_hashes import item_decisions
from services.redaction.handlers.documents.labels import reserving
from services.redaction.handlers.documents.own_papers import list_unchosen, reopen_unchosen
from services.redaction.handlers.documents.reviews import (
    current_items,
    edition_context,
    open_reading,
    source_context,
)
from services.redaction.handlers.documents.stored_register import linked_part
from services.redaction.handlers.documents.withdrawals import LIVE, announce_end
from services.redaction.handlers.reading.unlocked_copies import UNLOCKED
from services.redaction.handlers.reading.verifier_readings import (
    VerifierReadings,
    add_missed,
    list_kept_as_read,
)
from services.redaction.handlers.rules.case_secrets import get_version
from services.redaction.handlers.rules.secret_origins import announce_secrets
from services.redaction.metrics import measured
from services.redaction.proof.certificate import Lines, Provenance, Signer, issue_certificate
from services.redaction.proof.report import Report
from services.redaction.readers.host.client import RenderedPage, render_pages
from shared.contracts.envelope import Event, canonical
from shared.domain.audience import Audience
from shared.domain.errors import Corrupt, Invalid
from shared.edition_pictures import PICTURE_SUFFIX
from shared.edition_titles import seal_title
from shared.ports.clock import Clock
from shared.ports.retry import commit_with_retry
from shared.ports.sandbox import Sandbox
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, ObjectContext, SealedObject, Vault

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
    "hidden-ink-as-label": "a label that shows covered ink",
    "picture-not-proved": "a picture that was not proved",
}
_CLOSED = frozenset({str(ReviewState.WITHDRAWN), str(ReviewState.SUPERSEDED)})


@dataclass(frozen=True, slots=True)
class Workshop:
    """What building needs.

    ``sign`` makes the certificate, ``sign_pdf`` the signature inside a PDF; ``dpi`` is of pages
    rebuilt. Without ``check_title`` no typed title goes out. Without ``verifier`` scanned
    pages are drawn and read for each edition.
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


@dataclass(frozen=True, slots=True)
class _Job:
    edition: Edition
    review: Review
    item: Item
    wanted: pipeline.Wanted
    reading: Reading
    linked: Register | None = None
    summary: EditionSummary | None = None
    pictures: Sequence[Edition] = ()

    @property
    def file_type(self) -> str:
        return pipeline.edition_type(self.reading, self.wanted)


@dataclass(frozen=True, slots=True)
class _Outcome:
    """What became of an edition: ``store`` makes it so. If it is proved, it has its object."""

    edition: Edition
    store: Callable[[UnitOfWork], None]


def on_edition_approved(event: Event, uow: UnitOfWork, *, workshop: Workshop) -> None:
    """Build and prove one approved edition; blocked or proved, the outcome is announced.

    A picture's edition is left to the event of its file's, if that is still to be built.
    """
    with workshop.units() as early:
        known = early.find(Edition, id=event.body["edition"])
        if not known or is_left_to_holder(known[0], early):
            return
    edition = known[0]
    outcomes = _make(edition, workshop) if edition.state is EditionState.APPROVED else []

    def store() -> None:
        for one in outcomes:
            one.store(uow)
        announce_left_pictures(edition, uow)

    if any(one.edition.object for one in outcomes):
        commit_with_retry(store, uow)  # a lost race is not worth building it all again
    else:
        store()


def _make(edition: Edition, workshop: Workshop) -> list[_Outcome]:
    """The outcome of an edition, and then those of its pictures that were still to be built."""
    with workshop.units() as early:
        stale, secrets_version = _stale_reason(edition, early), get_version(edition.case, early)
        unchosen = list_unchosen(early.get(Review, edition.document), early)
    if stale or unchosen:
        return [_refuse(edition, stale or "changes-not-chosen", workshop)]
    job = _job(edition, workshop)
    labeller = reserved_labels(
        edition.case, job.reading, job.wanted, workshop.units, workshop.vault
    )
    parts = pipeline.list_picture_parts(job.reading, job.wanted)
    proved, outcomes = _make_pictures(job, parts, workshop) if parts else ({}, [])
    with ExitStack() as stack:
        has_logo = job.wanted.paper and job.wanted.paper.publisher.logo
        pictures = stack.enter_context(ProvedPictures()) if parts or has_logo else None
        if pictures:
            for part, one in proved.items():
                pictures.add(part, workshop.vault.read(one.object, edition_context(one), _BUILDER))
        own = _make_file(job, labeller, pictures, proved, secrets_version, workshop)
    return [own, *outcomes]


def _make_pictures(
    job: _Job, parts: Sequence[int], workshop: Workshop
) -> tuple[dict[int, Edition], list[_Outcome]]:
    """By part, the recipient's proved editions of a file's pictures; and those made just now."""
    with workshop.units() as uow:
        found = find_picture_editions(job.item, job.edition.audience, parts, uow)
        found = {part: one for part, one in found.items() if not _stale_reason(one, uow)}
    outcomes: list[_Outcome] = []
    for part, edition in found.items():
        if edition.state is EditionState.APPROVED:
            try:
                outcomes += _make(edition, workshop)
            except Corrupt:
                continue  # it is announced again, and raises the alarm by itself
            found[part] = outcomes[-1].edition
    return {part: one for part, one in found.items() if one.object}, outcomes


def _make_file(
    job: _Job,
    labeller: Labeller,
    pictures: ProvedPictures | None,
    by_part: Mapping[int, Edition],
    secrets_version: int,
    workshop: Workshop,
) -> _Outcome:
    """Build, sign, prove, seal and certify one file. Nothing is written to the database."""
    edition, lines = job.edition, count_lines(job.reading, job.wanted, labeller)
    if lines.unchecked:
        return _refuse(edition, "lines-not-checked", workshop)
    with (
        pipeline.Witness() as witness,
        SealedBuildCache(job.item, workshop.dpi, workshop.vault, _BUILDER) as cache,
        measured("build") as built_pages_of,
    ):
        witness.memo = cache.proofs
        try:
            made = _build(job, labeller, witness, pictures, cache, workshop)
        except Invalid as refusal:
            return _refuse(edition, refusal.code, workshop)
        if job.file_type == "pdf":
            made = workshop.sign_pdf(made, workshop.clock.now())
        report = _proved(made, labeller, job, workshop, pictures or witness)
        if report.clean:
            sealed, content = _sealed(job, made, workshop.vault)
            if content is not made:
                report = _proved(content, labeller, job, workshop, pictures or witness)
            built_pages_of(job.reading)
        if not report.clean:
            readings = witness.shown.list_readings()
            written = pipeline.written(job.reading, job.wanted, labeller)
            stops = locate_stops(report.findings, job.reading, job.wanted, written)
            sealed_stops = seal_stops(edition, stops, workshop.vault)
            return _Outcome(edition, partial(_stop, job, report, sealed_stops, readings, workshop))
        cache.keep()
    title, typed, entry = make_entry(
        edition, job.review, job.reading, job.wanted, labeller,
        check=workshop.check_title, units=workshop.units, vault=workshop.vault,
    )  # fmt: skip
    if not seal_title(edition.case, sealed.object, title, workshop.vault, _BUILDER, entry):
        return _refuse(edition, "decisions-changed", workshop)
    keep_searchable_guesses(
        sealed.object, job.item, job.reading, job.wanted, workshop.prove, workshop.units,
        workshop.vault,
    )  # fmt: skip
    certificate = _certify(job, report, lines, workshop)
    job = replace(job, pictures=[by_part[part] for part in pictures.shown] if pictures else ())
    return _Outcome(
        replace(edition, object=sealed.object, sha256=sealed.sha256),
        partial(_store, job, sealed, certificate, typed, secrets_version, workshop),
    )


def _refuse(edition: Edition, reason: str, workshop: Workshop) -> _Outcome:
    return _Outcome(edition, partial(_block, edition, reason, (), workshop=workshop))


def _build(
    job: _Job,
    labeller: Labeller,
    witness: pipeline.Witness,
    pictures: ProvedPictures | None,
    cache: SealedBuildCache,
    workshop: Workshop,
) -> bytes:
    """The edition, its scanned pages made from the pixels that the verifier has read.

    The witness hears of no word that one person alone kept: a value read there is a finding.
    """
    wanted = job.wanted
    if pipeline.is_paged(job.reading, wanted):
        with workshop.units() as uow:
            marks = uow.find(Proposal, item=job.item.id, state=ProposalState.REJECTED)
        alone = {
            (p.start, p.end) for p in list_kept_as_read(job.reading.text, marks, wanted.register)
        }
        alone -= {(p.start, p.end) for p in marks if matches_register(p)}
        wanted = replace(wanted, kept=[one for one in wanted.kept if one not in alone])
        if workshop.verifier:
            witness.shown = workshop.verifier.open_all_pages(job.item, job.reading, _BUILDER)
    render = _renderer(
        job.item, workshop.vault, workshop.sandbox, _BUILDER, choose_dpi(job.reading, workshop.dpi)
    )
    return pipeline.build(job.reading, wanted, labeller, render, witness, None, pictures, cache)


def _stop(
    job: _Job,
    report: Report,
    sealed_stops: bytes,
    readings: Mapping[int, str],
    workshop: Workshop,
    uow: UnitOfWork,
) -> None:
    """Block an edition for what the verifier found, and propose that if it never was."""
    _block(job.edition, "verifier-found", _places(report), uow, workshop, sealed_stops)
    review = uow.get(Review, job.review.id)
    if readings and (review.state, review.version) == (ReviewState.PROPOSED, job.item.version):
        add_missed(job.item, job.reading, readings, uow, workshop.vault, _BUILDER)


def _store(
    job: _Job,
    sealed: SealedObject,
    certificate: SealedObject,
    typed: bytes | None,
    secrets_version: int,
    workshop: Workshop,
    uow: UnitOfWork,
) -> None:
    _announce(job, sealed, certificate, typed, uow, workshop)
    if typed and get_version(job.edition.case, uow) != secrets_version:
        announce_secrets(job.edition.case, uow)  # their check of titles may have passed this one by


def _stale_reason(edition: Edition, uow: UnitOfWork) -> str:
    """Why an approved edition must not be built any more, or nothing."""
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


def _job(edition: Edition, workshop: Workshop) -> _Job:
    with workshop.units() as uow:
        review = uow.get(Review, edition.document)
        item = uow.get(Item, edition.item)
        record = uow.get(CaseRegister, edition.case)
        is_picture = is_picture_of_paper(item, uow)
    reading = open_reading(item, workshop.vault, _BUILDER)
    audience = Audience.parse(edition.audience)
    wanted = wanted_for(item, reading, audience, workshop.units, workshop.vault, _BUILDER)
    linked = linked_part(record, wanted.register, audience)

    def is_clean(name: str) -> bool:
        prove = partial(workshop.prove, "name.txt", name.encode())
        return all(prove(one, audience).clean for one in (wanted.register, linked) if one)

    wanted = add_paper(
        wanted, item, reading, workshop.publisher, units=workshop.units, vault=workshop.vault,
        is_clean=is_clean,
    )  # fmt: skip
    summary = summarise_edition(edition, item, reading, wanted, workshop.units)
    wanted = replace(wanted, is_figure=is_picture)
    return _Job(edition, review, item, wanted, reading, linked, summary)


def written_for(
    item: Item,
    reading: Reading,
    audience: Audience,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    actor: Actor,
) -> list[Replacement]:
    """What an edition would write in place of what, if all that is still open were taken out."""
    wanted = wanted_for(item, reading, audience, units, vault, actor, open_too=True)
    labeller = reserved_labels(item.case, reading, wanted, units, vault)
    return pipeline.written(reading, wanted, labeller)


def preview_file(
    item: Item,
    audience: Audience,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    sandbox: Sandbox,
    actor: Actor,
    pages: Sequence[int] = (),
    publisher: Publisher = UNNAMED,
) -> tuple[bytes, str]:
    """That edition and its type, neither signed, proved nor kept; raises like ``pipeline.build``.

    Of one that is made of the source's pages, only ``pages`` are made, if any are named.
    """
    reading = open_reading(item, vault, actor)
    wanted = wanted_for(item, reading, audience, units, vault, actor, open_too=True)
    wanted = add_paper(wanted, item, reading, publisher, units=units, vault=vault)
    labeller = reserved_labels(item.case, reading, wanted, units, vault)
    is_paged = pipeline.is_paged(reading, wanted)
    with units() as uow:
        offered = uow.find(Spot, item=item.id, state=SpotState.OPEN) if is_paged else []
    wanted = replace(wanted, regions=[*wanted.regions, *map(cover_spot, offered)])
    if pages and is_paged:
        chosen = tuple(page for page in reading.pages if page.number in pages)
        if not chosen:
            raise Invalid("page-missing", "There is no such page.")
        reading = replace(reading, pages=chosen, edition=EditionKind.PAGE)
        wanted = replace(wanted, regions=[one for one in wanted.regions if one.page in pages])
        pages = [page.number for page in chosen]
    render = _renderer(item, vault, sandbox, actor, choose_dpi(reading, pipeline.DPI), pages)
    made = pipeline.build(reading, wanted, labeller, render)
    return made, pipeline.edition_type(reading, wanted)


def reserved_labels(
    case: str, reading: Reading, wanted: pipeline.Wanted, units: UnitOfWorkFactory, vault: Vault
) -> Labeller:
    """The case's labels with all that this edition needs, kept before it is built or shown.

    So two editions that are built side by side never give one label to two people, and an attempt
    that is made again finds its labels as they were.
    """

    def use(labeller: Labeller) -> Labeller:
        replacements(reading.text, wanted.spans, wanted.audience, wanted.register, labeller)
        return labeller

    return reserving(case, use, units=units, vault=vault)


def _renderer(
    item: Item, vault: Vault, sandbox: Sandbox, actor: Actor, dpi: int, pages: Sequence[int] = ()
) -> pipeline.Render:
    def render() -> Iterator[RenderedPage]:
        source = vault.open(item.object, source_context(item), actor)
        return render_pages(sandbox, source, dpi, tuple(pages) or None)

    return render


def certificate_context(edition: Edition) -> ObjectContext:
    """What the sealed certificate of an edition is bound to."""
    return replace(edition_context(edition), kind="certificate")


def _proved(
    content: bytes,
    labeller: Labeller,
    job: _Job,
    workshop: Workshop,
    witness: pipeline.Evidence,
) -> Report:
    name, wanted = f"edition.{job.file_type}", job.wanted
    kept = pipeline.kept(job.reading, wanted, labeller)
    if job.linked:
        report = workshop.prove(name, content, job.linked, wanted.audience, kept, witness)
        if not report.clean:
            return report
    withheld = pipeline.withheld_words(job.reading, wanted, labeller)
    if withheld is None:
        return workshop.prove(name, content, wanted.register, wanted.audience, kept, witness)
    return workshop.prove(name, content, wanted.register, wanted.audience, kept, witness, withheld)


def _sealed(job: _Job, made: bytes, vault: Vault) -> tuple[SealedObject, bytes]:
    """Seal what was built and proved, and give back what stands sealed.

    An earlier attempt may have died after sealing; then its bytes are the edition, and if they
    differ they are proved as well. Object ids carry the attempt.
    """
    edition, suffix = job.edition, PICTURE_SUFFIX * job.wanted.is_figure
    context = edition_context(edition)
    sealed = vault.seal(f"{edition.id}.{edition.revision}{suffix}", context, [made], _BUILDER)
    if sealed.sha256 == hashlib.sha256(made).hexdigest():
        return sealed, made
    return sealed, vault.read(sealed.object, context, _BUILDER)


def _certify(job: _Job, report: Report, lines: Lines, workshop: Workshop) -> SealedObject:
    edition = job.edition
    provenance = Provenance(
        source_sha256=workshop.vault.describe(job.item.object.removesuffix(UNLOCKED)).sha256,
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
    places = set()
    for finding in report.findings:
        place = _FOUND_AS.get(finding.reason, finding.place)
        places.add(f"{place} page {finding.page}" if finding.page else place)
    return tuple(sorted(places))[:_MOST_PLACES]


def _find_approved(edition: Edition, uow: UnitOfWork) -> Edition | None:
    """The edition, if it is still to be built. Approving a withdrawn one again removes its row."""
    return next(iter(uow.find(Edition, id=edition.id, state=EditionState.APPROVED)), None)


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
    _log(edition, f"edition-{state}", {"reason": reason, "places": len(places)}, workshop)
    if closed:
        return
    review = uow.get(Review, edition.document)
    if review.state is ReviewState.SUBMITTED:
        uow.save(replace(review, state=ReviewState.PROPOSED, submitted_by="", submitted_at=None))
    reopen_unchosen(review, uow)
    announce_end("edition.blocked", edition, reason, uow)


def _announce(
    job: _Job,
    sealed: SealedObject,
    certificate: SealedObject,
    sealed_title: bytes | None,
    uow: UnitOfWork,
    workshop: Workshop,
) -> None:
    edition = job.edition
    current = _find_approved(edition, uow)
    if current is None:
        return  # withdrawn while it was being built
    stale = _stale_reason(current, uow)
    if not stale and not all(_hold_picture(one, uow) for one in job.pictures):
        stale = "decisions-changed"
    if stale:
        _block(edition, stale, (), uow, workshop)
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
        pictures=tuple(one.id for one in job.pictures) or None,
    )
    uow.save(proved)
    if job.summary:
        uow.add(job.summary)
    retire_earlier(proved, uow)
    uow.emit(
        "edition.proved",
        case=edition.case,
        aggregate=edition.document,
        body={
            "edition": edition.id,
            "document": edition.document,
            "version": edition.version,
            "audience": edition.audience,
            "object": sealed.object,
            "certificate": certificate.object,
            "sha256": sealed.sha256,
            "approver": edition.approver,
            "file_type": job.file_type,
        },
    )
    _announce_document(proved, uow)
    if uow.count(ChronologyFile, id=proved.item):
        body = {"document": proved.document, "request": ""}
        uow.emit("chronology.requested", case=proved.case, aggregate=f"{proved.id}.rows", body=body)
    _log(edition, "edition-proved", {"sha256": sealed.sha256}, workshop)


def _hold_picture(shown: Edition, uow: UnitOfWork) -> bool:
    """Whether a picture's edition is proved with these bytes, or about to be in this transaction.

    Its row is written, so a withdrawal at the same moment is run again and sees what shows it.
    """
    for current in uow.find(Edition, id=shown.id, state=LIVE):
        uow.save(current)
        if current.state is EditionState.PROVED:
            return current.sha256 == shown.sha256 and not _stale_reason(current, uow)
        return not _stale_reason(current, uow)
    return False


def _announce_document(proved: Edition, uow: UnitOfWork) -> None:
    """Say when every readable file of the document is proved for this audience."""
    review = uow.get(Review, proved.document)
    wanted = {item.id for item in current_items(review, uow) if item.state == "read"}
    done = uow.find(
        Edition,
        document=proved.document,
        version=proved.version,
        audience=proved.audience,
        state=EditionState.PROVED,
        order_by="item",
    )
    if wanted - {edition.item for edition in done}:
        return
    uow.emit(
        "document.proved",
        case=proved.case,
        aggregate=proved.document,
        body={
            "document": proved.document,
            "version": proved.version,
            "audience": proved.audience,
            "editions": [edition.id for edition in done],
        },
    )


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
