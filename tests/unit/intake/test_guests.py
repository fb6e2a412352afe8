"""Guests: a link and a one-time code lead to one bundle or one request, and nowhere else."""

import json
import re
from functools import partial
from html import unescape

import pytest
from structlog.testing import capture_logs

from services.intake import bootstrap
from services.intake.domain.documents.uploads import Upload
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.handlers.answering import officers_for
from services.intake.people.guest import MOST_WRONG, Guest, clean_mobile
from services.intake.people.handlers import directory
from services.intake.people.hashing import DirectoryKey
from services.intake.people.records import CaseMembership, Person
from shared.adapters.texts_notify import NotifyTexter
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict, Invalid
from tests.build_once import SANDBOX
from tests.builders.intake.guests import MOTHER, Phone, Scene, find_link
from tests.builders.intake.room import MANAGER
from tests.builders.intake.site import Site
from tests.builders.protected_files import PASSWORD, make_pdf
from tests.simulators.notify import NotifySimulator

MOBILE = "07700 900123"
REFUSAL = "That code did not work"


def other_than(code: str) -> str:
    """A wrong code."""
    return f"{(int(code.replace(' ', '')) + 1) % 10**6:06d}"


@pytest.fixture
def scene(tmp_path, monkeypatch):
    """Intake with Notify's client pointed at the simulator."""
    with NotifySimulator() as notify:
        texter = NotifyTexter(notify.url, notify.template, notify.api_key)
        monkeypatch.setattr(bootstrap, "build", partial(bootstrap.build, texter=texter))
        site = Site(tmp_path)
        yield Scene(site, notify)
        site.close()


def test_a_relative_comes_in_with_a_link_and_a_texted_code_and_again_days_later(scene):
    """No password and no app; every step is on the log, and no secret is anywhere in the clear."""
    with capture_logs() as lines:
        phone = scene.invite(mobile=MOBILE)
        for _ in range(2):
            assert "ends in <strong>123" in phone.get().text
            assert phone.send(phone.link).location.endswith("/code?by=text")
            assert phone.enter(scene.notify.texts[-1].code).location == "/"
            assert phone.client.get("/").location == "/library/"
            scene.site.clock.move(days=3)
            assert "open the link that you were sent" in phone.get("/").text
    assert [text.number for text in scene.notify.texts] == ["+447700900123"] * 2
    steps = [one.entry.kind for one in scene.site.vault.entries if "guest" in one.entry.kind]
    visit = ["guest-link-opened", "guest-code-made", "guest-entered"]
    assert steps == ["guest-link-made", *visit, *visit]
    assert any(line.get("route") == "/link/<secret>" for line in lines)
    clear = f"{lines} {scene.site.events()} {scene.guest()} {scene.site.vault.everything_stored()}"
    for secret in (phone.link.rpartition("/")[2], "7700900123", "Dawn"):
        assert secret not in clear


def test_opening_the_link_uses_nothing_up(scene):
    """As a mail scanner does, with every link on the page."""
    phone = scene.invite(mobile=MOBILE)
    code, before = scene.read_out(), scene.guest()
    scanner = Phone(scene.site, phone.link)
    for path in (phone.link, f"{phone.link}/code", "/session/leave") * 3:
        assert scanner.client.get(path).status_code in {200, 303}
        scanner.client.head(path)
    assert (scene.guest(), scene.notify.texts) == (before, [])
    assert len(scene.site.vault.logged("guest-link-opened")) == 1
    assert phone.enter(code).status_code == 303


@pytest.mark.parametrize("how", ["wrong", "reused", "expired", "guessed", "replaced", "another's"])
def test_codes_are_refused_alike(scene, how):
    """The same status and words, no session, and an entry on the log."""
    phone, code = scene.invite(), scene.read_out()
    if how == "wrong":
        code = other_than(code)
    elif how == "reused":
        assert Phone(scene.site, phone.link).enter(code).status_code == 303
    elif how == "expired":
        scene.site.clock.move(minutes=15)
    elif how == "guessed":
        for _ in range(5):
            phone.enter(other_than(code))
    elif how == "replaced":
        while scene.read_out() == code:
            pass
    else:
        phone = scene.invite(name="Her advocate")
    answer = phone.enter(code)
    assert (answer.status_code, REFUSAL in answer.text, phone.is_in) == (403, True, False)
    assert len(scene.site.vault.logged("guest-code-refused")) == (6 if how == "guessed" else 1)


def test_attempts_are_limited_for_a_link_whatever_address_they_come_from(scene):
    """The right code waits too, and works afterwards."""
    phone = scene.invite()
    for number in range(10):
        assert Phone(scene.site, phone.link, f"192.0.2.{number}").enter("1").status_code == 403
    code = scene.read_out()
    assert phone.enter(code).status_code == 429
    scene.site.clock.move(minutes=6)
    assert phone.enter(code).status_code == 303


def test_texts_are_limited_to_three_in_a_quarter_of_an_hour_and_ten_a_day(scene):
    """Nobody's phone is flooded."""
    phone = scene.invite(mobile=MOBILE)
    sent = []
    for _ in range(5):
        sent.append([phone.send(phone.link).status_code for _ in range(4)].count(303))
        scene.site.clock.move(minutes=16)
    assert (sent, len(scene.notify.texts)) == ([3, 3, 3, 1, 0], 10)


def test_guessing_over_many_codes_ends_the_texts_until_a_manager_has_rung(scene):
    """Whoever has only the link gets a bounded number of guesses, however long they try."""
    phone = scene.invite(mobile=MOBILE)
    for _ in range(MOST_WRONG // 5):
        phone.send(phone.link)
        for _ in range(5):
            phone.enter(other_than(scene.notify.texts[-1].code))
        scene.site.clock.move(days=1)
    assert phone.send(phone.link).location.endswith("by=call")
    assert "too many wrong codes" in scene.manager.get(scene.page).text
    scene.read_out()
    assert phone.send(phone.link).location.endswith("by=text")


@pytest.mark.parametrize("fault", [0, 400, 429, 500])
def test_without_a_text_the_manager_is_asked_to_ring(scene, fault):
    """For want of a number, or because Notify fails."""
    scene.notify.fault = fault
    phone = scene.invite(mobile=MOBILE if fault else "")
    page = phone.get(phone.send(phone.link).location).text
    assert "to ring you with a code" in page
    assert ("could not send a text" in page) == bool(fault)
    assert scene.notices() == ["guest-waits"]
    assert "Needs a code" in scene.manager.get(scene.people).text
    assert phone.enter(scene.read_out()).status_code == 303
    assert "Needs a code" not in scene.manager.get(scene.people).text


@pytest.mark.parametrize("how", ["stopped", "role taken away", "renewed", "too old"])
def test_a_link_ends_at_once_with_its_session_and_its_code(scene, how):
    """It then looks like one that never was."""
    phone = scene.let_in()
    late = Phone(scene.site, phone.link)
    token = re.search(r'name="csrf_token" value="([^"]+)"', late.get().text)[1]
    if how == "too old":
        scene.site.clock.move(days=180, minutes=-1)
        phone.enter(scene.read_out())
    code = scene.read_out()
    assert phone.is_in
    if how == "stopped":
        scene.press("revoke")
    elif how == "role taken away":
        scene.manager.api("DELETE", f"/cases/{scene.case}/members/{scene.guest().membership}")
    elif how == "renewed":
        fresh = Phone(scene.site, find_link(scene.press("renew").text))
        assert fresh.enter(code).status_code == 403
        assert fresh.enter(scene.read_out()).status_code == 303
    else:
        scene.site.clock.move(minutes=1)
    assert phone.get("/").request.path == "/link"
    sent = {"code": code, "csrf_token": token}
    same_site = {"Sec-Fetch-Site": "same-origin"}
    assert late.client.post(f"{late.link}/code", data=sent, headers=same_site).status_code == 404
    assert phone.get().text == phone.get("/link/never-made").text


def test_a_relative_can_leave_quickly_from_the_first_page_and_sees_no_useless_navigation(scene):
    """Before the code the pages name nobody; after it there is only signing out."""
    phone = scene.invite()
    for path in (phone.link, f"{phone.link}/code", "/link", "/link/never-made"):
        page = phone.get(path).text
        assert "Leave this page quickly" in page
        assert not re.search("Dawn|Mother|/sign-in|service-navigation", page)
    phone.enter(scene.read_out())
    page = phone.get("/sign-out").text
    places = ["/library/", "/taking-part", "/messages", "/sign-out"]
    assert re.findall(r'service-navigation__link" href="([^"]+)"', page) == places
    assert phone.send("/session/end", of="/sign-out").location == "/link"
    phone.enter(scene.read_out())
    assert phone.client.get("/session/leave").location.startswith("https://")
    assert not phone.is_in


def test_an_officer_answers_one_request_and_reaches_no_other_of_the_agency(scene):
    """Not even an earlier one on the same case, whose document they cannot replace."""
    site = scene.site
    [earlier] = site.ask(scene.case)
    upload = site.send(earlier, b"records")
    site.check(upload)
    site.officer().send(f"/requests/{earlier}/complete", {}, of=f"/requests/{earlier}")
    with site.units() as uow:
        document = uow.get(Upload, upload).document
    [own], [elsewhere] = site.ask(scene.case), site.ask(site.open_case())
    phone = scene.let_in(f"/requests/{own}/link")
    landed = phone.get("/")
    assert (landed.status_code, landed.request.path) == (200, f"/requests/{own}")
    links = {unescape(one) for one in re.findall(r'<a [^>]*href="(/[^"#]*)', landed.text)}
    assert {one: phone.get(one).status_code for one in links} == dict.fromkeys(links, 200)
    for path in (
        *(f"/requests/{one}" for one in (earlier, elsewhere, f"{own}/link")),
        f"/documents/{document}/receipt",
        f"/api/v1/uploads/{upload}",
        *("/requests", "/api/v1/requests", "/api-tokens", "/account", "/refer", "/api/v1/me"),
    ):
        assert phone.get(path).status_code in {403, 404}, path
    start = partial(phone.api, "POST", f"/requests/{own}/uploads")
    file = {"name": "notes.pdf", "size": 5}
    replacing = start(json={**file, "replaces": document}, headers={"Idempotency-Key": "key-00001"})
    assert replacing.json["code"] == "replaces-unknown"
    assert start(json=file, headers={"Idempotency-Key": "key-00002"}).status_code == 201


def test_an_officer_enters_the_password_of_their_own_request_alone(scene):
    """A link is enough to finish sending a protected file."""
    site = scene.site
    site.sandbox.run = SANDBOX.run
    [own], [other] = site.ask(scene.case), site.ask(site.open_case())
    phone = scene.let_in(f"/requests/{own}/link")
    upload, elsewhere = site.send(own, make_pdf()), site.send(other, make_pdf())
    site.work()
    assert phone.get(f"/uploads/{elsewhere}/password").status_code == 404
    phone.send(f"/uploads/{upload}/password", file_password=PASSWORD)
    site.work()
    assert site.get(Upload, upload).state == "accepted"


def test_an_officer_is_told_of_their_request_alone_and_the_agency_of_them(scene):
    """They are none of the agency's records officers."""
    site = scene.site
    [own], [other] = site.ask(scene.case), site.ask(site.open_case())
    scene.invite(f"/requests/{own}/link")
    guest = scene.guest().id

    def told(request: str) -> bool:
        with site.units() as uow:
            return guest in officers_for(uow.get(AgencyRequest, request), uow, site.desk)

    assert (told(own), told(other)) == (True, False)
    assert {"guest-request", "agency-guest-added"} <= set(scene.notices())
    assert "Dawn Doyle" in site.officer().get("/account/changes").text
    scene.press("revoke")
    assert not told(own)


def test_a_guest_never_becomes_an_account(scene):
    """No second role, no password, no other address, and no place in the administrator's list."""
    scene.invite()
    site, guest, key = scene.site, scene.guest().id, DirectoryKey(b"k" * 32)
    with site.units() as uow:
        ports = {"uow": uow, "vault": site.vault, "clock": site.clock, "by": MANAGER}
        for attempt in (
            partial(directory.grant, scene.case, guest, "reviewer"),
            partial(directory.change_roles, guest, ["auditor"], ""),
            partial(directory.change_contact, guest, "X", "x@example.org", key=key),
            partial(directory.invite, guest, key=key),
            partial(directory.set_active, guest, active=True),
        ):
            with pytest.raises(Conflict, match="person-guest"):
                attempt(**ports)
    listed = site.browser(MANAGER, Role.ADMINISTRATOR).api("GET", "/people").json
    assert guest not in json.dumps(listed)


@pytest.mark.parametrize(
    "wrong", [{"label": "Mum"}, {"name": ""}, {"email": "dawn"}, {"mobile": "0113 496 0000"}]
)
def test_bad_input_about_a_relative_is_shown_and_kept(scene, wrong):
    """A label is one of the register's."""
    answer = scene.manager.send(f"{scene.people}/family", {**MOTHER, "name": "D", **wrong})
    assert answer.status_code == 422
    assert f'href="#{next(iter(wrong))}"' in answer.text
    assert 'value="dawn' in answer.text
    assert re.findall(r'<option value="([^"]+)"', answer.text) == ["Child A", "Mother"]
    with scene.site.units() as uow:
        assert not uow.count(Guest) + uow.count(CaseMembership, role="family")


def test_a_form_sent_twice_makes_one_link(scene):
    """After it was stopped, the person can be invited again."""
    scene.invite()
    assert scene.manager.send(f"{scene.people}/family", MOTHER).status_code == 422
    scene.press("revoke")
    assert scene.let_in().is_in


@pytest.mark.parametrize("pasted", ["447700900123", "\u202a+44\u00a07700\u2011900123\u202c"])
def test_a_pasted_number_gets_its_text(scene, pasted):
    """From a spreadsheet, which drops the plus, or a telephone's address book."""
    phone = scene.invite(mobile=pasted)
    phone.send(phone.link)
    assert [text.number for text in scene.notify.texts] == ["+447700900123"]


def test_a_guest_whose_texts_never_come_asks_to_be_rung(scene):
    """Also when the texts are used up, but not without limit; a late text still works."""
    phone = scene.invite(mobile=MOBILE)
    for _ in range(3):
        page = phone.get(phone.send(phone.link).location).text
    assert "Ask them to ring me" in page
    ring = re.search(r'action="(/link/[^"]+)"', page)[1]
    page = phone.get(phone.send(ring).location).text
    assert "to ring you with a code" in page
    assert "could not send" not in page
    assert phone.send(ring).status_code == 429
    assert (scene.notices(), len(scene.notify.texts)) == (["guest-waits"], 3)
    assert "Texts may not be reaching them" in scene.manager.get(scene.page).text
    assert phone.enter(scene.notify.texts[-1].code).status_code == 303


def test_mobile_numbers_are_taken_as_people_write_them():
    """At home and abroad."""
    for typed in ("07700 900123", "+44 (0)7700-900123", "0044 7700900123"):
        assert clean_mobile(typed) == "+447700900123"
    assert clean_mobile("+353 85 012 3456") == "+353850123456"
    with pytest.raises(Invalid):
        clean_mobile("+44 113 496 0000")


def test_programs_make_and_stop_links(scene):
    """The API does what the pages do."""
    made = scene.manager.api("POST", f"/cases/{scene.case}/guests", json=MOTHER).json
    phone, guest = Phone(scene.site, made["link"]), f"/cases/{scene.case}/guests/{made['guest']}"
    phone.enter(scene.manager.api("POST", f"{guest}/code").json["code"])
    assert phone.is_in
    assert [scene.manager.api("DELETE", guest).status_code for _ in range(2)] == [204, 204]
    assert not phone.is_in
    assert scene.manager.api("POST", f"{guest}/code").status_code == 409


def test_an_invited_manager_finds_her_case_and_no_other(scene):
    """She holds no role everywhere, and every entry of her navigation here opens."""
    site, elsewhere = scene.site, scene.site.open_case()
    sent = {"email": "n@example.org", "name": "Nadia", "role": "partnership-manager"}
    made = scene.manager.api("POST", f"/cases/{scene.case}/invitations", json=sent).json
    nadia = site.browser(made["person"])
    page = nadia.get(nadia.get("/").location).text
    assert scene.case in page
    assert elsewhere not in page
    assert 'href="/agencies"' not in page
    assert nadia.get(scene.people).status_code == 200
    assert site.officer().get("/cases").status_code == 403


def test_the_signatories_page_lists_only_people_of_her_own_cases(scene):
    """No relative, and nobody else in the directory."""
    scene.invite()
    page = scene.manager.get(f"/cases/{scene.case}/people").text
    page = page.partition('id="partners"')[2]
    with scene.site.units() as uow:
        assert {one.id for one in uow.find(Person) if one.id in page} == {MANAGER}
