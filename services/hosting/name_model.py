"""Lockgate's own model as the settings give it, for the service and the commands."""

from services.redaction.ner.head import load_head
from services.redaction.ner.installed import find_installed
from services.redaction.ner.judge import load_judge
from services.redaction.ner.processes import ModelProcesses
from services.redaction.ner.scoring import Scorer
from services.redaction.ner.wordpiece import Vocabulary
from shared.adapters.sandbox.process import ProcessSandbox
from shared.settings import Settings
from shared.system.cores import count_cores


def open_name_model(settings: Settings, jobs: int = 1) -> Scorer | None:
    """The model, or None if it is turned off or was never fetched. Starts no process yet.

    Its processes may read the graph and no other file beside the code. Raises Corrupt
    ``model-damaged`` and ``model-outdated``.
    """
    installed = find_installed(settings.models_dir) if settings.ner else None
    if installed is None:
        return None
    sandbox = ProcessSandbox((str(installed.graph),), require_landlock=settings.require_landlock)
    judge, head = load_judge(installed), load_head(installed)
    processes = ModelProcesses(installed, sandbox, min(jobs, count_cores()), judge, head)
    vocabulary = Vocabulary(installed.pieces, uncased=installed.model.uncased)
    return Scorer(vocabulary, processes.ask, installed.sha256, judge, head)
