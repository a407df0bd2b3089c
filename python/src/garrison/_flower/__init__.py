"""What garrison.flower does with the clients' replies and with Flower's wrappers."""
