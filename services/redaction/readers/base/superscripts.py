"""The names of ``shared.office.superscripts``, under which the readers of pages import them."""

from shared.office.superscripts import levelled, raised

__all__ = ["levelled", "raised"]
