"""The page that shows and sets whose names a relative reads; with real detectors."""

import json
from functools import partial

import lxml.html
import pytest

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.recipients.relative_names import NameAccess, find_access, set_names
from services.redaction.domain.records import CaseRegister, EditionState
from services.redaction.domain.register.entries import Register, load_register
from services.redaction.domain.register_changes.rows import Row, with_rows
from services.redaction.domain.spans import BY_HAND, Category, Reason, Span
from services.redaction.engine.copies import pipeline
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.handlers.reading import readings
from services.redaction.handlers.reading.register import registers
from shared.domain.copies.audience import Audience
from shared.ports.vault import Actor
from tests.builders.redaction.copies import read
from tests.builders.redaction.older_cases import convert, mark_as_older
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import APPROVER, MANAGER, Browser, Site, make_site

REGISTER_PAGE = f"/cases/{CASE}/register"
NAMES = f"{REGISTER_PAGE}/names"
MOTHERS, FATHERS = f"{NAMES}?relative=Mother", f"{NAMES}?relative=Father+1"
MOTHER = Audience.parse("FAMILY:Mother")
ENTRIES = [
    {"label": "Child A", "role": "child", "names": ["Amelia", "Millie"], "dob": "2019-05-04"},
    {"label": "Sibling 1", "role": "sibling", "names": ["Kyle"], "keep_for": ["FAMILY:Father 1"]},
    {"label": "Mother", "role": "parent", "names": ["Becky"]},
    {"label": "Father 1", "role": "parent", "names": ["Lewis"]},
    {"label": "Father 2", "role": "parent", "names": ["Darren"], "keep_for": ["FAMILY:Father 1"]},
    {"label": "Aunt", "role": "relative", "names": ["Lorraine"], "phones": ["07700 900284"]},
    {"label": "Key Worker", "role": "professional", "names": ["Priya Raman"]},
]
REGISTER = {"entries": [entry | {"kind": "person"} for entry in ENTRIES]}
NOTE = b"Lorraine, on 07700 900284, brought Amelia, born 4 May 2019, to Becky and Lewis."


@pytest.fixture
def site(make_database, clock) -> Site:
    """A case with two fathers, an aunt and a professional on its register."""
    made = make_site(make_database, clock)
    made.consumers["document.accepted"] = partial(
        readings.on_document_accepted,
        units=made.units,
        vault=made.vault,
        read=made.read,
        detect=DETECT,
    )
    made.connect_intake()
    made.open_case()
    made.register(REGISTER)
    made.work()
    return made


def list_boxes(page: str) -> dict[str, bool]:
    """Return whether each label that the page offers is ticked."""
    boxes = lxml.html.fromstring(page).xpath("//input[@name='shown'][@type='checkbox']")
    return {box.get("value"): box.checked for box in boxes}


def list_ticked(page: str) -> list[str]:
    """Return the labels that are ticked."""
    return [label for label, is_ticked in list_boxes(page).items() if is_ticked]


def list_hidden_fields(page: str) -> dict[str, list[str]]:
    """Return what the page's form sends without being asked."""
    fields: dict[str, list[str]] = {}
    for field in lxml.html.fromstring(page).xpath("//main//input[@type='hidden']"):
        if field.name != "csrf_token":
            fields.setdefault(field.name, []).append(field.value)
    return fields


def choose(
    manager: Browser, path: str, *labels: str, name: str = "Amelia", status: int = 303
) -> str:
    """Open a relative's page, and save it with these labels ticked, and this name of the child."""
    page = manager.get(path)
    fields = list_hidden_fields(page)
    for field in lxml.html.fromstring(page).xpath("//input[@value=$name]/@name", name=name):
        fields[field] = [name]
    return manager.post(path, path, status, shown=list(labels), **fields)


def test_the_page_says_what_the_policy_gives_and_offers_no_more(site: Site):
    """Only the register ticks a box, and a professional has none."""
    manager = site.browser(MANAGER)
    mothers, fathers = manager.get(MOTHERS), manager.get(FATHERS)
    assert list_ticked(mothers) == []
    assert "always reads their own name: Becky" in mothers
    assert "Amelia; Millie" in mothers
    offered = {
        "Child A": False,
        "Sibling 1": True,
        "Mother": False,
        "Father 2": False,
        "Aunt": False,
    }
    assert list_boxes(fathers) == offered
    assert "also reads this entry\u2019s other details" in fathers
    assert "these people here: Key Worker." in fathers
    for label in ("Key Worker", "Father 1", "Nobody"):
        assert "Saved" not in choose(manager, FATHERS, "Aunt", label, status=422)
    assert list_boxes(manager.get(FATHERS)) == offered
    choose_for_stranger = f"{NAMES}?relative=Key+Worker"
    assert "not listed as a relative" in manager.get(choose_for_stranger)
    manager.post(MOTHERS, choose_for_stranger, 422, version=2, shown="Aunt")
    assert site.browser(APPROVER).client.get(MOTHERS).status_code in {403, 404}


def test_a_tick_gives_a_name_alone_and_unticking_closes_the_copy(site: Site):
    """Her copy names the aunt and the child, without number or birthday, until she unticks."""
    manager = site.browser(MANAGER)
    site.accept("doc-1", NOTE)
    site.through("doc-1", "REVIEWER", str(MOTHER))
    assert list_ticked(choose(manager, MOTHERS, "Child A", "Aunt")) == ["Child A", "Aunt"]
    site.work()
    site.answer("doc-1", str(MOTHER))
    site.approve("doc-1", str(MOTHER))
    site.work()
    copy = read(site, "doc-1", str(MOTHER))
    assert all(name in copy for name in ("Lorraine", "Amelia", "Becky"))
    assert not any(detail in copy for detail in ("900284", "2019", "Lewis"))
    assert "Lorraine" not in read(site, "doc-1")
    assert manager.get(REGISTER_PAGE).count("Name shown to: Mother") == 2

    warning = choose(manager, MOTHERS, "Child A", status=200)
    assert "This change will withdraw 1 redacted copy" in warning
    assert "Lorraine" in read(site, "doc-1", str(MOTHER))
    saved = manager.post(MOTHERS, MOTHERS, **list_hidden_fields(warning))
    assert list_ticked(saved) == ["Child A"]
    assert [copy.audience for copy in site.editions("doc-1", EditionState.PROVED)] == ["REVIEWER"]


def test_one_relatives_ticks_leave_anothers_alone(site: Site):
    """The father keeps what he reads while the mother gains and loses the same names."""
    manager = site.browser(MANAGER)
    labels = ["Child A", "Sibling 1", "Aunt"]
    choose(manager, FATHERS, *labels)
    choose(manager, MOTHERS, *labels)
    assert list_ticked(choose(manager, MOTHERS)) == []
    assert list_ticked(manager.get(FATHERS)) == labels
    assert "Their own; Child A; Sibling 1; Aunt" in manager.get(NAMES)
    assert list_ticked(choose(manager, FATHERS)) == []


def test_a_form_that_names_no_relative_changes_nothing(site: Site):
    """It is refused, and every relative keeps the names that they read."""
    manager = site.browser(MANAGER)
    choose(manager, MOTHERS, "Child A")
    version = list_hidden_fields(manager.get(MOTHERS))["version"]
    manager.post(MOTHERS, NAMES, 422, version=version, shown="Aunt")
    assert list_ticked(manager.get(MOTHERS)) == ["Child A"]


def test_a_stale_choice_is_refused_and_shown_again(site: Site):
    """Her ticks stay, each marked where the register differs, and a second try saves them."""
    manager = site.browser(MANAGER)
    opened = list_hidden_fields(manager.get(MOTHERS))
    choose(manager, MOTHERS, "Sibling 1")
    refused = manager.post(MOTHERS, MOTHERS, 422, shown="Aunt", **opened)
    assert "nothing was saved" in refused
    assert list_ticked(refused) == ["Aunt"]
    assert "this name is hidden" in refused
    assert "this name is shown" in refused
    assert list_ticked(manager.get(MOTHERS)) == ["Sibling 1"]
    saved = manager.post(MOTHERS, MOTHERS, shown="Aunt", **list_hidden_fields(refused))
    assert list_ticked(saved) == ["Aunt"]


@pytest.mark.parametrize(
    ("role", "access"),
    [("sibling", NameAccess.NAME_ONLY), ("professional", NameAccess.NOT_OFFERED)],
)
def test_correcting_a_role_does_not_turn_a_name_into_details(site: Site, role, access):
    """Neither the table nor the entry's form gives the mother the number of a ticked adult."""
    ticked = set_names(load_register(json.dumps(REGISTER)), MOTHER, {"Aunt": "Lorraine"})
    shown = {"label": "Aunt", "role": "relative"}
    corrected, wrong = with_rows(ticked, [Row(shown | {"role": role}, shown)])
    assert not wrong
    assert find_access(corrected.entry("Aunt"), MOTHER) is access

    manager, path = site.browser(MANAGER), f"{REGISTER_PAGE}/entry?label=Aunt"
    version = list_hidden_fields(choose(manager, MOTHERS, "Aunt"))["version"]
    typed = {"label": "Aunt", "kind": "person", "role": role, "names": "Lorraine"}
    page = manager.post(path, path, version=version, keep_for=str(MOTHER), **typed)
    assert "Can be read by: Mother" not in page
    assert "other details" not in manager.get(MOTHERS)
    assert ("Name shown to: Mother" in page) == (access is NameAccess.NAME_ONLY)


def test_words_redacted_by_hand_are_not_shown_with_an_adults_name():
    """What an officer hid under the aunt's label may be more than her name."""
    register = set_names(load_register(json.dumps(REGISTER)), MOTHER, {"Aunt": "Lorraine"})
    text = "the woman at the refuge in Elland"
    span = Span(0, len(text), Category.PERSON, "Aunt", Reason.DIRECT_ID, BY_HAND, 1.0, "Aunt")
    written = replacements(text, [span], MOTHER, register, Labeller())
    assert [replacement.text for replacement in written] == ["[Aunt]"]


def test_a_name_on_the_page_stays_text(site: Site):
    """Markup in a registered name is escaped in the hint under its box."""
    entry = {"label": "Lodger", "kind": "person", "names": ["Jo <i>Quill"]}
    site.register({"entries": [*REGISTER["entries"], entry]})
    assert "Jo &lt;i&gt;Quill" in site.browser(MANAGER).get(MOTHERS)


# --- one name -------------------------------------------------------------------------------------
BIRTH_NAME, ADOPTIVE_NAME = "Amelia Rose Okafor", "Poppy Hartley"
ADOPTION = (
    b"Amelia Rose Okafor was seen. Amelia's coat says Okafor. Poppy Hartley is well. "
    b"The school has Amelia Hartley on its roll, and calls her Poppy."
)
FATHER = "FAMILY:Father 1"


def register_child(site: Site, *names: str, **more: object) -> None:
    """Save the register as a program does that knows nothing of ``given_names``."""
    child, *others = REGISTER["entries"]
    site.register({"entries": [child | {"names": names} | more, *others]})
    site.work()


def open_register(site: Site) -> Register:
    """Return the register in force."""
    with site.units() as uow:
        record = uow.get(CaseRegister, CASE)
    return registers.open_register(record, site.vault, Actor(MANAGER, "test")).register


def share_with_father(site: Site) -> str:
    """Return the words of his copy of the adoption's record."""
    site.accept("doc-1", ADOPTION)
    site.through("doc-1", FATHER)
    return " ".join(read(site, "doc-1", FATHER).split())


def check_only_birth_name(copy: str) -> None:
    """He reads the one name, whole and in its parts."""
    assert "Amelia Rose Okafor was seen. Amelia's coat says Okafor." in copy.replace("\u2019", "'")
    assert "Poppy" not in copy
    assert "Hartley" not in copy


@pytest.mark.parametrize("picked", [BIRTH_NAME, "Amelia"])
def test_a_tick_gives_the_picked_name_and_the_verifier_agrees(make_database, clock, picked):
    """She must pick one of several. The real verifier passes a hidden name's shared words."""
    site = make_site(make_database, clock, really_prove=True)
    site.consumers["document.accepted"] = partial(
        readings.on_document_accepted, units=site.units, vault=site.vault, read=site.read,
        detect=DETECT,
    )  # fmt: skip
    site.connect_intake()
    site.open_case()
    register_child(site, BIRTH_NAME, "Amelia", ADOPTIVE_NAME)
    manager = site.browser(MANAGER)
    refused = choose(manager, FATHERS, "Child A", name="Nobody", status=422)
    assert "Choose which name to show for Child A" in refused
    choose(manager, FATHERS, "Child A", name=picked)
    site.work()

    copy = share_with_father(site)

    if picked == BIRTH_NAME:
        check_only_birth_name(copy)
    else:
        assert "Amelia" in copy
        assert not any(word in copy for word in ("Rose", "Okafor", "Poppy", "Hartley"))
    register = open_register(site)
    report = pipeline.prove("copy.txt", b"She is Poppy Hartley.", register, Audience.parse(FATHER))
    assert not report.clean


@pytest.mark.parametrize("tick", ["name_for", "keep_for"])
@pytest.mark.parametrize("is_older", [False, True])
def test_a_name_that_is_added_later_is_hidden(site: Site, monkeypatch, tick, is_older):
    """Also under a tick of an earlier release, and where he reads the child's other details."""
    with monkeypatch.context() as earlier_release:
        if is_older:
            earlier_release.setattr(registers, "limit_given_names", lambda register, _: register)
        register_child(site, BIRTH_NAME, **{tick: [FATHER]})
    register_child(site, BIRTH_NAME, ADOPTIVE_NAME, **{tick: [FATHER]})

    check_only_birth_name(share_with_father(site))
    assert "Choose the name that" not in site.browser(MANAGER).get(REGISTER_PAGE)


def test_an_older_tick_keeps_its_names_and_the_manager_is_asked(site: Site, monkeypatch):
    """His copy stays open through the upgrade and a save. Her answer closes it."""
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(registers, "limit_given_names", lambda register, _: register)
        register_child(site, BIRTH_NAME, ADOPTIVE_NAME, name_for=[FATHER])
    assert ADOPTIVE_NAME in share_with_father(site)
    with site.units() as uow:
        mark_as_older(CASE, uow)
        uow.commit()
    convert(site)
    assert site.sent("names.unpicked") == [{"ticks": 1}]
    register_child(site, BIRTH_NAME, ADOPTIVE_NAME, name_for=[FATHER], phones=["07700 900001"])
    assert ADOPTIVE_NAME in read(site, "doc-1", FATHER)

    manager, question = site.browser(MANAGER), "Choose the name that Father 1 reads for Child A"
    assert question in manager.get(REGISTER_PAGE)
    warning = choose(manager, FATHERS, "Child A", name=BIRTH_NAME, status=200)
    manager.post(FATHERS, FATHERS, **list_hidden_fields(warning))
    assert site.editions("doc-1", EditionState.PROVED) == []
    assert question not in manager.get(REGISTER_PAGE)


def test_a_programs_tick_for_several_names_gives_none_until_one_is_picked(site: Site):
    """Either may be the adoptive name."""
    register_child(site, BIRTH_NAME, ADOPTIVE_NAME, name_for=[FATHER])
    copy = share_with_father(site)
    assert not any(word in copy for word in ("Amelia", "Poppy"))
    assert "Choose the name that Father 1 reads for Child A" in site.browser(MANAGER).get(NAMES)


def test_a_father_reads_anothers_name_only_once_it_is_picked(site: Site):
    """The register's ``keep_for`` never gave it, so it does not begin to."""
    father = Audience.parse(FATHER)
    assert find_access(open_register(site).entry("Father 2"), father) is NameAccess.HIDDEN
    choose(site.browser(MANAGER), FATHERS, "Father 2")
    assert find_access(open_register(site).entry("Father 2"), father) is NameAccess.NAME_ONLY


def test_a_child_who_may_belong_to_another_case_is_marked_and_not_offered(site: Site):
    """A tick that was made before the doubt can still be taken away."""
    manager = site.browser(MANAGER)
    choose(manager, MOTHERS, "Child A")
    site.connect_intake("Child A")

    assert manager.get(REGISTER_PAGE).count("may belong to another case") == 1
    assert "Amelia" not in manager.get(FATHERS)
    choose(manager, FATHERS, "Child A", status=422)
    assert "Child A" not in list_boxes(choose(manager, MOTHERS))
