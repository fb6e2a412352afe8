"""From a referral to a completed recommendation and a national review, embedded and apart."""

import pytest

from services.commands.demo.checks import check_promises
from services.commands.demo.command import write_received
from services.commands.demo.stories.whole_story import WholeStory
from tests.builders.notification.mailbox import pages

pytestmark = [pytest.mark.slow, pytest.mark.long]


def test_the_whole_story_publishes_two_reviews_that_name_nobody(
    without_ocr, installation, tmp_path
):
    """Both public lists are filled, and every promise still holds afterwards."""
    story = WholeStory(installation.players(), lambda _line: None)
    story.play()
    assert (len(story.public("reviews")), len(story.public("reviewers"))) == (2, 1)
    for report in story.published:
        read = " ".join(pages(report))
        assert "was often hungry" in read
        assert not any(name in read for name in ("Tilly", "Doyle", "Rebecca", "Ashworth"))
    for father in ("family-one", "family-two"):
        assert "was often hungry" in " ".join(pages(story.single_pdfs[father]["bundle.pdf"]))
    reviewers_copies = " ".join(pages(story.single_pdfs["reviewer"]["bundle.pdf"]))
    assert "Both children were made safe on the day" in reviewers_copies  # the rapid review
    installation.gather()
    out, settings = tmp_path / "received", installation.settings
    write_received(story, settings, out)
    rapid_review = " ".join(pages((out / "panel" / "rapid-review.pdf").read_bytes()))
    assert "On 18 November 2026" in rapid_review
    verdicts = check_promises(story, settings, out, lambda _line: None, installation.account)
    assert [verdict for verdict in verdicts if not verdict.kept] == []
