"""A data breach and its outcome; they stand with their handlers, since a withdrawal adds one."""

from services.intake.handlers.breaches import BREACH, OUTCOME
from services.intake.handlers.documents.held_files import HELD_FILE
from services.intake.handlers.documents.wrong_files import DELETION

KINDS = (BREACH, OUTCOME, DELETION, HELD_FILE)
