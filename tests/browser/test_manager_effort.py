"""A partnership's second case, from referral to pack; ``benchmarks.clicks`` reports the counts.

Every page from Today on is a load, and she reloads once after each wait for others. Every press of
a link, button, radio or checkbox is a click. Signing in, typing, moving between boxes and copying
into the government's own form are not counted. Everybody else uses the API or plain forms.
"""

import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import permutations
from pathlib import Path

import lxml.html
import pytest
import requests

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import AGENCIES, sign_ins
from services.commands.demo.stories.story import DECISION, SEATS, Story
from shared.domain.calendar import LONDON
from tests.browser.counted_visitor import CountedVisitor, split_date
from tests.browser.visitor import arrive
from tests.builders.browser.emailed_links import emailed_link
from tests.builders.notification.mailbox import pages
from tests.installations import Lockgate, fresh_settings
from tests.simulators.notify import NotifySimulator

pytestmark = [pytest.mark.server, pytest.mark.slow, pytest.mark.long]

CHILD, MOTHER, HOME = "Tilly Doyle", "Erin Ashworth", "9 Quarry Rise, HX1 5ZZ"
BORN, BORN_IN_WORDS = datetime(2024, 5, 6, tzinfo=LONDON), "6 May 2024"
ETHNICITY = "White British"
NOTIFIER = {"post": "Head of safeguarding", "authority": "Wharfe Council", "phone": "01632 960555"}
REFERRAL = {
    "child_name": CHILD,
    "child_address": HOME,
    "parents": f"Mother: {MOTHER}, 3/4/1995",
    "siblings": "Brother: Kofi Mensah, 2/9/2015",
    "what": "Brought to hospital with a fractured skull.",
    "why": "The account does not explain it.",
    "safety": "Her brother stays with an aunt.",
    "agencies": "The school, the nursery and the surgery.",
    "agreed_by": "The named nurse",
    "contact": "Ward 4, 0113 496 0123",
}
CARRIED = [CHILD, HOME, *map(REFERRAL.get, ("parents", "siblings", "what", "safety", "agencies"))]
BY_ACCOUNT = AGENCIES[:3]
BY_LINK = {
    "Little Acorns": {"email": "nursery@example.org", "mobile": "07700 900123"},
    "Lane Surgery": {"email": "surgery@example.org", "mobile": "07700 900124"},
}
RETURNS = {"police": f"Officers saw {CHILD} twice.", "hospital": f"{MOTHER} missed a clinic."}
SECTIONS = {
    "Key practice episodes": "Two visits were not followed up.",
    "voice and daily life": "She was often tired and hungry.",
    "Equality and diversity": "The family had little money.",
    "What worked well": "The ward acted at once.",
    "Learning and actions": "Missed appointments must be discussed.",
    "Parallel processes": "A criminal investigation has begun.",
    "Involving the family": "They know of this review.",
    "Independent scrutiny": "The scrutineer agrees with the findings.",
}


@pytest.fixture
def notify() -> Iterator[NotifySimulator]:
    """Where the codes for links are texted."""
    with NotifySimulator() as simulator:
        yield simulator


@pytest.fixture
def running(tmp_path: Path, notify, without_ocr) -> Iterator[Lockgate]:
    """An installation that sends texts."""
    (tmp_path / "notify.key").write_text(notify.api_key)
    extra = {
        "LOCKGATE_NOTIFY_URL": notify.url,
        "LOCKGATE_NOTIFY_TEMPLATE": notify.template,
        "LOCKGATE_NOTIFY_KEY_FILE": str(tmp_path / "notify.key"),
        "LOCKGATE_PARTNERSHIP_NAME": "Wharfe Safeguarding Children Partnership",
    }
    started = Lockgate(fresh_settings(tmp_path / "data"), extra)
    yield started
    started.stop()


@pytest.mark.parametrize("keyboard", [False, True], ids=["mouse", "keyboard"])
def test_a_second_case_goes_from_the_referral_to_the_pack(
    running, notify, browser, keyboard, record_property
):
    """The notification and the review have no gap, and no fact is typed twice."""
    settings, story = running.settings, _set_up_partnership(running)
    referred = _refer(story)
    visitor = arrive(browser, settings.base_url, "manager", sign_ins(settings), [])
    visitor.step = 1
    manager = CountedVisitor(visitor.sign_in(), keyboard)

    _take_on(manager, story)
    _decide_threshold(manager, story)
    _notify_panel(manager)
    _ask_agencies(manager)
    _record_safety(manager)
    _answer_requests(story, settings.data_dir, notify)
    _write_review(manager, story)
    _write_decision(manager, story)
    _check_pack(manager, story)

    loads, clicks = manager.list_events("loads"), manager.list_events("clicks")
    record_property("effort", f"{len(clicks)} presses, {len(loads)} page loads")
    assert loads
    assert clicks
    assert len(manager.list_events("pointers")) == (0 if keyboard else len(clicks))
    typed = [one.lower().rstrip(".") for one in (*NOTIFIER.values(), *referred, *manager.typed)]
    assert [one for one, other in permutations(typed, 2) if one in other] == []
    assert visitor.faults == []


def _assert_says(text: str, *facts: str) -> None:
    assert [one for one in facts if one not in text] == [], text


def _wait_for_page(story: Story, path: str, words: str) -> str:
    """Let the workers finish, as they would while the manager is away. It changes nothing."""
    player = story.players["manager"]
    address = player.base + path.format(story.case)
    wait_for(words, lambda: words in player.browser().get(address).text)
    return player.browser().get(address).text


def _set_up_partnership(running: Lockgate) -> Story:
    """A first case, whose team becomes the standing one, and five usual agencies."""
    story = Story(running.players(), lambda _: None, audiences=("PANEL",))
    story.open_case()
    story.invite()
    manager, case = story.players["manager"], f"/cases/{story.case}"
    manager.submit("/team", f"{case}/team/adopt")
    manager.submit("/team", f"{case}/notifier", name="Partnership business manager", **NOTIFIER)
    for name in BY_LINK:
        manager.submit("/agencies", "/agencies", name=name, kind="other")
    ids = {one["name"]: one["id"] for one in manager.api("GET", "/api/v1/agencies")}
    kinds = {one.name: one.kind for one in BY_ACCOUNT} | dict.fromkeys(BY_LINK, "other")
    for name, kind in kinds.items():
        manager.submit("/agencies", f"/agencies/{ids[name]}", name=name, kind=kind, use="usual")
    for name, contact in BY_LINK.items():
        manager.submit("/agencies", f"/agencies/{ids[name]}/contacts", contact="Office", **contact)
    return story


def _refer(story: Story) -> list[str]:
    """The hospital refers; returns all that it typed."""
    now = datetime.now(LONDON)
    dates = (
        split_date("child_born_on", BORN),
        split_date("happened_on", now - timedelta(days=2)),
        split_date("aware_at", now - timedelta(days=1), time=True),
    )
    form = REFERRAL | {name: text for one in dates for name, text in one.items()}
    story.players["hospital-officer"].submit(
        "/refer", "/refer", idempotency_key="second-case", **form
    )
    return [*REFERRAL.values(), *("/".join(one.values()) for one in dates)]


def _take_on(manager: CountedVisitor, story: Story) -> None:
    manager.press("Read the referral")
    manager.press("Assign to me")
    story.case = manager.page.url.rpartition("/")[2]
    register = _wait_for_page(story, "/redaction/cases/{}/register", CHILD)
    _assert_says(register, MOTHER, "Kofi Mensah", HOME, BORN_IN_WORDS)


def _decide_threshold(manager: CountedVisitor, story: Story) -> None:
    manager.press("first decide on the threshold")
    manager.fill(known="Please read the referral and answer by noon.")
    manager.press("Ask the partners")
    for key in SEATS:
        view = {"view": "met", "reasons": "It looks inflicted."}
        story.players[key].api("POST", f"/api/v1/cases/{story.case}/partner-view", json=view)
    manager.reload()
    assert manager.main.get_by_text("It looks inflicted.").count() == len(SEATS)
    manager.fill(
        abuse_or_neglect="Physical abuse is suspected.",
        death_or_harm="Lasting harm is likely.",
        reasons="Both limbs are met.",
    )
    manager.choose({"met": "yes"})
    manager.press("Record the decision")


def _notify_panel(manager: CountedVisitor) -> None:
    manager.choose({"notification-kind_kind": "serious-harm", "incident_place": "family-home"})
    manager.fill(incident_address="North Halifax")
    manager.choose({"incident_media": "no", "child_part": "harmed", "child_sex": "female"})
    manager.fill(child_ethnicity=ETHNICITY)
    manager.choose({"child_disability": "no"})
    manager.fill(child_legal_status="At home with no order")
    manager.choose({"child_plan": "never"})
    manager.press("Save")
    shown = manager.main.inner_text()
    _assert_says(shown, "No answers are missing", BORN_IN_WORDS, *CARRIED, *NOTIFIER.values())
    manager.fill(reference="SIN-4471")
    manager.fill_date("happened", datetime.now(LONDON), time=True)
    manager.press("Record that it was sent")


def _ask_agencies(manager: CountedVisitor) -> None:
    manager.press("Ask agencies for their records")
    manager.tick("Mother")
    manager.press("Send the requests")
    manager.visitor.reads("5 agencies were asked")


def _record_safety(manager: CountedVisitor) -> None:
    manager.press("Record what is done for immediate safety")
    manager.fill(owner="Team manager")
    manager.fill_date("due", datetime.now(LONDON) + timedelta(days=1))
    manager.choose({"done": "yes"})
    manager.press("Save and go to the case")
    manager.visitor.reads("Waiting for 5 returns")


def _submit(web: requests.Session, address: str, **typed: str) -> requests.Response:
    """Open a page and send its form."""
    token = lxml.html.fromstring(web.get(address).text).xpath("//*[@name='csrf_token']/@value")[0]
    origin = {"Origin": re.match(r"\w+://[^/]+", address)[0]}
    answer = web.post(address, typed | {"csrf_token": token}, headers=origin)
    answer.raise_for_status()
    return answer


def _answer_requests(story: Story, data: Path, notify: NotifySimulator) -> None:
    """Each agency reads whom to search for. Two send a file, and three hold nothing."""
    asked = story.players["manager"].api("GET", f"/api/v1/cases/{story.case}/requests")
    ids, opened = {one["agency"]: one["id"] for one in asked}, {}
    for key in (one.key for one in BY_ACCOUNT):
        officer, story.requests[key] = story.players[f"{key}-officer"], ids[story.agencies[key]]
        opened[key] = officer.browser(), f"{officer.base}/requests/{story.requests[key]}"
    for name, contact in BY_LINK.items():
        web, link = requests.Session(), emailed_link(contact["email"], data)
        _submit(web, link)
        opened[name] = web, _submit(web, f"{link}/code", code=notify.texts[-1].code).url
    for key, (web, address) in opened.items():
        _assert_says(web.get(address).text, CHILD, BORN_IN_WORDS, MOTHER, NOTIFIER["phone"])
        if key in RETURNS:
            story.documents.append(story._send(key, "records.txt", RETURNS[key].encode()))
            path = f"/requests/{story.requests[key]}"
            story.players[f"{key}-officer"].submit(path, f"{path}/complete")
        else:
            _submit(web, f"{address}/nil-return", systems="All our files", confirmed="yes")
    story.decide_redactions()
    story.approve()
    _wait_for_page(story, "/cases/{}", "/rapid-review/sections")


def _write_review(manager: CountedVisitor, story: Story) -> None:
    manager.reload()
    manager.press("Write the rapid review")
    # What was typed earlier is folded away beside each box.
    _assert_says(manager.main.text_content(), *CARRIED, f"{BORN:%d/%m/%Y}", ETHNICITY)
    for heading, text in SECTIONS.items():
        manager.write(heading, text)
    manager.press("Send for redaction")
    officer, path = story.players["redaction-officer"], story._redaction("documents")
    sent = wait_for(
        "the review", lambda: {one["id"] for one in officer.api("GET", path)} - {*story.documents}
    )
    review = replace(story, documents=list(sent))
    review.decide_redactions()
    review.approve()
    _wait_for_page(story, "/cases/{}", "/decision/edit")


def _write_decision(manager: CountedVisitor, story: Story) -> None:
    manager.reload()
    manager.press("Write the decision")
    for choice, reason in (("outcome", "rationale"), ("national_view", "national_reason")):
        manager.choose({choice: DECISION[choice]})
        manager.fill(**{reason: DECISION[reason]})
    for one in DECISION["answers"]:
        manager.choose({f"{one['criterion']}-met": "yes" if one["met"] else "no"})
        manager.fill(**{f"{one['criterion']}-reason": one["reason"]})
    for agency in (one for one in BY_ACCOUNT if one.key in RETURNS):
        manager.tick(agency.name)
    manager.press("Send for checking")
    _wait_for_page(story, "/deliveries/cases/{}/pack", "Download the draft pack")


def _check_pack(manager: CountedVisitor, story: Story) -> None:
    """She reads the gaps and the draft, the partners sign, and she sees that it has left."""
    manager.reload()
    shown = manager.main.inner_text()
    _assert_says(
        shown, "Every section is written", "Every agency has answered", "No actions are outstanding"
    )
    manager.press("Preview the pack")
    with manager.page.expect_download() as waiting:
        manager.activate("Cover, rapid review and decision")
    words = " ".join(pages(Path(waiting.value.path()).read_bytes()))
    _assert_says(words, "Child A was seriously harmed", REFERRAL["safety"], *SECTIONS.values())
    assert REFERRAL["what"] not in words, "A typed answer is shown to her, and never pasted in."
    assert not re.search("Tilly|Doyle|Erin|Ashworth|Kofi|Quarry", words)
    decision = story.players["manager"].api("GET", f"/api/v1/cases/{story.case}/decision")
    story.decision = decision["id"]
    story.sign_decision()
    story.wait_for_receipt()
    manager.reload()
    manager.visitor.reads("Download the whole pack")
