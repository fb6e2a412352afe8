"""No Keep outlives its end, and officers who decide one row at once lose nothing."""

import secrets
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest
from lxml import html

from services.redaction.domain.marks.workbench_records import CaseDecision
from services.redaction.domain.records import EditionState, Proposal, ProposalState
from services.redaction.handlers.approving import approvals
from services.redaction.handlers.deciding.marks import proposals
from services.redaction.handlers.rules import reconciling
from shared.adapters.database.engines import open_engine
from shared.adapters.database.unit_of_work import sql_unit_of_work
from tests.builders.redaction.case_table import COLLEAGUE, SECOND, THIRD
from tests.builders.redaction.case_table import table as table  # noqa: PLC0414 - a fixture
from tests.builders.redaction.older_cases import approving_alone, convert, mark_as_older
from tests.builders.redaction.room import APPROVER, CASE, OFFICER
from tests.builders.redaction.site import HERE
from tests.builders.redaction.workbench import Bench
from tests.databases import make_tables
from tests.platform_kit import fake_sign

_PATIENCE = 1.0  # seconds to wait for a transaction that the database may be holding back


def test_a_keep_that_ends_withdraws_the_copies_of_a_document_that_was_sent_back(table):
    """Sending back withdraws nothing, so its recipients still read it."""
    site = table.site
    agreed = table.keep("Dewsbury")
    site.through("two")
    site.do(approvals.send_back, "two")
    assert site.editions("two", EditionState.PROVED)
    table.second.undo(agreed)
    assert not site.editions("two", EditionState.PROVED)


def test_an_agreement_that_is_undone_has_a_relatives_copy_asked_about(table):
    """The officer's own Keep on the page stays, and its question was spared by the agreement."""
    site, bench = table.site, Bench(table.site, "two")
    bench.decide(bench.marks("Dewsbury"), "rejected", scope="case")
    agreed = table.second.do("agree", "Dewsbury", reason="already-public")
    with approving_alone():  # Where an officer chose, two people have read the Keep in its place.
        site.through("two", "REVIEWER", "FAMILY:Mother")
    table.second.undo(agreed)
    assert [one.audience for one in site.editions("two", EditionState.PROVED)] == ["REVIEWER"]
    asked = site.look("two", "FAMILY:Mother").risks
    assert [one.risk.kind for one in asked if one.open_for] == ["place-kept"]


@pytest.mark.parametrize("way", ["table", "page"])
def test_taking_out_ends_a_keep_everywhere_of_an_earlier_release(table, way):
    """In the documents that it reached, and in later ones."""
    bench = Bench(table.site, "one")
    clock = table.site.clock
    with table.site.units() as uow:  # the rows that such a release stored
        kept = [uow.get(Proposal, mark["id"]) for mark in bench.marks("Edith Crabtree")]
        proposals.decide_marks(kept, None, ProposalState.REJECTED, OFFICER, uow, clock)
        case, value = kept[0].case, kept[0].fingerprint
        uow.add(
            CaseDecision(
                f"{case}.{value}",
                case,
                value,
                take_out=False,
                decided_by=OFFICER,
                decided_at=clock.now(),
            )
        )
        mark_as_older(case, uow)
        uow.commit()
    convert(table.site)
    if way == "table":
        table.do("take-out", "Edith Crabtree")
    else:
        bench.decide(bench.marks("Edith Crabtree")[:1], "accepted", scope="case")
    table.upload(three="The school wrote to Edith Crabtree.")
    assert table.states("three", "Edith Crabtree") == ["accepted"]
    assert table.states("one", "Edith Crabtree") == ["accepted"] * 2


@pytest.mark.parametrize("op", ["take-out", "disagree"])
def test_a_keep_also_ends_for_a_form_that_stands_in_no_document_just_then(table, op):
    """The table cannot show that form, and it comes back with the corrected version."""
    table.keep("Edith Crabtree")
    table.site.withdraw("two")
    (table.second if op == "disagree" else table).do(op, "Edith Crabtree")
    table.upload(three=SECOND)
    assert table.states("three", "Mrs Crabtree") == ["accepted"]


@pytest.mark.parametrize("words", ["Edith Crabtree", "Dewsbury"])
def test_a_keep_on_a_page_ends_though_its_document_was_being_corrected(table, words):
    """The table could not reach that place. An exception made afterwards is carried over."""
    site, form = table.site, words.replace("Edith", "Mrs")
    table.do("keep", words)
    bench = Bench(site, "two")
    bench.decide(bench.marks(form), "rejected", scope="case")
    site.withdraw("two")
    site.clock.forward(60)
    table.do("take-out", words)
    site.accept("three", SECOND.encode(), replaces="two")
    assert table.states("three", form) == ["accepted"]
    site.clock.forward(60)
    bench = Bench(site, "three")
    bench.decide(bench.marks(form), "rejected", scope="here")
    site.accept("four", SECOND.encode(), replaces="three")
    assert table.states("four", form) == ["rejected"]


def test_a_kept_person_who_is_taken_out_on_a_page_is_so_in_every_form(table):
    """Also in those that the page does not have; one Undo brings the Keep back."""
    table.keep("Edith Crabtree")
    bench = Bench(table.site, "one")
    made = bench.decide(bench.marks("Edith Crabtree"), "accepted", scope="case")
    assert table.states("two", "Mrs Crabtree") == ["accepted"]
    bench.undo(made)
    assert table.states("two", "Mrs Crabtree") == ["rejected"]


def test_a_place_is_made_an_exception_while_its_keep_waits(table):
    """It is still taken out then, and must stay so."""
    table.do("take-out", "Dewsbury")
    table.do("keep", "Dewsbury")
    bench = Bench(table.site, "two")
    bench.decide(bench.marks("Dewsbury"), "accepted", scope="here")
    table.second.do("agree", "Dewsbury", reason="already-public")
    assert table.states("one", "Dewsbury") + table.states("two", "Dewsbury") == [
        "rejected", "accepted",
    ]  # fmt: skip


@pytest.mark.parametrize("how", [{"scope": "case"}, {"everywhere": True}], ids=["case", "older"])
def test_a_keep_from_an_outdated_page_leaves_a_colleagues_decision_standing(table, how):
    """The officer is told, and can keep it once they have seen that."""
    bench = Bench(table.site, "two", COLLEAGUE)
    shown = bench.marks("Dewsbury")
    table.do("take-out", "Dewsbury")
    assert bench.decide(shown, "rejected", **how)["conflicts"] == [shown[0]["id"]]
    assert (table.row("Dewsbury")["state"], table.row("Dewsbury")["kept"]) == ("taken-out", 0)
    assert bench.decide(bench.marks("Dewsbury"), "rejected", **how)["conflicts"] == []
    assert table.row("Dewsbury")["state"] == "kept"


def test_a_recipient_who_was_taken_off_meanwhile_is_not_approved_unseen(table):
    """The second reader's page still has them ticked, and says what changed."""
    site, page = table.site, "/documents/two/approval"
    site.decide_all("two")
    site.submit("two")
    site.see_pages("two")
    browser = site.browser(APPROVER)
    form = dict(html.fromstring(browser.get(page)).xpath("//form[.//*[@name='seen']]")[0].fields)
    taken_off = site.app.test_client().post(
        f"/api/v1/cases/{CASE}/recipients",
        json={"documents": ["two"], "audiences": ["REVIEWER"], "give": False},
        headers={"Authorization": f"Bearer {site.token(OFFICER)}"},
    )
    assert taken_off.status_code == 200
    sent = {"csrf_token": form["csrf_token"], "seen": form["seen"], "audience": "REVIEWER"}
    answer = browser.client.post("/documents/two/approve", data=sent, headers={"Origin": HERE})
    assert (answer.status_code, site.editions("two")) == (409, [])
    assert "is no longer a recipient of this document" in answer.text


class TestAtOnce:
    """With real threads, each of which has read the case's decisions before the other commits."""

    @pytest.fixture(params=["sqlite", "postgresql"])
    def make_database(self, request, make_database, clock):
        """Each kind of database."""

        def make(service, records):
            engine = open_engine(request.getfixturevalue("postgres_url"), service)
            request.addfinalizer(engine.dispose)
            units = sql_unit_of_work(service, engine, records, fake_sign(service), clock)
            make_tables(engine, service, units.tables.metadata)
            return units

        return make_database if request.param == "sqlite" else make

    def test_two_who_decide_one_row_at_once_lose_nothing(self, table, monkeypatch):
        """Whoever is not refused has their way, and a document that is stored meanwhile follows."""
        site, follow_rules = table.site, reconciling.follow_rules

        def run_together(*works):
            meeting, met = threading.Barrier(2), set()

            def meet(*arguments):
                found = follow_rules(*arguments)
                if threading.get_ident() not in met:
                    met.add(threading.get_ident())
                    with suppress(threading.BrokenBarrierError):
                        meeting.wait(_PATIENCE)
                return found

            with monkeypatch.context() as patch, ThreadPoolExecutor(2) as pool:
                patch.setattr(reconciling, "follow_rules", meet)
                return list(pool.map(lambda work: work(), works))

        def prepare(person, op, words):
            row = table.row(words)
            body = {"key": secrets.token_hex(8), "op": op, "row": row["id"]}
            return lambda: site.app.test_client().post(
                f"/api/v1/cases/{CASE}/table/changes", json=body | {"version": row["version"]},
                headers={"Authorization": f"Bearer {site.token(person)}"},
            ).status_code  # fmt: skip

        stored = site.accepted("three", THIRD.encode())
        decide = prepare(OFFICER, "take-out", "07700 900123")
        assert run_together(decide, lambda: site.again(stored))[0] == 200
        assert table.states("three", "07700 900789") == ["accepted"]

        out, keep = run_together(
            prepare(OFFICER, "take-out", "Edith Crabtree"),
            prepare(COLLEAGUE, "keep", "Edith Crabtree"),
        )
        assert (out, keep, table.row("Edith Crabtree")["state"]) in {
            (200, 409, "taken-out"), (409, 200, "kept"),
        }  # fmt: skip

        bench = Bench(site, "two", COLLEAGUE)
        shown = bench.marks("Dewsbury")
        out, kept = run_together(
            prepare(OFFICER, "take-out", "Dewsbury"),
            lambda: bench.decide(shown, "rejected", scope="case"),
        )
        row = table.row("Dewsbury")
        assert (out, len(kept["conflicts"]), row["state"], row["kept"], row["taken_out"]) in {
            (200, 1, "taken-out", 0, 3), (409, 0, "kept", 1, 0),
        }  # fmt: skip


@pytest.mark.parametrize("meanwhile", ["", "Edith Crabtree"], ids=["worker", "another-change"])
def test_a_keep_that_passed_a_submitted_document_holds_once_it_is_sent_back(table, meanwhile):
    """Also when a change to the whole case searches its file before the worker does."""
    site = table.site
    table.do("take-out", "Dewsbury")
    table.upload(three="The clinic is in Dewsbury.")
    site.submit("three")
    table.keep("Dewsbury")
    site.work()
    assert table.states("three", "Dewsbury") == ["accepted"]
    site.do(approvals.send_back, "three")
    if meanwhile:
        table.do("take-out", meanwhile)
    site.work()
    assert table.states("three", "Dewsbury") == ["rejected"]
