"""The site's end of docs/site-protocol.md."""
