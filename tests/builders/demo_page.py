"""Reads the page that the demo wrote into a folder."""

from pathlib import Path
from urllib.parse import unquote

import lxml.html


class DemoPage:
    """The folder's index.html. Records are numbered from 1, as they were sent."""

    def __init__(self, out: Path) -> None:
        self._out = out
        self.tree = lxml.html.fromstring((out / "index.html").read_text(encoding="utf-8"))

    def read_each(self, path: str) -> list[str]:
        """Return the text of each element at an XPath."""
        return [" ".join(element.text_content().split()) for element in self.tree.xpath(path)]

    def read(self, path: str) -> str:
        """Return the text of the one element at an XPath."""
        [text] = self.read_each(path)
        return text

    def list_outcomes(self) -> list[str]:
        """Return what the page says of each promise."""
        return self.read_each("//*[@class='demo-promise']/h3/strong")

    def list_amounts(self, record: int) -> list[str]:
        """Return how much of a record each recipient got, in the page's order."""
        return self.read_each(f"{_find_record(record)}//*[@class='demo-share']/h4/strong")

    def read_shares(self, record: int) -> list[str]:
        """Return all that is shown of a record for each of them."""
        return self.read_each(f"{_find_record(record)}//*[@class='demo-share']")

    def read_source(self, record: int) -> str:
        """Return all that is shown of a record as it was sent."""
        return self.read(f"{_find_record(record)}//*[@class='demo-source']")

    def list_linked_files(self) -> set[str]:
        """Return every address of a link, picture or style sheet that leads off the page."""
        addresses = self.tree.xpath("//@href | //@src")
        return {unquote(address) for address in addresses if not address.startswith("#")}

    def list_files(self) -> set[str]:
        """Return every other file in the folder."""
        paths = (path for path in self._out.rglob("*") if path.is_file())
        return {path.relative_to(self._out).as_posix() for path in paths} - {"index.html"}


def _find_record(record: int) -> str:
    return f"(//*[@class='demo-source']/..)[{record}]"
