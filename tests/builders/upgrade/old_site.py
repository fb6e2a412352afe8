"""A site on which an earlier release plays its whole story, and which today's code then opens."""

from collections.abc import Iterator
from contextlib import contextmanager
from email import message_from_bytes
from email.policy import default
from pathlib import Path

from services.commands.demo.stories.review_story import ReviewStory
from tests.builders.upgrade import whole_story as whole
from tests.builders.upgrade.closing_copy import (
    RELEASES,
    check_old_copy_closes,
    register_unused_words,
)
from tests.builders.upgrade.releases import (
    await_rest,
    extract_release,
    lockgate,
    play_whole_story,
    run_site,
)
from tests.builders.upgrade.snapshot import find_losses, read_answer
from tests.installations import PROJECT, fresh_settings


class OldSite:
    """The steps that the upgrade tests share, for 0.3.0 and later. A test calls them in order."""

    def __init__(self, version: str, commit: str, folder: Path) -> None:
        self._folder = folder
        self._export = folder / "export"
        self._release = extract_release(commit, folder)
        self._settings = fresh_settings(folder / "data")
        assert lockgate(self._release, self._settings, "--version").split()[-1] == version

    @contextmanager
    def play_whole_story(self) -> Iterator[ReviewStory]:
        """Run the release, and play its story with a named seat, guests and a withheld passage."""
        with run_site(self._release, self._settings):
            play_whole_story(self._release, self._settings)
            self._story = whole.resume_story(self._settings)
            self._story._of_case("manager", "POST", "seats/name", json=whole.SEAT)
            self._guests = whole.invite_guests(self._story)
            self._note = whole.withhold_passage(self._story)
            yield self._story

    def remember_what_users_read(self) -> None:
        """Export every case, and keep what guests, the public, staff and recipients are given."""
        self._guests_releases = self._read_as_guests()
        whole.export_cases(self._story, self._release, self._settings, self._export)
        self._published = self._story.public("reviews")
        self._remember(whole.read_everything(self._story, lambda _path, answer: answer))

    def _remember(self, answers: dict[tuple[str, str], object]) -> None:
        self.answers = answers
        self.paths_read = {path for _, path in self.answers}
        self._bundles = [(who, path) for who, path in self.answers if path.endswith("/bundle")]
        assert {who for who, _ in self._bundles} >= {"reviewer", "family-one", "family-two"}
        assert {who for who, _ in self.answers} >= {"manager", "panel", *whole.RECIPIENTS}

    @contextmanager
    def upgrade(self, *, with_listing: bool = False) -> Iterator[None]:
        """Migrate and run today's code. Afterwards, check the account of everything and the log."""
        lockgate(PROJECT, self._settings, "migrate")
        if with_listing:
            self.listing = lockgate(PROJECT, self._settings, "copies-to-close")
        with run_site(PROJECT, self._settings):
            yield
        log = self._folder / "log"
        whole.check_account_and_log(self._release, self._settings, self._export, log)

    def check_users_read_the_same(self) -> None:
        """Check that everybody is given all that the release gave them."""
        whole.check_nothing_is_lost(self._story, self.answers)

    def check_pages_copies_and_export(self) -> None:
        """Check the published reports, the pages, the export, the passage and every bundle."""
        story = self._story
        published = story.public("reviews")
        assert len(published) == len(self._published)
        assert not list(find_losses(self._published, published))
        whole.check_pages(story, self._note, self._guests)
        whole.check_export(story, self._export)
        whole.check_passage_is_the_cases(story, self._note)
        assert self._read_as_guests() == self._guests_releases
        for who, path in self._bundles:
            assert read_answer(story.players[who], path) == self.answers[who, path], (who, path)

    def check_new_search_changes_nothing(self) -> None:
        """Check that today's way of writing labels closes no copy, and changes no pack or report."""
        story = self._story
        watched = [key for key in self.answers if key[1].endswith((RELEASES, "/pack/download"))]
        before = {(who, path): read_answer(story.players[who], path) for who, path in watched}
        published = story.public("reviews")

        register_unused_words(story.players, self.answers["reviewer", RELEASES])
        await_rest(PROJECT, self._settings)

        whole.check_nothing_is_lost(story, before)
        assert story.public("reviews") == published

    def check_old_copy_closes(self) -> None:
        """Run today's code again, and check that a change closes a copy that the release made."""
        given_before = self.answers["reviewer", RELEASES]
        check_old_copy_closes(self._settings, self._story.players, given_before)

    def count_emails(self, words: str) -> int:
        """Return how many emails with these words in their subject the site has sent."""
        files = (self._settings.data_dir / "mail").glob("*.eml")
        emails = (message_from_bytes(file.read_bytes(), policy=default) for file in files)
        return sum(words in email["Subject"] for email in emails)

    def _read_as_guests(self) -> list[object]:
        return [whole.read_as_guest(self._story, guest) for guest in self._guests]
