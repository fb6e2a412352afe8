"""`lockgate bring-in` trusts what the machine trusts, and names what keeps it from the site."""

import socket
import ssl
import threading
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from click.testing import CliRunner

from services.cli import bring_in
from services.commands.demo.command import answers
from services.commands.demo.stories import client
from services.commands.demo.stories.client import Player, StoryError
from services.commands.demo.stories.review_story import ReviewStory
from services.commands.prepare.certificates import authority, certify
from shared.web.access.tokens import access_cookie

CODE = "123456"
SIGNED_IN = f"{access_cookie(https=True)}=token; Path=/; Secure"
BODIES = {
    "/api/v1/agencies": "[]",
    "/api/v1/cases/case-1/folder": "[]",
    "/public/reviews.json": '{"reviews": ["one review"]}',
}


class Site(BaseHTTPRequestHandler):
    """As much of Lockgate as bringing one file into an existing case needs."""

    def do_GET(self) -> None:
        """Find the case, or show a page or an empty list."""
        if self.path.startswith("/cases/find"):
            self._answer(self.server.find_status, "", {"Location": "/cases/case-1"})
        else:
            self._answer(200, BODIES.get(self.path, "a page"), {})

    def do_POST(self) -> None:
        """Sign in whoever has the right code, and say of a file that it has arrived."""
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        headers = {"Set-Cookie": SIGNED_IN} if sent == f"code={CODE}" else {}
        self._answer(200, '{"id": "upload-1", "state": "complete"}', headers)

    def _answer(self, status: int | None, body: str, headers: dict[str, str]) -> None:
        if status is None:
            return  # the connection closes without an answer
        self.server.cookies[self.path] = self.headers.get("Cookie")
        self.send_response(self.server.forced_status or status)
        for name, value in {**headers, "Content-Length": str(len(body))}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_words) -> None:
        """Say nothing."""


@pytest.fixture(autouse=True)
def _own_authority(tmp_path, monkeypatch):
    """The machine trusts the authority that `serve` makes, and no other."""
    monkeypatch.delenv("REQUESTS_CA_BUNDLE", raising=False)
    monkeypatch.delenv("CURL_CA_BUNDLE", raising=False)
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "authority.pem"))
    monkeypatch.setattr(client, "PATIENCE", -1)  # whoever waits says "waited in vain" at once


@pytest.fixture
def serve(tmp_path):
    """Starts the site on loopback, with a certificate of a private authority."""
    server = HTTPServer(("127.0.0.1", 0), Site)
    server.url = f"https://127.0.0.1:{server.server_port}"
    server.cookies, server.forced_status, server.find_status = {}, None, 302

    def start(name="127.0.0.1", days_ago=0):
        issued_at = datetime.now(UTC) - timedelta(days=days_ago)
        certify(authority(tmp_path, issued_at), tmp_path, [name], issued_at)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(tmp_path / "server.pem", tmp_path / "server.key")
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        return server

    yield start
    server.shutdown()
    server.server_close()


@pytest.fixture
def run(tmp_path):
    """Runs the command on a folder with one file."""
    folder = tmp_path / "case"
    folder.mkdir()
    (folder / "note.txt").write_text("Seen.")

    def invoke(url, code=CODE):
        words = ["--url", url, "--email", "manager@example.org", "--case", "R-1", str(folder)]
        return CliRunner().invoke(bring_in, words, input=f"password\n{code}\ny\n")

    return invoke


def test_a_site_whose_authority_the_machine_trusts_takes_the_folder(serve, run):
    """Pages and API alike; the API is given the token alone, without the browser's cookies."""
    site = serve()
    result = run(site.url)
    assert result.exit_code == 0, result.output
    assert site.cookies["/api/v1/cases/case-1/folder"] is None


def test_the_demonstration_trusts_the_same_authorities(serve):
    """Also where it asks without signing in."""
    site = serve()
    assert answers(site.url)
    story = ReviewStory({"manager": Player(site.url, "", "", "")}, print)
    assert story.public("reviews") == ["one review"]


@pytest.mark.parametrize(
    ("certificate", "fault"),
    [({"name": "other.example"}, "is for another host"), ({"days_ago": 900}, "has expired")],
)
def test_the_fault_of_a_certificate_is_named_at_once(serve, run, certificate, fault):
    """Neither a new password nor waiting would help."""
    site = serve(**certificate)
    result = run(site.url)
    assert result.exit_code == 1
    assert f"Error: {site.url} shows a certificate that {fault}" in result.output
    with pytest.raises(StoryError, match=f"^{site.url} shows a certificate that {fault}"):
        Player(site.url, "", "", "").token()


def test_an_authority_that_is_not_trusted_is_named(serve, run, monkeypatch):
    """The message says where to add it."""
    site = serve()
    monkeypatch.delenv("SSL_CERT_FILE")
    assert "an authority that is not trusted" in run(site.url).output


def test_a_bundle_that_cannot_be_read_is_named(serve, run, tmp_path, monkeypatch):
    """The variable is at fault, not the site."""
    monkeypatch.setenv("REQUESTS_CA_BUNDLE", str(tmp_path / "missing.pem"))
    assert "Correct REQUESTS_CA_BUNDLE" in run(serve().url).output


def test_an_address_that_does_not_answer_is_not_blamed_on_the_password(run):
    """The port is the test's own, and nothing listens on it."""
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        url = f"https://127.0.0.1:{unused.getsockname()[1]}"
        result = run(url)
    assert result.output.endswith(f"Error: {url} does not answer.\n")


def test_a_site_that_is_down_behind_its_proxy_is_not_blamed_on_the_password(serve, run):
    """The web server answers 502 for a Lockgate that is stopped."""
    site = serve()
    site.forced_status = 502
    assert f"Error: {site.url} is not available (HTTP 502)." in run(site.url).output


def test_a_connection_lost_while_the_case_is_looked_up_is_explained(serve, run):
    """A sentence, and no traceback."""
    site = serve()
    site.find_status = None
    assert run(site.url).output.endswith(f"Error: {site.url} does not answer.\n")


def test_a_refused_sign_in_still_points_to_the_password_and_the_code(serve, run):
    """The site answered, and gave no session."""
    assert "the password and the code" in run(serve().url, code="000000").output
