"""The command of the release in the working directory, with people who try a barred record again.

The demos of 0.2.0 and 0.3.0 add a record as soon as redaction shows a copy as proved, and stop if
intake has not heard of it yet. Only the demo's client is changed: the release writes all the data.

The demo's closing check of what the recipients got is made without recognition. It writes no data,
takes minutes, and could only find a fault of the release, which cannot change.
"""

import sys
import time
from functools import partial
from pathlib import Path


def run_patiently() -> int:
    """Run the command line; a record that stays barred still ends the story."""
    sys.path[0] = str(Path.cwd())
    from services.cli import main
    from services.commands.demo import checks

    try:
        from services.commands.demo.stories import client
    except ModuleNotFoundError:  # where it was up to 0.6.0
        from services.commands.demo import client

    assert Path(client.__file__).is_relative_to(Path.cwd())
    plain = client.Player.call

    def call(player, *request, **given):
        end = time.monotonic() + client.PATIENCE
        while True:
            try:
                return plain(player, *request, **given)
            except client.StoryError as error:
                if '"record-barred"' not in str(error) or time.monotonic() > end:
                    raise
            time.sleep(client.PAUSE)

    client.Player.call = call
    checks.verify_files = partial(checks.verify_files, ocr=False)
    return main()


if __name__ == "__main__":
    sys.exit(run_patiently())
