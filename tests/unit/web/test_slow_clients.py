"""Slow senders and slow readers keep only some of the threads, and hold nothing else."""

import io
import json
import re
import select
import socket
import threading
from contextlib import ExitStack, contextmanager
from http.client import HTTPConnection
from pathlib import Path
from queue import Queue

import flask
import pytest

from services.intake.domain.documents.uploads import PART_SIZE
from shared.domain.access.access_tokens import AccessClaims, TokenKind, mint
from shared.domain.access.policy import Action, Role
from shared.web.access.guard import guarded
from shared.web.access.tokens import service_token
from shared.web.app import create_app
from shared.web.server import serving as web_server
from shared.web.settings import WebSettings
from tests.builders.access import Access
from tests.builders.intake.room import START
from tests.builders.intake.site import Site
from tests.platform_kit import FakeClock
from tests.security.matrix import Keyring
from tests.slow_clients import PATIENCE, Served, answer_of, begin, proxied

THREADS = 4
TRANSFERS = 2


class Shop:
    """A service with every kind of route; ``entered`` hears of each view that has begun."""

    def __init__(self) -> None:
        self.entered: Queue[str] = Queue()
        clock, keys = FakeClock(), Keyring()
        now = int(clock.now().timestamp())
        claims = AccessClaims(
            TokenKind.SESSION, "intake", "per-1", "lockgate", now, now + 300, "ses-1", 1
        )
        self.person = mint(claims, keys.signer("intake"))
        self.service = service_token("intake", "storage", keys.signer("intake"), clock)
        api = flask.Blueprint("api", __name__, url_prefix="/api/v1")
        large = {"max_body": 1 << 30, "streamed": True}
        for name, method, view, mark in (
            ("upload", "POST", self._take, guarded(Action.OWN_ACCOUNT, **large)),
            ("form", "POST", self._take, guarded(Action.PUBLIC)),
            ("seal", "POST", self._take, guarded(Action.SERVICE_CALL, **large)),
            ("file", "GET", self._give, guarded(Action.OWN_ACCOUNT, file=True)),
            ("stream", "GET", self._give, guarded(Action.OWN_ACCOUNT)),
            ("page", "GET", self._give, guarded(Action.PUBLIC)),
            ("read", "GET", self._give, guarded(Action.SERVICE_CALL)),
        ):
            api.add_url_rule(f"/{name}", name, mark(lambda view=view: view()), methods=[method])
        self.app = create_app(
            "storage",
            blueprints=[api],
            access=Access(),
            settings=WebSettings(secret_key=b"k" * 32, mount="/library", rate_limit=""),
            verify=keys.verify,
            clock=clock,
        )

    def _take(self) -> str:
        self.entered.put("take")
        return str(len(flask.request.get_data()))

    def _give(self) -> flask.Response:
        def without_end():
            self.entered.put("give")
            while True:
                yield bytes(1 << 16)

        return flask.Response(without_end())


@pytest.fixture(scope="module")
def shop():
    """The service."""
    return Shop()


@contextmanager
def visits(shop, *, proxy=False, pause=PATIENCE * 2):
    """Gives a function that begins a request and leaves it hanging; all are closed at the end."""
    shop.entered = Queue()
    with ExitStack() as stack:
        served = stack.enter_context(Served(shop.app, THREADS, pause=pause, grace=0.05))
        port = stack.enter_context(proxied(served.port)) if proxy else served.port

        def visit(route, token="", *, enters=True):
            method = "POST" if route in {"upload", "form", "seal"} else "GET"
            headers = {"Authorization": f"Bearer {token}"} if token else {}
            sent = b"ab" if method == "POST" else b""
            one = begin(port, method, f"/api/v1/{route}", headers, sent, 2 * len(sent))
            stack.enter_context(one)
            if enters:
                shop.entered.get(timeout=PATIENCE)
            return one

        visit.served, visit.port = served, port
        yield visit


def answers(visit):
    """Whether a request that waits for nobody is answered."""
    return answer_of(visit("health", enters=False))[0] == 200


def problem(connection):
    """Status, code and Retry-After of an answer."""
    status, headers, body = answer_of(connection)
    return status, json.loads(body)["code"], headers["Retry-After"]


BEHIND = pytest.mark.parametrize("proxy", [False, pytest.param(True, marks=pytest.mark.server)])


@BEHIND
@pytest.mark.parametrize("route", ["upload", "file", "stream"])
def test_transfers_beyond_their_share_are_asked_to_come_later(shop, route, proxy):
    """However many come, and though the bodies of those turned away never end."""
    with visits(shop, proxy=proxy) as visit:
        for _ in range(TRANSFERS):
            visit(route, shop.person)
        for _ in range(2 * THREADS):
            late = visit(route, shop.person, enters=False)
            assert problem(late) == (503, "transfers-busy", "10")
        assert answers(visit)


def test_a_slot_is_free_again_however_its_transfer_ended(shop):
    """Finished, or left by its client."""
    with visits(shop) as visit:
        for _ in range(THREADS):
            done, left = visit("upload", shop.person), visit("upload", shop.person)
            left.shutdown(socket.SHUT_WR)
            done.sendall(b"cdGET /api/v1/health HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
            for connection in (done, left):
                while connection.recv(1 << 16):  # it is closed after its slot was given back
                    pass


def test_an_answer_that_nobody_took_ends_with_its_connection(shop):
    """Left open, it is sent once more when it is collected, and Python 3.13 prints that error."""
    connections = []
    with visits(shop) as visit:

        class Watched(visit.served.server.ConnectionClass):
            def close(self):
                super().close()
                connections.append(self)

        visit.served.server.ConnectionClass = Watched
        visit("file", shop.person).close()
    assert [connection.wfile.closed for connection in connections] == [True]


def test_a_form_that_broke_off_is_not_taken_for_a_whole_one(shop):
    """Half of what was typed is not saved as all of it."""
    with visits(shop) as visit:
        left = visit("form")
        left.shutdown(socket.SHUT_WR)
        assert answer_of(left)[0] == 400


def test_the_rest_of_a_refused_body_keeps_no_thread(shop):
    """Strangers get no slot of the uploads either."""
    with visits(shop) as visit:
        for _ in range(2 * THREADS):
            assert answer_of(visit("upload", enters=False))[0] == 401
        assert answers(visit)
        visit("upload", shop.person)


def test_a_sender_that_reads_last_still_gets_its_refusal(shop):
    """As a browser does: the connection is not reset under it."""
    with visits(shop) as visit:
        for _ in range(TRANSFERS):
            visit("upload", shop.person)
        late = HTTPConnection("127.0.0.1", visit.port, timeout=PATIENCE)
        signed = {"Authorization": f"Bearer {shop.person}"}
        late.request("POST", "/api/v1/upload", bytes(32 << 20), signed)
        with late.getresponse() as answer:
            assert (answer.status, answer.will_close) == (503, True)


@pytest.mark.parametrize("route", ["form", "page"])
def test_slow_clients_of_any_other_route_leave_threads_free(shop, route):
    """Also while all transfers are under way."""
    with visits(shop) as visit:
        for _ in range(TRANSFERS):
            visit("upload", shop.person)
        for _ in range(THREADS):
            visit(route)
        assert answers(visit)


def test_headers_that_never_end_leave_threads_free(shop):
    """Nor do connections that say nothing at all take them."""
    with visits(shop) as visit, ExitStack() as stack:
        visit.served.server.timeout = PATIENCE * 2
        for sent in (b"", b"GET / HT") * THREADS:
            one = stack.enter_context(socket.create_connection(("127.0.0.1", visit.port)))
            one.sendall(sent)
        assert answers(visit)


def test_a_slow_form_is_waited_for_while_a_slot_is_free(shop):
    """One of two gets the only slot, and arrives; the other is told to try again."""
    with visits(shop) as visit:
        both = [visit("form"), visit("form")]
        (refused,) = readable(both)
        assert problem(refused) == (503, "request-stalled", "10")
        both.remove(refused)
        both[0].sendall(b"cd")
        assert answer_of(both[0])[::2] == (200, b"4")


def readable(connections):
    """Those that were answered first."""
    return select.select(connections, [], [], PATIENCE)[0]


@pytest.mark.parametrize("route", ["seal", "read"])
def test_calls_of_services_are_neither_refused_nor_in_the_way(shop, route):
    """A slow download from another service is a slow reader of the vault."""
    with visits(shop) as visit:
        for _ in range(TRANSFERS):
            visit("file", shop.person)
        for _ in range(THREADS):
            visit(route, shop.service)
        quick = visit("seal", shop.service)
        quick.sendall(b"cd")
        assert answer_of(quick)[::2] == (200, b"4")
        assert answers(visit)


@BEHIND
def test_a_body_that_stopped_may_be_sent_again(shop, proxy):
    """It is not called unreadable."""
    with visits(shop, proxy=proxy, pause=0.1) as visit:
        assert problem(visit("upload", shop.person)) == (503, "request-stalled", "10")


def test_a_pause_may_be_longer_than_a_connection_may_rest(shop):
    """The limit for idle connections is not that of an upload."""
    with visits(shop) as visit:
        visit.served.server.timeout = 0.2
        paused = visit("upload", shop.person)
        with socket.create_connection(("127.0.0.1", visit.port), timeout=PATIENCE) as idle:
            assert answer_of(idle)[0] == 408
        paused.sendall(b"cd")
        assert answer_of(paused)[::2] == (200, b"4")


def test_the_proxy_waits_longer_than_the_service():
    """So it is the service that answers, with words and Retry-After."""
    site = (Path(__file__).parents[3] / "deploy/proxy/site.conf.template").read_text()
    for name in ("client_body_timeout", "send_timeout", "lingering_timeout"):
        assert int(re.search(rf"^ +{name} (\d+)s;", site, re.MULTILINE)[1]) > web_server.PAUSE


def test_stopping_waits_for_no_slow_client(shop):
    """An upload under way is told to try again."""
    with visits(shop) as visit:
        sending, _ = visit("upload", shop.person), visit("file", shop.person)
        visit.served.server.shutdown_timeout = 2
        stopping = threading.Thread(target=visit.served.stop)
        stopping.start()
        assert problem(sending) == (503, "request-stalled", "10")
        stopping.join(PATIENCE)
        assert not stopping.is_alive()


def test_an_upload_that_waits_holds_no_connection_to_the_database(tmp_path):
    """There are more slots than connections."""
    site = Site(tmp_path / "database")
    request_id = site.ask(site.open_case(aware_at=START))[0]
    announced = {"name": "scan.pdf", "size": 2 * PART_SIZE}
    path = site.officer().api("POST", f"/requests/{request_id}/uploads", json=announced).location
    agency = site.agencies[0]
    token = site.token(f"per-{agency}", Role.AGENCY_OFFICER, agency=agency)
    held = []

    class Body(io.BytesIO):
        def readinto(self, buffer):
            held.append(site.units.engine.pool.checkedout())
            return super().readinto(buffer)

    answer = site.app.test_client().patch(
        path,
        input_stream=Body(bytes(PART_SIZE + 1)),
        headers={"Authorization": f"Bearer {token}", "Upload-Offset": "0"},
    )
    site.close()
    assert (answer.headers["Upload-Offset"], set(held)) == (str(PART_SIZE + 1), {0})
