"""The Panel keeps a public pool of reviewers, and opens and runs national reviews."""

import re

import pytest

from services.intake.domain.text_checks import TextCheck
from shared.contracts.envelope import Event
from shared.contracts.marks import REGISTERED, Mark
from shared.domain.access.policy import Role
from tests.builders.intake.national import (
    DECIDED,
    MEMBER,
    PANEL,
    REVIEWER,
    TERMS,
    made,
    with_the_panel,
)
from tests.builders.intake.reviews import Review
from tests.builders.intake.room import CHILD, ICB, LA, MANAGER, START
from tests.builders.intake.site import Site


@pytest.fixture
def site(tmp_path):
    """Intake with somebody of the Panel and a reviewer."""
    made = Site(tmp_path)
    made.add_person(PANEL, (Role.PANEL.value,))
    made.add_person(REVIEWER, (Role.REVIEWER.value,))
    yield made
    made.close()


def test_the_public_list_holds_who_is_in_the_pool_today(site):
    """From the first day to the last, and not after a removal; each change is on the log."""
    panel, public = site.browser(PANEL, Role.PANEL), site.app.test_client()
    first = made(panel, "/reviewer-pool", **MEMBER)
    made(panel, "/reviewer-pool", **MEMBER | {"name": "Ends", "effective_until": "2026-11-30"})
    typed = {"effective_from-day": "1", "effective_from-month": "12", "effective_from-year": "2026"}
    assert (
        panel.send(
            "/reviewer-pool", {"name": "<b>Later", "expertise": "Health", **typed}
        ).status_code
        == 303
    )
    listed = public.get("/public/reviewers.json").json["reviewers"]
    assert [one["name"] for one in listed] == ["Ends", MEMBER["name"]]
    assert listed[1] == MEMBER | {"effective_until": None}
    site.clock.move(days=1)
    panel.send("/reviewer-pool/removal", {"reviewer": first["id"]}, of="/reviewer-pool")
    page = public.get("/public/reviewers").text
    assert re.findall(r"<h2[^>]*>(.*?)</h2>", page) == ["&lt;b&gt;Later"]
    kinds = [one.entry.kind for one in site.vault.entries if one.entry.kind.startswith("pool-")]
    assert kinds == ["pool-reviewer-added"] * 3 + ["pool-reviewer-removed"]
    assert (
        site.browser(MANAGER, Role.MANAGER).api("POST", "/reviewer-pool", json=MEMBER).status_code
        == 403
    )


def test_the_pool_refuses_contact_details_and_impossible_days(site):
    """And the page keeps what was typed."""
    panel = site.browser(PANEL, Role.PANEL)
    for wrong in (
        {"name": "Rhea rhea@example.org"},
        {"expertise": "Neglect. Ring 07700 900123"},
        {"expertise": "+44 (0)20 7946-0958"},
        {"effective_until": "2025-12-31"},
    ):
        refused = panel.api("POST", "/reviewer-pool", json=MEMBER | wrong)
        assert (refused.status_code, next(iter(wrong)) in refused.text) == (422, True), wrong
    assert panel.api("GET", "/reviewer-pool").json == []
    page = panel.send("/reviewer-pool", {"name": "Rhea Viewer"})
    assert (page.status_code, "Rhea Viewer" in page.text) == (422, True)


def test_a_national_review_opens_once_and_gives_the_panel_nothing_of_its_cases(site):
    """Only cases whose pack it has can be linked; their managers and partners are told."""
    panel, cases = site.browser(PANEL, Role.PANEL), [with_the_panel(site), with_the_panel(site)]
    for wrong in ({"cases": [site.open_case()]}, {"cases": cases, "theme": ""}):
        refused = panel.send("/national-reviews/new", DECIDED | wrong)
        assert (refused.status_code, "The gaps recur." in refused.text) == (422, True)
    form = DECIDED | {"cases": cases, "idempotency_key": "once"}
    (address,) = {panel.send("/national-reviews/new", form).location for _ in range(2)}
    (review,) = panel.api("GET", "/national-reviews").json
    assert (review["reference"], address) == ("NR-2026-0001", f"/cases/{review['id']}")
    assert [one.body for one in site.events("case.linked")] == [{"cases": cases}]
    assert review["id"] not in {event.case for event in site.events("exact-dates.chosen")}
    told = [one for one in site.events("case.notice") if one.body["notice"] == "national-review"]
    assert [one.case for one in told] == cases
    assert b"gaps recur" not in site.database()
    for case in cases:
        assert "NR-2026-0001" in site.browser(LA).get(f"/cases/{case}").text
        for path in ("", "/documents", "/national", "/people", "/rapid-review", "/national-terms"):
            assert panel.get(f"/cases/{case}{path}").status_code in {403, 404}
    assert site.browser(LA).get(address).status_code in {403, 404}


def test_each_cases_partners_agree_the_same_terms_and_no_name_reaches_the_panel(site):
    """A comment waits for its check. The Panel then appoints from its pool."""
    panel, cases = (
        site.browser(PANEL, Role.PANEL),
        [with_the_panel(site), with_the_panel(site, ICB)],
    )
    review = made(panel, "/national-reviews", cases=cases, **DECIDED)["id"]
    version = made(panel, f"/cases/{review}/terms-of-reference", **TERMS)["id"]
    partner = site.browser(LA)
    Review.clear_texts(site)
    assert TERMS["questions"] in partner.get(f"/cases/{cases[0]}/national").text

    def comment(words: str, *marks: str) -> str:
        """What the Panel reads of a request for a change, once its own case found nothing."""
        record = made(
            partner,
            f"/cases/{cases[0]}/national-terms",
            version=version,
            answer="change",
            comment=words,
        )
        pages = [f"/cases/{review}/{one}" for one in ("national", "terms", "terms-agreed")]
        assert not [one for one in pages if words in panel.get(one).text]
        for case, found in ((cases[0], ()), (review, marks)):
            (check,) = site.find(TextCheck, record=record["id"], case=case)
            body = {
                "message": check.id,
                "object": check.text_object,
                "register_version": 0,
                "marks": found,
            }
            event = Event("evt", "answer.checked", 1, "redaction", START, case, check.id, 1, body)
            with site.unit() as uow:
                site.service.consumers[event.type](event, uow)
        return "".join(panel.get(one).text for one in pages)

    assert CHILD not in comment(f"Ask about {CHILD}", str(Mark("answer", 10, 27, REGISTERED)))
    assert "Ask about fathers" in comment("Ask about fathers")
    made(panel, f"/cases/{review}/terms-agreed", version=version, answer="agree")
    for case, who, agreed in zip(cases, (LA, ICB), (False, True), strict=True):
        made(site.browser(who), f"/cases/{case}/national-terms", version=version, answer="agree")
        assert panel.api("GET", f"/cases/{review}/national").json[0]["agreed"] is agreed
    made(panel, "/reviewer-pool", **MEMBER)
    made(
        panel,
        f"/cases/{review}/reviewer-appointed",
        person=REVIEWER,
        independent="yes",
        conflicts="none",
    )


def test_every_page_of_a_national_review_opens_for_the_panel(site):
    """Its case page and task list offer no step of a rapid review, and no link that is refused."""
    panel = site.browser(PANEL, Role.PANEL)
    review = made(panel, "/national-reviews", cases=[with_the_panel(site)], **DECIDED)["id"]
    text = "".join(panel.get(f"/cases/{review}{one}").text for one in ("", "/review"))
    links = set(re.findall(r'href="(/(?:cases|national|reviewer)[^"#]*)', text))
    assert {f"/cases/{review}/{one}" for one in ("people", "terms", "national")} <= links
    assert not [one for one in links if panel.get(one).status_code >= 400]
    assert f"/cases/{review}/rapid-review" not in links
