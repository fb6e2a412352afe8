"""The dashboard, the yearly figures, a case's timeline, the calendar and the whole record."""

import io
import json
from dataclasses import replace
from datetime import UTC, date, datetime

import openpyxl
import pypdfium2
import pytest

from services.intake.domain.case_records import CaseRecord, FieldType
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import ClockCode
from services.intake.domain.deadlines.facts import FactKind
from services.intake.handlers.deadlines import NewFact, record_fact, refresh_all
from services.intake.handlers.desk import Viewing
from services.intake.review.kinds import declared
from shared.domain.access.policy import Role
from tests.builders.intake.room import CHILD, ICB, LA, MANAGER, POLICE, digest
from tests.builders.intake.site import Site

FORMULA = '=HYPERLINK("x")<b>\x07'
CODE = '#panic("no") *bold* $x$'


@pytest.fixture
def site(tmp_path):
    """Intake on Monday 30 November 2026."""
    made = Site(tmp_path)
    yield made
    made.close()


def go_to(site, year, month, day):
    """A later day, with the timer's work done."""
    site.clock.at = datetime(year, month, day, 10, tzinfo=UTC)
    refresh_all(site.units, site.desk)


def happen(site, case, kind, **given):
    """A fact of now."""
    site.clock.move(minutes=1)
    with site.unit() as uow:
        record_fact(case, NewFact(kind, site.clock.now(), **given), by=MANAGER, **site.ports(uow))


def post(site, case, kind, **values):
    """A record by the manager; its id."""
    answer = site.browser(MANAGER, Role.MANAGER).api("POST", f"/cases/{case}/{kind}", json=values)
    assert answer.status_code == 201, answer.text
    return answer.json["id"]


def two_reviews(site):
    """One case notified on day 2 and one on day 7; one agency never answers; both are reviewed."""
    slow = site.add_agency(FORMULA)
    cases = [site.open_case(aware_at=site.clock.now()) for _ in range(2)]
    go_to(site, 2026, 12, 2)
    site.notify(cases[0])
    site.document(site.ask(cases[0], site.agencies[0])[0])
    site.ask(cases[0], slow)
    go_to(site, 2026, 12, 9)
    site.notify(cases[1], "SIN-2")
    for case in cases:
        happen(site, case, FactKind.PANEL_SENT)
        happen(site, case, FactKind.LCSPR_DECIDED)
    post(site, cases[0], "themes", themes=["neglect", "moves"])
    post(site, cases[1], "themes", themes=["neglect"])
    said = {"what": CODE, "for_children": "Help comes sooner.", "measure": "An audit."}
    post(site, cases[0], "recommendation", **said, owner=MANAGER, due="2027-02-01")
    go_to(site, 2027, 2, 10)
    happen(site, cases[0], FactKind.PANEL_ANSWERED)
    return cases


def text_of(made):
    """The words of a PDF, on one line."""
    with pypdfium2.PdfDocument(made) as pdf:
        return " ".join(" ".join(page.get_textpage().get_text_range() for page in pdf).split())


def figures(site, path):
    """An answer of the API with each table by code or name."""
    found = site.browser(MANAGER, Role.MANAGER).api("GET", path).json
    tables = {name: rows for name, rows in found.items() if isinstance(rows, list)}
    return {
        name: {row["code" if name == "stages" else "name"]: row for row in rows}
        for name, rows in tables.items()
    }


def test_the_dashboard_counts_every_stage_without_a_key_and_names_no_case(site, monkeypatch):
    """What is kept for it equals what the facts give, and the Panel's slow answer is not late."""
    cases = two_reviews(site)
    for name in ("open_value", "open_values", "read"):
        monkeypatch.setattr(type(site.vault), name, None)
    found = figures(site, "/dashboard")
    assert set(found["stages"]) == set(ClockCode)
    notify, panel = found["stages"]["C1"], found["stages"]["C8"]
    assert (notify["median_taken"], notify["median_allowed"]) == (4.5, 5)
    assert (notify["late"], notify["percent_in_time"]) == (1, 50)
    assert panel["median_taken"] > panel["median_allowed"]
    assert (panel["late"], panel["overdue"], panel["running"]) == (None, None, 1)
    assert [one["overdue"] for one in found["agencies"].values()] == [1, 0]
    assert found["recommendations"]["Open and overdue"]["count"] == 1
    year = figures(site, "/yearly-figures")
    assert all(found[name] == year[name] for name in found if name != "cases")
    page = site.browser(MANAGER, Role.MANAGER).get("/dashboard").text
    assert page.count('class="lockgate-chart" role="img"') == page.count("<table") == 4
    assert "Neglect" in page
    assert not any(one in page for one in (*cases, "CSPR-", "<b>", "Moves between", "Agency 1"))
    assert site.officer().get("/dashboard").status_code in {403, 404}


def test_checks_copies_and_breaches_are_counted_in_their_own_ways(site):
    """Each wait for a check counts, copies count from the plan, and a breach is late by the hour."""
    case = site.open_case()
    happen(site, case, FactKind.LCSPR_DECIDED)
    happen(site, case, FactKind.REVIEWER_APPOINTED)
    go_to(site, 2026, 12, 4)
    happen(site, case, FactKind.REVIEW_CHECKED)
    happen(site, case, FactKind.BREACH_FOUND, evidence="doc-1")
    site.clock.move(hours=73)
    happen(site, case, FactKind.BREACH_REPORTED, evidence="doc-1")
    go_to(site, 2027, 2, 1)
    happen(site, case, FactKind.REVIEW_CHECKED)
    happen(site, case, FactKind.PUBLICATION_PLANNED, forecast_on=date(2027, 2, 22))
    go_to(site, 2027, 2, 3)
    happen(site, case, FactKind.COPIES_SENT)
    stages = figures(site, "/dashboard")["stages"]
    assert [stages["C16"][name] for name in ("in_time", "late", "running")] == [1, 1, 1]
    assert (stages["C11"]["median_taken"], stages["C11"]["median_allowed"]) == (2, 8)
    assert (stages["C15"]["median_taken"], stages["C15"]["late"]) == (4, 1)
    happen(site, case, FactKind.CASE_CLOSED)
    assert not any(one["running"] for one in figures(site, "/dashboard")["stages"].values())


def test_the_yearly_figures_reproduce_from_the_facts_and_text_stays_text(site):
    """A year that is over says the same later, with its overdue recommendation."""
    cases, manager = two_reviews(site), site.browser(MANAGER, Role.MANAGER)
    go_to(site, 2027, 3, 31)
    then = figures(site, "/yearly-figures?year=2026")
    go_to(site, 2027, 7, 1)
    happen(site, cases[0], FactKind.LCSPR_PUBLISHED)
    assert figures(site, "/yearly-figures?year=2026") == then
    now = figures(site, "/yearly-figures")
    assert (now["stages"]["C1"]["ended"], now["stages"]["C10"]["late"]) == (0, 1)
    assert (
        figures(site, "/yearly-figures?year=2026&month=12")["cases"]["Cases opened"]["count"] == 0
    )
    made = manager.get("/dashboard/yearly.xlsx?year=2026&month=4").data
    book = openpyxl.load_workbook(io.BytesIO(made))
    assert [one.value for one in book["Stages"][2]][:5] == ["Notify the Panel", 2, 1, 1, 50]
    assert [one.value for one in book["Recommendations"][2]] == ["Open and overdue", 1]
    name = book["Agencies"]["A2"]
    assert (name.value, name.data_type) == (FORMULA.replace("\x07", " "), "s")
    assert site.vault.logged("export-made")[-1].facts["sha256"] == digest(made)
    for wrong in ("year=2028", "year=soon", "year=2026&month=13", "year=99999999999"):
        refused = manager.get(f"/dashboard/yearly.xlsx?{wrong}")
        assert (refused.status_code, "Choose a year that has begun" in refused.text) == (422, True)


def test_the_timeline_is_linked_from_the_case_and_has_its_table(site):
    """Stages and events stand in the order of time."""
    case, manager = two_reviews(site)[0], site.browser(MANAGER, Role.MANAGER)
    assert f'href="/cases/{case}/timeline"' in manager.get(f"/cases/{case}/clocks").text
    picture, table = manager.get(f"/cases/{case}/timeline").text.split("<table")
    assert 'class="lockgate-chart" role="img"' in picture
    order = ("Became aware", "Notify the Panel", "Return: Agency 1", "The Panel answered")
    for part in (picture, table):
        assert sorted(order, key=part.index) == list(order)
    first = manager.api("GET", f"/cases/{case}/timeline").json["stages"][0]
    assert (first["due_on"], first["ended_on"]) == ("2026-12-07", "2026-12-02")
    assert first["result"] == "in-time"
    assert "Nothing is recorded yet" in manager.get(f"/cases/{site.open_case()}/timeline").text


def test_the_calendar_holds_only_ones_own_cases_and_no_identifier(site):
    """An entry is a reference and a stage, on its day."""
    cases = two_reviews(site)
    site.appoint_all(cases[1])
    text = site.browser(MANAGER, Role.MANAGER).get("/deadlines.ics").text
    assert "DTSTART;VALUE=DATE:20270609\r\nDTEND;VALUE=DATE:20270610\r\n" in text
    assert all(f"SUMMARY:CSPR-2026-0001: {one}" in text for one in ("Agency return", "Recommend"))
    assert "Notify the Panel" not in text
    assert not any(one in text for one in (CHILD, "HYPERLINK", "panic", *cases))
    assert max(map(len, text.split("\r\n"))) <= 75
    partners = site.browser(LA, Role.SIGNATORY).api("GET", "/deadlines.ics").text
    assert ("CSPR-2026-0001" in partners, "CSPR-2026-0002" in partners) == (False, True)
    assert "VEVENT" not in site.officer().get("/deadlines.ics").text


def test_the_whole_record_is_one_pdf_for_the_manager_and_on_the_log(site):
    """It holds earlier answers and who saw what; typed text is not run, and file names stay out."""
    case = two_reviews(site)[0]
    post(site, case, "themes", themes=["babies"])
    site.appoint_all(case)
    version = site.open_for_signature(case)
    for person in (LA, ICB):
        site.sign(version, person)
    site.sign(version, POLICE, dissents=True, reason="It is too soon.")
    site.seen = (Viewing(ICB, "read-with-names", "2026-12-03T10:00:00+00:00"),)
    path = f"/cases/{case}/whole-record.pdf"
    assert site.browser(LA, Role.SIGNATORY).get(path).status_code in {403, 404}
    made = site.browser(MANAGER, Role.MANAGER).get(path).data
    text = text_of(made)
    expected = (
        "SIN-2026-77",
        "Due Monday 7 December 2026 - done on time",
        f"All records about {CHILD}",
        digest(b"%PDF text"),
        version.content_hash,
        "It is too soon.",
        "(replaced since)",
        "Moves between areas or services",
        "Harm to babies",
        CODE,
        "Name of per-icb, to read it with names",
    )
    assert [one for one in expected if one not in text] == []
    assert "notes.pdf" not in text
    (entry,) = site.vault.logged("export-made")
    assert entry.case == case
    assert entry.facts == {"actor": MANAGER, "what": "whole-record", "sha256": digest(made)}


def test_the_whole_record_takes_old_records_and_a_withdrawn_document(site):
    """Also an answer to a question that is asked no more, and a record of a kind that is gone."""
    case = site.open_case()
    site.notify(case)
    (request,) = site.ask(case)
    site.take_back(site.document(request))
    now, kinds = site.clock.now(), [kind for kind in declared() if not (kind.then or kind.facts)]
    post(site, case, "data-breach", found_at=now.isoformat(), what="A letter went astray.")
    when = {FieldType.DAY: now.date().isoformat(), FieldType.INSTANT: now.isoformat()}
    with site.unit() as uow:
        for kind in (*kinds, replace(kinds[0], name="gone")):
            values = {one.name: when.get(one.type, "") for one in kind.fields}
            said = json.dumps(values | {"former_question": "An old answer"})
            sealed = site.desk.seal_text(case, "case-record", said)
            row = (f"rec-{kind.name}", case, kind.name, request * kind.of_request, "", None, sealed)
            uow.add(CaseRecord(*row, now, MANAGER, holds=False))
    text = text_of(
        site.browser(MANAGER, Role.MANAGER).api("GET", f"/cases/{case}/whole-record.pdf").data
    )
    assert "It is about the wrong child" in text
    assert "A letter went astray." in text
    assert [kind.name for kind in kinds if f"{kind.title} (replaced since)" not in text] == []
    assert text.count("An old answer") > sum(not kind.answers for kind in kinds)


def test_a_destroyed_case_keeps_what_ended_and_has_nothing_open(site):
    """Its record and its timeline are refused, and its deadlines leave the calendar."""
    case, manager = two_reviews(site)[0], site.browser(MANAGER, Role.MANAGER)
    with site.unit() as uow:
        uow.save(replace(uow.get(Case, case), state=CaseState.DESTROYED))
    for found in (figures(site, "/dashboard"), figures(site, "/yearly-figures")):
        assert (found["stages"]["C1"]["ended"], found["stages"]["C10"]["running"]) == (2, 1)
        assert found["recommendations"]["Open and overdue"]["count"] == 0
    assert "CSPR-2026-0001" not in manager.get("/deadlines.ics").text
    for name in ("timeline", "whole-record.pdf"):
        assert manager.get(f"/cases/{case}/{name}").status_code == 403
