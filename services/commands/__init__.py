"""What the commands of ``lockgate`` do."""
