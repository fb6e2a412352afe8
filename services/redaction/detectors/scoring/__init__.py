"""Whether a word is a name where it stands, and how likely."""
