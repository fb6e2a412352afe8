"""The command `lockgate`, but `setup` makes a live site with a local mirror, as 0.7.0 did.

It is for tests of other things, on a machine that has no share.
"""

import sys
from unittest.mock import patch

from services.cli import main

if __name__ == "__main__":
    with patch("services.commands.setup.command.require_mirror_elsewhere"):
        sys.exit(main())
