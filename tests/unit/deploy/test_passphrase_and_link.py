"""Changing the root key's passphrase, and the link of a trial in a container."""

import itertools
import subprocess
import sys

import pytest
from flask import Flask, request

from services.commands.demo.trial.link import KEY, require_link
from shared.adapters.keys.file import FileKeys, read_passphrase
from shared.domain.errors import Refused
from tests.builders.project import PROJECT
from tests.environment import clear_settings

KILLED = """
import itertools, os, sys
from services.commands.key_operations import change_passphrase
count = itertools.count()
os.fsync = lambda file: next(count) == int(sys.argv[1]) and os.kill(os.getpid(), 9)
change_passphrase("a new one of six words")
"""


@pytest.mark.long
def test_the_key_opens_wherever_a_change_of_passphrase_is_killed(tmp_path):
    """Before each sync in turn; at the end the old passphrase no longer fits."""
    for step in itertools.count():
        folder = tmp_path / str(step)
        key, file = folder / "keys/root.key", folder / "passphrase"
        made = FileKeys.load_or_create(key, "the old one").root_id
        file.touch(0o600)
        file.write_text("the old one")
        given = {"LOCKGATE_DATA_DIR": str(folder), "LOCKGATE_ROOT_PASSPHRASE_FILE": str(file)}
        code = subprocess.call(
            [sys.executable, "-c", KILLED, str(step)], cwd=PROJECT, env=clear_settings() | given
        )
        assert FileKeys.load_or_create(key, read_passphrase(file)).root_id == made
        if code != -9:
            break
    assert (code, step > 3) == (0, True)
    with pytest.raises(Refused):
        FileKeys.load_or_create(key, "the old one")


def test_only_the_link_lets_a_visitor_in():
    """Who comes through Docker's bridge, and so not from loopback."""
    app = Flask(__name__)
    app.get("/trial")(lambda: request.remote_addr)
    require_link(app, "secret")
    client = app.test_client()
    client.environ_base["REMOTE_ADDR"] = "172.18.0.1"
    for query in ("", f"?{KEY}=", f"?{KEY}=wrong"):
        assert client.get(f"/trial{query}").status_code == 403
    assert client.get(f"/?{KEY}=secret").location == "/trial"
    assert client.get("/trial").text == "127.0.0.1"
