"""Example cases for the trial installation: the story, stopped at six places.

They are played through the API like the story itself. Each case has an idempotency key and each
step looks before it acts, so loading that was cut off goes on where it was. A file for each
finished example keeps it from being touched again.
"""

import io
import threading
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from services.commands.demo import extra
from services.commands.demo.stories import files
from services.commands.demo.stories.client import Player, StoryError, ensure, wait_for
from services.commands.demo.stories.people import PLAYERS
from services.commands.demo.stories.sending import send_to_folder
from services.commands.demo.stories.story import UPLOADS, Story
from services.commands.demo.trial.installation import Trial
from shared.domain.errors import LockgateError
from shared.files.durable import keep_first
from shared.observe.log import logger

_AGENCIES, _SENDER = "/api/v1/agencies", {"name": "Files that you tried", "kind": "other"}
_CHRONOLOGIES = (files.school_chronology, files.police_chronology, files.hospital_chronology)


class _Player(Player):
    """Signs in and signs as the trial lets a visitor, and so uses up none of their codes."""

    def __init__(self, trial: Trial, key: str) -> None:
        super().__init__(trial.settings.base_url, "", "", "")
        self._trial, self._key = trial, key

    def code(self) -> str:
        return self._trial.token(self._key)

    def _sign_in(self) -> None:
        self._web.cookies.set(self._cookie, self._trial.sign_in(self._key)[1].access_token)


class _Part(Story):
    """The story as far as one stage; each method returns the address at which that is seen."""

    def begin(self, key: str, aware_at: str) -> None:
        """Open the case of this example, or find it again."""
        sent: dict[str, Any] = {
            "json": {"aware_at": aware_at, "reason": "Recorded the day after."},
            "headers": {"Idempotency-Key": f"trial-example-{key}"},
        }
        made = wait_for(
            "case", lambda: self.players["manager"].api("POST", "/api/v1/cases", **sent)
        )
        self.case, self.reference = made["id"], made["reference"]
        self.invite()

    def opened(self) -> str:
        return f"/cases/{self.case}"

    def asked(self) -> str:
        sent = {"reference": f"SIN-{self.reference}", "sent_at": datetime.now(UTC).isoformat()}
        path = f"/api/v1/cases/{self.case}/notification"
        ensure(
            "notification",
            lambda: self._clock("C5"),
            lambda: self.players["manager"].api("POST", path, json=sent),
        )
        self.fill_register()
        self.ask_agencies()
        return f"/requests/{self.requests['hospital']}" if "hospital" in self.requests else ""

    def read(self) -> str:
        self.agencies = {key: self.agencies[key] for key in ("police", "housing")}
        self.asked()
        self.documents = [self._send("police", "Doyle report.pdf", files.police_report())]
        officer = self.players["redaction-officer"]

        def proposed() -> bool:
            answer = officer.attempt("GET", f"/redaction/api/v1/documents/{self.documents[0]}")
            return answer.ok and answer.json()["review"]["state"] in {"proposed", "submitted"}

        wait_for("the report to be read", proposed)
        return f"/redaction/documents/{self.documents[0]}"

    def merged(self) -> str:
        self.asked()
        self.documents = [
            self._send(agency, name, make())
            for agency, name, make in UPLOADS
            if make in _CHRONOLOGIES
        ]
        self.decide_redactions()
        self.confirm_columns()
        self.audiences = ("REVIEWER",)
        self.approve()
        return f"/redaction/cases/{self.case}/chronology"

    def decided(self) -> str:
        self.read()
        self.sign_nil_return()
        self.decide_redactions()
        self.decide_paragraphs()
        self.approve()
        self.write_decision()
        return f"/cases/{self.case}/decision"

    def sent(self) -> str:
        self.decided()
        self.sign_decision()
        self.wait_for_receipt()
        return f"/cases/{self.case}"


def try_file(trial: Trial, name: str, content: bytes, register: Mapping[str, Any]) -> str:
    """Bring a file into a case of its own, with the trial's team; gives the id of its upload."""
    part = _Part(list_players(trial), lambda _line: None)
    manager = part.players["manager"]
    part.case = wait_for("case", lambda: manager.api("POST", "/api/v1/cases", json={}))["id"]
    part.invite()
    part.fill_register(register)
    agency = ensure(
        "agency",
        lambda: [one for one in manager.api("GET", _AGENCIES) if one["name"] == _SENDER["name"]],
        lambda: manager.api("POST", _AGENCIES, json=_SENDER),
    )
    place = f"/api/v1/cases/{part.case}/folder"
    return send_to_folder(manager, place, name, agency[0]["id"], io.BytesIO(content))


def list_players(trial: Trial) -> dict[str, Player]:
    """The trial's people by key. Each signs in when first needed."""
    return {one.key: _Player(trial, one.key) for one in PLAYERS}


@dataclass(frozen=True, slots=True)
class Example:
    """A stage, whom to be to see it, and how it is reached."""

    key: str
    title: str
    person: str
    reach: Callable[[_Part], str]
    sends: bool = False


EXAMPLES = (
    Example("redaction", "A police report ready for redaction", "redaction-officer", _Part.read),
    Example("opened", "A case that was just opened", "manager", _Part.opened),
    Example("agencies", "A case waiting for agencies", "hospital-officer", _Part.asked),
    Example("signatures", "A decision waiting for signatures", "la-partner", _Part.decided),
    Example("sent", "A rapid review that was sent", "manager", _Part.sent, sends=True),
    Example("chronology", "Three agencies' chronologies, merged", "reviewer", _Part.merged),
)


class Loader:
    """Loads the examples one after the other, in one thread however often it is asked.

    Where a Panel is configured, ``may_send`` is false: nothing made up must reach it.
    """

    def __init__(self, trial: Trial, *, may_send: bool) -> None:
        self.examples = tuple(one for one in EXAMPLES if may_send or not one.sends)
        self.failed = False
        self._trial = trial
        self._busy = threading.Lock()

    @property
    def loading(self) -> bool:
        """Whether it is at work."""
        return self._busy.locked()

    def address(self, example: Example) -> str:
        """Where a finished example is seen; empty for one that is not."""
        file = self._file(example.key)
        return file.read_text(encoding="utf-8") if file.exists() else ""

    def start(self) -> None:
        """Load what is missing, in the background; nothing without the extra ``demo``."""
        if extra.is_installed() and self._busy.acquire(blocking=False):
            self.failed = False
            threading.Thread(target=self._load, name="examples", daemon=True).start()

    def _load(self) -> None:
        players = list_players(self._trial)
        try:
            yesterday = datetime.now(UTC).replace(microsecond=0) - timedelta(days=1)
            aware_at = self._keep("aware-at", yesterday.isoformat())
            for example in self.examples:
                if not self.address(example):
                    part = _Part(players, lambda _line: None)
                    part.begin(example.key, aware_at)
                    self._keep(example.key, example.reach(part))
        except (StoryError, LockgateError) as error:
            logger().error("examples-stopped", reason=str(error))
        finally:
            self.failed = not all(map(self.address, self.examples))
            self._busy.release()

    def _keep(self, name: str, value: str) -> str:
        """What was first kept under this name."""
        file = self._file(name)
        if not file.exists():
            file.parent.mkdir(exist_ok=True, mode=0o700)
            keep_first(file, value.encode())
        return file.read_text(encoding="utf-8")

    def _file(self, name: str) -> Path:
        return self._trial.settings.under_data("trial-examples", name)
