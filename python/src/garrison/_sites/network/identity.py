"""A site's key and certificate, and the channels that use them."""

from datetime import UTC, datetime
from pathlib import Path

import grpc
from cryptography import x509
from cryptography.hazmat.primitives import serialization as forms
from cryptography.hazmat.primitives.asymmetric import ec

from garrison._errors import GarrisonError
from garrison._sites.network import wire
from garrison._sites.network.invitation import Invitation
from garrison._sites.network.routes import Route
from garrison._sites.storage.files import accessing, make_private_folder, write_private
from garrison._sites.storage.home import Home

_CHANNEL: Route = {
    "grpc.max_receive_message_length": wire.LONGEST_FRAME,
    "grpc.keepalive_time_ms": 10_000,
    # A ping queues behind an update, and the server's window of 4 MiB takes 84 s at 0.4 Mbit/s.
    # Any byte that arrives ends this wait.
    "grpc.keepalive_timeout_ms": 104_000,
    # Only the ping's answer ends this one, and it queues behind the model in the path's buffers
    "grpc.http2.ping_timeout_ms": 600_000,
    "grpc.http2.max_pings_without_data": 0,
    # The site redials by itself, so a new channel must not inherit an old one's wait
    "grpc.use_local_subchannel_pool": 1,
    "grpc.enable_retries": 0,
}


class Identity:
    def __init__(self, invitation: Invitation, home: Home) -> None:
        self.address, self._invitation, self._home = invitation.address, invitation, home
        file = home.key_folder() / "key.pem"
        with accessing(home.path):
            make_private_folder(file.parent)
            if not file.exists():
                key, plain = ec.generate_private_key(ec.SECP256R1()), forms.NoEncryption()
                pem = key.private_bytes(forms.Encoding.PEM, forms.PrivateFormat.PKCS8, plain)
                write_private(file, [pem])
            self._key = file.read_bytes()
        try:
            self._public = forms.load_pem_private_key(self._key, None).public_key()
        except ValueError:
            raise GarrisonError(f"{file}: damaged; restore it, or get a new invitation") from None
        except TypeError:
            raise GarrisonError(f"{file}: encrypted; store the key without a password") from None

    def is_enrolled(self) -> bool:
        return self._certificate().exists() and self._is_valid(self._certificate().read_bytes())

    def enrol(self, route: Route) -> None:
        key = self._public.public_bytes(forms.Encoding.DER, forms.PublicFormat.SubjectPublicKeyInfo)
        request = wire.MESSAGES["EnrolRequest"](token=self._invitation.token, public_key=key)
        with self._channel(route) as channel:
            parse = wire.MESSAGES["EnrolReply"].FromString
            enrol = channel.unary_unary("/garrison.Sites/Enrol", response_deserializer=parse)
            self.store(enrol(request.SerializeToString(), timeout=60).certificate)

    def connect(self, route: Route) -> grpc.Channel:
        return self._channel(route, self._key, self._certificate().read_bytes())

    def store(self, certificate: str) -> None:
        if not self._is_valid(certificate.encode()):
            raise wire.violation("a certificate that has expired, or is not for this site's key")
        with accessing(self._certificate()):
            write_private(self._certificate(), [certificate.encode()])

    def _certificate(self) -> Path:
        """Sealing the home moves it."""
        return self._home.key_folder() / "certificate.pem"

    def _is_valid(self, pem: bytes) -> bool:
        try:
            certificate = x509.load_pem_x509_certificate(pem)
        except ValueError:
            return False
        current = certificate.not_valid_after_utc > datetime.now(UTC)
        return bool(current and certificate.public_key() == self._public)

    def _channel(self, route: Route, *own: bytes) -> grpc.Channel:
        credentials = grpc.ssl_channel_credentials(self._invitation.authority, *own)
        options = list((_CHANNEL | route).items())
        return grpc.secure_channel(f"dns:///{self.address}", credentials, options)
