"""What watches over Lockgate watches figures that there are, and leads to pages that there are."""

import json
import re
import shutil
import subprocess
from typing import Any

import pytest
import yaml

from tests.builders.project import section_at
from tests.servers import absent
from tests.watched import FOREIGN, HERE, PROJECT, expressions, named, panels, registry, rules

_LE = {"le", "job", "instance"}


def labels_of(expression: str) -> set[str]:
    """The labels that an expression selects or groups by."""
    selected = re.findall(r"[{,]\s*(\w+)\s*(?:=~|!~|!=|=)", expression)
    grouped = re.findall(r"\b(?:by|on|without) \(([^)]*)\)", expression)
    return {*selected, *(one.strip() for group in grouped for one in group.split(","))} - _LE


@pytest.mark.parametrize("expression", expressions())
def test_expressions_ask_for_figures_that_there_are(expression: str) -> None:
    """Each name in it is a figure of ours or of a server we name, and each label is one it has."""
    asked = named(expression)
    assert asked
    assert asked <= registry().keys() | FOREIGN
    known = {label for name in asked & registry().keys() for label in registry()[name][1]}
    foreign = asked <= FOREIGN
    assert foreign or labels_of(expression) <= known | {"service"}
    assert all(expression.count(a) == expression.count(b) for a, b in ("()", "[]", "{}"))
    for name in asked & registry().keys():
        counted = registry()[name][0] != "gauge" or name == "lockgate_processor_seconds"
        over_time = re.search(rf"(?:rate|increase)\({name}", expression) is not None
        assert counted == over_time, "counters are asked over time, gauges as they stand"


def test_the_check_of_expressions_can_find() -> None:
    """A misspelt figure or label would be noticed."""
    assert named('sum by (queue) (lockgate_queue_dept{queue="a"}) > 1') == {"lockgate_queue_dept"}
    assert labels_of('sum by (quue, le) (rate(x_bucket{place="a",b!~"c"}[5m]))') == {
        "quue",
        "place",
        "b",
    }


@pytest.mark.parametrize("rule", rules(), ids=lambda rule: rule["alert"])
def test_alerts_lead_to_a_page_that_knows_them(rule: dict[str, Any]) -> None:
    """The section says by which alert one comes to it, and the page's table leads there too."""
    assert rule["labels"]["severity"] in {"page", "ticket"}
    assert rule["annotations"]["summary"].endswith(".")
    address, alert = rule["annotations"]["runbook"], f"`{rule['alert']}`"
    assert alert in section_at(address)
    page, anchor = address.split("#")
    table = (PROJECT / page).read_text(encoding="utf-8").partition("\n## ")[0]
    [row] = [line for line in table.splitlines() if alert in line]
    assert f"](#{anchor})" in row


def test_runbooks_name_alerts_that_there_are() -> None:
    """No page speaks of an alert that never comes."""
    known = {rule["alert"] for rule in rules()}
    for page in (PROJECT / "docs" / "runbooks").glob("*.md"):
        assert set(re.findall(r"`(Lockgate[A-Z]\w+)`", page.read_text(encoding="utf-8"))) <= known


def test_states_that_are_asked_for_can_occur() -> None:
    """A selected state, kind or reason is one that the code knows."""
    from services.intake.domain.deadlines.standing import Reminder
    from services.intake.domain.documents.uploads import UploadState
    from services.intake.metrics import EXPLAINED
    from services.notification.domain.records import DeliveryState
    from services.redaction.domain.records import ReviewState
    from services.storage.domain.records import Fault
    from services.storage.transparency.witnessing import WitnessState
    from shared.runtime.supervisor import State

    states = [Reminder, UploadState, DeliveryState, ReviewState, WitnessState, State, Fault]
    known = {one.value for enum in states for one in enum} | {EXPLAINED, "away", "done"}
    known |= {"sandbox-unavailable", "data", "lockgate", "expected", "broker", "5.."}
    for expression in expressions():
        for given in re.findall(r'(?:=~|!=|=)"([^"]*)"', expression):
            assert set(given.split("|")) <= known, expression


def test_dashboards_are_whole() -> None:
    """Each panel has a place of its own, asks the data source that is provisioned, and stays read-only."""
    source = yaml.safe_load((HERE / "grafana/provisioning/datasources/prometheus.yml").read_text())
    uid = source["datasources"][0]["uid"]
    places = [(board, p["gridPos"]["x"], p["gridPos"]["y"]) for board, p in panels()]
    assert len(set(places)) == len(places) > 20
    assert {p["datasource"]["uid"] for _, p in panels()} == {uid}
    for board in (HERE / "grafana" / "dashboards").glob("*.json"):
        assert json.loads(board.read_text())["editable"] is False


def test_prometheus_asks_every_container() -> None:
    """Each API and worker of the compose file is asked, and nobody that is not there."""
    compose = yaml.safe_load((PROJECT / "docker-compose.yml").read_text())
    config = yaml.safe_load((HERE / "prometheus" / "prometheus.yml").read_text())
    jobs = {job["job_name"]: job for job in config["scrape_configs"]}
    missed = {
        target.partition(":")[0]
        for name in ("expected", "broker")
        for group in jobs[name]["static_configs"]
        for target in group["targets"]
    }
    ours = {name for name in compose["services"] if name.endswith(("-api", "-worker"))}
    assert set(jobs["lockgate"]["dns_sd_configs"][0]["names"]) == ours
    assert missed == ours | {"broker"}
    assert config["rule_files"] == ["alerts.yml"]


def test_labels_of_figures_are_kept() -> None:
    """Where a figure has a label that Prometheus sets itself, the figure's own counts."""
    config = yaml.safe_load((HERE / "prometheus" / "prometheus.yml").read_text())
    [ours] = [job for job in config["scrape_configs"] if job["job_name"] == "lockgate"]
    own = {label for _, labels in registry().values() for label in labels}
    assert own & {"job", "instance"}
    assert ours["honor_labels"] is True


def test_alerts_go_off_when_they_should() -> None:
    """Prometheus' own tool reads the rules and plays the examples that lie beside them."""
    tool = shutil.which("promtool")
    if tool is None:
        absent("promtool")
    for check in (("check", "config", "prometheus.yml"), ("test", "rules", "alerts_test.yml")):
        done = subprocess.run(
            [str(tool), *check],
            cwd=HERE / "prometheus",
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
