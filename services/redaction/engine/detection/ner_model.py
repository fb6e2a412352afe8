"""The optional model for text without capitals: the extra ``ner``, ``LOCKGATE_NER_MODEL``.

The rules lean on capitals, and in messages and hurried notes they miss surnames and towns. A
token-classification model that was trained on uncased text finds them, at a hundred times the
CPU, so it is shown only the stretches without capitals and is asked only for people and places.

A model that cannot be loaded stops the start, and one that fails on a text holds the file back.
It stands outside ``detectors``, which reads no file and reaches no network.
"""

import re
import threading
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from importlib import import_module
from pathlib import Path
from typing import Any

from services.redaction.detectors.plugged import KINDS, Kind
from services.redaction.detectors.scoring.uncased import uncased_stretches
from services.redaction.domain.detection.overlap import DROP_BELOW, moved
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from shared.domain.errors import Invalid

SETTING = "LOCKGATE_NER_MODEL"
NAME = "ner-model"
_REASONS = {Category.PERSON: Reason.THIRD_PARTY, Category.PLACE: Reason.QUASI_ID}
_VAGUE = frozenset((Category.PLACE, Category.EVENT, Category.TRAIT))
_FREE = re.compile(rb"\x00+")
_WORDS = re.compile(r"\w.*\w", re.DOTALL)
_LEAST = 0.5  # of the model's score
_MOST = 0.85  # as the small model's findings at most
_PIECE = 500  # characters, each at most one of the 512 tokens that such a model reads
_SHARED = 80  # so that a name on a seam is whole in one piece
_POSITION = re.compile(r"^[BIESLU]-")
_TRIAL = "i spoke to john smith this morning and he is now living in london with his mum"


@dataclass(frozen=True, slots=True)
class NerModel:
    """A Transformers ``token-classification`` pipeline as a detector."""

    pipeline: Any
    name: str = NAME
    _one_at_a_time: threading.Lock = field(default_factory=threading.Lock, repr=False)
    revision: str = ""
    """The commit on huggingface.co that was loaded; empty for a folder."""

    def find(self, text: str, register: Register) -> Iterable[Span]:
        """People and places in stretches without capitals; Invalid ``plug-in-failed``."""
        return self.follow(text, register, ())

    def follow(self, text: str, register: Register, found: Iterable[Span]) -> list[Span]:
        """The same, but for what the register holds, and no place where more may be at stake.

        A recipient may be allowed to read a place, so none replaces a person or an address.
        """
        del register
        taken = {category: bytearray(len(text)) for category in _REASONS}
        for span in found:
            mark = b"\x01" * (span.end - span.start)
            if span.detector == "register" and span.confidence >= DROP_BELOW:
                taken[Category.PERSON][span.start : span.end] = mark
            if span.confidence >= DROP_BELOW and span.category not in _VAGUE:
                taken[Category.PLACE][span.start : span.end] = mark
        return [
            moved(span, *words.span())
            for start, end in _pieces(text)
            for span in self._spans(text[start:end], start)
            for free in _FREE.finditer(taken[span.category], span.start, span.end)
            if (words := _WORDS.search(text, *free.span()))
        ]

    def _spans(self, piece: str, at: int) -> Iterator[Span]:
        try:
            with self._one_at_a_time:  # its tokeniser cannot be shared between threads
                answers = [
                    (int(one["start"]), int(one["end"]), one["entity_group"], float(one["score"]))
                    for one in self.pipeline(piece, aggregation_strategy="max")
                ]
        except Exception as error:  # noqa: BLE001 - its message may quote the text
            said = f"The model of {SETTING} failed on a text."
            raise Invalid("plug-in-failed", said, error=type(error).__name__) from None
        for start, end, entity, score in answers:
            if (kind := _kind(entity)) and not score < _LEAST:
                reason = _REASONS[kind.category]
                yield Span(at + start, at + end, *kind, reason, self.name, min(_MOST, score))


def ner_detectors(source: str) -> tuple[NerModel, ...]:
    """What the setting adds to detection: the model, or nothing where it is empty."""
    return (load_ner_model(source),) if source else ()


def load_ner_model(source: str) -> NerModel:
    """The model with this name on huggingface.co, or in this folder, tried on a harmless text.

    ``NAME@REVISION`` pins it, and its findings then bear the commit. A service logs it either way.
    Raises Invalid ``ner-extra-missing``, ``ner-model-unavailable`` or ``ner-model-unsuitable``.
    """
    try:
        import_module("torch")
        transformers = import_module("transformers")
    except ImportError:
        said = f"{SETTING} is set, but the extra is missing. Run: pip install 'lockgate[ner]'"
        raise Invalid("ner-extra-missing", said) from None
    transformers.logging.set_verbosity_error()
    transformers.logging.disable_progress_bar()
    try:
        name, _, pinned = (source, "", "") if Path(source).is_dir() else source.partition("@")
        commit = _resolve_commit(name, pinned)
        # Weights as data alone: neither a pickle nor the publisher's code is run.
        pipeline = transformers.pipeline(
            "token-classification",
            model=name,
            revision=commit or None,
            trust_remote_code=False,
            model_kwargs={"use_safetensors": True},
        )
    except Exception as error:  # noqa: BLE001 - whatever it is, there is no model
        said = (
            f"The model of {SETTING} cannot be loaded. Give a NAME or NAME@REVISION on "
            "huggingface.co that this machine can reach, or a folder with a token-classification "
            "model in safetensors."
        )
        raise Invalid("ner-model-unavailable", said, error=type(error).__name__) from None
    _log_revision(commit)
    return tried(NerModel(pipeline, f"{NAME}@{commit}" if pinned else NAME, revision=commit))


def _log_revision(commit: str) -> None:
    import structlog  # noqa: PLC0415 - slow to load, and a command logs nothing else

    from shared.observe.log import logger  # noqa: PLC0415

    if structlog.is_configured():  # otherwise the line would go into a command's own output
        logger().info("ner-model-loaded", revision=commit)


def _resolve_commit(name: str, revision: str) -> str:
    """The commit that a revision, or else the main branch, points to; empty for a folder."""
    if Path(name).is_dir():
        if revision:  # Transformers would ignore it
            raise ValueError("A folder has no revision.")
        return ""
    hub = import_module("huggingface_hub")  # its cache has a folder for each commit
    return Path(hub.hf_hub_download(name, "config.json", revision=revision or None)).parent.name


def tried(model: NerModel) -> NerModel:
    """The model, if it finds a plain name in small letters; Invalid ``ner-model-unsuitable``."""
    if not any(span.category is Category.PERSON for span in model.find(_TRIAL, Register())):
        said = (
            f"The model of {SETTING} finds no names in text without capitals. Choose one for "
            "uncased text, such as dslim/bert-base-NER-uncased."
        )
        raise Invalid("ner-model-unsuitable", said)
    return model


def _kind(entity: str) -> Kind | None:
    """A person or a place; bodies and the rest are mostly charities and illnesses."""
    kind = KINDS.get(_POSITION.sub("", entity).upper())
    return kind if kind and kind.category in _REASONS else None


def _pieces(text: str) -> Iterator[tuple[int, int]]:
    """The stretches without capitals, in pieces that the model reads whole; cut between words."""
    for first, end in uncased_stretches(text):
        start = first
        while end - start > _PIECE:
            stop = _gap_before(text, start + _PIECE)
            yield start, stop
            start = _gap_before(text, stop - _SHARED)
        yield start, end


def _gap_before(text: str, at: int) -> int:
    gap = text.rfind(" ", at - _SHARED, at)
    return gap if gap > 0 else at
