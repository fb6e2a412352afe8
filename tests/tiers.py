"""Which command runs a test: `make test`, `make gate` (marked `gate`) or `make test-long` (`long`)."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.long_parts import PARTS, find_part
from tests.servers import mark_needs

_FILES = {
    "architecture": ("docs duties house licences one_reading one_word typed_text"),
    "ports": ("crash"),
    "security": ("leak_vectors vault_tamper"),
    "security/sequences": ("own_papers"),
    "unit": ("durable typesetting witness zip_stream"),
    "unit/backup": ("rows"),
    "unit/export": ("formats"),
    "unit/intake": ("api bootstrap"),
    "unit/intake/deadlines": ("clock_table clocks later_clocks times worked_examples"),
    "unit/intake/decision": ("decisions signing"),
    "unit/intake/documents": ("documents multipart refused_files uploads"),
    "unit/intake/kinds": ("kind_names"),
    "unit/intake/local_review": ("local_review"),
    "unit/intake/overview": ("board"),
    "unit/intake/people": ("email_addresses sign_in throttle_moving_clock"),
    "unit/intake/requests": ("requests"),
    "unit/intake/start": ("cases referrals"),
    "unit/notification": ("account_notices daily_email guest_contacts own_links packs sending web"),
    "unit/platform": ("columns consumer disk_errors identity retry runtime sealed_files settings"),
    "unit/readers": ("assemble client closed_files protocols"),
    "unit/readers/emails": ("mail_and_text"),
    "unit/readers/office": ("meaning_kept office"),
    "unit/readers/pdfs": ("pdf_cells"),
    "unit/redaction": ("action_dates line_states secret_matching signing"),
    "unit/redaction/chronology": ("accounting when"),
    "unit/redaction/editions": ("apply characters kept"),
    "unit/redaction/editions/pages": ("chips covers rules"),
    "unit/redaction/editions/spreadsheets": ("table_edition"),
    "unit/redaction/editions/typeset": ("text_edition"),
    "unit/redaction/proof": ("certificate control"),
    "unit/redaction/proof/pdfs": ("structure"),
    "unit/redaction/proof/registered": ("matcher needles numbers register"),
    "unit/redaction/proof/views": ("views"),
    "unit/redaction/service": ("api"),
    "unit/redaction/service/case_table": ("case_table"),
    "unit/redaction/service/marks": ("workbench_api"),
    "unit/redaction/service/second_reading": ("kept_values second_reading"),
    "unit/redaction/service/withholding": ("withholding"),
    "unit/storage": ("web"),
    "unit/storage/releases": ("releases"),
    "unit/storage/retention": ("retention_rules"),
    "unit/storage/sealing": ("destruction keys_file leaving vault"),
    "unit/storage/transparency": ("log log_vectors"),
    "unit/web": ("access_tokens again app body forms layout paths projection"),
}
_FOLDERS = [
    "crypto",
    "domain",
    "inspection",
    "panel_gateway",
    "redaction/detectors",
    "redaction/domain",
    "scanner",
    "text",
]
IN_MAKE_TEST = (
    *(f"tests/unit/{folder}/" for folder in _FOLDERS),
    *(f"tests/{at}/test_{name}.py" for at, names in _FILES.items() for name in names.split()),
)
"""The quick tests of pure code, and each service and each guarantee once.

Tests elsewhere, those that need a server, and slow ones that use a program are marked `gate`.
"""
LONGEST = ("tests/security/canary/test_canary.py", "tests/journeys/test_story.py")
"""The files of the longest tests in the gate."""


def pytest_addoption(parser: pytest.Parser) -> None:
    """``-m`` chooses only after every worker has imported every file."""
    parser.addoption("--quick", action="store_true", help="collect only the files of `make test`")
    parser.addoption("--part", choices=PARTS, help="run only this part of the long tests")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Pass over the files and folders that hold nothing of ``--quick`` or of ``--part``."""
    if config.getoption("quick"):
        wanted = IN_MAKE_TEST
    elif part := config.getoption("part"):
        wanted = tuple(beginning.partition("::")[0] for beginning in PARTS[part])
    else:
        return None
    name = str(collection_path.relative_to(config.rootpath))
    is_wanted = f"{name}/".startswith(wanted)
    holds_wanted = any(path.startswith(f"{name}/") for path in wanted)
    # False would overrule pytest's own reasons to pass over a path.
    return None if is_wanted or holds_wanted else True


def pytest_itemcollected(item: pytest.Item) -> None:
    """Mark the test before ``-m`` chooses."""
    mark_needs(item)
    marks = {one.name for one in item.iter_markers()}
    # CI would run such a test twice: without the programs, and with them.
    costly = marks >= {"outside", "slow"}
    if "server" in marks or costly or not item.nodeid.startswith(IN_MAKE_TEST):
        item.add_marker(pytest.mark.gate)
    if "long" in marks and find_part(item.nodeid) is None:
        # This fails the gate too, which collects every test. No scheduled job would run this one.
        reason = "This long test is in no part. Add it to tests/long_parts.py."
        report = pytest.CollectReport(item.nodeid, "failed", reason, result=[])
        item.ihook.pytest_collectreport(report=report)


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Keep the tests of ``--part``, and put the longest tests first."""
    if part := config.getoption("part"):
        items[:] = [
            item
            for item in items
            if item.get_closest_marker("long") and find_part(item.nodeid) == part
        ]
    # Otherwise they run alone at the end, while the other workers wait.
    items.sort(key=lambda item: not item.nodeid.startswith(LONGEST))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Iterator[None]:
    """Fail a skip in `make test` unless CI runs that test again with every program installed."""
    report = yield
    again = any(item.get_closest_marker(name) for name in ("outside", "gate", "long"))
    if report.skipped and not again and not hasattr(report, "wasxfail"):
        report.outcome = "failed"
        report.longrepr = f"{report.longrepr[2]}. Mark the test `outside`, or CI never runs it."
    return report
