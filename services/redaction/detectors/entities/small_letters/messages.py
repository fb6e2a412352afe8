"""Whom a chat names in small letters by a word that is in no list: "presh u up", "nads drivin".

What begins a message or a sentence of one, and then is, says or does something, is somebody. Words
of the chats themselves ("wagwan", "tbh") are told apart by a list.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections import Counter
from collections.abc import Iterator

from services.redaction.detectors.entities.runs import NAME
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span

_MESSAGE = re.compile(
    r"\n(?:[^\n:]{0,24}\d[.:]\d\d\S{0,4}[ -]{0,3})?([A-Za-z][A-Za-z0-9_.]{1,15}): ([^\n]+)"
)
_OPENS = re.compile(r"(?:^|[.!?,] |\bn |\band )([a-z]{3,9})(?= ([a-z']+))")
_DOES = cues.SPEAKS | words(
    """u ur will is was has got came went knows thinks wants wont cant didnt isnt aint wasnt doesnt
    hasnt hit took lives tryna gonna saw left hates likes loves keeps kept needs reckons bought
    sold owes pays paid stays stayed works chatting"""
)
_DOING = re.compile(r"[a-z]{3,}ing?$")
_CHAT = words(
    """wot wtf omg omgg omds lol lool lmao lmfao rofl soz cba defo tbh ngl idk idc idgaf frfr bruv bruh blud cuz innit init wagwan wagwarn peng bare
    jheez jeez ayy ayyy yeah yeh yep yup nope nah naw aight alrite alrght kool coz cos cus bcoz bcuz tho thoo thru prob probs prolly gonna wanna gotta
    lemme gimme dunno dno whatevs hun hunni hunny babe babes babez bbz xxx xoxo pls plz plzz thx thnx tysm ily ilysm smh ffs stfu ikr brb gtg ttyl hmu
    wyd wys hbu wbu nvm sry sori luv urself ppl sumone sum1 some1 any1 every1 sumthin sumin summat owt nowt nuffin nothin summit summink tmrw tmoz tomoz
    tomoro tonite everyones theres theyre whos wheres wheres whens hows thats whats dont cant wont didnt doesnt isnt wasnt havent hasnt hadnt shouldnt
    couldnt wouldnt aint ive ill youre youve youll theyve weve shes hes theyll itll thatll yous youse mandem gyaldem peeps fella fellas missus feds boydem
    opps opp trap bando ting tings fit buff leng butters wasteman wastegash snake snakes grass fink fing fings ting wid wiv dat dis dem dey deez dese
    srsly seriously literally lowkey highkey deadass periodt slay bestie besties sis hahaha haha hehe aww awww ohh ohhh ahh ahhh hmm hmmm erm umm
    ugh urgh eww yay woo yikes oops whoops shh fml smdh tmi asap btw imo imho irl fyi rip sorted mint mardy nesh jammy dodgy knackered skint
    minging lush canny bairn wean gadgie marra hinny butty cwtch lush tidy mun boyo youth duck mardy gaffer bossman wifey hubby preggers"""
)
_SHORTEST_CHAT = 3


def named_in_messages(text: str) -> Iterator[Span]:
    """Names in small letters that begin what somebody writes."""
    if text.count(": ") < _SHORTEST_CHAT:
        return
    messages = list(_MESSAGE.finditer("\n" + text))
    said = Counter(message.group(1) for message in messages)
    for message in messages:
        if said[message.group(1)] > 1 and message.group(2)[0].islower():
            start = message.start(2) - 1
            for found in _OPENS.finditer(message.group(2)):
                word, then = found.groups()
                if word in _CHAT or ordinary(word) or word.endswith(("in", "ing")):
                    continue
                if then in _DOES or _DOING.match(then):
                    where = start + found.start(1), start + found.end(1)
                    yield Span(*where, Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, 0.42)
