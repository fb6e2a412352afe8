"""Tells the editions of a paper's pictures from the paper itself, by the ids of their objects.

The paper shows its pictures, so it is whole without these editions: it can be published, or bound
into a pack, by itself. Those of release 0.3.0 and earlier are not marked.
"""

PICTURE_SUFFIX = ".picture"


def is_paper_picture(edition_object: str) -> bool:
    """Whether a sealed edition is of a picture in one of the partnership's own papers."""
    return edition_object.endswith(PICTURE_SUFFIX)
