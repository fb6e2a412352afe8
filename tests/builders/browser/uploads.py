"""An agency's page for sending files, in a browser."""

from shared.domain.access.policy import Role


def open_page(site, browser):
    """A browser that knows nothing but who the officer is."""
    agency = site.agencies[0]
    access = site.token(f"per-{agency}", Role.AGENCY_OFFICER, agency=agency)
    page = browser.new_page(base_url=site.address)
    page.set_default_timeout(300_000)
    page.route("**/session/refresh**", lambda route: route.fulfill(status=204))  # has no session
    page.context.add_cookies([{"name": "lockgate-access", "value": access, "url": site.address}])
    return page


def send(page, request_id, *files):
    """Choose files on the page of the request and press the button."""
    page.goto(f"/requests/{request_id}")
    page.set_input_files("#file", files)
    page.get_by_role("button", name="Send", exact=True).click()
