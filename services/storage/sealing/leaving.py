"""The one check of whether a copy may leave now.

The reader, downloads, bundles, the Panel's pack, notices, publication and answers to requests all
get a copy's bytes from the vault, which asks here at each opening.
"""

from collections.abc import Mapping

from services.storage.domain.key_sets import SOURCE_KINDS
from services.storage.domain.records import (
    CopyWait,
    DocumentFact,
    EditionFact,
    EditionState,
    StoredObject,
    TwinFact,
)
from services.storage.sealing.copy_waits import find_waits, has_conversion_failed
from shared.domain.errors import Conflict, Refused
from shared.domain.purposes import CHECK_PAUSED, PUBLIC_READ, REDACTED_COPY, WITH_NAMES
from shared.domain.wrong_child import FileAccess
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import (
    COPY_UNSEARCHED,
    COPY_WAITS,
    COPY_WITHDRAWN,
    RELEASE_READ,
    WRONG_CHILD,
    Actor,
)

_COPIES = frozenset({"edition", "certificate"})
_NOT_LEAVING = frozenset({"build-edition", "merge-chronology", "index", "export"})
"""The purposes for which no recipient gets the bytes. An export is the partnership's own record."""
_READING = frozenset({RELEASE_READ, REDACTED_COPY, WITH_NAMES})
"""The purposes for which people read a copy in Lockgate."""
_SERVICES_THAT_SEND_NOTHING = frozenset({"redaction", "storage"})


def find_refusal(stored: StoredObject, actor: Actor, uow: UnitOfWork) -> Refused | Conflict | None:
    """Refused ``copy-withdrawn`` for a withdrawn copy, or one of a withdrawn or older version.

    An edition's certificate and chronology have ids that begin with the edition's, and go with it.
    The source of a wrong child's file or of its twin is Refused ``document-withdrawn`` to every
    person. Redaction itself still compares it with other files.

    Conflict ``copy-unsearched`` for a copy that is paused, whatever the cause. Nothing pauses a
    report that is published already.
    """
    if stored.kind in SOURCE_KINDS and actor.id != "redaction":
        document = stored.document.partition(".")[0]
        if uow.count(DocumentFact, id=document, reason=WRONG_CHILD):
            said = "This document was withdrawn. Nobody can open it."
            return Refused("document-withdrawn", said, document=document)
        if _is_closed_twin(stored, uow):
            said = "This file is closed or held. Nobody can open it."
            return Refused("document-withdrawn", said, document=document)
    if stored.kind not in _COPIES or actor.purpose in _NOT_LEAVING:
        return None
    editions = uow.find(EditionFact, document=stored.document)
    gone = uow.count(DocumentFact, id=stored.document) or any(
        one.version > stored.version
        or (one.state is EditionState.WITHDRAWN and _belongs_to(stored, one))
        for one in editions
    )
    # The object's own id names its edition even while the proof of that is on its way here.
    own = {stored.id.partition(".")[0]}
    own.update(edition.id for edition in editions if _belongs_to(stored, edition))
    # A document's files are paused together, since one can hold another as a picture.
    beside = [
        edition.id
        for edition in editions
        if edition.audience == stored.audience and edition.state is not EditionState.WITHDRAWN
    ]
    waits = find_waits(sorted({*own, *beside}), uow)
    if gone or any(waits[edition].is_closed for edition in own & waits.keys()):
        return Refused(COPY_WITHDRAWN, "This copy has been withdrawn.", document=stored.document)
    if _must_wait(stored, waits, actor, uow):
        return Conflict(COPY_UNSEARCHED, COPY_WAITS, document=stored.document)
    return None


def _must_wait(
    stored: StoredObject, waits: Mapping[str, CopyWait], actor: Actor, uow: UnitOfWork
) -> bool:
    # Only the manager takes a published report down.
    if actor.purpose == PUBLIC_READ or actor.id in _SERVICES_THAT_SEND_NOTHING:
        return False
    if actor.purpose == CHECK_PAUSED:
        return False  # The manager reads a relative's paused copy to decide what becomes of it.
    if has_conversion_failed(stored.case, uow):
        return True
    live = [wait for wait in waits.values() if not wait.is_closed]
    if actor.purpose in _READING:
        return any(wait.stops_reading(stored.audience) for wait in live)
    return any(wait.stops_sending for wait in live)


def _is_closed_twin(stored: StoredObject, uow: UnitOfWork) -> bool:
    document, _, path = stored.document.partition(".")
    for twin in uow.find(TwinFact, document=document, access=(FileAccess.CLOSED, FileAccess.HELD)):
        if twin.path == "0" or (twin.path == path and twin.version == stored.version):
            return True
    return False


def _belongs_to(stored: StoredObject, edition: EditionFact) -> bool:
    named = stored.id in {edition.object, edition.certificate}
    return named or stored.id.startswith(f"{edition.id}.")
