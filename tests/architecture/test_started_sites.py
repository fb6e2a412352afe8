"""A site that a test starts as a process has the models that the test asked for."""

from pathlib import Path
from unittest.mock import patch

import pytest

from services.commands.demo import command
from shared.settings import Settings
from tests.builders.upgrade import releases
from tests.environment import clear_settings
from tests.installations import PROJECT, fresh_settings


def find_variables_on_one_machine(settings: Settings) -> dict[str, str]:
    """Return the variables with which the demo, and so ``Lockgate``, starts a site."""
    with patch.object(command.subprocess, "Popen") as start_process:
        command.start(settings)
    return start_process.call_args.kwargs["env"]


@pytest.mark.usefixtures("without_ocr")
def test_every_kind_of_site_is_told_that_recognition_is_off(tmp_path: Path) -> None:
    """If it is not told, it reads every scan, and proves each copy with the slower engine."""
    settings = fresh_settings(tmp_path)
    variables_by_kind = {
        "one machine": find_variables_on_one_machine(settings),
        "services apart": clear_settings(),
        "a release": releases.environment(PROJECT, settings),
    }
    for kind, variables in variables_by_kind.items():
        assert variables.get("LOCKGATE_OCR", "true").lower() == "false", kind
