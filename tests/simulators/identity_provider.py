"""An OpenID Connect provider on loopback that gives the answers which a real one will not."""

import json
import secrets
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl, urlencode, urlsplit

from authlib.oauth2.rfc7636 import create_s256_code_challenge
from joserfc import jwt
from joserfc.jwk import ECKey


class ProviderSimulator:
    """Signs anybody in at once. ``claims``, ``metadata`` and ``userinfo`` overrule its answers."""

    def __init__(self) -> None:
        self.claims: dict[str, Any] = {}
        self.metadata: dict[str, Any] = {}
        self.userinfo: dict[str, Any] = {}
        self.errors: dict[str, dict[str, str]] = {}  # by path
        self.published = self.key = ECKey.generate_key("P-256", {"kid": "one"})
        self.asked: dict[str, dict[str, str]] = {}
        self._server = ThreadingHTTPServer(("127.0.0.1", 0), _Handler)
        self._server.provider = self
        self.issuer = f"http://localhost:{self._server.server_port}"
        threading.Thread(target=self._server.serve_forever, args=(0.01,), daemon=True).start()

    def authorize(self, url: str) -> str:
        """Where the browser is sent back to."""
        asked, code = dict(parse_qsl(urlsplit(url).query)), secrets.token_hex(8)
        self.asked[code] = asked
        answer = self.errors.get("/authorize", {"code": code})
        return f"{asked['redirect_uri']}?{urlencode({**answer, 'state': asked['state']})}"

    def answer(self, path: str, sent: dict[str, str]) -> dict[str, Any]:
        """The JSON at one of its addresses."""
        if path == "/token":
            return self.errors.get(path) or self._token(sent)
        if path == "/keys":
            return {"keys": [self.published.as_dict(private=False)]}
        if path == "/userinfo":
            return {"sub": self.claims.get("sub", "subject-1"), **self.userinfo}
        return {
            "issuer": self.issuer,
            "authorization_endpoint": f"{self.issuer}/authorize",
            "token_endpoint": f"{self.issuer}/token",
            "userinfo_endpoint": f"{self.issuer}/userinfo",
            "jwks_uri": f"{self.issuer}/keys",
            "id_token_signing_alg_values_supported": ["ES256"],
            **self.metadata,
        }

    def close(self) -> None:
        """Stop answering."""
        self._server.shutdown()
        self._server.server_close()

    def _token(self, sent: dict[str, str]) -> dict[str, Any]:
        asked, now = self.asked.pop(sent["code"], None), int(time.time())
        if not asked or asked["code_challenge"] != create_s256_code_challenge(
            sent["code_verifier"]
        ):
            return {"error": "invalid_grant"}
        claims = {
            "iss": self.issuer, "sub": "subject-1", "aud": asked["client_id"], "iat": now,
            "exp": now + 300, "auth_time": now, "nonce": asked["nonce"], "email_verified": True,
            **self.claims,
        }  # fmt: skip
        kept = {name: value for name, value in claims.items() if value is not None}
        token = jwt.encode({"alg": "ES256", "kid": "one"}, kept, self.key)
        return {"access_token": "opaque", "token_type": "Bearer", "id_token": token}


class _Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        provider, path = self.server.provider, urlsplit(self.path).path
        if path == "/authorize":
            self._send(302, b"", Location=provider.authorize(self.path))
            return
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        answer = provider.answer(path, dict(parse_qsl(sent)))
        refusal = 401 if answer.get("error") == "invalid_client" else 400
        self._send(refusal if "error" in answer else 200, json.dumps(answer).encode())

    def do_POST(self) -> None:
        self.do_GET()

    def log_message(self, *_: object) -> None:
        """Say nothing."""

    def _send(self, status: int, body: bytes, **more: str) -> None:
        self.send_response(status)
        for name, value in {"Content-Type": "application/json", **more}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)
