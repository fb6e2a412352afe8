"""A program for the sandbox that knows modules and names as 0.1.0 called them."""


def main(_request, _source, emit):
    """Import them behind the walls, and say what they are."""
    from services.redaction.proof.shapes import grown

    from services.redaction.readers import tilt

    emit({"names": [tilt.__name__, grown.__name__]})
