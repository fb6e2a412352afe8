"""A manager brings the files of a folder in, through the API."""

from typing import Any

from tests.builders.intake.site import Browser


def announce(
    manager: Browser, case: str, path: str, content: bytes, agency: str, fingerprint: str = "k"
) -> dict[str, Any]:
    """Announce one file, and return its upload."""
    about = {"path": path, "size": len(content), "agency": agency}
    headers = {"Idempotency-Key": fingerprint}
    answer = manager.api("POST", f"/cases/{case}/folder", json=about, headers=headers)
    assert answer.status_code == 201, answer.text
    return answer.json


def send_bytes(manager: Browser, upload: dict[str, Any], content: bytes) -> None:
    """Send an upload to its end, if it is wanted. It is not checked yet."""
    if upload["state"] == "open":
        place = f"/uploads/{upload['id']}"
        manager.api("PATCH", place, data=content, headers={"Upload-Offset": "0"})
        manager.api("POST", f"{place}/complete")


def bring_in(
    manager: Browser, case: str, path: str, content: bytes, agency: str, fingerprint: str = "k"
) -> dict[str, Any]:
    """Announce and send one file, have it checked, and return its upload as it was announced."""
    manager.site.clock.move(seconds=1)
    upload = announce(manager, case, path, content, agency, fingerprint)
    send_bytes(manager, upload, content)
    manager.site.work()
    return upload


def read_account(manager: Browser, case: str) -> list[tuple[str, str, str]]:
    """Return the path, the state and the agency of each line of the folder's account."""
    lines = manager.api("GET", f"/cases/{case}/folder").json
    return sorted((line["path"], line["state"], line["agency"]) for line in lines)
