"""The real model, from its publisher's files to proposals."""

import hashlib
import json
import os
import signal
from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.story import Story
from services.hosting.name_model import open_name_model
from services.redaction.ner import processes
from services.redaction.ner.head import load_head
from services.redaction.ner.installed import RECIPE, find_installed
from services.redaction.ner.judge import LAYER, load_judge
from services.redaction.ner.program import open_first_layers, open_session
from services.redaction.ner.published import DEFAULT, STAND_IN, WEIGHTS
from services.redaction.ner.recall import recall_answers
from shared.adapters.sandbox import landlock
from shared.domain.errors import Unavailable
from shared.settings import load_settings
from tests.builders.detectors.tiny_model import list_process_ids
from tests.installations import Lockgate, fresh_settings
from tests.name_model import run_lockgate

SENTENCE = "The social worker visited Chao at school and then rang Fang about the visit."
GRAPHS = {(DEFAULT.name, 1): "9392a808cc086d72", (STAND_IN.name, 1): "bf7e970354413631"}


@pytest.fixture
def texts(published) -> list[str]:
    """The sentence in each letter case that the model is meant for."""
    return [SENTENCE, SENTENCE.lower(), SENTENCE.upper()] if published[0].uncased else [SENTENCE]


@pytest.fixture
def model(models_dir):
    """The model as the service opens it."""
    return open_name_model(replace(load_settings(), ner=True, models_dir=models_dir))


def list_people(model, text):
    """The words that the model takes for people."""
    return [text[one.start : one.end] for one in model.score_words(text) if one.person > 0.5]


def test_the_recipe_has_a_new_number_whenever_the_graph_changes(published, models_dir):
    """Otherwise an installation would keep its old graph unnoticed."""
    assert find_installed(models_dir).sha256[:16] == GRAPHS[published[0].name, RECIPE]


def test_the_cut_graph_gives_the_state_that_the_whole_graph_has_at_that_layer(models_dir):
    """The judge and the head were fitted to the whole graph's."""
    graph, ids = str(find_installed(models_dir).graph), {"ids": np.array([[101, 2198, 8369, 102]])}
    [state] = open_first_layers(graph, LAYER).run(None, ids)
    assert np.array_equal(state, open_session(graph, LAYER).run(None, ids)[1])


def test_only_the_default_model_has_a_head_and_it_reads_the_judges_layer(published, models_dir):
    """Another model runs whole."""
    installed = find_installed(models_dir)
    if published[0] == DEFAULT:
        assert load_head(installed).layer == LAYER
    assert load_head(replace(installed, model=STAND_IN)) is None


def test_the_heads_answers_are_stored_apart_from_those_of_release_0_6_0(name_model, models_dir):
    """That release's are still looked for, under the name that it gave them."""
    installed, sought = find_installed(models_dir), []
    released = hashlib.sha256(f"{installed.sha256} {load_judge(installed).sha256}".encode())
    with recall_answers(lambda _: {}, lambda name: sought.append(name) or {}) as recall:
        name_model.score_words(SENTENCE)
    assert sought == [released.hexdigest()]
    assert recall.model not in {"", released.hexdigest()}


def test_other_weights_are_refused(published, tmp_path):
    """Beside the right vocabulary and configuration."""
    model, source = published
    for name in model.files.keys() - {WEIGHTS}:
        (tmp_path / name).symlink_to(source / name)
    with (source / WEIGHTS).open("rb") as weights:
        (tmp_path / WEIGHTS).write_bytes(weights.read(1 << 20))
    done = run_lockgate(tmp_path / "models", "models", "fetch", "--model", model.name, tmp_path)
    assert (done.returncode, "model-checksum" in done.stderr) == (2, True)
    assert find_installed(tmp_path / "models") is None


def test_the_process_has_no_network_and_gets_no_text(model, monkeypatch):
    """It runs under the filter that refuses every socket, on one thread, in under 400 MB."""
    pool, questions = model._ask.__self__._pool, []
    ask = pool.ask
    monkeypatch.setattr(pool, "ask", lambda start, one: questions.append(one) or ask(start, one))
    assert list_people(model, f"{SENTENCE} {'and then ' * 150}") == ["Chao", "Fang"]
    assert set(b"".join(questions)) <= set(b"[], 0123456789")
    (pid,) = list_process_ids(model)
    status = dict(
        one.split(":\t", 1) for one in Path(f"/proc/{pid}/status").read_text().splitlines()
    )
    assert (status["Seccomp"], status["NoNewPrivs"], status["Threads"]) == ("2", "1", "1")
    assert int(status["VmHWM"].split()[0]) * 1024 < 400e6


def test_the_process_can_read_no_other_file_of_the_folder(model, models_dir):
    """Not even the same graph under another name."""
    if not landlock.version():
        pytest.skip("this kernel has no Landlock")
    installed = find_installed(models_dir)
    sandbox = model._ask.__self__._start.func.__self__
    other = replace(installed, graph=(models_dir / "other.onnx"))
    other.graph.write_bytes(installed.graph.read_bytes())
    with pytest.raises(Unavailable, match="model-failed"):
        processes.ModelProcesses(other, sandbox).ask([[101, 102]])


def test_a_repeated_page_asks_nothing_and_a_killed_process_is_replaced(model):
    """The dead process is noticed only when something new is asked."""
    first = model.score_words(SENTENCE)
    (pid,) = list_process_ids(model)
    os.kill(pid, signal.SIGKILL)
    assert model.score_words(SENTENCE) == first
    assert list_process_ids(model) == [pid]
    assert list_people(model, f"On Monday: {SENTENCE}") == ["Chao", "Fang"]
    assert list_process_ids(model) != [pid]


def test_redact_hides_names_in_any_letter_case(models_dir, texts, tmp_path):
    """Nobody is on the register."""
    register, files = tmp_path / "people.json", [tmp_path / f"{at}.txt" for at in range(len(texts))]
    register.write_text('{"entries": []}')
    for file, text in zip(files, texts, strict=True):
        file.write_text(text)
    words = ("--register", register, "--audience", "PUBLIC", "--out", tmp_path / "out")
    done = run_lockgate(models_dir, "redact", *words, *files)
    assert done.returncode == 0, done.stderr
    for text, row in zip(
        texts, json.loads((tmp_path / "out/report.json").read_text()), strict=True
    ):
        assert [text[one["start"] : one["end"]].title() for one in row["spans"]] == ["Chao", "Fang"]


@pytest.mark.usefixtures("without_ocr")
def test_the_service_proposes_names_in_any_letter_case(models_dir, texts, tmp_path):
    """Each text has other names, so that none is found because another document has it."""
    running = Lockgate(replace(fresh_settings(tmp_path / "data"), ner=True, models_dir=models_dir))
    try:
        story = Story(running.players(), lambda _: None)
        for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
            step()
        officer = story.players["redaction-officer"]
        for text, names in zip(texts, ("Chao Fang", "ting gang", "PING JACK"), strict=False):
            first, second = names.split()
            sent = f"{text[:26]}{first}{text[30:55]}{second}{text[59:]}"
            place = f"/redaction/api/v1/documents/{story._send('school', 'a.txt', sent.encode())}"
            wait_for("the reading", lambda at=place: officer.attempt("GET", at).json().get("items"))
            found = officer.api("GET", place)["proposals"]
            assert sorted(sent[one["start"] : one["end"]] for one in found) == sorted(names.split())
    finally:
        running.stop()
