"""A site's invitation, and the key and certificate in its home."""

import hashlib
import json
import logging
import os
import re
import tempfile
from datetime import UTC, datetime
from pathlib import Path

import grpc
from cryptography import x509
from cryptography.hazmat.primitives import serialization as forms
from cryptography.hazmat.primitives.asymmetric import ec

from garrison import _wire as wire
from garrison._errors import GarrisonError
from garrison._routes import Route

LOG = logging.getLogger("garrison")
_FORMAT = 1
_CHANNEL: Route = {
    "grpc.max_receive_message_length": wire.LONGEST_FRAME,
    "grpc.keepalive_time_ms": 10_000,
    "grpc.http2.ping_timeout_ms": 20_000,
    "grpc.http2.max_pings_without_data": 0,
    # The site redials by itself, so a new channel must not inherit an old one's wait
    "grpc.use_local_subchannel_pool": 1,
    "grpc.enable_retries": 0,
}


class Identity:
    def __init__(self, invitation: Path, home: Path) -> None:
        self._read(invitation)
        # One folder per invitation, so that a site can be invited again, or elsewhere
        folder = home / f"v{_FORMAT}-{hashlib.sha256(self._token.encode()).hexdigest()[:16]}"
        self._certificate, file = folder / "certificate.pem", folder / "key.pem"
        try:
            for private in home, folder:
                private.mkdir(0o700, parents=True, exist_ok=True)
                if os.name == "posix" and private.stat().st_mode & 0o077:
                    LOG.warning("%s: other users have access; run chmod 700 on it", private)
            if not file.exists():
                key, plain = ec.generate_private_key(ec.SECP256R1()), forms.NoEncryption()
                _write(
                    file, key.private_bytes(forms.Encoding.PEM, forms.PrivateFormat.PKCS8, plain)
                )
            self._key = file.read_bytes()
            self._public = forms.load_pem_private_key(self._key, None).public_key()
        except OSError as error:
            raise GarrisonError(f"{home}: {error.strerror}; name a folder of your own") from None
        except ValueError:
            raise GarrisonError(f"{file}: damaged; restore it, or get a new invitation") from None

    def _read(self, file: Path) -> None:
        try:
            given = json.loads(_without_mail(file.read_bytes()))
            if given["format"] > _FORMAT:
                raise GarrisonError(f"{file}: a newer Garrison wrote it; upgrade this package")
            self.address, self._token = str(given["address"]), str(given["token"])
            self._authority = str(given["authority"]).encode()
            der = x509.load_pem_x509_certificate(self._authority).public_bytes(forms.Encoding.DER)
            whole = hashlib.sha256(der).hexdigest() == given["fingerprint"]
        except OSError as error:
            raise GarrisonError(f"{file}: {error.strerror}; name the invitation's file") from None
        except (KeyError, RecursionError, TypeError, ValueError):
            whole = False
        if not whole or not re.fullmatch(r"[\w.:\[\]-]+:\d+", self.address):
            raise GarrisonError(f"{file}: no invitation, or a damaged one; ask for it again")

    def connect(self, route: Route) -> grpc.Channel:
        """A channel with the site's certificate. Enrols first if it has no valid one."""
        if not (self._certificate.exists() and self._is_valid(self._certificate.read_bytes())):
            key = self._public.public_bytes(
                forms.Encoding.DER, forms.PublicFormat.SubjectPublicKeyInfo
            )
            request = wire.MESSAGES["EnrolRequest"](token=self._token, public_key=key)
            with self._channel(route) as channel:
                parse = wire.MESSAGES["EnrolReply"].FromString
                enrol = channel.unary_unary("/garrison.Sites/Enrol", response_deserializer=parse)
                self.store(enrol(request.SerializeToString(), timeout=30).certificate)
        return self._channel(route, self._key, self._certificate.read_bytes())

    def store(self, certificate: str) -> None:
        if not self._is_valid(certificate.encode()):
            raise wire.violation("a certificate that has expired, or is not for this site's key")
        _write(self._certificate, certificate.encode())

    def _is_valid(self, pem: bytes) -> bool:
        try:
            certificate = x509.load_pem_x509_certificate(pem)
        except ValueError:
            return False
        current = certificate.not_valid_after_utc > datetime.now(UTC)
        return bool(current and certificate.public_key() == self._public)

    def _channel(self, route: Route, *own: bytes) -> grpc.Channel:
        credentials = grpc.ssl_channel_credentials(self._authority, *own)
        options = list((_CHANNEL | route).items())
        return grpc.secure_channel(f"dns:///{self.address}", credentials, options)


def _without_mail(data: bytes) -> str:
    """Drops what a mail adds: text around the object, quoting, and no-break spaces."""
    text = data.decode(json.detect_encoding(data), "replace").replace("\N{NO-BREAK SPACE}", " ")
    text = re.sub(r"(?m)^>[> ]*", "", text)
    return text[text.index("{") : text.rindex("}") + 1]


def _write(file: Path, contents: bytes) -> None:
    """Whole or not at all, and readable by its owner alone."""
    with tempfile.NamedTemporaryFile(dir=file.parent, delete=False) as draft:
        draft.write(contents)
        draft.flush()
        os.fsync(draft.fileno())
    os.replace(draft.name, file)
