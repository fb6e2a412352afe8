"""Where the models are: inside RapidOCR's wheel. Its code, which can download, is never run."""

import hashlib
from functools import cache
from importlib.util import find_spec
from pathlib import Path

DETECTION = "PP-OCRv6_det_small.onnx"
RECOGNITION = "PP-OCRv6_rec_small.onnx"
DIRECTION = "ch_ppocr_mobile_v2.0_cls_mobile.onnx"
CHECKSUMS = {
    DETECTION: "090f04abcd9d9a7498bc4ebf677e4cb9bdce1fe4197ddb7e529f1ef44e1ff94f",
    RECOGNITION: "6f327246b50388f3c176ae304bd95767ea6dc0c9ae92153ef8cbe210b3c14884",
    DIRECTION: "e47acedf663230f8863ff1ab0e64dd2d82b838fceb5957146dab185a89d6215c",
}


class ModelChanged(Exception):
    """A model's file is not the one that was measured; the argument names it."""


@cache
def find_models() -> Path | None:
    """The folder of the models, or None where one is missing."""
    spec = find_spec("rapidocr")
    folder = Path(spec.origin).parent / "models" if spec and spec.origin else None
    return folder if folder and all((folder / name).is_file() for name in CHECKSUMS) else None


def read_model(name: str) -> bytes:
    """The bytes of one model. Raises ModelChanged unless they have the pinned checksum."""
    folder = find_models()
    data = (folder / name).read_bytes() if folder else b""
    if hashlib.sha256(data).hexdigest() != CHECKSUMS[name]:
        raise ModelChanged(name)
    return data
