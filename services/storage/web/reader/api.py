"""The reader's API: contents, pages, search, notes and the kept place of a release to oneself."""

from typing import Any

from marshmallow import Schema, fields, validate

from services.storage.domain.search import LONGEST as LONGEST_SEARCH
from services.storage.domain.search import Query
from services.storage.web.reader.notes import Note, Notes
from services.storage.web.reader.reading import Found, Reader, open_for_page
from shared.domain.access.policy import Action
from shared.domain.document_names import title_of
from shared.web.access.guard import guarded, subject

_MOST = 1_000_000
_SEARCH_LONG = f"A search must be {LONGEST_SEARCH} characters or fewer."


def _count(least: int = 0, **more: Any) -> fields.Integer:
    return fields.Integer(validate=validate.Range(least, _MOST), **more)


class PlaceSchema(Schema):
    """Where reading stopped; ``passage`` counts from the top of the page."""

    item = fields.String(required=True)
    page = _count(1, required=True)
    passage = _count(load_default=0)


class EntrySchema(Schema):
    """One file of the contents. ``agency`` is its kind; ``pages`` is null until counted.

    ``same_as`` is the id of an earlier file with the same typed words, or null.
    """

    id = fields.String()
    title = fields.String()
    reference = fields.String()
    agency = fields.String()
    pages = fields.Integer(allow_none=True)
    same_as = fields.String(allow_none=True)


class ContentsSchema(Schema):
    """What can be read, whether it may be downloaded, and where reading stopped."""

    items = fields.List(fields.Nested(EntrySchema))
    downloads = fields.Boolean()
    place = fields.Nested(PlaceSchema, allow_none=True)


class OpenItemsSchema(Schema):
    """The files that may still be read."""

    items = fields.List(fields.String())


class PassageSchema(Schema):
    """A heading, paragraph, list item or row; only a row has several cells."""

    kind = fields.String()
    cells = fields.List(fields.String())


class ReleasedPageSchema(Schema):
    """One page as text."""

    number = fields.Integer()
    count = fields.Integer()
    citation = fields.String()
    text = fields.String()
    passages = fields.List(fields.Nested(PassageSchema))


class BundleSearchSchema(Schema):
    """What is searched for, in which file if only in one, and how many hits to leave out."""

    words = fields.String(
        load_default="", validate=validate.Length(max=LONGEST_SEARCH, error=_SEARCH_LONG)
    )
    within = fields.String(load_default="")
    skip = _count(load_default=0)


class PageHitSchema(Schema):
    """A page that was found."""

    item = fields.String(attribute="item.id")
    page = fields.Integer()
    citation = fields.String()
    snippet = fields.String()
    guessed = fields.Boolean(metadata={"description": "Found in handwriting: no snippet."})


class BundleHitsSchema(Schema):
    """Twenty hits of ``total``, and the files that could not be searched to their end."""

    total = fields.Integer()
    hits = fields.List(fields.Nested(PageHitSchema))
    unsearched = fields.List(fields.Pluck(EntrySchema, "id"))


class LabelPlaceSchema(Schema):
    """A page of a copy that has a label."""

    item = fields.String(attribute="item.id")
    page = fields.Integer()
    citation = fields.String()


class KeyLabelSchema(Schema):
    """A label with all its places. ``role`` is empty where you may read none."""

    label = fields.String(attribute="text")
    role = fields.String()
    places = fields.List(fields.Nested(LabelPlaceSchema))


class LabelKeySchema(Schema):
    """The key to the labels. It has no roles while they are being checked again."""

    labels = fields.List(fields.Nested(KeyLabelSchema))
    checking_roles = fields.Boolean()
    unsearched = fields.List(fields.Pluck(EntrySchema, "id"))


class PageNoteSchema(Schema):
    """A note. Send the ``version`` that you last saw, or 0 for a new one."""

    text = fields.String(required=True)
    version = _count(load_default=0)
    item = fields.String(dump_only=True)
    page = fields.Integer(dump_only=True)
    citation = fields.String(dump_only=True)
    saved_at = fields.AwareDateTime(dump_only=True)
    current = fields.Boolean(dump_only=True)


def add(api: Any, reader: Reader) -> None:
    """The routes."""
    desk = reader.desk
    own = guarded(Action.RELEASE_READ, lambda args: desk.release_target(args["release"]))

    @api.get("/releases/<release>/contents")
    @own
    @api.response(200, ContentsSchema)
    def see_contents(release: str) -> dict[str, Any]:
        """The contents of a release to you."""
        view = desk.readable(release, subject())
        pages, place = reader.page_counts(view), next(iter(reader.places(view).values()), None)
        repeats = {key: first.id for key, first in reader.find_repeats(view).items()}
        items = [
            {
                "id": one.id,
                "title": view.called(one, title_of),  # stable for editions without a title
                "reference": view.reference_of(one),
                "agency": view.agency_of(one),
                "pages": pages.get(one.id),
                "same_as": repeats.get(one.id),
            }
            for one in view.sort_items(report_first=False)
        ]
        kept = place and {"item": place.id, "page": place.page, "passage": place.passage}
        return {"items": items, "downloads": view.downloads, "place": kept}

    @api.get("/releases/<release>/status")
    @own
    @api.response(200, OpenItemsSchema)
    def see_status(release: str) -> dict[str, list[str]]:
        """What may still be shown; 403 once the release is recalled or over."""
        view = desk.readable(release, subject())
        return {"items": [one.id for one in view.items if desk.shows(view.release, one)]}

    @api.get("/releases/<release>/files/<item>/pages/<int:page>")
    @own
    @api.response(200, ReleasedPageSchema)
    def read_page(release: str, item: str, page: int) -> dict[str, Any]:
        """One page as text. The opening of that page is put on record first."""
        view, file = open_for_page(desk, release, item, subject())
        read = reader.page(view, file, page, words=False)
        return {
            "number": page,
            "count": read.count,
            "citation": view.citation(file, page),
            "text": read.text,
            "passages": read.section.passages,
        }

    @api.get("/releases/<release>/search")
    @own
    @api.arguments(BundleSearchSchema, location="query")
    @api.response(200, BundleHitsSchema)
    def search_release(asked: dict[str, Any], release: str) -> Found:
        """The pages that hold all the words. Each page quoted is put on record as opened."""
        view = desk.readable(release, subject())
        return reader.search(view, Query.of(asked["words"]), asked["skip"], asked["within"])

    @api.put("/releases/<release>/place")
    @own
    @api.arguments(PlaceSchema)
    @api.response(204)
    def keep_place(sent: dict[str, Any], release: str) -> None:
        """Remember where you stopped reading."""
        view, file = open_for_page(desk, release, sent["item"], subject())
        reader.keep_place(view, file, sent["page"], sent["passage"])

    _add_key(api, reader, own)
    _add_notes(api, reader, own)


def _add_key(api: Any, reader: Reader, own: Any) -> None:
    @api.get("/releases/<release>/labels")
    @own
    @api.response(200, LabelKeySchema)
    def see_key(release: str) -> dict[str, Any]:
        """The labels in your copies, each with its role and places."""
        view = reader.desk.readable(release, subject())
        labels, unsearched = reader.labels(view)
        checking = view.open_roles() is None and not view.for_family
        return {"labels": labels, "checking_roles": checking, "unsearched": unsearched}


def _add_notes(api: Any, reader: Reader, own: Any) -> None:
    desk, notes = reader.desk, Notes(reader.desk)

    @api.get("/releases/<release>/notes")
    @own
    @api.response(200, PageNoteSchema(many=True))
    def list_notes(release: str) -> list[Note]:
        """Your private notes."""
        return [one for one in notes.of(desk.readable(release, subject())) if one.text.strip()]

    @api.put("/releases/<release>/files/<item>/pages/<int:page>/note")
    @own
    @api.arguments(PageNoteSchema)
    @api.response(200, PageNoteSchema)
    def save_note(sent: dict[str, Any], release: str, item: str, page: int) -> Note:
        """Save your note on a page. If it changed since ``version``, both texts are kept."""
        view = desk.readable(release, subject())
        file = reader.taken_back(view, item)  # a note may have waited for a connection meanwhile
        if file is None or not 0 < page <= _MOST:
            file = view.item(item)
            reader.check_page(view, file, page)
        return notes.save(view, file, page, sent["text"], sent["version"])
