"""The pack's one PDF: cover, rapid review and decision, with bookmarks and each part's tags.

Only files that Lockgate typeset or rebuilt are opened here, never what somebody uploaded.
"""

import io
from collections.abc import Sequence
from contextlib import ExitStack

import pikepdf
from pikepdf import Dictionary, Name, Pdf

from services.notification.domain.packs import Enclosure, left_with_old_cover
from services.notification.domain.records import Pack
from services.notification.pack import typesetting
from services.notification.pack.date_styles import explain_dates, explain_dates_as_before
from services.notification.pack.pack_parts import (
    OpenObject,
    Signed,
    edition_chunks,
    edition_context,
)
from shared.domain.errors import Corrupt
from shared.pdf.pdf_binding import TaggedPages, make_bookmark
from shared.sealed.edition_pictures import is_paper_picture


def pack_pdf(
    pack: Pack,
    signed: Signed,
    enclosed: Sequence[Enclosure],
    opened: OpenObject,
    reference: str,
    *,
    draft: bool = False,
    practice: bool = False,
    open_annex: OpenObject | None = None,
) -> bytes:
    """The same parts give the same bytes; every page of a draft says that it is one.

    With ``practice``, the first page says that it comes from a practice site. ``open_annex`` is
    used instead of ``opened`` to look at the annexes' dates. Raises Corrupt ``pack-content``.
    """
    cover = {**signed.cover, "case_reference": signed.cover.get("case_reference") or reference}
    annexes = [
        (one.name if one.edition else "Not approved yet", one.title)
        for one in enclosed
        if not one.is_review
    ]
    review = _review(signed, enclosed, opened)
    annex_pdfs = (
        (open_annex or opened)(annex.edition.object, edition_context(annex.edition))
        for annex in enclosed
        if annex.edition and annex.edition.file_type == "pdf" and not annex.is_review
    )
    # Another copy of a pack that has left must be the same file, so it keeps its old cover.
    keeps_old_cover = left_with_old_cover(pack)
    if keeps_old_cover:
        notes = explain_dates_as_before(review, has_annexes=bool(annexes))
    else:
        notes = explain_dates(review, has_annexes=bool(annexes), annexes=annex_pdfs)
    front = typesetting.cover_pdf(
        cover,
        signed.decision,
        signed.signatures,
        pack.sin_reference,
        annexes,
        notes,
        practice=practice and not keeps_old_cover,
        old_wording=keeps_old_cover,
    )
    parts = [
        ("Cover", front),
        *(("Rapid review", one) for one in review),
        ("Decision", typesetting.decision_pdf(signed.decision, signed.signatures, "")),
    ]
    try:
        return _bound(parts, typesetting.draft_mark() if draft else b"")
    except pikepdf.PdfError:
        # The library's message may quote the file: it must not travel with the error.
        raise Corrupt("pack-content", "The rapid review is not a PDF.", pack=pack.id) from None


def _review(signed: Signed, enclosed: Sequence[Enclosure], opened: OpenObject) -> list[bytes]:
    if not signed.review_document:
        return [typesetting.rapid_review_pdf(signed.decision, "")]
    editions = [one.edition for one in enclosed if one.is_review]
    if editions and all(editions):
        bound = (one for one in editions if one and not is_paper_picture(one.object))
        return [b"".join(edition_chunks(one, opened)) for one in bound]
    instead = (
        "The rapid review stands here once it is approved for the Panel."
        if editions
        else "The rapid review is the first of the files that the cover lists."
    )
    return [typesetting.rapid_review_pdf({"rapid_review": instead}, "")]


def _bound(parts: Sequence[tuple[str, bytes]], mark: bytes) -> bytes:
    out = io.BytesIO()
    with ExitStack() as files, Pdf.new() as whole:
        sources = [files.enter_context(Pdf.open(io.BytesIO(data))) for _, data in parts]
        tags = TaggedPages(whole)
        with whole.open_outline() as outline:
            for (title, _), source in zip(parts, sources, strict=True):
                outline.root.append(make_bookmark(title, source, len(whole.pages)))
                tags.append(source)
        if mark:
            stamp = files.enter_context(Pdf.open(io.BytesIO(mark))).pages[0].as_form_xobject()
            for page in whole.pages:
                _stamp(page, whole.copy_foreign(stamp))
        whole.docinfo.Title = str(sources[0].docinfo.Title)
        whole.Root.Lang = "en-GB"
        whole.Root.PageMode = Name.UseOutlines
        whole.Root.ViewerPreferences = Dictionary(DisplayDocTitle=True)
        whole.save(out, deterministic_id=True, min_version="1.7")
    return out.getvalue()


def _stamp(page: pikepdf.Page, form: pikepdf.Object) -> None:
    name = page.add_resource(form, Name.XObject, Name("/DraftMark"))
    placed = page.calc_form_xobject_placement(
        form,
        name,
        pikepdf.Rectangle(page.mediabox),
        invert_transformations=True,
        allow_shrink=True,
        allow_expand=True,
    )
    page.contents_add(b"q\n", prepend=True)
    page.contents_add(b"Q\n" + placed)
