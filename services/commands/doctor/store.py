"""What storage stands on: objects, their lock and lifecycle, keyring, root key, witnesses."""

from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check
from services.storage.maintenance.scrubbing import OBJECTS
from services.storage.transparency.publishing import STANDINGS
from services.storage.transparency.tiles import Folder
from services.storage.transparency.witnessing import (
    Standing,
    Witness,
    WitnessState,
    standings_from_json,
)
from shared.adapters.blobs.s3 import S3Blobs
from shared.adapters.blobs.s3_locks import Lock
from shared.adapters.clock_system import SystemClock
from shared.adapters.keyring.snapshot_bucket import SnapshotBucket
from shared.domain.errors import Corrupt, Refused, Unavailable
from shared.files.durable import advice
from shared.ports.blobs import Blobs, purge
from shared.runtime import compose
from shared.settings import Settings

_PROBE = "doctor/probe"
_IF_NEW = "If it is meant to be a new copy, run lockgate make-buckets --new-copy."
_GUIDE = "docs/runbooks/deployments.md#s3"
_LOCKS = {
    Lock.ENFORCED: "enforced: the store kept a probe that we tried to destroy",
    Lock.IGNORED: "ignored: the store took a retention and let the probe be destroyed all the same",
    Lock.REFUSED: "refused: the store takes no retention for this bucket",
}
_WAITING = {WitnessState.UNASKED, WitnessState.AWAY}


def objects(settings: Settings) -> str:
    """Write, read and delete a probe; raises Corrupt ``blob-probe`` for other bytes."""
    blobs = compose.open_blobs(settings)
    blobs.put(_PROBE, [b"probe"])
    whole = blobs.read(_PROBE) == b"probe"
    purge(blobs, _PROBE)
    if not whole:
        raise Corrupt("blob-probe", "The blob store gave back other bytes than it was given.")
    return "wrote, read and deleted a probe"


def lock(settings: Settings) -> Check:
    """Whether the store itself keeps new objects from being removed: tried now, never assumed."""
    name, blobs = "object lock", compose.open_blobs(settings)
    do = "whoever holds the store's keys can remove objects: keep backups where they are no good"
    if not isinstance(blobs, S3Blobs):
        return Check(name, ATTENTION, "a folder has none; whoever can write it can remove", do)
    try:
        default = blobs.settings.default_retention()
        found = blobs.lock(SystemClock().now())
    except Refused as refused:
        return _not_known(name, refused.message)
    except Unavailable as error:
        if error.code != "lock-probe" and error.facts.get("answer") != "AccessDenied":
            raise
        return _not_known(name, "A right to read or delete a version is lacking.")
    if found is not Lock.ENFORCED:
        return Check(name, ATTENTION, _LOCKS[found], do)
    if not default:
        said = "the store can lock, but the bucket has no default retention: no document is locked"
        return Check(name, ATTENTION, said, f"set a default retention: {_GUIDE}")
    return Check(name, OK, f"{_LOCKS[found]}; new objects are locked in {default}")


def lifecycle(settings: Settings) -> Check:
    """Whether the bucket's rules remove what no listing shows, and leave documents alone."""
    name, blobs = "object lifecycle", compose.open_blobs(settings)
    if not isinstance(blobs, S3Blobs):
        return Check(name, OK, "a folder keeps no versions")
    try:
        rules = blobs.settings.lifecycle(OBJECTS)
        if rules.expires_current:
            said = "a lifecycle rule expires current objects: it deletes documents"
            return Check(name, BROKEN, said, f"remove that rule: {_GUIDE}")
        versions = blobs.settings.keeps_versions()
    except Refused as refused:
        return _not_known(name, refused.message)
    kept = [] if rules.aborts_unfinished else ["unfinished multipart uploads"]
    kept += ["old versions"] if versions and not rules.expires_old_versions else []
    if kept:
        said = f"{' and '.join(kept)} stay for good"
        return Check(name, ATTENTION, said, f"add a lifecycle rule: {_GUIDE}")
    return Check(name, OK, "rules remove what is left over, and no document")


def _not_known(name: str, why: str) -> Check:
    return Check(name, ATTENTION, f"not known. {why}", f"give that right: {_GUIDE}")


def root_key(settings: Settings) -> Check:
    """The id of the root key, which was opened. One in a file is never made here."""
    path = compose.root_file(settings)
    if path is None or path.exists():
        return Check("root key", OK, str(compose.open_keys(settings).root_id))
    if compose.is_root_key_lost(settings, path.exists):
        do = "docs/runbooks/keys.md#the-root-key-is-lost, before anything is started"
        return Check("root key", BROKEN, "the file is gone, and the site has had cases", do)
    return Check("root key", ATTENTION, "there is none yet", "it is made at the first start")


def keyring(settings: Settings) -> Check:
    """Whether every copy accepts keys, is fit for them and has them all, and there is a mirror."""
    found = compose.open_keyring(settings)
    if away := found.find_faults():
        return Check(
            "keyring",
            BROKEN,
            " ".join(f"{name}: cannot accept a key. {_explain(away[name])}" for name in away),
            "no new case can be opened until it can: "
            "docs/runbooks/alerts.md#a-copy-of-the-keyring-does-not-answer",
        )
    copies = zip(found.copies, compose.keyring_stores(settings), strict=True)
    faults = {name: _fault(one) for name, one in copies}
    if said := "; ".join(f"{name}: {fault}" for name, fault in faults.items() if fault):
        return Check("keyring", BROKEN, said, f"change the bucket's settings: {_GUIDE}")
    if incomplete := found.find_incomplete():
        said = f"{', '.join(incomplete)}: incomplete; keys or destructions have not reached it"
        return Check("keyring", ATTENTION, said, "run `lockgate make-buckets`, which fills it")
    if len(found.copies) == 1:
        do = "set LOCKGATE_KEYRING_MIRRORS to a place on another machine: docs/formats/keyring.md"
        return Check("keyring", ATTENTION, "one copy, which no backup may hold", do)
    unknown = "; no right to read the buckets' settings" if None in faults.values() else ""
    return Check("keyring", OK, f"{len(found.copies)} copies answer{unknown}")


def _explain(error: Unavailable | Corrupt) -> str:
    """Return what is wrong with a copy of the keyring, and what to do about it."""
    number, answer = error.facts.get("errno"), error.facts.get("answer")
    if isinstance(number, int):
        return f"Its folder cannot be used. {advice(OSError(number, ''))}"
    if answer == "NoSuchBucket":
        return f"The bucket does not exist. Check its name. {_IF_NEW}"
    if error.facts.get("is_absent"):
        return f"Its folder is empty, or its disk or share is not mounted. Mount it. {_IF_NEW}"
    if answer:
        return f"Its store answered {answer}. Check the access key and its rights: {_GUIDE}."
    return error.message


def _fault(store: Blobs) -> str | None:
    """What makes a copy unfit for keys; empty for nothing, None without the right to ask."""
    if not isinstance(store, S3Blobs):
        return ""
    try:
        if not isinstance(store, SnapshotBucket) and store.settings.default_retention():
            return "has a default retention, so no case can be destroyed"
        return (
            "a lifecycle rule deletes keys" if store.settings.lifecycle("").expires_current else ""
        )
    except Refused:
        return None


def witnesses(settings: Settings) -> Check:
    """How the log's witnesses stood when they were asked last."""
    if not settings.log_witnesses:
        do = "ask an agency to run `lockgate witness`, and set LOCKGATE_LOG_WITNESSES"
        return Check("log witnesses", ATTENTION, "nobody else watches the log", do)
    kept = Folder(settings.under_data("transparency-log")).read(STANDINGS)
    known = standings_from_json(kept)
    names = [Witness.parse(one).key.name for one in settings.log_witnesses]
    found = [known.get(name, Standing(name)) for name in names]
    said = ", ".join(f"{one.name} {one.state.value}" for one in found)
    states = {one.state for one in found}
    if states <= {WitnessState.COSIGNED}:
        return Check("log witnesses", OK, said)
    if states <= {WitnessState.COSIGNED, *_WAITING}:
        return Check("log witnesses", ATTENTION, said, "see that the witness runs and is reached")
    return Check("log witnesses", BROKEN, said, "docs/runbooks/alerts.md#the-log-does-not-verify")
