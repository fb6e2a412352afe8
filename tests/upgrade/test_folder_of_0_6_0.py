"""The data folder in which release 0.6.0 played its whole story opens with nothing lost.

The folder is kept as that release left it, with text recognition and the name model in use. All
checks are in one test, so that it is upgraded once however the tests are shared out.
"""

from pathlib import Path

import pytest

from tests.builders.upgrade.stored_checks import check_stored_site

RELEASE = "bdc57a61"


@pytest.mark.slow
@pytest.mark.long
@pytest.mark.usefixtures("with_model")
def test_the_whole_story_of_the_sixth_release_opens_with_nothing_lost(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Users read what they read, and what an officer chose in the release is approved today."""
    check_stored_site("0.6.0", RELEASE, tmp_path, monkeypatch)
