"""Everyday English words that judgments seldom use, written down for this project.

Feelings, manners, food, clothes, animals, play and the slang of messages: what diaries, chats and
nursery notes are made of. With a capital they begin a sentence and name nobody.
"""

from services.redaction.detectors.wordlist import WordFile

EVERYDAY_WORDS = WordFile("everyday_words").words("everyday_words")
