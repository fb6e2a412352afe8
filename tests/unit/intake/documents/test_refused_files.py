"""A file that was not accepted is the first thing on its sender's page, without scripts too."""

import io

import lxml.html
import pytest

from services.intake.domain.documents.uploads import Upload, UploadState
from shared.domain.access.policy import Role
from shared.ports.scanner import ScanResult
from tests.builders.intake.room import MANAGER, START
from tests.builders.intake.site import Site


@pytest.fixture
def site(tmp_path):
    """Intake with a request, whose page is at ``here``."""
    made = Site(tmp_path)
    made.case = made.open_case(aware_at=START)
    made.here = f"/requests/{made.ask(made.case)[0]}"
    yield made
    made.close()


def send(site, **files):
    """The officer sends these files, by name, in one plain form."""
    site.clock.move(seconds=1)
    chosen = [(io.BytesIO(content), f"{name}.pdf") for name, content in files.items()]
    return site.officer().upload(
        f"{site.here}/upload", {"file": chosen}, of=site.here, channel="page"
    )


def refuse(site):
    """The checks refuse whatever waits for them."""
    site.scanner.result = ScanResult.INFECTED
    site.work()
    site.scanner.result = ScanResult.CLEAN


def read_top(answer):
    """The title of a page, and the words of the first thing on it."""
    page = lxml.html.fromstring(answer.text)
    return page.findtext(".//title"), " ".join(page.xpath("//main/*")[0].text_content().split())


def test_a_refused_file_comes_first_until_it_is_sent_again(site):
    """Until the checks answer, the top of the page says so, and not that all went well."""
    send(site, first=b"%PDF 1", second=b"%PDF 2")
    page = site.officer().get(site.here)
    assert read_top(page)[1].startswith("2 files are being checked.")
    assert "Success" not in page.text
    refuse(site)
    send(site, other=b"%PDF 3")
    site.work()
    page = site.officer().get(site.here)
    title, top = read_top(page)
    assert title.startswith("Error: 2 files were not accepted")
    assert top.startswith("2 files were not accepted first.pdf: The antivirus check found")
    assert "second.pdf" in top
    assert "other.pdf" not in top
    assert len(lxml.html.fromstring(page.text).xpath("//main/*[1]//*[@autofocus]")) == 1
    assert "Error" not in read_top(site.browser(MANAGER, Role.MANAGER).get(site.here))[0]
    send(site, first=b"%PDF 4")
    site.work()
    assert read_top(site.officer().get(site.here))[1].startswith("1 file was not accepted second")
    site.clock.move(seconds=1)
    site.officer().send(f"{site.here}/complete", {}, of=site.here)
    assert "Error" not in read_top(site.officer().get(site.here))[0]


def test_a_file_that_is_refused_at_once_is_named_and_stops_no_other(site):
    """The files after it in the form arrive."""
    answer = send(site, first=b"%PDF 1", empty=b"", last=b"%PDF 2")
    title, top = read_top(answer)
    assert (answer.status_code, title.count("Error: ")) == (422, 1)
    assert "empty.pdf: " in top
    assert len(site.find(Upload, state=UploadState.RECEIVED)) == 2


def test_a_refused_paper_of_the_rapid_review_comes_first_for_a_day(site):
    """Nobody says there that this is everything."""
    manager, here = site.browser(MANAGER, Role.MANAGER), f"/cases/{site.case}/rapid-review"
    manager.upload(f"{here}/papers", {"papers": (io.BytesIO(b"%PDF"), "genogram.pdf")}, of=here)
    refuse(site)
    assert read_top(manager.get(here))[1].startswith("1 file was not accepted genogram.pdf: ")
    site.clock.move(days=1, seconds=1)
    assert "Error" not in read_top(manager.get(here))[0]
