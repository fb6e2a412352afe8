"""The manifests for Kubernetes."""

from collections.abc import Iterator
from functools import cache
from typing import Any

import yaml

from tests.builders.project import PROJECT

HERE = PROJECT / "deploy" / "kubernetes"


@cache
def manifests() -> tuple[dict[str, Any], ...]:
    """Everything of base and jobs, as it stands in the files."""
    found = []
    for folder in ("base", "jobs"):
        for path in sorted((HERE / folder).glob("*.yaml")):
            found += [
                one
                for one in yaml.safe_load_all(path.read_text())
                if one["kind"] != "Kustomization"
            ]
    return tuple(found)


def of_kind(*kinds: str) -> list[dict[str, Any]]:
    """The objects of these kinds."""
    return [one for one in manifests() if one["kind"] in kinds]


def pods() -> Iterator[tuple[str, dict[str, Any]]]:
    """The pod of each component."""
    for one in of_kind("Deployment", "Job"):
        yield one["metadata"]["name"], one["spec"]["template"]
    for one in of_kind("CronJob"):
        yield one["metadata"]["name"], one["spec"]["jobTemplate"]["spec"]["template"]
