"""What "detect" means for the service, the commands and the benchmarks.

Lockgate's own detectors, then an operator's recognisers, then whatever else the verifier would
stop. It stands outside ``detectors``, which knows nothing of the verifier.
"""

from collections.abc import Sequence

from services.redaction.detectors.ner.scores import Model
from services.redaction.detectors.plugged import detecting, plug_in
from services.redaction.domain.spans import Detect
from services.redaction.engine.detection.ner_model import ner_detectors
from services.redaction.engine.detection.verifier_matches import with_disputed


def detection(
    factories: Sequence[str] = (), ner_model: str = "", model: Model | None = None
) -> Detect:
    """Detection with the recognisers that ``factories`` make and the model that is named.

    ``model`` is Lockgate's own. Raises Invalid if one cannot be made.
    """
    return make_detections(factories, ner_model, model)[0]


def make_detections(
    factories: Sequence[str], ner_model: str, model: Model | None
) -> tuple[Detect, Detect]:
    """``detection`` with ``model`` and without it; the operator's recognisers are made once."""
    brought = (*ner_detectors(ner_model), *plug_in(factories))
    return with_disputed(detecting((), brought, model)), with_disputed(detecting((), brought))
