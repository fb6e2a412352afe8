"""The data folder in which release 0.6.0 played its whole story opens with nothing lost.

The folder is kept as that release left it, with text recognition and the name model in use. All
checks are in one test, so that it is upgraded once however the tests are shared out.
"""

from pathlib import Path

import pytest

from tests.builders.upgrade import stored_site as stored
from tests.builders.upgrade import whole_story as whole
from tests.builders.upgrade.decided_rows import check_rows_still_decide

RELEASE = "bdc57a61"


@pytest.mark.slow
@pytest.mark.usefixtures("with_model")
def test_the_whole_story_of_the_sixth_release_opens_with_nothing_lost(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Users read what they read, and what an officer chose in the release is approved today."""
    site = stored.StoredSite("0.6.0", RELEASE, tmp_path)
    notes = site.unpack(stored.RELEASED / "0.6.0" / "site.tar.xz", monkeypatch)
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
    assert site.count_emails("corrected") == corrections
