"""The services and their queues. Commands name them without loading the events' schemas."""

SERVICES = ("intake", "redaction", "storage", "notification")
QUICK_LANE = "facts"
QUEUES = tuple(f"{service}.{lane}" for service in SERVICES for lane in (QUICK_LANE, "work"))
