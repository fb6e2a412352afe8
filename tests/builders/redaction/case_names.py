"""A site whose documents name people who are not on the register."""

from functools import partial

from services.redaction.handlers.reading import readings, rereading
from tests.builders.detectors.written_model import make_detect
from tests.builders.redaction.site import Site, make_site
from tests.builders.redaction.workbench import Bench

MISSED = "it is the zorvath one, or the other zorvath one. It came on the Saturday."


def open_site(make_database, clock, detect=None) -> Site:
    """A case whose files are read by a fake and searched by the real detectors."""
    site, detect = make_site(make_database, clock), detect or make_detect()
    ports = {"units": site.units, "vault": site.vault, "detect": detect}
    site.consumers["document.accepted"] = partial(
        readings.on_document_accepted, read=site.read, **ports
    )
    site.consumers["register.changed"] = lambda event, _uow: rereading.read_again(event, **ports)
    site.open_case()
    return site


def upload(site, **documents):
    """Each document by its id, then whatever the workers have to do."""
    for document, text in documents.items():
        site.accept(document, text.encode())
        site.work()


def decide(site, document, state, **more):
    """Decide every proposal of a document in the workbench."""
    marks = {one.id: str(one.state) for one in site.proposals(document)}
    Bench(site, document).do("decide", marks=marks, state=state, **more)
    site.work()
