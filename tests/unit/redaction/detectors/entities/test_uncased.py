"""Text without capitals: surnames by rule, and the optional model of ``LOCKGATE_NER_MODEL``."""

import json
import os
import subprocess
import sys
import sysconfig
from pathlib import Path
from unittest.mock import Mock

import pytest
from structlog.testing import capture_logs

from services.redaction.detectors.plugged import detecting
from services.redaction.detectors.scoring.uncased import uncased_stretches
from services.redaction.domain.register.entries import load_register
from services.redaction.engine.detection.ner_model import NerModel, ner_detectors, tried
from shared.domain.errors import Invalid
from tests.builders.detectors.detecting import detection

PROJECT = Path(__file__).parents[5]
MODEL = "dslim/bert-base-NER-uncased"
COMMIT = "301540b48433e31000058882c971ddd7bc726547"
ENTRIES = json.dumps(
    {"entries": [{"label": "Mother", "kind": "person", "names": ["Sarah Okafor"]}]}
)
REGISTER = load_register(ENTRIES)


def found(text, find=None):
    """What is proposed, as words and label."""
    return {text[one.start : one.end]: one.label for one in (find or detection())(text, REGISTER)}


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("saw robert brown today", "robert brown"),
        ("robert brown", "robert brown"),
        ("its jimmy green's car", "jimmy green's"),
        ("tell kev o'neill to ring me", "kev o'neill"),
        ("was robert james wood there", "robert james wood"),
        ("i think robert hill-baker took it", "robert hill-baker"),
        ("robert will come later", "robert"),
        ("gave robert money again", "robert"),
        ("robert fell over", "robert"),
    ],
)
def test_a_surname_goes_with_its_first_name(text, name):
    """A word that is a surname too goes; one that carries the sentence on stays."""
    assert list(found(text)) == [name]


def test_a_registered_first_name_keeps_its_label():
    """The word after it goes by itself."""
    assert found("saw sarah brown today") == {"sarah": "Mother", "brown": "Person"}


def test_only_stretches_without_capitals_are_chosen():
    """Messages are, with the first capital that a telephone gives them; prose is not."""
    text = (
        "The log follows. It was taken from the phone.\n"
        "12/03/2026 21:14 - Kay: hes gone to goole\nand wont be back\n"
        "The officer then left.\nGone to see him in goole\nHe lives in Goole"
    )
    assert [text[start:end] for start, end in uncased_stretches(text)] == [
        "12/03/2026 21:14 - Kay: hes gone to goole\nand wont be back",
        "Gone to see him in goole",
    ]


def finding(word, entity, seen):
    """A pipeline that finds one word, and notes what it was shown."""

    def pipeline(text, aggregation_strategy):
        seen.append(text)
        at = text.find(word)
        one = {"start": at, "end": at + len(word), "entity_group": entity, "score": 0.99}
        return [one] if at >= 0 else []

    return pipeline


def test_the_model_is_shown_no_ordinary_text_and_long_messages_in_pieces():
    """Nothing is cut off behind what the model can read at once."""
    seen = []
    find = detecting((), [NerModel(finding("wall", "LOC", seen))])
    text = "The officer sat by the wall.\n" + "and so it went on " * 100 + "up to wall again"
    assert [one.start for one in find(text, REGISTER) if one.label == "Place"] == [
        text.rfind("wall")
    ]
    assert not any("officer" in piece or len(piece) > 500 for piece in seen)


def test_the_model_does_not_take_a_label_from_the_register():
    """Whom the register knows stays who she is."""
    find = detecting((), [NerModel(finding("sarah", "PER", []))])
    assert found("i saw sarah today", find) == {"sarah": "Mother"}


def test_a_place_of_the_model_never_replaces_a_person():
    """Some recipients may read places."""
    find = detecting((), [NerModel(finding("robert brown", "LOC", []))])
    assert found("i saw robert brown today", find) == {"robert brown": "Person"}


def test_a_model_that_fails_holds_the_text_back_without_quoting_it():
    """The error is the one that is retried."""

    def pipeline(text, aggregation_strategy):
        raise RuntimeError(text)

    with pytest.raises(Invalid, match="plug-in-failed") as caught:
        detecting((), [NerModel(pipeline)])("saw robert today", REGISTER)
    assert "robert" not in repr(vars(caught.value))
    assert caught.value.__suppress_context__


def test_a_model_that_finds_no_name_is_refused():
    """A model for cased text would protect nobody."""
    with pytest.raises(Invalid, match="ner-model-unsuitable"):
        tried(NerModel(finding("nobody", "PER", [])))


def test_the_setting_without_the_extra_is_refused(monkeypatch):
    """It says what to install; without the setting nothing is needed."""
    monkeypatch.setitem(sys.modules, "transformers", None)
    assert ner_detectors("") == ()
    with pytest.raises(Invalid, match="ner-extra-missing") as caught:
        detection((), MODEL)
    assert "lockgate[ner]" in caught.value.message


def test_a_revision_is_asked_for_and_recorded(monkeypatch, tmp_path):
    """A bare name's commit is logged too; a folder has none, and may have an @ in its name."""
    library, commits = Mock(), {"v1": COMMIT, None: "newest"}
    library.pipeline.return_value = finding("john smith", "PER", [])
    library.hf_hub_download = lambda _, file, revision: f"snapshots/{commits[revision]}/{file}"
    for name in ("torch", "transformers", "huggingface_hub"):
        monkeypatch.setitem(sys.modules, name, library)

    def load(source):
        with capture_logs() as lines:
            [span] = ner_detectors(source)[0].find("i saw john smith today", REGISTER)
        asked = library.pipeline.call_args.kwargs
        return asked["model"], asked["revision"], span.detector, lines[0]["revision"]

    assert load(f"{MODEL}@v1") == (MODEL, COMMIT, f"ner-model@{COMMIT}", COMMIT)
    assert load(MODEL) == (MODEL, "newest", "ner-model", "newest")
    folder = tmp_path / "model@2"
    folder.mkdir()
    assert load(str(folder)) == (str(folder), None, "ner-model", "")
    with pytest.raises(Invalid, match="ner-model-unavailable"):
        load(f"{tmp_path}@v1")


@pytest.fixture(scope="module")
def python(tmp_path_factory):
    """A Python of its own with the extra, in its oldest versions, over this one's packages."""
    home = tmp_path_factory.mktemp("ner")
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", home], check=True)
    asked = (PROJECT / "requirements" / "ner.in").read_text().splitlines()
    oldest = [line.replace(">=", "==") for line in asked if not line.startswith("#")]
    made = home / "bin" / "python"
    pip = [sys.executable, "-m", "pip", "--python", made, "install", "--quiet", "--no-compile"]
    subprocess.run([*pip, *oldest], check=True)
    (packages,) = home.glob("lib/python*/site-packages")
    (packages / "lockgate.pth").write_text(f"{PROJECT}\n{sysconfig.get_path('purelib')}\n")
    return made


def detect(python, folder, text, model):
    """``lockgate detect`` with the setting."""
    (folder / "register.json").write_text(ENTRIES)
    (folder / "log.txt").write_text(text)
    words = ["detect", "--register", "register.json", "--json", "log.txt"]
    return subprocess.run(
        [python, "-c", "from services.cli import main; main()", *words],
        cwd=folder,
        env=os.environ | {"LOCKGATE_NER_MODEL": model},
        capture_output=True,
        text=True,
        check=False,
    )


@pytest.mark.long
def test_the_real_model_finds_surnames_and_towns_in_a_message_log(python, tmp_path):
    """What the rules leave goes, the register keeps its label, and ordinary text is as it was."""
    prose = "The messages below were taken from the phone.\n"
    text = prose + (
        "21:14 me: has sarah gone to reading with carpenter again\n"
        "21:15 me: he moved from bath to darlington last year\n"
        "21:17 me: ask robert brown or steve kitchen, they live in wigan\n"
    )
    done = detect(python, tmp_path, text, MODEL)
    assert done.returncode == 0, done.stderr
    spans = json.loads(done.stdout)["spans"]
    gone = " ".join(one["text"] for one in spans).split()
    names = {"reading", "carpenter", "bath", "darlington", "brown", "kitchen", "wigan"}
    assert names <= set(gone)
    assert not names <= set(" ".join(found(text)).split())
    assert not {"gone", "moved", "live", "messages"} & set(gone)
    assert [one["label"] for one in spans if one["text"] == "sarah"] == ["Mother"]


@pytest.mark.long
def test_the_real_model_is_loaded_at_its_pinned_commit(python, tmp_path):
    """Its findings say which."""
    done = detect(python, tmp_path, "has she gone to reading with carpenter", f"{MODEL}@{COMMIT}")
    assert done.returncode == 0, done.stderr
    assert f"ner-model@{COMMIT}" in {one["detector"] for one in json.loads(done.stdout)["spans"]}


@pytest.mark.long
def test_a_folder_without_a_model_stops_the_command(python, tmp_path):
    """Nothing is detected without the model that was asked for, and the error says what to give."""
    done = detect(python, tmp_path, "saw robert today", str(tmp_path))
    assert (done.returncode != 0, done.stdout) == (True, "")
    assert "LOCKGATE_NER_MODEL cannot be loaded" in done.stderr
    assert "Traceback" not in done.stderr
