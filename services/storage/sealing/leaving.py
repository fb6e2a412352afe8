"""The one check of whether a copy may leave now.

The reader, downloads, bundles, the Panel's pack, notices, publication and answers to requests all
get a copy's bytes from the vault, which asks here at each opening.
"""

from collections.abc import Sequence

from services.storage.domain.key_sets import SOURCE_KINDS
from services.storage.domain.records import (
    ConversionFact,
    CopySearch,
    DocumentFact,
    EditionFact,
    EditionState,
    StoredObject,
    TwinFact,
)
from shared.domain.errors import Conflict, Refused
from shared.domain.purposes import PUBLIC_READ, REDACTED_COPY, WITH_NAMES
from shared.domain.wrong_child import FileAccess
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import COPY_UNSEARCHED, COPY_WITHDRAWN, RELEASE_READ, WRONG_CHILD, Actor

_COPIES = frozenset({"edition", "certificate"})
_NOT_LEAVING = frozenset({"build-edition", "merge-chronology", "index", "export"})
"""The purposes for which no recipient gets the bytes. An export is the partnership's own record."""
_READING_ON = frozenset({RELEASE_READ, REDACTED_COPY, WITH_NAMES})
"""The purposes for which people read, in Lockgate, what they could read before a search began."""
_SERVICES_THAT_SEND_NOTHING = frozenset({"redaction", "storage"})


def find_refusal(stored: StoredObject, actor: Actor, uow: UnitOfWork) -> Refused | Conflict | None:
    """Refused ``copy-withdrawn`` for a withdrawn copy, or one of a withdrawn or older version.

    An edition's certificate and chronology have ids that begin with the edition's, and go with it.
    The source of a wrong child's file or of its twin is Refused ``document-withdrawn`` to every
    person. Redaction itself still compares it with other files.

    Conflict ``copy-unsearched`` for sending or publishing a copy whose document is yet to be
    searched for a new register. The same for any copy of a case that could not be converted,
    unless it is published.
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
    if gone:
        return Refused(COPY_WITHDRAWN, "This copy has been withdrawn.", document=stored.document)
    return _find_wait(stored, editions, actor, uow)


def _find_wait(
    stored: StoredObject, editions: Sequence[EditionFact], actor: Actor, uow: UnitOfWork
) -> Conflict | None:
    # Only the manager takes a published report down.
    if actor.purpose == PUBLIC_READ or actor.id in _SERVICES_THAT_SEND_NOTHING:
        return None
    must_wait = has_conversion_failed(stored.case, uow)
    if not must_wait and actor.purpose not in _READING_ON:
        # The object's own id names its edition even while the proof of that is on its way here.
        own = [edition.id for edition in editions if _belongs_to(stored, edition)]
        must_wait = bool(find_unsearched([stored.id.partition(".")[0], *own], uow))
    if not must_wait:
        return None
    # The Panel and the agencies read this too, so it does not say what has changed.
    said = "Lockgate is checking this document for names again. Try again in a few minutes."
    return Conflict(COPY_UNSEARCHED, said, document=stored.document)


def has_conversion_failed(case: str, uow: UnitOfWork) -> bool:
    """Return whether a case's copies wait because it could not be converted after an upgrade."""
    return uow.count(ConversionFact, id=case, has_failed=True) > 0


def find_unsearched(editions: Sequence[str], uow: UnitOfWork) -> set[str]:
    """Return those of these editions whose document is yet to be searched for a new register."""
    return {search.id for search in uow.find(CopySearch, id=editions) if search.is_awaited}


def _is_closed_twin(stored: StoredObject, uow: UnitOfWork) -> bool:
    document, _, path = stored.document.partition(".")
    for twin in uow.find(TwinFact, document=document, access=(FileAccess.CLOSED, FileAccess.HELD)):
        if twin.path == "0" or (twin.path == path and twin.version == stored.version):
            return True
    return False


def _belongs_to(stored: StoredObject, edition: EditionFact) -> bool:
    named = stored.id in {edition.object, edition.certificate}
    return named or stored.id.startswith(f"{edition.id}.")
