"""The code from which every service makes its web application.

It checks who is asking and what they may do, and gives every page its layout, security headers and
error messages. Start with ``app.py``.

How a service adds an API route::

    blueprint = flask_smorest.Blueprint("cases_api", __name__, url_prefix="/api/v1")

    @blueprint.get("/cases/<case>")
    @guarded(Action.CASE_SEE, target=lambda args: Target(case=args["case"]))
    @blueprint.response(200, CaseSchema)
    def see_case(case: str) -> Case: ...

How a service adds a page::

    blueprint = flask.Blueprint("cases", __name__, template_folder="templates")

    @blueprint.get("/cases/<case>")
    @guarded(Action.CASE_SEE, target=lambda args: Target(case=args["case"]))
    def case_page(case: str) -> str:
        return render_template("cases/case.html", ...)

The template extends ``lockgate/page.html``, which lists its blocks and variables. A form holds
``{{ form_token() }}`` and ``novalidate``. Its view reads it with ``read_form(Schema())``. When
something is wrong, the view renders the same template again with ``errors``, ``values`` and status
422.

The bootstrap makes the application::

    create_app(
        "redaction", blueprints=[...], access=ProjectedAccess(uow_factory),
        settings=WebSettings(secret_key=..., mount="/redaction"), verify=..., clock=...,
    )

and adds ``shared.web.access.projection.RECORDS`` to its records and ``consumers()`` to its
consumers.

A view raises only the five error families, which ``problems.py`` renders. The person asking is
``identity()``, and a finer check inside a view is ``require(action, target)``. ``guarded`` explains
how to take a large body.
"""
