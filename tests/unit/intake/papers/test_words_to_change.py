"""An author is told of the words to change in her paper, and only she can read them."""

import io

import pytest

from services.intake.pages.review.papers.author_lists import _NEXT_DRAFTS
from services.notification.domain import templates
from services.redaction import bootstrap
from services.redaction.domain.papers.publications import OPENINGS
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.document_names import RAPID_REVIEW, REPORT
from shared.domain.ids import new_id
from shared.ports.vault import Actor
from shared.sealed.author_lists import Words, dump_sentences, make_list_context
from tests.builders.intake.messages import Scene
from tests.builders.intake.room import MANAGER
from tests.builders.intake.site import Site
from tests.builders.intake.taking_part import commission
from tests.builders.intake.writers import standing

REVIEWER = "per-reviewer"
SENTENCE = [Words("The GP saw <b>", is_marked=False), Words("Tilly", is_marked=True)]
LINK = "See the words to change"


class Paper(Scene):
    """A review whose reviewer has handed in a draft."""

    def __init__(self, site, units) -> None:
        super().__init__(site, units)
        self.drafts = f"/cases/{self.case}/draft"
        self.page = f"/cases/{self.case}/words-to-change"
        commission(site, self.case)
        self.hand_in(b"%PDF first")

    def hand_in(self, data: bytes) -> None:
        """The reviewer sends a file by the page."""
        self.site.clock.move(seconds=1)
        form = {"stage": "draft", "file": (io.BytesIO(data), "r.pdf")}
        self.reviewer.upload(self.drafts, form, of=self.drafts)
        self.document = standing(self.site, self.case, REPORT).id

    def tell(self, event_type: str, **body: object) -> None:
        """Intake hears an event of another service."""
        self.site.clock.move(seconds=1)
        now = self.site.clock.now()
        event = Event(new_id("evt"), event_type, 1, "redaction", now, self.case, "thing-1", 1, body)
        with self.site.unit() as uow:
            self.site.service.consumers[event_type](event, uow)

    def send_list(self, document: str, author: str) -> None:
        """Redaction seals a list, and says so."""
        sealed, context = new_id("list"), make_list_context(self.case, document)
        self.site.vault.seal(sealed, context, [dump_sentences([SENTENCE])], Actor("per-1", "test"))
        self.tell("author-list.sent", document=document, object=sealed, people=[author])


@pytest.fixture
def paper(tmp_path, make_database):
    """A draft, about which a list was sent."""
    site = Site(tmp_path / "data")
    made = Paper(site, make_database("redaction", bootstrap.RECORDS))
    assert LINK not in made.reviewer.get(made.drafts).text
    made.send_list(made.document, REVIEWER)
    yield made
    site.close()


def test_the_author_is_emailed_and_finds_the_list_where_she_handed_the_draft_in(paper):
    """Her words stay text, and rest sealed."""
    assert paper.told("words-to-change") == [[REVIEWER]]
    assert "words-to-change" in templates.names()
    assert f'href="{paper.page}">{LINK}' in paper.reviewer.get(paper.drafts).text
    page = paper.reviewer.get(paper.page).text
    assert "The GP saw &lt;b&gt;<mark>" in page
    assert "<strong>Tilly</strong>" in page
    assert f'href="{paper.drafts}">Upload a new draft' in page
    assert b"Tilly" not in paper.site.database()


def test_nobody_else_reads_it(paper):
    """Not a second reviewer, the manager or a relative."""
    second = paper.join("per-second", Role.REVIEWER, "REVIEWER")
    for other in (second, paper.manager):
        assert "You have no words to change" in other.get(paper.page).text
        assert LINK not in other.get(paper.drafts).text
    assert paper.mother.get(paper.page).status_code == 404


def test_a_recall_closes_it(paper):
    """Only intake knows of a recall, which is why the page is here."""
    release = {"release": "rel-1", "person": REVIEWER, "audience": "REVIEWER"}
    paper.tell("release.recalled", reason="emergency", **release)
    answer = paper.reviewer.get(paper.page)
    assert (answer.status_code, "Tilly" in answer.text) == (403, False)


def test_it_is_gone_with_its_draft(paper):
    """A list that is heard of after the next draft is told to nobody."""
    first = paper.document
    paper.hand_in(b"%PDF second")
    paper.send_list(first, REVIEWER)
    assert "Tilly" not in paper.reviewer.get(paper.page).text
    assert LINK not in paper.reviewer.get(paper.drafts).text
    assert len(paper.told("words-to-change")) == 1


def test_a_manager_finds_the_list_about_her_rapid_review(paper):
    """The reviewer does not."""
    here = f"/cases/{paper.case}/rapid-review"
    paper.manager.send(f"{here}/sections/equality", {"text": "Tilly was deaf."}, of=here)
    paper.manager.send(here, {"reason": "Nothing is known."})
    paper.site.work()
    paper.send_list(standing(paper.site, paper.case, RAPID_REVIEW).id, MANAGER)
    assert LINK in paper.manager.get(here).text
    assert "Send or upload the rapid review again" in paper.manager.get(paper.page).text
    assert "rapid review" not in paper.reviewer.get(paper.page).text.lower()


def test_every_kind_of_paper_has_a_page_for_its_next_draft(paper):
    """Each address is a route."""
    assert _NEXT_DRAFTS.keys() == OPENINGS.keys()
    routes = {rule.rule for rule in paper.site.app.url_map.iter_rules()}
    assert {f"/cases/<case>/{draft.page}" for draft in _NEXT_DRAFTS.values()} <= routes
