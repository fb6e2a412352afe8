"""The officer's and the second reader's screens for a relative's passages, without a browser."""

from collections import defaultdict
from urllib.parse import urlencode

import lxml.html

from tests.security.sequences.case import AUDIENCES


class _Screen:
    """A page with one form. ``status`` is that of the last answer, before any redirect."""

    def __init__(self, case, person, address):
        self.case, self.person = case, case.make_id(person)
        self.open(address)

    def open(self, address):
        """Follow a link."""
        answer = self.case.exchange.visit("redaction", self.person, address)
        assert answer.status_code == 200, answer.text[-2000:]
        self.address, self.page, self.status = address, lxml.html.fromstring(answer.text), 200

    def press(self, action, **fields):
        """Send the form as its button with this value would, whether or not there is one."""
        form = self.page.get_element_by_id("record")
        sent = {name: value for name, value in form.form_values() if name != "csrf_token"}
        sent["copy-page"] = form.xpath(".//*[@name='copy-page']/@value")
        exchange = self.case.exchange
        answer = exchange.send_form(
            self.person, self.address, form.action, **sent | fields | {"do": action}
        )
        self.status = answer.status_code
        self.case.settle()
        if answer.location:
            self.address = answer.location
            answer = exchange.follow(self.person, answer)
        self.page = lxml.html.fromstring(answer.text)
        return self

    def step(self, key):
        """Follow the link that has this key; false if there is none."""
        links = self.page.xpath(f"//a[@data-key='{key}']")
        if links:
            self.open(links[0].get("href"))
        return bool(links)

    @property
    def text(self):
        """All that the page says."""
        return _read(self.page.get_element_by_id("main-content"))


def _read(element):
    return " ".join(" ".join(element.itertext()).split())


def _read_by_eye(element):
    """Return an element's words without those that only a screen reader says."""
    texts = element.xpath(".//text()[not(parent::*[@class='govuk-visually-hidden'])]")
    return " ".join(" ".join(texts).split())


def _make_address(case, name, whom, end=""):
    query = urlencode({"audience": AUDIENCES[whom]})
    return f"/documents/{case.make_id(name)}/passages{end}?{query}"


class Choosing(_Screen):
    """An officer at a record, for one relative."""

    def __init__(self, case, name, whom="father", person="officer"):
        super().__init__(case, person, _make_address(case, name, whom))

    @property
    def hints(self):
        """The stops of the current passage."""
        return [_read(hint) for hint in self.page.xpath("//*[@id='hints']/li")]

    @property
    def words(self):
        """The words of the current passage."""
        return _read(self.page.xpath("//*[@id='card']/p")[0])

    def list_passages(self):
        """The id and the words of each passage on this page."""
        links = self.page.xpath("//a[@data-passage]")
        return {
            link.get("data-passage"): link.get("aria-label") or _read_by_eye(link) for link in links
        }

    def go_to(self, words):
        """Make the first passage with these words the current one."""
        while self.step("PageUp"):
            pass
        while not (found := [key for key, said in self.list_passages().items() if words in said]):
            assert self.step("PageDown"), f"no passage has {words}"
        self.open(self.page.xpath(f"//a[@data-passage='{found[0]}']")[0].get("href"))
        return self

    def go_to_headings_before(self):
        """Step back over the headings that stand just before the current passage."""
        while self.step(","):
            if "This heading" not in self.text:
                self.step(".")
                return

    def show(self, *several):
        """Show the passages with these words, with whichever button each needs."""
        for words in several:
            self.go_to(words)
            assert self.press("show-hinted" if self.hints else "show").status == 303
        return self

    def show_part(self, words, **fields):
        """Show only those sentences of the current passage that have these words."""
        boxes = self.page.xpath("//input[@name='part']")
        starts = [box.get("value") for box in boxes if words in _read(box.label)]
        return self.press("show-parts", part=starts, **fields)

    def submit(self):
        """Send the passages on."""
        assert self.press("submit").status == 303, self.text


class Checking(_Screen):
    """The second reader at a relative's copy of a record."""

    def __init__(self, case, name, whom="father", person="approver"):
        super().__init__(case, person, _make_address(case, name, whom, "/check"))

    @property
    def copy(self):
        """What this page says that the relative will read."""
        return " ".join(map(_read, self.page.find_class("record-words--copy")))

    def list_passages(self):
        """The address and the words of each passage on this page that the copy has."""
        links = self.page.xpath("//*[@id='sheets']//a[@data-goes-to]")
        return {link.get("href"): link.get("aria-label") or _read(link) for link in links}

    def go_to(self, words):
        """Make the passage with these words the current one."""
        [address] = (address for address, said in self.list_passages().items() if words in said)
        self.open(address)
        return self

    def list_parts(self):
        """The value and the words of each part of the current passage that she can tick."""
        boxes = self.page.xpath("//input[@name='part']")
        return {box.get("value"): box.label.xpath("text()")[-1] for box in boxes}

    def leave_out(self, words, **fields):
        """Go to the passage with these words, and leave it out."""
        return self.go_to(words).leave_out_current(**fields)

    def leave_out_current(self, **fields):
        """Leave out the passage that she has gone to."""
        [action] = self.page.xpath("//button[starts-with(@value, 'leave-out:')]/@value")
        return self.press(action, **fields)

    def leave_out_part(self, words, **fields):
        """Go to the passage with these words, and leave out only the parts that have them."""
        ticked = [part for part, said in self.go_to(words).list_parts().items() if words in said]
        [action] = self.page.xpath("//button[starts-with(@value, 'leave-out-parts:')]/@value")
        return self.press(action, part=ticked, **fields)

    def confirm_all(self):
        """Confirm page after page, and return how many presses that took."""
        address, presses = self.address.partition("?")[0], 0
        while self.address.startswith(address) and self.page.xpath("//*[@data-confirms]"):
            assert self.press("confirm").status == 303, self.text
            presses += 1
        return presses


class ReadingCopies(_Screen):
    """The second reader, who has pressed Approve for a record, at the copies themselves."""

    def __init__(self, case, name, whom="public", person="approver"):
        self.case, self.person = case, case.make_id(person)
        self.address = f"/documents/{case.make_id(name)}/approval?view=sides"
        self._send(f"/documents/{case.make_id(name)}/approve", audience=AUDIENCES[whom])

    @property
    def is_waiting(self):
        """Whether there are pages to confirm."""
        return bool(self.page.xpath("//form[@id='copies']"))

    def confirm(self):
        """Press the page's one button."""
        assert self.is_waiting, self.text
        form = self.page.get_element_by_id("copies")
        self._send(form.action, **{"copy-page": form.xpath(".//*[@name='copy-page']/@value")})

    def _send(self, action, **fields):
        exchange = self.case.exchange
        answer = exchange.send_form(self.person, self.address, action, **fields)
        assert answer.status_code == 303, answer.text[-2000:]
        self.case.settle()
        following = exchange.follow(self.person, answer)
        assert following.status_code == 200, following.text[-2000:]
        self.page = lxml.html.fromstring(following.text)


def give(case, name, *passages, whom="father"):
    """Both readers give a relative the passages of a submitted record that have these words."""
    Choosing(case, name, whom).show(*passages).submit()
    Checking(case, name, whom).confirm_all()


class PaperCheck:
    """Either reader at the page of one of the partnership's own papers."""

    def __init__(self, case, name, person="officer"):
        self.case, self.person = case, case.make_id(person)
        self.address = f"/documents/{case.make_id(name)}/check"
        self.open(self.address)

    def open(self, address):
        """Follow a link."""
        answer = self.case.exchange.visit("redaction", self.person, address)
        assert answer.status_code == 200, answer.text[-2000:]
        self.page, self.status = lxml.html.fromstring(answer.text), 200

    @property
    def text(self):
        """All that the page says."""
        return _read(self.page.get_element_by_id("main-content"))

    @property
    def copy(self):
        """The words of the copies that the second reader is shown."""
        return " ".join(map(_read, self.page.xpath("//*[@data-copy-words]")))

    @property
    def lines(self):
        """By the words of each line, the heading that it stands under."""
        return {
            line.find("h3").text.strip(): _read(line.xpath("preceding-sibling::h2")[-1]).rpartition(
                " ("
            )[0]
            for line in self.page.xpath("//*[@data-line]")
        }

    def find_line(self, words):
        """The line about these words."""
        lines = self.page.xpath("//*[@data-line]")
        return next(line for line in lines if line.find("h3").text.strip() == words)

    def answer(self, answers, do="save"):
        """Give each line "offer", "pass" or typed words, and press a button."""
        fields = {}
        for words, answer in answers.items():
            line = self.find_line(words)
            is_typed = answer not in {"offer", "pass"}
            fields[line.xpath(".//input[@type='radio']")[0].name] = "own" if is_typed else answer
            for box in line.xpath(".//input[@type='text']") if is_typed else ():
                fields[box.name] = answer
        return self.press(do, **fields)

    def press(self, action, **fields):
        """Send the form as its button with this value would."""
        form = self.page.get_element_by_id("paper")
        sent = defaultdict(list)
        for name, value in form.form_values():
            sent[name].append(value)
        sent.pop("csrf_token")
        exchange = self.case.exchange
        answer = exchange.send_form(
            self.person, self.address, form.action, **sent | fields | {"do": action}
        )
        self.status = answer.status_code
        self.case.settle()
        if answer.location:
            answer = exchange.follow(self.person, answer)
        self.page = lxml.html.fromstring(answer.text)
        return self

    def approve(self, *recipients, **fields):
        """Tick these recipients, read the page for them, confirm what it asks, and agree."""
        self.press("show", audience=[AUDIENCES[whom] for whom in recipients]).agree(**fields)

    def agree(self, **fields):
        """Confirm what the page asks, and agree for those who are ticked."""
        for box in self.page.xpath("//input[@name='secrets-read']"):
            box.checked = True
        assert self.press("approve", **{"rare-facts": "read"} | fields).status == 303, self.text
