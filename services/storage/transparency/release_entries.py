"""What the log says of releases, and their recall, which destroying a case needs too."""

from dataclasses import replace

from services.storage.domain.records import Release, ReleaseState
from services.storage.transparency.log import Log
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry


def log_release(
    release: Release, kind: str, actor: str, facts: dict[str, str], uow: UnitOfWork, log: Log
) -> None:
    """Append an entry that names the release, its recipient and who acted."""
    common: dict[str, str | int] = {
        "actor": actor,
        "audience": release.audience,
        "person": release.person,
        "release": release.id,
    }
    log.append(uow, LogEntry(new_id("log"), kind, release.case, common | facts))


def recall_all(case: str, reason: str, actor: str, *, uow: UnitOfWork, log: Log) -> None:
    """Recall every release of a case that is not recalled yet."""
    for release in uow.find(Release, case=case):
        if release.state is not ReleaseState.RECALLED:
            recall_one(release, reason, actor, uow, log)


def recall_one(release: Release, reason: str, actor: str, uow: UnitOfWork, log: Log) -> None:
    """Close a release, on the log, and tell the other services."""
    uow.save(replace(release, state=ReleaseState.RECALLED, recall_reason=reason))
    log_release(release, "release.recalled", actor, {"reason": reason}, uow, log)
    uow.emit(
        "release.recalled",
        case=release.case,
        aggregate=release.id,
        body={
            "release": release.id,
            "audience": release.audience,
            "person": release.person,
            "reason": reason,
        },
    )
