"""Training with simulated workers on a PyTorch model."""
