"""A run knows a site by the hash of its token, so a stored run needs a known token."""

import hashlib
import json


def fix_token(invitation, federation):
    """Replaces an unused invitation's token, also in the federation's list of members."""
    token, fixed = json.loads(invitation.read_text())["token"], "stored-run"
    invitation.write_text(invitation.read_text().replace(token, fixed))
    before, after = (hashlib.sha256(text.encode()).hexdigest() for text in (token, fixed))
    (members,) = (file for file in federation.glob("*.json") if before in file.read_text())
    members.write_text(members.read_text().replace(before, after))
