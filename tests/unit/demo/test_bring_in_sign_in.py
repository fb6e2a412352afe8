"""`lockgate bring-in` signs in at the real pages, says why it cannot, and wastes no code."""

import threading

import click
import pytest
from click.testing import CliRunner
from werkzeug.serving import make_server

from services.cli import bring_in
from services.commands.demo.free_port import free_port
from services.commands.manager_session import parse_origin
from tests.builders.intake.people import PASSWORD, Site

DATES = 'guidance = "WT2023"\nstage = "not-notified"\naware_on = 2024-11-04\n'
SIGNED_IN = "No case has that reference."
"""What the command ends with once it has signed in, because this site has no cases."""


@pytest.fixture
def site(make_database, clock, monkeypatch):
    """The front desk on loopback, which knows itself as localhost."""
    monkeypatch.setenv("no_proxy", "localhost,127.0.0.1")
    port = free_port()
    made = Site(make_database("intake", Site.RECORDS), clock, origin=f"http://localhost:{port}")
    made.url = f"http://localhost:{port}"
    server = make_server("127.0.0.1", port, made.app)
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    yield made
    server.shutdown()
    server.server_close()


@pytest.fixture
def run(tmp_path):
    """Runs the command on a folder with one subfolder, and types the given lines."""
    (tmp_path / "case/Police").mkdir(parents=True)
    (tmp_path / "case/Police/note.txt").write_text("Seen.")

    def invoke(url, *typed, options=("--case", "R-1"), who="manager"):
        words = ["--url", url, "--email", f"{who}@example.org", *options, str(tmp_path / "case")]
        return CliRunner().invoke(bring_in, words, input="".join(f"{line}\n" for line in typed))

    return invoke


def test_a_used_code_is_explained_and_the_next_one_is_taken(site, run):
    """A browser has just signed in with the first."""
    browser = site.browser()
    browser.sign_in("manager")
    used = browser.code()
    site.clock.forward(30)
    said = run(site.url, PASSWORD, used, browser.code()).output
    assert "The code is not right, or it was used before. Wait for your app's next code." in said
    assert SIGNED_IN in said


def test_somebody_who_is_no_manager_is_told_so_in_a_sentence(site, run, tmp_path):
    """She signs in, and may not list the agencies."""
    (tmp_path / "dates.toml").write_text(DATES)
    options = ("--dates", str(tmp_path / "dates.toml"))
    said = run(site.url, PASSWORD, site.browser().code(), options=options, who="officer").output
    assert said.endswith("Sign in as a manager of this case.\n")
    assert "{" not in said


@pytest.mark.parametrize(("value", "is_taken"), [("false", True), ('"never"', False)])
def test_the_file_of_dates_can_ask_for_counted_days(site, run, tmp_path, value, is_taken):
    """Any other value than true or false is refused before a code is spent."""
    (tmp_path / "dates.toml").write_text(f"{DATES}exact_dates = {value}\n")
    said = run(site.url, options=("--dates", str(tmp_path / "dates.toml"))).output
    assert ("Password" in said) == is_taken
    assert ("exact_dates: Write true or false" in said) != is_taken


def test_three_wrong_codes_end_with_the_reason(site, run):
    """It does not go on until the account is locked."""
    result = run(site.url, PASSWORD, *["no code"] * 4)
    assert (result.exit_code, result.output.count("Six-digit code")) == (1, 3)
    assert "Not signed in. The site says: " in result.output


def test_a_wrong_password_is_explained_before_a_code_is_asked_for(site, run):
    """The words are the site's."""
    said = run(site.url, "another password", site.browser().code()).output
    assert said.endswith("The site says: Check your email address and password.\n")
    assert "Six-digit code" not in said


def test_another_name_of_the_site_is_explained(site, run):
    """The site refuses the form on an error page."""
    said = run(site.url.replace("localhost", "127.0.0.1"), PASSWORD, site.browser().code()).output
    assert "did not come from a page of this site. Check the address in --url." in said


def test_an_address_copied_from_a_browser_signs_in(site, run):
    """It has capitals and a page's path."""
    url = f"{site.url.upper()}/sign-in?next=/"
    assert SIGNED_IN in run(url, PASSWORD, site.browser().code()).output


@pytest.mark.parametrize(
    ("address", "origin"),
    [
        (" HTTPS://Reviews.Example:443/sign-in#top", "https://reviews.example"),
        ("https://reviews.example:8443/", "https://reviews.example:8443"),
        ("http://[::1]:80", "http://[::1]"),
    ],
)
def test_an_address_is_written_as_a_browser_writes_it(address, origin):
    """A port stays unless it is the usual one."""
    assert parse_origin(address) == origin


@pytest.mark.parametrize(
    "address",
    ["reviews.example", "http://reviews.example", "https://", "https://a:b", "ftp://localhost"],
)
def test_an_address_that_is_no_safe_site_is_refused(address):
    """With a sentence, and no traceback."""
    with pytest.raises(click.UsageError, match="The address"):
        parse_origin(address)


@pytest.mark.parametrize(
    ("dates", "option", "words"),
    [
        (DATES + 'chlid_name = "A"', "Police=", "cannot have: chlid_name."),
        (DATES.replace("not-notified", "begun"), "Police=", "stage: Choose from"),
        (DATES + "sent_on = 2024-11-25", "Police=", "sent_on: "),
        (DATES, "Police=The police:constables", '"constables" is not a kind of agency'),
    ],
)
def test_wrong_arguments_are_refused_before_signing_in(dates, option, words, site, run, tmp_path):
    """Not even the password is asked for."""
    (tmp_path / "dates.toml").write_text(dates)
    result = run(site.url, options=("--dates", str(tmp_path / "dates.toml"), "--agency", option))
    assert (result.exit_code, words in result.output) == (2, True), result.output
    assert "Password" not in result.output


def test_a_misspelt_subfolder_is_named_before_the_password(site, run, tmp_path):
    """Right dates and folders pass in silence."""
    (tmp_path / "dates.toml").write_text(DATES)
    options = [f"--dates={tmp_path}/dates.toml", "--agency=Police/=", "--own-records=."]
    said = run(site.url, options=(*options, "--agency=Polise=")).output
    assert said.startswith('There is no subfolder "Polise", so its option does nothing.\nPassword')
