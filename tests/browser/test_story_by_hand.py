"""The whole story through pages, with real files, each person in a browser of their own."""

import hashlib
import io
import json
import zipfile
from functools import partial
from pathlib import Path

import pytest

from services.commands.demo.stories import cast, files
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import DECISION
from services.intake.domain.decision.decisions import Outcome
from services.redaction.proof.verify import verify_files
from tests.browser import (
    desk_steps,
    file_steps,
    reading_steps,
    review_steps,
    start_steps,
    writing_steps,
)
from tests.browser.cast import Cast
from tests.browser.task_steps import do_task, open_case

pytestmark = [pytest.mark.server, pytest.mark.slow, pytest.mark.long]

NEW = "new-officer"


@pytest.fixture
def people(lockgate, browser) -> Cast:
    """The people of the story."""
    return Cast(browser, lockgate.settings.base_url, sign_ins(lockgate.settings))


@pytest.fixture
def paths(tmp_path) -> dict[str, list[Path]]:
    """The agencies' files, as they lie on the officers' desks."""
    found: dict[str, list[Path]] = {}
    for agency, name, make in (
        *file_steps.SENT,
        ("wrong", "note.txt", files.wrong_child),
        ("broken", "broken.pdf", lambda: files.police_report()[:900]),
    ):
        path = tmp_path / name
        path.write_bytes(make())
        found.setdefault(agency, []).append(path)
    return found


@pytest.mark.usefixtures("without_ocr")
def test_the_story_by_hand_without_ocr(people, paths, tmp_path):
    """The officer withholds the scan, and all else is the same."""
    test_the_story_by_hand(people, paths, tmp_path)


def test_the_story_by_hand(people, paths, tmp_path):
    """From the first invitation to the Panel's receipt, nobody needs anything but pages."""
    reference, link = _prepare(people)
    _answer(people, paths, link)
    count = len(file_steps.SENT)
    _redact(people, count)
    reading_steps.let_relatives_download(people("manager"))
    bundles = {
        key: reading_steps.read_bundle(people(key), reference, documents)
        for key, documents in {"reviewer": count, "family-one": 1, "family-two": 1}.items()
    }
    _is_clean(bundles["family-two"], "Father A", tmp_path / "two")
    _is_clean(bundles["family-one"], "Father B", tmp_path / "one")
    assert len(set(bundles.values())) == len(bundles)
    _decide(people, reference)
    people.saw_no_fault()


def _prepare(people: Cast) -> tuple[str, str]:
    """The administrator and the manager set everything up."""
    administrator, manager = people("administrator"), people("manager")
    link = desk_steps.invite_officer(administrator)
    desk_steps.give_role(administrator)
    manager.navigate("Cases")
    manager.follow("Bank holidays")
    reference = desk_steps.open_case(manager)
    for task, step in (
        ("Record the notification", partial(start_steps.notify, reference=reference)),
        ("Threshold decision", start_steps.weigh_threshold),
        ("Register of people and places", desk_steps.fill_register),
        ("People on this case", desk_steps.add_people),
        ("Who signs", desk_steps.appoint_partners),
        ("Ask agencies for records", desk_steps.ask_agencies),
    ):
        do_task(manager, task)
        step(manager)
    return reference, link


def _answer(people: Cast, paths: dict[str, list[Path]], link: str) -> None:
    """The agencies answer, one with a mistake of each kind, one with nothing."""
    newcomer = people.comes(NEW)
    file_steps.join(newcomer, link)
    file_steps.open_request(newcomer)
    file_steps.sign_nil_return(newcomer)
    for agency in ("police", "hospital", "school"):
        officer = people(f"{agency}-officer")
        file_steps.open_request(officer)
        file_steps.send(officer, *paths[agency])
        receipt = file_steps.keep_receipt(officer)
        sums = {hashlib.sha256(path.read_bytes()).hexdigest() for path in paths[agency]}
        assert json.loads(receipt)["fields"]["sha256"] in sums
        if agency == "police":
            file_steps.send_broken(officer, paths["broken"][0])
        if agency == "hospital":
            file_steps.send(officer, *paths["wrong"])
            file_steps.pull_back(officer, paths["wrong"][0].name)
            officer.back()
        file_steps.finish(officer)


def _redact(people: Cast, count: int) -> None:
    """One person decides, another approves; until then nobody reads anything."""
    officer = people("redaction-officer")
    review_steps.wait_for_queue(officer, count)
    review_steps.decide_first(officer)
    review_steps.decide_rest(officer)
    review_steps.try_own_approval(officer)
    reading_steps.has_nothing_yet(people("reviewer"))
    review_steps.approve_all(people("approver"), count)
    for father in ("Father A", "Father B"):
        review_steps.give_first_page(officer, people("approver"), father)


def _decide(people: Cast, reference: str) -> None:
    """The partners decide, the pack leaves, and the record shows it all."""
    manager = people("manager")
    open_case(manager, reference)
    do_task(manager, "Write the rapid review")
    writing_steps.write_section(manager, "What happened", "Child A was admitted to hospital.")
    writing_steps.write_section(manager, "Equality and diversity", "The family had little money.")
    writing_steps.send_review(manager)
    review_steps.redact(people("redaction-officer"), "R-01")
    review_steps.approve(people("approver"), "R-01", "PANEL")
    do_task(manager, "Write the decision")
    manager.follow("Write the decision", "the decision's form")
    writing_steps.write_decision(manager, Outcome.COMMISSION, DECISION["rationale"])
    for key, _ in desk_steps.SEATS:
        reading_steps.sign(people(key), reference)
    reading_steps.see_clock_stopped(manager, reference)
    assert reading_steps.collect_pack(people("panel"))
    reading_steps.read_log(people("auditor"), reference)
    for place in ("Dead letters", "Correspondence", "Agencies"):
        people("administrator").navigate(place)


def _is_clean(bundle: bytes, of: str, folder: Path) -> None:
    """The verifier finds nothing of one parent in what the other was given."""
    entry = {"label": of, "kind": "person", "names": cast.values_of(of)[:2]}
    register = json.dumps({"case": "story", "entries": [entry]})
    with zipfile.ZipFile(io.BytesIO(bundle)) as archive:
        archive.extractall(folder)
    held = [(path.name, path) for path in folder.rglob("*") if path.is_file()]
    report = verify_files(register, held)
    assert held
    assert report.clean, f"{len(report.findings)} places of {of}"
