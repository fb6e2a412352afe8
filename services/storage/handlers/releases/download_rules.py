"""Whether a release may be downloaded: its own rule, else its case's, else the default."""

from services.storage.domain.reader_records import DownloadRule
from services.storage.domain.records import CaseFact, Release
from services.storage.transparency.log import Log
from services.storage.transparency.release_entries import log_release
from shared.domain.copies.audience import AudienceKind
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

DEFAULTS: dict[str, bool] = {
    AudienceKind.REVIEWER: True,
    AudienceKind.FAMILY: False,
    AudienceKind.PARTNER: False,
    AudienceKind.PANEL: False,
}
"""By kind of audience. A relative's download cannot be taken back, and may be passed on."""
_CHANGED = "release.downloads-changed"


def allowed(release: Release, uow: UnitOfWork) -> bool:
    """Whether its recipient may have all the files. An answer to subject access needs no leave."""
    kind = release.audience.partition(":")[0]
    of_kind = f"{release.case}/{kind}"
    rules = {one.id: one.allowed for one in uow.find(DownloadRule, id=(release.id, of_kind))}
    rule = rules.get(release.id, rules.get(of_kind))
    if rule is not None:
        return rule
    defaults = _get_defaults(release.case, uow) if kind == AudienceKind.FAMILY else DEFAULTS
    return defaults.get(kind, False)


def _get_defaults(case: str, uow: UnitOfWork) -> dict[str, bool]:
    is_older = bool(uow.count(CaseFact, id=case, reads_on_site=None))
    return DEFAULTS | {AudienceKind.FAMILY: is_older}


def of_case(case: str, uow: UnitOfWork) -> dict[str, bool]:
    """By kind of audience, for releases without a rule of their own, also future ones."""
    found = uow.find(DownloadRule, id=[f"{case}/{kind}" for kind in DEFAULTS])
    return _get_defaults(case, uow) | {rule.id.rpartition("/")[2]: rule.allowed for rule in found}


def find_exceptions(case: str, uow: UnitOfWork) -> list[tuple[Release, bool]]:
    """Return each release whose own rule differs from its case's, with whether it allows downloads.

    Closed releases are included, because their rule holds again if they are opened.
    """
    case_rules = of_case(case, uow)
    releases = uow.find(Release, case=case, order_by="opened_at")
    exceptions = []
    for release in releases:
        is_allowed = allowed(release, uow)
        if is_allowed != case_rules.get(release.audience.partition(":")[0], False):
            exceptions.append((release, is_allowed))
    return exceptions


def set_for_release(release_id: str, actor: str, *, allow: bool, uow: UnitOfWork, log: Log) -> None:
    """Give one release a rule of its own; raises Invalid ``release-missing``."""
    release = uow.get(Release, release_id)
    _keep(DownloadRule(release.id, allow), uow)
    log_release(release, _CHANGED, actor, {"allowed": "yes" if allow else "no"}, uow, log)


def set_for_case(case: str, kinds: set[str], actor: str, *, uow: UnitOfWork, log: Log) -> None:
    """Let these kinds of audience download, and no others."""
    for kind, before in of_case(case, uow).items():
        if before != (kind in kinds):
            _keep(DownloadRule(f"{case}/{kind}", not before), uow)
            facts = {"actor": actor, "audience": str(kind), "allowed": "no" if before else "yes"}
            log.append(uow, LogEntry(new_id("log"), _CHANGED, case, facts))


def _keep(rule: DownloadRule, uow: UnitOfWork) -> None:
    (uow.save if uow.count(DownloadRule, id=rule.id) else uow.add)(rule)
