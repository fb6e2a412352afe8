"""Makes any text drawable: what the fonts cannot show is replaced by a visible remark.

Invisible characters go (they carry nothing a reader can see, and can hide or reorder text);
emoji are named; characters that no font has become a remark naming the script, never an empty box
and never nothing.
"""

import re
import unicodedata
from collections.abc import Callable
from functools import cache
from itertools import groupby
from typing import Any

from shared.pdf.fonts import CHINESE, SHAPED, find_script_font

# The code points, in hexadecimal, of Libertinus Serif and DejaVu Sans Mono (regular and bold) in
# the typesetting library. A test typesets them all, so an update that drops one is noticed.
_RANGES = """
20-7e a0-34e 350-36f 374-377 37a-37f 384-38a 38c 38e-3a1 3a3-3ce 3d0-3e1 3f0-45f 462-463 470-477
490-4c4 4c7-4cc 4cf-4f9 510-511 51a-51d 531-556 559-55f 561-587 589-58a 5b0-5c3 5c6 5d0-5ea 5f0-5f4
606-607 609-60a 60c 615 61b 61f 621-63a 640-655 65a 660-66d 674 679-67b 67e-680 683-684 686-687 691
698 6a4 6a9 6af 6be 6cc 6f0-6f9 e3f e81-e82 e84 e87-e88 e8a e8d e94-e97 e99-e9f ea1-ea3 ea5 ea7
eaa-eab ead-eb9 ebb-ebc ec8-ecd 10d0-10fc 1d02 1d08-1d09 1d14 1d16-1d17 1d1d-1d1f 1d2c-1d2e
1d30-1d3c 1d3e-1d5f 1d62-1d67 1d77-1d78 1d7b 1d85 1d9b-1db7 1db9-1dbf 1e00-1e9b 1e9e-1ef9 1f00-1f15
1f18-1f1d 1f20-1f45 1f48-1f4d 1f50-1f57 1f59 1f5b 1f5d 1f5f-1f7d 1f80-1fb4 1fb6-1fc4 1fc6-1fd3
1fd6-1fdb 1fdd-1fef 1ff2-1ff4 1ff6-1ffe 2000-2027 202f-2037 2039-203f 2042 2044-204b 204f 205f
2070-2071 2074-208e 2090-209c 20a0-20b5 20b8-20ba 20bd 20bf 2100-2103 2105-2106 2109 210c-210f 2111
2113 2115-2117 2119-211a 211c-211d 2120 2122 2124 2126-2127 212a-212b 212e 2135-2139 2148 214f-2151
2153-2184 2189 2190-2220 2223-222d 2234-223d 2241-226b 226d-228b 228d-22a5 22b2-22b5 22b8 22c2-22c6
22cd-22d1 22da-22e9 22ef 2300-2306 2308-2315 2318-2319 231c-2321 2325-232b 2335-237a 237d 2380-2383
2388-238b 2395 239b-23ae 23ce-23cf 23d3 2423 2460-2473 24ea 24ff-262f 2638-268b 2690-269c 26a0-26a5
26b0-26b1 2701-2704 2706-2709 270c-2727 2729-274b 274d 274f-2752 2756 2758-275e 2761-277f 2794
2798-27af 27b1-27be 27c2 27c5-27c6 27dc 27e0 27e6-27eb 27f5-27f7 2987-2988 2997-2998 29eb 29fa-29fb
2a00 2a2f 2a6a-2a6b 2b05-2b0d 2b12-2b1a 2c60-2c70 2c74-2c77 2c79-2c7a 2c7c-2c7f 2e17-2e18 2e1f
2e22-2e25 2e2e a708-a716 a71b-a727 a789-a78e a790-a791 a7aa a7f8-a7f9 fb01-fb02 fb29-fb36 fb38-fb3c
fb3e fb40-fb41 fb43-fb44 fb46-fb4e fb52-fb81 fb8a-fb95 fb9e-fb9f fbaa-fbad fbe8-fbe9 fbfc-fbff
fe70-fe74 fe76-fefc feff fff9-fffd 1d106-1d107 1d55a 1f12f
"""
_COVERED = frozenset(
    chr(code)
    for ends in (item.split("-") for item in _RANGES.split())
    for code in range(int(ends[0], 16), int(ends[-1], 16) + 1)
)
# Word's bullets arrive as private codes of Symbol and Wingdings. The last three are other signs in
# other fonts, so they count only at the start of a list item.
_BULLETS = {"\uf0b7": "•", "\uf0a7": "▪", "\uf076": "❖", "\uf0d8": "➢", "\uf0fc": "✓"}
_BULLET = re.compile(r"(?m)[\uf0b7\uf0a7]|(?:^|(?<=^ ))[\uf076\uf0d8\uf0fc](?= \S)")
_SPACES = re.compile(r"[^\S\n]+")
_SEVERAL = re.compile(r"[^\S\n]{2}")
# What nearly every text is made of: composed, visible and in the fonts.
_EASY = re.compile("[\n -~\u00a1-\u00ac\u00ae-\u017f\u2010-\u2027]*")
_SCRIPTS = f"[{SHAPED}{CHINESE}]"
_ARABIC_FORMS = re.compile("[\ufb50-\ufdff\ufe70-\ufefc]+")
_MAYBE_EMOJI = re.compile("[\u20e3\u231a-\u23ff\u2600-\u2b55\ufe0f\U0001f000-\U0001faff]")
_SKIN_TONE = re.compile("(?<=[\u261d-\u270d\ufe0f\U0001f385-\U0001faff])[\U0001f3fb-\U0001f3ff]")
_FLAG = re.compile("[\U0001f1e6-\U0001f1ff\U000e007f]")


def covered(character: str) -> bool:
    """Whether the two fonts of editions have this character."""
    return character in _COVERED


def can_draw(character: str) -> bool:
    """Whether those fonts have this character, or an installed font for its script has."""
    return covered(character) or bool(re.match(_SCRIPTS, character) and find_script_font(character))


def name_emoji(text: str) -> str:
    """The text with Unicode's name for each emoji, as in "[emoji: thumbs up]".

    Skin tones are left out, as they may tell ethnicity. Keycaps become their digits. Signs that the
    fonts have, such as a tick, stay unless they are marked as emoji.
    """
    if not _MAYBE_EMOJI.search(text):
        return text
    from emoji import replace_emoji  # noqa: PLC0415 - seldom needed, and slow to load

    return replace_emoji(_SKIN_TONE.sub("", text), _write_name)


def _write_name(sign: str, facts: dict[str, Any]) -> str:
    if covered(sign) or sign.endswith("\u20e3") or sign[0] in "©®™":
        return sign[0]
    name = re.sub("[:()]", "", facts["en"]).replace("_", " ").lower()
    return f"[emoji: {'flag of ' if _FLAG.search(sign) else ''}{name}]"


def drawable(
    text: str, longest: int = 60, *, has_glyph: Callable[[str], bool] = can_draw, remark: str = ""
) -> tuple[str, frozenset[str]]:
    """The text as it can be typeset, and the scripts that had to be replaced by a remark.

    Line breaks are kept, other white space becomes one space, a word may break
    within every ``longest`` characters: after a mark where there is one. ``remark`` is written
    instead of the remark that names the script.
    """
    if _EASY.fullmatch(text):
        plain = _SPACES.sub(" ", text) if _SEVERAL.search(text) else text
        return _breakable(plain, longest), frozenset()
    shown, missing = [], set[str]()
    for drawn, characters in groupby(_visible(text), lambda one: one == "\n" or has_glyph(one)):
        run = "".join(characters)
        if not drawn:
            missing.add(_script(run[0]))
            run = remark or f"<{_script(run[0])}, {len(run)} not shown>"
        shown.append(run)
    return _breakable("".join(shown), longest), frozenset(missing)


def _breakable(text: str, longest: int) -> str:
    if len(text) <= longest:
        return text
    long_word, piece = _breaks(longest)
    return long_word.sub(lambda hit: "\u200b".join(piece.findall(hit.group())), text)


@cache
def _breaks(longest: int) -> tuple[re.Pattern[str], re.Pattern[str]]:
    piece = rf".{{1,{longest}}}\Z|.{{1,{longest - 1}}}[\W_](?=\w)|.{{{longest}}}"
    return re.compile(rf"\S{{{longest + 1},}}"), re.compile(piece)


def _visible(text: str) -> str:
    letters = _ARABIC_FORMS.sub(lambda forms: unicodedata.normalize("NFKC", forms[0]), text)
    lines = name_emoji(letters).replace("\r\n", "\n").replace("\r", "\n")
    spaced = _SPACES.sub(" ", lines.replace("\u2028", "\n").replace("\u2029", "\n"))
    visible = unicodedata.normalize("NFC", "".join(c for c in spaced if not _invisible(c)))
    return _BULLET.sub(lambda bullet: _BULLETS[bullet[0]], visible)


def _invisible(character: str) -> bool:
    category = unicodedata.category(character)
    selector = "\ufe00" <= character <= "\ufe0f"
    return character != "\n" and (category in {"Cc", "Cf"} or selector)


def _script(character: str) -> str:
    if unicodedata.category(character) in {"So", "Sk", "Sm", "Cn", "Co", "Cs"}:
        return "symbols"
    first = unicodedata.name(character, "unknown").split()[0].split("-")[0]
    return f"{'CJK' if first == 'CJK' else first.capitalize()} characters"
