"""A reviewer's token lists and downloads her documents on one case, and ends with her access.

The four real services share one case. Each test gets a reviewer of its own on it.
"""

import csv
import io
import zipfile
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import count

import lxml.html
import pytest

from services.commands.backup.credentials import end_tokens
from services.intake import inner_api
from services.intake.people.access import DirectoryAccess
from services.intake.people.handlers import directory, reviewer_tokens
from services.intake.people.handlers.signing_in import sign_in
from services.intake.people.records import CaseMembership, Person, ReviewerToken
from shared.contracts.inner_wire import TOKEN_HOLDER
from shared.crypto.recipients import RecipientSecret, Suite
from shared.domain.errors import Unavailable
from shared.records.restore_holds import HoldKind, RestoreHold
from shared.web.access.tokens import service_token
from shared.web.app import create_app
from shared.web.pages.layout import uk_date
from tests.builders.intake.people import PASSWORD
from tests.security.canary.markers import unpack_mail
from tests.security.canary.programs import RELEASES, TOKENS_PAGE, Program, make_token
from tests.security.canary.site import Browser, open_site
from tests.security.canary.story import Story

_NUMBERS = count(1)


@pytest.fixture(scope="module")
def story(tmp_path_factory) -> Iterator[Story]:
    """A case with one document that is approved for reviewers and for partners."""
    with open_site(tmp_path_factory.mktemp("tokens") / "data") as site:
        story = Story(site)
        story.open_first_case()
        story.ask_agencies()
        story.share_note("REVIEWER", "PARTNER")
        yield story


@dataclass
class Reviewer:
    """A reviewer who has made a token. ``release`` is the address of her release."""

    story: Story
    browser: Browser
    token: str
    release: str

    @property
    def id(self) -> str:
        """Her id."""
        return self.story.ids[self.browser.name]

    @property
    def program(self) -> Program:
        """Her program."""
        return Program(self.story.site, self.token)

    @property
    def record(self) -> ReviewerToken:
        """What intake keeps of her first token."""
        with self.story.site.parts.people.uow_factory() as uow:
            return uow.find(ReviewerToken, person=self.id, order_by="made_at")[0]

    def list_downloads(self) -> list[str]:
        """The three addresses from which her document can be had."""
        (item,) = self.story.manager.call("GET", self.release)["items"]
        endings = (f"files/{item['id']}", "bundle", "bundle.pdf")
        return [f"{self.release}/{ending}" for ending in endings]

    def try_downloads(self) -> set[tuple[int, str]]:
        """The statuses and error codes with which her program's downloads are answered."""
        answers = [self.program.get(address) for address in self.list_downloads()]
        return {(one.status_code, one.json["code"] if one.is_json else "") for one in answers}

    def read_log(self, kind: str) -> list[dict]:
        """The facts of the case's log entries of one kind that name her token."""
        query = f"/library/api/v1/log/entries?case={self.story.first.id}&kind={kind}"
        facts = [entry["facts"] for entry in self.story.people["auditor"].call("GET", query)]
        return [one for one in facts if one.get("token") == self.record.id]


@pytest.fixture
def reviewer(story: Story) -> Reviewer:
    """A new reviewer of the case, with a token."""
    browser = story.add_reviewer(f"reviewer-{next(_NUMBERS)}")
    token = make_token(browser, story.first.id)
    (release,) = browser.call("GET", RELEASES)
    return Reviewer(story, browser, token, f"{RELEASES}/{release['id']}")


def count_tokens(story: Story, name: str) -> int:
    """How many tokens somebody ever made."""
    with story.site.parts.people.uow_factory() as uow:
        return uow.count(ReviewerToken, person=story.ids[name])


# --- making one ---------------------------------------------------------------------------------
def test_a_token_needs_an_unused_code_and_guesses_are_stopped(story):
    """The code of her sign-in does not do, and after five wrong ones the right one is refused."""
    browser = story.add_reviewer("guesser")

    def send(code: str) -> str:
        form = {"case": story.first.id, "days": 7, "code": code}
        answer = browser.send("POST", TOKENS_PAGE, form=form)
        assert answer.status_code == 422
        return answer.text

    assert "it was used before" in send(browser.make_code())
    for _ in range(4):
        assert "The code is not right" in send("guessed")
    assert "too many attempts" in send(browser.make_code(1))
    assert count_tokens(story, "guesser") == 0


def test_a_work_accounts_confirmation_does_in_place_of_a_code_once(story):
    """What she brings back from her employer's sign-in makes one token."""
    browser, desk = story.add_reviewer("employee"), story.site.parts.people
    with desk.uow_factory() as uow:
        person = uow.get(Person, story.ids["employee"])
    presence = sign_in.presence_token(person, desk.key, desk.clock)
    form = {"case": story.first.id, "days": 7, "code": presence}
    statuses = [browser.send("POST", TOKENS_PAGE, form=dict(form)).status_code for _ in range(2)]
    assert statuses == [200, 422]


def test_a_form_that_is_sent_again_makes_no_second_token(story):
    """Reloading the page that shows the token says so, and does not blame her confirmation."""
    browser, desk = story.add_reviewer("reloader"), story.site.parts.people
    (form,) = lxml.html.fromstring(browser.read_page(TOKENS_PAGE)).xpath("//main//form")
    with desk.uow_factory() as uow:
        person = uow.get(Person, story.ids["reloader"])
    sent = dict(form.form_values()) | {"code": sign_in.presence_token(person, desk.key, desk.clock)}
    assert browser.open("POST", TOKENS_PAGE, data=sent).status_code == 200
    assert browser.open("POST", TOKENS_PAGE, data=sent).location == TOKENS_PAGE
    assert "No second token was made" in browser.get(TOKENS_PAGE).text
    assert count_tokens(story, "reloader") == 1


@pytest.mark.parametrize("days", ["0", "91", "soon"])
def test_a_wrong_number_of_days_costs_no_code(story, days):
    """The same code then makes the token."""
    browser = story.add_reviewer(f"days-{days}")
    form = {"case": story.first.id, "days": days, "code": browser.make_code(1)}
    assert "from 1 to 90" in browser.send("POST", TOKENS_PAGE, form=form).text
    assert make_token(browser, story.first.id, days=90)


@pytest.mark.parametrize("name", ["manager", "partner", "father-b", "national-reviewer"])
def test_only_a_reviewer_of_the_case_makes_one(story, name):
    """The others are answered as if there were no such case."""
    browser = story.people[name]
    form = {"case": story.first.id, "days": 7, "code": browser.make_code(1)}
    assert browser.send("POST", TOKENS_PAGE, page="/account", form=form).status_code == 404
    assert count_tokens(story, name) == 0


def test_she_and_the_manager_are_told_and_the_secret_is_kept_nowhere(story):
    """The emails name neither her nor the case, and no file or page holds the token."""
    story.site.run_timers()
    earlier = set(story.site.folder.glob("mail/**/*"))
    browser = story.add_reviewer("wilhelmina")
    token = make_token(browser, story.first.id)
    story.site.run_timers()
    files = [file for file in story.site.folder.rglob("*") if file.is_file()]
    mails = [file.read_bytes() for file in files if "mail" in file.parts and file not in earlier]
    told = {unpack_mail(mail)[0]: mail for mail in mails if TOKENS_PAGE.encode() in mail}
    assert told.keys() == {"manager@example.org", "wilhelmina@example.org"}
    for word in ("wilhelmina", story.reference):
        assert word.encode() not in told["manager@example.org"]
    assert not [file for file in files if token.encode() in file.read_bytes()]
    assert token not in browser.get(TOKENS_PAGE).text
    assert "wilhelmina" in story.manager.read_page(TOKENS_PAGE)
    assert "wilhelmina" not in story.people["manager-2"].read_page(TOKENS_PAGE)


# --- what it reaches ----------------------------------------------------------------------------
def test_it_downloads_what_her_browser_does_and_the_log_tells_them_apart(reviewer):
    """Each opening is in her name, and only her program's has the token."""
    story, (file, *_) = reviewer.story, reviewer.list_downloads()
    assert reviewer.program.get(file).data == reviewer.browser.open("GET", file).data
    (opening,) = reviewer.read_log("object.opened")
    assert (opening["actor"], opening["purpose"]) == (reviewer.id, "release-read")
    assert [entry["actor"] for entry in reviewer.read_log("reviewer-token-made")] == [reviewer.id]

    asked = {"document": opening["document"], "person": reviewer.id}
    page = (
        f"/library/cases/{story.first.id}/seen?document={opening['document']}&person={reviewer.id}"
    )
    assert story.manager.read_page(page).count("downloaded by their program") == 1
    export = f"/library/cases/{story.first.id}/seen/export"
    signed_list = story.manager.send("POST", export, page=page, form=asked).data
    rows = csv.DictReader(
        io.StringIO(zipfile.ZipFile(io.BytesIO(signed_list)).read("seen.csv").decode())
    )
    assert sorted(row["token"] for row in rows) == ["", reviewer.record.id]
    assert reviewer.try_downloads() == {(200, "")}


def test_it_is_refused_everywhere_else(reviewer):
    """It cannot read pages, notes or the chronology, give a key, or become an access token."""
    case, (file, *_) = reviewer.story.first.id, reviewer.list_downloads()
    expected = {
        ("POST", "/api/v1/access-tokens"): 401,
        ("GET", "/api/v1/me"): 401,
        ("GET", f"/redaction/api/v1/cases/{case}/chronology"): 401,
        ("GET", "/deliveries/api/v1/deliveries"): 401,
        ("POST", "/library/api/v1/recipient-keys"): 403,
        ("GET", f"{file}/pages/1"): 404,
        ("GET", f"{reviewer.release}/notes"): 404,
        ("GET", "/library/"): 303,
        ("GET", TOKENS_PAGE): 303,
    }
    for method, address in expected:
        assert reviewer.story.site.match_route(address, method), address
    assert {asked: reviewer.program.open(*asked).status_code for asked in expected} == expected


def test_it_has_none_of_her_other_roles(reviewer, monkeypatch):
    """As a partner and a manager of the same case, she gives her token nothing more."""
    story = reviewer.story
    # Releases up to 0.6.0 let a reviewer be a signatory too, and an upgrade removes no role.
    monkeypatch.setattr("services.intake.people.domain.explain_conflict", lambda *_roles: "")
    for role in ("delegated-safeguarding-partner", "partnership-manager"):
        granted = story.manager.post(f"{story.first.api}/members", person=reviewer.id, role=role)
    (as_partner,) = [
        f"{RELEASES}/{release['id']}"
        for release in reviewer.browser.call("GET", RELEASES)
        if release["audience"] == "PARTNER"
    ]
    story.manager.call("PUT", f"{as_partner}/downloads", json={"allowed": True})
    for address in (f"{as_partner}/bundle", reviewer.release):
        assert reviewer.browser.open("GET", address).status_code == 200
        assert reviewer.program.get(address).status_code == 404
    assert [one["audience"] for one in reviewer.program.get(RELEASES).json] == ["REVIEWER"]
    story.manager.call("DELETE", f"{story.first.api}/members/{granted['id']}")


def test_it_reaches_neither_a_colleagues_release_nor_a_case_that_she_joins_later(reviewer):
    """The later case's manager was never told of the token, so it must not work there."""
    story = reviewer.story
    story.open_second_case()
    story.share_note("REVIEWER", case=story.second, agency="police")
    story.second.manager.post(f"{story.second.api}/members", person=reviewer.id, role="reviewer")
    later, _first = reviewer.browser.call("GET", RELEASES)
    (colleagues,) = story.people["reviewer"].call("GET", RELEASES)
    assert reviewer.browser.open("GET", f"{RELEASES}/{later['id']}/bundle").status_code == 200
    for release in (later, colleagues):
        assert reviewer.program.get(f"{RELEASES}/{release['id']}/bundle").status_code == 404
    assert [one["case"] for one in reviewer.program.get(RELEASES).json] == [story.first.id]


# --- the rules for downloads --------------------------------------------------------------------
def test_a_release_for_reading_only_cannot_be_downloaded(reviewer):
    """The manager's switch stops the program as it stops the browser."""
    reviewer.story.manager.call("PUT", f"{reviewer.release}/downloads", json={"allowed": False})
    assert reviewer.try_downloads() == {(403, "download-not-allowed")}


def test_a_release_that_is_encrypted_to_her_key_leaves_only_in_packages(reviewer):
    """The token does not get round her key."""
    public = RecipientSecret.generate(Suite.X25519).public.to_text()
    key = reviewer.browser.post("/library/api/v1/recipient-keys", public=public)
    confirmed = {"fingerprint": key["key_id"].partition("-")[2]}
    reviewer.story.manager.call("PUT", f"{reviewer.release}/recipient-key", json=confirmed)
    for address in reviewer.list_downloads():
        assert reviewer.program.get(address).data.startswith(b"lockgate/package")


def test_a_hold_after_a_restore_closes_it(reviewer):
    """Storage's hold is enough, whatever intake says of the token."""
    story = reviewer.story
    (storage,) = [service for service in story.site.parts.services if service.name == "storage"]
    with storage.uow() as uow:
        now = story.site.clock.now()
        uow.add(RestoreHold("hold-1", HoldKind.PERSON, story.first.id, reviewer.id, now))
        uow.commit()
    assert reviewer.try_downloads() == {(403, "paused")}
    assert reviewer.program.get(RELEASES).json == []


def test_a_token_does_not_work_for_a_relative_on_the_case(reviewer, story):
    """An earlier release let one account have both roles."""
    with story.site.parts.people.uow_factory() as uow:
        [own] = uow.find(CaseMembership, person=reviewer.id)
        uow.add(replace(own, id="mem-relative", role="family", audience="FAMILY:Aunt", revision=0))
        uow.commit()
    assert reviewer.program.get(RELEASES).status_code == 401


def test_nothing_is_given_while_intake_cannot_be_asked(reviewer, monkeypatch):
    """Storage remembers no earlier answer."""

    def fail(*_asked):
        raise Unavailable("intake-unavailable", "The intake does not answer.")

    assert reviewer.program.get(RELEASES).status_code == 200
    monkeypatch.setattr(reviewer_tokens, "find_holder", fail)
    assert reviewer.try_downloads() == {(503, "intake-unavailable")}


def test_intake_tells_only_storage_whose_a_token_is(reviewer):
    """This is the question that storage asks where the services run apart."""
    parts = reviewer.story.site.parts
    ground = parts.ground
    intake = create_app(
        "intake",
        blueprints=[inner_api.blueprint(parts.people)],
        access=DirectoryAccess(parts.people.uow_factory),
        settings=ground.web(""),
        verify=ground.identity.verify,
        clock=ground.clock,
    ).test_client()

    def ask(service: str, secret: str):
        proof = service_token(
            service, "intake", ground.identity.private[service].sign, ground.clock
        )
        headers = {"Authorization": f"Bearer {proof}"}
        return intake.post(TOKEN_HOLDER, data={"secret": secret}, headers=headers)

    assert ask("storage", reviewer.token).json["holder"]["person"] == reviewer.id
    assert ask("storage", reviewer.token[:-1]).json == {"holder": None}
    assert ask("redaction", reviewer.token).status_code == 403


# --- how it ends --------------------------------------------------------------------------------
def _revoke_as(browser: Browser, reviewer: Reviewer) -> int:
    address = f"{TOKENS_PAGE}/{reviewer.record.id}/revoke"
    return browser.send("POST", address, page="/account", form={}).status_code


def _change_password(reviewer: Reviewer) -> None:
    form = {"present": PASSWORD, "password": "three other unrelated words"}
    reviewer.browser.call("POST", "/account/password", form=form)


def _reset_account(reviewer: Reviewer) -> None:
    desk = reviewer.story.site.parts.people
    with desk.uow_factory() as uow:
        ports = {"uow": uow, "key": desk.key, "clock": desk.clock, "vault": desk.vault}
        link = directory.invite(reviewer.id, by="command-line", **ports)
        directory.accept_invitation(link, desk.passwords.hash("another long password"), **ports)
        uow.commit()


def _deactivate_and_reactivate(reviewer: Reviewer) -> None:
    desk = reviewer.story.site.parts.people
    for active in (False, True):
        with desk.uow_factory() as uow:
            directory.set_active(
                reviewer.id, active=active, uow=uow, vault=desk.vault, clock=desk.clock, by="per-1"
            )
            uow.commit()


def _sign_out_as_administrator(reviewer: Reviewer) -> None:
    address = f"/people/{reviewer.id}/sessions/end"
    reviewer.story.people["administrator"].call("POST", address, page="/account", form={})


def _remove_and_add_again(reviewer: Reviewer) -> None:
    story = reviewer.story
    role = story.ids[f"role of {reviewer.browser.name}"]
    # No event is handled yet: the token must not depend on storage having heard.
    story.manager.renew_access()
    story.manager.open("DELETE", f"{story.first.api}/members/{role}")
    assert reviewer.program.get(f"{reviewer.release}/bundle").status_code == 401
    story.manager.post(f"{story.first.api}/members", person=reviewer.id, role="reviewer")


def _recall_and_restore(reviewer: Reviewer) -> None:
    story = reviewer.story
    story.manager.renew_access()
    story.manager.open("POST", f"{reviewer.release}/recall", json={"reason": "safety"})
    # No event is handled yet: the token must not depend on intake having heard.
    assert reviewer.program.get(f"{reviewer.release}/bundle").json["code"] == "release-closed"
    story.manager.post(f"{reviewer.release}/reopen", expires_at=story.instant(days=7))


def _pass_last_day_and_extend(reviewer: Reviewer) -> None:
    story, expiry = reviewer.story, f"{reviewer.release}/expiry"
    story.manager.call("PUT", expiry, json={"expires_at": story.instant(seconds=2)})
    story.site.clock.forward(3)
    assert reviewer.try_downloads() == {(403, "release-closed")}
    assert reviewer.program.get(RELEASES).json == []
    story.manager.open("PUT", expiry, json={"expires_at": story.instant(days=7)})
    # No event is handled yet, so intake has not ended the token.
    assert reviewer.program.get(f"{reviewer.release}/bundle").status_code == 403
    story.site.deliver_events()


_ENDINGS: list[tuple[str, Callable[[Reviewer], object]]] = [
    ("revoked", lambda reviewer: _revoke_as(reviewer.browser, reviewer)),
    ("revoked", lambda reviewer: _revoke_as(reviewer.story.manager, reviewer)),
    (
        "signed-out-everywhere",
        lambda reviewer: reviewer.browser.call(
            "POST", "/account/sessions/end", page="/account", form={}
        ),
    ),
    ("signed-out-everywhere", _sign_out_as_administrator),
    ("password-changed", _change_password),
    ("account-reset", _reset_account),
    ("account-deactivated", _deactivate_and_reactivate),
    ("role-removed", _remove_and_add_again),
    ("access-closed", _recall_and_restore),
    ("access-closed", _pass_last_day_and_extend),
]


@pytest.mark.parametrize(("reason", "end"), _ENDINGS, ids=[reason for reason, _ in _ENDINGS])
def test_it_ends_for_good_and_the_log_says_why(reviewer, reason, end):
    """It stays dead although her release is open afterwards."""
    assert reviewer.program.get(RELEASES).status_code == 200
    end(reviewer)
    assert reviewer.story.manager.call("GET", reviewer.release)["readable"]
    assert reviewer.try_downloads() == {(401, "reviewer-token-invalid")}
    assert [entry["reason"] for entry in reviewer.read_log("reviewer-token-ended")] == [reason]
    assert f"{reviewer.record.id}/revoke" not in reviewer.story.manager.read_page(TOKENS_PAGE)


def test_a_later_last_day_that_is_set_in_time_leaves_it_working(reviewer):
    """Her access never ended."""
    later = {"expires_at": reviewer.story.instant(days=60)}
    reviewer.story.manager.call("PUT", f"{reviewer.release}/expiry", json=later)
    assert reviewer.program.get(f"{reviewer.release}/bundle").status_code == 200


def test_its_last_day_is_shown_with_a_link_to_the_last_day_of_her_access(reviewer):
    """She and the manager each reach the earlier day, and her access page leads back."""
    story = reviewer.story
    sooner = story.instant(days=3)
    story.manager.call("PUT", f"{reviewer.release}/expiry", json={"expires_at": sooner})
    for browser in (reviewer.browser, story.manager):
        page = lxml.html.fromstring(browser.read_page(TOKENS_PAGE))
        row = f"//tr[.//form[contains(@action, '{reviewer.record.id}')]]"
        (until,) = page.xpath(f"{row}/td[@data-label='Until']")
        assert "or sooner" in until.text_content()
        (address,) = until.xpath(".//a/@href")
        assert uk_date(datetime.fromisoformat(sooner)) in browser.read_page(address)
    her_access = story.manager.read_page(reviewer.release.replace("/api/v1", ""))
    assert f'href="{TOKENS_PAGE}#others"' in her_access


def test_one_answer_explains_an_unknown_an_ended_and_a_misplaced_token(reviewer):
    """A stranger cannot tell which it was, and other credentials keep their answer."""
    site = reviewer.story.site
    misplaced = reviewer.program.get("/api/v1/requests")
    unknown = Program(site, "lgr_" + "a" * 43).get(RELEASES)
    cut_short = Program(site, reviewer.token[:-1]).get(RELEASES)
    _revoke_as(reviewer.browser, reviewer)
    ended = reviewer.program.get(RELEASES)
    assert misplaced.data == unknown.data == cut_short.data == ended.data
    assert "Tokens for downloading" in ended.json["detail"]
    assert "sign in" not in ended.json["title"]
    of_agency = Program(site, "lgt_" + "a" * 43).get("/api/v1/requests").json
    assert of_agency["code"] == "access-invalid"
    assert of_agency["detail"] == "Send a valid access token, or sign in."


def test_nobody_else_revokes_it(reviewer):
    """A colleague, a partner and another case's manager are told that there is no such token."""
    for name in ("reviewer", "partner", "manager-2"):
        assert _revoke_as(reviewer.story.people[name], reviewer) == 404
    assert reviewer.program.get(RELEASES).status_code == 200


def test_it_runs_out_on_its_own_last_day(reviewer, monkeypatch):
    """Time is moved for this test alone, so that the others' sessions last."""
    clock, last_moment = reviewer.story.site.clock, reviewer.record.expires_at
    assert (last_moment - reviewer.record.made_at).days == 28
    monkeypatch.setattr(clock, "now", lambda: last_moment)
    assert reviewer.program.get(RELEASES).status_code == 401


def test_a_restore_ends_it(reviewer):
    """The backup cannot know whether it was revoked later. The canary restores a real one."""
    desk = reviewer.story.site.parts.people
    with desk.uow_factory() as uow:
        end_tokens(uow, desk.clock.now())
        uow.commit()
    assert reviewer.program.get(RELEASES).status_code == 401
    assert "restored from a backup" in reviewer.browser.read_page(TOKENS_PAGE)
