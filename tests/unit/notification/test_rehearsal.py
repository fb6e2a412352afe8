"""What stands in for the Panel never passes for it."""

import shutil
from dataclasses import replace

import pytest
from werkzeug.test import Client

from services.hosting.composition import compose_site, read_panel, system_clock
from services.hosting.embedded import panel_receiver
from services.hosting.identity import issue
from services.hosting.standalone import compose_apart
from services.notification.bootstrap import Panel, build
from shared.crypto.recipients import RecipientSecret, Suite
from shared.domain.access.policy import Role
from shared.domain.errors import Invalid
from shared.runtime import compose
from shared.settings import load_settings
from shared.web.settings import WebSettings
from tests.builders.notification.mailbox import ADDRESS, MailSite
from tests.builders.notification.room import CASE, Room
from tests.builders.notification.site import HERE, Letters
from tests.platform_kit import fake_verify

SAYS = "This is a practice site. Nothing is sent to the Panel"


@pytest.mark.parametrize(
    ("given", "rehearsal"),
    [
        ({}, True),
        pytest.param({"panel_mailbox": ADDRESS}, True, marks=pytest.mark.long),
        ({"panel_mailbox": ADDRESS, "mail_url": "smtps://mail.example"}, False),
    ],
    ids=["built-in receiver", "mail folder", "mail server"],
)
def test_pages_of_all_four_services_say_it_of_a_stand_in_only(tmp_path, given, rehearsal):
    """Even the page for an address that is not there. A mailbox needs no key and no receiver."""
    with panel_receiver(replace(load_settings(), data_dir=tmp_path, **given)) as settings:
        site = compose_site(settings, read_panel(settings), system_clock())
    browser = Client(site.wsgi())
    for path in ("/sign-in", *(f"{one.mount}/not-there" for one in site.services)):
        assert (SAYS in browser.get(path).text) == rehearsal, path
    assert (tmp_path / "panel-gateway").exists() == (not given)
    assert (tmp_path / "keys" / "packs.public.pem").exists()


@pytest.mark.parametrize(
    "given", [{"panel_mailbox": "two@a.example, b@c"}, {"rehearsal": True, "mail_url": "smtps://m"}]
)
def test_a_wrong_address_or_a_rehearsal_that_would_send_is_refused(given):
    """Before anything starts."""
    settings = replace(load_settings(), **{"panel_mailbox": ADDRESS, **given})
    with pytest.raises(Invalid, match="setting-invalid"):
        compose.open_mailbox(settings, system_clock())


@pytest.mark.parametrize("way", ["mailbox", "gateway"])
def test_nothing_says_that_the_panel_has_the_pack(room: Room, way):
    """Every email says what it is, and the pages still do once a real Panel is set."""
    site = MailSite(room, room.mail, rehearsal=True).people()
    if way == "gateway":
        recipient = RecipientSecret.generate(next(iter(Suite))).public
        panel = Panel(recipient, room.gateway.key.public_key(), room.gateway)
        site.service = build(
            units=room.units, vault=room.vault, bus=Letters(), clock=room.clock, mail=room.mail,
            site=HERE, panel=panel, signing_key=site.key, verify=fake_verify,
            web=WebSettings(secret_key=b"k" * 32, rehearsal=True),
        )  # fmt: skip
    site.sign()
    assert all(one.body.startswith(SAYS) for one in room.mail.sent)
    told = {one.subject for one in room.mail.sent if one.to != ADDRESS}
    assert told == {"Practice site: the review pack was not sent"}
    later = MailSite(room, room.mail)
    assert "This was only practice" in later.client("per-manager").get(f"/cases/{CASE}/pack").text
    assert "nothing was sent" in later.client("per-other", Role.PANEL).get("/packs").text


def test_apart_a_mailbox_needs_no_key_of_the_panel(tmp_path):
    """Without either it does not start; with the mail folder its pages say what that is."""
    issue(tmp_path / "issued")
    shutil.copytree(tmp_path / "issued" / "notification", tmp_path / "own" / "keys")
    settings = replace(load_settings(), data_dir=tmp_path / "own", vault_url="http://127.0.0.1")
    with pytest.raises(Invalid, match="LOCKGATE_PANEL_MAILBOX"):
        compose_apart("notification", settings)
    apart = compose_apart("notification", replace(settings, panel_mailbox=ADDRESS))
    assert SAYS in Client(apart.wsgi()).get("/deliveries/not-there").text
