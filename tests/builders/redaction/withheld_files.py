"""Notes with photographs inside a withheld passage."""

from io import BytesIO
from random import Random

from docx import Document
from docx.shared import Cm
from PIL import Image

from services.redaction.domain.records import EditionState, SpotState
from services.redaction.handlers.documents import reviews
from services.redaction.web.desk import Desk
from tests.builders.redaction.withholding import FATHER, text_of, words_of
from tests.builders.redaction.workbench import Bench

BEGINS, ENDS = "The woman next door sent this message", "She asked us not to name her."


def find_main(site, audience, document="doc-1"):
    """The audience's proved copy of the main file, if any."""
    proved = site.editions(document, EditionState.PROVED)
    return next((e for e in proved if e.audience == audience and e.item.endswith(".0")), None)


def make_photo(seed):
    """A picture without words."""
    out = BytesIO()
    Image.frombytes("L", (40, 30), Random(seed).randbytes(1200)).resize((400, 300)).save(out, "PNG")
    return out.getvalue()


def make_note(*photos):
    """A Word file whose second picture lies between two sentences."""
    word, out = Document(), BytesIO()
    for words, photo in zip(("The plan of the house.", f"{BEGINS}."), photos, strict=True):
        word.add_paragraph(words)
        word.add_picture(BytesIO(photo), width=Cm(10))
    word.add_paragraph(ENDS)
    word.add_paragraph("The visit ended at noon.")
    word.save(out)
    return out.getvalue()


def withhold_words(site, document, first, last):
    """From the father, in the main file."""
    item = site.items(document)[0]
    text = text_of(site, item)
    place = {"item": item.id, "start": text.index(first), "end": text.index(last) + len(last)}
    return Bench(site, document).do("withhold", **place, audiences=[FATHER], reason="informant")


def check_pictures(site, document):
    """Pass every page that no machine read."""
    for item in site.items(document):
        for page in item.unread_pages:
            Bench(site, document).do("checked", item=item.id, page=page)
    spots = [one.id for one in site.do(reviews.current_spots, site.review(document))]
    site.act(Desk.decide_spots, document, spots, SpotState.LEFT)


def release(site, document, *audiences):
    """Take a document through both readers."""
    check_pictures(site, document)
    site.through(document, *audiences)


def list_shown(site, document, audience):
    """The paths of the files of which the audience's copy shows anything."""
    made = [one for one in site.editions(document, EditionState.PROVED) if one.audience == audience]
    return sorted(
        one.item.split(".", 2)[2]
        for one in made
        if "whole of this file is withheld" not in words_of(site.opened(one))
    )
