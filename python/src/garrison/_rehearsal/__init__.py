"""A script's side of `garrison site rehearse`."""
