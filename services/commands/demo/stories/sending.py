"""Sending one file of a case's folder through the API."""

import hashlib
import os
from typing import IO

from services.commands.demo.stories.client import Player, wait_for
from services.intake.domain.documents.uploads import PART_SIZE


def send_to_folder(manager: Player, place: str, path: str, agency: str, file: IO[bytes]) -> str:
    """Send a file to a case's folder, from where Lockgate says that it broke off; gives its id."""
    digest = hashlib.sha256()
    while piece := file.read(PART_SIZE):
        digest.update(piece)
    about = {
        "path": os.fsencode(path).decode(errors="replace"),
        "size": file.tell(),
        "agency": agency,
    }

    def send() -> str:
        upload = manager.api(
            "POST", place, json=about, headers={"Idempotency-Key": digest.hexdigest()}
        )
        if upload["state"] == "open":
            address, at = f"/api/v1/uploads/{upload['id']}", file.seek(upload["offset"])
            while piece := file.read(PART_SIZE):
                manager.call("PATCH", address, data=piece, headers={"Upload-Offset": str(at)})
                at += len(piece)
            manager.call("POST", f"{address}/complete")
        return str(upload["id"])

    return wait_for("Lockgate to take a file", send)
