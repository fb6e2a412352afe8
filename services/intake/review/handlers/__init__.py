"""What can be done in the review process; each handler names the ports that it uses."""
