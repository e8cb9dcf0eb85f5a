"""The blocking front end: the core's ports on non-blocking sockets, driven by the calling thread."""
