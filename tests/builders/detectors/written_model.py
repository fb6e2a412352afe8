"""Detection with a model whose scores are written here."""

import re

from services.redaction.detectors.base import detect
from services.redaction.detectors.ner.scores import Likelihood, Score, Scores
from services.redaction.domain.register.entries import Register
from services.redaction.engine.detection.detectors import detection

FOUND = "Mrs Zorvath Quillane came to the door. Mr Tom Hope was with her."
MISSED = "the bag was with zorvath quillane and we hope it is still there."
LISTED = "He likes to dress as Harry Potter."
PERSON, PLACE, BODY = (0.98, 0, 0, 0), (0, 0.98, 0, 0), (0, 0, 0.98, 0)


def make_detect(seen: list[str] | None = None):
    """The model believes "Hope" after "Tom" and nothing else; ``seen`` gets what it is shown."""

    def model(text, _case):
        if seen is not None:
            seen.append(text)
        words = re.finditer(r"(?<=Tom )Hope", text)
        return Scores([Score(*one.span(), 0.98, 0, 0, 0) for one in words], lambda _word: False)

    return detection(model=model)


def judge_by(**scores):
    """A model that names nobody, and whose judge gives these words these scores and others 0."""

    def model(text, _case):
        words = re.finditer(r"[^\W\d_]+", text)
        likelihoods = [Likelihood(*word.span(), scores.get(word[0].lower(), 0)) for word in words]
        return Scores([], lambda _word: False, likelihoods)

    return model


def find(text, known=(), **scores):
    """The proposals as words with their labels, and the listed words."""

    def model(text, _case):
        words = (one for one in re.finditer(r"\w+", text) if one[0].lower() in scores)
        return Scores(
            [Score(*w.span(), *scores[w[0].lower()]) for w in words], set(known).__contains__
        )

    found = detect(text, Register(()), model=model if scores or known else None)
    return (
        {text[one.start : one.end]: one.label for one in found},
        [text[one.start : one.end] for one in found.listed],
    )
