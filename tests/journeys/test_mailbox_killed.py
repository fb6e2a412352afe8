"""A whole Lockgate sends a real case's pack through a mail server, and is killed as it does."""

import asyncio
import subprocess
import sys
import threading
from pathlib import Path

import pytest

from services.commands.demo.command import players, wait_until_up
from services.commands.demo.stories import cast
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.story import Story
from services.redaction.proof.verify import verify_files
from tests.builders.notification.mailbox import ADDRESS, attachments, pages, to_panel
from tests.environment import clear_settings
from tests.installations import PROJECT, add_staff, fresh_settings
from tests.simulators.smtp import Relay, relay, write_certificate

pytestmark = pytest.mark.slow


class Silence:
    """Makes a server fall silent on the pack: first before it keeps it, then after it has."""

    def __init__(self, server: Relay) -> None:
        self.heard: list[bytes] = []
        self.fell = threading.Semaphore(0)
        self._server, self._take = server, server.handle_DATA
        server.handle_DATA = self._data

    async def _data(self, smtp, session, envelope):
        if envelope.rcpt_tos != [ADDRESS]:
            return await self._take(smtp, session, envelope)
        self.heard.append(envelope.content)
        if len(self.heard) > 1:
            self._server.received.append(envelope.content)
        if len(self.heard) <= 2:
            self.fell.release()
            await asyncio.Event().wait()
        return "250 OK"


def test_killed_around_the_sending_nothing_is_lost_and_a_repeat_is_the_same(tmp_path: Path):
    """One Message-ID holds the pack; its PDFs open in two readers and hold no register value."""
    settings, trusted = fresh_settings(tmp_path / "data"), write_certificate(tmp_path / "relay.pem")
    with relay(certificate=trusted) as server:
        environment = clear_settings() | {
            "LOCKGATE_DATA_DIR": str(settings.data_dir),
            "LOCKGATE_PORT": settings.base_url.rpartition(":")[2],
            "LOCKGATE_MAIL_URL": f"smtp+starttls://127.0.0.1:{server.port}",
            "LOCKGATE_PANEL_MAILBOX": ADDRESS,
            "SSL_CERT_FILE": str(trusted),
        }
        command, silence = [sys.executable, "-m", "services.cli"], Silence(server)

        def start() -> subprocess.Popen:
            return subprocess.Popen(
                [*command, "run"], cwd=PROJECT, env=environment, stdout=subprocess.DEVNULL
            )

        staff = add_staff(settings)
        process = start()
        try:
            wait_until_up(settings, process)
            story = Story(players(staff), lambda _: None, audiences=("PANEL",))
            for step in (
                story.open_case, story.invite, story.fill_register, story.ask_agencies,
                story.upload, story.pull_back_wrong_file, story.decide_redactions, story.approve,
                story.write_decision, story.sign_decision,
            ):  # fmt: skip
                step()
            for _ in range(2):
                assert silence.fell.acquire(timeout=300)
                process.kill()
                process.wait()
                process = start()
            wait_for("the clock to stop", lambda: story._stopped("C5"))
            path = f"/deliveries/api/v1/cases/{story.case}/pack"
            pack = story.players["manager"].api("GET", path)["pack"]
            account = subprocess.run(
                [*command, "fsck", "--running"],
                cwd=PROJECT, env=environment, capture_output=True, check=False,
            )  # fmt: skip
        finally:
            process.terminate()
            process.wait(timeout=300)
    assert account.returncode == 0, account.stdout
    assert (pack["state"], pack["received_at"], pack["rehearsed"]) == ("sent", None, False)
    attempts = to_panel(silence.heard)
    assert len(attempts) == 3
    assert len({one["Message-ID"] for one in attempts}) == 1
    first, second = map(attachments, to_panel(server.received))
    assert first == second
    shared = [(name, data) for name, data in first.items() if not name.startswith("manifest")]
    assert len(shared) > len(story.documents)
    assert all(any(pages(data)) for name, data in shared if name.endswith(".pdf"))
    assert verify_files(cast.register_json(), shared, audience="PANEL", ocr=False).findings == ()
