"""A site's life under systemd on Debian 13, from built releases, by the runbooks' own commands.

The tests are the steps of one story, and run in their order on one machine: 0.5.0 is set up and
upgraded, with every mishap on the way; then its data is lost, and its mirror moves to a share.
After each step the reviewer must download the same bytes as before. The last two tests stand alone:
a site goes live by today's runbook, and loses its whole machine, or is overwritten by ransomware.

It needs root, cgroup2, FUSE and openssh-sftp-server.
LOCKGATE_TEST_DEBIAN names a folder that keeps the machine's image.
One test signature stands in for ClamAV's. AppArmor and the units' memory limits are not enforced.
"""

import json
import os
import re
import shlex
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

import pytest

from services.commands.demo.stories.client import Player, wait_for
from services.commands.demo.stories.people import PLAYERS
from services.commands.demo.stories.story import SEATS, Story
from shared.adapters.keyring.record import tombstone, tombstone_place
from tests.builders.deploy.debian import (
    PYTHON,
    Machine,
    boot_copy,
    build_release,
    check_out,
    make_image,
)
from tests.builders.deploy.file_server import make_share, serving, with_share
from tests.builders.deploy.layers import make_certificate
from tests.builders.project import PROJECT, typed
from tests.builders.restoring import CONFIRM_ACCOUNTS, confirm_holds, forget_sessions
from tests.servers import absent

pytestmark = [pytest.mark.long, pytest.mark.slow]

RELEASE_0_5_0 = "d81e7267"
BASE = "https://localhost"
LOCKGATE = "/opt/lockgate/.venv/bin/lockgate"
ANSWERS = (
    typed("runbooks/install.md", "2.", "toml")
    .partition("Not asked")[0]
    .replace("https://reviews.wharfe.example", BASE)
)
SET_UP = typed("runbooks/install.md", "2.")
UPGRADE = typed("runbooks/upgrade.md", "On one machine")
_NAME_ARCHIVE, *_BUILD, RUN_SPARE = typed("../CHANGELOG.md", "From 0.5.0").splitlines()
BUILD_SPARE = "\n".join([_NAME_ARCHIVE, *_BUILD])
UPGRADE_0_5_0 = f"{_NAME_ARCHIVE}\n{RUN_SPARE}"
GO_BACK = typed("runbooks/upgrade.md", "Going back")
RESTORE = typed("runbooks/restore.md", "On one machine")
MOUNT_SHARE = typed("runbooks/install.md", "The keyring's mirror")
KEPT_ELSEWHERE = (
    "var/lib/lockgate/keys/root.key",
    "etc/lockgate/root.passphrase",
    "root/answers.toml",
    "etc/ssl/site.pem",
    "etc/ssl/site.key",
)
"""What part 3 of the install runbook has the administrator copy on the day of going live."""
AFTER_RANSOMWARE = typed("runbooks/restore.md", "After ransomware")
NO_CERTIFICATE = ""
NEW_CASE = f"{BASE}/cases/new"
# Debian starts clamd only beside a main and a daily database, which may be folders.
SIGNATURES = """
    echo "Test:0:*:$(printf EICAR-STANDARD-ANTIVIRUS | od -An -tx1 | tr -d ' \\n')" > /var/lib/clamav/test.ndb
    mkdir /var/lib/clamav/main.inc /var/lib/clamav/daily.inc; chmod -R go+rX /var/lib/clamav
"""


def answering(script: str, *first_answers: str) -> str:
    """Return a script whose first questions get these answers, and all the others yes."""
    typed_first = "".join(f"echo {shlex.quote(answer)}; " for answer in first_answers)
    return f"({script.strip()}\n) < <({typed_first}yes y)"


@dataclass
class Site:
    """A machine, the people who use it, and what the reviewer has downloaded so far."""

    machine: Machine
    story: Story
    archive: str
    downloaded: dict[str, bytes] = field(default_factory=dict)

    def run(self, script: str) -> str:
        """Run a runbook's commands as root."""
        return self.machine.run(self.with_archive(script))

    def with_archive(self, script: str) -> str:
        """Return the script with the new release in place of the runbook's example."""
        return re.sub(r"(?m)^ARCHIVE=.*$", f"ARCHIVE={self.archive}", script)

    def run_in_shell(self, script: str) -> str:
        """Run a runbook's commands in the operator's shell."""
        shell = "/opt/lockgate/deploy/systemd/shell.sh lockgate -euc"
        return self.machine.run(f"{shell} {shlex.quote(script)}")

    def ask_doctor(self) -> str:
        """Return what `doctor` says, whatever it finds."""
        return self.run_in_shell(".venv/bin/lockgate doctor || true")

    def follow_checks(self, page: str, heading: str) -> None:
        """Run a runbook's checks. `doctor` misses only the mail relay, which this machine lacks."""
        doctor, *others = typed(page, heading, "sh").splitlines()
        said = self.run_in_shell(f"{doctor} || true")
        assert re.findall(r"(?m)^broken +([^:]+)", said) == ["mail", "panel"]
        assert "whole" in self.run_in_shell("\n".join(others))

    @contextmanager
    def browsing(self) -> Iterator[Story]:
        """Reach the site through nginx, once it answers."""
        self.machine.run(f"until curl -fso /dev/null {BASE}/api/v1/health; do sleep 1; done")
        with self.machine.joining_network():
            yield self.story

    def upload(self, words: str) -> None:
        """Take a file from the police, through the antivirus and both readers, to the reviewer."""
        with self.browsing() as story:
            story.documents = [story._send("police", "note.txt", words.encode())]
            story.decide_redactions()
            story.approve()
            count = len(self.downloaded)
            wait_for("the copy", lambda: len(story._items("reviewer")) > count)
        now = self.download()
        assert now.items() > self.downloaded.items()
        self.downloaded = now

    def download(self) -> dict[str, bytes]:
        """Return each of the reviewer's files, by its address."""
        with self.browsing() as story:
            reviewer, found = story.players["reviewer"], {}
            for release in reviewer.api("GET", "/library/api/v1/releases"):
                for item in release["items"]:
                    address = f"/library/api/v1/releases/{release['id']}/files/{item['id']}"
                    found[address] = reviewer.call("GET", address).content
        return found

    def check(self, *, is_upgraded: bool, was_restored: bool = False) -> None:
        """The site answers, with the right program, and nothing is lost."""
        if was_restored:
            self.confirm_access(has_held_accounts=is_upgraded)
        assert self.download() == self.downloaded
        running = self.machine.run("readlink /proc/$(systemctl show -P MainPID lockgate)/cwd")
        has_command = (
            self.machine.root / running.strip()[1:] / "services/commands/upgrade"
        ).exists()
        assert has_command == is_upgraded

    def confirm_access(self, *, has_held_accounts: bool) -> None:
        """Do what follows a restore. Those of 0.5.0 hold no accounts."""
        if has_held_accounts:
            self.run_in_shell(shlex.join([".venv/bin/lockgate", *CONFIRM_ACCOUNTS]))
            forget_sessions(*self.story.players.values())
        with self.browsing() as story:
            confirm_holds(story.players["manager"])
            if has_held_accounts:
                confirm_holds(story.players["administrator"], start="/people")

    def interrupt(self, script: str, line: str, mishap: str) -> str:
        """Run commands, and cause a mishap as soon as they print a line that begins so."""
        (self.machine.root / "root/interrupted.sh").write_text(self.with_archive(script))
        said = self.machine.run(f"""
            setsid bash -ec 'echo $$; . ./interrupted.sh' 2>&1 < <(yes y) | {{
              read -r group
              while read -r line; do
                echo "$line"
                case "$line" in {shlex.quote(line)}*) {mishap}; echo "mishap caused" ;; esac
              done
            }} || echo "ended badly"
        """)
        assert "mishap caused" in said, said
        assert said.endswith("ended badly\n"), said
        return said

    def kill(self, script: str, line: str) -> str:
        """Kill commands, and all that they started, at a line. Returns the command that they named."""
        said = self.interrupt(script, line, "kill -9 -$group")
        named = re.search(r"finish it with:\n(.*)", said)
        return named[1] if named else ""


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Both releases, built, with 0.5.0's own runbooks."""
    if os.geteuid() != 0 or "cgroup2" not in Path("/proc/mounts").read_text():
        absent("root and cgroup2")
    folder = tmp_path_factory.mktemp("site-life")
    build_release(check_out(RELEASE_0_5_0, folder / "source"), folder / "old")
    build_release(PROJECT, folder / "new")
    return folder


@pytest.fixture(scope="module")
def image(folder: Path) -> Machine:
    """Debian with the packages that both releases need."""
    locked = "requirements/base.txt"
    requirements = {"python3": folder / "source" / locked, PYTHON: PROJECT / locked}
    return make_image(Path(os.environ.get("LOCKGATE_TEST_DEBIAN", folder / "image")), requirements)


def install(machine: Machine, runbook: Path, release: Path, model: Path, umask: str) -> None:
    """Follow a release's install runbook, from after Debian's packages to before `setup`."""
    machine.hand_in(release, "/root/first")
    machine.hand_in(model, "/root/model")
    lines = re.findall(r"(?m)^# ((?:sha256sum|tar|make) .*)", runbook.read_text())
    machine.run("\n".join([f"umask {umask}; cd first; export FROM=/root/model", *lines]))
    answers = ANSWERS
    if "keyring_snapshot_days" not in runbook.read_text():  # an earlier release would refuse it
        answers = re.sub(r"(?m)^keyring_snapshot_days.*\n", "", answers)
    (machine.root / "root/answers.toml").write_text(answers)


def trust(machine: Machine) -> None:
    """Have the machine trust the site's certificate, as it would a real one."""
    machine.run(
        "cp /etc/ssl/site.pem /usr/local/share/ca-certificates/site.crt; update-ca-certificates"
    )


def find_command(page: str, start: str) -> str:
    """Return the command that begins so, from the running text of a runbook."""
    [command] = re.findall(f"`({start}[^`]*)`", (PROJECT / "docs/runbooks" / page).read_text())
    return command


def go_live(machine: Machine, folder: Path, patch: pytest.MonkeyPatch) -> Site:
    """Set an installed release up, and take one document to its reviewer."""
    machine.run(f"{make_certificate('/etc/ssl/site', 'localhost')}\n{SIGNATURES}")
    trust(machine)
    certificate = folder / f"{machine.folder.name}.pem"
    patch.setenv(
        "REQUESTS_CA_BUNDLE", str(shutil.copy(machine.root / "etc/ssl/site.pem", certificate))
    )
    patch.setenv("NO_PROXY", "localhost")
    machine.run(answering(SET_UP))

    [archive] = (folder / "new").glob("*.tar.gz")
    story = Story({}, print, audiences=("REVIEWER",))
    site = Site(machine, story, f"/root/new/{archive.name}")
    machine.run("systemctl stop lockgate")
    # A live site refuses example people, and closes their accounts if it knows their passwords.
    site.run_in_shell("LOCKGATE_MAIL_URL= .venv/bin/lockgate add-demo-people")
    known = json.loads((machine.root / "var/lib/lockgate/keys/demo-sign-ins.json").read_text())
    machine.run("rm /var/lib/lockgate/keys/demo-sign-ins.json\nsystemctl start lockgate")
    site.story.players = {
        person.key: Player(BASE, person.email, **known[person.key]) for person in PLAYERS
    }
    with site.browsing() as story:
        story.open_case()
        story.invite()
        story.fill_register()
        story.ask_agencies()
    site.upload("An officer called at the house, and nobody was in.")
    return site


@pytest.fixture(scope="module")
def site(folder: Path, image: Machine, published) -> Iterator[Site]:
    """A live site of 0.5.0, whose reviewer has one document."""
    with boot_copy(image, folder / "first") as machine, pytest.MonkeyPatch.context() as patch:
        install(
            machine, folder / "source/docs/runbooks/install.md", folder / "old", published[1], "022"
        )
        machine.hand_in(folder / "new", "/root/new")
        site = go_live(machine, folder, patch)
        site.run(BUILD_SPARE)
        yield site


@pytest.fixture
def share() -> Iterator[Path]:
    """A folder on a file server, which outlives every machine."""
    with make_share() as folder:
        yield folder


def test_a_damaged_archive_changes_nothing(site):
    """The command checks it itself, also where the runbook's own check was skipped."""
    damaged = site.archive.replace("/new/", "/damaged/")
    site.run(f"cp -r new damaged; truncate --size=-1000 {damaged}")
    said = site.machine.refuse(f"ARCHIVE={damaged}\n{RUN_SPARE}")
    assert "does not match its checksum" in said
    assert not (site.machine.root / "opt/lockgate-releases").exists()
    site.check(is_upgraded=False)


def test_a_full_disk_leaves_the_old_version_running(site):
    """The program's disk is full before the build, and the backups' once the site has stopped."""
    releases, backups = "/opt/lockgate-releases", "/srv/lockgate-backups"
    site.run(f"mkdir {releases}; mount -t tmpfs -o size=50m small {releases}")
    assert "Make room" in site.machine.refuse(site.with_archive(UPGRADE_0_5_0))
    site.run(f"umount {releases}")
    site.check(is_upgraded=False)

    assert site.kill(UPGRADE_0_5_0, "Installing the locked") == ""
    site.check(is_upgraded=False)

    site.run(f"mount -t tmpfs -o size=20m,uid=$(id -u lockgate) small {backups}")
    said = site.interrupt(UPGRADE_0_5_0, "Stopping", f"cat /dev/zero > {backups}/full || true")
    site.run(f"umount {backups}")
    assert "The disk is full" in said
    assert "The old version runs again" in said
    site.check(is_upgraded=False)


@pytest.mark.parametrize(
    ("step", "after_reboot"),
    [
        ("Checking", None),
        ("Stopping", None),
        ("Backing it up", "old"),
        ("Switching", None),
        ("Migrating", "new"),
        ("Starting", None),
    ],
)
def test_a_killed_upgrade_is_finished_by_the_command_that_it_named(site, step, after_reboot):
    """A reboot in between starts the version that fits the data. Each then goes back to 0.5.0."""
    named = site.kill(UPGRADE_0_5_0, step)
    if after_reboot:
        site.machine.control("reboot")
        site.check(is_upgraded=after_reboot == "new")
    assert "The site runs Lockgate" in site.run(named)
    site.check(is_upgraded=True)
    site.run(answering(GO_BACK))
    site.check(is_upgraded=False, was_restored=True)


def test_a_failure_after_the_migration_names_the_way_back(site):
    """The new version finds its port taken. Going back is killed too, and the machine rebooted."""
    take_port = "systemd-run --quiet --unit=taker python3 -m http.server -d /mnt -b 127.0.0.1 8080"
    said = site.interrupt(UPGRADE_0_5_0, "Migrating", f"sleep 1; {take_port}")
    assert "Lockgate did not start" in said
    site.run("systemctl stop taker")
    named = site.kill(re.search(r"Or go back.*\n(.*)", said)[1], "Restoring")
    site.machine.control("reboot")
    site.machine.refuse("sleep 10; curl -fs http://127.0.0.1:8080/api/v1/health")
    assert "The site runs Lockgate 0.5.0" in site.run(named)
    site.check(is_upgraded=False, was_restored=True)
    site.upload("The officer called again, and spoke to a neighbour.")


def test_an_upgraded_site_takes_uploads_after_a_reboot(site):
    """The machine has no network, so the model was reused. 0.5.0 had not enabled clamd."""
    site.run(UPGRADE_0_5_0)
    site.machine.control("reboot")
    site.check(is_upgraded=True)
    site.upload("A third visit found the family at home.")
    site.follow_checks("runbooks/upgrade.md", "On one machine")
    site.run("systemctl disable clamav-daemon")
    said = site.run_in_shell(".venv/bin/lockgate doctor || true")
    assert "ok        name model" in said
    assert "attention antivirus signatures" in said
    assert "as root: systemctl enable --now clamav-daemon\n" in said


def test_a_later_release_is_taken_by_the_installed_command(site):
    """Only the release that it replaces is kept."""
    later = site.archive.replace("/new/", "/later/")
    site.run(f"""mkdir later; gunzip < {site.archive} | gzip -1 > {later}
        cd later; sha256sum *.tar.gz > SHA256SUMS""")
    site.archive = later
    site.run(UPGRADE)
    site.check(is_upgraded=True)
    assert len(list((site.machine.root / "opt/lockgate-releases").iterdir())) == 2


def test_a_wrong_answer_to_setup_leaves_the_site_running(site):
    """A wrong key is found before anything stops, and a port that is taken is undone."""
    main = "systemctl show -P MainPID lockgate"
    before = site.run(main)
    site.run(f"""{make_certificate("/etc/ssl/other")}
        echo 'certificate_key = "/etc/ssl/other.key"' > key.toml
        echo 'port = 8090' > port.toml
        systemd-run --unit=other python3 -m http.server -d /mnt -b 127.0.0.1 8090""")
    assert "is not the key" in site.machine.refuse(f"{LOCKGATE} setup --yes --answers key.toml")
    assert site.run(main) == before
    said = site.machine.refuse(f"{LOCKGATE} setup --yes --answers port.toml")
    assert "runs again, with its earlier settings" in said
    site.check(is_upgraded=True)


def test_a_lost_data_folder_is_restored(site):
    """Until then the site refuses to start. A wrong root key restores nothing."""
    site.run("""systemctl start lockgate-backup.service
        cp /var/lib/lockgate/keys/root.key /etc/lockgate/root.passphrase .
        systemctl stop lockgate; rm -r /var/lib/lockgate""")
    site.machine.control("reboot")
    site.run("until systemctl is-failed lockgate; do sleep 1; done")
    assert "setup --restore" in site.run("journalctl --unit lockgate --lines 9")

    site.run("""export LOCKGATE_ROOT_PASSPHRASE_FILE=/root/root.passphrase LOCKGATE_DATA_DIR=/root/other
        cd /opt/lockgate; .venv/bin/lockgate add-administrator Other other@example.org""")
    wrong = RESTORE.replace("root.key", "other/keys/root.key")
    assert "does not open" in site.machine.refuse(answering(wrong))
    site.run(answering(RESTORE))
    site.check(is_upgraded=True, was_restored=True)
    site.follow_checks("runbooks/restore.md", "Afterwards")


def test_a_local_mirror_is_moved_to_a_share(site, share):
    """`doctor` asks for that until it is done, and no key stays below the mount point."""
    assert "attention keyring mirror" in site.ask_doctor()
    with serving(site.machine):
        site.run(f"systemctl stop lockgate; {find_command('install.md', 'find /srv')}")
        site.run(with_share(MOUNT_SHARE, share))
        site.run_in_shell(".venv/bin/lockgate make-buckets --new-copy")
        site.run("systemctl restart lockgate")
        site.check(is_upgraded=True)
        assert "ok        keyring mirror" in site.ask_doctor()
    assert list_keys(share) == list_keys(site.machine.root / "var/lib/lockgate/keyring") != []
    # A machine's mounts are not seen from outside it.
    assert list_keys(site.machine.root / "srv/lockgate-mirror") == []


def list_keys(keyring: Path) -> list[Path]:
    """Return the files of the keys in a copy of the keyring."""
    return sorted(key.relative_to(keyring) for key in keyring.glob("cases/*/keys/*="))


def do_without_the_share(site: Site) -> None:
    """Start the site while its share is not mounted, and mount that while the site runs."""
    site.run("systemctl stop lockgate; umount /srv/lockgate-mirror; systemctl start lockgate")
    site.check(is_upgraded=True)
    said = site.ask_doctor()
    assert "broken    keyring: mirror-1: cannot accept a key" in said
    assert "attention keyring mirror" in said
    assert "not mounted" in site.run_in_shell("! .venv/bin/lockgate make-buckets --new-copy")
    manager, form = site.story.players["manager"], {"guidance": "WT2026"}
    with site.browsing():
        browser = manager.browser()
        token = re.search(r'name="csrf_token" value="([^"]+)"', browser.get(NEW_CASE).text)[1]
        send = partial(
            browser.post, NEW_CASE, form | {"csrf_token": token}, headers={"Origin": BASE}
        )
        assert "deadline still runs" in send().text
        assert list((site.machine.root / "srv/lockgate-mirror").iterdir()) == []
        site.run("mount /srv/lockgate-mirror")
        assert "/cases/case-" in send().url


def do_with_a_silent_share(site: Site) -> None:
    """Restart the site while its share is mounted, and its server says nothing."""
    site.run("kill -STOP $(pgrep -x socat); timeout 90 systemctl restart lockgate")
    site.check(is_upgraded=True)
    site.run("kill -CONT $(pgrep -x socat); systemctl restart lockgate")


def test_a_lost_machine_is_replaced(folder, image, published, share, monkeypatch):
    """The new one has only the share and what the runbook said to keep elsewhere.

    It is set up under umask 027, behind a proxy, and with signatures that arrive only afterwards.
    """
    runbook, elsewhere = PROJECT / "docs/runbooks/install.md", folder / "elsewhere"
    with boot_copy(image, folder / "lost") as machine, serving(machine):
        install(machine, runbook, folder / "new", published[1], "022")
        machine.run(with_share(MOUNT_SHARE, share))
        site = go_live(machine, folder, monkeypatch)
        elsewhere.mkdir()
        for name in KEPT_ELSEWHERE:
            shutil.copy(machine.root / name, elsewhere)
        machine.control("reboot")
        assert "ok        keyring mirror" in site.ask_doctor()
        do_with_a_silent_share(site)
        do_without_the_share(site)
        site.upload("The officer called again, and spoke to a neighbour.")
        machine.run("systemctl start lockgate-backup.service")
        shutil.copytree(machine.root / "srv/lockgate-backups", elsewhere / "backups")
    assert not (folder / "lost").exists()

    with boot_copy(image, folder / "second") as machine, serving(machine):
        site.machine = machine
        install(machine, runbook, folder / "new", published[1], "027")
        machine.run(with_share(MOUNT_SHARE, share))
        machine.hand_in(elsewhere, "/root/brought")
        machine.run("cd brought; mv backups /srv/lockgate-backups; mv site.* /etc/ssl; mv * ..")
        trust(machine)
        # It cannot pass a request on, but its log shows who asked.
        machine.run("systemd-run --unit=proxy python3 -m http.server -d /mnt -b 127.0.0.1 3128")
        proxy = "export HTTPS_PROXY=http://127.0.0.1:3128 NO_PROXY=localhost,127.0.0.1"
        said = site.run(answering(f"umask 027; {proxy}\n{RESTORE}", NO_CERTIFICATE))
        assert "new recovery key" not in said
        assert "no mirror on another machine" not in said
        assert len(site.downloaded) == 2
        site.check(is_upgraded=True, was_restored=True)

        asked = "journalctl --unit proxy"
        wait_for("freshclam", lambda: "CONNECT database.clamav.net:443" in machine.run(asked))
        machine.refuse("systemctl is-active clamav-daemon")
        machine.run(SIGNATURES)
        site.upload("The family had moved by the fourth visit.")
        led_to = machine.run("curl -so /dev/null -w '%{redirect_url}' http://localhost/today")
        assert led_to == f"{BASE}/today"


def open_further_case(site: Site) -> Story:
    """Open a case that has a partner who can confirm its destruction."""
    with site.browsing() as first:
        case = Story(first.players, print, people=first.people)
        case.open_case()
        case.appoint("la-partner", SEATS["la-partner"])
    return case


def destroy(site: Site, case: Story) -> bytes:
    """Have two people destroy a case, and return its certificate."""
    manager, partner = case.players["manager"], case.players["la-partner"]
    api = f"/library/api/v1/cases/{case.case}/destruction"
    with site.browsing():
        holds = [
            hold["id"] for hold in wait_for("holds", lambda: partner.api("GET", f"{api}/holds"))
        ]
        proposed = manager.api("POST", api, json={"reason": "erasure-ordered", "answered": holds})
        form = {"proposal": proposed["destruction"]["proposal"], "reference": case.reference}
        partner.api("POST", f"{api}/confirm", json=form | {"answered": holds})
        return wait_for(
            "the certificate", lambda: manager.call("GET", f"{api}/certificate")
        ).content


def test_a_site_is_restored_after_ransomware(folder, image, published, share, monkeypatch):
    """The snapshot is older than two destructions and a rotation, and has a planted tombstone.

    The backup knows of the first destruction, and only its certificate knows of the second.
    """
    runbook = PROJECT / "docs/runbooks/install.md"
    with boot_copy(image, folder / "attacked") as machine, serving(machine):
        install(machine, runbook, folder / "new", published[1], "022")
        machine.run(with_share(MOUNT_SHARE, share))
        site = go_live(machine, folder, monkeypatch)
        early, late = open_further_case(site), open_further_case(site)
        snapshot = machine.root / "srv/snapshot"
        shutil.copytree(share, snapshot)
        (snapshot / f"{tombstone_place(site.story.case)}=").write_bytes(tombstone(site.story.case))
        destroy(site, early)
        machine.run("systemctl start lockgate-backup.service")
        certificate = destroy(site, late)
        assert json.loads(certificate)["fields"]["snapshots_expire_on"]
        (machine.root / "root/late.json").write_bytes(certificate)
        site.run_in_shell(".venv/bin/lockgate keys rotate-root")
        machine.run("cp /var/lib/lockgate/keys/root.key* /etc/lockgate/root.passphrase .")

        machine.run("systemctl stop lockgate; find /var/lib/lockgate -type f -exec shred {} +")
        subprocess.run(["find", share, "-type", "f", "-exec", "shred", "{}", "+"], check=True)
        # What is left is made into a clean machine with a new, empty share.
        machine.run("rm -r /var/lib/lockgate /etc/lockgate; chown -R lockgate /srv/snapshot")
        subprocess.run(["find", share, "-mindepth", "1", "-delete"], check=True)

        answers = ("late.json", NO_CERTIFICATE, "y", "planted", "Ann Example", "Raj Example")
        said = site.run(answering(AFTER_RANSOMWARE, *answers))
        assert "destroyed again, as its certificate says" in said
        site.check(is_upgraded=True, was_restored=True)
        site.upload("The officer called again, and spoke to a neighbour.")
        site.follow_checks("runbooks/restore.md", "Afterwards")
        for keyring in (share, machine.root / "var/lib/lockgate/keyring"):
            with_keys = {key.parts[1] for key in list_keys(keyring)}
            assert site.story.case in with_keys
            assert not with_keys & {early.case, late.case}
