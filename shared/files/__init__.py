"""Writing files: whole or not at all on a disk, and as a ZIP that is made while it is sent."""
