"""The site's end of docs/protocol.md."""
