"""Every HTTP client trusts the machine's certificates, and says so when a certificate fails."""

import shutil
import ssl
import threading
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from requests.utils import DEFAULT_CA_BUNDLE_PATH
from structlog.testing import capture_logs

from services.commands.prepare.certificates import authority, certify
from shared.adapters.between_services.client import ServiceClient
from shared.adapters.panel_http import HttpPanelGateway
from shared.adapters.spans_otlp import OtlpSpans
from shared.adapters.witness_http import ask_witness
from shared.domain.errors import Unavailable
from shared.observe.metrics import METRICS
from shared.observe.trace import Kind, Span
from shared.ports.source import BytesSource

HASHED = "3197846e.0"
"""What ``openssl rehash`` calls the certificate of an installation's authority."""


class Answers(BaseHTTPRequestHandler):
    """Answers everything with an empty JSON object."""

    def do_POST(self) -> None:
        """Count the request and answer it."""
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.asked += 1
        self.send_response(200)
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"{}")

    do_PUT = do_POST  # noqa: N815 - the library's name

    def log_message(self, *_words) -> None:
        """Say nothing."""


@pytest.fixture
def serve(tmp_path, monkeypatch):
    """Starts an https server of a private authority, on a machine that knows another one only."""
    (tmp_path / "other").mkdir()
    authority(tmp_path / "other", datetime.now(UTC))
    (tmp_path / "store").mkdir()
    monkeypatch.delenv("REQUESTS_CA_BUNDLE", raising=False)
    monkeypatch.delenv("CURL_CA_BUNDLE", raising=False)
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "other/authority.pem"))
    monkeypatch.setenv("SSL_CERT_DIR", str(tmp_path / "store"))
    server = HTTPServer(("127.0.0.1", 0), Answers)
    server.asked, server.url = 0, f"https://127.0.0.1:{server.server_port}"

    def start(name="127.0.0.1", days_ago=0):
        then = datetime.now(UTC) - timedelta(days=days_ago)
        certify(authority(tmp_path, then), tmp_path, [name], then)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(tmp_path / "server.pem", tmp_path / "server.key")
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        return server

    yield start
    server.shutdown()
    server.server_close()


def panel(url):
    """Deliver a pack."""
    HttpPanelGateway(url).deliver("p1", BytesSource(b"pack"))


def witness(url):
    """Ask a witness."""
    ask_witness(url, b"old 0")


def service(url, ca=None):
    """Ask another service."""
    client = ServiceClient(url, lambda: "token", ca, asked="vault")
    try:
        client.json("POST", "/")
    finally:
        client.close()


def collector(url, ca=None):
    """Send a span."""
    spans = OtlpSpans(url, "test", ca)
    spans(Span(trace="a" * 32, id="b" * 16, parent="", name="step", kind=Kind.INTERNAL,
               began_ns=1, ended_ns=2, attributes={}, failed=False))  # fmt: skip
    spans.close()


@pytest.mark.parametrize("ask", [panel, witness, service, collector])
@pytest.mark.parametrize("where", ["SSL_CERT_FILE", "SSL_CERT_DIR"])
def test_the_certificates_of_the_machine_are_trusted(serve, tmp_path, monkeypatch, ask, where):
    """Those of its file and those of its folder, each beside the other."""
    server = serve()
    if where == "SSL_CERT_FILE":
        monkeypatch.setenv(where, str(tmp_path / "authority.pem"))
    else:
        monkeypatch.setenv("SSL_CERT_FILE", DEFAULT_CA_BUNDLE_PATH)
        shutil.copy(tmp_path / "authority.pem", tmp_path / "store" / HASHED)
    ask(server.url)
    assert server.asked == 1


@pytest.mark.parametrize("ask", [panel, witness])
def test_the_bundle_of_requests_is_trusted_for_outside_servers(serve, tmp_path, monkeypatch, ask):
    """REQUESTS_CA_BUNDLE names the authority."""
    server = serve()
    monkeypatch.setenv("REQUESTS_CA_BUNDLE", str(tmp_path / "authority.pem"))
    ask(server.url)
    assert server.asked == 1


def test_a_ca_file_is_trusted_and_nothing_beside_it(serve, tmp_path, monkeypatch):
    """Neither the machine's certificates nor REQUESTS_CA_BUNDLE widen or replace it."""
    server = serve()
    service(server.url, str(tmp_path / "authority.pem"))
    collector(server.url, str(tmp_path / "authority.pem"))
    assert server.asked == 2
    for name in ("SSL_CERT_FILE", "REQUESTS_CA_BUNDLE"):
        monkeypatch.setenv(name, str(tmp_path / "authority.pem"))
    with pytest.raises(Unavailable, match="certificate=unknown-authority"):
        service(server.url, str(tmp_path / "other/authority.pem"))


def test_a_machine_without_certificates_trusts_those_of_requests(serve, tmp_path, monkeypatch):
    """Public servers can be reached from it."""
    server = serve()
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "none.pem"))
    monkeypatch.setattr("requests.adapters.DEFAULT_CA_BUNDLE_PATH", str(tmp_path / "authority.pem"))
    panel(server.url)
    assert server.asked == 1


@pytest.mark.parametrize(
    ("ask", "code"),
    [(panel, "panel-certificate"), (witness, "witness-away"), (service, "vault-unavailable")],
)
def test_an_unknown_authority_is_named(serve, ask, code):
    """Nothing is sent, and the error says what to do."""
    server = serve()
    with pytest.raises(Unavailable, match="SSL_CERT_FILE") as raised:
        ask(server.url)
    assert (raised.value.code, raised.value.facts) == (code, {"certificate": "unknown-authority"})
    assert server.asked == 0


@pytest.mark.parametrize(
    ("how", "fault"), [({"name": "other.test"}, "wrong-host"), ({"days_ago": 900}, "expired")]
)
def test_other_faults_of_a_certificate_are_named(serve, tmp_path, monkeypatch, how, fault):
    """A trusted authority does not excuse them."""
    server = serve(**how)
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "authority.pem"))
    with pytest.raises(Unavailable, match=f"panel-certificate.*certificate={fault}"):
        panel(server.url)


def test_a_failure_that_reaches_no_person_is_recorded(serve):
    """That of a witness in the log, that of a collector in the figures."""
    server = serve()
    with capture_logs() as lines, pytest.raises(Unavailable):
        witness(server.url)
    assert [(one["event"], one["reason"]) for one in lines] == [
        ("witness-certificate", "unknown-authority")
    ]
    collector(server.url)
    assert 'lockgate_spans_dropped_total{reason="certificate"}' in METRICS.render()
