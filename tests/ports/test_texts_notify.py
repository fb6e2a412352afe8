"""Codes by text: Notify's own client against a simulator on loopback."""

import uuid
from dataclasses import replace

import pytest

from shared.adapters.texts_notify import NotifyTexter, open_texter
from shared.domain.errors import Invalid, LockgateError, Refused, Unavailable
from shared.settings import load_settings
from tests.simulators.notify import NotifySimulator

NUMBER, CODE = "+447700900123", "048213"


@pytest.fixture
def notify():
    """The simulator."""
    with NotifySimulator() as running:
        yield running


@pytest.fixture
def settings(notify, tmp_path):
    """Settings that name the simulator."""
    key = tmp_path / "notify.key"
    key.write_text(f"{notify.api_key}\n")
    return replace(
        load_settings(), notify_url=notify.url, notify_template=notify.template, notify_key_file=key
    )


def failure(texter: NotifyTexter) -> LockgateError:
    """The error of one attempt, which holds no secret."""
    with pytest.raises(LockgateError) as caught:
        texter.send_code(NUMBER, CODE, reference="per-1")
    said = f"{caught.value} {caught.value.__cause__} {texter}"
    assert not any(secret in said for secret in (NUMBER[3:], CODE, texter.api_key[-36:]))
    return caught.value


def test_notify_is_told_the_number_the_code_and_an_id_and_nothing_else(notify, settings):
    """The token is accepted by a check that shares no code with the client."""
    open_texter(settings).send_code(NUMBER, CODE, reference="per-1")
    [text] = notify.texts
    assert text.sent == {
        "phone_number": NUMBER,
        "template_id": notify.template,
        "personalisation": {"code": CODE},
        "reference": "per-1",
    }


@pytest.mark.parametrize(
    ("status", "family", "code"),
    [
        (400, Invalid, "text-refused"),
        (429, Unavailable, "text-limit"),
        (500, Unavailable, "text-unavailable"),
        (307, Unavailable, "text-unavailable"),
    ],
)
def test_each_error_of_notify_has_a_code_and_no_second_try(notify, settings, status, family, code):
    """A redirection is not followed either."""
    notify.fault = status
    error = failure(open_texter(settings))
    assert (type(error), error.code, notify.requests) == (family, code, 1)


def test_a_wrong_key_clock_or_template_is_refused(notify, settings):
    """403, 403 and 400."""
    texter = open_texter(settings)
    wrong_key = replace(texter, api_key=texter.api_key[:-36] + str(uuid.uuid4()))
    assert isinstance(failure(wrong_key), Refused)
    assert failure(replace(texter, template=str(uuid.uuid4()))).code == "text-refused"
    notify.clock_ahead = 120
    assert failure(texter).code == "text-sign-in"
    assert notify.texts == []


def test_a_notify_that_is_gone_is_unavailable():
    """Nothing listens where the simulator did."""
    with NotifySimulator() as gone:
        texter = NotifyTexter(gone.url, gone.template, gone.api_key)
    assert failure(texter).code == "text-unavailable"


def test_notify_is_set_up_whole_or_not_at_all(notify, settings, tmp_path):
    """No address is ever assumed, and none without TLS is taken beyond this machine."""
    assert open_texter(load_settings()) is None
    (tmp_path / "short.key").write_text("too-short")
    for wrong in (
        {"notify_url": ""},
        {"notify_url": "http://notify.invalid"},
        {"notify_template": ""},
        {"notify_key_file": None},
        {"notify_key_file": tmp_path / "short.key"},
    ):
        with pytest.raises(Invalid, match=next(iter(wrong)).upper()):
            open_texter(replace(settings, **wrong))
    assert notify.requests == 0
