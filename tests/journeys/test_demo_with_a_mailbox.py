"""``lockgate demo`` against ``lockgate run``, with the Panel's mailbox set."""

import os
import subprocess
import sys
from dataclasses import replace

import pytest

from services.commands.demo.stories import cast
from services.redaction.proof.verify import verify_files
from tests.builders.demo_page import DemoPage
from tests.builders.notification.mailbox import ADDRESS, attachments, pages, to_panel
from tests.installations import PROJECT, Lockgate, fresh_settings

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]


def test_exactly_one_message_to_the_mailbox_holds_the_pack(tmp_path):
    """Its PDFs open in two readers and hold no register value; every promise is kept."""
    settings = replace(fresh_settings(tmp_path / "data"), panel_mailbox=ADDRESS)
    running, out = Lockgate(settings), tmp_path / "out"
    where = ["--url", settings.base_url, "--data", str(settings.data_dir), "--out", str(out)]
    try:
        played = subprocess.run(
            [sys.executable, "-m", "services.cli", "demo", *where],
            cwd=PROJECT,
            env=os.environ | {"LOCKGATE_PANEL_MAILBOX": ADDRESS, "COLUMNS": "200"},
            capture_output=True,
            text=True,
            check=False,
        )
    finally:
        running.stop()
    assert played.returncode == 0, played.stdout + played.stderr
    assert "1 message in the mail folder" in played.stdout
    (message,) = to_panel([one.read_bytes() for one in settings.under_data("mail").glob("*.eml")])
    files = attachments(message)
    assert files == {one.name: one.read_bytes() for one in (out / "panel").iterdir()}
    pdfs = [(name, data) for name, data in files.items() if name.endswith(".pdf")]
    assert len(pdfs) > 3
    assert all(any(pages(data)) for _, data in pdfs)
    assert verify_files(cast.register_json(), pdfs, audience="PANEL", ocr=False).findings == ()
    page = DemoPage(out)
    assert "Missing" not in page.read_each("//strong")
    cover = page.read("//*[@class='demo-pack']")
    assert "P-01 Vulnerability report" in cover
    assert "P-03 List of incidents" in cover
