"""A tiny model takes the published one's place."""

from dataclasses import replace

import pytest

from services.redaction.ner.published import MODELS
from shared.settings import load_settings
from tests.builders.detectors.tiny_model import write_tiny_model


@pytest.fixture
def tiny(tmp_path, monkeypatch):
    """The model, whose published files are in the folder ``source``."""
    model = write_tiny_model(tmp_path / "source")
    monkeypatch.setitem(MODELS, model.name, model)
    return model


@pytest.fixture
def settings(tmp_path, monkeypatch):
    """The model is on, in a folder that is not there yet."""
    monkeypatch.setenv("LOCKGATE_NER", "true")
    monkeypatch.setenv("LOCKGATE_MODELS_DIR", str(tmp_path / "share" / "models"))
    return replace(load_settings(), data_dir=tmp_path / "data")
