"""What the pages call the status of a task. The values of ``Status`` belong to the API."""

from services.intake.domain.next_step import Status, Task

STATUS_WORDS = {
    Status.URGENT: "Needs attention",
    Status.TO_DO: "To do",
    Status.WAITING: "In progress",
    Status.INCOMPLETE: "In progress",
    Status.LATER: "Not yet started",
    Status.IF_NEEDED: "If needed",
    Status.OPTIONAL: "Not needed",
    Status.DONE: "Completed",
}
"""The most pressing first."""

_STILL_USEFUL = frozenset(
    {
        "threshold",
        "register",
        "ask",
        "seats",
        "tell",
        "team",
        "returns",
        "redact",
        "safety",
        "family",
        "panel-answer",
    }
)
"""Tasks that Lockgate stops asking for, but of which it cannot say that they are not needed."""


def choose_shown_status(task: Task) -> Status:
    """Return the status whose words are true of this task of a case. Mostly it is its own."""
    if task.status is Status.OPTIONAL and task.name in _STILL_USEFUL:
        return Status.IF_NEEDED
    if task.status is Status.INCOMPLETE and not task.words:
        # The rapid review can be written now, and nothing says that anybody has begun.
        return Status.TO_DO
    return task.status
