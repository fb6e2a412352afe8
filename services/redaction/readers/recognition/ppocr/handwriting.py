"""Handwriting told from print, by a linear model on the features that recognition works out.

Confidence cannot tell: neat capitals are read as surely as print. The weights come from
``benchmarks/handwriting.py``.
"""

from functools import cache
from pathlib import Path

import numpy as np

from services.redaction.readers.recognition.ppocr.models import Floats

WEIGHTS = Path(__file__).with_name("handwriting.txt")
"""One number for each feature of the quick model, and last the bias."""


def judge_frames(features: Floats) -> Floats:
    """For each frame of a line the log odds that it is handwritten; words take their mean."""
    weights = _load_weights()
    odds: Floats = features @ weights[:-1] + weights[-1]
    return odds


@cache
def _load_weights() -> Floats:
    return np.loadtxt(WEIGHTS, np.float32)
