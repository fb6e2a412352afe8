"""The real name model, as users have it. A test that asks for one of these is in the gate."""

import fcntl
import os
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from services.commands.models.fetching import download_files
from services.hosting.name_model import open_name_model
from services.redaction.ner.installed import find_installed, hash_file
from services.redaction.ner.published import DEFAULT, MODELS, Published
from services.redaction.ner.scoring import Scorer
from shared.domain.errors import Unavailable
from shared.settings import load_settings
from tests.builders.project import PROJECT
from tests.servers import absent


def run_lockgate(folder: Path, *words: object) -> subprocess.CompletedProcess[str]:
    """Run a command with the model in this folder."""
    return subprocess.run(
        [sys.executable, "-m", "services.cli", *map(str, words)],
        env=os.environ | {"LOCKGATE_NER": "true", "LOCKGATE_MODELS_DIR": str(folder)},
        cwd=PROJECT, capture_output=True, text=True, check=False,
    )  # fmt: skip


def holds_model(folder: Path, model: Published) -> bool:
    """Whether a folder has all of a model's published files."""
    files = ((folder / name, file.sha256) for name, file in model.files.items())
    return all(path.exists() and hash_file(path) == checksum for path, checksum in files)


@pytest.fixture(scope="session")
def published() -> tuple[Published, Path]:
    """The default model's files, or the stand-in's where the hub does not serve those."""
    given = os.environ.get("LOCKGATE_TEST_MODEL_FILES")
    folder = Path(given or PROJECT / "build" / "model-files")
    (PROJECT / "build").mkdir(exist_ok=True)
    folder.mkdir(exist_ok=True)
    with (PROJECT / "build" / "model-files.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        for model in MODELS.values():
            if holds_model(folder, model):
                return model, folder
        for model in () if given else MODELS.values():
            try:
                download_files(
                    model, os.environ.get("HF_ENDPOINT", "https://huggingface.co"), folder
                )
            except Unavailable as error:
                if error.code != "model-hub-refused":
                    break
            else:
                return model, folder
    return absent("the name model's files, from huggingface.co or LOCKGATE_TEST_MODEL_FILES")


@pytest.fixture(scope="session")
def models_dir(published, tmp_path_factory, worker_id) -> Path:
    """Where the command has installed the model from a folder, once for all workers."""
    own = tmp_path_factory.getbasetemp()
    made = (own if worker_id == "master" else own.parent) / "models"
    with made.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if find_installed(made) is None:
            done = run_lockgate(made, "models", "fetch", "--model", published[0].name, published[1])
            assert done.returncode == 0, done.stderr
    return made


@pytest.fixture(scope="session")
def name_model(published, models_dir) -> Scorer:
    """The default model as the service opens it; the stand-in judges words otherwise."""
    if published[0] != DEFAULT:
        pytest.skip(f"the hub does not serve {DEFAULT.name}")
    return open_name_model(replace(load_settings(), ner=True, models_dir=models_dir))


@pytest.fixture
def with_model(models_dir, monkeypatch) -> None:
    """Installations and commands that the test starts have the model."""
    monkeypatch.setenv("LOCKGATE_NER", "true")
    monkeypatch.setenv("LOCKGATE_MODELS_DIR", str(models_dir))
