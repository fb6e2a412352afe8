"""Whether the name model is there, and finds a name on this machine."""

from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check
from services.hosting.name_model import open_name_model
from services.hosting.safeguards import list_required, requires_landlock
from services.redaction.detectors.ner.scores import BELIEVED
from services.redaction.ner.installed import find_installed
from services.redaction.ner.published import DEFAULT
from shared.domain.safeguards import Safeguard
from shared.settings import Settings

NAME = "name model"
FETCH = "run 'lockgate models fetch'"
MEND = f"if the sandbox works, {FETCH}"
_PROBE = "The social worker spoke to Daniel Okafor."


def check_name_model(settings: Settings) -> Check:
    """Asks the model in its sandbox; raises what opening and asking it raise."""
    alone = "the rules work alone and miss more names"
    if not settings.ner:
        return Check(NAME, ATTENTION, f"turned off; {alone}", "unset LOCKGATE_NER")
    installed = find_installed(settings.models_dir)
    scorer = open_name_model(settings, needs_landlock=requires_landlock(settings))
    if installed is None or scorer is None:
        if Safeguard.NAME_MODEL in list_required(settings):
            waiting = "new documents, typed text and new copies wait for it"
            return Check(NAME, BROKEN, f"not in {settings.models_dir}; {waiting}", FETCH)
        return Check(NAME, ATTENTION, f"not in {settings.models_dir}; {alone}", FETCH)
    if not any(one.person >= BELIEVED for one in scorer.score_words(_PROBE)):
        do = "install Lockgate's locked requirements again"
        return Check(NAME, BROKEN, "finds no name in a test sentence", do)
    model = installed.model
    if model != DEFAULT:
        found = f"{model.name} is for tests, and misses names without capitals"
        return Check(NAME, ATTENTION, found, FETCH)
    return Check(NAME, OK, f"{model.name}@{model.commit[:7]} found a name in its sandbox")
