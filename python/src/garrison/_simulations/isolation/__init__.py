"""Lets workers take turns with the same objects, while each sees only its own changes."""
