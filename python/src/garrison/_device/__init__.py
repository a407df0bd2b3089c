"""Rows that stay in PyTorch's memory, while the JVM decides what becomes of them."""
