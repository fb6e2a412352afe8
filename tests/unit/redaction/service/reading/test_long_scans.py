"""A scan whose pages are large enough for the vault to seal them in a thread of its own."""

import os
import threading

from services.redaction.engine.proving.shown_pages import ShownPages
from services.redaction.readers.host.client import RenderedPage
from services.storage.sealing.prefetch import LARGE
from shared.ports.source import BytesSource


def test_another_thread_can_take_the_pages_while_their_lock_is_held():
    """Whoever seals them holds it and waits for that thread: the scan would never be proposed."""
    shown, taken = ShownPages(), []
    page = RenderedPage(1, 1024, 2 * LARGE // 1024, 150, os.urandom(2 * LARGE))
    shown.add(page)
    with shown.lock:
        thread = threading.Thread(target=taken.extend, args=(shown.dump(),), daemon=True)
        thread.start()
        thread.join(60)
        assert not thread.is_alive()
    again = ShownPages()
    again.load(BytesSource(b"".join(taken)))
    assert again.unpack(1) == page
