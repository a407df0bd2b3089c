"""Folders for the loaders of PEFT and Transformers, each verified by loading it."""
