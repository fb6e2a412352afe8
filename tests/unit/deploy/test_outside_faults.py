"""A council's proxy, relay and authority, and a machine's limits, as mocks on loopback."""

import os
import subprocess
import sys
import threading
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from sysconfig import get_python_version

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from werkzeug import Request, Response
from werkzeug.serving import make_server

from deploy.assets import build
from services.commands.doctor import examination
from services.commands.prepare import certificates
from shared.adapters.http_client import open_session
from shared.adapters.tls import make_tls_context
from shared.settings import load_settings
from shared.system import cores
from tests.builders.deploy import systemd
from tests.builders.project import PROJECT
from tests.platform_kit import served
from tests.simulators.smtp import USER, relay, write_certificate


def _examine(tmp_path, **given):
    settings = replace(load_settings(), data_dir=tmp_path, **given)
    return {one.name: one for one in examination._outside(settings, "")}


def _run_python(script, **variables):
    words = [sys.executable, "-c", script]
    return subprocess.check_output(words, cwd=PROJECT, env=os.environ | variables, text=True)


def test_doctor_names_the_services_that_the_proxy_does_not_reach(tmp_path):
    """Though the front page answers."""
    proxy = Request.application(
        lambda asked: Response(
            "{}", 200 if asked.path.startswith("/api") else 502, mimetype="application/json"
        )
    )
    with served(proxy) as address:
        found = _examine(tmp_path, base_url=address, proxies=1)["public address"]
    assert (found.verdict, found.finding.count("502")) == ("broken", 3)


def test_doctor_tries_the_relay_as_a_pack_would_before_there_is_a_mailbox(tmp_path, monkeypatch):
    """Its certificate is trusted, but is for another name than the setting's."""
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate := write_certificate(tmp_path / "c.pem")))
    with relay(certificate=certificate) as server:
        found = _examine(tmp_path, mail_url=f"smtp://localhost:{server.port}")
    assert found["mail"].verdict == "ok"
    assert "is for another host" in found["mail for packs"].finding


def test_the_mail_token_is_fetched_and_a_refusal_is_explained(tmp_path, monkeypatch):
    """With client credentials, as Microsoft 365 wants, and as long as its tokens are."""
    token = "t" * 1500

    @Request.application
    def issue(asked):
        if (asked.form["grant_type"], asked.form["client_secret"]) == ("client_credentials", "s"):
            return Response(f'{{"access_token": "{token}", "expires_in": 3599}}')
        return Response('{"error": "invalid_client"}', 401)

    monkeypatch.setenv("SSL_CERT_FILE", str(certificate := write_certificate(tmp_path / "c.pem")))
    found, secret = [], tmp_path / "secret"
    with relay("XOAUTH2", certificate=certificate) as server, served(issue) as address:
        server.secret = token
        url = f"smtp+starttls://{USER.replace('@', '%40')}@127.0.0.1:{server.port}"
        for words in ("s", "expired"):
            secret.write_text(words)
            found.append(
                _examine(
                    tmp_path,
                    mail_url=url,
                    mail_token_url=address,
                    mail_client_id="c",
                    mail_client_secret_file=secret,
                )["mail"]
            )
    assert [one.verdict for one in found] == ["ok", "broken"]
    assert "HTTP 401" in found[1].finding


def test_an_authority_without_critical_constraints_is_trusted_once_it_is_named(
    tmp_path, monkeypatch
):
    """Python's strict default would refuse it."""
    now = datetime.now(UTC)
    key, name = (
        certificates.authority(tmp_path, now).key,
        x509.Name.from_rfc4514_string("CN=Council"),
    )
    begun = certificates._begun(name, name, key.public_key(), now, certificates.SERVER_LIFE)
    lax = begun.add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=False)
    council = certificates.Authority(key, lax.sign(key, hashes.SHA256()))
    certificates.certify(council, tmp_path, ["127.0.0.1"], now)
    both, trusted = tmp_path / "both.pem", tmp_path / "trusted.pem"
    both.write_bytes(
        b"".join((tmp_path / one).read_bytes() for one in ("server.key", "server.pem"))
    )
    trusted.write_bytes(council.pem)
    with (
        relay(certificate=both) as server,
        make_server("127.0.0.1", 0, Response(), ssl_context=(both, both)) as web,
    ):
        url = f"smtp+starttls://127.0.0.1:{server.port}"
        assert _examine(tmp_path, mail_url=url)["mail"].verdict == "broken"
        monkeypatch.setenv("SSL_CERT_FILE", str(trusted))
        assert _examine(tmp_path, mail_url=url)["mail"].verdict == "ok"
        threading.Thread(target=web.handle_request, daemon=True).start()
        with open_session(direct=True) as session:
            assert session.get(f"https://127.0.0.1:{web.port}", timeout=30).ok


def test_the_machines_authorities_are_trusted_whichever_openssl_python_has(monkeypatch):
    """A Python that is not Debian's may bring an OpenSSL with a list of authorities of its own."""
    bundle = Path("/etc/ssl/certs/ca-certificates.crt")
    if not bundle.exists():
        pytest.skip("this machine keeps its authorities elsewhere")
    monkeypatch.delenv("SSL_CERT_FILE", raising=False)
    monkeypatch.delenv("SSL_CERT_DIR", raising=False)
    trusted = make_tls_context().get_ca_certs(binary_form=True)
    assert set(trusted) == set(make_tls_context(bundle).get_ca_certs(binary_form=True))


@pytest.mark.parametrize(("version", "is_used"), [("v18.20.4", False), ("v26.0.0", True)])
def test_the_machines_npm_is_used_only_with_a_new_enough_node(
    tmp_path, monkeypatch, version, is_used
):
    """Otherwise the build installs its own. Scripts stand for both programs."""
    for name in ("node", "npm"):
        (tmp_path / name).write_text(f"#!/bin/sh\necho {version}")
        (tmp_path / name).chmod(0o700)
    monkeypatch.setenv("PATH", str(tmp_path))
    assert build.own_npm() == (str(tmp_path / "npm") if is_used else None)


def test_npm_gets_the_machines_authorities_and_may_say_what_failed(tmp_path, monkeypatch, capfd):
    """A script stands for it."""
    npm = tmp_path / "npm"
    npm.write_text('#!/bin/sh\necho "$NODE_EXTRA_CA_CERTS $*"; exit 1')
    npm.chmod(0o700)
    monkeypatch.setattr(build, "npm_command", lambda: str(npm))
    monkeypatch.delenv("NODE_EXTRA_CA_CERTS", raising=False)
    monkeypatch.setenv("SSL_CERT_FILE", str(npm))
    with pytest.raises(SystemExit, match="SSL_CERT_FILE"):
        build.install(tmp_path)
    said = capfd.readouterr().out
    assert (said.startswith(str(npm)), "--silent" in said) == (True, False)


@pytest.mark.parametrize(
    ("files", "count"),
    [
        ({"a/cpu.max": "150000 100000", "a/b/cpu.max": "max 100000"}, 2),
        ({"a/b/memory.max": 3 << 30}, 2),
        ({"memory/memory.limit_in_bytes": 768 << 20}, 1),
        ({"cpu/cpu.cfs_quota_us": 100000, "cpu/cpu.cfs_period_us": 100000}, 1),
    ],
)
def test_pools_follow_the_limits_of_a_container_or_unit(tmp_path, monkeypatch, files, count):
    """On a machine of 64 cores, unless the setting says otherwise."""
    for name, value in {**files, "own": "4:memory:/x\n1:cpu,cpuacct:/x\n0::/a/b"}.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(f"{value}\n")
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: range(64))
    monkeypatch.setattr(cores, "_GROUPS", tmp_path, raising=False)
    monkeypatch.setattr(cores, "_OWN_GROUPS", tmp_path / "own", raising=False)
    assert cores.count_cores() == count
    monkeypatch.setenv("LOCKGATE_CORES", "5")
    assert cores.count_cores() == load_settings().cores == 5


def test_libraries_start_no_threads_of_their_own():
    """OpenBLAS would start one for each core, twice."""
    script = """if True:
        import contextlib, os, sys, services.cli
        os.environ.pop("OPENBLAS_NUM_THREADS", None)
        sys.argv = ["lockgate", "--version"]
        with contextlib.suppress(SystemExit): services.cli.main()
        import cv2
        print(len(os.listdir("/proc/self/task")))"""
    assert _run_python(script).split()[-1] == "1"


def test_a_reader_is_killed_first_and_alone():
    """By the kernel, when memory is short; systemd would then stop the whole unit."""
    script = """if True:
        from shared.adapters.sandbox.isolation import Allowance, restrict
        score = open("/proc/self/oom_score_adj")
        restrict(Allowance(10, 1 << 30, 0, ()))
        print(score.read())"""
    assert int(_run_python(script)) == 1000
    for name in ("lockgate", "lockgate-api@", "lockgate-worker@"):
        assert ("OOMPolicy", "continue") in systemd.parsed(systemd.HERE / f"units/{name}.service")[
            "Service"
        ]


@pytest.mark.slow
def test_a_python_without_the_newer_system_calls_redacts(tmp_path):
    """As conda's and uv's builds are."""
    (tmp_path / "register.json").write_text(
        '{"entries": [{"label": "Child A", "kind": "person", "names": ["Amy Bell"]}]}'
    )
    (tmp_path / "note.txt").write_text("Amy Bell came.")
    words = [
        "redact",
        f"--register={tmp_path}/register.json",
        "--audience=REVIEWER",
        f"--out={tmp_path}/out",
        f"{tmp_path}/note.txt",
    ]
    _run_python(
        f"import os; [vars(os).pop(n, 0) for n in ('memfd_create', 'pidfd_open')]; from services.cli import cli; cli({words})"
    )
    assert (tmp_path / "out/document-001.pdf").exists()


def test_make_names_the_container_where_it_cannot_work(tmp_path):
    """On a Mac, which a script stands for."""
    (tmp_path / "uname").write_text("#!/bin/sh\necho Darwin")
    (tmp_path / "uname").chmod(0o700)
    done = subprocess.run(
        ["make", f"VENV={tmp_path}/v", "PYTHON=false", f"{tmp_path}/v/.made"], cwd=PROJECT, text=True,
        env={"PATH": f"{tmp_path}:{os.environ['PATH']}"}, capture_output=True, check=False,
    )  # fmt: skip
    assert "docker compose -f deploy/compose/trial.yml up" in done.stdout


@pytest.mark.parametrize(("python", "is_kept"), [("3.11", False), (get_python_version(), True)])
def test_an_environment_of_another_python_is_made_again(tmp_path, python, is_kept):
    """Even if it is newer than the project's files, whose dates in a release's archive are fixed."""
    (tmp_path / f"lib/python{python}").mkdir(parents=True)
    (tmp_path / ".made").touch()
    ask = ["make", "--question", f"VENV={tmp_path}", f"{tmp_path}/.made"]
    assert subprocess.run(ask, cwd=PROJECT, check=False).returncode == (0 if is_kept else 1)
