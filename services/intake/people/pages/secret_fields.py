"""Form fields for passwords and codes."""

from marshmallow import fields, validate


def make_secret_field(message: str, longest: int) -> fields.String:
    """A required field whose value is never shown again; ``message`` is its error."""
    return fields.String(
        required=True,
        validate=validate.Length(1, longest, error=message),
        error_messages={"required": message},
        metadata={"secret": True},
    )
