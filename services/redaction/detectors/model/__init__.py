"""The trained sequence tagger: its features, weights and detector."""
