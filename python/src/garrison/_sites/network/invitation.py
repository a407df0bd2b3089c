"""What a site needs to find the server, to recognize it, and to enrol."""

import hashlib
import json
import re
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding

from garrison import _formats
from garrison._errors import GarrisonError


class Invitation:
    def __init__(self, file: Path) -> None:
        try:
            given = json.loads(file.read_bytes())
            _formats.check_format(file, given["format"], _formats.SITES)
            self.address, self.token = str(given["address"]), str(given["token"])
            self.token_hash = hashlib.sha256(self.token.encode()).hexdigest()[:16]
            self.authority = str(given["authority"]).encode()
            der = x509.load_pem_x509_certificate(self.authority).public_bytes(Encoding.DER)
            whole = hashlib.sha256(der).hexdigest() == given["fingerprint"]
        except OSError as error:
            raise GarrisonError(f"{file}: {error.strerror}; name the invitation's file") from None
        except (KeyError, RecursionError, TypeError, ValueError):
            whole = False
        if not whole:
            raise GarrisonError(
                f"{file}: not an invitation, or a damaged one; ask for it again,"
                " as a file without the text or quoting of a mail"
            )
        form = re.fullmatch(r"[\w.:\[\]-]+:([0-9]{1,5})", self.address)
        if not (form and 0 < int(form[1]) < 2**16):
            raise GarrisonError(f"{file}: address: expected HOST:PORT, got {self.address[:80]!r}")
