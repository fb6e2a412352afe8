"""Hears of every picture that a page asks for and cannot show, in any context of a browser.

A lazy picture is heard of when the browser asks for it. None is made to load sooner, because asking
for a page's picture is on the record.
"""

from typing import Any

_NO_FAULT_OF_THE_SITE = frozenset(
    {
        "net::ERR_ABORTED",  # The page was left, or the picture was taken off it.
        "net::ERR_INTERNET_DISCONNECTED",  # The test has set the browser offline.
    }
)
_NOT_SHOWN = "picture not shown: "
# The network says nothing of bytes that arrive and are no picture.
_REPORT_ERRORS = f"""addEventListener('error', ({{target}}) => {{
    if (target instanceof HTMLImageElement) console.debug('{_NOT_SHOWN}' + target.src);
}}, true);"""
_FIRST_REFUSAL = 400


class PictureWatch:
    """The broken pictures of one test, by their addresses."""

    def __init__(self, browser: Any) -> None:
        self._browser = browser
        self._broken: dict[str, str] = {}
        # The page's own error for these says nothing new, and may arrive after they were taken.
        self._never_arrived: set[str] = set()
        self._not_shown: set[str] = set()

    def listen_to(self, context: Any) -> None:
        """Begin to hear the pages of a new context."""
        context.on("response", self._hear_response)
        context.on("requestfailed", self._hear_failure)
        context.on("console", self._hear_console)
        context.add_init_script(_REPORT_ERRORS)

    def take_broken(self) -> list[str]:
        """Return each broken picture with why, and forget it.

        A test in which a picture is refused on purpose takes it, and asserts that it is that one.
        """
        for context in self._browser.contexts:
            context.cookies()  # Playwright hands over events only while it waits for an answer.
        broken = dict.fromkeys(self._not_shown - self._never_arrived, "it cannot be shown")
        broken |= self._broken
        self._broken, self._not_shown = {}, set()
        return [f"{address}: {why}" for address, why in sorted(broken.items())]

    def _hear_response(self, response: Any) -> None:
        if response.request.resource_type == "image" and response.status >= _FIRST_REFUSAL:
            self._never_arrived.add(response.url)
            self._broken[response.url] = f"status {response.status}"

    def _hear_failure(self, request: Any) -> None:
        if request.resource_type != "image":
            return
        self._never_arrived.add(request.url)
        if request.failure not in _NO_FAULT_OF_THE_SITE:
            self._broken.setdefault(request.url, request.failure)

    def _hear_console(self, message: Any) -> None:
        if message.text.startswith(_NOT_SHOWN):
            self._not_shown.add(message.text.removeprefix(_NOT_SHOWN))
