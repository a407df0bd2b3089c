"""Keras 3 models into Garrison, and their trained weights back."""

from garrison._errors import extra

with extra("keras"):
    from garrison.keras._export import export
    from garrison.keras._weights import load_weights

__all__ = ["export", "load_weights"]
