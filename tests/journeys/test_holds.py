"""A recorded stop stops: holds on a relative's copies and on destruction, through all services."""

import re

import pytest

from tests.security.canary.site import open_site
from tests.security.canary.story import FATHER_A, Story

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]


@pytest.fixture
def story(tmp_path):
    """A case that the Panel was notified of, with a relative and the partners."""
    with open_site(tmp_path) as site:
        made = Story(site)
        made.open_first_case()
        yield made


def test_a_live_case_is_erased_only_when_both_people_have_answered_each_hold(story):
    """A mistyped year ends nothing. The partner is told that she is needed, once a day."""
    manager, partner = story.manager, story.people["partner"]
    api, page = f"/library{story.first.api}", f"/library/cases/{story.first.id}/retention"
    mistyped = {"event": "published", "ended_on": "2017-01-08"}
    assert manager.send("PUT", f"{api}/retention/end", json=mistyped).status_code == 422
    story.add_record("proceedings", status="ongoing", holds="nothing")

    def propose(reason, answered=()):
        body = {"reason": reason, "answered": list(answered)}
        return manager.send("POST", f"{api}/destruction", json=body)

    for reason in ("erasure-ordered", "opened-by-mistake"):
        assert propose(reason).json["code"] == "holds-unanswered"
    holds = [hold["id"] for hold in manager.call("GET", f"{api}/destruction/holds")]
    assert len(holds) == 2
    first = propose("erasure-ordered", holds).json["destruction"]["proposal"]
    manager.post(f"{api}/destruction/withdraw", proposal=first)
    assert page not in partner.get("/today").text
    proposal = propose("erasure-ordered", holds).json["destruction"]["proposal"]
    assert page in partner.get("/today").text
    assert page not in manager.get("/today").text
    story.site.run_timers()
    mails = [file.read_bytes() for file in story.site.folder.glob("mail/**/*") if file.is_file()]
    asked = [mail for mail in mails if b"A destruction needs a second person" in mail]
    addresses = [re.search(rb"^To: (.+)$", mail, re.MULTILINE)[1] for mail in asked]
    assert 0 < len(addresses) == len(set(addresses))

    assert "proceedings have not ended" in partner.get(page).text
    form = {"proposal": proposal, "reference": story.reference, "answered": holds[:1]}
    confirm = f"{api}/destruction/confirm"
    assert partner.send("POST", confirm, json=form).json["code"] == "holds-unanswered"
    assert partner.post(confirm, **form | {"answered": holds})["state"] == "destroyed"
    assert page not in partner.get("/today").text
    for address in ("/cases/{}/proceedings", "/redaction/cases/{}/chronology/files"):
        assert (
            "records of this case were destroyed"
            in manager.get(address.format(story.first.id)).text
        )
    assert story.reference not in story.first.officer.get("/redaction/").text


def test_a_relative_who_is_not_told_yet_gets_nothing_until_the_manager_says_so(story):
    """The second reader sees the hold, but not the reason that was typed."""
    story.ask_agencies()
    story.add_record("family-not-told", who=story.ids["father-a"], reason="The police asked")
    story.share_note(FATHER_A)
    father = story.people["father-a"]

    def read_library():
        father.renew_access()
        page = father.get("/library/")
        return (father.get(page.location) if page.location else page).text

    assert "from a school" not in read_library()
    board = story.first.approver.get(f"/redaction/cases/{story.first.id}/board").text
    assert "Father A is not to be told yet" in board
    assert "The police asked" not in board
    lifting = f"{story.first.api}/family-may-be-told"
    who = {"who": story.ids["father-a"]}
    assert story.people["partner"].send("POST", lifting, json=who).status_code in {403, 404}
    story.manager.post(lifting, **who)
    assert "from a school" in read_library()
