"""Everything that comes in: incidents, agencies' records and returns, partners' decisions."""

from shared.moved import keep_importable

_IN_REVIEW = {
    "api": ("cases", "decisions"),
    "domain": ("cases", "clocks", "decisions", "due_dates", "next_step", "standing"),
    "handlers": ("board", "case_page", "cases", "clockwork", "decisions", "signing"),
    "pages": ("board", "case", "decision", "facts", "holidays", "signatories", "threshold"),
}
MOVED = {
    f"{__name__}.{package}.{module}": f"{__name__}.review.{package}.{module}"
    for package, modules in _IN_REVIEW.items()
    for module in modules
}
keep_importable(MOVED)
