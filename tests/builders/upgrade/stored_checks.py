"""What must hold when today's code opens a site that ``stored_site`` recorded."""

from pathlib import Path

import pytest

from tests.builders.upgrade import stored_site as stored
from tests.builders.upgrade import whole_story as whole
from tests.builders.upgrade.decided_rows import check_rows_still_decide


def check_stored_site(
    version: str, commit: str, folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Check that users read what they read, waiting work goes on, and an old copy closes."""
    site = stored.StoredSite(version, commit, folder)
    notes = site.unpack(stored.RELEASED / version / "site.tar.xz", monkeypatch)
    corrections = site.count_emails("corrected")

    with site.upgrade():
        story = site.resume_story()
        assert {story._redaction("table"), story._redaction("board")} <= site.paths_read
        site.check_users_read_the_same()
        check_rows_still_decide(story, notes["decided"])
        site.check_pages_copies_and_export()
        assert stored.SHOWN_AFTER not in whole.read_fathers_bundle(story)

        # Today's code makes this copy, from what the officer chose in the release.
        stored.release_to_father(story, notes["waiting"])
        bundle = whole.read_fathers_bundle(story)
        for shown, left_out in stored.LEFT_OUT.items():
            assert shown in bundle
            # Who spoke may have become a label, so only what they said is looked for.
            assert left_out.partition(" said that ")[2] not in bundle
        assert len(whole.download_reports(story)) == 2
        if version == "0.7.0":  # Today's detectors rightly find more than earlier releases did.
            site.check_new_search_changes_nothing()
    assert site.count_emails("corrected") == corrections
    site.check_old_copy_closes()
