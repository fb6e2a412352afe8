"""The rules of the review process; no input or output."""
