"""What "detect" means for the service, the commands and the benchmarks.

Lockgate's own detectors, then an operator's recognisers, then whatever else the verifier would
stop. It stands outside ``detectors``, which knows nothing of the verifier.
"""

from __future__ import annotations

from collections.abc import Sequence

from services.redaction.detectors.ner.scores import Model
from services.redaction.detectors.plugged import detecting
from services.redaction.domain.spans import Detect
from services.redaction.engine.ner_model import ner_detectors
from services.redaction.engine.verifier_matches import with_disputed


def detection(
    factories: Sequence[str] = (), ner_model: str = "", model: Model | None = None
) -> Detect:
    """Detection with the recognisers that ``factories`` make and the model that is named.

    ``model`` is Lockgate's own. Raises Invalid if one cannot be made.
    """
    return with_disputed(detecting(factories, ner_detectors(ner_model), model))
