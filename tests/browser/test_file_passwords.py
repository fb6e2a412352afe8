"""An agency sends a protected file and enters its password, in Chromium."""

import pytest

from services.commands.demo.stories.people import sign_ins
from tests.browser import file_steps
from tests.browser.visitor import arrive
from tests.builders import files
from tests.builders.protected_files import MARKER, PASSWORD, make_pdf
from tests.journeys.sending import begun

pytestmark = [pytest.mark.server, pytest.mark.long]


def test_a_protected_file_is_opened_without_sending_it_again(lockgate, browser, tmp_path):
    """Sent twice it is still one upload, and the browser stores no password."""
    settings, faults, path = lockgate.settings, [], tmp_path / "Ward notes.zip"
    begun(lockgate.players())
    path.write_bytes(files.zip_of({"notes.pdf": make_pdf()}))
    officer = arrive(browser, settings.base_url, "hospital-officer", sign_ins(settings), faults)
    file_steps.open_request(officer.sign_in())
    for _ in range(2):
        officer.page.set_input_files("#file", path)
        officer.press("Send")
        officer.reads("Under way: 0. Waiting for a password: 1.")
    officer.look("needs password")
    officer.follow("Enter the password")
    officer.fill(file_password=MARKER)
    officer.press("Open the file")
    officer.refuses("file_password", says="does not open")
    officer.fill(file_password=PASSWORD)
    officer.press("Open the file")
    officer.reads("Is that everything?")
    assert MARKER not in str(officer.page.context.storage_state())
    assert faults == []
