"""After a destruction, a case's pages say what happened instead of offering work."""

from collections.abc import Callable, Collection

from flask import Flask, g, request

from shared.domain.errors import Refused
from shared.web.problems import is_api


def close_pages(app: Flask, is_destroyed: Callable[[str], bool], kept: Collection[str]) -> None:
    """Answer every page of a destroyed case or of its requests alike, but for the rules ``kept``.

    Call it after ``create_app``, so that the guard has run: a stranger learns nothing. Whatever
    would change the case refuses by itself.
    """

    @app.before_request
    def refuse_destroyed_case() -> None:
        rule, target = request.url_rule, g.get("target")
        if rule is None or target is None or request.method != "GET" or is_api():
            return
        is_of_case = target.case and not rule.arguments.isdisjoint({"case", "request_id"})
        if is_of_case and rule.rule not in kept and is_destroyed(target.case):
            words = "Nothing in this case can be read or changed, and there is nothing to do."
            raise Refused("case-key-destroyed", words, case=target.case)
