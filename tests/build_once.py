"""What is the same for every test is built once in each worker process.

Each test still gets its own application, database and sandboxed processes. Installations that
tests start as processes are built without any of this.
"""

from collections.abc import Callable, Iterator
from functools import cache, partial
from types import MethodType
from typing import Any

import pytest
from flask_smorest import Api, Blueprint, arguments, blueprint, response
from marshmallow import Schema
from marshmallow.fields import Field
from werkzeug.routing import Rule

from services.intake.api.review import case_records
from shared.web.pages import layout
from tests.builders.sandbox import LastingSandbox

SANDBOX = LastingSandbox()


@pytest.fixture(scope="session", autouse=True)
def _compile_routes_once() -> Iterator[None]:
    """Share what Werkzeug parses and compiles for each route; it holds no state."""
    compile_rule = Rule.compile
    compiled: dict[tuple[Any, ...], tuple[Any, ...]] = {}

    def compile_once(rule: Rule) -> None:
        key = (rule.rule, repr(rule.defaults), rule.merge_slashes, *rule.map.converters.values())
        if key not in compiled:
            compile_rule(rule)
            builders = rule._build.__func__, rule._build_unknown.__func__
            compiled[key] = rule._parts, rule._trace, rule._converters, rule.arguments, builders
        rule._parts, rule._trace, rule._converters, rule.arguments, builders = compiled[key]
        rule._build, rule._build_unknown = (MethodType(one, rule) for one in builders)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Rule, "compile", compile_once)
        yield


@pytest.fixture(scope="session", autouse=True)
def _describe_api_on_request() -> Iterator[None]:
    """Add routes to an application's OpenAPI description only when a test reads it."""
    describe, describe_errors = Blueprint.register_views_in_doc, Api._register_responses

    def postpone(spec: Any, add: Callable[[], None]) -> None:
        read_earlier = spec.to_dict

        def read() -> dict[str, Any]:
            read_earlier()
            add()
            spec.to_dict = partial(type(spec).to_dict, spec)
            return spec.to_dict()

        spec.to_dict = read

    def postpone_routes(routes: Blueprint, api: Api, app: Any, spec: Any, **options: Any) -> None:
        postpone(spec, partial(describe, routes, api, app, spec, **options))

    def postpone_errors(api: Api) -> None:
        postpone(api.spec, partial(describe_errors, api))

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Blueprint, "register_views_in_doc", postpone_routes)
        patch.setattr(Api, "_register_responses", postpone_errors)
        yield


def _copy_description(part: Any) -> Any:
    """A deep copy of a route's description that shares its schemas, which nothing changes."""
    if isinstance(part, dict):
        return {name: _copy_description(one) for name, one in part.items()}
    return list(map(_copy_description, part)) if isinstance(part, list) else part


def _copy_field(field: Field, _memo: object) -> Field:
    """The shallow copy that marshmallow makes for each schema, without the pickle protocol."""
    copy = object.__new__(type(field))
    vars(copy).update(vars(field))
    return copy


@pytest.fixture(scope="session", autouse=True)
def _make_schemas_once() -> Iterator[None]:
    """Share the API's schemas among applications."""
    instantiate, make_schema, made = cache(lambda kind: kind()), case_records.schema_of, {}

    def find_schema(name: str, asked: tuple[Any, ...], **more: Any) -> type[Schema]:
        key = (name, *more)
        if key not in made or made[key][0] != asked:
            made[key] = asked, make_schema(name, asked, **more)
        return made[key][1]

    with pytest.MonkeyPatch.context() as patch:
        for module in (arguments, blueprint, response):
            patch.setattr(module, "deepcopy", _copy_description)
        patch.setattr(
            response, "resolve_schema_instance",
            lambda one: instantiate(one) if isinstance(one, type) else one,
        )  # fmt: skip
        patch.setattr(case_records, "schema_of", find_schema)
        patch.setattr(Field, "__deepcopy__", _copy_field)
        yield


@pytest.fixture(autouse=True)
def _release_applications() -> Iterator[None]:
    """Empty the cache of rendered macros, which would keep every test's application in memory."""
    yield
    layout._drawn.cache_clear()
