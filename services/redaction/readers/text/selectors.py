"""CSS selectors, matched by cssselect2 at a cost that does not grow faster than the page.

Selectors that search an element's siblings or all that it holds, such as ``a ~ b``, ``:has()`` and
``:nth-of-type()``, are passed by: each would search a long table again for every row.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, pairwise

from cssselect2 import ElementWrapper, SelectorError, compile_selector_list
from cssselect2.compiler import CompiledSelector
from tinycss2 import parse_component_value_list, serialize
from tinycss2.ast import Node

_LEADING_DIGIT = re.compile(r"([.#])([0-9])")
_JOINING = (">", "+", "~", ",")
_COUNTING = frozenset(("nth-child", "nth-last-child"))
_GROUPING = frozenset(("not", "is", "where"))


@dataclass(frozen=True, slots=True)
class Step:
    """What stands between the spaces of a selector: ``div .a > b`` has ``div`` and ``.a > b``."""

    compiled: CompiledSelector
    parents: int  # that it names above the element which it selects


@dataclass(frozen=True, slots=True)
class Selector:
    """One selector of a rule, with its outermost step first."""

    steps: tuple[Step, ...]

    @property
    def specificity(self) -> tuple[int, ...]:
        """Return its rank among the selectors of the same element."""
        return tuple(
            map(sum, zip(*(step.compiled.specificity for step in self.steps), strict=True))
        )

    def fits_ancestors(self, element: ElementWrapper) -> bool:
        """Return whether an element that fits the last step lies within what the others select.

        The nearest ancestor that fits is always the best choice. cssselect2 would try every choice,
        which takes minutes in the nested tables of an email.
        """
        for inner, outer in pairwise(reversed(self.steps)):
            for _ in range(inner.parents + 1):
                element = element.parent
            while element is not None and not outer.compiled.test(element):
                element = element.parent
            if element is None:
                return False
        return True


def compile_selectors(prelude: Sequence[Node]) -> Iterator[Selector]:
    """Yield the selectors before a rule's brace, without those that cannot be followed.

    A browser drops the whole rule for one slip. A mail program may not, and hide the text.
    """
    # So a name may begin with a digit here, and a stray ";" or "}" only parts two selectors.
    written = _LEADING_DIGIT.sub(r"\1\\3\2 ", serialize(prelude))
    tokens = parse_component_value_list(written, skip_comments=True)
    for is_separator, group in groupby(tokens, _is_separator):
        selector = list(group)
        if is_separator or _is_slow(selector):
            continue
        try:
            steps = tuple(map(_compile_step, _split_at_spaces(selector)))
        except SelectorError, NotImplementedError, AttributeError:  # the last for a lone "|"
            continue
        if steps and not any(step.compiled.pseudo_element for step in steps):
            yield Selector(steps)


def _is_separator(token: Node) -> bool:
    return token in (",", ";") or token.type == "error"


def _compile_step(tokens: list[Node]) -> Step:
    (compiled,) = compile_selector_list(tokens)
    return Step(compiled, parents=tokens.count(">"))


def _split_at_spaces(tokens: Sequence[Node]) -> list[list[Node]]:
    """Return the tokens of each step. A space beside ">" or "+" parts nothing."""
    steps: list[list[Node]] = []
    is_after_space = False
    for token in tokens:
        if token.type == "whitespace":
            is_after_space = True
            continue
        if not steps or (
            is_after_space and token not in _JOINING and steps[-1][-1] not in _JOINING
        ):
            steps.append([])
        steps[-1].append(token)
        is_after_space = False
    return steps


def _is_slow(tokens: Sequence[Node]) -> bool:
    if "~" in tokens:
        return True
    for before, token in pairwise(tokens):
        if before != ":":
            continue
        if token.type == "ident" and token.value.endswith("-of-type"):
            return True
        if token.type == "function" and _is_slow_function(token.name, token.arguments):
            return True
    return False


def _is_slow_function(name: str, arguments: Sequence[Node]) -> bool:
    if name in _COUNTING:  # "2 of .a" counts only some siblings
        return any(token.type == "ident" and token.value == "of" for token in arguments)
    if name in _GROUPING:
        return len(_split_at_spaces(arguments)) > 1 or _is_slow(arguments)
    return True
