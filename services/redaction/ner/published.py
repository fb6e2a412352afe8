"""The models that Lockgate runs, as their publisher gives them: pinned by commit and checksum."""

from collections.abc import Mapping
from typing import NamedTuple

CONFIG, VOCABULARY, WEIGHTS = "config.json", "vocab.txt", "model.safetensors"


class File(NamedTuple):
    """The size and checksum of one published file."""

    size: int
    sha256: str


class Published(NamedTuple):
    """One commit of a model on huggingface.co."""

    name: str
    commit: str
    uncased: bool
    files: Mapping[str, File]
    licence: str = "MIT"


DEFAULT = Published(
    "dslim/bert-base-NER-uncased",
    "301540b48433e31000058882c971ddd7bc726547",
    uncased=True,
    files={
        CONFIG: File(1257, "7da49adfc23ce601b4abbf9051ce0dd119de10953c5889146595ad4398d1187a"),
        VOCABULARY: File(
            231_508, "07eced375cec144d27c900241f3e339478dec958f92fddbc551f295c992038a3"
        ),
        WEIGHTS: File(
            437_980_176, "cb4581a5ae49cdb280c0cc111dd4f5ecb282526a3fe20fa2572827fc223a6e93"
        ),
    },
)
STAND_IN = Published(
    "dslim/bert-base-NER",
    "d1a3e8f13f8c3566299d95fcfc9a8d2382a9affc",
    uncased=False,
    files={
        CONFIG: File(829, "a5dc77a0d60dadf5645103017f3c7b8ece4ef1b450bc1ea68e17da1d3ae7e515"),
        VOCABULARY: File(
            213_450, "eeaa9875b23b04b4c54ef759d03db9d1ba1554838f8fb26c5d96fa551df93d02"
        ),
        WEIGHTS: File(
            433_292_294, "b04492186cfb45a64908487a17a9f8d6ddec3a403ef39db5bca688f0fa702a34"
        ),
    },
)
"""For tests where a hub does not serve the default. It needs capitals to find a name."""
MODELS = {one.name: one for one in (DEFAULT, STAND_IN)}
