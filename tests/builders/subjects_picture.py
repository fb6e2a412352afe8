"""Draws which subject has a folder in which layer, from the folders as they are.

python -m tests.builders.subjects_picture > docs/pictures/subjects.svg
"""

import sys
from collections.abc import Iterator

from tests.builders.project import PROJECT

LAYERS = {
    "redaction": (
        "web handlers/approving handlers/deciding handlers/reading handlers/rules "
        "handlers/documents engine domain"
    ),
    "intake": "pages pages/review review/handlers handlers domain",
    "storage": "web handlers",
}
"""The layers that are divided by subject, from the highest to the lowest."""
_NOT_SUBJECTS = {"pages", "review"}
_STEP, _NAME_WIDTH, _TOP, _MARGIN = 22, 150, 165, 20


def find_subjects(service: str) -> dict[str, list[int]]:
    """Return each subject of a service, with the positions of the layers that have its folder."""
    subjects: dict[str, list[int]] = {}
    for position, layer in enumerate(LAYERS[service].split()):
        for package in (PROJECT / "services" / service / layer).glob("*/__init__.py"):
            if package.parent.name not in _NOT_SUBJECTS:
                subjects.setdefault(package.parent.name, []).append(position)
    return dict(sorted(subjects.items()))


def draw_service(service: str, left: int) -> Iterator[str]:
    """Yield one service's grid, with a column for each layer and a row for each subject."""
    layers = LAYERS[service].split()
    first = left + _NAME_WIDTH + _STEP // 2
    yield f'<text x="{left}" y="30" font-size="17" font-weight="bold">services/{service}</text>'
    for position, layer in enumerate(layers):
        place = f"translate({first + position * _STEP + 5} {_TOP - 8})"
        yield f'<text transform="{place} rotate(-90)" font-size="13">{layer}</text>'
    for row, (subject, positions) in enumerate(find_subjects(service).items()):
        top, width = _TOP + row * _STEP, _NAME_WIDTH + len(layers) * _STEP
        if row % 2 == 0:
            yield f'<rect x="{left}" y="{top}" width="{width}" height="{_STEP}" fill="#f3f2f1"/>'
        yield f'<text x="{left + 5}" y="{top + 16}">{subject}</text>'
        for position in positions:
            centre = f'cx="{first + position * _STEP}" cy="{top + _STEP // 2}"'
            yield f'<circle {centre} r="5" fill="#1d70b8"/>'


def draw() -> str:
    """Return the picture as SVG."""
    shapes, left = [], _MARGIN
    for service, layers in LAYERS.items():
        shapes += draw_service(service, left)
        left += _NAME_WIDTH + len(layers.split()) * _STEP + _MARGIN
    height = _TOP + max(len(find_subjects(service)) for service in LAYERS) * _STEP + _MARGIN
    lines = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {left} {height}" role="img"',
        '  font-family="Arial, Helvetica, sans-serif" font-size="14" fill="#0b0c0c">',
        "<title>Which subject has a folder in which layer</title>",
        "<desc>A grid for each of redaction, intake and storage, with a row for each subject and a",
        "  column for each layer. A dot shows that the layer has a folder of that name.</desc>",
        f'<rect width="{left}" height="{height}" fill="#fff"/>',
        *shapes,
        "</svg>",
    ]
    return "\n".join(lines) + "\n"


if __name__ == "__main__":
    sys.stdout.write(draw())
