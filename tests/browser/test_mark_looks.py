"""The workbench draws each mark by who will read it, also before a decision is saved."""

from playwright.sync_api import expect

from tests.builders.browser.workbench import find, keys, opened, site

__all__ = ["opened", "site"]

TEXT = b"On 19 December 2025 Dr Meera Anand rang 07700 900999. She wrote on 3 March 2026."
SHAPE = """(element) => {
  const style = getComputedStyle(element);
  const [red, green, blue] = style.backgroundColor.match(/\\d+/g).map(Number);
  const hasFrame = style.borderTopColor !== "rgba(0, 0, 0, 0)";
  return [red + green + blue < 300, hasFrame, style.borderBottomStyle].join();
}"""


def test_a_decision_has_its_look_and_its_sentence_before_it_is_saved(opened):
    """Words that were only just selected claim nothing until Lockgate has answered."""
    officer = opened(TEXT)
    page = officer.page
    date = page.locator("[data-mark]", has_text="19 December 2025")
    doctor = page.locator("[data-mark]", has_text="Meera Anand")
    expect(date).to_have_attribute("data-look", "some")
    expect(doctor).to_have_attribute("data-look", "open")

    page.context.set_offline(True)
    doctor.click()
    keys(page, "Shift+T")
    expect(doctor).to_have_attribute("data-look", "hidden")
    date.click()
    officer.reads("The reviewer and relatives (if given the passage) read it as written")
    keys(page, "k")
    expect(date).to_have_attribute("data-look", "kept")
    officer.reads("Everybody (if given the passage) reads it as written.")
    keys(page, "u", "h")
    expect(date).to_have_attribute("data-look", "saving")

    page.context.set_offline(False)
    expect(date).to_have_attribute("data-look", "hidden", timeout=30_000)
    officer.reads("Nobody reads these words: everybody reads [Removed] instead.")
    officer.look("the four looks")


def test_a_decision_does_not_wait_for_outcomes_and_late_ones_are_not_drawn(opened):
    """The first outcomes are worked out before the date is hidden from all, and come after it."""
    page = opened(TEXT).page
    date = page.locator("[data-mark]", has_text="19 December 2025")
    expect(date).to_have_attribute("data-look", "some")
    held = []
    page.route("**/workbench", lambda route: held.append((route, route.fetch())))

    def wait_until_held(count):
        while len(held) < count:
            page.wait_for_timeout(50)

    find(page, "wrote")
    with page.expect_request("**/workbench", timeout=20_000):
        keys(page, "t")
    wait_until_held(1)
    expect(date).to_have_attribute("data-look", "saving")
    date.click()
    with page.expect_response("**/changes"):
        keys(page, "h")
    expect(page.locator("#workbench-saved")).to_have_text("Saved")

    late_route, late_answer = held[0]
    late_route.fulfill(response=late_answer)
    wait_until_held(2)
    expect(date).to_have_attribute("data-look", "saving")
    route, answer = held[1]
    route.fulfill(response=answer)
    expect(date).to_have_attribute("data-look", "hidden")
    expect(page.locator("#workbench-chosen")).to_contain_text("Nobody reads these words")


def test_the_four_looks_differ_in_shape_also_in_forced_colours(opened):
    """No two of the key's looks differ by colour alone."""
    page = opened(TEXT).page
    for forced in ("none", "active"):
        page.emulate_media(forced_colors=forced)
        samples = page.locator("#workbench .lockgate-key [data-look]").all()
        assert len({sample.evaluate(SHAPE) for sample in samples}) == 4
