"""What every service stands on. Never imports a service."""

from shared.moved import keep_importable

keep_importable(__name__)
