"""The install runbook as written, from the example settings to the first pack in the Panel's mailbox.

Root's commands are tried in `tests/unit/deploy/test_guides.py`. Here the unit's command runs without
systemd or a proxy, beside a mail server and a simulated clamd on loopback.
"""

import re
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path

import lxml.html
import pytest
import requests

from services.commands.answers_file import read_answers
from services.commands.demo.command import answers
from services.commands.demo.free_port import free_port
from services.commands.demo.stories.client import Player, wait_for
from services.commands.demo.stories.story import SEATS, Story
from services.commands.setup.answers import LIVE, gather_variables
from shared.adapters.keys.file import FileKeys, read_passphrase
from tests.builders.ceremony import Ceremony, find_steps
from tests.builders.deploy import systemd
from tests.builders.notification.mailbox import attachments, pages, parsed
from tests.builders.project import resolve_command, typed
from tests.environment import clear_settings
from tests.installations import PROJECT
from tests.server_processes.process import Process
from tests.simulators.clamd import FakeClamd
from tests.simulators.smtp import Relay, relay, write_certificate

pytestmark = [pytest.mark.long, pytest.mark.slow]

PAGE = "runbooks/install.md"
NAME, PANEL = "Wharfe Safeguarding Children Partnership", "reviews@panel.internal"
PLACES = {"redaction-officer": "redaction-officer", "approver": "redaction-approver", **SEATS}


@pytest.fixture
def mail(tmp_path: Path) -> Iterator[Relay]:
    """A mail server with TLS, which keeps all that it is given."""
    with relay(certificate=write_certificate(tmp_path / "relay.pem")) as server:
        yield server


@pytest.fixture
def shell(tmp_path: Path, mail: Relay) -> Iterator[dict[str, str]]:
    """The variables that `lockgate setup` makes of the page's answers."""
    port, passphrase = free_port(), tmp_path / "root.passphrase"
    passphrase.write_text("some words\n")
    passphrase.chmod(0o400)
    answers = tmp_path / "answers.toml"
    answers.write_text(typed(PAGE, "2.", "toml").replace("Not asked for:", ""))
    given = read_answers(answers)
    given |= dict.fromkeys(("certificate", "certificate_key"), str(tmp_path / "relay.pem"))
    given["backup_recovery_key_file"] = str(tmp_path / "offline" / "recovery.key.public")
    with (
        FakeClamd() as clamd,
        tempfile.TemporaryDirectory(dir="/dev/shm") as second_disk,
    ):
        yield {
            **clear_settings(),
            **gather_variables(LIVE, given, {}, None),
            # The folders, ports and servers of this test, in place of the machine's.
            "LOCKGATE_BASE_URL": f"http://127.0.0.1:{port}",
            "LOCKGATE_MAIL_URL": f"smtp://127.0.0.1:{mail.port}",
            "LOCKGATE_DATA_DIR": str(tmp_path / "data"),
            "LOCKGATE_ROOT_PASSPHRASE_FILE": str(passphrase),
            "LOCKGATE_KEYRING_MIRRORS": f"file://{second_disk}",
            "LOCKGATE_CLAMD_URL": "tcp://{}:{}".format(*clamd.address),
            "LOCKGATE_PORT": str(port),
            "LOCKGATE_MANAGE_PORT": str(free_port()),
            "BACKUPS": str(tmp_path / "backups"),
            "SSL_CERT_FILE": str(tmp_path / "relay.pem"),
            "PYTHONPATH": str(PROJECT),
        }


def follow_step(heading: str, shell: dict[str, str]) -> str:
    """What one step's commands print; each must end well."""
    script = resolve_command(typed(PAGE, heading, "sh"))
    done = subprocess.run(
        ["bash", "-euc", script], cwd=PROJECT, env=shell, capture_output=True, text=True,
        check=False, timeout=600,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def submit_form(session: requests.Session, address: str, **sent: str) -> str:
    """Open a page and send its form; returns the page that follows."""
    token = re.search(r'name="csrf_token" value="([^"]+)"', session.get(address).text)[1]
    answer = session.post(address, {**sent, "csrf_token": token})
    assert answer.ok, answer.text
    return answer.text


def accept_invitation(text: str, email: str) -> Player:
    """Open the link in a text, choose a password and set up the app."""
    link, password = re.search(r"(http://[\d.:]+)/invitations/[\w-]+", text), "three random words"
    with requests.Session() as session:
        page = submit_form(session, link[0], password=password)
        key = re.search(r'lockgate-secret">([^<]+)', page)[1].replace(" ", "")
        player = Player(link[1], email, password, key)
        submit_form(session, f"{link[1]}/sign-in/enrol", code=player.code())
    return player


def list_open_steps(player: Player) -> list[str]:
    """Where the set-up list on this person's landing page leads."""
    page = player.browser().get(player.base)
    assert page.ok
    return lxml.html.fromstring(page.text).xpath("//*[@id='set-up']//a/@href")


def find_invitation(mail: Relay, address: str) -> str:
    """The text of the invitation that was emailed to an address, if it has come."""
    own = (one for one in map(parsed, mail.received) if address in one["To"])
    texts = (one.get_body(("plain",)).get_content() for one in own)
    return next((one for one in texts if "/invitations/" in one), "")


def set_up_people(administrator: Player, mail: Relay) -> Story:
    """Do what the two set-up lists ask, until both have gone."""
    base, players = administrator.base, {}
    for key, role in (("manager", "partnership-manager"), ("auditor", "auditor")):
        address, form = f"{key}@example.org", base + list_open_steps(administrator)[0]
        page = submit_form(administrator.browser(), form, name=key, email=address, roles=role)
        players[key] = accept_invitation(page, address)
    manager, story = players["manager"], Story(players, lambda _line: None)
    assert list_open_steps(manager) == ["/agencies", "/cases/new"]
    rows = "Agency\tEmail\nWharfe Police\trecords@police.example"
    manager.submit("/agencies", "/agencies/import", rows=rows)
    story.open_case()
    assert list_open_steps(manager) == ["/team"]
    for key, place in PLACES.items():
        address = f"{key}@example.org"
        submit_form(manager.browser(), f"{base}/team", name=key, email=address, place=place)
    manager.submit("/team", f"/cases/{story.case}/team/add")
    for key in PLACES:
        address = f"{key}@example.org"
        invitation = wait_for("an invitation", partial(find_invitation, mail, address))
        players[key] = accept_invitation(invitation, address)
    assert list_open_steps(manager) == list_open_steps(administrator) == []
    return story


@contextmanager
def run_unit(shell: dict[str, str], log: Path) -> Iterator[None]:
    """Run the unit's command until it answers, and stop it afterwards."""
    unit = dict(systemd.parsed(systemd.HERE / "units" / "lockgate.service")["Service"])
    command = [sys.executable, "-m", "services.cli", *unit["ExecStart"].split()[1:]]
    running = Process(command, log, shell)
    try:
        running.await_ready(lambda: answers(shell["LOCKGATE_BASE_URL"]))
        yield
    finally:
        running.end(signal.SIGTERM, 300)


def test_the_root_key_still_opens_after_the_ceremony(shell, tmp_path):
    """The runbook has made its passphrase by the time that it links there."""
    key = Path(shell["LOCKGATE_DATA_DIR"], "keys", "root.key")
    passphrase = Path(shell["LOCKGATE_ROOT_PASSPHRASE_FILE"])
    made = FileKeys.load_or_create(key, read_passphrase(passphrase)).root_id
    server = Ceremony(tmp_path / "server", shell)
    assert re.findall(r"root-\w+", server.follow(find_steps(PAGE, "3."))) == [made, made]
    assert server.read_paper().startswith(passphrase.read_text())
    assert FileKeys.load_or_create(key, read_passphrase(passphrase)).root_id == made


@pytest.mark.usefixtures("with_model")
def test_the_runbook_ends_with_a_pack_that_names_the_partnership(shell, mail, tmp_path):
    """Its links to the ceremony are followed, and the site starts again after them."""
    offline, server = Ceremony(tmp_path / "offline", shell), Ceremony(tmp_path / "server", shell)
    offline.follow(find_steps(PAGE, "2."))
    first = subprocess.check_output(
        [sys.executable, "-m", "services.commands.setup.first_start"], env=shell, text=True
    )
    with run_unit(shell, tmp_path / "first.log"):
        server.follow(find_steps(PAGE, "3."))
    with run_unit(shell, tmp_path / "second.log"):
        group = follow_step("4.", shell).partition("\nready for real records\n")[2]
        assert "ok        newest backup" in group
        # The mirror is on this machine here. `test_site_life.py` has it on a share.
        needing_attention = set(re.findall(r"^attention ([^:]+)", group, re.MULTILINE))
        assert needing_attention - {"HEIC pictures"} == {"keyring mirror", "keyring snapshots"}
        assert "whole and authentic" in offline.follow(find_steps(PAGE, "4."))
        story = set_up_people(accept_invitation(first, "pat@example.org"), mail)
        story.fill_register()
        story.write_decision()
        story.sign_decision()
        story.wait_for_receipt()
    [pack] = [one for one in map(parsed, mail.received) if one["To"] == PANEL and attachments(one)]
    assert NAME in pack["Subject"]
    assert NAME in pack.get_body(("plain",)).get_content()
    cover = pages(next(data for name, data in attachments(pack).items() if ".pdf" in name))[0]
    assert all(one in cover for one in (NAME, "Wharfedale", "office@wharfe.internal")), cover
