"""The vault: sealed objects and the keys of cases."""
