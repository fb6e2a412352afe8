"""The doctor trusts the certificates that the services trust."""

import ssl
import threading
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from services.commands.doctor import outside
from shared.domain.errors import Unavailable
from shared.settings import load_settings
from tests.simulators.smtp import write_certificate


class Answering(BaseHTTPRequestHandler):
    """Says 204 to every GET."""

    def do_GET(self) -> None:
        """Answer."""
        self.send_response(204)
        self.end_headers()


@pytest.mark.parametrize("look", [outside.panel, outside.front_desk])
def test_the_machine_s_certificates_count_and_another_is_named(look, tmp_path, monkeypatch):
    """A private authority is not believed until SSL_CERT_FILE names it."""
    for name in ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    certificate = write_certificate(tmp_path / "server.pem")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)
    with HTTPServer(("127.0.0.1", 0), Answering) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        url = f"https://127.0.0.1:{server.server_port}"
        settings = replace(load_settings(), panel_url=url, front_desk_url=url)
        try:
            with pytest.raises(Unavailable, match="certificate=unknown-authority"):
                look(settings)
            monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
            assert "answers" in look(settings)
        finally:
            server.shutdown()
