"""The integrated chronology in the service, with the real readers, detectors and verifier."""

import csv
import html
import io
import json
import re
import zlib
from dataclasses import replace

import pytest
from openpyxl import load_workbook

from services.redaction.chronology.export import template
from services.redaction.domain.chronology_records import ChronologyCopy, ChronologyFile
from services.redaction.domain.records import Edition, Region
from services.redaction.handlers.chronology.files import MERGER, lines_context
from services.redaction.handlers.deciding.marks import proposals
from services.redaction.handlers.documents import reviews
from services.redaction.handlers.documents.reviews import edition_context
from services.redaction.web.desk import Desk
from shared.domain.access.access_tokens import AccessClaims, TokenKind, mint
from shared.ports.source import BytesSource
from shared.ports.vault import Actor
from shared.reader.released import released_page
from tests.builders.chronologies import REGISTER, as_csv, as_docx, as_pdf
from tests.builders.notification.mailbox import pages
from tests.builders.redaction.chronology import (
    API,
    HEALTH,
    HERE,
    MOTHER,
    REVIEWER,
    SECRET,
    Case,
)
from tests.builders.redaction.room import CASE, OFFICER
from tests.builders.redaction.site import MANAGER, make_site
from tests.platform_kit import fake_sign

pytestmark = pytest.mark.slow

POLICE = [
    ["10 May 2016", "Log", "Officers spoke with Becky Okafor"],
    ["1 Feb 2016", "Log", "Ambulance called after a home visit"],
]


@pytest.fixture
def case(make_database, clock):
    """Nothing has been sent yet."""
    return Case(make_site(make_database, clock, really_prove=True))


@pytest.fixture
def merged(case):
    """Two agencies' chronologies, confirmed."""
    case.send("doc-h", HEALTH)
    case.send("doc-p", POLICE, "police", as_csv)
    case.confirm("doc-h")
    case.confirm("doc-p")
    return case


def column(rows, name):
    """One field of each row."""
    return [row[name] for row in rows]


def test_rows_join_once_a_person_has_confirmed_the_columns(case):
    """A wrong mapping is refused and kept as typed; a corrected one changes the rows."""
    case.send("doc-h", HEALTH)
    assert case.ask(MANAGER).json == {
        "total": 0,
        "rows": [],
        "left_out": [["H-01", "not-confirmed"]],
        "incomplete": [{"reference": "H-01", "gave": "none", "passages": 0}],
    }
    assert case.site.sent("chronology.read") == [
        {"document": "doc-h", "rows": 4, "flagged": 0, "confirmed": False}
    ]
    said = case.confirm("doc-h", 422, **{"column-1-2": "event"})
    assert "for one column only" in said
    assert said.count('value="event" selected') == 2
    case.confirm("doc-h", **{"column-1-2": "event", "column-1-3": "notes"})
    assert column(case.rows(MANAGER), "event") == ["Clinic notes"] * 2 + ["Call log"] * 2
    case.confirm("doc-h", **{"table-1": "no"})
    answer = case.ask(MANAGER).json
    assert (answer["total"], answer["rows"], answer["left_out"]) == (0, [], [])


def test_the_manager_reads_it_with_names_and_filters_it(merged):
    """By agency, person, period, words and citation; with the child's age."""
    rows = merged.rows(MANAGER)
    assert column(rows, "date") == [
        f"2016-{day}" for day in ("02-01", "02-01", "05-10", "05-22", "05-23", "05-23")
    ]
    assert (rows[3]["age"], rows[3]["reference"]) == ("4 years 1 month", "H-01, row 1")
    for asked, expected in (
        ({"agency": "Police"}, [1, 2]),
        ({"person": "Mother"}, [2]),
        ({"from": "May 2016", "to": "22/5/16"}, [2, 3]),
        ({"words": "AMBULANCE home"}, [0, 1]),
        ({"words": "h-01, row 1"}, [3]),
    ):
        assert merged.rows(MANAGER, **asked) == [rows[at] for at in expected], asked
    manager = merged.site.browser(MANAGER)
    assert "Enter a date like" in manager.get(f"{HERE}?from=soon", 422)
    page = manager.post(HERE, HERE, words="Amelia")
    assert "1 of 6 rows" in page
    assert "Amelia" not in "".join(re.findall(r'href="[^"]*"', page))
    assert "weighed" in manager.get(rows[3]["address"].removeprefix("/redaction"))
    manager.get(f"{HERE}/download?type=csv", 403)


def test_a_restricted_case_shows_its_manager_no_word_with_names(merged):
    """Neither in the rows, nor where the columns are confirmed."""
    merged.site.hear("reading.chosen", names=False, number=2)
    manager = merged.site.browser(MANAGER)
    assert merged.rows(MANAGER, **{"as": "names"}) == []
    for page in ("/documents/doc-h/chronology", "/documents/doc-h/chronology/columns"):
        assert not re.search("Amelia|Clinic|2016", manager.get(page))
    assert "Amelia" in merged.site.browser(OFFICER).get("/documents/doc-h/chronology/columns")
    merged.site.through("doc-h", "PARTNER")
    rows = merged.rows(MANAGER)
    assert (rows[1]["date"], rows[1]["age"]) == ("[Day 0 - 19]", "")
    assert merged.rows(MANAGER, **{"from": "Day 0 - 19", "to": "-19"}) == [rows[1]]
    assert merged.ask(MANAGER, query_string={"from": "22/5/2016"}).status_code == 422
    assert "[Child A] was weighed" in manager.get(f"{HERE}/download?type=csv")
    assert "2016" not in manager.get(f"{HERE}/timeline")
    assert "The incident, Day 0<" in manager.get(f"{HERE}/timeline")
    assert "Day 0 - 99999 to" in manager.get(f"{HERE}/timeline?from=-99999")


def test_duplicates_gaps_and_services_never_asked(merged):
    """The two accounts of one visit stand side by side; no agency says who saw the child."""
    manager = merged.site.browser(MANAGER)
    page = manager.get(f"{HERE}/duplicates")
    assert "1 likely duplicate" in page
    assert page.index("Home visit") < page.index("Ambulance called")
    merged.site.hear("services.asked", services=["police", "gp"])
    page = manager.get(f"{HERE}/gaps")
    assert "No entry says whether the child was seen" in page
    assert "no such period" not in page
    assert re.search(r"Ambulance service</th><td[^>]*>2 rows", page)
    page = manager.get(f"{HERE}/timeline")
    assert page.count("chronology-timeline__lane") == 2
    assert "1 February 2016 to 7 February 2016" in page
    assert page.count("Ambulance called") == 2  # in the picture and in the table
    assert page.count("The incident, 10 June 2016") == 2
    assert "The incident" not in manager.get(f"{HERE}/timeline?to=1/6/2016")


def test_each_recipient_has_their_own_labels_dates_and_passages(merged):
    """Nothing that is withheld from a relative is in her rows, her filters or her downloads."""
    merged.site.store_as_older_case()
    merged.withhold("doc-h", f"23/05/2016\tCall log\t{SECRET}")
    assert merged.rows(REVIEWER) == []
    merged.share("doc-h", "doc-p")
    theirs = merged.rows(REVIEWER)
    assert theirs[3]["event"] == "[Child A] was weighed at the clinic"
    assert (theirs[3]["date"], theirs[3]["age"]) == ("2016-05-22", "About 4 years 1 month")
    assert SECRET in column(theirs, "event")
    hers = merged.rows(MOTHER)
    assert column(hers, "date") == [
        *["[date: February 2016]"] * 2,
        *["[date: May 2016]"] * 2,
        "[Withheld]",  # the day of the row below it; the withheld row itself is not there
    ]
    assert hers[2]["event"] == "Officers spoke with Becky Okafor"
    assert (hers[4]["event"], set(column(hers, "age"))) == ("The call was passed on", {""})
    assert merged.rows(MOTHER, **{"from": "31/5/2016"}) == hers[2:4]
    assert merged.rows(MOTHER, words="neighbour") == []
    mother = merged.site.browser(MOTHER)
    printed = " ".join(pages(mother.client.get(f"{HERE}/download?type=pdf").data))
    listed = merged.ask(MOTHER, path=f"{API}/download?type=csv").text
    assert len(list(csv.reader(io.StringIO(listed)))) == 1 + len(hers)
    for text in (printed, listed, mother.get(HERE), mother.get(f"{HERE}/timeline")):
        assert not re.search(r"neighbour|Amelia|\b2[23] May|05-2[23]|22\.05", text)
    assert ">A Reader, " in mother.get(HERE)
    drawn = mother.get(f"{HERE}/timeline")
    assert "The incident, June 2016" in drawn
    assert "[Child A] was weighed" in drawn
    assert "10 June" not in drawn
    mother.get(f"{HERE}/gaps", 404)


def test_a_recipient_has_only_what_storage_says_is_released_now(merged):
    """An edition that is not in the release, a recall, and the rule for downloads."""
    merged.share("doc-p", downloads=False)
    merged.site.through("doc-h")
    assert set(column(merged.rows(REVIEWER), "agency")) == {"Police"}
    merged.site.browser(REVIEWER).get(f"{HERE}/download?type=csv", 403)
    merged.site.withdraw("doc-p")
    assert merged.rows(REVIEWER) == []
    merged.share()
    assert len(merged.rows(REVIEWER)) == len(HEALTH)
    del merged.site.released[REVIEWER]
    assert merged.ask(REVIEWER).json == {"total": 0, "rows": [], "left_out": []}


def test_a_new_version_replaces_the_rows_and_keeps_marks_and_notes(merged):
    """Its columns need no second confirmation; a note is its writer's alone."""
    merged.share("doc-p")
    call, visit = column(merged.rows(REVIEWER), "key")
    for key, note in ((visit, "Ask about this"), (call, "Soon gone")):
        body = {"key": key, "episode": 1, "note": note}
        assert merged.ask(REVIEWER, "PUT", f"{API}/marks", json=body).status_code == 204
    assert merged.ask(MOTHER, "PUT", f"{API}/marks", json=body).status_code == 404
    corrected = [["11 May 2016", *POLICE[0][1:]], ["2 March 2016", "Log", "A new entry was made"]]
    merged.send("doc-p2", corrected, "police", as_csv, replaces="doc-p")
    merged.share("doc-p2")
    found = [(row["date"], row["episode"], row["note"]) for row in merged.rows(REVIEWER)]
    assert found == [("2016-03-02", 0, ""), ("2016-05-11", 1, "Ask about this")]
    [marked] = merged.rows(MANAGER, episode="1")
    assert (marked["key"], marked["note"]) == (visit, "")
    assert set(column(merged.rows(MOTHER), "episode")) == {0}
    page = html.unescape(merged.site.browser(REVIEWER).get(f"{HERE}/episodes"))
    assert "key practice episode 1 (doc-p2, row 1)" in page
    assert "Soon gone" in page
    del merged.site.released[REVIEWER]
    assert "Soon gone" not in merged.site.browser(REVIEWER).get(f"{HERE}/episodes")


def test_a_row_opens_its_page_of_the_recipients_edition(case):
    """The edition is typeset anew, so its pages are not the source's."""
    rows = [[f"{at % 28 + 1}/1/2015", "Diary", f"Visit number {at} was made"] for at in range(90)]
    case.send("doc-h", rows)
    case.confirm("doc-h")
    case.share("doc-h")
    [edition] = [one for one in case.site.editions("doc-h") if one.audience == "REVIEWER"]
    source, seen = BytesSource(case.site.opened(edition)), {}
    for row in case.rows(REVIEWER):
        page = int(row["address"].removeprefix("/library/bundles/rel-1/read/item-doc-h?page="))
        if page not in seen:
            seen[page] = released_page(case.site.sandbox, source, "pdf", page).text
        assert row["event"] in seen[page]
    assert len(seen) > 2


def test_words_under_a_drawn_box_are_in_no_row(case):
    """A box hides them in the edition without any decision about text."""
    case.send("doc-h", HEALTH, saved=as_pdf)
    case.confirm("doc-h")
    [item] = case.site.items("doc-h")
    reading = reviews.open_reading(item, case.site.vault, Actor("t", "t"))
    for wanted in ("shouting", "01/02/2016"):
        [word] = [w for w in reading.pages[0].words if reading.text[w.start : w.end] == wanted]
        box = Region(
            proposals.new_region_id(), item.id, "doc-h", CASE, 1, word.x0, word.y0 + 2, word.x1,
            word.y1 - 2, "", OFFICER, case.site.clock.now(),
        )  # fmt: skip
        case.site.act(Desk.draw, box)
    case.share("doc-h")
    rows = case.rows(REVIEWER)
    assert column(rows, "date") == ["2016-05-22", "2016-05-23", "2016-05-23", "[Withheld]"]
    assert " ".join(rows[1]["event"].split()) == "A neighbour reported [Covered] in the night"


def test_a_word_that_people_decided_to_leave_does_not_stop_a_download(case):
    """It has other neighbours in the export than in its document."""
    case.send("doc-h", [["1/2/2016", "Amelia", "The ship of that name was visited"]])
    case.confirm("doc-h")
    [name] = [one for one in case.site.proposals("doc-h") if one.entry]
    body = {"proposals": [name.id], "state": "rejected"}
    answer = case.ask(OFFICER, "POST", "/api/v1/documents/doc-h/decisions", json=body)
    assert answer.status_code < 300, answer.text
    case.share("doc-h")
    reviewer = case.site.browser(REVIEWER)
    assert ",Amelia," in reviewer.get(f"{HERE}/download?type=csv")
    assert "Amelia" in " ".join(pages(reviewer.client.get(f"{HERE}/download?type=pdf").data))


def test_a_download_that_holds_a_register_value_is_not_given_out(merged):
    """Here the register has learnt a name, and the editions are not yet withdrawn."""
    merged.share("doc-h")
    added = {"label": "Place 1", "kind": "place", "names": ["Clinic notes"]}
    merged.site.register({**REGISTER, "entries": [*REGISTER["entries"], added]})
    page = merged.site.browser(REVIEWER).get(f"{HERE}/download?type=csv", 422)
    assert "so it was not made" in page


def test_a_table_that_was_not_recognised_can_be_chosen_after_approval(case):
    """Its rows then follow the editions that are there."""
    rows = [["1/2/2016", "Seen"], ["2/2/2016", "Away"]]
    case.send("doc-h", rows, headings=["A", "B"])
    case.share("doc-h")
    assert case.site.sent("chronology.read") == []
    assert "doc-h/chronology/columns" in case.site.browser(MANAGER).get(f"{HERE}/files")
    case.confirm("doc-h")
    assert column(case.rows(REVIEWER), "event") == ["Seen", "Away"]


def test_the_empty_chronology_is_understood_once_it_is_filled_in(case):
    """Each of its columns has its role, and the sheet of instructions is none."""
    book, out = load_workbook(io.BytesIO(template())), io.BytesIO()
    book.active.append(["1/2/2016", "9:30", "", "Diary", "Seen at home", "Yes", "Well"])
    book.save(out)
    case.send("doc-h", [], saved=lambda _: out.getvalue())
    [file] = case.ask(MANAGER, path="/api/v1/documents/doc-h/chronology").json
    [table] = file["tables"]
    roles = ["date", "time", "end-date", "source", "event", "seen", "notes"]
    assert (column(table["columns"], "role"), file["rows"], file["flagged"]) == (roles, 1, 0)


@pytest.mark.parametrize("kind", ["csv", "xlsx", "pdf"])
def test_dates_that_only_resemble_a_date_of_birth_do_not_stop_a_download(case, kind):
    """The child was born on 3 April 2012: not at noon on a birthday, nor on 4 March."""
    rows = [
        ["1 April 2015 to 3 April 2015", "12:00", "Diary", "A stay on the ward"],
        ["3 April 2011 to 9 May 2012", "", "Diary", "A tenancy was held"],
        ["4 March 2012", "", "Diary", "A scan was made"],
    ]
    case.send("doc-h", rows, headings=["Date", "Time", "Source", "Event"])
    case.confirm("doc-h")
    case.share("doc-h")
    assert column(case.rows(REVIEWER), "date") == ["2011-04-03", "2012-03-04", "2015-04-01"]
    assert case.ask(REVIEWER, path=f"{API}/download?type={kind}").status_code == 200


def test_dates_stay_as_coarse_as_they_were_approved(case):
    """A register that asks for less afterwards shows nothing more."""
    case.site.register({**REGISTER, "dates": {"REVIEWER": "month"}})
    case.send("doc-h", HEALTH)
    case.confirm("doc-h")
    case.share("doc-h")
    case.site.register(REGISTER)
    case.site.work()
    assert column(case.rows(REVIEWER), "date")[:2] == ["[date: February 2016]", "[date: May 2016]"]


def test_a_birth_does_not_stand_between_its_neighbours_days(case):
    """The reviewer may know the month of birth alone, and nothing of a child in no document."""
    sibling = {"label": "Child B", "kind": "person", "role": "sibling", "names": ["Tobias"]}
    case.site.register(
        {**REGISTER, "entries": [*REGISTER["entries"], sibling | {"dob": "2010-01-09"}]}
    )
    case.send("doc-h", [[f"{day}/4/2012", "Diary", f"Entry {day} was made"] for day in (2, 3, 4)])
    case.confirm("doc-h")
    case.share("doc-h")
    dates = ["[date of birth: April 2012]", "2012-04-02", "2012-04-04"]
    assert column(case.rows(REVIEWER), "date") == dates
    assert "2 years" not in case.site.browser(REVIEWER).get(f"{HERE}?person=Child+B", 422)


def test_in_a_new_case_a_relative_reads_days_but_no_birth_and_no_day_from_the_register(case):
    """A birth has no place among her days, so no filter finds its month."""
    born = ["03/04/2012", "Clinic notes", "Amelia Okafor was born"]
    case.send("doc-h", [born, ["04/03/2012", "Diary", "A scan was done"], *HEALTH])
    case.confirm("doc-h")
    case.withhold("doc-h", f"23/05/2016\tCall log\t{SECRET}")
    case.share("doc-h")

    hers = case.rows(MOTHER)
    births = ["[date of birth]"] * 2
    assert column(hers, "date") == [*births, "2016-02-01", "2016-05-22", "[Withheld]"]
    assert set(column(hers, "age")) == {""}
    assert case.rows(MOTHER, **{"from": "April 2012", "to": "April 2012"}) == []
    mother = case.site.browser(MOTHER)
    printed = " ".join(pages(mother.client.get(f"{HERE}/download?type=pdf").data))
    listed = case.ask(MOTHER, path=f"{API}/download?type=csv").text
    assert "22 May 2016" in printed
    assert "2016-05-22" in listed
    for text in (printed, listed, mother.get(HERE), mother.get(f"{HERE}/timeline")):
        assert not re.search(r"April 2012|2012-0[34]|23 May|05-23|10 June", text)


def test_a_relatives_chronology_has_months_while_any_of_her_copies_has(merged):
    """One copy was approved while the register asked for months."""
    merged.site.register(REGISTER | {"dates": {"FAMILY": "month"}})
    merged.site.work()
    merged.share("doc-p")
    merged.site.register(REGISTER)
    merged.site.work()
    merged.share("doc-h")

    assert set(column(merged.rows(MOTHER), "date")) == {"[date: February 2016]", "[date: May 2016]"}


def test_a_withheld_year_dates_no_row_below_it(case):
    """The rows leave their year to the line above them."""
    case.send("doc-h", [["2014", "", ""], ["5 May", "Diary", "A visit was made"], HEALTH[0]])
    case.confirm("doc-h")
    case.withhold("doc-h", "2014")
    case.share("doc-h")
    assert column(case.rows(REVIEWER), "date") == ["2014-05-05", "2016-05-22"]
    assert column(case.rows(MOTHER), "date") == ["2016-05-22", "[Withheld]"]


def test_a_number_that_was_taken_out_does_not_come_back_as_a_time(case):
    """Whatever its column is said to hold."""
    rows = [["1/2/2016", "1742", "Officers called at the house"]]
    case.send("doc-p", rows, "police", headings=["Date", "Collar number", "Event"])
    case.confirm("doc-p", **{"column-1-2": "time"})
    case.share("doc-p")
    assert [column(case.rows(one), "time") for one in (MANAGER, REVIEWER)] == [["17:42"], [""]]


def test_marks_outlast_a_table_that_was_left_out_by_mistake(case):
    """And every document of that agency comes back, also one that was approved meanwhile."""
    case.send("doc-1", HEALTH)
    case.send("doc-2", POLICE)
    case.confirm("doc-1")
    body = {"key": case.rows(MANAGER)[0]["key"], "episode": 1}
    assert case.ask(MANAGER, "PUT", f"{API}/marks", json=body).status_code == 204
    case.confirm("doc-1", **{"table-1": "no"})
    case.share("doc-1", "doc-2")
    case.confirm("doc-1")
    assert column(case.rows(REVIEWER), "episode") == [1, 0, 0, 0, 0, 0]


def test_guests_have_only_what_their_link_is_for(merged):
    """A relative the chronology of her case, an officer what was understood for his request."""
    merged.share("doc-h")

    def status(person, role, bound_to, path):
        now = int(merged.site.clock.now().timestamp())
        claims = AccessClaims(
            TokenKind.GUEST, "intake", person, "lockgate", now, now + 300, session="ses-1",
            revision=1, roles=(role,), agency="health", scopes=(bound_to,),
        )  # fmt: skip
        client = merged.site.app.test_client()
        client.set_cookie("lockgate-access", mint(claims, fake_sign("intake")))
        return client.get(path).status_code

    assert [status(MOTHER, "family", one, HERE) for one in (CASE, "case-2")] == [200, 404]
    asked = (("req-1", "doc-h"), ("req-2", "doc-h"), ("req-1", "doc-p"))
    assert [
        status("per-guest", "agency-officer", request, f"/documents/{document}/chronology")
        for request, document in asked
    ] == [200, 404, 404]


def test_no_agency_sees_what_was_understood_of_a_brought_in_file(merged):
    """The folder may be misfiled, and the page quotes its rows."""
    merged.send("fdoc-h", HEALTH)
    now = int(merged.site.clock.now().timestamp())
    claims = AccessClaims(
        TokenKind.GUEST, "intake", "per-guest", "lockgate", now, now + 300, session="ses-1",
        revision=1, roles=("agency-officer",), agency="health", scopes=("req-1",),
    )  # fmt: skip
    merged.site.hear("person.access-changed", person="per-guest", revision=1, active=True)
    client = merged.site.app.test_client()
    client.set_cookie("lockgate-access", mint(claims, fake_sign("intake")))
    pages = [client.get(f"/documents/{document}/chronology") for document in ("doc-h", "fdoc-h")]
    assert [page.status_code for page in pages] == [200, 404]
    assert merged.ask(MANAGER, path="/api/v1/documents/fdoc-h/chronology").status_code == 200


def test_an_event_that_is_heard_twice_changes_nothing(merged):
    """As after a crash between its work and its acknowledgement."""
    merged.share("doc-h", "doc-p")
    before = merged.rows(REVIEWER)
    for body in merged.site.sent("chronology.requested"):
        merged.site.hear("chronology.requested", **body)
    assert merged.rows(REVIEWER) == before
    assert len(before) == len(HEALTH + POLICE)


def send_with_a_paragraph(case):
    """A confirmed chronology below which a sentence tells one more event; returns its line."""
    sentence = "Becky Okafor rang on 9 March 2016 about shouting."
    case.send("doc-h", POLICE, saved=lambda parts: as_docx([*parts, sentence]))
    case.confirm("doc-h")
    [file] = case.ask(MANAGER, path="/api/v1/documents/doc-h/chronology").json
    return str(file["listed"][0]["line"])


def test_a_listed_line_is_shown_as_redacted_and_can_be_taken_in(case):
    """What is withheld from a relative comes back neither in the list nor as its date."""
    line = send_with_a_paragraph(case)
    case.withhold("doc-h", "9 March 2016 about shouting")
    case.share("doc-h")
    [(place, _, words)] = case.ask(REVIEWER).json["listed"]
    assert place == "doc-h, paragraph 1"
    assert words == "[Mother] rang on 9 March 2016 about shouting."
    mother = case.site.browser(MOTHER)
    for text in (mother.get(HERE), mother.get(f"{HERE}/download?type=csv")):
        assert "rang on" in text
        assert not re.search("9 March|March 2016|shouting", text)
    case.confirm("doc-h", take=line)
    assert "listed" not in case.ask(REVIEWER).json
    assert [case.rows(REVIEWER)[1][one] for one in ("date", "event")] == ["2016-03-09", words]
    assert case.rows(MOTHER)[-1]["date"] == "[Withheld]"
    page = case.site.browser(MANAGER).get("/documents/doc-h/chronology/columns")
    assert re.search(f'value="{line}"\\s+checked', page)
    case.confirm("doc-h")
    assert len(case.rows(REVIEWER)) == len(POLICE)


def test_rows_and_copies_in_the_shape_of_0_2_0_keep_their_meaning(case):
    """They have no text outside tables, so confirming makes the copies anew; the keys stay."""
    line, vault = send_with_a_paragraph(case), case.site.vault
    case.share("doc-h")
    before = case.rows(REVIEWER)

    def shorten(record, context):
        lines, *rest = json.loads(vault.read(record.object, context, MERGER))
        data = json.dumps([[one[:7] for one in lines[: int(line)]], *rest]).encode()
        return replace(
            record, object=vault.seal(f"{record.id}.lines", context, [data], MERGER).object
        )

    with case.site.units() as uow:
        [file] = uow.find(ChronologyFile)
        copies = [(one, uow.get(Edition, one.id)) for one in uow.find(ChronologyCopy)]
    opened = vault.open_value(CASE, "chronology-rows", file.sealed_rows)
    tables, whens, rows, *_ = json.loads(zlib.decompress(opened))
    packed = zlib.compress(json.dumps([tables, whens, [row[:10] for row in rows]]).encode())
    file = replace(file, sealed_rows=vault.seal_value(CASE, "chronology-rows", packed))
    old = [shorten(file, lines_context(file)), *(shorten(a, edition_context(b)) for a, b in copies)]
    with case.site.units() as uow:
        for record in old:
            uow.save(record)
        uow.commit()
    assert case.rows(REVIEWER) == before
    case.confirm("doc-h", take=line)
    first, taken, last = case.rows(REVIEWER)
    assert ([first, last], taken["date"]) == (before, "2016-03-09")


def test_a_file_that_is_sent_twice_gives_its_rows_once(case):
    """Nor is its reader told that the second gave none."""
    for document in ("doc-1", "doc-2"):
        case.send(document, POLICE, "police")
    case.confirm("doc-1")
    case.share("doc-2")
    assert len(case.rows(MANAGER)) == len(case.rows(REVIEWER)) == len(POLICE)
    case.share("doc-1")
    answer = case.ask(REVIEWER).json
    assert answer["total"] == len(POLICE)
    assert not answer.get("incomplete")


@pytest.mark.parametrize("order", [("doc-1", "doc-2"), ("doc-2", "doc-1")])
def test_leaving_one_file_out_keeps_the_rows_of_another_with_its_headings(case, order):
    """Whichever is answered first, and the answer can be changed."""
    case.send("doc-1", POLICE, "police")
    case.send("doc-2", HEALTH, "police")
    for document in order:
        case.confirm(document, **{"table-1": "yes" if document == "doc-1" else "no"})
    assert len(case.rows(MANAGER)) == len(POLICE)
    case.confirm("doc-2")
    assert len(case.rows(MANAGER)) == len(POLICE) + len(HEALTH)


def test_a_note_stays_on_its_row_when_one_of_two_equal_files_goes(case):
    """The row that she reads then comes from the other file."""
    for document in ("doc-1", "doc-2"):
        case.send(document, POLICE, "police")
    case.confirm("doc-1")
    for document in ("doc-1", "doc-2"):
        case.share(document)
    body = {"key": case.rows(REVIEWER)[0]["key"], "episode": 1, "note": "Ask about this"}
    assert case.ask(REVIEWER, "PUT", f"{API}/marks", json=body).status_code == 204
    case.confirm("doc-1", **{"table-1": "no"})
    first, *_ = case.rows(REVIEWER)
    assert (first["episode"], first["note"]) == (1, "Ask about this")
