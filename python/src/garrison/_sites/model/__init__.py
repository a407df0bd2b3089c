"""How a site's tensors map to those of the server's model."""
