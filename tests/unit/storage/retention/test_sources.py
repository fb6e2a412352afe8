"""Source documents have keys of their own: they can go while the case's own record stays."""

from pathlib import Path

import pytest

from services.storage.domain.key_sets import sources_of
from services.storage.domain.records import (
    CaseKey,
    JobKind,
    JobState,
    KeyState,
    Release,
    ReleaseState,
    StoredObject,
)
from services.storage.fsck.account import account
from services.storage.fsck.stores import folder_blobs
from services.storage.fsck.tables import open_tables
from services.storage.maintenance.key_jobs import KeyJobs
from shared.adapters.blobs.folder import FolderBlobs
from shared.crypto.receipts import verify_receipt
from shared.domain.errors import Conflict, Refused
from tests.builders.storage.retention import PAGE, REFERENCE, A, B, desk_of
from tests.builders.storage.retention import full as full  # noqa: PLC0414 - a fixture
from tests.builders.storage.room import ACTOR, READER, Killed, Room, context, dying_at, own_context
from tests.builders.storage.site import Site, post

pytestmark = pytest.mark.slow

ORDERED = "erasure-ordered"
STEPS = ["confirm:recorded", "destroy:begun", "destroy:decided", "destroy:erased", "confirm:erased"]


def destroyed(room: Room) -> None:
    """The source documents of case 1, destroyed by two people."""
    desk = desk_of(room)
    desk.propose("case-1", ORDERED, A, "sources")
    waiting = desk.case("case-1").sources_proposed
    assert waiting is not None
    desk.confirm("case-1", waiting.proposal, REFERENCE, B)


def opens(room: Room, object_id: str = "obj-1") -> bool:
    """Whether an object opens after a restart; for a source document as the reason allows."""
    with room.units() as uow:
        row = uow.get(StoredObject, object_id)
    where = context(
        document=row.document, version=row.version, kind=row.kind, audience=row.audience
    )
    try:
        room.fresh_vault().open(object_id, where, READER)
    except Refused as refused:
        if refused.code != "sources-destroyed":
            raise
        return False
    return True


def test_sources_go_and_the_record_stays(full: Room):
    """The original is unreadable, with every key of it; edition, release and values live on."""
    [edition] = [one for one in rows(full) if one.kind == "edition"]
    value = full.vault.seal_value("case-1", "name", b"somebody")
    destroyed(full)
    assert (opens(full), opens(full, edition.id)) == (False, True)
    assert full.vault.open_value("case-1", "name", value) == b"somebody"
    assert full.keyring.ids(sources_of("case-1")) == ()
    with full.units() as uow:
        assert {one.state for one in uow.find(Release)} == {ReleaseState.OPEN}
        assert uow.get(CaseKey, "case-1").state is KeyState.ACTIVE
    fields = verify_receipt(
        full.signing.public_key(), desk_of(full).certificate("case-1", "sources")
    )
    assert (fields["kind"], fields["case"], fields["objects"]) == ("sources-destroyed", "case-1", 1)


def rows(room: Room) -> list[StoredObject]:
    """Every object."""
    with room.units() as uow:
        return uow.find(StoredObject)


def test_the_papers_of_a_review_stay_and_more_can_be_added(full: Room):
    """Their originals and readings are sealed under the case's own keys."""
    full.vault.seal("report", context(document="paper-1"), [b"report"], ACTOR)
    full.vault.seal("text", context(document="paper-1.0", kind="reading"), [b"text"], ACTOR)
    destroyed(full)
    full.vault.seal("late", context(document="pupl-2", kind="upload-part"), [b"evidence"], ACTOR)
    assert [opens(full, one) for one in ("obj-1", "report", "text", "late")] == [
        False,
        True,
        True,
        True,
    ]


def test_nothing_is_taken_in_once_they_are_gone(full: Room):
    """A late upload is refused with the reason; what belongs to the record is sealed."""
    destroyed(full)
    with pytest.raises(Refused, match="sources-destroyed"):
        full.vault.seal("late", context(document="doc-9"), [b"late"], ACTOR)
    full.vault.seal("note", own_context(document="doc-9"), [b"note"], ACTOR)


def test_the_whole_case_can_go_afterwards(full: Room):
    """One destruction does not stand in the way of the other, and each has its certificate."""
    destroyed(full)
    desk = desk_of(full)
    desk.propose("case-1", ORDERED, A)
    waiting = desk.case("case-1").proposed
    assert waiting is not None
    desk.confirm("case-1", waiting.proposal, REFERENCE, B)
    assert desk.case("case-1").state == "destroyed"
    kinds = [
        verify_receipt(full.signing.public_key(), desk.certificate("case-1", part))["kind"]
        for part in ("case", "sources")
    ]
    assert kinds == ["case-destroyed", "sources-destroyed"]


def test_time_and_hold_count_for_them_too(full: Room):
    """The time of source documents is months, not years; a legal hold beats it."""
    desk = desk_of(full)
    desk.record_end("case-1", "published", desk.today(), A)
    with pytest.raises(Conflict, match="retention-not-over"):
        desk.propose("case-1", "retention-over", A, "sources")
    full.clock.move(days=190)
    desk.hold("case-1", "inquiry", A, held=True)
    with pytest.raises(Conflict, match="case-held"):
        desk.propose("case-1", "retention-over", A, "sources")
    desk.hold("case-1", "hold-ended", A, held=False)
    with pytest.raises(Conflict, match="retention-not-over"):
        desk.propose("case-1", "retention-over", A)
    desk.propose("case-1", "retention-over", A, "sources")
    assert desk.case("case-1").sources_state == "proposed"


@pytest.mark.parametrize("point", STEPS)
def test_killed_at_any_step_the_timer_ends_it(full: Room, point: str):
    """Once two people wanted it, the next run destroys and certifies."""
    desk = desk_of(full)
    desk.propose("case-1", ORDERED, A, "sources")
    waiting = desk.case("case-1").sources_proposed
    assert waiting is not None
    with pytest.raises(Killed):
        desk_of(full, dying_at(point)).confirm("case-1", waiting.proposal, REFERENCE, B)
    after = desk_of(full)
    after.vault.tend()
    after.finish()
    assert after.case("case-1").sources_state == "destroyed"
    assert not opens(full)


def test_sources_that_share_keys_with_the_case_are_sealed_anew_first(full: Room):
    """An older version sealed everything under one key: destroying would leave them readable."""
    with full.units() as uow:  # as that version left it
        sources = uow.get(CaseKey, sources_of("case-1"))
        own = uow.get(CaseKey, "case-1")
    old = full.vault.ring.open("case-1", own.key_id)
    from services.storage.sealing.rewrapping import rewrapped

    [original] = [one for one in rows(full) if one.kind == "original"]
    with full.units() as uow:
        uow.save(rewrapped(original, full.blobs, full.vault.ring, old))
        uow.commit()
    assert sources.state is KeyState.ACTIVE
    with pytest.raises(Conflict, match="sources-sealed-together"):
        desk_of(full).propose("case-1", ORDERED, A, "sources")
    jobs = KeyJobs(full.fresh_vault())
    jobs.run(jobs.start(JobKind.RESEAL, "case-1", "per-admin"))
    destroyed(full)
    assert not opens(full)


def test_what_is_left_is_sealed_anew_once_sources_are_gone(full: Room):
    """The job passes over them and ends; the case's own record has new blobs."""
    before = {one.id: one.blob for one in rows(full)}
    destroyed(full)
    jobs = KeyJobs(full.fresh_vault())
    job = jobs.run(jobs.start(JobKind.RESEAL, "case-1", "per-admin"))
    assert (job.state, job.done, job.failed) == (JobState.DONE, len(before), 0)
    assert {one.id for one in rows(full) if one.blob == before[one.id]} == {"obj-1"}


def test_rotating_a_case_rotates_the_keys_of_its_sources(full: Room):
    """Two jobs, one for each set; everything opens."""
    jobs = KeyJobs(full.fresh_vault())
    jobs.start(JobKind.ROTATE_CASE, "case-1", "per-admin")
    before = {one.id: one.key_id for one in rows(full)}
    for job in jobs.listed():
        jobs.run(job)
    after = {one.id: one.key_id for one in rows(full)}
    assert not set(before.values()) & set(after.values())
    assert all(opens(full, name) for name in after)


def test_account_and_scrub_find_nothing_missing(room: Room, tmp_path: Path):
    """What was destroyed on purpose is not lost, and its blob is no fault."""
    room.blobs = FolderBlobs(tmp_path / "blobs", 0)  # type: ignore[assignment]
    room.vault = room.fresh_vault()
    room.vault.seal("obj-1", context(), [b"text"], ACTOR)
    room.vault.seal("obj-2", own_context(), [b"text"], ACTOR)
    room.vault.destroy_sources("case-1", A, B)
    [blob] = [one.blob for one in rows(room) if one.id == "obj-1"]
    room.blobs.delete(blob)
    found = account(open_tables(room.url), folder_blobs(tmp_path / "blobs"), deep=True)
    assert [one.reason for one in found.findings] == ["unheard-redaction-work"]  # nobody listens


def test_the_pages_lead_two_people_through_it(full: Room):
    """Proposed by one and confirmed by the other; then the certificate, and no second button."""
    site = Site(full)
    manager, partner = site.client(A), site.client(B)
    assert "Destroy the source documents" in manager.get(PAGE).text
    wrong = post(manager, PAGE, "/cases/case-1/destruction", part="sources")
    assert (wrong.status_code, 'id="sources-error"' in wrong.text) == (422, True)
    post(manager, PAGE, "/cases/case-1/destruction", part="sources", reason=ORDERED)
    post(manager, PAGE, "/cases/case-1/destruction", part="case", reason=ORDERED)
    page = partner.get(PAGE).text
    assert "Confirm that the source documents are destroyed" in page
    assert "Confirm that the case is destroyed" in page
    waiting = desk_of(full).case("case-1").sources_proposed
    assert waiting is not None
    form = {"proposal": waiting.proposal, "reference": "CSPR-0"}
    unsure = post(partner, PAGE, "/cases/case-1/destruction/confirm", **form)
    assert (unsure.status_code, "Type the reference of this case exactly" in unsure.text) == (
        422,
        True,
    )
    done = post(
        partner, PAGE, "/cases/case-1/destruction/confirm", **form | {"reference": REFERENCE}
    )
    assert done.status_code == 303
    after = manager.get(PAGE).text
    assert "Download the certificate that the source documents were destroyed" in after
    assert "Propose to destroy the source documents" not in after
    got = partner.get("/cases/case-1/destruction/sources/certificate")
    assert verify_receipt(full.signing.public_key(), got.data)["kind"] == "sources-destroyed"
