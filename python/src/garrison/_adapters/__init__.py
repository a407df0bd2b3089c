"""Runs the training code of other libraries as a site."""
