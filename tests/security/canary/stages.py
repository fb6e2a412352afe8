"""Holds what can be read at each stage of a story against the table."""

import re
import shutil
from collections.abc import Iterable, Iterator
from pathlib import Path

import pytest

from shared.adapters.clock_system import SystemClock
from shared.domain.access.policy import Action
from shared.records.restore_holds import HoldKind, RestoreHold
from shared.web.access.guard import mark_of
from tests.builders.backups import Installation
from tests.security.canary import table
from tests.security.canary.forms import Form
from tests.security.canary.programs import OPEN_TO_A_TOKEN, RELEASES, Program, make_token
from tests.security.canary.restoring import PAGE, confirm_section
from tests.security.canary.site import Browser, Route, Site, open_site
from tests.security.canary.story import ACCOUNTS, PASTED, Story
from tests.security.canary.sweep import Sightings, Sweep
from tests.security.canary.table import find_readers
from tests.security.canary.writes import Writes

_ALIKE = {"icb-partner", "police-partner", "housing", "approver-2"}  # others read as they would
READERS = tuple(one for one in (*ACCOUNTS, *table.GUESTS, "stranger") if one not in _ALIKE)
_WRITERS = tuple(one for one in READERS if one != "deputy")  # the partner has his role
_PASTED_BY = {
    "manager": PASTED,
    "partner": PASTED,
    "reviewer": ("passage from partners",),
    "national-manager": ("second register Child A", "second words taken out", PASTED[2]),
}
_STILL_PUBLISHED = ("recall", "expire")
_COPIES = ("/library/bundles/", "/library/api/v1/releases/")  # nobody approves a new one


def _let_accounts_in(site: Site) -> None:
    """Confirm every account, so that only the holds on a case keep its people out."""
    site.clock.forward(30)  # the backup knows the last code of each as used
    with site.parts.people.uow_factory() as uow:
        for hold in uow.find(RestoreHold, what=HoldKind.ACCOUNT):
            uow.remove(RestoreHold, hold.id)
        uow.commit()


class Canary:
    """``leaks`` has, by stage, each marker that somebody saw and must not, with its places.

    ``outside`` is a folder for the export, the backup and the restored installation.
    """

    def __init__(self, story: Story, outside: Path) -> None:
        self.story, self.outside = story, outside
        self.sweep = Sweep(self.story)
        self.writes = Writes(self.sweep)
        self.leaks: dict[str, Sightings] = {}
        self.seen: dict[str, Sightings] = {}
        self.unseen: set[tuple[str, str]] = set()
        self.closed_forms: set[str] = set()
        self.token_faults: set[str] = set()
        self._backed_up: dict[str, Browser] = {}

    def play(self) -> None:
        """Every stage, of a ``FullStory`` that was played."""
        for name, file in self.story.handed_over.items():
            self.sweep.read_file("requester", name, file)
        self.read_everything()
        self.use_token()
        self.write_everything()
        self.paste_secrets()
        self.export_case()
        self.make_backup()
        self.outlive_token()
        *earlier, last = table.ENDS
        for step in earlier:
            self.end_access(step)
            if step == "recall":
                self._try_token("token recalled", self.story.token, set(), "case *")
        self.restore_backup()
        self.end_access(last)
        self.read_story_answers()

    def read_everything(self, readers: tuple[str, ...] = READERS) -> None:
        """Stage ``open``: all is shared that the story shares."""
        self.sweep.read_routes(self._list_people(readers))
        self._judge("open")
        wanted = {(one, who) for one in self.story.markers.words for who in find_readers(one)[0]}
        self.unseen = wanted - self.seen["open"].keys()
        for (marker, who), routes in table.ONLY_AT.items():
            opened = set(map(self._find_page, self.seen["open"].get((marker, who), ())))
            self.unseen |= {(f"{marker} at {route}", who) for route in routes - opened}

    def use_token(self) -> None:
        """Stage ``token``: the reviewer's program tries every route, and reads what she may."""
        self._try_token("token", self.story.token, OPEN_TO_A_TOKEN)
        if ("text of the return", "reviewer") not in self.seen["token"]:
            self.unseen.add(("text of the return", "the reviewer's token"))

    def outlive_token(self) -> None:
        """Another reviewer's token is tried after her last day, and after she has left the case."""
        story = self.story
        token = make_token(story.add_reviewer("leaver"), story.first.id)
        (release,) = Program(story.site, token).get(RELEASES).json
        last_moment = {"expires_at": story.instant(seconds=5)}
        self.sweep.learn_link(f"{RELEASES}/{release['id']}/files/{release['items'][0]['id']}")
        story.manager.call("PUT", f"{RELEASES}/{release['id']}/expiry", json=last_moment)
        story.site.clock.forward(10)
        self._try_token("token after the last day", token, {RELEASES}, "nothing")
        story.manager.call("DELETE", f"{story.first.api}/members/{story.ids['role of leaver']}")
        self._try_token("token removed", token, set(), "nothing")

    def _try_token(self, stage: str, token: str, expected: set[str], left: str = "*") -> None:
        """Send a token to every route; exactly the ``expected`` ones may answer it."""
        answered = set()
        for route, method, address in self._list_requests():
            answer = Program(self.story.site, token).open(method, address)
            self.sweep.read_answer("reviewer", f"{method} {address}", answer)
            was_let_in = self.story.site.identity is not None
            # Storage closes a release inside the view, so there the status has to tell.
            if was_let_in and (route.path not in OPEN_TO_A_TOKEN or answer.status_code < 400):
                answered.add(route.path)
        self.token_faults |= {f"{stage}: {path}" for path in answered ^ expected}
        self._judge(stage, left, read_disk=False)

    def _list_requests(self) -> Iterator[tuple[Route, str, str]]:
        """Every guarded route and method at one known address; those about releases at all."""
        for route in self.story.site.routes:
            for method in sorted(route.rule.methods - {"HEAD"}):
                if mark_of(route.view, method).action is Action.PUBLIC:
                    continue
                made_up = re.sub(r"<[\w:]+>", "1", route.path)
                addresses = list(self.sweep.list_paths(route)) or [made_up]
                if not route.path.startswith(RELEASES):
                    addresses = addresses[:1]
                for address in addresses:
                    yield route, method, address

    def write_everything(self, writers: tuple[str, ...] = _WRITERS) -> None:
        """Stage ``written``: everybody sends to every writing route that is open to them."""
        self.writes.send_all(self._list_people(writers))
        self._judge("written")

    def read_story_answers(self) -> None:
        """Stage ``answered``: the answers to all that the story sent, each as its sender."""
        for one in self.story.site.exchanges:
            place = f"{one.method} {one.address}"
            self.sweep.read_answer(one.sender, place, one.answer, one.body)
        self._judge("answered")

    def paste_secrets(self) -> None:
        """Stage ``pasted``: writers paste what they know, one secret into one field at a time.

        Whoever must not know it then looks wherever they saw that field's marker. A form is first
        sent without a secret, so that a refusal is known to be for the secret. Its first field gets
        each sort of secret, the others a passage.
        """
        newest = {(one.address, *one.marked.values()): one for one in self.story.forms.sent}
        for form in reversed(
            newest.values()
        ):  # so that an answer comes before its question changes
            pastes = list(self._plan_pastes(form))
            if not pastes:
                continue
            field = pastes[0][0]
            if form.send(**{field: f"{form.body[field]} too"}).status_code >= 400:
                self.closed_forms.add(form.name)
                continue
            for field, secret, places in pastes:
                answer = form.send(**{field: f"{form.body[field]} {self.story.secrets[secret]}"})
                assert answer.status_code < 500, (form.name, field)
                for reader, address in places:
                    read = self.sweep.read_address(self.story.people[reader], address)
                    assert read.status_code not in {303, 401}, f"{reader} is signed out"
        self.story.site.run_timers()
        self._judge("pasted")

    def _plan_pastes(self, form: Form) -> Iterator[tuple[str, str, list[tuple[str, str]]]]:
        writer, seen = form.writer.name, self.seen["open"]
        # A guest's own name is a registered one: the table says who reads it.
        known = () if form.name == "guests" else _PASTED_BY.get(writer, ())
        for number, (field, marker) in enumerate(form.marked.items()):
            readers = {who for one, who in seen if one == marker} - {writer}
            readers = {"stranger"} if "stranger" in readers else readers
            for secret in known[-1:] if number else known:
                if barred := readers - find_readers(secret)[1]:
                    places = {
                        (who, address.partition("?")[0]): (who, address)
                        for who in sorted(barred.intersection(READERS))
                        for address in reversed(seen[marker, who])
                        if not address.startswith(_COPIES)
                    }
                    yield field, secret, list(places.values())

    def end_access(self, step: str) -> None:
        """A stage of ``table.ENDS``: those whose access the step ends read everything again."""
        getattr(self.story, step)()
        names, left = table.ENDS[step]
        readers = READERS if names == "*" else names.split()
        self.sweep.read_routes(self._list_people(readers), [self.story.second.id])
        self._judge(step, left)

    def export_case(self) -> None:
        """Stage ``exported``: the first case's export holds its secrets, and nothing of others."""
        self.story.agree_export()
        out, site = self.outside / "export", self.story.site
        self._run_command(site.folder, "export", "--out", out, "--case", self.story.reference)
        self.sweep.read_folder(out, "export")
        self._judge("exported")
        wanted = (one for one in self.story.markers.words if table.matches(one, table.EXPORTED))
        self.unseen |= {(one, "export") for one in wanted} - self.seen["exported"].keys()

    def make_backup(self) -> None:
        """Back up before anybody's access ends. A backup may hold no more than the disk."""
        self._run_command(self.story.site.folder, "backup", "make", self.outside / "backups")
        self.sweep.read_folder(self.outside / "backups")
        self._backed_up = {name: one.copy() for name, one in self.story.people.items()}

    def restore_backup(self, readers: Iterable[str] = table.CLOSED_BY_RESTORE) -> None:
        """Stage ``restored``: outsiders read a restored installation, which knows of no ending.

        The manager then reopens everything, to show that it was the restore that kept them out.
        """
        site, folder = self.story.site, self.outside / "restored"
        shutil.copytree(site.folder / "keyring", folder / "keyring")
        (folder / "keys").mkdir(mode=0o700)
        shutil.copy(site.folder / "keys/root.key", folder / "keys")
        self._run_command(folder, "restore", self.outside / "backups")
        with open_site(folder, site.clock) as restored:
            restored.run_timers()
            people = {name: one.copy(restored) for name, one in self._backed_up.items()}
            _let_accounts_in(restored)
            for name in {"manager", *readers} & ACCOUNTS.keys():
                people[name].sign_in()
            self.sweep.read_routes((people[one] for one in readers), [self.story.second.id])
            self.sweep.read_folder(folder)
            self._judge("restored", "case *")
            if PAGE in people["manager"].read_page("/today"):  # not if the holds are broken
                confirm_section(people["manager"], f"/cases/{self.story.first.id}")
            for name in {"reviewer", "father-b"}.intersection(readers):
                people[name].renew_access()
                bundle = self.sweep.read_address(
                    people[name], f"{self.story.releases[name]}/bundle"
                )
                if "text of the return" not in self.story.markers.find(bundle.data):
                    self.unseen.add(("text of the return, once reopened", name))
            if Program(restored, self.story.token).get(RELEASES).status_code != 401:
                self.token_faults.add("reopened: a token came back with the backup")
            self._judge("reopened")

    def _run_command(self, folder: Path, *words: str | Path) -> None:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(SystemClock, "now", lambda _: self.story.site.clock.now())
            done = Installation(folder).run(*words)
        assert done.exit_code == 0, done.output

    def _list_people(self, names: Iterable[str]) -> list[Browser]:
        return [self.story.people[name] for name in names]

    def _judge(self, stage: str, left: str = "*", *, read_disk: bool = True) -> None:
        """Keep the sightings that the table forbids; the secretariat rereads what it pasted."""
        if read_disk:
            self.sweep.read_folder(self.story.site.folder)
        self.seen[stage] = self.sweep.take_sightings()
        self.leaks[stage] = {
            (marker, who): places
            for (marker, who), places in self.seen[stage].items()
            if who not in find_readers(marker)[1]
            or (who in READERS and not table.matches(marker, left))
            if not self._is_published(stage, marker, places)
            if not (stage in table.ENDS and who == "national-manager" and marker in _PASTED_BY[who])
        }
        for sighting, routes in table.ONLY_AT.items():
            places = self.seen[stage].get(sighting, [])
            if elsewhere := [place for place in places if self._find_page(place) not in routes]:
                self.leaks[stage].setdefault(sighting, elsewhere)

    def _find_page(self, place: str) -> str:
        """The route of a page that was opened in a browser; empty for any other place."""
        # The place of a token's request, or of a form's answer, begins with its method.
        found = self.story.site.match_route(place, "GET") if place.startswith("/") else None
        return found[0].path if found else ""

    def _is_published(self, stage: str, marker: str, places: list[str]) -> bool:
        """Whether a public marker was seen on public routes only, before it is taken down."""
        if stage not in _STILL_PUBLISHED or "stranger" not in find_readers(marker)[0]:
            return False
        routes = (self.story.site.match_route(one, "GET") for one in places)
        return all(one and mark_of(one[0].view, "GET").action is Action.PUBLIC for one in routes)
