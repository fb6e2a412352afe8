"""SMTP against a real server: signing in, what each refusal means, and how long to wait."""

import ssl
from dataclasses import replace

import pytest

from services.commands.doctor import outside
from services.commands.doctor.check import ATTENTION, BROKEN, OK, tried
from shared.adapters.mail.smtp import SmtpMail, SmtpPlace, smtp_place
from shared.domain.errors import Invalid, Unavailable
from shared.ports.mail import Mail
from shared.settings import load_settings
from tests.simulators.smtp import USER, relay, write_certificate

pytestmark = pytest.mark.filterwarnings("ignore:Session.login_data is deprecated")

MAIL = Mail("dly-1", "ann@agency.example", "Sign in to Lockgate", "A request waits for you.\n")


@pytest.fixture
def certificate(tmp_path):
    """The server's key and certificate."""
    return write_certificate(tmp_path / "relay.pem")


def signing_in(server, certificate, clock, *secret) -> SmtpMail:
    """A sender with a password, or an empty one and a token file, over STARTTLS."""
    place = SmtpPlace("127.0.0.1", server.port, "smtp+starttls", USER, *secret)
    context = ssl.create_default_context(cafile=certificate)
    return SmtpMail(place, USER, clock, seconds=60, context=context)


def plain(server, clock, **limits) -> SmtpMail:
    """A sender that does not sign in."""
    return SmtpMail(SmtpPlace("127.0.0.1", server.port, "smtp"), USER, clock, **limits)


def doctor(server, **given):
    """What the doctor says of the server."""
    given = {"mail_url": f"smtp://127.0.0.1:{server.port}", "mail_from": USER} | given
    return tried("mail", lambda: outside.mail(replace(load_settings(), **given)), "mend it")


def test_the_token_is_read_anew_for_each_message(certificate, clock, tmp_path):
    """Tokens are longer than a command may be, and last about an hour."""
    token = tmp_path / "token"
    with relay("LOGIN", "XOAUTH2", certificate=certificate) as server:
        sender = signing_in(server, certificate, clock, "", token)
        for server.secret in ("a" * 2000, "b" * 2000):
            token.write_text(f"{server.secret}\n")
            sender.send(MAIL)
    assert len(server.received) == 2


def test_a_token_that_is_refused_or_missing_is_tried_again(certificate, clock, tmp_path):
    """Each has its reason, and the token shows nowhere."""
    token = tmp_path / "token"
    with relay("XOAUTH2", certificate=certificate) as server:
        sender = signing_in(server, certificate, clock, "", token)
        with pytest.raises(Unavailable, match="mail-token"):
            sender.send(MAIL)
        token.write_text("expired" * 200)
        with pytest.raises(Unavailable, match="mail-sign-in") as refused:
            sender.send(MAIL)
    assert refused.value.facts["smtp_status"] == "535 5.7.8"
    assert "expired" not in str(refused.value)


@pytest.mark.parametrize("url", ["smtp://me@relay", "smtps://relay"])
def test_a_token_needs_tls_and_a_user(url, tmp_path):
    """The setting is refused before anything is sent."""
    with pytest.raises(Invalid, match="mail-url"):
        smtp_place(url, "", tmp_path / "token")


def test_a_token_is_not_sent_when_starttls_is_not_offered(certificate, clock, tmp_path):
    """Nothing is said in the clear in its place."""
    (tmp_path / "token").write_text("secret")
    with relay("XOAUTH2") as server, pytest.raises(Unavailable, match="mail-unavailable"):
        signing_in(server, certificate, clock, "", tmp_path / "token").send(MAIL)
    assert server.commands == []


@pytest.mark.parametrize(("offered", "status"), [("LOGIN", "550 5.7.30"), ("XOAUTH2", "")])
def test_a_server_that_takes_no_password_says_so(certificate, clock, offered, status):
    """Microsoft 365 refuses the password; another server does not offer to take one."""
    with relay(offered, certificate=certificate) as server:
        server.answers["AUTH"] = "550 5.7.30 Basic authentication is not supported"
        with pytest.raises(Unavailable) as refused:
            signing_in(server, certificate, clock, "password").send(MAIL)
    assert (refused.value.code, refused.value.facts["smtp_status"]) == ("mail-sign-in", status)


@pytest.mark.parametrize("mechanism", ["PLAIN", "LOGIN"])
@pytest.mark.parametrize("password", ["pound£note", "£" * 300, "ascii"], ids=["£", "long", "ascii"])
def test_a_password_goes_in_utf_8(certificate, clock, mechanism, password):
    """In sending and in the doctor's greeting; a wrong one is a refused sign-in."""
    with relay(mechanism, certificate=certificate) as server:
        server.secret = password
        signing_in(server, certificate, clock, password).send(MAIL)
        signing_in(server, certificate, clock, password).greet()
        with pytest.raises(Unavailable, match="mail-sign-in"):
            signing_in(server, certificate, clock, f"{password}!").send(MAIL)
    assert len(server.received) == 1


@pytest.mark.parametrize(
    ("command", "status", "text", "family", "code"),
    [
        ("MAIL", "530 5.7.57", "Client not authenticated", Unavailable, "mail-sign-in"),
        ("RCPT", "530", "SMTP authentication is required", Unavailable, "mail-sign-in"),
        ("MAIL", "550", "not from you", Unavailable, "mail-not-permitted"),
        ("RCPT", "550 5.7.54", "Unable to relay", Unavailable, "mail-not-permitted"),
        ("RCPT", "550", "relay not permitted", Unavailable, "mail-not-permitted"),
        ("RCPT", "553 5.1.8", "Domain not found", Unavailable, "mail-not-permitted"),
        ("DATA", "550 5.7.60", "No permission to send as", Unavailable, "mail-not-permitted"),
        ("DATA", "554 5.2.0", "SendAsDeniedException", Unavailable, "mail-not-permitted"),
        ("RCPT", "454 4.7.1", "Relay access denied", Unavailable, "mail-unavailable"),
        ("RCPT", "550 5.1.1", "Unknown in relay recipient table", Invalid, "mail-address"),
        ("RCPT", "550", "<relay@sender.example> is unknown", Invalid, "mail-address"),
        ("RCPT", "552 5.2.2", "Mailbox full", Invalid, "mail-refused"),
        ("RCPT", "554 5.2.2", "Mailbox full", Invalid, "mail-refused"),
        ("DATA", "554 5.2.2", "mailbox full", Unavailable, "mail-quota"),
        ("DATA", "554 5.2.0", "SubmissionQuotaExceededException", Unavailable, "mail-quota"),
        ("MAIL", "550 5.2.251", "Sender throttled", Unavailable, "mail-quota"),
        ("DATA", "554 5.6.0", "Bad content", Invalid, "mail-refused"),
        ("DATA", "554", "5.10.20.30 is listed", Invalid, "mail-refused"),
    ],
)
def test_a_refusal_is_laid_at_the_right_door(clock, command, status, text, family, code):
    """What a setting can mend is tried again; the status code is kept and the text is not."""
    with relay() as server:
        server.answers[command] = f"{status} {text} for {MAIL.to}"
        with pytest.raises(family) as refused:
            plain(server, clock).send(MAIL)
    assert (refused.value.code, refused.value.facts["smtp_status"]) == (code, status)
    assert MAIL.to not in str(refused.value)


@pytest.mark.parametrize("tls", ["smtp+starttls", "smtps"])
def test_the_answer_to_a_message_may_take_longer_than_any_other(certificate, clock, tls):
    """A relay that filters has the message already: giving up would send it twice."""
    context = ssl.create_default_context(cafile=certificate)
    with relay(certificate=certificate, smtps=tls == "smtps") as server:
        server.delays["DATA"] = 1.7
        place = SmtpPlace("127.0.0.1", server.port, tls)
        SmtpMail(place, USER, clock, seconds=1.5, context=context).send(MAIL)
    assert len(server.received) == 1


@pytest.mark.parametrize(("command", "limit"), [("RCPT", "seconds"), ("DATA", "data_seconds")])
def test_each_wait_has_its_end(clock, command, limit):
    """A server that stops answering is Unavailable."""
    with relay() as server:
        server.delays[command] = 60
        with pytest.raises(Unavailable, match="mail-unavailable"):
            plain(server, clock, **{limit: 0.2}).send(MAIL)


@pytest.mark.parametrize(
    ("answers", "verdict", "said"),
    [
        ({}, OK, ""),
        ({"RCPT": "550 5.1.1 no such person"}, OK, ""),
        ({"MAIL": "530 5.7.57 not authenticated"}, BROKEN, "530 5.7.57"),
        ({"RCPT": "550 5.7.54 unable to relay"}, BROKEN, "550 5.7.54"),
        ({"example.org": "550 5.7.54 unable to relay"}, ATTENTION, "550 5.7.54"),
    ],
)
def test_doctor_goes_as_far_as_the_recipient(answers, verdict, said):
    """It learns whether mail would be relayed, and sends none."""
    with relay() as server:
        server.answers = answers
        found = doctor(server)
    assert found.verdict == verdict
    assert said in found.finding
    assert "DATA" not in server.commands
    assert verdict != OK or server.commands[:3] == ["MAIL", "RCPT", "RSET"]


def test_the_setting_leads_to_a_sign_in_by_token(certificate, tmp_path, monkeypatch):
    """From LOCKGATE_MAIL_TOKEN_FILE to the server, with the machine's certificates."""
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    with relay("XOAUTH2", certificate=certificate) as server:
        server.secret = "t" * 1000
        (tmp_path / "token").write_text(server.secret)
        url = f"smtp+starttls://{USER.replace('@', '%40')}@127.0.0.1:{server.port}"
        assert doctor(server, mail_url=url, mail_token_file=tmp_path / "token").verdict == OK


def test_a_certificate_that_is_not_trusted_is_named(certificate):
    """The server answers; it is not believed."""
    with relay(certificate=certificate) as server:
        found = doctor(server, mail_url=f"smtp+starttls://127.0.0.1:{server.port}")
    assert (found.verdict, "[mail-certificate]" in found.finding) == (BROKEN, True)


@pytest.mark.parametrize(("offers_dsn", "options"), [(True, ["RET=HDRS"]), (False, [])])
def test_a_bounce_is_asked_to_hold_only_the_headers(clock, offers_dsn, options):
    """A server that does not offer the option would refuse the message for it."""
    with relay() as server:
        server.offers_dsn = offers_dsn
        plain(server, clock).send(MAIL)
    assert (server.mail_options, len(server.received)) == (options, 1)
