"""In Chromium: trying one file, and bringing in the folder of a finished case."""

from datetime import UTC, datetime

import pytest
from click.testing import CliRunner
from playwright.sync_api import expect

from services.cli import cli
from services.commands.demo.stories import files
from services.commands.demo.stories.people import present_code, sign_ins
from services.commands.demo.stories.story import Story
from shared.web.settings import WebSettings
from tests.browser.task_steps import open_tab
from tests.browser.visitor import arrive
from tests.installations import Lockgate, fresh_settings

pytestmark = [pytest.mark.server, pytest.mark.slow]
NESTED = ("Health/0-19 service", "Health/GP", "Minutes", "Returns/Flats", "Returns/School")
KINDS = (
    "police",
    "health",
    "education",
    "housing",
    "probation",
    "voluntary",
    "local-authority",
    "other",
)
DAYS = {"aware_on": 4, "notified_on": 6, "sent_on": 25, "closed_on": 29}


@pytest.fixture
def trial(browser, tmp_path):
    """An empty trial, and somebody on its first page."""
    lockgate, faults = Lockgate(fresh_settings(tmp_path / "data")), []
    try:
        new = arrive(
            browser, lockgate.settings.base_url, "manager", sign_ins(lockgate.settings), faults
        )
        new.page.goto("/")
        yield lockgate, new
        new.page.context.close()
    finally:
        lockgate.stop()
    assert faults == []


def _switch(visitor, person):
    visitor.page.get_by_label("Trial role").select_option(person)
    with visitor.page.expect_navigation():
        visitor.page.get_by_role("button", name="Switch").click()


def test_a_file_is_seen_redacted_in_three_presses(trial):
    """The box, the name and the button. The bar then stays on its case."""
    _, new = trial
    page = new.page
    new.look("first page")
    page.set_input_files(
        "#file", {"name": "a.pdf", "mimeType": "", "buffer": files.police_report()}
    )
    new.fill(child="Tilly Doyle", parent="Liam Doyle")
    new.press("Try this file")
    new.reads("Their copy")
    source, copy = page.locator(".lockgate-beside > div").all_inner_texts()
    assert ("Tilly" in source, "Tilly" in copy, "[Child A" in copy) == (True, False, True)
    picture = page.get_by_alt_text("Page 1 of the original")
    picture.scroll_into_view_if_needed()  # It is lazy.
    expect(picture).not_to_have_js_property("naturalWidth", 0, timeout=60_000)
    new.follow("Family: Parent", "beside")
    new.press("Open the workbench")
    new.reads("to decide")
    new.look("workbench")
    for person in ("reviewer", "manager"):
        _switch(new, person)
    assert "/cases/case-" in page.url
    page.goto("/trial")
    new.press("Take an example")
    new.reads("[Sibling 1]")
    new.look("example")
    page.goto("/trial")
    page.set_input_files("#file", {"name": "a.pdf", "mimeType": "", "buffer": b"%PDF-1.4 cut"})
    new.fill(child="Tilly Doyle")
    new.press("Try this file")
    new.reads("This file cannot be read")
    new.look("refused")


def _make_folder(folder, count):
    for name in (*KINDS, "Nursery"):
        (folder / name).mkdir(parents=True)
    for number in range(count):
        (folder / KINDS[number % 8] / f"note {number}.txt").write_text(f"Tilly, visit {number}.")
    (folder / "police/Thumbs.db").write_bytes(b"\0")
    (folder / "police/cut.pdf").write_bytes(files.police_report()[:900])
    (folder / "police/twice.txt").write_text("Tilly, visit 0.")
    return folder


def _drop(page, folder):
    box, devtools = page.locator("#folder").bounding_box(), page.context.new_cdp_session(page)
    data = {"items": [], "files": [str(folder)], "dragOperationsMask": 1}
    for step in ("dragEnter", "dragOver", "drop"):
        devtools.send(
            "Input.dispatchDragEvent",
            {"type": step, "x": box["x"] + 40, "y": box["y"] + 40, "data": data},
        )


@pytest.mark.long
@pytest.mark.parametrize("count", [8, 300])
def test_a_finished_case_is_brought_in(trial, tmp_path, count):
    """Without an email or a late clock. Given again, the folder adds nothing."""
    lockgate, manager = trial
    page, loads, folder = manager.page, [], _make_folder(tmp_path / "case", count)
    manager.press("Partnership business manager")
    page.on("load", lambda _: loads.append(page.url))
    manager.navigate("Cases")
    manager.follow("Bring in an existing case")
    page.get_by_label("Working Together 2023").check()
    page.get_by_label("It is finished").check()
    for name, day in DAYS.items():
        manager.day(name, datetime(2024, 11, day, tzinfo=UTC))
    manager.fill(child_name="Tilly Doyle")
    manager.press("Continue to the files")
    _drop(page, folder)
    for kind in KINDS[4:]:
        page.get_by_label(f"{kind} (").select_option(f"new:{kind}")
    manager.look("whose")
    for wait in (page.set_default_timeout, page.set_default_navigation_timeout):
        wait(60_000 + 2_000 * count)  # the next page comes after the last file
    manager.press("Confirm and bring in")
    account = f"Accepted: {count}. Repeated: 1. Not accepted: 3."
    page.get_by_text(account).wait_for()
    assert len(loads) <= 6
    for name in ("police/cut.pdf", "police/Thumbs.db", "Nursery/"):
        expect(page.get_by_text(name)).to_be_visible()
    manager.look("account")
    page.set_input_files("#folder", folder)
    manager.press("Confirm and bring in")
    manager.reads(account)
    manager.follow("the documents", "list")
    manager.reads("Returns: 8 of 8 are in")
    manager.reads("education/note ")
    manager.back()
    open_tab(manager, "Deadlines")
    assert not page.locator(".govuk-tag").get_by_text("late").count()
    assert not list(lockgate.settings.data_dir.rglob("*.eml"))


def _make_nested_folder(folder):
    for number, name in enumerate(NESTED):
        (folder / name).mkdir(parents=True)
        (folder / name / "note.txt").write_text(f"Tilly, visit {number}.")
    return folder


def _list_agencies(manager, case):
    """By folder, the kind of the agency that has its file, or else the agency's id."""
    kinds = {agency["id"]: agency["kind"] for agency in manager.api("GET", "/api/v1/agencies")}
    lines = manager.api("GET", f"/api/v1/cases/{case}/folder")
    return {
        line["path"].removesuffix("/note.txt"): kinds.get(line["agency"], line["agency"])
        for line in lines
    }


@pytest.mark.long
def test_nested_folders_are_assigned_one_by_one_or_together_and_can_be_moved(trial, tmp_path):
    """None is preselected as the hospital's, and the minutes need no agency."""
    lockgate, manager = trial
    page, folder = manager.page, _make_nested_folder(tmp_path / "case")
    dates = {"guidance": "WT2023", "stage": "not-notified", "aware_on": "2024-11-04"}
    by_api = lockgate.players()["manager"]
    case = by_api.api("POST", "/api/v1/existing-cases", json=dates)["id"]
    agencies = by_api.api("GET", "/api/v1/agencies")
    assert [agency["kind"] for agency in agencies].count("health") == 1
    manager.press("Partnership business manager")
    page.goto(f"/cases/{case}/folder")
    _drop(page, folder)
    page.get_by_text("Files found: 5").wait_for()
    assert {select.input_value() for select in page.locator("#folder-rows select").all()} <= {
        "unknown",
        "each",
    }
    page.get_by_role("button", name="Confirm and bring in").click()
    manager.look("unanswered")
    expect(page.get_by_label("Health/0-19 service (")).to_be_focused()

    page.get_by_label("Everything in Health (").select_option("new:health")
    page.get_by_label("Everything in Returns (").select_option("new:housing")
    page.get_by_label("Returns/School (").select_option("new:education")
    page.get_by_label("Minutes (").select_option(label="The partnership's own records")
    manager.look("nested")
    manager.press("Confirm and bring in")
    page.get_by_text("Accepted: 5.").wait_for()
    kinds = ["health", "health", "partnership-records", "housing", "education"]
    assert _list_agencies(by_api, case) == dict(zip(NESTED, kinds, strict=True))

    page.set_input_files("#folder", folder)
    page.get_by_label("Returns/Flats (").select_option("new:voluntary")
    page.get_by_text("1 file will be moved from Returns").wait_for()
    manager.look("moving")
    manager.press("Confirm and bring in")
    page.get_by_text("Moved from Returns").wait_for(state="attached")
    page.get_by_text("Accepted (5)").click()
    manager.look("moved")
    assert _list_agencies(by_api, case)["Returns/Flats"] == "voluntary"
    page.goto(f"/redaction/cases/{case}/board")
    manager.reload_until("Minutes/note.txt")
    assert "The partnership's own records" in page.text_content("main")


@pytest.mark.long
def test_the_command_line_brings_in_a_case(trial, tmp_path):
    """And the page's account is the same."""
    lockgate, manager = trial
    dates = tmp_path / "dates.toml"
    dates.write_text('guidance = "WT2023"\nstage = "not-notified"\naware_on = 2024-11-04')
    words = ["bring-in", "--url", lockgate.settings.base_url, "--email", "manager@example.org"]
    words += [f"--agency={kind}=The {kind}:{kind}" for kind in KINDS]
    words += ["--dates", str(dates), str(_make_folder(tmp_path / "case", 8))]
    typed = f"{manager.password}\n{present_code(lockgate.settings, 'manager')}\ny\n"
    done = CliRunner().invoke(cli, words, input=typed)
    assert done.exit_code == 3, done.output
    assert "Accepted: 8. Repeated: 1. Not accepted: 3." in done.output
    manager.press("Partnership business manager")
    manager.navigate("Cases")
    manager.follow("CSPR-", "case")
    for link in ("Close as a duplicate", "Pass to another area"):
        manager.follow(link)
        manager.back()
    manager.page.goto(f"{manager.page.url.partition('#')[0]}/folder")
    manager.reads("Accepted: 8. Repeated: 1. Not accepted: 3.")


@pytest.mark.long
def test_a_partner_confirms_the_earlier_decision(trial):
    """The case's page leads there."""
    lockgate, partner = trial
    story = Story(lockgate.players(), lambda _line: None)
    days = dict.fromkeys(("aware_on", "notified_on", "sent_on", "decided_on"), "2024-11-04")
    sent = {"guidance": "WT2023", "stage": "local-review", **days}
    story.case = story.players["manager"].api("POST", "/api/v1/existing-cases", json=sent)["id"]
    story.invite()
    partner.press("Partnership business manager")
    _switch(partner, "la-partner")
    partner.page.goto(f"/cases/{story.case}")
    partner.page.get_by_role("link", name="Confirm the earlier decision", exact=True).click()
    partner.page.get_by_label("4 November 2024").check()
    partner.look("earlier decision")
    partner.press("Confirm")
    partner.reads("Your confirmation has been recorded")


_ASK_MANY_TIMES = """async (count) => {
  const { ask } = await import(document.querySelector('script[src*="/lockgate."]').src);
  window.asked = 0;
  window.fetch = async () => { window.asked += 1; return { status: 200 }; };
  (async () => { for (let n = 0; n < count; n += 1) await ask("/"); })();
}"""


@pytest.mark.long
def test_uploads_stay_within_the_sites_limit_on_requests(trial):
    """A folder of small files must not shut out everybody who shares the office's address."""
    page, limit = trial[1].page, int(WebSettings(secret_key=b"k" * 32).rate_limit.split()[0])
    page.clock.install()
    page.reload()

    page.evaluate(_ASK_MANY_TIMES, limit)
    assert 0 < page.evaluate("window.asked") < limit * 0.75

    page.clock.run_for(61_000)
    assert page.evaluate("window.asked") == limit
