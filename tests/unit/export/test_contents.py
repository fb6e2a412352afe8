"""An export has the merged chronology, and sets quarantined files apart."""

import csv
import json
import subprocess
from pathlib import Path

import lxml.html
import pytest

from tests.builders import exports as kit
from tests.builders import files, protected_files
from tests.builders.exports import interrupt_export, run_sql
from tests.security.canary.site import open_site
from tests.security.canary.story import Story
from tests.servers import program

pytestmark = pytest.mark.slow

LOCKED = protected_files.make_pdf()
ENDLESS = b"a,b\n" * 200_002
HEADINGS = "Date,Source of Information,Significant Event\n"
TABLES = {
    "first": "01/11/2025,Register,Absent all day.\n05/11/2025,Register,{name} came in hungry.\n",
    "second": "03/11/2025,Diary,=Rang the home twice.\n06/11/2025,Diary,Left a message there.\n",
    "wrong": "02/11/2025,Diary,Another pupil was late.\n04/11/2025,Diary,That pupil was ill.\n",
}


def send(story: Story, name: str, data: bytes) -> str:
    """The document that the school's system makes of a file."""
    sender = story.people["school"]
    sent = {"size": len(data), "name": name, "replaces": None, "sha256": None}
    upload = story.fill(sender, f"{story.requests['school']}/uploads", media_type="a/b", **sent)
    place = f"/api/v1/uploads/{upload['id']}"
    sender.call("PATCH", place, data=data, headers={"Upload-Offset": "0"})
    sender.call("POST", f"{place}/complete")
    shown = sender.call("GET", place)
    assert shown["state"] == "accepted", shown
    return shown["document"]


def confirm_columns(story: Story, document: str) -> None:
    """As Lockgate recognised them."""
    place = f"/redaction/api/v1/documents/{document}/chronology"
    (file,) = story.manager.call("GET", place)
    tables = {one["mapping"]: [it["role"] for it in one["columns"]] for one in file["tables"]}
    story.fill(story.first.officer, f"{place}/columns", item=file["item"], tables=tables)


@pytest.fixture(scope="module")
def story(tmp_path_factory):
    """E-01 to E-03 are chronologies, the last withdrawn; nobody confirmed that in E-04."""
    with open_site(tmp_path_factory.mktemp("story")) as site:
        story = Story(site)
        story.open_first_case()
        story._issue_requests(story.first, "school")
        name = story.markers.words["register Child A"].title()
        tables = [(HEADINGS + one.format(name=name)).encode() for one in TABLES.values()]
        story.returns = [send(story, "events.csv", one) for one in tables]
        confirm_columns(story, story.returns[0])
        story.approve(story.first, story.returns[0], "REVIEWER")
        story.manager.post(f"/api/v1/documents/{story.returns[2]}/withdraw", reason="wrong-child")
        send(story, "more.csv", b"Date,Event\n07/11/2025,Seen in class.\n08/11/2025,Seen again.\n")
        story.returns += [
            send(story, "log.csv", ENDLESS),
            send(story, "mail.eml", files.eml("See this.", attachments={"a.pdf": LOCKED})),
        ]
        row = story.manager.call("GET", f"/redaction{story.first.api}/chronology")["rows"][0]
        marks = f"/redaction{story.first.api}/chronology/marks"
        story.fill(story.manager, marks, key=row["key"], episode=2)
    return story


@pytest.fixture
def place(story, tmp_path):
    """An installation of one test's own, on which the case's export is agreed."""
    made = kit.copy_installation(story, tmp_path / "data")
    kit.agree_export(made, story, story.first.id)
    return made


def export(place, story, status: int = 0) -> Path:
    """The case's folder in a finished export."""
    out = place.folder.with_name("out")
    done = place.run("export", "--out", out, "--case", story.reference)
    assert done.exit_code == status, done.output
    kit.check_manifest(out)
    return out / "cases" / story.reference


def read_events(case: Path) -> list[dict]:
    """The rows of its chronology."""
    return json.loads((case / "chronology.json").read_text())


def test_quarantined_files_are_set_apart_with_their_reasons(place, story):
    """A whole document and an attachment: each exact, and opened by no click."""
    case = export(place, story)
    apart = kit.read_files(case / "quarantined")
    warning = apart.pop("README.txt").decode()
    assert sorted(apart.values()) == sorted([ENDLESS, LOCKED])
    listed = [one for one in kit.list_documents(case.parents[1]) if one["reason"]]
    assert [one["reason"] for one in listed] == ["file-encrypted", "table-too-large"]
    page = lxml.html.parse(case / "index.html")
    for one in listed:
        name = one["path"].rpartition("/")[2]
        assert (name.endswith(".quarantined"), one["reason"] in name) == (True, True)
        assert name in warning
        assert name in page.getroot().text_content()
    assert "harmful" in warning
    assert "more than 200,000 rows" in warning
    assert not [one for one in page.xpath("//a/@href") if one.endswith(".quarantined")]
    rest = {path: data for path, data in kit.read_files(case).items() if "quarantined" not in path}
    assert not {ENDLESS, LOCKED} & set(rest.values())
    (mail,) = (one for one in kit.list_documents(case.parents[1]) if one["file_name"] == "mail.eml")
    assert (mail["group"], mail["holds_quarantined"]) == ("originals", True)
    assert "2 quarantined" in (case.parents[1] / "index.html").read_text()


def test_a_withdrawn_file_stays_out_even_if_it_was_quarantined(place, story):
    """Intake's word counts before redaction has heard it, also in a resumed export."""
    interrupt_export(place, place.folder.with_name("out"), "--case", story.reference)
    withdraw = "UPDATE document SET state = 'withdrawn' WHERE id IN (?, ?)"
    run_sql(place, "intake", withdraw, story.returns[1], story.returns[3])
    everything = b"".join(kit.read_files(export(place, story)).values())
    assert not [one for one in (ENDLESS, b"Rang the home", b"Another pupil") if one in everything]


def test_the_chronology_is_merged_with_names(place, story):
    """By date, with citations and episodes; a file whose columns nobody confirmed is listed."""
    case = export(place, story)
    events = read_events(case)
    assert [(one["date"][-2:], one["reference"]) for one in events] == [
        ("01", "E-01, row 1"), ("03", "E-02, row 1"), ("05", "E-01, row 2"), ("06", "E-02, row 2"),
    ]  # fmt: skip
    assert story.markers.words["register Child A"].title() in events[2]["event"]
    assert "Key practice episode 2" in events[0]["notes"]
    rows = list(csv.DictReader((case / "chronology.csv").read_text("utf-8-sig").splitlines()))
    assert [one["event"][:2] for one in rows[:2]] == ["Ab", "'="]
    page = (case / "index.html").read_text()
    assert 'href="chronology.csv"' in page
    assert "Rows of E-04 in the chronology</td><td>nobody confirmed" in page


def test_the_chronology_outlives_the_source_documents(place, story):
    """Its rows then have the words of a redacted copy, and the index says whose."""
    with place.vault() as vault:
        vault.destroy_sources(story.first.id, story.ids["manager"], story.ids["partner"])
    case = export(place, story)
    assert [one["event"] for one in read_events(case)] == [
        "Absent all day.",
        "[Child A] came in hungry.",
    ]
    page = (case / "index.html").read_text()
    assert "copies for the Independent reviewer" in page
    assert "Rows of E-02 in the chronology</td><td>destroyed" in page
    assert not (case / "quarantined").exists()


def test_damaged_lines_cost_only_their_own_rows(place, story):
    """The export says so in its exit status."""
    (lines,) = run_sql(
        place,
        "redaction",
        "SELECT object FROM chronology_file WHERE document = ?",
        story.returns[1],
    )
    (blob,) = run_sql(place, "storage", "SELECT blob FROM object WHERE id = ?", lines)
    next(place.folder.rglob(f"{blob.rpartition('/')[2]}*")).write_bytes(b"rotten")
    case = export(place, story, 3)
    assert [one["reference"] for one in read_events(case)] == ["E-01, row 1", "E-01, row 2"]
    assert "Rows of E-02 in the chronology</td><td>damaged" in (case / "index.html").read_text()


@pytest.mark.outside
def test_an_export_of_0_3_0_passes_the_checks_of_the_format_page(tmp_path):
    """That release made it of the short story. A changed file fails them."""
    program("openssl")
    archive = Path(__file__).with_name("export-0.3.0.tar.gz")
    subprocess.run([program("tar"), "-xzf", archive, "-C", tmp_path], check=True)
    page = (Path(__file__).parents[3] / "docs/formats/export.md").read_text()
    script = page.partition("```sh\n")[2].partition("```")[0]
    kit.check_manifest(tmp_path)
    for passes in (True, False):
        done = subprocess.run(["sh", "-ec", script], cwd=tmp_path, check=False)
        assert (done.returncode == 0) is passes
        next(tmp_path.rglob("originals/*")).write_text("changed")
