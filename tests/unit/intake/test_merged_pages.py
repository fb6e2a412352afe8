"""People, Publication and Correspondence: who sees which part, and what old addresses do."""

import threading
from contextlib import closing
from functools import partial

import lxml.html
import pytest
from werkzeug.serving import make_server

from services.intake import bootstrap
from services.intake.review.handlers.correspondence.shown_mailings import read_mailings
from shared.adapters.between_services import questions as questions_http
from shared.adapters.between_services.client import ServiceClient
from shared.contracts.inner_wire import MAILINGS
from shared.domain.access.policy import Role
from shared.ports.panel import Mailboxes
from shared.web.access.tokens import service_token
from tests.builders.intake.brought_in import FINISHED, bring_in
from tests.builders.intake.publications import BY_EMAIL, Publishing
from tests.builders.intake.room import LA, MANAGER
from tests.builders.notification.notices import Posting
from tests.builders.notification.room import MailBox
from tests.builders.notification.site import HERE

CASE_ROLES = {
    Role.MANAGER,
    Role.SIGNATORY,
    Role.REVIEWER,
    Role.REDACTION_OFFICER,
    Role.REDACTION_APPROVER,
    Role.FAMILY,
}
NOTICE_WORDS = "Here is your copy of what we plan to publish"


@pytest.fixture
def review(tmp_path, monkeypatch):
    """A commissioned review, in an intake that also answers other services."""
    monkeypatch.setattr(bootstrap, "build", partial(bootstrap.build, serve_inner=True))
    made = Publishing(tmp_path)
    made.on(2027, 3, 25)
    return made


def add_one_of_each_role(review) -> dict[Role, str]:
    """Return a person for each role. Those with a role of a case have it on this case."""
    people = {Role.MANAGER: MANAGER, Role.SIGNATORY: LA}
    for role in set(Role) - set(people):
        person = people[role] = f"per-a-{role.value}"
        review.add_person(person)
        if role in CASE_ROLES:
            audience = "FAMILY:Mother" if role is Role.FAMILY else ""
            with review.unit() as uow:
                review.desk.staff.grant(review.case, person, role, audience, by=MANAGER, uow=uow)
    return people


def parse(answer):
    """Return the page, once it is known that its ids are unique and its errors lead to a field."""
    page = lxml.html.fromstring(answer.text)
    ids = page.xpath("//@id")
    assert sorted(ids) == sorted(set(ids))
    assert {link[1:] for link in list_error_links(page)} <= set(ids)
    return page


def list_error_links(page) -> list[str]:
    """Return where the error summary leads."""
    return page.xpath("//*[contains(@class, 'govuk-error-summary__list')]//a/@href")


def send_copies(review) -> None:
    """Plan to publish the report, and ask for its copies to be emailed."""
    review.adds("publication-plan", {"outcome": "report", "planned_on": "2027-04-07"})
    review.prove(review.hand_in())
    review.adds("publication-copies", BY_EMAIL)


def test_a_parts_address_leads_to_its_page_for_those_who_may_open_it(review):
    """Everybody else is told that there is nothing there."""
    case = f"/cases/{review.case}"
    leads = {Role.MANAGER, Role.SIGNATORY}
    readers = {*leads, Role.REVIEWER}
    ways = {
        "correspondence": (f"/deliveries{case}", leads),
        "publication-plan": (f"{case}/publishing#publication-plan", readers),
        "reasons-sent": (f"{case}/publishing#reasons-sent", leads),
        "publication-copies": (f"{case}/publishing#publication-copies", readers),
        "publication?receipt=r": (f"{case}/publishing?receipt=r#publication", readers),
    }
    for role, person in add_one_of_each_role(review).items():
        browser = review.browser(person, role)
        for part, (page, allowed) in ways.items():
            answer = browser.get(f"{case}/{part}")
            expected = (303, page) if role in allowed else (404, None)
            assert (answer.status_code, answer.location) == expected, (role, part)
        assert browser.get(f"{case}/people").status_code == (200 if role is Role.MANAGER else 404)


@pytest.mark.parametrize(
    ("form", "sent", "wrong", "kept"),
    [
        ("people", {"email": "dee@example.org"}, "role", "email"),
        ("signatories", {"email": "dee@example.org"}, "signatory-seat", "signatory-email"),
        ("seats", {"body": "dee@example.org"}, "partner", "body"),
    ],
)
def test_a_refused_form_of_people_comes_back_in_its_own_place(review, form, sent, wrong, kept):
    """What was typed is in that form and in no other, which is not folded away."""
    page = f"/cases/{review.case}/people"
    answer = review.manager.send(f"/cases/{review.case}/{form}", sent, of=page)

    assert answer.status_code == 422
    shown = parse(answer)
    assert shown.xpath("//h1/text()") == ["People"]
    assert list_error_links(shown) == [f"#{wrong}"]
    assert shown.xpath("//input[@value='dee@example.org']/@id") == [kept]
    assert not shown.get_element_by_id(wrong).xpath("ancestor::details[not(@open)]")


def test_publication_shows_each_role_only_the_steps_that_it_may_read(review):
    """The reviewer does not read the reasons, and only the manager gets forms."""
    review.adds("publication-plan", {"outcome": "learning", "planned_on": "2027-04-07"})
    review.prove(review.hand_in("reasons-not-published"), audience="PANEL")
    review.adds("reasons-sent", {"why": "court-order"})
    before = ["publication-plan", "improvements"]
    reasons = ["reasons-not-published", "reasons-sent"]
    after = ["approval", "publication-copies", "publication"]
    steps = {
        Role.MANAGER: before + reasons + after,
        Role.SIGNATORY: before + reasons + after,
        Role.REVIEWER: before + after,
    }
    for role, person in add_one_of_each_role(review).items():
        answer = review.browser(person, role).get(f"/cases/{review.case}/publishing")
        assert answer.status_code == (200 if role in steps else 404), role
        page = parse(answer)
        assert page.xpath("//main//section/@id") == steps.get(role, []), role
        assert ("A court order" in answer.text) == (role in {Role.MANAGER, Role.SIGNATORY})
        assert bool(page.xpath("//main//form")) == (role is Role.MANAGER)


def test_a_refused_step_of_publication_comes_back_in_its_own_place(review):
    """The plan's form is unfolded for its error, and a step that is taken leads back."""
    case = f"/cases/{review.case}"
    review.adds("publication-plan", {"outcome": "report", "planned_on": "2027-04-07"})
    review.prove(review.hand_in())

    copies = parse(review.manager.send(f"{case}/publication-copies", {"way": "outside"}))
    assert list_error_links(copies) == ["#sent_on"]
    assert copies.xpath("//section[@id='publication-copies']//input[@checked]/@value") == [
        "outside"
    ]
    assert copies.xpath("//section[@id='publication-plan']//input[@checked]/@value") == ["report"]

    plan = parse(review.manager.send(f"{case}/publication-plan", {"outcome": "learning"}))
    assert list_error_links(plan) == ["#planned_on"]
    assert plan.xpath("//details[@open]//input[@checked]/@value") == ["learning"]

    taken = review.manager.send(f"{case}/publication-copies", BY_EMAIL)
    assert (taken.status_code, taken.location) == (303, f"{case}/publishing")


def test_a_review_that_was_published_elsewhere_is_not_called_unpublished(review):
    """Nor has it a step to do."""
    case = bring_in(review.manager, FINISHED).json["id"]
    page = review.manager.get(f"/cases/{case}/publishing").text

    assert "published outside Lockgate" in page
    assert "Not published yet" not in page
    assert "To do" not in page


def start_notification(review, make_database, **more) -> Posting:
    """Return notification, once it has heard of the case and tried to send its notices."""
    posting = Posting(review, make_database, lambda _clock: MailBox(), **more)
    posting.passes()
    return posting


def test_correspondence_shows_each_role_only_its_parts(review, make_database):
    """A partner reads notices and no emails. An administrator sees emails and no notice's words."""
    send_copies(review)
    people = add_one_of_each_role(review)
    posting = start_notification(review, make_database)
    for event in review.events("membership.granted"):
        if event.body["person"] != MANAGER:
            posting.room.hear(
                "person.access-changed", person=event.body["person"], revision=1, active=True
            )
            posting.room.again(event)

    for role, person in people.items():
        client = posting.post.client(person, role)
        of_case, of_all = client.get(f"/cases/{review.case}"), client.get("/")
        reads_notices = role in {Role.MANAGER, Role.SIGNATORY}
        assert of_case.status_code == (200 if reads_notices else 404), role
        assert (NOTICE_WORDS in of_case.text) == reads_notices, role
        assert ("emails" in parse(of_case).xpath("//@id")) == (role is Role.MANAGER), role
        assert ("<table" in of_all.text) == (role in {Role.MANAGER, Role.ADMINISTRATOR}), role
        assert NOTICE_WORDS not in of_all.text
    readings = [entry.facts for entry in review.vault.logged("forms-read")]
    readers = [facts["actor"] for facts in readings if facts["page"] == "intake.correspondence"]
    assert sorted(readers) == sorted([MANAGER, LA])


def test_a_notice_that_did_not_go_is_tried_again_from_its_card(review, make_database):
    """The manager comes back to the case's correspondence."""
    send_copies(review)
    posting = start_notification(review, make_database, mailboxes=Mailboxes())
    client, address = posting.post.client(MANAGER), f"/cases/{review.case}"
    answer = client.get(address)
    forms = parse(answer).xpath("//*[@class='govuk-summary-card']//form")

    assert review.reads("review")["reference"] in answer.text
    assert len(forms) == 3
    sent = client.post(forms[0].action, data=dict(forms[0].form_values()), headers={"Origin": HERE})
    assert (sent.status_code, sent.location) == (303, address)


def test_apart_intake_is_asked_and_the_page_says_when_it_does_not_answer(review, make_database):
    """What was sent is still listed. No other service, and no person, gets the notices."""
    send_copies(review)
    review.deliver("panel")
    server = make_server("127.0.0.1", 0, review.app)
    serving = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01})
    make_token = partial(
        service_token, called="intake", sign=review.receipt_key.sign, clock=review.clock
    )
    address = f"http://127.0.0.1:{server.server_port}"
    with closing(
        ServiceClient(address, partial(make_token, "notification"), asked="intake")
    ) as asked:
        over_http = partial(questions_http.mailings, asked)
        posting = start_notification(review, make_database, read_mailings=over_http)
        serving.start()
        try:
            together = read_mailings(review.units, review.vault, review.case, MANAGER)
            assert over_http(review.case, MANAGER) == together
            answered = posting.post.client(MANAGER).get(f"/cases/{review.case}")
        finally:
            server.shutdown()
            serving.join()
            server.server_close()
        silent = posting.post.client(MANAGER).get(f"/cases/{review.case}")

    assert NOTICE_WORDS in answered.text
    assert silent.status_code == 200
    assert "The notices cannot be shown now" in silent.text
    assert "There are no notices" not in silent.text
    assert "<table" in silent.text
    for token in (make_token("redaction"), review.token(MANAGER, Role.MANAGER)):
        refused = review.app.test_client().get(
            MAILINGS,
            query_string={"case": review.case, "person": MANAGER},
            headers={"Authorization": f"Bearer {token}"},
        )
        assert refused.status_code == 403
