"""Every word that partners sign is read by every detector; a second reader passes false alarms."""

from dataclasses import replace

import pytest

from services.commands.demo.stories.story import DECISION
from services.intake.domain.decision.decisions import Decision, DecisionState, Signature
from services.intake.earlier_data.decisions import check_the_rest
from services.intake.people.records import CaseMembership
from services.redaction.engine.copies import pipeline
from shared.domain.access.policy import Role
from tests.builders.intake.decisions import APPROVER, Deciding, marked
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.plain_words import said

pytestmark = pytest.mark.slow

STRANGERS = "Priya Raman of 14 Alder Road, Batley WF17 5QT rang Tom Whitlock on 07700 900123."
_MORE_FIELDS = [
    pytest.param(one, marks=pytest.mark.long) for one in ("national_reason", "themes-reason")
]
FALSE_ALARM = "The partners met on 14 December 2026."
ORDINARY = (
    "The criteria in Working Together to Safeguard Children 2023 and section 16C of the Children "
    "Act 2004 are met. Child A, aged 4, was subject to a Child Protection Plan. Mother and Father "
    "B did not attend the Initial Child Protection Conference. Children's Social Care, the Health "
    "Visitor and the GP each held part of the picture.\n"
    "The Rapid Review Group met in March 2026. The Designated Nurse, the Independent Scrutineer "
    "and the Director of Children's Services agree that a Local Child Safeguarding Practice "
    "Review (LCSPR) is proportionate under regulation 11(a) of SI 2018/789.\n"
    "The themes were covered by the Panel's national reviews The Myth of Invisible Men and Out of "
    "Routine. MASH, MARAC, CAMHS and Early Help are already acting on them. Ofsted and the "
    "Department for Education will be told.\n"
    "School 1 raised concerns on Day 0 - 72. Social Worker 1 and Health Visitor 2 visited; GP 1 "
    "was not told. Child B and Sibling 2 are described in annex H-03. Child A's Maternal "
    "Grandmother cared for them.\n"
    "There is no new learning: a thematic audit of safer sleep will report within six months, and "
    "a 7-minute briefing will follow. Operation Encompass and Clare's Law were not used."
)


@pytest.fixture
def at(site, make_database) -> Deciding:
    """A case whose rapid review is approved for the Panel."""
    made = Deciding(site, make_database)
    made.approved_review()
    return made


def test_the_ordinary_prose_of_a_decision_clears(at):
    """Labels, roles, ages, months, laws and the names of services identify nobody."""
    at.prove = pipeline.prove
    at.send(rapid_review=DECISION["rapid_review"], rationale=ORDINARY)
    assert (at.decision.state, marked(at.reads())) == (DecisionState.OPEN, set())


@pytest.mark.parametrize("field", ["rapid_review", "rationale", *_MORE_FIELDS])
def test_what_nobody_registered_blocks_every_text(at, field):
    """The words are marked on the page and at their field, and no event or log entry holds them."""
    at.send(**{field: STRANGERS})
    assert at.decision.state is DecisionState.BLOCKED
    wanted = {"Priya Raman", "Tom Whitlock", "WF17 5QT", "07700 900123"}
    assert wanted < marked(at.reads())
    assert any("Alder Road" in one for one in marked(at.reads()))
    if field != "rapid_review":  # whose place the document takes in the form
        assert wanted < marked(at.form().partition(f'id="{field}-hint"')[2].partition("</div>")[0])
    assert "Raman" not in repr(at.events())
    assert b"Raman" not in at.site.vault.everything_stored() + at.site.database()
    assert at.sign(LA).status_code == 422


def test_one_name_is_one_place(at):
    """The verifier reads a text in several ways; a value counts as often as it stands there."""
    at.prove = pipeline.prove
    at.send(rationale="<b>Tilly</b> was not seen.")
    page = at.reads()
    assert ("found in 1 place." in page, marked(page)) == (True, {"Tilly"})
    assert "&lt;b&gt;<mark>Tilly</mark>&lt;/b&gt;" in page
    shown = at.manager.api("GET", at.page).json
    assert shown["marks"] == [{"field": "rationale", "start": 3, "end": 8, "category": "register"}]
    at.send(rationale="Child A was not seen.")
    assert (at.decision.state, marked(at.reads())) == (DecisionState.OPEN, set())


def test_a_second_reader_passes_a_false_alarm(at):
    """They are asked by email; the pass is on the log and holds for these words in this place."""
    at.send(rationale=FALSE_ALARM)
    assert at.manager.send(f"{at.page}/ask-second-reader", {}, of=at.page).status_code == 303
    assert at.site.events("case.notice")[-1].body["roles"] == [Role.REDACTION_APPROVER]
    assert f"{at.page}/second-reading" in at.approver.get("/decisions").text
    assert at.pass_words().status_code == 303
    assert at.decision.state is DecisionState.OPEN
    [entry] = at.site.vault.logged("decision-words-passed")
    assert (entry.facts["actor"], entry.facts["marks"]) == (APPROVER, "rationale.20.36.date")
    assert "second-reading" not in at.approver.get("/decisions").text
    at.register({"label": "Aunt 1", "kind": "person", "names": ["Zofia Kowal"]})
    at.send(rationale=FALSE_ALARM, national_reason="It is a local matter.")
    assert (at.decision.version, at.decision.state) == (2, DecisionState.OPEN)
    at.send(rationale="Child A died on 14 December 2026.")
    assert at.decision.state is DecisionState.BLOCKED


def test_nobody_passes_their_own_words_or_a_value_of_the_register(at):
    """The register's values are not offered, and are refused when named all the same."""
    at.send(rationale=f"Tilly was not seen.\n{FALSE_ALARM}")
    own = at.pass_words(at.with_role(MANAGER, Role.REDACTION_APPROVER))
    assert (own.status_code, "You wrote this text" in own.text) == (422, True)
    path = f"{at.page}/second-reading"
    assert at.site.browser(LA).get(path).status_code in {403, 404}
    [offered] = at.approver.api("GET", path).json
    assert offered["words"] == "14 December 2026"
    forged = offered["id"].partition(":")[0] + ":rationale.0.5.register"
    assert at.approver.api("POST", path, json={"words": [forged]}).status_code == 409
    assert at.approver.send(path, {}).status_code == 422
    assert at.site.vault.logged("decision-words-passed") == []
    assert at.approver.api("POST", path, json={"words": [offered["id"]]}).status_code == 204
    at.settle()
    assert (at.decision.blocked_places, marked(at.reads())) == (1, {"Tilly"})


def test_two_passes_before_redaction_answers_both_count(at):
    """The answer to the first still blocks; that to the second opens the decision."""
    at.send(rationale=f"{FALSE_ALARM}\nThey meet again on 4 January 2027.")
    path = f"{at.page}/second-reading"
    first, second = at.approver.api("GET", path).json
    for one in (first, second):
        assert at.approver.api("POST", path, json={"words": [one["id"]]}).status_code == 204
    at.settle()
    assert at.decision.state is DecisionState.OPEN


def test_passed_words_that_are_registered_later_block_again(at):
    """A pass says that the words are no known person's; the register says otherwise."""
    at.send(rationale="The audit follows the method of Priya Raman.")
    at.pass_words()
    assert at.decision.state is DecisionState.OPEN
    at.register({"label": "Aunt 1", "kind": "person", "names": ["Priya Raman"]})
    at.settle()
    assert at.decision.state is DecisionState.BLOCKED
    assert at.approver.api("GET", f"{at.page}/second-reading").json == []


@pytest.mark.long
def test_asking_says_so_when_there_is_no_second_reader(at):
    """Else the author would wait for nobody."""
    at.send(rationale=FALSE_ALARM)
    with at.site.unit() as uow:
        [held] = uow.find(CaseMembership, person=APPROVER)
        uow.save(replace(held, revoked_at=at.site.clock.now()))
    asked = at.manager.send(f"{at.page}/ask-second-reader", {}, of=at.page)
    assert (asked.status_code, "add another second reader" in asked.text) == (422, True)


@pytest.mark.long
def test_a_surname_that_is_an_everyday_word_can_be_passed(at):
    """Else a family called Small would forbid the word; the verifier is told what was passed."""
    at.prove = pipeline.prove
    at.register({"label": "Uncle 1", "kind": "person", "names": ["Derek Small"]})
    at.send(rationale="Small round bruises were seen twice.")
    assert marked(at.reads()) == {"Small"}
    at.pass_words()
    assert at.decision.state is DecisionState.OPEN


def test_a_dissent_is_marked_for_its_author_and_counts_once_passed(at):
    """The other partners do not read it meanwhile; as the last signature it completes."""
    at.send()
    at.sign(LA)
    at.sign(POLICE)
    at.sign(ICB, FALSE_ALARM)
    assert marked(at.reads(ICB)) == {"14 December 2026"}
    assert f">{FALSE_ALARM}</textarea>" in at.reads(ICB)
    assert "The partners met on" not in at.reads(LA)
    assert at.pass_words(at.with_role(ICB, Role.REDACTION_APPROVER)).status_code == 422
    assert at.decision.state is DecisionState.OPEN
    at.pass_words()
    assert at.decision.state is DecisionState.COMPLETE
    assert at.for_the_pack()["signatures"][2]["reason"] == FALSE_ALARM
    assert FALSE_ALARM in said(at.reads(LA))


@pytest.mark.parametrize("receipt", ["", "rcp-1"])
def test_what_was_only_compared_with_the_register_is_checked_again(at, receipt):
    """Once, and only while the Panel does not have it; a pass lets its pack go."""
    site = at.site
    version = site.open_for_signature(at.case, rationale=FALSE_ALARM)
    for person in (LA, ICB, POLICE):
        site.sign(version, person)
    at.forget()
    with site.unit() as uow:
        uow.save(replace(uow.get(Decision, version.decision), checked_fully=None, receipt=receipt))
    for _ in range(2):
        check_the_rest(site.units, site.desk)
    at.settle()
    blocked = [one for one in at.events() if one.type == "decision.blocked"]
    assert (len(blocked), at.decision.must_change) == ((0, False) if receipt else (1, True))
    if not receipt:
        at.pass_words()
        assert (at.events()[-1].type, at.decision.must_change) == ("decision.cleared", False)
        assert len(site.find(Signature)) == 3
