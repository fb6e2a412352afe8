"""GOV.UK Notify's "send a text message" on loopback, after its published API documentation.

    with NotifySimulator() as notify:
        NotifyTexter(notify.url, notify.template, notify.api_key).send_code(...)
        notify.texts[-1].body

The bearer token is checked here without the client's library: HS256, the service's id as ``iss``,
``iat`` within 30 seconds. Errors have the documented status, type and shape.
"""

import base64
import hmac
import json
import re
import threading
import time
import uuid
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any, Self

WORDS = "((code)) is your code. It works for 15 minutes. Do not share it."
_FIELDS = {"phone_number", "template_id", "personalisation", "reference", "sms_sender_id"}
_FAULTS = {
    400: ("BadRequestError", "Cannot send to this recipient using a team-only API key"),
    429: ("TooManyRequestsError", "Exceeded send limits (sms: 50) for today"),
    500: ("Exception", "Internal server error"),
}
Answer = tuple[int, dict[str, Any]]


@dataclass(frozen=True)
class Text:
    """A text as the phone shows it, and the request that made it."""

    number: str
    body: str
    sent: dict[str, Any]

    @property
    def code(self) -> str:
        """The digits at its start."""
        return self.body.split()[0]


class NotifySimulator:
    """One service with one key and one template. ``fault`` is a status to answer with instead."""

    def __init__(self) -> None:
        self._service, self._secret, self.template = (str(uuid.uuid4()) for _ in range(3))
        self.api_key = f"lockgate-{self._service}-{self._secret}"
        self.texts: list[Text] = []
        self.fault = 0
        self.clock_ahead = 0
        self.requests = 0
        self._server = HTTPServer(("127.0.0.1", 0), _handler(self))
        self.url = f"http://127.0.0.1:{self._server.server_port}"

    def __enter__(self) -> Self:
        threading.Thread(target=self._server.serve_forever, args=(0.01,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.shutdown()
        self._server.server_close()

    def answer(self, path: str, authorization: str, body: bytes) -> Answer:
        """Status and JSON for one POST."""
        self.requests += 1
        if path != "/v2/notifications/sms":
            return _error(404, "NoResultFound", "No result found")
        if refusal := self._refusal(authorization):
            return _error(403, "AuthError", refusal)
        if self.fault:
            return _error(self.fault, *_FAULTS.get(self.fault, _FAULTS[500]))
        return self._send(json.loads(body))

    def _refusal(self, authorization: str) -> str:
        signed, _, signature = authorization.removeprefix("Bearer ").rpartition(".")
        if _decoded(signature) != hmac.digest(self._secret.encode(), signed.encode(), "sha256"):
            return "Invalid token: API key not found"
        header, claims = (json.loads(_decoded(part)) for part in signed.split("."))
        if header["alg"] != "HS256" or claims["iss"] != self._service:
            return "Invalid token: service not found"
        if abs(time.time() + self.clock_ahead - claims["iat"]) > 30:
            return "Error: Your system clock must be accurate to within 30 seconds"
        return ""

    def _send(self, sent: dict[str, Any]) -> Answer:
        if sent.keys() - _FIELDS:
            return _error(400, "ValidationError", "Additional properties are not allowed")
        if not re.fullmatch(r"\+?[\d ]{8,16}", sent.get("phone_number", "")):
            return _error(400, "ValidationError", "phone_number Not a UK mobile number")
        if sent.get("template_id") != self.template:
            return _error(400, "BadRequestError", "Template not found")
        if "code" not in sent.get("personalisation", {}):
            return _error(400, "BadRequestError", "Missing personalisation: code")
        body = WORDS.replace("((code))", sent["personalisation"]["code"])
        self.texts.append(Text(sent["phone_number"], body, sent))
        made = str(uuid.uuid4())
        return 201, {
            "id": made,
            "reference": sent.get("reference"),
            "content": {"body": body, "from_number": "GOVUK"},
            "uri": f"{self.url}/v2/notifications/{made}",
            "template": {"id": self.template, "version": 1, "uri": f"{self.url}/v2/template"},
        }


def _decoded(text: str) -> bytes:
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


def _error(status: int, kind: str, message: str) -> Answer:
    return status, {"status_code": status, "errors": [{"error": kind, "message": message}]}


def _handler(notify: NotifySimulator) -> type[BaseHTTPRequestHandler]:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            sent = self.rfile.read(int(self.headers["Content-Length"]))
            status, answer = notify.answer(self.path, self.headers.get("Authorization", ""), sent)
            body = json.dumps(answer).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            if 300 <= status < 400:
                self.send_header("Location", f"{notify.url}/elsewhere")
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_: object) -> None:
            """Nothing is written."""

    return Handler
