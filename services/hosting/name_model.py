"""Lockgate's own model as the settings give it, for the service and the commands."""

import threading
import time
from collections.abc import Collection

from services.redaction.detectors.ner.scores import Scores
from services.redaction.ner.head import load_head
from services.redaction.ner.installed import describe_files, find_installed
from services.redaction.ner.judge import load_judge
from services.redaction.ner.processes import FAILED, ModelProcesses
from services.redaction.ner.scoring import Scorer
from services.redaction.ner.wordpiece import Vocabulary
from shared.adapters.sandbox.process import ProcessSandbox
from shared.domain.errors import Corrupt, Unavailable
from shared.domain.safeguards import Safeguard, report_missing
from shared.settings import Settings
from shared.system.cores import count_cores

_RETRY_SECONDS = 60.0  # files that could not be read may open again without having changed


def open_name_model(
    settings: Settings, jobs: int = 1, *, needs_landlock: bool = True
) -> Scorer | None:
    """The model, or None if it is turned off or was never fetched. Starts no process yet.

    Its processes may read the graph and no other file beside the code. Raises Corrupt
    ``model-damaged`` and ``model-outdated``.
    """
    installed = find_installed(settings.models_dir) if settings.ner else None
    if installed is None:
        return None
    require_landlock = needs_landlock and not settings.waives_landlock
    sandbox = ProcessSandbox((str(installed.graph),), require_landlock=require_landlock)
    judge, head = load_judge(installed), load_head(installed)
    processes = ModelProcesses(installed, sandbox, min(jobs, count_cores()), judge, head)
    vocabulary = Vocabulary(installed.pieces, uncased=installed.model.uncased)
    return Scorer(vocabulary, processes.ask, installed.sha256, judge, head)


class NameModel:
    """The model of a running site, which may be installed, replaced or lost at any time.

    A model that is damaged or outdated counts as missing. Safe to share between threads.
    """

    def __init__(self, settings: Settings, jobs: int, required: Collection[Safeguard]) -> None:
        self._settings, self._jobs, self._required = settings, jobs, required
        self._lock = threading.Lock()
        self._scorer: Scorer | None = None
        self._files: object = None
        self._loaded_at = 0.0

    def __call__(self, text: str, case: str) -> Scores | None:
        """Score a text. Without the model, raise SafeguardMissing if it is required."""
        if scorer := self._open():
            try:
                return scorer(text, case)
            except Unavailable as error:
                # A disk can damage a file without changing its date, so every byte is checked.
                if error.code != FAILED or self._open(check_bytes=True):
                    raise
        if Safeguard.NAME_MODEL in self._required:
            raise report_missing(Safeguard.NAME_MODEL)
        return None

    def is_installed(self) -> bool:
        """Return whether the model is there and whole."""
        return self._open() is not None

    def _open(self, *, check_bytes: bool = False) -> Scorer | None:
        with self._lock:
            files = describe_files(self._settings.models_dir)
            is_retry_due = time.monotonic() - self._loaded_at > _RETRY_SECONDS
            if files != self._files or (self._scorer is None and is_retry_due):
                self._scorer, self._files, self._loaded_at = self._load(), files, time.monotonic()
            elif check_bytes and self._load() is None:
                self._scorer = None
            return self._scorer

    def _load(self) -> Scorer | None:
        needs_landlock = Safeguard.LANDLOCK in self._required
        try:
            return open_name_model(self._settings, self._jobs, needs_landlock=needs_landlock)
        except Corrupt as error:
            # Imported here: the log brings libraries that `lockgate redact` need not wait for.
            from shared.observe.log import logger  # noqa: PLC0415

            logger().warning("name-model-unusable", reason=error.code)
            return None
