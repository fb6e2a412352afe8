"""Names made of everyday words, shown only by the words beside them.

"Known locally as Biscuit", "Uncle Bee", "works at Curl Up", "at the Hare and Hounds", "Fudge the
dog": the words alone say nothing, so the cue is looked for and the name read from it. What care
itself is made of (meetings, teams, services) is never a name here.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
import string
from collections.abc import Iterator, Mapping
from functools import lru_cache

from services.redaction.detectors.entities.posts import find_role
from services.redaction.detectors.entities.runs import NAME
from services.redaction.detectors.scoring.allow_list import Ranges
from services.redaction.detectors.scoring.name_starts import is_called_by_kin, is_only_a_verb
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import MONTH_NAMES, ordinary
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.text.keyword_index import standing, watch
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.care_words import CARE_WORDS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.nations import COUNTRIES, FAITHS, HOME_PEOPLES, PEOPLES
from services.redaction.detectors.word_lists.places import TOWNS
from services.redaction.detectors.word_lists.record_words import RECORD_WORDS
from services.redaction.detectors.word_lists.things import THINGS
from services.redaction.detectors.word_lists.word_names import FORENAMES, WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span, made_by

_C = Category
_CAP = r"[A-Z][A-Za-z]*(?:['-][A-Za-z]+)*"
_MORE = rf"(?: (?:and |& |of |the |of the |o' )?{_CAP})"
_ROLE_WORDS = frozenset(word for role in heads.ROLES for word in role.split())
# Words of the work itself: a phrase with one of these is a meeting, a team, a paper or a service.
_WORK = words(
    """agencies agency allegations apologies approach arrangements assessment assessments bank board bundle care case cases centre child children
    clinic committee concern concerns conference conferences contact core council court criteria database day decision department
    directorate discharge discussion duty early education emergency enquiries enquiry evidence family families form forms foster
    forum framework governance group guardianship guidance harm health hearing help hospital hub independent index inquest inspection intervention
    leadership learning level library local line management maternity meeting meetings mental minutes national nursing office officer order
    orders outcome outcomes panel parenting partnership pathway pathways plan plans police policy practice pregnancy principles probation procedure
    procedures process professional programme project proceedings protection protocol reception recorded record records referral register report reports
    residential response review reviews risk room safeguarding school schools scheme screening section secure service services sex session social special stage
    standards state station statutory strategy supervision support surgery system target team teams term threshold tier toolkit training transition trial tribunal
    unit universal visit visits ward wishes work workers year years youth adult adults community district general named designated lead
    legal public private voluntary regional local central north south east west northern southern eastern western main new old upper lower
    reading writing english maths science history geography art music drama french spanish german religious studies computing food technology
    lunch breakfast dinner tea home time bed bath christmas easter face eye body mind head hand best first second third last
    next final good great little free high low full part half both all each other same one two three four five six seven eight nine ten"""
)
_WORK |= heads.PLAIN | cues.RELATIONS | _ROLE_WORDS | MONTH_NAMES | TITLES
_WORK |= words(
    "monday tuesday wednesday thursday friday saturday sunday i he she they it we you his her their this that there"
)
_LITTLE = words("little best new old good great first high free one full all time home")
_NAMED = _WORK - _LITTLE
_EVER = CARE_WORDS - THINGS
_PEOPLES = PEOPLES | FAITHS | HOME_PEOPLES | COUNTRIES
_WORK_OR_EVER = _WORK | _EVER
_WORK_OR_PEOPLE = _WORK | _PEOPLES
_NAMED_OR_EVER = _NAMED | _EVER
_NAMED_OR_PEOPLE = _NAMED | _PEOPLES
_PLAINEST = _WORK | _EVER | THINGS | RECORD_WORDS
_NEVER_BIG = _PLAINEST - words("col norm reg")
NOBODY = (_WORK_OR_EVER - FORENAMES - GIVEN_NAMES) | _PEOPLES
"""Words of the work itself, and for peoples: alone they name nobody."""

_NICK = re.compile(rf"[ :]{{1,2}}[\"']?(?P<v>{_CAP}(?: {_CAP}| \d{{1,3}})?)[\"']?(?=[^A-Za-z]|$)")
_KIN = re.compile(rf"\"? (?P<v>{_CAP})(?![A-Za-z]| [A-Z])")
_KIN_IS = re.compile(rf" (?:called |named )?(?P<v>{_CAP})(?=[.,;)\n]|$)")
_KIN_LETTER = re.compile(r" (?P<v>[B-HJ-Z])(?![\w'/&-]| [A-Z])")
_BIG = re.compile(r" (?P<v>[A-Z][a-z]{2,7}|[B-HJ-Z])(?=[.,;:!?)\"'|\t\n]| [a-z|]|$)")
_VENUE = re.compile(rf" (?:the )?(?P<v>{_CAP}{_MORE}{{1,3}})(?![A-Za-z])")
_INN = re.compile(rf" the (?P<v>{_CAP} (?:and|&) {_CAP})(?![A-Za-z]| [A-Z])")
# "the Willows centre": what kind of place it is stands in small letters.
_KINDED = re.compile(
    rf" the (?P<v>{_CAP}(?: {_CAP})?)(?= (?:centre|club|hall|project|unit|lodge|house|home|arcade|rec|baths|pitches|path|steps)(?![a-z]))"
)
_THE = re.compile(rf" (?P<v>The {_CAP}(?: {_CAP}){{0,2}})(?![A-Za-z])")
_WORKS = re.compile(rf" (?:the )?(?P<v>{_CAP}{_MORE}{{0,3}})(?![A-Za-z])")
# Whose shop it is everybody knows, but not that the mother works there: "nights at Amazon".
_SHOP = re.compile(
    rf" (?:the )?(?P<v>{_CAP}(?: {_CAP}){{0,2}})(?=[.,;)\n]|$| (?:and|in|on|when|since|until|but|where|so|as)(?![a-z]))"
)
_DOOR = re.compile(rf" (?P<v>\d{{1,3}}[A-Za-z]?,? {_CAP} {_CAP})(?![A-Za-z]| [A-Z])")
# "St Brannoc's", "Our Lady's Primary": nobody is called so who belongs to a family
_PATRON = re.compile(
    r"(?P<v>[A-Z][A-Za-z]+(?:'[sS]|[sS]')(?: (?:and|&) (?:St\.? )?[A-Z][a-z]+'s)?(?: (?:food bank|Primary|Infants|Juniors|Academy|School|Church|Hospice|Hospital|Hall|hall|church|school|hospital|hospice|nursery))?)(?![A-Za-z])"
)
_OUR_LADY = re.compile(
    r"(?P<v>(?:'s| of [A-Z][a-z]+)(?: (?:Primary|School|Church|Academy|RC|Catholic)){0,3})(?![A-Za-z])"
)
_HEADED = re.compile(
    rf" (?P<v>(?:(?:[yY]|[yY]r|al|ul|ur|e|de) |a[a-z]-)?{_CAP}(?:[ -](?:[yY]r? )?{_CAP}){{0,2}})(?![A-Za-z])"
)
_PET = re.compile(
    rf"s?(?: is called| called| named| is|,)? (?P<v>(?![A-Z](?![A-Za-z])){_CAP}(?: and {_CAP})?)(?![A-Za-z]| [A-Z])"
)  # not "Cat B"
# What an animal is called may be a title: "a dog named Sergeant".
_PET_CALLED = re.compile(rf" (?P<v>{_CAP})(?![A-Za-z]| [A-Z])")
# Whoever instructs counsel: "(instructed by Cathedral Family Law)".
_FIRM = re.compile(rf" (?P<v>{_CAP}{_MORE}{{1,4}})(?![A-Za-z])")
_LAWYERS = re.compile(
    rf" (?P<v>{_CAP}{_MORE}{{0,3}} (?:Law|Legal|Solicitors|LLP|Partners|Chambers))(?![A-Za-z])"
)
# a home by its number alone: "the neighbour at no. 38", "Ms Ania (no. 50)"
_HOUSE = re.compile(
    r" ?(?P<v>\d{1,3}[A-Za-z]?(?:(?:, ?| and | & )(?:no\.? ?|number )?\d{1,3}[A-Za-z]?)*)(?=[,;)\n]|\.?(?:\n|$)|\. [A-Z]| (?:and|who|have|has|said|says|heard|rang|reported|complained|told|called|knocked|saw)(?![a-z]))"
)
_THEIR_HOUSE = re.compile(r" ?(?P<v>\d{1,4}[A-Za-z]?)(?=\))")
_RESIDENT = re.compile(
    rf"(?<![A-Za-z])(?:{cues.TITLE_AS_WRITTEN}\.? )?(?:[A-Z][a-z'-]+ )*(?P<v>[A-Z][a-z'-]+)$"
)
_JUNCTION = re.compile(r" (?P<v>J\d{1,2}A?)(?![\w/-])")
_ROAD = re.compile(
    r" (?P<v>(?:A\d{1,4}|M\d{1,2}|B\d{4})(?:\(M\))?)(?![\w/-]|\.\d| (?:paper|sheets?|size|pages?|posters?|envelopes?|folders?|forms?|levels?|leaflets?|notebooks?|pads?))"
)
_NICK_SMALL = re.compile(r" (?:him |her )?[\"']?(?P<v>[a-z]{3,12})(?![A-Za-z])")
_CALLED_SMALL = re.compile(r" (?P<v>[a-z]{3,12})(?![A-Za-z'-])")
# A group of people, or an account, by what it calls itself.
_QUOTED = re.compile(
    r"(?: chat| name)?(?: called| named| is|,|:)? \"(?P<v>(?=[^\"\n]*[A-Z])[^\"\n]{2,30})\""
)
# Whoever put letters to a paper, and patrols by what the control room calls them.
_LETTERS = re.compile(
    r" (?:by |off by )?(?P<v>[A-Z]{2,3}|(?:[A-Z]\.){2,3}|[A-Z]\.? [A-Z][a-z]+)(?![\w/])"
)
_PATROL = re.compile(
    r":?(?: to| is| as)? (?P<v>[A-Z]{1,3}\d{2,3}(?:(?:, ?| and | & |/)[A-Z]{1,3}\d{2,3})*)(?!\w)"
)
_PATROL_BACK = re.compile(r"(?<![\w/-])(?P<v>[A-Z]{2}\d{2,3})$")
_BEFORE_PET = re.compile(rf"(?<![A-Za-z'])(?P<v>{_CAP}),? (?:the|our|their|my|his|her)$")
_RANKED = re.compile(
    rf"\.? (?:#?[A-Z]{{0,2}}\d{{1,5}}[A-Z]{{0,3}},? )?(?P<v>(?:(?:de|le|la|von|van|al|el|bin|De|Le|La|Von|Van|Al|El) ){{0,2}}(?:{_CAP}(?: [A-Z][a-z'-]+)?|[a-z]{{3,}}))(?![A-Za-z])"
)
_SHOUTED = re.compile(r" (?P<v>[A-Z]{4,}(?:-[A-Z]{3,})?)(?![A-Za-z])")
_POST = re.compile(r" (?P<v>[A-Z][a-z]+)(?![A-Za-z]| [A-Z])")
_FROM = re.compile(
    r" (?P<v>[A-Z][a-z]+|[A-Z]{4,})(?= (?:from|in|at|on) (?:the |our |your )?[a-z]{3,}| with [A-Z])"
)
# "fed by Nightingale."
_DOER = re.compile(r" (?P<v>[A-Z][a-z]+)(?=[.,;)\n]| and [A-Z]|$)")
_DOING = re.compile(r" (?P<v>[A-Z]{2,3})(?![\w/&-])")  # "sanitised by JPB"
# A school or a surgery by its name alone: "her GP is Riverside".
_SERVED = re.compile(
    rf"(?: is|:| -) (?P<v>(?:[Tt]he )?{_CAP}{_MORE}{{0,3}})(?![A-Za-z]| [a-z]+(?:ed|ing) )"
)
# An exhibit is called after whoever produces it, and a letter after who dictated and typed it.
_EXHIBIT = re.compile(
    r"(?: no\.?| ref\.?| is|:)? (?P<v>[A-Z]{2,4}[/-]?\d{1,3}(?:(?:, ?| and | to | & | ?- ?)[A-Z]{2,4}[/-]?\d{1,3})*)(?![\w/])"
)
_TYPED = re.compile(r":? (?P<v>[A-Z]{2,4}/[A-Za-z]{2,4}(?:/[A-Z0-9]+)*)(?![\w/])")
# The number a judgment itself is published under; those that it cites stay.
_CITED_AS = re.compile(
    r"(?: number| no\.?)?:?\s{1,3}(?P<v>\[?\d{4}\]? [A-Z]{4,6}(?: (?:Civ|Crim))? \d+(?: \([A-Za-z]+\))?)",
    re.IGNORECASE,
)
_OWNER = re.compile(r"(?<![A-Za-z'])(?P<v>[A-Z][a-z]{2,})$")
_PERSON_CALLED = re.compile(
    r"(?i:boy|girl|man|woman|male|female|friend|lad|lady|bloke|guy|person|mate|partner|boyfriend|girlfriend|neighbour|cousin|someone|somebody|adult|"
    r"dealer|lodger|kid|teenager|dog|cat|puppy|horse|pony|rabbit|hamster|terrier|bulldog|bully|bully xl|xl|staffie|staffy|shepherd|alsatian|rottweiler|labrador|spaniel|collie|husky|lurcher|greyhound"
    r"|whippet|poodle|cockapoo|mastiff|mongrel|tabby|kitten|ferret|tortoise|snake|parrot|budgie|guinea pig|gang|crew|group|band|club|line|man's|user|account|profile|nominal|driver|passenger|caller|visitor|fella|chap|lass|worker|stranger|uncle|auntie|teacher)(?i: (?:in|from|at|on) [\w ]{2,14})?(?: is| was|'s)? $"
)
_STARTS = re.compile(r"(?:^|[.!?:;\n\"] ?)$")

_KINDS: Mapping[str, tuple[re.Pattern[str], Category, str, float]] = {
    "nick": (_NICK, _C.PERSON, "Person", 0.55),
    "called": (_NICK, _C.PERSON, "Person", 0.5),
    "kin": (_KIN, _C.PERSON, "Person", 0.7),
    "big": (_BIG, _C.PERSON, "Person", 0.5),
    "venue": (_VENUE, _C.PLACE, "Place", 0.42),
    "the": (_THE, _C.PLACE, "Place", 0.5),
    "works": (_WORKS, _C.ORGANISATION, "Organisation", 0.5),
    "door": (_DOOR, _C.ADDRESS, "address", 0.6),
    "street": (_HEADED, _C.ADDRESS, "address", 0.7),
    "school": (_HEADED, _C.SCHOOL, "School", 0.8),
    "faith": (_HEADED, _C.ORGANISATION, "Organisation", 0.65),
    "pet": (_PET, _C.PERSON, "Person", 0.45),
    "pet-called": (_PET_CALLED, _C.PERSON, "Person", 0.5),
    "firm": (_FIRM, _C.ORGANISATION, "Organisation", 0.5),
    "house": (_HOUSE, _C.ADDRESS, "address", 0.5),
    "their-house": (_THEIR_HOUSE, _C.ADDRESS, "address", 0.5),
    "road": (_ROAD, _C.PLACE, "Place", 0.45),
    "junction": (_JUNCTION, _C.PLACE, "Place", 0.45),
    "pupil": (_WORKS, _C.SCHOOL, "School", 0.5),
    "lawyers": (_LAWYERS, _C.ORGANISATION, "Organisation", 0.5),
    "shop": (_SHOP, _C.ORGANISATION, "Organisation", 0.5),
    "pet-before": (_BEFORE_PET, _C.PERSON, "Person", 0.45),
    "rank": (_RANKED, _C.STAFF, "Police Officer", 0.8),
    "post": (_POST, _C.STAFF, "Professional", 0.55),
    "told": (_POST, _C.PERSON, "Person", 0.5),
    "trade": (_OWNER, _C.PERSON, "Person", 0.5),
    "served": (_SERVED, _C.ORGANISATION, "Organisation", 0.5),
    "exhibit": (_EXHIBIT, _C.POLICE_NUMBER, "exhibit reference", 0.8),
    "citation": (_CITED_AS, _C.CASE_NUMBER, "reference", 0.8),
    "typed": (_TYPED, _C.CASE_NUMBER, "reference", 0.6),
    "with": (_FROM, _C.PERSON, "Person", 0.5),
    "quoted": (_QUOTED, _C.ORGANISATION, "Organisation", 0.5),
    "patron": (_PATRON, _C.ORGANISATION, "Organisation", 0.6),
    "our lady": (_OUR_LADY, _C.ORGANISATION, "Organisation", 0.6),
    "called-small": (_CALLED_SMALL, _C.PERSON, "Person", 0.42),
    "nick-small": (_NICK_SMALL, _C.PERSON, "Person", 0.42),
    "ward": (_KIN, _C.HEALTH_PROVIDER, "Health Service", 0.5),
    "custody": (_SHOUTED, _C.STAFF, "Police Officer", 0.6),
    "by-letters": (_DOING, _C.STAFF, "Professional", 0.42),
    "by": (_DOER, _C.PERSON, "Person", 0.45),
    "letters": (_LETTERS, _C.STAFF, "Professional", 0.45),
    "patrol": (_PATROL, _C.POLICE_NUMBER, "call sign", 0.6),
    "patrol-before": (_PATROL_BACK, _C.POLICE_NUMBER, "call sign", 0.5),
    "kin-is": (_KIN_IS, _C.PERSON, "Person", 0.5),
    "kin-letter": (_KIN_LETTER, _C.PERSON, "Person", 0.45),
}  # fmt: skip
_KEYS: dict[str, tuple[str, ...]] = {}


def _cue(kind: str, keys: str) -> None:
    """Has the cues, parted by bars, lead to names of a kind; a space before one counts."""
    for key in keys.split("|"):
        _KEYS[key] = (*_KEYS.get(key, ()), kind)


_cue(
    "nick",
    "known as|known locally as|known to friends as|known on the street as|known to police as|"
    "known in the area as|known only as|street name|street names|nickname|nicknamed|"
    "nickname is|goes by|goes by the name of|goes by the name|calls him|calls her|"
    "calls himself|calls herself|calling himself|calling herself|calls them|answers to|"
    "to be called|likes to be called|moniker|tag name|alias|née|nee|maiden name|maiden name is|"
    "maiden name was|birth name|signed himself|signed herself|signs himself|signs herself",
)
_cue("nick-small", "they call|we call|calls him|calls her|known as|goes by|nicknamed")
_cue("patron", " st |\nst |(st | st. | saint |\nsaint ")
_cue("our lady", " our lady")
_cue("called", " called| named| name of")
_cue("called-small", " called| named")
_cue("kin", "|".join(sorted(cues.KIN)))
_cue(
    "kin",
    "coach|pastor|bishop|imam|ustadh|ustaz|taid|nain|opa|oma|babcia|dziadek|nani|dadi|childminder|"
    "mate|neighbour|lodger|watch manager|crew manager|station manager|process server|friend",
)
_cue("big", " big| little| lil| lil'| mad| fat| skinny| tall| mini")
_cue(
    "venue",
    " from| into| by|moved to|moves to|moving to|transferred to|goes to|going to|went to|collected from|"
    "picked up from| at| outside| opposite| behind| above| inside| near| called at| runs|"
    " ran| owns| owned| manages| enter| entering| left| leaving| beside| over at| round at|"
    " down at| attends| attended| attend| joined| visits| visited",
)
_cue("the", " at| to| in| from| near| outside| opposite| behind| above| of| for| called")
_cue(
    "works",
    "works at|works for|worked at|worked for|working at|working for|employed by|employed at|"
    "job at|job with|shifts at|nights at|works nights at|works days at|works shifts at|"
    "drives for|cleans at|cooks at|apprenticeship with|apprenticeship at|apprentice at|"
    "apprentice with|work experience at|placement at|volunteers at|volunteer at|in hand for|"
    "paid by|employer is|employer:|run by",
)
_cue(
    "door",
    " at| to| from| of| visited| off| outside| near|address:|address| lives| attended| towards",
)
_cue("street", " heol| ffordd| stryd| lon| rhodfa| clos| cwrt| maes|\nheol|\nffordd")
_cue("school", " ysgol|(ysgol|\nysgol")
_cue("faith", " masjid| jamia| gurdwara| mandir| eglwys| capel")
_cue(
    "pet",
    " terrier| bulldog| bully xl| staffie| staffy| alsatian| rottweiler| labrador| spaniel| lurcher| greyhound| whippet",
)
_cue(
    "pet",
    " dogs| cats| dog| cat| puppy| kitten| hamster| rabbit| pony| horse| parrot| budgie| tortoise",
)
_cue(
    "pet-called",
    " dog called| dog named| puppy called| puppy named| bully called| bully xl called| terrier called| cat called| cat named| horse called| pony called",
)
_cue("firm", "instructed by")
_cue("lawyers", "solicitor,|solicitors,|counsel,|barrister,")
_cue("pupil", "managed move to|on roll at|excluded from")
_cue(
    "shop",
    "works at|worked at|job at|shifts at|shift at|nights at|works nights at|works days at|cleans at|cooks at|employed at|work at",
)
_cue(
    "house",
    " at no.| at no| at number| from no.| from number| of no.| of number| opposite number| outside number| next door at no.",
)
_cue("their-house", " (no.| (no| (number")
_cue("junction", " at| near| between| from| past")
_cue(
    "road",
    " on the| along the| off the| down the| up the| onto the| near the| from the| joined the| crossed the| across the| beside the",
)
_cue("pet-before", " dog| cat| puppy| kitten| hamster| rabbit| pony| horse| parrot")
_cue(
    "rank",
    "pc|dc|ps|ds|pcso|wpc|sgt|insp|detective constable|police constable|detective sergeant|"
    "police sergeant|detective inspector|chief inspector|special constable|sergeant|"
    "inspector|constable|miss|doctor",
)
_cue(
    "post",
    "officer|nurse|hca|midwife|matron|paramedic|s/n|health visitor|social worker|coach|"
    "emt|odp|anp|para|deaconess|apostle|elder|m/w|r/n|cmw|cpn|amhp|chaperone|mentor|pastor",
)
_cue("told", "|".join(sorted(cues.SPEAKS_TO - {"called"})))  # "called" has a kind of its own
_cue(
    "told",
    "notified|alerted|thanked|reminded|briefed|interviewed|updated|spoke to|spoke with|spoken to|"
    "liaised with|handed over to|discussed with|sent to|staff member|cover is|text from|email from|call from",
)
_cue(
    "served",
    "gp|gp practice|gp surgery|surgery|school|nursery|pre-school|preschool|playgroup|college|"
    "hospital|setting|dentist|health centre|landlord|housing association|registered provider",
)
_cue("citation", "neutral citation")
_cue("exhibit", "exhibit|exhibits|exhibited as|produce as|produced as")
_cue(
    "quoted",
    "poss|possibly|believed to be|driver|group|gang|crew|groupchat|server|channel|account|user|username|profile|team name",
)
_cue(
    "letters",
    "typed|notes|mins|initialled|initialed|countersigned|signed|sgd|checked|entered by|typed by|witnessed|initials",
)
_cue("patrol", "units|unit|despatched|dispatched|deployed|callsign|call sign|patrol|allocated")
_cue(
    "patrol-before",
    " on scene| at scene| en route| resuming| sights| despatched| dispatched| attending| assigned| deployed| states|"
    " reports| requests| resumes| clear| committed",
)
_cue("kin-is", "|".join(f"{kin} is" for kin in sorted(cues.KIN)))
_cue("kin-is", "name is|father was|mother was|name was|friend is|carer is")
_cue("kin-letter", "|".join(sorted(cues.KIN_TITLES | {"miss", "sir"})))
_cue("ward", "ward")
_cue("custody", "do|oic|dso|sio|dsu|cso|bwv:")
_cue("typed", "ref|reference|signed|dictated by|typed by")
_cue("by", " by")
_cue("by-letters", " by")
_cue("with", " with| by| told| rang| spoke to")
_cue(
    "trade",
    " the roofer| the plumber| the builder| the landlord| the dealer| the lodger|"
    " the neighbour| the milkman| the postman| the window cleaner| the caretaker|"
    " the cleaner| the cook| the driver| the barber| the butcher| the baker| the electrician|"
    " the mechanic| the gardener| the farmer| the coach| the bouncer| the lollipop",
)
watch("cued", _KEYS)
RULES = {kind: f"cued.{kind}" for kind in _KINDS}
"""Each kind of cue is a rule with a name of its own."""


def cued(text: str, public: Ranges) -> Iterator[Span]:
    """Spans for names that only their cue shows; ``public`` ranges are left alone."""
    low = lowered(text)
    size = len(text)
    for start, end, kinds in standing("cued", low):
        if (
            end >= size
            or (low[end].isalpha() and low[end - 1] != " ")
            or (low[start] != " " and low[start - 1 : start].isalnum())
        ):
            continue
        for kind in _may_follow(kinds, text[end + 1 : end + 2]):
            yield from _read(text, kind, start, end, public)


@lru_cache(maxsize=4096)
def _may_follow(kinds: tuple[str, ...], ahead: str) -> tuple[str, ...]:
    """The kinds of name that may begin with this character."""
    return tuple(kind for kind in kinds if kind not in _AHEAD or ahead in _AHEAD[kind])


def _read(text: str, kind: str, start: int, end: int, public: Ranges) -> Iterator[Span]:
    pattern, category, label, sure = _KINDS[kind]
    if kind in _BACK:
        found = pattern.search(text, max(0, start - 26), start)
    else:
        place = (_INN.match(text, end) or _KINDED.match(text, end)) if kind == "venue" else None
        found = place or pattern.match(text, end)
    if not found or not _FITS.get(kind, _fits_any)(text, start, found):
        return
    first, last = found.span("v")
    known = public.holds(first) or not public.keys().isdisjoint(range(min(start, first), last))
    if known and kind != "shop":
        return
    if kind in _WITH_CUE:
        first = start + 1
    elif kind in _WITH_NO:
        first = lowered(text).rindex("n", start, end)
    if kind == "nick" and not found.group("v").isalpha():
        category, label = _C.ORGANISATION, "Organisation"
    if kind == "rank" and lowered(text).startswith(("miss", "doctor"), start):
        role = find_role(text, first, last)
        category, label = (_C.STAFF, role) if role else (_C.PERSON, "Person")
    reason = _REASONS.get(category, Reason.QUASI_ID)
    yield made_by(RULES[kind])(first, last, category, label, reason, NAME, sure)


_REASONS = {
    _C.PERSON: Reason.THIRD_PARTY,
    _C.STAFF: Reason.STAFF,
    _C.ADDRESS: Reason.DIRECT_ID,
    _C.SCHOOL: Reason.DIRECT_ID,
}
_BACK = frozenset(("pet-before", "trade", "patrol-before"))
_CAPITALS = frozenset(string.ascii_uppercase)
# What a name may begin with, one character after its cue; those of other kinds with anything.
_AHEAD = {
    "nick": _CAPITALS | frozenset("\"' :"),
    "called": _CAPITALS | frozenset("\"' :"),
    "kin": _CAPITALS | {" "},
    "called-small": frozenset(string.ascii_lowercase),
    "nick-small": frozenset(string.ascii_lowercase) | {'"', "'"},
    "kin-is": _CAPITALS | {"c", "n"},
    "ward": _CAPITALS,
    "custody": _CAPITALS,
    "kin-letter": _CAPITALS,
    "letters": _CAPITALS | {"b", "o"},
    "quoted": frozenset('"cni'),
    "patrol": _CAPITALS | {"t", "i", "a"},
    "post": _CAPITALS,
    "with": _CAPITALS,
    "by": _CAPITALS,
    "by-letters": _CAPITALS,
    "served": frozenset(" i-"),
    "exhibit": _CAPITALS | frozenset(" nri"),
    "typed": _CAPITALS | {" "},
    "big": _CAPITALS,
    "venue": _CAPITALS | {"t"},
    "works": _CAPITALS | {"t"},
    "the": {"T"},
    "door": frozenset(string.digits),
    "pet-called": _CAPITALS,
    "firm": _CAPITALS,
    "lawyers": _CAPITALS,
    "pupil": _CAPITALS,
    "shop": _CAPITALS | {"t"},
    "house": frozenset(string.digits),
    "their-house": frozenset(string.digits),
    "road": frozenset("ABM"),
    "junction": frozenset("J"),
}
_WITH_CUE = frozenset(("street", "school", "faith", "patron", "our lady"))
_WITH_NO = frozenset(("house", "their-house"))  # "no. 38"
_SMALL = frozenset(("and", "of", "the", "o'"))


def _parts(found: re.Match[str]) -> list[str]:
    name = found.group("v").lower().replace("'s", "")
    return [part for part in re.split(r"[ &]+", name) if part not in _SMALL] or [name]


def _fits_any(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    return True


def _fits_big(text: str, start: int, found: re.Match[str]) -> bool:
    opens = _STARTS.search(text, max(0, start - 3), start)
    word = _parts(found)[0]
    return word not in _NEVER_BIG and not (opens and ordinary(word))


def _fits_person(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    parts = _parts(found)
    return not set(parts) & _NAMED and parts[0].upper() not in ACRONYMS


def _fits_small(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    return not ordinary(found.group("v"))


def _fits_capital(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    return text[start + 1].isupper()


def _fits_called(text: str, start: int, found: re.Match[str]) -> bool:
    whom = _PERSON_CALLED.search(text, max(0, start - 38), start + 1)
    return whom is not None and _fits_person(text, start, found)


def _fits_called_small(text: str, start: int, found: re.Match[str]) -> bool:
    word = found.group("v")
    if word not in GIVEN_NAMES and ordinary(word):
        return False  # "a man called back"
    return _PERSON_CALLED.search(text, max(0, start - 38), start + 1) is not None


def _fits_kin(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    name, parts = found.group("v"), _parts(found)
    if name.isupper() or len(name) == 1:
        return False
    return _WORK_OR_PEOPLE.isdisjoint(parts)


def _fits_relative(text: str, start: int, found: re.Match[str]) -> bool:
    if found.group("v").lower() in _PEOPLES:
        return is_called_by_kin(text, *found.span("v"))
    return _fits_kin(text, start, found)


def _fits_work(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    parts = _parts(found)
    if len(parts) == 1:
        common = ordinary(parts[0]) or found.group("v") in ACRONYMS or parts[0] in _PEOPLES
        return not common and parts[0] not in _NAMED
    return not set(parts) & _NAMED


def _fits_door(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    return _NAMED_OR_EVER.isdisjoint(_parts(found)[1:]) and not found.group("v").isupper()


_COUNTS = words("two three four five six seven")  # "the Three Tuns"


def _fits_venue(text: str, start: int, found: re.Match[str]) -> bool:
    parts = [part for part in _parts(found) if part not in _COUNTS] or _parts(found)
    if found.group("v").isupper() or not _NAMED_OR_PEOPLE.isdisjoint(parts):
        return False
    if text.startswith((" from", " by", " into"), start) and (
        parts[0] in GIVEN_NAMES or len(parts[0]) == 1
    ):
        return False  # somebody's name, for other rules
    common = (p in _EVER or p in RECORD_WORDS or p.upper() in ACRONYMS for p in parts)
    return not all(common)


def _fits_the(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    parts, name = _parts(found), found.group("v")
    if name.isupper() or parts[0].upper() in ACRONYMS:
        return False
    return _WORK_OR_PEOPLE.isdisjoint(parts)


def _fits_rank(text: str, start: int, found: re.Match[str]) -> bool:
    first = _parts(found)[0]
    if first.upper() in ACRONYMS or (first in _NAMED_OR_EVER and first not in WORD_NAMES):
        return False
    if first == "major":
        return False  # "the Sergeant Major"
    if found.group("v").isupper() and is_only_a_verb(found.group("v")):
        return False  # "DOCTOR CALLED"
    numbered = text[found.start("v") - 2].isdigit()
    bare = found.group("v").islower() or text[start : start + 2] in {"PS", "DS", "ps", "ds"}
    bare = bare and not text.endswith(("T/", "A/"), 0, start)  # temporary, acting
    return not (bare and ordinary(first)) or numbered


def _fits_custody(text: str, start: int, found: re.Match[str]) -> bool:
    word = found.group("v").lower()
    named = word in WORD_NAMES or word in GIVEN_NAMES or not ordinary(word)
    return text[start : start + 2].isupper() and named and word.upper() not in ACRONYMS


def _fits_post(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    word = found.group("v").lower()
    return (word in WORD_NAMES or word in GIVEN_NAMES) and word not in NOBODY


def _fits_trade(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    word = found.group("v").lower()
    opens = _STARTS.search(text, max(0, found.start("v") - 3), found.start("v"))
    return word not in _WORK_OR_EVER and (not ordinary(word) or (word in WORD_NAMES and not opens))


def _fits_served(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    parts = _parts(found)
    if found.group("v").isupper() or not _NAMED_OR_PEOPLE.isdisjoint(parts):
        return False
    if found.group().startswith((" is ", ": The ", ": the ")) and parts[0] not in _EVER:
        return True  # no other word has a capital there
    return any(p in THINGS or p in WORD_NAMES or p in TOWNS or not ordinary(p) for p in parts)


def _fits_letters(text: str, start: int, found: re.Match[str]) -> bool:
    if text.startswith(("nitial", "NITIAL"), start + 1):
        return True
    letters = found.group("v").replace(".", "")
    return letters not in ACRONYMS and letters.lower() not in _WORK


def _fits_by(text: str, start: int, found: re.Match[str]) -> bool:
    done = text[max(0, start - 2) : start] in {"ed", "en", "ht"}
    word = found.group("v").lower()
    return done and word in WORD_NAMES and word not in NOBODY | MONTH_NAMES


def _fits_by_letters(text: str, start: int, found: re.Match[str]) -> bool:
    letters = found.group("v")
    return text[max(0, start - 2) : start] in {"ed", "en"} and letters not in ACRONYMS


def _fits_with(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    word = found.group("v").lower()
    if found.group("v").isupper() and (word.upper() in ACRONYMS or word not in GIVEN_NAMES):
        return False
    return word not in _PLAINEST - FORENAMES and word not in _PEOPLES | MONTH_NAMES


_INSTRUCTS = words(
    "official treasury government crown cps cafcass legal-aid duty local attorney children social police senior"
)


def _fits_firm(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    return _parts(found)[0] not in _INSTRUCTS


def _fits_pet_called(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    return _parts(found)[0] not in _NAMED - TITLES


def _fits_their_house(text: str, start: int, found: re.Match[str]) -> bool:  # noqa: ARG001 - as the others
    """Whether somebody's name stands before a number in brackets; "Schedule (No. 2)" has none."""
    named = _RESIDENT.search(text, max(0, start - 34), start)
    if named is None:
        return False
    word = named["v"].lower()
    titled = named.group().split()[0].rstrip(".").lower() in TITLES
    return titled or word in GIVEN_NAMES or not ordinary(word)


_FITS = {
    "pet-called": _fits_pet_called,
    "firm": _fits_firm,
    "shop": _fits_kin,
    "pupil": _fits_kin,
    "their-house": _fits_their_house,
    "nick": _fits_person,
    "called": _fits_called,
    "called-small": _fits_called_small,
    "kin": _fits_relative,
    "nick-small": _fits_small,
    "patron": _fits_capital,
    "our lady": _fits_capital,
    "kin-is": _fits_kin,
    "ward": _fits_kin,
    "custody": _fits_custody,
    "big": _fits_big,
    "venue": _fits_venue,
    "the": _fits_the,
    "works": _fits_work,
    "door": _fits_door,
    "pet": _fits_person,
    "pet-before": _fits_trade,
    "rank": _fits_rank,
    "post": _fits_post,
    "told": _fits_post,
    "trade": _fits_trade,
    "served": _fits_served,
    "with": _fits_with,
    "by": _fits_by,
    "by-letters": _fits_by_letters,
    "letters": _fits_letters,
}
