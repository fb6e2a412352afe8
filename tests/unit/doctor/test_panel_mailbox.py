"""The doctor asks whether a pack would leave for the mailbox, and sends nothing."""

from dataclasses import replace

import pytest

from services.commands.doctor.check import ATTENTION, BROKEN, OK
from services.commands.doctor.examination import _outside
from shared.settings import load_settings
from tests.simulators.smtp import relay, write_certificate


@pytest.mark.parametrize(
    ("fault", "verdict", "says"),
    [
        ("", OK, "verified TLS"),
        ("folder", ATTENTION, "rehearsal"),
        ("no TLS", BROKEN, "mail-tls"),
        ("address", BROKEN, "550 5.1.1"),
        ("certificate", BROKEN, "smime-certificate"),
    ],
)
def test_the_mailbox_is_examined(tmp_path, monkeypatch, fault, verdict, says):
    """Each thing that would park a pack is found beforehand."""
    trusted = write_certificate(tmp_path / "relay.pem")
    monkeypatch.setenv("SSL_CERT_FILE", str(trusted))
    with relay(certificate=None if fault == "no TLS" else trusted) as server:
        if fault == "address":
            server.answers["panel.example"] = "550 5.1.1 no such user"
        settings = replace(
            load_settings(),
            data_dir=tmp_path,
            panel_mailbox="reviews@panel.example",
            mail_url="" if fault == "folder" else f"smtp://127.0.0.1:{server.port}",
            panel_certificate_file=trusted if fault == "certificate" else None,
        )
        [found] = [one for one in _outside(settings, "notification") if one.name == "panel"]
    assert (found.verdict, says in found.finding) == (verdict, True), found
    assert server.received == []
