"""How a case is read. It is declared among the handlers, since opening a case records one."""

from services.intake.review.handlers.start.reading import READING

KINDS = (READING,)
