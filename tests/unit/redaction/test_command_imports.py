"""``lockgate redact`` loads no large library that its file has no use for."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.builders.files import pdf_text
from tests.builders.redaction.room import REGISTER

pytestmark = pytest.mark.slow

LINE = "The nurse saw Amelia at home today, and then spoke to Becky about the plan."
OF_THE_SERVICES = {
    "flask",
    "prometheus_client",
    "shared.contracts.events",
    "sqlalchemy",
    "structlog",
}
OF_OTHER_PROCESSES = {
    "cv2", "numpy", "onnxruntime", "openpyxl", "pikepdf", "pypdfium2",
    "services.redaction.proof.verify",
}  # fmt: skip


def list_loaded(code: str, *arguments: str | Path) -> set[str]:
    """The modules that a new interpreter holds when it has run some code without an error."""
    report = "import atexit, sys; atexit.register(lambda: print(*sys.modules))"
    done = subprocess.run(
        [sys.executable, "-c", f"{report}\n{code}", *arguments],
        cwd=Path(__file__).parents[3], env={**os.environ, "LOCKGATE_NER": "false"},
        capture_output=True, text=True, check=True,
    )  # fmt: skip
    return set(done.stdout.splitlines()[-1].split())


@pytest.mark.parametrize(
    ("content", "needed"),
    [(LINE.encode(), set()), (pdf_text([[LINE]]), {"cv2", "numpy"})],
    ids=["note", "typed letter"],
)
def test_the_command_leaves_unloaded_what_a_note_and_a_typed_letter_do_not_need(
    tmp_path, content, needed
):
    """Parsers, engines and the verifier stay in their own processes. Only pages need pixels."""
    (tmp_path / "register.json").write_text(json.dumps(REGISTER))
    (tmp_path / "given").write_bytes(content)
    loaded = list_loaded(
        "from services.cli import main; main()", "redact", "--audience", "REVIEWER",
        "--register", tmp_path / "register.json", "--out", tmp_path / "out",
        tmp_path / "given",
    )  # fmt: skip
    assert len(list((tmp_path / "out").glob("*.pdf"))) == 1
    assert loaded & (OF_THE_SERVICES | OF_OTHER_PROCESSES) == needed


def test_recognition_loads_its_models_without_the_onnx_package():
    """That package brings ``ml_dtypes``, which is slower to load than all the models."""
    loaded = list_loaded(
        "from services.redaction.readers.recognition.ppocr import models; models.list_signs()"
    )
    assert loaded & {"onnxruntime", "onnx", "ml_dtypes"} == {"onnxruntime"}
