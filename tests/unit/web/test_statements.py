"""The footer, and the privacy, accessibility and cookie pages, from the settings to the page."""

import re
from dataclasses import replace
from pathlib import Path

import pytest

from services.hosting.statements import load_statements
from services.intake.pages.statements import LOCAL_STORAGE
from services.intake.people.seed import seed_people
from shared.domain.errors import Invalid
from shared.settings import load_settings, variable
from tests.builders.intake.people import AGENCIES, PEOPLE
from tests.security.canary.site import Browser, open_site

PROJECT = Path(__file__).resolve().parents[3]
PAGES = ("/help", "/privacy", "/accessibility", "/cookies")
CONTACT = "Reviews &lt;team@example.org&gt;"


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    """The four services, with a statement given in each of the three ways."""
    notice = tmp_path_factory.mktemp("notices") / "our notice.txt"
    notice.write_bytes("\ufeffAsk <b>Siân</b>.\r\n\r\nWe keep {{ 7 * 7 }}.".encode())
    given = {
        "contact": "Reviews <team@example.org>",
        "privacy_notice": notice.as_uri(),
        "accessibility_statement": "https://example.org/access?a=1&b=2",
        "cookie_notice": "Our firewall sets one more.",
        "sources_from_months": "1",
        "sources_due_months": "18",
        "case_record_years": "75",
        "notify_url": "https://notify.example",
        "index_published_reviews": "true",
    }
    with pytest.MonkeyPatch.context() as patch:
        for name, value in given.items():
            patch.setenv(variable(name), value)
        with open_site(tmp_path_factory.mktemp("data")) as opened:
            patch.undo()
            yield opened


def read_main(site, path):
    """A page without its frame, as a stranger gets it: at once and with no cookie."""
    answer = Browser(site, "stranger").get(path)
    assert (answer.status_code, answer.headers.get("Set-Cookie")) == (200, None)
    return answer.text.partition("<main")[2].partition("</main>")[0]


def test_every_service_has_the_links_and_the_contact_in_its_footer(site):
    """On error pages, a guest's link and the public pages too."""
    missing = [f"{service.mount}/no/such/page" for service in site.parts.services]
    for path in (*PAGES, *missing, "/sign-in", "/link/spent", "/public/reviews"):
        footer = Browser(site, "stranger").get(path).text.partition("<footer")[2]
        assert tuple(re.findall(r'href="([^"]+)"', footer)) == PAGES, path
        assert CONTACT in footer, path


def test_the_pages_state_the_settings_as_text(site):
    """The partnership's words, the contact, the retention periods and only the suppliers in use."""
    help_, privacy, accessibility, cookies = (read_main(site, path) for path in PAGES)
    assert all(CONTACT in page for page in (help_, privacy, accessibility))
    assert ">Ask &lt;b&gt;Siân&lt;/b&gt;.</p>" in privacy
    assert ">We keep {{ 7 * 7 }}.</p>" in privacy
    assert re.findall(r"after (\d+ \w+)", privacy) == ["1 month", "18 months", "75 years"]
    assert "GOV.UK Notify" in privacy
    assert "sign in with a work account" not in privacy
    assert 'href="https://example.org/access?a=1&amp;b=2"' in accessibility
    assert "Our firewall sets one more." in cookies
    assert Browser(site, "stranger").get("/public/reviews").headers["X-Robots-Tag"] == "noarchive"


@pytest.mark.parametrize(
    "value",
    ["http://example.org/privacy", "www.example.org", "https://", "{path}/word.txt"]
    + [f"file://{{path}}/{name}" for name in ("missing.txt", "empty.txt", "word.txt", "a.doc", "")],
)
def test_a_mistyped_address_or_unusable_file_stops_the_start(value, tmp_path):
    """The error names the variable."""
    for name, data in (("empty.txt", b" \n"), ("word.txt", b"secret\n"), ("a.doc", b"\xd0 \xcf")):
        (tmp_path / name).write_bytes(data)
    with pytest.raises(Invalid, match="LOCKGATE_COOKIE_NOTICE must be"):
        load_statements(replace(load_settings(), cookie_notice=value.format(path=tmp_path)))


def test_the_listed_cookies_are_those_that_are_set(site, monkeypatch):
    """Somebody signs in and visits each service; only the device's cookie outlives the browser."""
    lives, application = {}, site.wsgi

    def record_cookies(environ, start):
        def begin(status, headers, *more):
            for value in (value for name, value in headers if name == "Set-Cookie"):
                lives[value.partition("=")[0]] = re.findall(r"Max-Age=(\d+)", value)
            return start(status, headers, *more)

        return application(environ, begin)

    monkeypatch.setattr(site, "wsgi", record_cookies)
    seed_people(AGENCIES, PEOPLE[:2], site.parts.people)
    manager = Browser(site, "manager")
    manager.sign_in()
    for service in site.parts.services:
        manager.get(f"{service.mount}/")
    table = read_main(site, "/cookies").partition("</table>")[0]
    assert set(re.findall(r"<div>(.+?)</div>", table)) == {*lives, "lockgate-trial"}
    (days,) = re.findall(r"After (\d+) days", table)
    lasting = {name: life for name, life in lives.items() if life}
    assert lasting == {"lockgate-device": [str(int(days) * 86_400)]}


def test_the_listed_storage_is_what_the_scripts_use():
    """Read from their source; the browser tests also check what is there on each page."""
    keys = set()
    for path in (PROJECT / "shared/web/static").rglob("*.js"):
        script = "" if "govuk" in path.parts else path.read_text()
        assert not re.search(r"sessionStorage|indexedDB|document\.cookie|caches\.", script), path
        if "localStorage" in script:
            found = re.findall(r'(?:const [A-Z_]+|#prefix) = ["`](lockgate-[a-z-]+)', script)
            assert found, path
            keys.update(found)
    assert keys == {name for item in LOCAL_STORAGE for name in item.names}
