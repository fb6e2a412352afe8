"""The named parts of the long tests, for `make test-long PART=name` and the scheduled workflow.

A part lists the beginnings of test ids. A test belongs to the part with the longest beginning that
fits it, so a folder's part takes whatever no other part names. The tests of one file run one after
another, which is why a file with several very long tests is divided.

Run as a program, this prints the names as JSON. It needs nothing but Python.
"""

from __future__ import annotations

import json
import sys

_FORTY_REPORTS = "tests/browser/test_effort.py::test_forty_reports_are_approved_for_four"
_WHOLE_CASE = (
    "tests/browser/test_whole_case.py::test_every_document_of_a_case_is_decided_and_approved"
)
_BROKEN = "tests/security/canary/test_broken_mechanisms.py"
_DRAWN = "tests/security/sequences/test_sequences.py::test_more_drawn_sequences"

PARTS: dict[str, list[str]] = {
    "browser-forty-by-mouse": [f"{_FORTY_REPORTS}[mouse]"],
    "browser-forty-by-keyboard": [f"{_FORTY_REPORTS}[keyboard]"],
    "browser-case-lot": [f"{_WHOLE_CASE}[lot]"],
    "browser-case-notes": [f"{_WHOLE_CASE}[notes]"],
    "browser-story": ["tests/browser/test_story_by_hand.py"],
    "browser-rapid-review": [
        "tests/browser/test_answering_a_request.py",
        "tests/browser/test_deciding.py",
        "tests/browser/test_fifteen_days.py",
        "tests/browser/test_following_next.py",
        "tests/browser/test_manager_effort.py",
        "tests/browser/test_pack_pages.py",
        "tests/browser/test_start_of_a_case.py",
    ],
    "browser-redaction": [
        "tests/browser/test_chronology.py",
        "tests/browser/test_effort.py",
        "tests/browser/test_second_reading.py",
        "tests/browser/test_withhold.py",
        "tests/browser/test_workbench.py",
    ],
    "browser-readers": [
        "tests/browser/test_asking_an_agency.py",
        "tests/browser/test_drafts_and_family.py",
        "tests/browser/test_family_way.py",
        "tests/browser/test_link_and_code.py",
        "tests/browser/test_reader.py",
        "tests/browser/test_subject_access.py",
    ],
    "browser-first-files": ["tests/browser/test_first_files.py"],
    "browser": ["tests/browser/"],
    "journeys-story": ["tests/journeys/test_story.py"],
    "journeys-whole-story": ["tests/journeys/test_whole_story.py"],
    "journeys-export": ["tests/journeys/test_export.py"],
    "journeys-restore": ["tests/journeys/test_restore.py"],
    "journeys-files": [
        "tests/journeys/test_bad_files.py",
        "tests/journeys/test_benchmark_case.py",
        "tests/journeys/test_large_files.py",
        "tests/journeys/test_protected_files.py",
    ],
    "journeys": ["tests/journeys/"],
    "installing": [
        "tests/journeys/test_package.py",
        "tests/runbooks/",
        "tests/unit/deploy/",
    ],
    "site-life": ["tests/runbooks/test_site_life.py"],
    "demo": ["tests/journeys/test_demo_alone.py", "tests/journeys/test_demo_with_a_mailbox.py"],
    "operator": ["tests/unit/backup/", "tests/unit/doctor/"],
    "broker": ["tests/ports/test_bus_rabbit.py"],
    "faults": ["tests/faults/", "tests/ports/"],
    "canary-secrets": [
        f"{_BROKEN}::test_a_case_that_does_not_know_its_secrets",
        f"{_BROKEN}::test_a_public_log_with_its_entries",
        f"{_BROKEN}::test_typed_text_that_is_not_held_against_the_secrets",
    ],
    "canary": ["tests/security/canary/"],
    "sequences-from-12": [f"{_DRAWN}[{seed}]" for seed in (12, 36, 60, 84)],
    "sequences-from-108": [f"{_DRAWN}[{seed}]" for seed in (108, 132, 156, 180)],
    "sequences": ["tests/security/sequences/"],
    "leak-vectors": ["tests/security/test_leak_vectors.py"],
    "wrong-child": [
        "tests/journeys/test_wrong_child.py",
        "tests/security/test_wrong_child_twins.py",
    ],
    "security": ["tests/security/"],
    "upgrade-from-early": [
        "tests/upgrade/test_folder_of_0_1_0.py",
        "tests/upgrade/test_folder_of_0_2_0.py",
        "tests/upgrade/test_folder_of_0_3_0.py",
    ],
    "upgrade": ["tests/upgrade/"],
    "unit": ["tests/unit/"],
}


def find_part(test_id: str) -> str | None:
    """Return the name of the part that runs this long test, or None if no part does."""
    fitting = {
        beginning: name
        for name, beginnings in PARTS.items()
        for beginning in beginnings
        if test_id.startswith(beginning)
    }
    if not fitting:
        return None
    return fitting[max(fitting, key=len)]


if __name__ == "__main__":
    sys.stdout.write(json.dumps(list(PARTS)) + "\n")
