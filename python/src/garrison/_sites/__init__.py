"""A member's part in a federation. It needs no Java, except to rehearse an attack."""
