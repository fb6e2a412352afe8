"""The API guide is true: its blocks are run as written, against a running installation."""

import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import textwrap
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import lxml.html
import pytest
import requests
from openapi_schema_validator import OAS31Validator

from services.commands.demo.stories import files
from services.commands.demo.stories.client import Player, wait_for
from services.commands.demo.stories.story import Story
from services.intake.people.domain import TOKEN_SCOPES
from tests.installations import PROJECT, Apart, Lockgate, fresh_settings

pytestmark = [
    pytest.mark.slow,
    pytest.mark.long,
    pytest.mark.skipif(not (shutil.which("curl") and shutil.which("jq")), reason="no curl or jq"),
]

GUIDE = (PROJECT / "docs/api.md").read_text(encoding="utf-8")
_BLOCK = re.compile(r"^ *```(\w+)\n(.*?)^ *```$", re.MULTILINE | re.DOTALL)
_AGENCY = "An agency sends records"
_REVIEWER = "A reviewer downloads documents"
_PANEL = "The Panel receives a pack"
_CLIENT = "Generate a client"
_START = "Before you start"
_FIND = "Find the request"
_UPLOAD = "Upload a file"
_WITHDRAW = "Withdraw a file"
_NIL_RETURN = "Say that you hold nothing"
_STAFF = "Sign in as a member of staff"


def list_blocks(heading: str, language: str = "sh") -> list[str]:
    """The blocks of one section or subsection of the guide, in order."""
    level = "##" if f"\n## {heading}\n" in GUIDE else "###"
    section = GUIDE.partition(f"\n{level} {heading}\n")[2].partition(f"\n{level} ")[0]
    blocks = [textwrap.dedent(code) for kind, code in _BLOCK.findall(section) if kind == language]
    assert blocks, heading
    return blocks


@dataclass
class Site:
    """A case with a document for its reviewer, requests that wait, and a pack that was sent."""

    installation: Lockgate | Apart
    story: Story
    reviewer_token: str

    @property
    def address(self) -> str:
        """Where it answers."""
        return self.installation.settings.base_url

    def make_agency_token(self, agency: str, scopes: tuple[str, ...] = TOKEN_SCOPES) -> str:
        """A records officer makes a token, which by default may do everything."""
        page = f"/agencies/{self.story.agencies[agency]}/tokens"
        form = {"label": "Records system", "scopes": list(scopes), "days": 7}
        return _send_token_form(self.story.players[f"{agency}-officer"], page, form)

    def run(
        self, folder: Path, *command: str, status: int = 0, typed: str = "", **variables: str
    ) -> str:
        """Run a program in the user's folder; it must end with ``status``. Gives its output."""
        path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
        environment = {"PATH": path, "SITE": self.address, **variables}
        done = subprocess.run(
            command,
            cwd=folder,
            env=environment,
            input=typed,
            capture_output=True,
            text=True,
            check=False,
            start_new_session=True,  # an interactive shell must not take the tester's terminal
        )
        assert done.returncode == status, done.stdout + done.stderr
        return done.stdout + done.stderr

    def run_blocks(self, folder: Path, *headings: str, **variables: str) -> str:
        """Run the shell blocks of these sections in one shell, which stops at the first failure."""
        script = "".join(block for heading in headings for block in list_blocks(heading))
        return self.run(folder, "bash", "-euo", "pipefail", "-c", script, **variables)

    def paste(self, folder: Path, *blocks: str) -> str:
        """Paste blocks into an interactive shell, which goes on after a failure and stays open."""
        typed = "".join((*list_blocks(_START), *blocks, "echo The shell is open.\n"))
        shell = ("bash", "--norc", "--noediting", "-i")
        printed = self.run(folder, *shell, typed=typed, PS1="", PS2="", HISTFILE="")
        assert "The shell is open." in printed
        return printed

    def choose_request(self, agency: str) -> str:
        """The line with which the guide's reader says which request she is answering."""
        return f"REQUEST={self.story.requests[agency]}\n"

    def read_request_state(self, agency: str) -> str:
        """Whether the partnership still waits for this agency."""
        address = f"/api/v1/requests/{self.story.requests[agency]}"
        return self.story.players["manager"].api("GET", address)["state"]

    def withdraw(self, agency: str, document: str) -> None:
        """The agency's officer says that a document was the wrong one."""
        address, reason = f"/api/v1/documents/{document}/withdraw", {"reason": "wrong-document"}
        self.story.players[f"{agency}-officer"].api("POST", address, json=reason)


def _send_token_form(person: Player, page: str, form: dict) -> str:
    answer = person.send_form(person.open_page(page), page, form)
    (token,) = lxml.html.fromstring(answer).find_class("lockgate-id")
    return token.text


def prepare_site(installation: Lockgate | Apart) -> Site:
    """Play as much of the demo's story as the three journeys need."""
    story = Story(installation.players(), lambda _: None, audiences=("REVIEWER", "PANEL"))
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    story.documents.append(story._send("police", "note.txt", b"Tilly Doyle was seen at home."))
    for step in (story.decide_redactions, story.approve, story.write_decision, story.sign_decision):
        step()
    story.wait_for_receipt()
    reviewer = story.players["reviewer"]
    wait_for("the reviewer's release", lambda: reviewer.api("GET", "/library/api/v1/releases"))
    form = {"case": story.case, "days": 7, "code": wait_for("a code", reviewer.code)}
    return Site(installation, story, _send_token_form(reviewer, "/account/tokens", form))


@pytest.fixture(scope="module")
def site(tmp_path_factory) -> Iterator[Site]:
    """An installation on one machine."""
    installation = Lockgate(fresh_settings(tmp_path_factory.mktemp("guide") / "data"))
    try:
        yield prepare_site(installation)
    finally:
        installation.stop()


def make_folder(folder: Path, token: str) -> Path:
    """A user's folder, with their token and a file to send."""
    folder.mkdir(exist_ok=True)
    (folder / "token.txt").write_text(f"{token}\n")
    (folder / "report.pdf").write_bytes(files.police_report())
    return folder


def read_json(file: Path):
    """What a block saved."""
    return json.loads(file.read_bytes())


def hash_file(file: Path) -> str:
    """A file's SHA-256 in hexadecimal."""
    return hashlib.sha256(file.read_bytes()).hexdigest()


def check_answers(site: Site, folder: Path, **operations: str) -> None:
    """Hold what was saved, by operation id, against what the clients' document promises."""
    document = requests.get(f"{site.address}/api/openapi.json", timeout=60).json()
    items = (*document["paths"].values(), *document["webhooks"].values())
    described = {one["operationId"]: one for item in items for one in item.values()}
    for operation, name in operations.items():
        responses = described[operation]["responses"]
        schema = (responses.get("200") or responses["201"])["content"]["application/json"]["schema"]
        validator = OAS31Validator({**schema, "components": document["components"]})
        validator.validate(read_json(folder / name))


def check_bundle(file: Path) -> None:
    """The bundle has the one copy that its manifest promises."""
    with zipfile.ZipFile(file) as bundle:
        (listed,) = json.loads(bundle.read("manifest.json"))["files"]
        assert hashlib.sha256(bundle.read(listed["name"])).hexdigest() == listed["sha256"]


def follow_agency_journey(site: Site, folder: Path) -> None:
    """The hospital uploads, withdraws, signs a nil return and refers a case."""
    make_folder(folder, site.make_agency_token("hospital"))
    request = site.story.requests["hospital"]
    printed = site.run_blocks(folder, _START, _AGENCY, REQUEST=request)
    assert f"{request}\t{site.story.reference}\topen\t" in printed
    (receipt,) = folder.glob("receipt*.json")
    assert read_json(receipt)["fields"]["sha256"] == hash_file(folder / "report.pdf")
    document = f"/api/v1/documents/{read_json(folder / 'upload.json')['document']}"
    assert site.story.players["manager"].api("GET", document)["state"] != "accepted"
    assert read_json(folder / "nil-return.json")["request"] == request
    again = make_folder(folder / "again", site.make_agency_token("hospital"))
    repeated = site.paste(again, site.choose_request("hospital"), *list_blocks(_NIL_RETURN))
    assert '"code": "request-answered"' in repeated
    assert '"facts": {"state": "nil"}' in repeated
    check_answers(
        site,
        folder,
        list_requests="requests.json",
        get_identity_sheet="people.json",
        get_upload="upload.json",
        get_receipt=receipt.name,
        sign_nil_return="nil-return.json",
        make_referral="referral.json",
    )


def follow_reviewer_journey(site: Site, folder: Path) -> None:
    """The reviewer downloads in all three ways."""
    make_folder(folder, site.reviewer_token)
    site.run_blocks(folder, _START, _REVIEWER)
    (item,) = read_json(folder / "releases.json")[0]["items"]
    assert hash_file(folder / item["name"]) == item["sha256"]
    check_bundle(folder / "bundle.zip")
    assert (folder / "bundle.pdf").read_bytes().startswith(b"%PDF")
    check_answers(site, folder, list_releases="releases.json")


@contextmanager
def start_receiver(folder: Path, sender: Path) -> Iterator[str]:
    """The reference receiver on a free port of this machine; gives its address."""
    command = [sys.executable, "-m", "services.panel_gateway", "--while-input"]
    command += ["--data", str(folder), "--sender", str(sender)]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen(command, cwd=PROJECT, text=True, **pipes) as receiver:
        yield receiver.stdout.readline().strip()


def follow_panel_journey(site: Site, folder: Path) -> None:
    """The pack that the site sent is sent again, to a new receiver with the same keys."""
    data = site.installation.settings.data_dir
    (first_arrival,) = (data / "panel-gateway/packs").iterdir()
    shutil.copytree(data / "panel-gateway/keys", folder / "panel-data/keys")
    shutil.copy(first_arrival / "package", folder)
    with start_receiver(folder / "panel-data", data / "keys/packs.public.pem") as receiver:
        site.run_blocks(folder, _PANEL, RECEIVER=receiver, PACK=first_arrival.name)
    assert read_json(folder / "public-keys.json").keys() == {"recipient", "receipts"}
    opened = folder / "panel-data/packs" / first_arrival.name / "content.zip"
    assert "rapid-review.pdf" in zipfile.ZipFile(opened).namelist()
    check_answers(site, folder, receive_pack="receipt.json")


def run_upload_program(site: Site, folder: Path, status: int = 0) -> str:
    """Answer the school's request with the guide's program. Gives what it printed."""
    (program,) = list_blocks(_AGENCY, "python")
    request = site.story.requests["school"]
    return site.run(folder, sys.executable, "-c", program, status=status, REQUEST=request)


def run_download_program(site: Site, folder: Path, status: int = 0) -> str:
    """Fetch the reviewer's documents with the guide's program. Gives what it printed."""
    (program,) = list_blocks(_REVIEWER, "python")
    return site.run(folder, sys.executable, "-c", program, status=status)


def upload_with_client(site: Site, folder: Path) -> str:
    """The school's file arrives through the guide's program. Gives the document's id."""
    document = run_upload_program(site, folder).strip()
    accepted = site.story.players["school-officer"].api("GET", f"/api/v1/documents/{document}")
    assert (accepted["state"], accepted["sha256"]) == ("accepted", hash_file(folder / "report.pdf"))
    return document


def use_generated_client(site: Site, folder: Path) -> str:
    """The school uploads and the reviewer downloads. Gives the id of the school's document."""
    make_folder(folder, site.make_agency_token("school"))
    printed = site.run_blocks(folder, _CLIENT)
    assert "Warning" not in printed, "the generator left something out"
    document = upload_with_client(site, folder)

    make_folder(folder, site.reviewer_token)
    run_download_program(site, folder)
    check_bundle(folder / "bundle.zip")
    return document


@contextmanager
def stop_downloads(site: Site) -> Iterator[None]:
    """For a while, the manager lets the reviewer read in the browser only."""
    (release,) = site.story.players["reviewer"].api("GET", "/library/api/v1/releases")
    manager, rule = site.story.players["manager"], f"/library/api/v1/releases/{release['id']}"
    manager.api("PUT", f"{rule}/downloads", json={"allowed": False})
    try:
        yield
    finally:
        manager.api("PUT", f"{rule}/downloads", json={"allowed": True})


def hash_copies(folder: Path) -> dict[str, str]:
    """The reviewer's downloads, and anything that an attempt at one left behind."""
    return {file.name: hash_file(file) for file in folder.glob("[bd]*")}


@pytest.mark.parametrize(
    "follow", [follow_agency_journey, follow_reviewer_journey, follow_panel_journey]
)
def test_each_journey_works_with_curl_as_written(site, tmp_path, follow):
    """Its answers also fit the document that clients are generated from."""
    follow(site, tmp_path)


def test_a_generated_client_uploads_and_downloads(site, tmp_path):
    """It needs the site's address and one token, and each run is a new sending or says why not."""
    document = use_generated_client(site, tmp_path)
    with stop_downloads(site):
        assert "download-not-allowed" in run_download_program(site, tmp_path, status=1)
    check_bundle(tmp_path / "bundle.zip")

    make_folder(tmp_path, site.make_agency_token("school"))
    assert "is not waiting" in run_upload_program(site, tmp_path, status=1)
    site.withdraw("school", document)
    report = tmp_path / "report.pdf"
    original = report.read_bytes()
    report.write_bytes(b"")
    assert "file-empty" in run_upload_program(site, tmp_path, status=1)
    report.write_bytes(original[:200])
    assert "refused" in run_upload_program(site, tmp_path, status=1)
    same_size = original.replace(b"Imran Shah", b"Imran Shaw")
    assert same_size != original
    report.write_bytes(same_size)
    site.withdraw("school", upload_with_client(site, tmp_path))

    (program,) = list_blocks(_AGENCY, "python")
    until_it_waits, _waiting = program.split("while upload.state")
    request = site.story.requests["school"]
    officer, documents = (
        site.story.players["school-officer"],
        f"/api/v1/requests/{request}/documents",
    )
    count_before = len(officer.api("GET", documents))
    site.run(tmp_path, sys.executable, "-c", until_it_waits, REQUEST=request)
    upload_with_client(site, tmp_path)
    assert len(officer.api("GET", documents)) == count_before + 1, "the second run sent a second"


def test_a_member_of_staff_signs_in_renews_and_signs_out(site, tmp_path):
    """A wrong password gives no token, and a session that was signed out cannot be renewed."""
    manager = site.story.players["manager"]
    functions, sign_in, call, sign_out = list_blocks(_STAFF)

    def run(*blocks: str, typed: str = "", status: int = 0) -> str:
        script = "".join((*list_blocks(_START), functions, *blocks))
        shell = ("bash", "-euo", "pipefail", "-c", script)
        return site.run(tmp_path, *shell, typed=typed, status=status)

    run(sign_in, typed=f"{manager.email}\nwrong\n000000\n", status=22)
    assert not (tmp_path / "token.txt").exists()

    actor = manager.api("GET", "/api/v1/me")["actor"]
    run(sign_in, typed=f"{manager.email}\n{manager.password}\n{wait_for('a code', manager.code)}\n")
    cookies = tmp_path / "cookies.txt"
    assert cookies.stat().st_mode & 0o077 == 0
    only_session = re.sub(r".*lockgate-access.*\n", "", cookies.read_text())
    cookies.write_text(only_session)
    assert json.loads(run(call))["actor"] == actor

    run(sign_out)
    cookies.write_text(only_session)
    assert "You are not signed in" in run(call, status=1)


def test_an_auditor_downloads_the_log_and_checks_that_it_only_grew(site, tmp_path):
    """A checkpoint that was altered since it was kept fails the check."""
    auditor = site.story.players["auditor"]
    functions, sign_in, _call, _sign_out = list_blocks(_STAFF)
    download, keep_checkpoint, verify = list_blocks("An auditor fetches the log")
    data = {"LOCKGATE_DATA_DIR": str(site.installation.settings.data_dir)}
    (tmp_path / "log.key").write_text(site.run(tmp_path, "lockgate", "log", "key", **data))

    script = functions + sign_in + download + keep_checkpoint + verify
    typed = f"{auditor.email}\n{auditor.password}\n{wait_for('a code', auditor.code)}\n"
    assert "verified" in site.run(tmp_path, "bash", "-euo", "pipefail", "-c", script, typed=typed)
    assert site.story.case in (tmp_path / "log.csv").read_text(encoding="utf-8")

    checkpoint = tmp_path / "kept-checkpoint"
    origin, size, *rest = checkpoint.read_text(encoding="utf-8").split("\n")
    checkpoint.write_text("\n".join([origin, str(int(size) - 1), *rest]), encoding="utf-8")
    site.run(tmp_path, "bash", "-c", verify, status=1)


def test_a_file_can_be_sent_again_after_it_was_cancelled_or_withdrawn(site, tmp_path):
    """Only a new sending gets a receipt: a retry of the old one says what became of it."""
    make_folder(tmp_path, site.make_agency_token("housing"))
    find, steps = [site.choose_request("housing"), *list_blocks(_FIND)], list_blocks(_UPLOAD)
    *up_to_announcing, _send, _complete, _receipt = steps
    cancel = 'api "$SITE/api/v1/uploads/$UPLOAD" --request DELETE\n'
    site.paste(tmp_path, *find, *up_to_announcing, cancel, *steps)
    assert site.read_request_state("housing") == "answered"

    site.withdraw("housing", read_json(tmp_path / "upload.json")["document"])
    assert site.read_request_state("housing") == "open"
    (withdraw,) = list_blocks(_WITHDRAW)
    retry = steps[1:]
    printed = site.paste(tmp_path, *find, *steps, withdraw, "rm receipt*\n", *retry)
    assert '"document_state": "withdrawn"' in printed
    assert list(tmp_path.glob("receipt*")) == []

    site.paste(tmp_path, *find, *steps)
    assert site.read_request_state("housing") == "answered"
    assert len(list(tmp_path.glob("receipt*"))) == 1


def test_a_step_that_fails_says_why_and_the_later_steps_send_nothing(site, tmp_path):
    """The police first choose no request, and then send an empty file."""
    make_folder(tmp_path, site.make_agency_token("police"))
    steps = list_blocks(_UPLOAD)
    without_request = site.paste(tmp_path, *list_blocks(_FIND), *steps)
    assert "Choose a request" in without_request
    assert list(tmp_path.glob("receipt*")) == []

    choose = site.choose_request("police")
    empty_it = ": > report.pdf; rm receipt*\n"
    printed = site.paste(tmp_path, choose, *steps, empty_it, *steps)
    assert "file-empty" in printed
    assert printed.count('"state": "accepted"') == 1, "the first file's answer was shown again"
    assert list(tmp_path.glob("receipt*")) == []
    assert "Page not found" not in without_request + printed


def test_a_corrected_version_replaces_the_document_and_calls_can_be_repeated(site, tmp_path):
    """A second `complete` or withdrawal is answered like the first."""
    make_folder(tmp_path, site.make_agency_token("police"))
    choose = site.choose_request("police")
    choose_file, announce, send, complete, receipt = list_blocks(_UPLOAD)
    site.paste(tmp_path, choose, choose_file, announce, send, complete)
    earlier = read_json(tmp_path / "upload.json")["document"]

    report = tmp_path / "report.pdf"
    report.write_bytes(report.read_bytes().replace(b"Imran Shah", b"Imran Shaw"))
    correct = announce.replace("jq -n", f"jq -n --arg replaces {earlier}")
    (withdraw,) = list_blocks(_WITHDRAW)
    steps = (choose_file, correct, send, complete, complete, receipt, withdraw, withdraw)
    printed = site.paste(tmp_path, choose, *steps)
    assert printed.count('"state": "accepted"') == 2
    assert "urn:lockgate:problem" not in printed
    manager = site.story.players["manager"]
    assert manager.api("GET", f"/api/v1/documents/{earlier}")["state"] == "replaced"


def test_a_token_can_list_its_scopes_and_gets_404_without_one(site):
    """The guide's table also has every scope that a token can be given."""
    assert [scope for scope in TOKEN_SCOPES if f"| `{scope}` |" not in GUIDE] == []
    headers = {"Authorization": f"Bearer {site.make_agency_token('police', ('upload.see',))}"}
    caller = requests.get(f"{site.address}/api/v1/me", headers=headers, timeout=60)
    assert caller.json()["scopes"] == ["upload.see"]
    request = f"{site.address}/api/v1/requests/{site.story.requests['police']}"
    assert requests.get(request, headers=headers, timeout=60).status_code == 404


def test_a_download_that_fails_leaves_the_earlier_copies(site, tmp_path):
    """One is refused, and another does not have the hash that was listed."""
    follow_reviewer_journey(site, tmp_path)
    copies = hash_copies(tmp_path)
    assert len(copies) == 3
    with stop_downloads(site):
        printed = site.paste(tmp_path, *list_blocks(_REVIEWER))
    assert hash_copies(tmp_path) == copies
    assert printed.count('"code": "download-not-allowed"') == 3

    (copy,) = tmp_path.glob("document-*")
    copy.write_text("Her earlier copy")
    listing, _bundles, one_at_a_time = list_blocks(_REVIEWER)
    change_hash = f"sed -i s/{copies[copy.name]}/{'0' * 64}/ releases.json\n"
    assert "FAILED" in site.paste(tmp_path, listing, change_hash, one_at_a_time)
    assert copy.read_text() == "Her earlier copy"
    assert hash_copies(tmp_path).keys() == copies.keys()


def test_the_document_and_the_token_hold_where_the_services_run_apart(
    tmp_path, postgres_url, amqp_url
):
    """Intake fetches storage's description, and storage asks intake about the token."""
    installation = Apart(tmp_path / "data", postgres_url, amqp_url)
    try:
        site = prepare_site(installation)
        use_generated_client(site, tmp_path / "client")
        site.story.players["reviewer"].submit("/account", "/account/sessions/end")
        headers = {"Authorization": f"Bearer {site.reviewer_token}"}
        ended = requests.get(f"{site.address}/library/api/v1/releases", headers=headers, timeout=60)
        assert ended.status_code == 401
    finally:
        installation.stop()
