"""A review whose web page is made in the real sandbox, and small papers to publish."""

import json
from collections.abc import Iterator
from typing import Any

import lxml.html

from shared.pdf.typesetting import typeset_pdf
from shared.reader.released import PROGRAM
from tests.build_once import SANDBOX
from tests.builders.intake.publications import Publishing

PAGE = "/public/reviews/2027-1"
_START = """#set document(title: "A paper")
#set page(height: 120mm, header: [Running head], numbering: "1")
#let said = json(bytes(sys.inputs.content))
#let dot(alt, ..colour) = image(
  bytes(colour.pos()), format: (encoding: "rgb8", width: 1, height: 1), alt: alt, width: 2cm,
)
"""


def typeset_paper(source: str, said: str = "") -> bytes:
    """A tagged PDF of the typesetter's source, in which ``#said`` is text and ``dot`` a picture."""
    return typeset_pdf((_START + source).encode(), json.dumps(said), ["ua-1"])


class WebPublishing(Publishing):
    """``runs`` counts how often the sandbox was asked for a web page; ``fault`` ends a run."""

    def __init__(self, folder) -> None:
        super().__init__(folder)
        self.runs, self.fault = 0, None
        self.preview = f"/cases/{self.case}/publishing/preview"
        inspect = self.sandbox.run

        def run(program: str, *given: Any) -> Iterator[Any]:
            if program != PROGRAM:
                return inspect(program, *given)
            self.runs += 1
            if self.fault:
                raise self.fault
            return SANDBOX.run(program, *given)

        self.sandbox.run = run

    def read_page(self) -> lxml.html.HtmlElement:
        """The public's page."""
        answer = self.public.get(PAGE)
        assert answer.status_code == 200
        return lxml.html.fromstring(answer.text)
