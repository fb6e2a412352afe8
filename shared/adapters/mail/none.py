"""Mail that goes nowhere, so that a pilot without a relay keeps none on its disk."""

from shared.observe.log import logger
from shared.ports.mail import Mail

NO_MAIL = "none:"


class DiscardedMail:
    """Takes every message, and keeps nothing of it."""

    def send(self, mail: Mail) -> None:
        """Log its id."""
        logger().info("mail-discarded", delivery=mail.id)
