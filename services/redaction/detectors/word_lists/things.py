"""Words for things: home, food, play, clinic, pharmacy, feasts, brands, systems.

With a capital they begin a sentence, a line of a list or a label; alone they name nobody. Made into
the name of a nursery or a centre ("Acorn Centre") they are as telling as any other word.
"""

from services.redaction.detectors.wordlist import WordFile

THINGS = WordFile("things").words("things")
