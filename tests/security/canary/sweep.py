"""Reads all that can be read: every GET route as every person, the mail, and the data folder.

Nothing lists the addresses. Arguments come from the links on anybody's pages, and are then tried
by everybody. The names and values of query parameters come from the API's description, from links
and forms, and from watching the views: see ``queries.py``.
"""

import hashlib
import html
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from itertools import product
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, unquote_plus, urlencode, urljoin, urlsplit

import lxml.html
from flask import g
from werkzeug.test import TestResponse

from shared.domain.access.policy import NOWHERE, Action, Target, allows
from shared.domain.errors import Invalid
from shared.web.access.guard import mark_of
from tests.security.canary.description import Description
from tests.security.canary.forms import PLAIN, list_page_fields, list_submissions, name_form
from tests.security.canary.markers import unpack_headers, unpack_mail
from tests.security.canary.queries import QueryUse
from tests.security.canary.site import Browser, Route, Site
from tests.security.canary.story import ACCOUNTS, Story

Sightings = dict[tuple[str, str], list[str]]
"""By marker and reader, the addresses or files in which the reader found it."""

Query = dict[str, str]
_Pairs = Collection[tuple[str, str]]

SEARCH = "words"
RECEIPT = "receipt"
"""The parameter that opens one page for whoever saw the page before it."""
_WITHOUT_QUERIES = {"deputy"}  # the partner tries them, with the same role on the same case
_FORM_PARTS = re.compile(r"<(?:form|input|select|option|textarea|button)\b[^>]*>")
_TOKEN = re.compile(r'name="csrf_token" value="[^"]*"')
_MOST = 8
"""Values of one parameter that are tried on every thing. Only the log's filter by kind has more."""


def classify_value(value: str) -> str:
    """The word itself; ids and numbers are all of one sort."""
    return "id or number" if re.search(r"[\d/]|^\w+-\w{16}", value) else value


class Sweep:
    """What is known of the site's addresses, and in ``seen`` what was found since it was taken.

    ``accepted`` has each route with the query parameters that it took, and ``submissions`` what
    the forms of all pages send, by address.
    """

    def __init__(self, story: Story) -> None:
        self.story, self.site = story, story.site
        self.routes = [one for one in self.site.routes if "GET" in one.rule.methods]
        self.description = Description(self.site, story.day())
        self.seen: Sightings = defaultdict(list)
        self.opened: set[str] = set()
        self.accepted: set[tuple[str, str]] = set()
        self.invalid: set[tuple[str, str, str]] = set()
        self.failed: set[str] = set()
        self.page_fields: set[str] = set()
        self.submissions: dict[str, list[dict[str, str]]] = defaultdict(list)
        self.declared = {one.path: self.description.list_parameters(one) for one in self.routes}
        self.parameters: dict[str, dict[str, Query]] = defaultdict(dict)
        """By route, its parameters, each with the query in which it was first looked for."""
        self.receipts: dict[str, str] = {}
        """By path, the newest receipt that a link to it has carried."""
        self._arguments = {tuple(one.items()): None for one in story.arguments}
        self._values: dict[tuple[str, str], dict[str, str]] = defaultdict(dict)
        self._compared: dict[tuple[str, str], dict[str, str]] = defaultdict(dict)
        self._offered: dict[tuple[str, str], str] = {}
        self._links: set[tuple[str, str]] = set()
        self._forms: set[tuple[str, str]] = set()
        self._mail: set[Path] = set()
        self._found: dict[bytes, set[str]] = {}
        for route in self.routes:
            for name, one in self.declared[route.path].items():
                self.parameters[route.path][name] = {}
                for value in one.choices:
                    self._learn_value(route, "", name, value)
        for address in story.links:
            self.learn_link(address)

    def take_sightings(self) -> Sightings:
        """All that was seen; starts afresh."""
        seen, self.seen = self.seen, defaultdict(list)
        return dict(seen)

    def read_folder(self, folder: Path, reader: str = "disk") -> None:
        """Read the files of a folder and their names; new mail is read by its recipient."""
        for file in (one for one in folder.rglob("*") if one.is_file()):
            place = str(file.relative_to(folder))
            if not place.startswith("mail/"):
                self.read_file(reader, place, file.read_bytes())
            elif file not in self._mail:
                self._mail.add(file)
                to, parts = unpack_mail(file.read_bytes())
                for part in parts:
                    self._note(to.partition("@")[0] if "-mailbox@" in to else "mail", place, part)

    def read_file(self, reader: str, name: str, data: bytes) -> None:
        """Note the markers in a file and in its name."""
        self._note(reader, name, data)
        self._note(reader, name, name.encode())

    def read_answer(self, reader: str, place: str, answer: TestResponse, sent: Any = "") -> None:
        """Note the markers in an answer and its headers, but those of the request itself."""
        echoed = self.story.markers.find(f"{unquote_plus(place)} {sent}".encode())
        for data in (answer.data, unpack_headers(answer.headers)):
            self._note(reader, place, data, echoed)
        if answer.status_code >= 500:
            self.failed.add(f"{reader}: {answer.status_code} {place}")

    def _note(self, reader: str, place: str, data: bytes, echoed: Iterable[str] = ()) -> None:
        digest = hashlib.sha256(data).digest()
        if digest not in self._found:
            self._found[digest] = self.story.markers.find(data)
        for marker in self._found[digest].difference(echoed):
            self.seen[marker, reader].append(place)

    def read_routes(self, people: Iterable[Browser], without: Iterable[str] = ()) -> None:
        """These people open every route, but not for the ids ``without``, until nothing is new."""
        visits = [Visit(self, one) for one in people]
        site = visits[0].person.site
        self._found.clear()  # a step may have made a marker
        self._learn_log_tiles(site)
        before = -1
        while before < (before := sum(len(one.statuses) for one in visits)):
            for route in (one for one in site.routes if "GET" in one.rule.methods):
                for path, arguments in self.list_paths(route).items():
                    for visit in visits if set(without).isdisjoint(arguments.values()) else ():
                        visit.read_views(route, path, arguments)
        for visit, address in product(visits, self.story.addresses):
            self.read_address(visit.person, address)

    def read_address(self, person: Browser, address: str) -> TestResponse:
        """Open one address, and note the markers in the answer and its headers."""
        answer = person.get(address)
        self.read_answer(person.name, address, answer)
        if answer.mimetype == "text/html" and answer.status_code == 200:
            self._learn_page(address, answer.text)
        return answer

    def learn_use(self, route: Route, query: Query, use: QueryUse) -> None:
        """Keep the names that a view looked for in a query, and the values that it knows.

        Of the names of people and agencies, which are data and choose no view, one is kept.
        """
        for name in use.names:
            self.parameters[route.path].setdefault(name, query)
        for name, value in sorted(use.compared):
            if value and value != query.get(name) and not self.story.markers.find(value.encode()):
                sort = "a name" if re.search("[A-Z][a-z]| ", value) else classify_value(value)
                self._compared[route.path, name].setdefault(sort, value)

    def search_secrets(self, person: Browser, path: str) -> None:
        """A secret is seen if a search for it is answered otherwise than one for nonsense."""

        def search(word: str) -> str:
            return person.get(f"{path}?{urlencode({SEARCH: word})}").text.replace(word, "")

        nothing = search("zqnowhere")
        for name in self.story.secrets:
            if search(self.story.markers.words[name]) != nothing:
                self.seen[name, person.name].append(f"{path}?{SEARCH}=")

    def list_paths(self, route: Route) -> dict[str, dict[str, Any]]:
        """Every known path of a route, with its arguments."""
        names = sorted(route.rule.arguments)
        fixed = dict.fromkeys(re.findall(r"<int:(\w+)>", route.path), 1)
        known = (fixed | dict(one) for one in ((), *self._arguments))
        fitting = {
            tuple((k, one[k]) for k in names): None
            for one in known
            if one.keys() >= route.rule.arguments and all(isinstance(one[k], int) for k in fixed)
        }
        return {route.service.mount + route.rule.build(dict(one))[1]: dict(one) for one in fitting}

    def list_values(self, route: Route, path: str, name: str) -> list[str]:
        """Every word that the service's links give a parameter, and one id or number."""
        known = self._values[route.service.name, name] | self._values[path, name]
        offered = self._offered.get((route.service.name, name), "1")
        return [PLAIN] if name == SEARCH else list(known.values())[:_MOST] or [offered]

    def list_further_values(self, route: Route, name: str) -> list[str]:
        """The values of a parameter that the description allows, and that the view knows."""
        declared = self.declared.get(route.path, {}).get(name)
        return [
            *(declared.examples if declared else ()),
            *self._compared[route.path, name].values(),
        ]

    def list_guesses(self, name: str) -> list[str]:
        """Last year, and some of the values that any route was given for this name."""
        known = (self._values | self._compared).items()
        given = dict.fromkeys(v for (_, of), some in known if of == name for v in some.values())
        return [self.story.day(-365)[:4], *list(given)[:_MOST]]

    def get_kept_value(self, route: Route, name: str) -> str | None:
        """The value that ``keep_value`` was given."""
        return self._compared[route.path, name].get("accepted")

    def keep_value(self, route: Route, name: str, value: str) -> None:
        """Have everybody try a value that somebody's request was accepted with."""
        self._compared[route.path, name]["accepted"] = value
        self.invalid.discard((route.path, name, value))

    def _learn_value(self, route: Route, path: str, name: str, value: str) -> None:
        if value:
            for scope in (route.service.name, path):
                self._values[scope, name].setdefault(classify_value(value), value)

    def learn_link(self, address: str, method: str = "GET", asked: _Pairs = ()) -> None:
        """Keep the arguments of an address, and its query but for the pairs ``asked``."""
        if (address, method) in self._links or not re.match("/(?!/)", address):
            return
        self._links.add((address, method))
        if found := self.site.match_route(address, method):
            route, arguments = found
            self._arguments.setdefault(tuple(arguments.items()))
            for name, value in parse_qsl(urlsplit(address).query):
                if (name, value) not in asked:
                    self._learn_value(route, urlsplit(address).path, name, value)
                    if name == RECEIPT:
                        self.receipts[urlsplit(address).path] = value
                if method == "GET":
                    self.parameters[route.path].setdefault(name, {})

    def _learn_page(self, address: str, page: str) -> None:
        asked = parse_qsl(urlsplit(address).query)  # which a page repeats, but does not offer
        for link in re.findall(r'(?:href|src)="([/?][^"#]*)', page):
            whole = html.unescape(link if link[0] == "/" else urljoin(address, link))
            self.learn_link(whole, asked=asked)
        forms = (address.partition("?")[0], _TOKEN.sub("", "".join(_FORM_PARTS.findall(page))))
        if not forms[1] or forms in self._forms:
            return
        self._forms.add(forms)
        for form in lxml.html.fromstring(page).forms:
            if form.method != "DIALOG":  # which sends nothing
                form.extend(form.xpath("//*[@form=$id]", id=form.get("id", "")))
                self._learn_form(urljoin(address, form.action or "").partition("#")[0], form, asked)

    def _learn_form(self, action: str, form: lxml.html.FormElement, asked: _Pairs) -> None:
        path = urlsplit(action).path
        self.learn_link(path, form.method)
        route, _ = self.site.match_route(path, form.method)
        if form.method == "POST":
            self.page_fields |= {f"{name_form(route)}.{one}" for one in list_page_fields(form)}
            self.submissions[action] += list_submissions(form, self.site.clock.now().date())
        known = self.parameters[route.path]
        for one in form.xpath(".//*[@name][not(self::textarea)]"):
            name = one.get("name")
            for value in map(str, one.xpath("(@value | .//option/@value)[. != '']")):
                if (name, value) in asked:
                    continue
                self._offered.setdefault((route.service.name, name), value)
                if "GET" in route.rule.methods and (form.method == "GET" or name in known):
                    self._learn_value(route, path, name, value)
            if form.method == "GET":
                known.setdefault(name, {})

    def _learn_log_tiles(self, site: Site) -> None:
        size = int(Browser(site, "stranger").get("/library/tlog/checkpoint").text.split("\n")[1])
        full, rest = divmod(size, 256)
        for tile in (*(f"{n:03}" for n in range(full)), f"{full:03}.p/{rest}"):
            for level in ("0", "entries"):
                self.learn_link(f"/library/tlog/tile/{level}/{tile}")


class Visit:
    """One person's way through the site, on which no request is made twice.

    What the policy table refuses them is not requested: ``test_routes.py`` shows for every route
    that the guard refuses it too. Who they are is asked of each service anew. A parameter to which
    pages give several values chooses a view and is tried on every thing. All other values are
    tried one at a time, on the first thing that a route shows to this person.
    """

    def __init__(self, sweep: Sweep, person: Browser) -> None:
        self.sweep, self.person, self.site = sweep, person, person.site
        self.statuses: dict[str, int] = {}
        self._targets: dict[tuple[Any, ...], Target] = {}
        self._first: dict[Route, str] = {}
        self._refused: dict[Route, str] = {}
        self._answered: dict[str, list[tuple[set[str], Query, int]]] = defaultdict(list)
        self._tried: set[tuple[str, str, str]] = set()
        self._files: dict[Route, set[str]] = defaultdict(set)
        self._identities = {}
        person.renew_access()
        for service in self.site.parts.services:
            assert person.get(f"{service.mount}/api/v1/health").status_code == 200
            self._identities[service.name] = self.site.identity
            assert self.site.identity.actor or person.name not in ACCOUNTS, "signed out"

    def is_allowed(self, route: Route, arguments: Mapping[str, Any], method: str = "GET") -> bool:
        """Whether the policy table lets this person reach the view."""
        mark, who = mark_of(route.view, method), self._identities[route.service.name]
        key = (mark.target, *arguments.items())
        if mark.target and key not in self._targets:
            with route.service.web.app_context():
                g.identity = who
                try:
                    self._targets[key] = mark.target(arguments)
                except Invalid:  # there is no such thing
                    self._targets[key] = NOWHERE
        return allows(who.subject, mark.action, self._targets.get(key, NOWHERE))

    def read_views(self, route: Route, path: str, arguments: Mapping[str, Any]) -> None:
        """Open a path with each query that is not known to give an answer that was seen."""
        if not self.is_allowed(route, arguments):
            return
        is_further = self._first.get(route, path) != path
        if "<path:" in route.path and self.person.name != "stranger":  # assets and the log's tiles
            files = self._files[route]
            if path not in files and len(files) == 2:
                return
            files.add(path)
        declared = self.sweep.declared[route.path]
        redacts = mark_of(route.view, "GET").action is Action.REDACTION_SEE  # they have the source
        if path not in self.statuses:
            self._open(route, path, {})
            if SEARCH in declared and "/download" not in path and not redacts:
                self.sweep.search_secrets(self.person, path)
        if path in self.sweep.receipts:
            # It fits this path alone, and everybody tries it, as if the link had been passed on.
            self._open(route, path, {RECEIPT: self.sweep.receipts[path]})
        if not (redacts and is_further) and self.person.name not in _WITHOUT_QUERIES:
            self._read_queries(route, path)

    def _read_queries(self, route: Route, path: str) -> None:
        declared = self.sweep.declared[route.path]
        names = sorted(self.sweep.parameters[route.path])
        values = {name: self.sweep.list_values(route, path, name) for name in names}
        views = {name: some for name, some in values.items() if len(some) > 1}
        first = {name: some[0] for name, some in values.items()}
        required = {name: first[name] for name, one in declared.items() if one.required}
        for chosen in product(*views.values()):
            self._open(route, path, required | dict(zip(views, chosen, strict=True)))
        if self._open(route, path, required) != 200:
            required |= {name: first[name] for name in views}
        is_refused = self._open(route, path, required) in {403, 404}
        if (self._refused if is_refused else self._first).setdefault(route, path) != path:
            return
        for name in names:
            for value in (first[name], *self.sweep.list_further_values(route, name)):
                if value not in views.get(name, ())[1:]:
                    self._try_value(route, path, required, name, value)
        for name in () if is_refused else declared:
            self._find_accepted_value(route, path, required, name)

    def _find_accepted_value(self, route: Route, path: str, required: Query, name: str) -> None:
        """Try what any page gives a declared parameter, until one is accepted for all to try."""
        if (route.path, name) in self.sweep.accepted:
            return
        for value in self.sweep.list_guesses(name):
            if self._open(route, path, required | {name: value}) == 200:
                self.sweep.keep_value(route, name, value)
                return

    def _try_value(self, route: Route, path: str, required: Query, name: str, value: str) -> None:
        query = self.sweep.parameters[route.path][name] | required | {name: value}
        tried = (route.path, name, value)
        if tried in self.sweep.invalid or (path, name, value) in self._tried:
            return
        self._tried.add((path, name, value))
        is_kept = value == self.sweep.get_kept_value(route, name)
        if (
            self._open(route, path, query) == 422 != self._open(route, path, required)
            and not is_kept
        ):
            self.sweep.invalid.add(tried)

    def _open(self, route: Route, path: str, query: Query) -> int:
        """A query is not sent if it differs from an earlier one only in what was not looked at."""
        for names, earlier, status in self._answered[path]:
            if all(query.get(name) == earlier.get(name) for name in names):
                return status
        address = f"{path}?{urlencode(sorted(query.items()))}" if query else path
        if address not in self.statuses:
            status = self.sweep.read_address(self.person, address).status_code
            self.statuses[address], use = status, self.site.query_use
            self.sweep.learn_use(route, query, use)
            if not use.is_whole:
                self._answered[path].append((use.names, query, status))
            if status in {200, 204}:
                self.sweep.opened.add(route.path)
                self.sweep.accepted |= {(route.path, name) for name in query}
        return self.statuses[address]
