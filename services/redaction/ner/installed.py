"""The model in its folder: a graph named by its checksum, and a manifest that is written last.

Without the manifest nothing is installed, so an installation is whole or not there at all.
"""

import hashlib
import json
import os
from dataclasses import dataclass
from pathlib import Path

from services.redaction.ner.published import CONFIG, MODELS, VOCABULARY, WEIGHTS, Published
from shared.domain.errors import Corrupt
from shared.files.durable import sync_folder

RECIPE = 1
"""Raise it when ``graph.py`` makes another graph of the same weights."""
MANIFEST = "ner.json"
_GRAPH = "ner-{}.onnx"
_DO = "Run 'lockgate models fetch', or set LOCKGATE_NER=false to work on the rules alone."


@dataclass(frozen=True, slots=True)
class Installed:
    """A model whose files were found whole. ``labels`` are in the order of the graph's output."""

    model: Published
    graph: Path
    sha256: str
    pieces: list[str]
    labels: list[str]


def hash_file(path: Path) -> str:
    """The SHA-256 of a file in hexadecimal; raises OSError."""
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def find_installed(folder: Path) -> Installed | None:
    """The model in a folder, with every byte checked; None if none was installed there.

    Raises Corrupt ``model-outdated`` for one that another version of Lockgate made, and
    ``model-damaged`` for one that has changed or cannot be read.
    """
    try:
        try:
            manifest = json.loads((folder / MANIFEST).read_bytes())
        except FileNotFoundError:
            return None
        model = MODELS.get(manifest["name"])
        if model is None or (manifest["commit"], manifest["recipe"]) != (model.commit, RECIPE):
            said = f"The name model in {folder} is for another version of Lockgate. {_DO}"
            raise Corrupt("model-outdated", said)
        graph = folder / _GRAPH.format(manifest["graph"][:16])
        if hash_file(graph) != manifest["graph"] or any(
            hashlib.sha256(manifest[name].encode()).hexdigest() != model.files[name].sha256
            for name in (CONFIG, VOCABULARY)
        ):
            raise _make_damaged(folder)
    except (OSError, ValueError, KeyError, TypeError, AttributeError) as error:
        raise _make_damaged(folder) from error
    by_number = json.loads(manifest[CONFIG])["id2label"]
    labels = [by_number[str(number)] for number in range(len(by_number))]
    return Installed(model, graph, manifest["graph"], manifest[VOCABULARY].split("\n"), labels)


def describe_files(folder: Path) -> list[tuple[str, int, int, int]]:
    """Return what changes whenever the model in a folder does; nothing if it cannot be seen."""
    try:
        files = [folder / MANIFEST, *sorted(folder.glob(_GRAPH.format("*")))]
        facts = [(file.name, file.stat()) for file in files]
    except OSError:
        return []
    return [(name, stat.st_ino, stat.st_size, stat.st_ctime_ns) for name, stat in facts]


def install_model(model: Published, source: Path, work: Path, folder: Path) -> None:
    """Make the graph of the checked files in ``source``, and replace what is in ``folder``.

    ``work`` is an empty place on the same disk. The caller keeps other installers out.
    """
    from services.redaction.ner.graph import write_graph  # noqa: PLC0415 - slow to import

    texts = {name: (source / name).read_bytes().decode() for name in (CONFIG, VOCABULARY)}
    made = work / "graph.onnx"
    write_graph(source / WEIGHTS, json.loads(texts[CONFIG]), made)
    checksum = hash_file(made)
    about = {"name": model.name, "commit": model.commit, "licence": model.licence}
    (work / MANIFEST).write_text(json.dumps(about | {"recipe": RECIPE, "graph": checksum} | texts))
    graph = folder / _GRAPH.format(checksum[:16])
    _publish(made, graph)
    _publish(work / MANIFEST, folder / MANIFEST)
    for older in set(folder.glob(_GRAPH.format("[0-9a-f]" * 16))) - {graph}:
        older.unlink()


def _publish(file: Path, target: Path) -> None:
    """Move a file into place durably, readable by all: the service's user does not fetch it."""
    file.chmod(0o644)
    with file.open("rb") as opened:
        os.fsync(opened.fileno())
    file.replace(target)
    sync_folder(target.parent)


def _make_damaged(folder: Path) -> Corrupt:
    said = f"The name model in {folder} is damaged, or this account may not read it. {_DO}"
    return Corrupt("model-damaged", said)
