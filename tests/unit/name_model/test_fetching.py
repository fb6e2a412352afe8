"""``lockgate models fetch`` installs the pinned model whole or not at all."""

import json
import os
import signal
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace

import pytest
from click.testing import CliRunner

from services.cli import cli
from services.commands.models import fetching
from services.redaction.ner.installed import MANIFEST, find_installed
from services.redaction.ner.published import WEIGHTS
from tests.installations import PROJECT

KILLED = """
import os, sys
from pathlib import Path
from services.commands.models.fetching import fetch_model
from tests.builders.detectors.tiny_model import write_tiny_model
source, folder, left = Path(sys.argv[1]), Path(sys.argv[2]), [int(sys.argv[3])]
def count_steps(event, _):
    left[0] -= event in ("os.rename", "shutil.rmtree")
    if not left[0] and event != "os.kill":
        os.kill(os.getpid(), 9)
model = write_tiny_model(source)
import services.redaction.ner.graph
sys.dont_write_bytecode = True
sys.addaudithook(count_steps)
fetch_model(model, source, folder)
"""


class Hub(BaseHTTPRequestHandler):
    """Serves a folder, and the weights with the next of the server's ``faults``."""

    def do_GET(self):
        """Answer for one file, from the byte that is asked for."""
        name = self.path.rpartition("/")[2]
        start = int(self.headers.get("Range", "bytes=0-")[6:-1])
        self.server.asked.append((self.path, start))
        fault = self.server.faults.pop(0) if name == WEIGHTS and self.server.faults else ""
        if isinstance(fault, int):
            self.send_error(fault)
            return
        if isinstance(fault, tuple):
            self.send_response(fault[0])
            self.send_header(*fault[1:])
            self.end_headers()
            return
        start *= fault != "no-ranges"
        content = (self.server.source / name).read_bytes()[start:]
        self.send_response(206 if start else 200)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content[: 1 << 20] if fault == "cut" else content)

    def do_CONNECT(self):
        """As a proxy, refuse with the next fault."""
        self.send_error(self.server.faults[0])

    def log_message(self, *_):
        """Nothing is logged."""


@pytest.fixture
def hub(tiny, tmp_path, monkeypatch):
    """A hub on this machine, which HF_ENDPOINT names."""
    with ThreadingHTTPServer(("127.0.0.1", 0), Hub) as server:
        server.source, server.asked, server.faults = tmp_path / "source", [], []
        server.url = f"http://127.0.0.1:{server.server_port}"
        monkeypatch.setenv("HF_ENDPOINT", server.url)
        monkeypatch.setenv("no_proxy", "127.0.0.1")
        monkeypatch.setattr(fetching, "_PAUSES", (0, 0))
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield server
        server.shutdown()


def fetch(*words):
    """Run the command."""
    return CliRunner().invoke(cli, ["models", "fetch", *map(str, words)])


def test_only_the_graph_and_its_manifest_are_kept_and_anybody_may_read_them(hub, tiny, settings):
    """Whatever the umask of whoever fetches; a second run asks the hub nothing."""
    umask = os.umask(0o077)
    try:
        done = fetch()
    finally:
        os.umask(umask)
    assert (done.exit_code, "100%" in done.output) == (0, True)
    folder = settings.models_dir
    assert set(folder.iterdir()) == {folder / MANIFEST, find_installed(folder).graph}
    assert all(one.stat().st_mode & 0o004 for one in (folder.parent, folder, *folder.iterdir()))
    assert "already installed" in fetch().output
    assert hub.asked == [(f"/{tiny.name}/resolve/{tiny.commit}/{one}", 0) for one in tiny.files]


@pytest.mark.parametrize(
    ("faults", "megabytes"),
    [([503, 429], [0, 0, 0]), (["cut"] * 3, [0, 1, 2, 3]), (["cut", "no-ranges"], [0, 1])],
)
def test_a_download_that_breaks_off_goes_on(hub, settings, faults, megabytes):
    """From where it was, as long as it gains bytes."""
    hub.faults = faults
    assert fetch().exit_code == 0
    assert [start >> 20 for _, start in hub.asked[2:]] == megabytes


@pytest.mark.parametrize(
    ("faults", "code"), [([404], "model-hub-refused"), ([503] * 3, "model-hub-unreachable")]
)
@pytest.mark.parametrize("words", [(), ("--optional",)])
def test_a_hub_that_does_not_serve_it_is_explained(hub, settings, faults, code, words):
    """No other model is tried, nothing stays, and `make run` may go on."""
    hub.faults = list(faults)
    done = fetch(*words)
    assert done.exit_code == (0 if words else 1)
    assert ("the rules work alone" if words else code) in done.output
    assert "lockgate models fetch FOLDER" in done.output
    assert len(hub.asked) == 2 + len(faults)
    assert list(settings.models_dir.iterdir()) == []


def test_make_run_fetches_nothing_while_the_model_is_off(hub, settings, monkeypatch):
    """It is not needed."""
    monkeypatch.setenv("LOCKGATE_NER", "false")
    assert (fetch("--optional").exit_code, hub.asked) == (0, [])


@pytest.mark.parametrize("from_folder", [True, False])
@pytest.mark.parametrize("name", ["config.json", "vocab.txt", WEIGHTS])
def test_a_file_that_is_not_the_pinned_one_is_refused(hub, settings, name, from_folder):
    """From the hub as from a folder."""
    with (hub.source / name).open("ab") as file:
        file.write(b" ")
    done = fetch(*[hub.source] * from_folder)
    assert (done.exit_code, f"{name} has the wrong checksum" in done.output) == (2, True)
    assert list(settings.models_dir.iterdir()) == []


def test_a_folder_is_installed_without_the_hub_and_left_as_it_was(hub, tiny, settings):
    """A missing file is named."""
    (hub.source / WEIGHTS).rename(hub.source / "other")
    assert f"{WEIGHTS} is missing" in fetch(hub.source).output
    (hub.source / "other").rename(hub.source / WEIGHTS)
    assert (fetch(hub.source).exit_code, hub.asked) == (0, [])
    assert {one.name for one in hub.source.iterdir()} == set(tiny.files)


def test_a_place_that_cannot_be_written_is_explained(hub, settings):
    """With the setting that names another."""
    settings.models_dir.parent.touch()
    done = fetch()
    assert (done.exit_code, "LOCKGATE_MODELS_DIR" in done.output) == (1, True)


def test_of_several_at_once_one_downloads(hub, tiny, settings):
    """The others wait for it."""
    with ThreadPoolExecutor(3) as pool:
        runs = [
            pool.submit(fetching.fetch_model, tiny, hub.url, settings.models_dir) for _ in range(3)
        ]
    assert sorted(one.result() for one in runs) == [False, False, True]
    assert len(hub.asked) == len(tiny.files)


@pytest.mark.slow
@pytest.mark.parametrize(("step", "installed"), [(2, False), (3, True)])
def test_a_fetch_that_is_killed_leaves_the_model_whole_or_absent(hub, settings, step, installed):
    """Between the graph and the manifest, or before tidying; the next run removes what it left."""
    command = [sys.executable, "-c", KILLED, hub.source, settings.models_dir, str(step)]
    assert subprocess.run(command, cwd=PROJECT, check=False).returncode == -signal.SIGKILL
    assert bool(find_installed(settings.models_dir)) == installed
    assert fetch().exit_code == 0
    assert find_installed(settings.models_dir)
    assert len(list(settings.models_dir.iterdir())) == 2


_ONWARD = (302, "Location", "https://downloads.invalid/weights")


@pytest.mark.parametrize(
    ("faults", "said"),
    [
        ([_ONWARD, 407], ("downloads.invalid", "407", "sign in")),
        ([_ONWARD, 403], ("downloads.invalid", "403", "allow")),
        ([403], ("127.0.0.1", "403", "allow")),
        ([(200, "Content-Type", "text/html")], ("127.0.0.1", "200", "web page")),
    ],
)
def test_a_proxys_refusal_names_the_host_the_status_and_the_cure(
    hub, settings, monkeypatch, faults, said
):
    """The hub is the proxy too."""
    hub.faults = list(faults)
    monkeypatch.setenv("https_proxy", hub.url)
    output = fetch().output
    assert all(one in output for one in said), output


def test_it_waits_as_long_as_it_is_told(hub, settings, monkeypatch):
    """By Retry-After."""
    hub.faults, waited = [(429, "Retry-After", "10")], []
    monkeypatch.setattr(fetching, "time", SimpleNamespace(sleep=waited.append))
    assert (fetch().exit_code, waited) == (0, [10])


def test_the_next_run_goes_on_after_an_outage(hub, settings):
    """From the byte that was reached."""
    hub.faults = ["cut", 503, 503]
    assert [fetch().exit_code, fetch().exit_code, hub.asked[-1][1]] == [1, 0, 1 << 20]


def test_a_mistyped_file_of_authorities_is_named(hub, settings, monkeypatch):
    """It is no fault of the models' folder."""
    monkeypatch.setenv("REQUESTS_CA_BUNDLE", "/no/such.pem")
    assert "REQUESTS_CA_BUNDLE" in fetch("--hub", hub.url.replace("http", "https")).output


def redact(tmp_path, monkeypatch):
    """Run ``lockgate redact`` on a name that only the model finds."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "people.json").write_text('{"entries": []}')
    (tmp_path / "note.txt").write_text("The teacher saw okafor.")
    words = "redact --register people.json --audience PUBLIC --out out note.txt"
    return CliRunner().invoke(cli, words.split())


@pytest.mark.slow
@pytest.mark.usefixtures("hub", "settings")
def test_redact_fetches_the_model_with_progress(tiny, tmp_path, monkeypatch):
    """The model then reads the file."""
    monkeypatch.setattr("services.commands.models.cli.DEFAULT", tiny)
    done = redact(tmp_path, monkeypatch)
    assert (done.exit_code, "100%" in done.stderr) == (0, True)
    (row,) = json.loads((tmp_path / "out" / "report.json").read_text())
    assert row["found_by"] == "rules and model"


@pytest.mark.usefixtures("settings")
def test_redact_stops_with_advice_if_it_cannot_fetch_the_model(hub, tiny, tmp_path, monkeypatch):
    """No copy is made by the rules alone."""
    monkeypatch.setattr("services.commands.models.cli.DEFAULT", tiny)
    hub.faults.append(404)
    done = redact(tmp_path, monkeypatch)
    assert done.exit_code != 0
    assert "lockgate models fetch FOLDER" in done.stderr
    assert "LOCKGATE_NER=false" in done.stderr
    assert not (tmp_path / "out").exists()
