"""An upload waits a stated time for its password, and is then given up."""

from dataclasses import replace

import pytest

from services.intake import bootstrap
from services.intake.domain.documents.uploads import (
    PASSWORD_PERIOD,
    Channel,
    Upload,
    UploadPart,
    UploadState,
)
from services.intake.handlers.documents.file_passwords import unlock_upload
from services.notification.domain.templates import render
from shared.domain.access.policy import Role
from shared.domain.errors import Invalid, Unavailable
from shared.unlocking.client import unlock_all
from tests.build_once import SANDBOX
from tests.builders import protected_files as made
from tests.builders.intake.file_passwords import enter, real_checks, send  # noqa: F401
from tests.builders.intake.room import MANAGER

LAST_DAY = "7 December 2026"


def start_timers(site):
    """The timers of a process that has just started; calling the result runs each twice."""
    wanted = ("intake.abandon-uploads", "intake.sweep-parts")
    ticks = {one.name: one for one in bootstrap.ticks(site.units, site.desk)}
    return lambda times=2: [ticks[name].run() for name in wanted * times]


def list_notices(site, name: str) -> list[dict]:
    """The bodies of the notices with this name."""
    return [one.body for one in site.events("case.notice") if one.body["notice"] == name]


def test_the_last_day_is_stated_and_kept(site):
    """The pages name it, and the password works until it ends."""
    upload = send(site, "a.pdf", made.make_pdf())
    for page in (f"/uploads/{upload.id}/password", f"/requests/{upload.request}"):
        assert LAST_DAY in site.officer().get(page).text
    assert f"within {PASSWORD_PERIOD.days} days" in render("upload-locked", site="")[1]
    site.clock.move(days=7, hours=14, minutes=59)
    start_timers(site)()
    enter(site, upload)
    assert site.get(Upload, upload.id).state is UploadState.ACCEPTED


def test_it_is_given_up_and_the_agency_and_the_manager_are_told(site):
    """Also the agency of a file that the manager added. Nothing of it stays, unlocked or not."""
    data = made.make_aes_zip({"a.pdf": made.make_pdf("b")})
    upload = send(site, "Tilly.zip", data, Channel.EMAIL)
    assert "a different one" in enter(site, upload).text
    with site.unit() as uow:
        uow.save(replace(uow.get(Upload, upload.id), person=MANAGER))
    parts = {one.id for one in site.find(UploadPart)}
    assert len(parts & site.vault.objects.keys()) == 2
    site.clock.move(days=7, hours=15)
    start_timers(site)(4)
    assert site.get(Upload, upload.id).state is UploadState.REFUSED
    assert (site.find(UploadPart), parts & site.vault.objects.keys()) == ([], set())
    (agency,) = list_notices(site, "upload-given-up")
    (manager,) = list_notices(site, "return-file-given-up")
    assert (agency["people"], manager["roles"]) == ([f"per-{upload.agency}"], [Role.MANAGER])
    assert "Tilly" not in repr(site.events())
    assert "Send it again" in render("upload-given-up", site="")[1]
    assert "send it again" in render("return-file-given-up", site="")[1]
    for person in (site.officer(), site.browser(MANAGER, Role.MANAGER)):
        assert "was not entered in time" in person.get(f"/requests/{upload.request}").text
    assert site.officer().get(f"/uploads/{upload.id}/password").status_code == 303


def test_a_clock_that_is_ahead_for_a_moment_costs_no_file(site):
    """It takes two looks."""
    upload, run = send(site, "a.pdf", made.make_pdf()), start_timers(site)
    for days in (30, -30):
        site.clock.move(days=days)
        run(1)
    assert site.get(Upload, upload.id).state is UploadState.LOCKED


def test_an_upload_of_an_earlier_release_gets_the_whole_period(site):
    """However long it has waited, and its sender is asked once more."""
    upload = send(site, "a.pdf", made.make_pdf())
    with site.unit() as uow:
        uow.save(replace(upload, password_due=None))
    site.clock.move(days=100)
    assert "17 March 2027" in site.officer().get(f"/uploads/{upload.id}/password").text
    start_timers(site)(3)
    assert len(list_notices(site, "upload-locked")) == 2
    assert site.get(Upload, upload.id).state is UploadState.LOCKED
    site.clock.move(days=8)
    start_timers(site)()
    assert site.get(Upload, upload.id).state is UploadState.REFUSED


@pytest.mark.parametrize("step", ["log", "discard"])
def test_giving_up_goes_on_after_an_interruption(site, monkeypatch, step):
    """The process ends when the vault has done its part; the next tells the agency once."""
    upload, real = send(site, "a.pdf", made.make_pdf()), getattr(site.vault, step)
    (part,) = site.find(UploadPart)

    def do_and_fail(*given):
        real(*given)
        raise Unavailable("vault-unavailable", "Try again.")

    site.clock.move(days=8)
    with monkeypatch.context() as patch:
        patch.setattr(site.vault, step, do_and_fail)
        with pytest.raises(Unavailable):
            start_timers(site)()
    start_timers(site)()
    assert site.get(Upload, upload.id).state is UploadState.REFUSED
    assert len(list_notices(site, "upload-given-up")) == 1
    assert (site.find(UploadPart), part.id in site.vault.objects) == ([], False)


def test_a_password_that_comes_as_it_is_given_up_is_not_called_a_success(site):
    """The unlocked copy does not stay either."""
    upload = send(site, "a.pdf", made.make_pdf())

    def unlock_slowly(*given):
        copies = unlock_all(SANDBOX, *given)
        site.clock.move(days=8)
        start_timers(site)()
        return copies

    with pytest.raises(Invalid, match="not entered in time"), site.units() as uow:
        unlock_upload(
            upload.id, [made.PASSWORD], by="per-x", unlock=unlock_slowly, **site.ports(uow)
        )
    assert "upload-part" not in {one.context.kind for one in site.vault.objects.values()}


def test_a_program_that_comes_too_late_is_told_why(site):
    """The upload no longer asks for a password."""
    upload = send(site, "a.pdf", made.make_pdf(), None)
    site.clock.move(days=8)
    start_timers(site)()
    sent = {"passwords": [made.PASSWORD]}
    shown = site.officer().api("POST", f"/uploads/{upload.id}/unlock", json=sent).json
    assert (shown["state"], shown["reason"]) == ("refused", "password-late")
    assert not shown["needs_password"]
