"""Keeps a form that is sent twice, as by reloading its answer, from making a second token.

Other forms answer with a redirect. These cannot, because the answer shows the token this once.
"""

from typing import cast

from flask import Response, flash, redirect, request

from services.intake.domain.cases import hash_key


def read_form_key() -> str | None:
    """Return the form's idempotency key as it is stored. A program's form need not have one."""
    untrusted_key = request.form.get("idempotency_key")
    return hash_key(untrusted_key) if untrusted_key else None


def answer_repeated_form(page: str) -> Response:
    """Go back to the page of tokens, and say that this form has made its token already."""
    flash(
        "No second token was made, because this form was sent before. A token is shown only once. "
        "If you did not copy it, revoke it and make a new one."
    )
    return cast(Response, redirect(page, 303))
