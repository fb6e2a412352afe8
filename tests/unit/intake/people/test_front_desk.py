"""The front desk that programs of earlier releases put together themselves."""

from services.intake.people import desk


def test_its_timers_still_convert_guests(site):
    """Such a program runs these timers, and knows nothing of ``earlier_data``."""
    assert "intake.upgrade-guests" in [tick.name for tick in desk.front_desk(site.desk).ticks]
