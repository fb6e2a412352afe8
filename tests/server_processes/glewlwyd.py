"""A private Glewlwyd, an OpenID Connect provider, as Debian packages it, with its own login page."""

import json
import secrets
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Any

import requests
from joserfc.jwk import RSAKey

from services.commands.demo.free_port import free_port
from tests.server_processes.process import Process, listens, need

PASSWORD = "a password at work"
_SCHEMA = "/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3"
_PAGES = Path("/usr/share/glewlwyd/webapp")
_CONFIG = """\
port={port}
bind_address="127.0.0.1"
external_url="{url}"
login_url="login.html"
api_prefix="api"
static_files_path="{folder}/pages/"
static_files_mime_types=({{extension=".html"; mime_type="text/html"}},
  {{extension=".css"; mime_type="text/css"}}, {{extension=".js"; mime_type="text/javascript"}},
  {{extension=".json"; mime_type="application/json"}})
log_mode="console"
log_level="INFO"
cookie_secure=0
session_key="GLEWLWYD2_SESSION_ID"
admin_scope="g_admin"
profile_scope="g_profile"
user_module_path="/usr/lib/glewlwyd/user"
client_module_path="/usr/lib/glewlwyd/client"
user_auth_scheme_module_path="/usr/lib/glewlwyd/scheme"
plugin_module_path="/usr/lib/glewlwyd/plugin"
hash_algorithm="SHA512"
database={{type="sqlite3"; path="{folder}/glewlwyd.db"}}
"""


class Glewlwyd:
    """Started. It is called ``localhost``, which for a browser is another site than 127.0.0.1."""

    def __init__(self, folder: Path) -> None:
        program, port = need("glewlwyd"), free_port()
        self.url = f"http://localhost:{port}"
        self.issuer = f"{self.url}/api/oidc"
        folder.mkdir()
        with closing(sqlite3.connect(folder / "glewlwyd.db")) as database:
            database.execute("PRAGMA synchronous = OFF")
            database.executescript(Path(need(_SCHEMA)).read_text())
        self._pages(folder / "pages")
        config = folder / "glewlwyd.conf"
        config.write_text(_CONFIG.format(port=port, url=self.url, folder=folder))
        self._process = Process([program, f"--config-file={config}"], folder / "glewlwyd.log")
        self._process.await_ready(lambda: listens(port))
        self._admin = self._signed_in("admin", "password")  # as its schema makes it
        self._become_provider()

    def add_client(self, redirect_uri: str) -> tuple[str, str]:
        """The id and secret of a new confidential client."""
        name, secret = f"lockgate-{secrets.token_hex(4)}", secrets.token_urlsafe(24)
        client = {
            "client_id": name, "name": "Lockgate", "confidential": True, "client_secret": secret,
            "redirect_uri": [redirect_uri], "authorization_type": ["code"], "scope": [],
            "token_endpoint_auth_method": ["client_secret_basic"], "enabled": True,
        }  # fmt: skip
        self._ask("POST", "client/", client)
        return name, secret

    def add_user(self, email: str, *, verified: bool = True) -> str:
        """The name of a new user with this address and ``PASSWORD``."""
        name = f"user-{secrets.token_hex(4)}"
        user = {
            "username": name, "password": PASSWORD, "email": email, "enabled": True,
            "scope": ["openid", "email", "g_profile"], "verified": "yes" if verified else "no",
        }  # fmt: skip
        self._ask("POST", "user/", user)
        return name

    def authorize(self, user: str, client: str, url: str) -> str:
        """Sign in and consent as its login page does; returns where the browser is sent back to."""
        with self._signed_in(user, PASSWORD) as session:
            grant = f"{self.url}/api/auth/grant/{client}"
            session.put(grant, json={"scope": "openid email"}, timeout=60).raise_for_status()
            answer = session.get(f"{url}&g_continue", allow_redirects=False, timeout=60)
        return answer.headers["Location"]

    def close(self) -> None:
        """End it at once."""
        self._admin.close()
        self._process.end(9)

    @staticmethod
    def _pages(folder: Path) -> None:
        """Its own server follows no links, and Debian's pages are full of them."""
        shutil.copytree(
            _PAGES,
            folder,
            ignore=shutil.ignore_patterns("config.json", "fonts", "admin.js", "profile.js"),
        )
        given = _PAGES / "config.json"
        shutil.copy(next(given.glob("*.json")) if given.is_dir() else given, folder / "config.json")

    def _signed_in(self, user: str, password: str) -> requests.Session:
        session = requests.Session()
        sent = {"username": user, "password": password}
        session.post(f"{self.url}/api/auth/", json=sent, timeout=60).raise_for_status()
        return session

    def _ask(self, method: str, path: str, sent: object = None) -> Any:
        answer = self._admin.request(method, f"{self.url}/api/{path}", json=sent, timeout=60)
        assert answer.ok, f"{path}: {answer.status_code} {answer.text}"
        return answer.json() if answer.content else None

    def _become_provider(self) -> None:
        users = self._ask("GET", "mod/user/database")
        users["parameters"]["data-format"]["verified"] = {"read": True, "write": True}
        self._ask("PUT", "mod/user/database", users)
        self._ask("PUT", "mod/user/database/reset")
        scope = {"name": "email", "display_name": "Email", "password_required": True, "scheme": {}}
        self._ask("POST", "scope/", scope)
        key = RSAKey.generate_key(2048, {"kid": "one", "alg": "RS256"}).as_dict(private=True)
        verified = {
            "name": "email_verified", "user-property": "verified", "type": "boolean",
            "boolean-value-true": "yes", "boolean-value-false": "no", "mandatory": True,
        }  # fmt: skip
        parameters = {
            "iss": self.issuer, "jwks-private": json.dumps({"keys": [key]}), "default-kid": "one",
            "jwks-show": True, "access-token-duration": 3600, "refresh-token-duration": 3600,
            "code-duration": 600, "refresh-token-rolling": False, "allow-non-oidc": False,
            "auth-type-code-enabled": True, "auth-type-token-enabled": False,
            "auth-type-id-token-enabled": True, "auth-type-none-enabled": False,
            "auth-type-password-enabled": False, "auth-type-client-enabled": False,
            "auth-type-refresh-enabled": False, "pkce-allowed": True, "pkce-required": True,
            "pkce-method-plain-allowed": False, "subject-type": "public", "scope": [],
            "email-claim": "mandatory", "claims": [verified], "allowed-scope": ["openid", "email"],
        }  # fmt: skip
        plugin = {"module": "oidc", "name": "oidc", "display_name": "OIDC", "enabled": True}
        self._ask("POST", "mod/plugin/", {**plugin, "parameters": parameters})
