"""Whether a host is this machine itself."""

import ipaddress


def is_loopback(host: str) -> bool:
    """Whether it is ``localhost`` or a loopback address; no name is looked up."""
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"
