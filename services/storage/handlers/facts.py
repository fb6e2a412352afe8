"""Consumers of other services' events. Each stands repetition and any order.

What was withdrawn or revoked stays so, even when it is heard of before the thing itself. After each
fact the releases of the case are settled anew, in the same transaction.
"""

from dataclasses import replace

from services.storage.domain.records import (
    CaseFact,
    DocumentFact,
    EditionFact,
    EditionState,
    StoredObject,
    TwinFact,
)
from services.storage.handlers.reader.edition_titles import CopiedEntry, copy_entry
from services.storage.handlers.releases import corrections
from services.storage.handlers.releases.lifecycle import settle
from services.storage.sealing import objects
from services.storage.transparency.log import Log
from shared.contracts.envelope import Event
from shared.domain.errors import Corrupt
from shared.domain.ids import new_id
from shared.domain.wrong_child import FileAccess
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import WRONG_CHILD, LogEntry, ObjectContext, Vault
from shared.records.newest import keep_newest
from shared.web.access import projection


def on_case_opened(event: Event, uow: UnitOfWork) -> None:
    """Remember the case's neutral reference."""
    if not uow.find(CaseFact, id=event.case):
        uow.add(CaseFact(event.case, event.body["reference"]))


def on_membership_granted(event: Event, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    """Let the person in, and open what there already is for them."""
    projection.on_membership_granted(event, uow)
    settle(event.case, uow=uow, log=log, clock=clock)


def on_membership_revoked(event: Event, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    """Shut the person out, and recall at once what they could read."""
    projection.on_membership_revoked(event, uow)
    settle(event.case, uow=uow, log=log, clock=clock)


def on_document_withdrawn(event: Event, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    """Take everything of a withdrawn or replaced document out of every release, for good."""
    reason = event.body.get("reason", "replaced")
    known = uow.find(DocumentFact, id=event.body["document"])
    if known:
        if reason == WRONG_CHILD:
            # This reason closes the source too, so it takes the place of any earlier one.
            uow.save(replace(known[0], reason=reason))
        return
    uow.add(DocumentFact(event.body["document"], event.case, reason, event.occurred_at))
    settle(event.case, uow=uow, log=log, clock=clock)


def on_file_access_changed(event: Event, uow: UnitOfWork) -> None:
    """Keep whether people may open a twin's source. Its copies have their own events."""
    body = event.body
    fact = TwinFact(
        id=body["item"],
        case=event.case,
        document=body["document"],
        version=body["version"],
        path=body["path"],
        access=FileAccess(body["access"]),
        sequence=event.sequence,
    )
    keep_newest(fact, uow)


def on_edition_withdrawn(event: Event, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    """Take the edition out of every release, also if its proof is still on its way."""
    body = event.body
    corrections.begin(event, uow, clock)
    known = uow.find(EditionFact, id=body["edition"])
    if not known or known[0].state is not EditionState.WITHDRAWN:
        about = {name: body[name] for name in ("edition", "document", "audience", "reason")}
        log.append(uow, LogEntry(new_id("log"), "edition-withdrawn", event.case, about))
    if known:
        uow.save(replace(known[0], state=EditionState.WITHDRAWN))
    else:
        uow.add(
            EditionFact(
                id=body["edition"],
                case=event.case,
                document=body["document"],
                version=0,
                audience=body["audience"],
                object="",
                certificate="",
                sha256="",
                file_type="",
                state=EditionState.WITHDRAWN,
                proved_at=event.occurred_at,
            )
        )
    document = known[0].document if known else body["document"]
    settle(event.case, uow=uow, log=log, clock=clock, document=document)


def on_edition_proved(
    event: Event, uow: UnitOfWork, log: Log, clock: Clock, vault: Vault | None = None
) -> None:
    """Release a proved edition to everybody whom it was made for, with its title from ``vault``.

    Raises Corrupt ``edition-mismatch`` when the sealed object is not the edition that the event
    speaks of, so that nothing else can ever be released in its name.
    """
    body = event.body
    copied = copy_entry(event.case, body["object"], vault) if vault else CopiedEntry()
    known = uow.find(EditionFact, id=body["edition"])
    if known and known[0].object:
        return
    _check_object(event, objects.find(uow, body["object"]))
    state = known[0].state if known else EditionState.PROVED
    if copied.entry.is_empty:
        # Her list would fill with files that say only that they are withheld.
        state = EditionState.WITHDRAWN
    fact = EditionFact(
        id=body["edition"],
        case=event.case,
        document=body["document"],
        version=body["version"],
        audience=body["audience"],
        object=body["object"],
        certificate=body["certificate"],
        sha256=body["sha256"],
        file_type=body["file_type"],
        state=state,
        proved_at=event.occurred_at,
        revision=known[0].revision if known else 0,
        sealed_title=copied.sealed_title,
        sealed_order=copied.sealed_order,
        original_pages=copied.entry.original_pages,
        typeset=copied.entry.typeset,
        files_before=copied.entry.files_before,
        answers_request=copied.entry.answers_request,
        file_number=copied.entry.file_number,
    )
    if known:
        uow.save(fact)
    else:
        uow.add(fact)
    settle(event.case, uow=uow, log=log, clock=clock, only=fact.audience, document=fact.document)
    corrections.end(event, uow, clock)


def _check_object(event: Event, stored: StoredObject) -> None:
    body = event.body
    expected = ObjectContext(
        event.case, body["document"], body["version"], "edition", body["audience"]
    )
    if objects.context_of(stored) != expected or stored.sha256 != body["sha256"]:
        raise Corrupt(
            "edition-mismatch",
            "The sealed object is not the edition that was proved.",
            edition=body["edition"],
            object=stored.id,
        )
