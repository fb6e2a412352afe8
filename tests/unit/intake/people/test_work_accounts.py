"""Staff sign in at an identity provider, which says who they are and nothing else."""

import re
from collections.abc import Callable, Iterator
from html import unescape
from urllib.parse import urlsplit

import pytest
from joserfc.jwk import ECKey
from structlog.testing import capture_logs
from werkzeug.test import TestResponse

from services.intake.people.handlers import directory
from services.intake.people.handlers.signing_in import sign_in
from services.intake.people.pages import work_account
from services.intake.people.records import Person
from shared.adapters.identity_oidc import OidcProvider
from shared.domain.errors import Invalid, Refused
from tests.builders.intake.people import PASSWORD, Browser, Site
from tests.server_processes.glewlwyd import Glewlwyd
from tests.servers import started
from tests.simulators.identity_provider import ProviderSimulator

BACK = f"http://localhost{work_account.RETURN}"
NEW = "nina@example.org"


@pytest.fixture
def provider(site: Site) -> Iterator[ProviderSimulator]:
    """The site's provider, at which the newcomer is signed in."""
    made = ProviderSimulator()
    made.claims["email"] = NEW
    use(site, OidcProvider(made.issuer, "lockgate", "a secret", BACK))
    yield made
    made.close()


def use(site: Site, provider: OidcProvider) -> None:
    """Give the site a provider."""
    site.app.register_blueprint(work_account.blueprint(site.desk, provider))


def round_trip(
    browser: Browser, authorize: Callable[[str], str], start: str = "/sign-in/work?next=/account"
) -> TestResponse:
    """To the provider and back."""
    back = urlsplit(authorize(browser.get(start).location))
    page = browser.get(f"{back.path}?{back.query}")
    assert "Set-Cookie" not in page.headers  # the browser has sent none, and must keep them
    return browser.get(unescape(re.search(r'url=([^"]+)', page.text)[1]))


def is_in(browser: Browser) -> bool:
    """Whether somebody is signed in."""
    return browser.get("/account").status_code == 200


def invite(site: Site, person: str = "") -> str:
    """The administrator's link for somebody, or for a newcomer who is added first."""
    ports = {"vault": site.vault, "key": site.desk.key, "clock": site.clock}
    with site.units() as uow:
        if not person:
            site.ids["nina"] = directory.add_person("Nina New", NEW, uow=uow, **ports)
        secret = directory.invite(
            site.ids[person or "nina"], uow=uow, by=site.ids["admin"], **ports
        )
        uow.commit()
    return secret


def readdress(site: Site, person: str, email: str) -> None:
    """The administrator changes somebody's address."""
    with site.units() as uow:
        directory.change_contact(
            site.ids[person], "A Name", email,
            uow=uow, vault=site.vault, key=site.desk.key, by=site.ids["admin"],
        )  # fmt: skip
        uow.commit()


def connect(browser: Browser, password: str = PASSWORD) -> TestResponse:
    """Show password and code on the page that asks for them."""
    browser.get("/sign-in/work/connect")
    return browser.post("/sign-in/work/connect", {"password": password, "code": browser.code()})


def logged(site: Site) -> list[str]:
    """The steps on the log, a refusal by its reason."""
    steps = [one.entry for one in site.vault.entries if "work-account-" in one.entry.kind]
    return [one.facts.get("reason") or one.kind.removeprefix("work-account-") for one in steps]


def test_without_a_provider_there_is_no_such_way_in(site: Site):
    """Neither button nor address."""
    assert "work account" not in site.browser().get("/sign-in").text
    assert site.browser().get("/sign-in/work").status_code == 404


def test_an_invited_newcomer_needs_no_password_and_no_app(site: Site, provider):
    """The link is used up, no role comes along, and later the subject counts and not the address."""
    link, browser = invite(site), site.browser()
    provider.claims |= {"roles": ["administrator"], "groups": ["administrator"]}
    assert round_trip(browser, provider.authorize).location == "/account"
    assert "Nina New" in browser.get("/account").text
    assert browser.get("/people").status_code == 403
    assert site.browser().get(f"/invitations/{link}").status_code == 404
    provider.claims["email"] = "admin@example.org"
    later = site.browser()
    round_trip(later, provider.authorize)
    assert "Nina New" in later.get("/account").text
    assert logged(site) == ["connected", "signed-in", "signed-in"]
    assert "own-work-account" in [one["body"].get("notice") for one in site.events()]


@pytest.mark.parametrize(
    ("claims", "reason"),
    [
        ({"nonce": "of another request"}, "id-token"),
        ({"nonce": None}, "id-token"),
        ({"aud": "another-client"}, "id-token"),
        ({"aud": "another-client", "azp": "lockgate"}, "id-token"),
        ({"iss": "http://localhost/another"}, "id-token"),
        ({"exp": 1_000_000_000}, "id-token"),
        ({"sub": ""}, "id-token"),
        ({"email_verified": False}, "address-unverified"),
        ({"email_verified": "false"}, "address-unverified"),
        ({"email_verified": None}, "address-unverified"),
        ({"email_verified": False, "xms_edov": True}, "address-unverified"),
        ({"email_verified": None, "xms_edov": "0"}, "address-unverified"),
        ({"email_verified": "true", "xms_edov": "false"}, "address-unverified"),
        ({"email_verified": True, "xms_edov": False}, "address-unverified"),
        ({"email_verified": ""}, "address-unverified"),
        ({"email": "stranger@example.org"}, "no-account"),
    ],
    ids=str,
)
def test_a_wrong_answer_lets_nobody_in(site: Site, provider, claims: dict, reason: str):
    """It is on the log, and no account is made."""
    invite(site)
    provider.claims |= claims
    browser = site.browser()
    assert round_trip(browser, provider.authorize).status_code == 403
    assert not is_in(browser)
    assert logged(site) == [reason]


@pytest.mark.parametrize(("standard", "entra"), [(None, "1"), ("true", None), ("True", True)])
def test_a_verified_flag_may_be_text(site: Site, provider, standard, entra):
    """As Entra ID sends it."""
    invite(site)
    provider.claims |= {"email_verified": standard, "xms_edov": entra}
    assert round_trip(site.browser(), provider.authorize).location == "/account"


@pytest.mark.parametrize(
    ("path", "error", "status", "says"),
    [
        ("/token", "invalid_client", 503, "secret may have expired"),
        ("/token", "invalid_grant", 403, "did not accept this sign-in"),
        ("/authorize", "access_denied", 403, "ask your IT team"),
        ("/authorize", "temporarily_unavailable", 503, "Try later"),
        ("/authorize", NEW, 403, "did not accept this sign-in"),
    ],
)
def test_a_providers_error_is_explained_and_logged(site, provider, path, error, status, says):
    """Only by its standard code: the provider's own words can name the person."""
    provider.errors[path] = {"error": error, "error_description": f"About {NEW}"}
    with capture_logs() as lines:
        page = round_trip(site.browser(), provider.authorize)
    assert (page.status_code, says in page.text) == (status, True)
    [line] = [one for one in lines if one["event"] == "work-account-refused"]
    assert line["facts"] == {"oauth_error": "other" if error == NEW else error}
    assert NEW not in f"{lines} {page.text}"
    assert logged(site) == []


def test_a_token_signed_with_another_key_is_refused(site: Site, provider):
    """Though it names the provider's."""
    invite(site)
    provider.key = ECKey.generate_key("P-256")
    assert round_trip(site.browser(), provider.authorize).status_code == 403
    assert logged(site) == ["id-token"]


def test_the_address_may_come_from_userinfo_but_only_for_the_same_subject(site: Site, provider):
    """Many providers keep it out of the token."""
    invite(site)
    provider.claims["email"] = None
    provider.userinfo = {"email": NEW, "xms_edov": True, "sub": "somebody else"}
    assert round_trip(site.browser(), provider.authorize).status_code == 403
    del provider.userinfo["sub"]
    assert round_trip(site.browser(), provider.authorize).status_code == 303


def test_an_answer_counts_only_in_the_browser_that_asked_and_in_time(site: Site, provider):
    """Another browser has another state; with that put in, it has another PKCE verifier."""
    invite(site)
    first, second = site.browser(), site.browser()
    query = urlsplit(provider.authorize(first.get("/sign-in/work").location)).query
    state = re.search(r"state=\w+", second.get("/sign-in/work").location)[0]
    assert "another browser" in second.get(f"/sign-in/work/finish?{query}").text
    swapped = re.sub(r"state=\w+", state, query)
    assert "did not accept" in second.get(f"/sign-in/work/finish?{swapped}").text
    site.clock.forward(601)
    assert "took too long" in first.get(f"/sign-in/work/finish?{query}").text
    assert not is_in(first)
    assert not is_in(second)


@pytest.mark.parametrize(
    "metadata", [{"issuer": "http://localhost/another"}, {"jwks_uri": "ftp://localhost/keys"}]
)
def test_a_provider_that_describes_itself_wrongly_is_not_used(site: Site, provider, metadata):
    """Passwords work meanwhile."""
    provider.metadata = metadata
    assert site.browser().get("/sign-in/work").status_code == 503
    assert site.browser().sign_in("manager").status_code == 303


def test_a_provider_that_is_away_is_explained(site: Site, provider):
    """With the way back."""
    provider.close()
    page = site.browser().get("/sign-in/work")
    assert (page.status_code, "Go back to signing in" in page.text) == (503, True)


@pytest.mark.parametrize(
    ("issuer", "secret"), [("http://example.org", "s"), ("https://x.test", "")]
)
def test_settings_that_cannot_work_stop_the_start(issuer: str, secret: str):
    """Plain http is for loopback only."""
    with pytest.raises(Invalid):
        OidcProvider(issuer, "lockgate", secret, BACK)


def test_an_administrator_does_not_get_an_account_by_changing_its_address(site: Site, provider):
    """An account in use asks for its password and code, once."""
    readdress(site, "signatory", NEW)
    browser = site.browser()
    assert round_trip(browser, provider.authorize).location.startswith("/sign-in/work/connect")
    assert not is_in(browser)
    assert connect(browser, "the administrator's guess").status_code == 422
    wrong = browser.post("/sign-in/work/connect", {"password": PASSWORD, "code": "000000"})
    assert (wrong.status_code, logged(site)) == (422, [])
    assert connect(browser).status_code == 303
    later = site.browser()
    round_trip(later, provider.authorize)
    assert is_in(later)


@pytest.mark.parametrize("why", ["readdressed", "waits", "run out"])
def test_an_unused_account_is_no_easier_to_take_than_by_its_link(site: Site, provider, why: str):
    """Its cases must have agreed, to this person and not to another address."""
    invite(site)
    if why == "readdressed":
        provider.claims["email"] = "asha@example.org"
        readdress(site, "nina", "asha@example.org")
    elif why == "waits":
        site.grant("manager", "partnership-manager")
        site.grant("nina", "redaction-officer")
    else:
        site.clock.forward(8 * 86_400)
    assert round_trip(site.browser(), provider.authorize).status_code == 403
    assert logged(site) == ["link-needed"]


def test_whoever_gets_an_address_later_does_not_get_the_account(site: Site, provider):
    """Another subject is another person."""
    invite(site)
    round_trip(site.browser(), provider.authorize)
    provider.claims["sub"] = "subject-2"
    browser = site.browser()
    round_trip(browser, provider.authorize)
    assert not is_in(browser)


@pytest.mark.parametrize("what", ["relative", "shut out", "reset"])
def test_a_connected_work_account_stops_working(site: Site, provider, what: str):
    """For a relative, for somebody shut out, and once a link has reset the account."""
    invite(site)
    round_trip(site.browser(), provider.authorize)
    browser, ports = site.browser(), {"vault": site.vault, "clock": site.clock}
    if what == "relative":
        site.grant("nina", "family", audience="FAMILY:Mother")
    elif what == "reset":
        link = f"/invitations/{invite(site, 'nina')}"
        browser.get(link)
        assert browser.post(link, {"password": PASSWORD}).status_code == 303
    else:
        with site.units() as uow:
            directory.set_active(site.ids["nina"], active=False, uow=uow, by="test", **ports)
            uow.commit()
    round_trip(browser, provider.authorize)
    assert not is_in(browser)


def present(site: Site, person: str, code: str) -> bool:
    """Whether a signature with this code would be taken."""
    desk = site.desk
    try:
        sign_in.confirm_presence(
            site.ids[person], code,
            uow_factory=site.units, vault=desk.vault, key=desk.key, clock=desk.clock,
        )  # fmt: skip
    except Refused:
        return False
    return True


def token_of(browser: Browser) -> str:
    """The token that a form would send in place of a code."""
    with browser.client.session_transaction() as session:
        return session.get("presence", "")


def test_signing_in_again_does_instead_of_a_code_once(site: Site, provider):
    """Only when it is fresh, the same work account, for that person, and for ten minutes."""
    invite(site)
    browser, confirm = site.browser(), "/sign-in/work/confirm?next=/account"
    round_trip(browser, provider.authorize)
    now = int(site.clock.now().timestamp())
    for wrong in ({"auth_time": now - 3600}, {"auth_time": None}, {"auth_time": now, "sub": "two"}):
        provider.claims |= wrong
        assert round_trip(browser, provider.authorize, confirm).status_code == 403
        assert not token_of(browser)
    del provider.claims["sub"]
    assert "prompt=login" in browser.get(confirm).location
    assert round_trip(browser, provider.authorize, confirm).location == "/account"
    token = token_of(browser)
    assert not present(site, "signatory", token)
    assert [present(site, "nina", token) for _ in range(2)] == [True, False]
    round_trip(browser, provider.authorize, confirm)
    site.clock.forward(601)
    assert not present(site, "nina", token_of(browser))
    assert logged(site)[2:] == ["not-fresh", "not-fresh", "other-person", "confirmed", "confirmed"]


def test_a_token_of_presence_begins_no_session(site: Site):
    """It is no second factor."""
    with site.units() as uow:
        token = sign_in.presence_token(
            uow.get(Person, site.ids["admin"]), site.desk.key, site.clock
        )
    browser = site.browser()
    browser.get("/sign-in")
    browser.post("/sign-in", {"email": "admin@example.org", "password": PASSWORD})
    browser.get("/sign-in/code")
    assert browser.post("/sign-in/code", {"code": token}).status_code == 403


@pytest.mark.server
def test_with_a_real_provider(site: Site):
    """Glewlwyd demands PKCE and the client's secret. It gives no time of sign-in, so no token."""
    invite(site)
    with started(Glewlwyd) as real:
        client, secret = real.add_client(BACK)
        use(site, OidcProvider(real.issuer, client, secret, BACK))
        unverified, nina = real.add_user(NEW, verified=False), real.add_user(NEW)
        browser = site.browser()
        round_trip(browser, lambda url: real.authorize(unverified, client, url))
        assert not is_in(browser)
        round_trip(browser, lambda url: real.authorize(nina, client, url))
        assert "Nina New" in browser.get("/account").text
        round_trip(browser, lambda url: real.authorize(nina, client, url), "/sign-in/work/confirm")
    assert logged(site) == ["address-unverified", "connected", "signed-in", "not-fresh"]
