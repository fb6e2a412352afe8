"""The titles that stand before a person's name. The list is model-written."""

# polite: says nothing of a post. plain: is never anything but a title.
# formal: taken out together with a registered name. name: somebody may be called so ("Di Lee").
_BY_TAGS = {
    "polite plain formal": "mr mrs ms miss mx",
    "plain formal": "dr",
    "formal": "prof professor sir rev mme herr frau",
    "formal name": "lady lord dame master",
    "name": "sister hon judge justice di imam rabbi canon captain major col",
    "other": """reverend revd fr father sr mstr madam madame mlle hhj dj ddj sgt sergeant insp
        inspector supt pc dc ds dci dsu wpc wdc pcso cllr councillor capt colonel lieutenant lt""",
}


def select_titles(tag: str | None = None) -> frozenset[str]:
    """Return the titles that have a tag, or all of them."""
    groups = (group for tags, group in _BY_TAGS.items() if tag in {None, *tags.split()})
    return frozenset(" ".join(groups).split())
