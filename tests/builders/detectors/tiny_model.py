"""A tiny model in the publisher's format, and a look at the processes that run one."""

import hashlib
import json
import struct
from pathlib import Path

import numpy as np

from services.redaction.ner.published import CONFIG, DEFAULT, VOCABULARY, WEIGHTS, File, Published

PIECES = ("[UNK]", "[CLS]", "[SEP]", "saw", "okafor", "leeds")
LABELS = ("B-LOC", "O", "I-PER")  # in no published model's order
_LABEL_OF_PIECE = (1, 1, 1, 1, 2, 0)
_WIDTH = 4


def write_tiny_model(folder: Path) -> Published:
    """One without layers, which takes "okafor" for a person and "leeds" for a place."""
    unit = np.eye(_WIDTH)
    tensors = {
        "bert.embeddings.word_embeddings.weight": unit[list(_LABEL_OF_PIECE)],
        "bert.embeddings.position_embeddings.weight": np.zeros((512, _WIDTH)),
        "bert.embeddings.token_type_embeddings.weight": np.zeros((2, _WIDTH)),
        "bert.embeddings.LayerNorm.weight": np.ones(_WIDTH),
        "bert.embeddings.LayerNorm.bias": np.zeros(_WIDTH),
        "classifier.weight": 9 * unit[: len(LABELS)],
        "classifier.bias": np.zeros(len(LABELS)),
    }
    header, data = {}, b""
    for name, values in tensors.items():
        start, data = len(data), data + values.astype("<f4").tobytes()
        header[name] = {"shape": values.shape, "data_offsets": (start, len(data))}
    head = json.dumps(header).encode()
    config = {"layer_norm_eps": 1e-12, "num_hidden_layers": 0, "id2label": dict(enumerate(LABELS))}
    contents = {
        CONFIG: json.dumps(config).encode(),
        VOCABULARY: "\n".join(PIECES).encode(),
        WEIGHTS: struct.pack("<Q", len(head)) + head + data + bytes(3 << 20),
    }
    folder.mkdir(exist_ok=True)
    for name, content in contents.items():
        (folder / name).write_bytes(content)
    files = {k: File(len(v), hashlib.sha256(v).hexdigest()) for k, v in contents.items()}
    return DEFAULT._replace(files=files)


def list_process_ids(scorer) -> list[int]:
    """The idle processes of a model that ``open_name_model`` gave."""
    runs = (one._frames.gi_yieldfrom for one in scorer._ask.__self__._pool._idle)
    return [one.gi_frame.f_locals["child"]._process.pid for one in runs]
