"""The installed model is used whole, or its fault is told; it is never skipped in silence."""

import json
import struct
from dataclasses import replace

import pytest
from click.testing import CliRunner

from services.cli import cli
from services.commands.doctor import name_model, readiness
from services.commands.doctor.check import ATTENTION, BROKEN, OK
from services.commands.models.fetching import fetch_model
from services.hosting.name_model import open_name_model
from services.redaction.engine.detection.detectors import make_detections
from services.redaction.ner import processes
from services.redaction.ner.installed import MANIFEST, find_installed
from services.redaction.ner.published import STAND_IN
from shared.domain.errors import Corrupt, Unavailable
from shared.ports.sandbox import Limits
from tests.builders.detectors.tiny_model import list_process_ids
from tests.builders.redaction import site as sites
from tests.builders.redaction.titles import TITLE, site, type_title  # noqa: F401


@pytest.fixture
def installed(tiny, settings, tmp_path):
    """The tiny model in its folder."""
    fetch_model(tiny, tmp_path / "source", settings.models_dir)
    return find_installed(settings.models_dir)


def change_manifest(installed, **changes):
    """Rewrite fields of the manifest."""
    file = installed.graph.with_name(MANIFEST)
    file.write_text(json.dumps(json.loads(file.read_text()) | changes))


def damage_graph(installed):
    """Change the graph so that it still loads."""
    installed.graph.write_bytes(installed.graph.read_bytes().replace(b"bert", b"burt"))


def check_model(settings):
    """What the group "ready for real records" says of the model."""
    found = readiness.check_readiness(settings, "redaction", None)
    return next(one for one in found if one.name == name_model.NAME)


def test_words_are_scored_by_the_models_own_labels_in_their_order(installed, settings):
    """Also when several processes share a text; none starts before it is needed."""
    model = open_name_model(settings, jobs=2)
    assert list_process_ids(model) == []
    text = "\n".join(f"{'saw ' * count}Okafor saw LEEDS" for count in range(40))
    found = [
        (text[one.start : one.end], round(one.person), round(one.place))
        for one in model.score_words(text)
    ]
    assert found == [("Okafor", 1, 0), ("LEEDS", 0, 1)] * 40
    assert 1 <= len(list_process_ids(model)) <= 2


@pytest.mark.parametrize(
    ("spoil", "code"),
    [
        (damage_graph, "model-damaged"),
        (lambda one: one.graph.unlink(), "model-damaged"),
        (lambda one: one.graph.with_name(MANIFEST).write_text("[]"), "model-damaged"),
        (lambda one: change_manifest(one, **{"vocab.txt": "[UNK]"}), "model-damaged"),
        (lambda one: change_manifest(one, recipe=0), "model-outdated"),
        (lambda one: change_manifest(one, commit="0" * 40), "model-outdated"),
        (lambda one: change_manifest(one, name="somebody/else"), "model-outdated"),
    ],
)
def test_a_spoilt_model_is_not_opened_until_it_is_fetched_again(
    installed, tiny, settings, tmp_path, spoil, code
):
    """Or is turned off."""
    spoil(installed)
    with pytest.raises(Corrupt, match=rf"{code}.*lockgate models fetch"):
        open_name_model(settings)
    assert open_name_model(replace(settings, ner=False)) is None
    assert fetch_model(tiny, tmp_path / "source", settings.models_dir)
    assert find_installed(settings.models_dir) == installed


def test_a_graph_that_changes_after_the_start_is_not_run(installed, settings):
    """Each process checks it again."""
    model = open_name_model(settings)
    damage_graph(installed)
    with pytest.raises(Unavailable, match=r"model-failed.*file-damaged"):
        model.score_words("saw okafor")


@pytest.mark.parametrize(
    "frame", [{}, b"", bytes(48), *(struct.pack("8f", *[one] * 8) for one in (-1, 2, float("nan")))]
)
def test_an_answer_that_cannot_be_is_a_failure(frame):
    """Too few tokens or too many, or a chance that is none."""
    with pytest.raises(Unavailable, match="model-failed"):
        processes._read_answers(frame, [[1, 2]])


@pytest.mark.slow
def test_a_file_is_held_back_when_the_model_fails(installed, settings, tmp_path, monkeypatch):
    """The rules do not go on without it."""
    monkeypatch.setattr(processes, "LIMITS", Limits(frame_bytes=10))
    monkeypatch.chdir(tmp_path)
    (tmp_path / "people.json").write_text('{"entries": []}')
    (tmp_path / "note.txt").write_text("The teacher saw okafor.")
    words = "redact --register people.json --audience PUBLIC --out out note.txt"
    assert CliRunner().invoke(cli, words.split()).exit_code == 3
    (row,) = json.loads((tmp_path / "out" / "report.json").read_text())
    assert (row["status"], row["reason"], row["output"]) == ("quarantined", "model-failed", [])


def test_the_page_of_titles_does_not_ask_the_model(request, monkeypatch):
    """It refuses what the rules find, and the model reads the title before it leaves."""
    asked = []
    detect, quick = make_detections((), "", lambda text, _case: asked.append(text))
    build = sites.build
    monkeypatch.setattr(
        sites, "build", lambda **given: build(**given, detect=detect, detect_in_requests=quick)
    )
    opened = request.getfixturevalue("site")
    type_title(opened, "Call from 07700 900417", 422)
    type_title(opened, TITLE)
    assert asked == []
    opened.through("doc-1")
    assert TITLE in asked


@pytest.mark.slow
def test_doctor_says_what_the_model_lacks_and_what_to_run(tiny, settings, tmp_path, monkeypatch):
    """Absent, working, a stand-in, turned off and damaged."""
    monkeypatch.setattr(readiness.machine, "heic", lambda: readiness.Check("", OK, ""))
    absent = check_model(settings)
    assert (absent.verdict, "lockgate models fetch" in absent.do) == (ATTENTION, True)
    fetch_model(tiny, tmp_path / "source", settings.models_dir)
    monkeypatch.setattr(name_model, "DEFAULT", tiny)
    assert check_model(settings).verdict == OK
    monkeypatch.setattr(name_model, "DEFAULT", STAND_IN)
    assert "is for tests" in check_model(settings).finding
    assert check_model(replace(settings, ner=False)).do == "unset LOCKGATE_NER"
    damage_graph(find_installed(settings.models_dir))
    assert check_model(settings).verdict == BROKEN
